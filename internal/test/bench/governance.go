package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/arn"
)

// member is a cloud whose client is the root user of a new account.
type member struct {
	*launcher
	operator *client.Client
	account  string
}

func withMember(ctx context.Context, fn func(member) error) error {
	return withSimulatedCloud(ctx, func(c *cloud) error {
		var made adminapi.NewAccount
		text, err := c.mica(ctx, "account", "create", "member", "--json")
		if err = cmp.Or(err, json.Unmarshal([]byte(text), &made)); err != nil {
			return err
		}
		operator := c.api()
		c.signer.AccessKey, c.signer.Secret = made.AccessKey, made.SecretKey

		l, err := newLauncher(ctx, c, 100)
		if err != nil {
			return err
		}
		return fn(member{l, operator, made.ID})
	}, "--sim-hosts", strconv.Itoa(launchHosts), "--sim-vcpus", "1024", "--sim-memory", "2048G", "--quota", roomForLaunches, "--pprof")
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

// governedLaunches returns the launches a second with Config and five service control policies, and with neither. Two equal
// clouds differ by several percent, so it takes the mean of several new pairs, in which each side is started first equally often.
func governedLaunches(ctx context.Context, quick bool) (governed, plain float64, err error) {
	pairs := pick(quick, 1, 6)
	for n := range pairs {
		err := withMember(ctx, func(first member) error {
			return withMember(ctx, func(second member) error {
				if n%2 == 1 {
					first, second = second, first
				}
				with, without, err := governedRates(ctx, first, second, quick)
				governed, plain = governed+with/float64(pairs), plain+without/float64(pairs)
				return err
			})
		})
		if err != nil {
			return 0, 0, err
		}
	}
	return governed, plain, nil
}

// governedRates measures one pair of clouds. It uses the mean of the rounds, because a median would hide the rounds in which
// Config has a pass.
func governedRates(ctx context.Context, m, baseline member, quick bool) (governed, plain float64, err error) {
	if err := cmp.Or(attachControlPolicies(ctx, m.operator), startRecording(ctx, m.launcher, m.account)); err != nil {
		return 0, 0, err
	}
	if path := os.Getenv("MICA_PROFILE"); path != "" {
		go func() { _ = m.profile(ctx, path) }() // a missing file shows the failure
	}

	rounds := pick(quick, 1, 16)
	side := func(m member, rate *float64) func() (time.Duration, error) {
		return func() (time.Duration, error) {
			each, err := m.round(ctx, 8, pick(quick, 200*time.Millisecond, time.Second))
			*rate += 1 / each.Seconds() / float64(rounds)
			return each, err
		}
	}
	if _, _, err := turns(rounds, side(m, &governed), side(baseline, &plain)); err != nil {
		return 0, 0, err
	}
	fmt.Fprintf(os.Stderr, "  ratio    %.3f\n", governed/plain)

	found, err := client.Do(ctx, m.api(), &config.GetDiscoveredResourceCountsRequest{})
	if err == nil && *found.TotalDiscoveredResources == 0 {
		err = errors.New("nothing was recorded")
	}
	return governed, plain, err
}

// beforeGovernance is the last release without Organizations and the services that followed it.
const beforeGovernance = "bf29f074"

// idleMemory returns the resident memory of a new, idle cloud, and that of one from beforeGovernance. Both are built by make.
func idleMemory(ctx context.Context, _ bool) (now, before float64, err error) {
	const rounds, build = 5, `git archive "$1" | tar -xC "$2" && GOFLAGS= make -sC "$2" build`
	err = scratch(func(dir string) error {
		if err := cmp.Or(installMica(ctx, dir+"/now"), command(ctx, "sh", "-ec", build, "sh", beforeGovernance, dir)); err != nil {
			return err
		}
		for range rounds {
			for bin, mean := range map[string]*float64{dir + "/now": &now, dir + "/bin/mica": &before} {
				bytes, err := idleMemoryOf(ctx, bin)
				if err != nil {
					return err
				}
				*mean += bytes / rounds
			}
		}
		return nil
	})
	return now, before, err
}

func idleMemoryOf(ctx context.Context, bin string) (bytes float64, err error) {
	err = scratch(func(dir string) error {
		c := &cloud{dir: dir, bin: dir + "/mica", signer: signer, sim: []string{"--hypervisor", "sim", "--sim-hosts", "3"}}
		defer c.stop()
		// Both programs are copied, because the way in which a file was written affects how much of it is mapped.
		if err := cmp.Or(command(ctx, "cp", bin, c.bin), c.up()); err != nil {
			return err
		}
		time.Sleep(15 * time.Second)
		bytes, err = c.memory("VmRSS")
		return err
	})
	return bytes, err
}
