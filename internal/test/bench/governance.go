package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/client"
)

// withMember runs a function with a cloud whose client is the root user of a new account.
func withMember(ctx context.Context, fn func(l *launcher, operator *client.Client, account string) error) error {
	return withSimulatedCloud(ctx, func(c *cloud) error {
		var member adminapi.NewAccount
		text, err := c.mica(ctx, "account", "create", "member", "--json")
		if err = cmp.Or(err, json.Unmarshal([]byte(text), &member)); err != nil {
			return err
		}
		operator := c.api()
		c.signer.AccessKey, c.signer.Secret = member.AccessKey, member.SecretKey

		l, err := newLauncher(ctx, c, 100)
		if err != nil {
			return err
		}
		return fn(l, operator, member.ID)
	}, "--sim-hosts", strconv.Itoa(launchHosts), "--sim-vcpus", "1024", "--sim-memory", "2048G", "--quota", roomForLaunches)
}

const roomForLaunches = "vcpus-standard=1000000,gib-gp2=1000000,gib-gp3=1000000,volumes-per-region=100000,network-interfaces-per-region=100000,state-mib=2048"

// launchConditions are those of five policies that a launch must be evaluated against.
var launchConditions = []string{
	`{"StringNotLike":{"ec2:InstanceType":"t3.*"}}`, `{"StringEquals":{"ec2:Tenancy":"host"}}`, `{"StringLike":{"aws:RequestedRegion":"ap-*"}}`,
	`{"NumericGreaterThan":{"ec2:MetadataHttpPutResponseHopLimit":"8"}}`, `{"StringEquals":{"aws:RequestTag/stage":"production"}}`,
}

func attachControlPolicies(ctx context.Context, operator *client.Client) error {
	kind := new("SERVICE_CONTROL_POLICY")
	created := client.Call(ctx, operator, &organizations.CreateOrganizationRequest{})
	roots, err := client.Do(ctx, operator, &organizations.ListRootsRequest{})
	if err = cmp.Or(created, err); err != nil {
		return err
	}

	root := roots.Roots[0].Id
	err = client.Call(ctx, operator, &organizations.EnablePolicyTypeRequest{RootId: root, PolicyType: kind})
	for _, condition := range launchConditions {
		text := `{"Statement":{"Effect":"Deny","Action":"ec2:RunInstances","Resource":"arn:aws:ec2:*:*:instance/*","Condition":` + condition + `}}`
		made, refusal := client.Do(ctx, operator, &organizations.CreatePolicyRequest{Name: &condition, Description: &condition, Type: kind, Content: &text})
		if err = cmp.Or(err, refusal); err != nil {
			return err
		}
		err = client.Call(ctx, operator, &organizations.AttachPolicyRequest{PolicyId: made.Policy.PolicySummary.Id, TargetId: root})
	}
	return err
}

func startRecording(ctx context.Context, l *launcher, account string) error {
	c, name, role := l.api(), new("default"), arn.IAM(account, "role/aws-service-role/config.amazonaws.com/AWSServiceRoleForConfig")
	return cmp.Or(
		bucketTransfer(ctx, l.signer, l.address, *name, nil)(http.MethodPut, "", nil),
		client.Call(ctx, c, &config.PutConfigurationRecorderRequest{ConfigurationRecorder: &config.ConfigurationRecorder{RoleARN: &role}}),
		client.Call(ctx, c, &config.PutDeliveryChannelRequest{DeliveryChannel: &config.DeliveryChannel{S3BucketName: name}}),
		client.Call(ctx, c, &config.PutConfigRuleRequest{ConfigRule: &config.ConfigRule{
			ConfigRuleName: name, Source: &config.Source{Owner: new("AWS"), SourceIdentifier: new("EC2_IMDSV2_CHECK")},
		}}),
		client.Call(ctx, c, &config.StartConfigurationRecorderRequest{ConfigurationRecorderName: name}),
	)
}

// governedLaunches returns the launches a second with Config and five service control policies, and with neither. It uses the
// mean of the rounds, because a median would hide the rounds in which Config has a pass.
func governedLaunches(ctx context.Context, quick bool) (governed, plain float64, err error) {
	rounds := pick(quick, 1, 16)
	side := func(l *launcher, rate *float64) func() (time.Duration, error) {
		return func() (time.Duration, error) {
			each, err := l.round(ctx, 8, pick(quick, 200*time.Millisecond, time.Second))
			*rate += 1 / each.Seconds() / float64(rounds)
			return each, err
		}
	}

	err = withMember(ctx, func(baseline *launcher, _ *client.Client, _ string) error {
		return withMember(ctx, func(l *launcher, operator *client.Client, account string) error {
			if err := cmp.Or(attachControlPolicies(ctx, operator), startRecording(ctx, l, account)); err != nil {
				return err
			}
			if _, _, err := turns(rounds, side(l, &governed), side(baseline, &plain)); err != nil {
				return err
			}

			found, err := client.Do(ctx, l.api(), &config.GetDiscoveredResourceCountsRequest{})
			if err == nil && *found.TotalDiscoveredResources == 0 {
				err = errors.New("nothing was recorded")
			}
			return err
		})
	})
	return governed, plain, err
}
