// Package config is AWS Config: it records how resources change, judges them by managed rules, and remediates them. See DESIGN.md.
package config

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const principal = "config.amazonaws.com"

type service struct {
	env *kit.Env

	mu      sync.Mutex
	watches map[string]*watch // by the recorder's key
}

// New returns the service.
func New(env *kit.Env) kit.Service {
	s := &service{env: env, watches: map[string]*watch{}}
	return kit.Service{
		Problems: kit.FindingProblems(configFailing, findings),
		API:      api.Service, Register: s.register, Loops: []reconcile.Loop{s.loop()}, Findings: findings, Taggable: kit.TagsByKind(taggable), TagIndex: tagIndex,
		UnsetKeys: map[string]string{"config:ConfigurationRecorderServicePrincipal": "there are no service-linked recorders"},
		Sensitive: map[string]string{"PutRemediationConfigurations": "Parameters"},
		Policies: []kit.Policy{
			{
				Name: "AWS_ConfigRole", Path: "/service-role/", Description: "Allows Config to read the resources that it records.",
				Statements: []string{kit.AllowAll("ec2:Describe*", "ec2:GetEbsEncryptionByDefault", "ec2:GetManagedPrefixListEntries",
					"elasticfilesystem:DescribeFileSystems",
					"iam:GetAccountAuthorizationDetails", "iam:GetAccountSummary", "iam:ListAccessKeys", "iam:ListMFADevices", "s3:ListAllMyBuckets",
					"s3:GetBucketPolicy", "s3:GetBucketPublicAccessBlock", "s3:GetBucketTagging", "s3:GetBucketVersioning", "s3:GetEncryptionConfiguration")},
			},
			{
				Name: "AWSConfigUserAccess", Description: "Provides read-only access to Config.",
				Statements: []string{kit.AllowAll("config:Describe*", "config:Get*", "config:List*", "cloudtrail:LookupEvents")},
			},
		},
		Endpoint: true,
		Reading: kit.Reading{
			ReadOnly: []string{"BatchGet*", "Describe*", "Get*", "List*"},
			Audit:    []string{"BatchGet*", "Describe*", "Get*", "List*"},
			ViewOnly: []string{"BatchGet*", "Describe*", "Get*", "List*"},
		},
	}
}

func spec(name string) wire.Spec { return kit.Spec(api.Service, name, "config") }

func (s *service) register(r *kit.Registry) {
	wire.Handle(r, spec("PutConfigurationRecorder"), s.putRecorder)
	wire.Handle(r, spec("StartConfigurationRecorder"), startRecorder)
	wire.Handle(r, spec("StopConfigurationRecorder"), stopRecorder)
	wire.Handle(r, spec("DeleteConfigurationRecorder"), deleteRecorder)
	wire.Handle(r, spec("DescribeConfigurationRecorders"), describeRecorders)
	wire.Handle(r, spec("DescribeConfigurationRecorderStatus"), describeRecorderStatus)
	wire.Handle(r, spec("PutDeliveryChannel"), s.putChannel)
	wire.Handle(r, spec("DeleteDeliveryChannel"), deleteChannel)
	wire.Handle(r, spec("DescribeDeliveryChannels"), describeChannels)
	wire.Handle(r, spec("DescribeDeliveryChannelStatus"), describeChannelStatus)

	wire.Handle(r, spec("ListDiscoveredResources"), listDiscovered)
	wire.Handle(r, spec("GetDiscoveredResourceCounts"), countDiscovered)
	wire.Handle(r, spec("GetResourceConfigHistory"), s.getHistory)
	wire.Handle(r, spec("BatchGetResourceConfig"), s.getCurrent)

	wire.Handle(r, spec("PutConfigRule"), s.putRule)
	wire.Handle(r, spec("DeleteConfigRule"), deleteRule)
	wire.Handle(r, spec("StartConfigRulesEvaluation"), startEvaluation)
	wire.Handle(r, spec("DescribeConfigRules"), describeRules)
	wire.Handle(r, spec("DescribeConfigRuleEvaluationStatus"), describeRuleStatus)
	wire.Handle(r, spec("DescribeComplianceByConfigRule"), complianceByRule)
	wire.Handle(r, spec("DescribeComplianceByResource"), complianceByResource)
	wire.Handle(r, spec("GetComplianceDetailsByConfigRule"), detailsByRule)
	wire.Handle(r, spec("GetComplianceDetailsByResource"), detailsByResource)

	wire.Handle(r, spec("PutRemediationConfigurations"), s.putRemediations)
	wire.Handle(r, spec("DeleteRemediationConfiguration"), deleteRemediation)
	wire.Handle(r, spec("StartRemediationExecution"), s.startRemediation)
	wire.Handle(r, spec("DescribeRemediationConfigurations"), describeRemediations)
	wire.Handle(r, spec("DescribeRemediationExecutionStatus"), describeRemediationStatus)
	r.Rehearse("config:PutRemediationConfigurations", "config:StartRemediationExecution") // they parse runbooks

	wire.Handle(r, spec("ListTagsForResource"), listTags)
	r.ResourcesOf(api.Service.Name, resources)
}

func resources(c *action.Call, name string, in wire.Input) (out []wire.Resource) {
	add := func(name string) { out = append(out, wire.Resource{ARN: name}) }
	names, recorder := kit.Members(in, "ConfigRuleName", "ConfigRuleNames"), recorderOf(c, c.Owner())
	var more []wire.Resource
	switch in := in.(type) {
	case *api.PutConfigRuleRequest:
		names = []string{*in.ConfigRule.ConfigRuleName}
	case *api.PutRemediationConfigurationsRequest:
		names = kit.Map(in.RemediationConfigurations, func(x *api.RemediationConfiguration) string { return *x.ConfigRuleName })
	case *api.PutConfigurationRecorderRequest:
		recorder.Name = ptr.Or(in.ConfigurationRecorder.Name, defaultName)
		more = append(more, kit.PassRole(ptr.Val(in.ConfigurationRecorder.RoleARN), principal, recorder.ARN()))
	case *api.PutDeliveryChannelRequest:
		more = kit.UseKey(c, ptr.Val(in.DeliveryChannel.S3KmsKeyArn), "s3", "GenerateDataKey")
		if topic := ptr.Val(in.DeliveryChannel.SnsTopicARN); topic != "" {
			more = append(more, wire.Resource{ARN: topic, Action: "sns:Publish"})
		}
	}

	for _, rule := range names {
		row, _ := findRule(c, rule)
		if strings.Contains(name, "Remediation") {
			add(remediationARN(c.Owner(), rule))
		} else {
			add(c.ARN("config", "config-rule/"+cmp.Or(ptr.Val(row).ID, "*")))
		}
	}
	if strings.Contains(name, "Recorder") {
		add(recorder.ARN())
	} else if len(out) == 0 {
		add(cmp.Or(kit.Member(in, "ResourceArn"), "*"))
	}
	return append(out, more...)
}

// under returns the key, or with a final "" the prefix, of an owner's rows.
func under(o model.Owned, parts ...string) string {
	return store.Key(append([]string{o.Account, o.Region}, parts...)...)
}

// page is kit.Page for this service, where a limit of 0 means the default.
func page[R any](c *action.Call, limit *int64, token *string, l kit.Listing[R]) ([]R, *string, error) {
	pager := kit.Pager{Max: 100, Invalid: "InvalidLimitException", BadToken: "InvalidNextTokenException"}
	return kit.Page(c, pager, ptr.NonZero(ptr.Val(limit)), token, l)
}

// wanted reports whether a value passes a filter, which may be empty.
func wanted(filter []string, value string) bool {
	return len(filter) == 0 || slices.Contains(filter, value)
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValueException", format, args...)
}

func findings(_ context.Context, tx *store.Tx) (out []kit.Finding) {
	for r := range store.Recorders.List(tx) {
		if !r.Recording || store.Accounts.Get(tx, r.Account).Locked() {
			continue
		}
		if problem := problemOf(r); problem != "" {
			out = append(out, kit.Finding{Resource: r.ARN(), Topic: "AWS Config", Problem: problem})
		}
		for _, rule := range rulesOf(tx, r.Owned) {
			if left := rule.unremediated(tx); len(left) > 0 {
				problem := fmt.Sprintf("The remediation of the rule %s has failed for %s (%d in all).", rule.Name, left[0].resource.ID, len(left))
				out = append(out, kit.Finding{Resource: rule.ARN(), Topic: "AWS Config", Problem: problem})
			}
		}
	}
	return out
}
