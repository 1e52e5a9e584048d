// Package cfn has the CloudFormation providers of AWS Config. They are the types that a conformance pack's template can have.
package cfn

import (
	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{rule, remediation}

// putting completes a provider whose one action creates and replaces a whole resource, which is a member of the request.
func putting(p provider.Provider, action, member string, properties ...string) *provider.Provider {
	put := func(r *provider.Resource, _ provider.Map) {
		r.ID = r.Props.Text("ConfigRuleName")
		r.Call(action, provider.Map{member: r.Props})
	}
	p.Key, p.Create = "ConfigRuleName", provider.Op{Func: put, Uses: append([]string{"ConfigRuleName"}, properties...)}
	p.Settings = []provider.Setting{{Properties: properties, Set: provider.Op{Func: put}}}
	return &p
}

var rule = putting(provider.Provider{
	Type: "AWS::Config::ConfigRule", Name: provider.Name{Property: "ConfigRuleName", Max: 128}, Rename: map[string]string{"Arn": "ConfigRuleArn"},
	Read:   provider.Op{Action: "config:DescribeConfigRules", Key: "ConfigRuleNames", Result: "ConfigRules.0"},
	Delete: provider.Op{Action: "config:DeleteConfigRule"},
}, "config:PutConfigRule", "ConfigRule", "Description", "InputParameters", "MaximumExecutionFrequency", "Scope", "Source")

var remediation = putting(provider.Provider{
	Type: "AWS::Config::RemediationConfiguration", Fixed: map[string]string{"TargetType": "SSM_DOCUMENT"}, Ordered: []string{"Parameters"},
	Existing: func(r *provider.Resource) string { return r.Props.Text("ConfigRuleName") },
	Read:     provider.Op{Action: "config:DescribeRemediationConfigurations", Key: "ConfigRuleNames", Result: "RemediationConfigurations.0"},
	Delete:   provider.Op{Action: "config:DeleteRemediationConfiguration"},
}, "config:PutRemediationConfigurations", "RemediationConfigurations",
	"Automatic", "ExecutionControls", "MaximumAutomaticAttempts", "Parameters", "ResourceType", "RetryAttemptSeconds", "TargetId", "TargetVersion")
