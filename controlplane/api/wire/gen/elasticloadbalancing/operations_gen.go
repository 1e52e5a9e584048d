// Code generated from gen/models and gen/members/elasticloadbalancing.txt; DO NOT EDIT.

package elasticloadbalancing

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Elastic Load Balancing.
var Service = &protocol.Service{
	Name: "elasticloadbalancing", Signs: "elasticloadbalancing", Policy: "elasticloadbalancing", Protocols: []protocol.Protocol{protocol.AWSQuery},
	Version: "2015-12-01", Namespace: "http://elasticloadbalancing.amazonaws.com/doc/2015-12-01/", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationError",
	Empty: map[string]*protocol.EmptyList{
		"DescribeTrustStoreRevocations": {Members: "TrustStoreArn RevocationIds Marker PageSize", Required: "TrustStoreArn", Of: "DescribeTrustStoreAssociations", Lists: "TrustStoreRevocations"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "AddTags", Request: (*AddTagsInput)(nil), Response: (*AddTagsOutput)(nil)},
		{Action: "RemoveTags", Request: (*RemoveTagsInput)(nil), Response: (*RemoveTagsOutput)(nil)},
		{Action: "DescribeTags", Request: (*DescribeTagsInput)(nil), Response: (*DescribeTagsOutput)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateLoadBalancerInput) Operation() (*protocol.Service, string, *CreateLoadBalancerOutput) {
	return Service, "CreateLoadBalancer", new(CreateLoadBalancerOutput)
}
func (*DescribeLoadBalancersInput) Operation() (*protocol.Service, string, *DescribeLoadBalancersOutput) {
	return Service, "DescribeLoadBalancers", new(DescribeLoadBalancersOutput)
}
func (*DeleteLoadBalancerInput) Operation() (*protocol.Service, string, *DeleteLoadBalancerOutput) {
	return Service, "DeleteLoadBalancer", new(DeleteLoadBalancerOutput)
}
func (*DescribeLoadBalancerAttributesInput) Operation() (*protocol.Service, string, *DescribeLoadBalancerAttributesOutput) {
	return Service, "DescribeLoadBalancerAttributes", new(DescribeLoadBalancerAttributesOutput)
}
func (*ModifyLoadBalancerAttributesInput) Operation() (*protocol.Service, string, *ModifyLoadBalancerAttributesOutput) {
	return Service, "ModifyLoadBalancerAttributes", new(ModifyLoadBalancerAttributesOutput)
}
func (*SetSecurityGroupsInput) Operation() (*protocol.Service, string, *SetSecurityGroupsOutput) {
	return Service, "SetSecurityGroups", new(SetSecurityGroupsOutput)
}
func (*SetSubnetsInput) Operation() (*protocol.Service, string, *SetSubnetsOutput) {
	return Service, "SetSubnets", new(SetSubnetsOutput)
}
func (*SetIpAddressTypeInput) Operation() (*protocol.Service, string, *SetIpAddressTypeOutput) {
	return Service, "SetIpAddressType", new(SetIpAddressTypeOutput)
}
func (*CreateTargetGroupInput) Operation() (*protocol.Service, string, *CreateTargetGroupOutput) {
	return Service, "CreateTargetGroup", new(CreateTargetGroupOutput)
}
func (*DescribeTargetGroupsInput) Operation() (*protocol.Service, string, *DescribeTargetGroupsOutput) {
	return Service, "DescribeTargetGroups", new(DescribeTargetGroupsOutput)
}
func (*ModifyTargetGroupInput) Operation() (*protocol.Service, string, *ModifyTargetGroupOutput) {
	return Service, "ModifyTargetGroup", new(ModifyTargetGroupOutput)
}
func (*DeleteTargetGroupInput) Operation() (*protocol.Service, string, *DeleteTargetGroupOutput) {
	return Service, "DeleteTargetGroup", new(DeleteTargetGroupOutput)
}
func (*DescribeTargetGroupAttributesInput) Operation() (*protocol.Service, string, *DescribeTargetGroupAttributesOutput) {
	return Service, "DescribeTargetGroupAttributes", new(DescribeTargetGroupAttributesOutput)
}
func (*ModifyTargetGroupAttributesInput) Operation() (*protocol.Service, string, *ModifyTargetGroupAttributesOutput) {
	return Service, "ModifyTargetGroupAttributes", new(ModifyTargetGroupAttributesOutput)
}
func (*RegisterTargetsInput) Operation() (*protocol.Service, string, *RegisterTargetsOutput) {
	return Service, "RegisterTargets", new(RegisterTargetsOutput)
}
func (*DeregisterTargetsInput) Operation() (*protocol.Service, string, *DeregisterTargetsOutput) {
	return Service, "DeregisterTargets", new(DeregisterTargetsOutput)
}
func (*DescribeTargetHealthInput) Operation() (*protocol.Service, string, *DescribeTargetHealthOutput) {
	return Service, "DescribeTargetHealth", new(DescribeTargetHealthOutput)
}
func (*CreateListenerInput) Operation() (*protocol.Service, string, *CreateListenerOutput) {
	return Service, "CreateListener", new(CreateListenerOutput)
}
func (*DescribeListenersInput) Operation() (*protocol.Service, string, *DescribeListenersOutput) {
	return Service, "DescribeListeners", new(DescribeListenersOutput)
}
func (*ModifyListenerInput) Operation() (*protocol.Service, string, *ModifyListenerOutput) {
	return Service, "ModifyListener", new(ModifyListenerOutput)
}
func (*DeleteListenerInput) Operation() (*protocol.Service, string, *DeleteListenerOutput) {
	return Service, "DeleteListener", new(DeleteListenerOutput)
}
func (*DescribeListenerAttributesRequest) Operation() (*protocol.Service, string, *DescribeListenerAttributesResult) {
	return Service, "DescribeListenerAttributes", new(DescribeListenerAttributesResult)
}
func (*ModifyListenerAttributesRequest) Operation() (*protocol.Service, string, *ModifyListenerAttributesResult) {
	return Service, "ModifyListenerAttributes", new(ModifyListenerAttributesResult)
}
func (*DescribeCapacityReservationRequest) Operation() (*protocol.Service, string, *DescribeCapacityReservationResult) {
	return Service, "DescribeCapacityReservation", new(DescribeCapacityReservationResult)
}
func (*DescribeListenerCertificatesInput) Operation() (*protocol.Service, string, *DescribeListenerCertificatesOutput) {
	return Service, "DescribeListenerCertificates", new(DescribeListenerCertificatesOutput)
}
func (*AddListenerCertificatesInput) Operation() (*protocol.Service, string, *AddListenerCertificatesOutput) {
	return Service, "AddListenerCertificates", new(AddListenerCertificatesOutput)
}
func (*RemoveListenerCertificatesInput) Operation() (*protocol.Service, string, *RemoveListenerCertificatesOutput) {
	return Service, "RemoveListenerCertificates", new(RemoveListenerCertificatesOutput)
}
func (*CreateTrustStoreInput) Operation() (*protocol.Service, string, *CreateTrustStoreOutput) {
	return Service, "CreateTrustStore", new(CreateTrustStoreOutput)
}
func (*DescribeTrustStoresInput) Operation() (*protocol.Service, string, *DescribeTrustStoresOutput) {
	return Service, "DescribeTrustStores", new(DescribeTrustStoresOutput)
}
func (*ModifyTrustStoreInput) Operation() (*protocol.Service, string, *ModifyTrustStoreOutput) {
	return Service, "ModifyTrustStore", new(ModifyTrustStoreOutput)
}
func (*DeleteTrustStoreInput) Operation() (*protocol.Service, string, *DeleteTrustStoreOutput) {
	return Service, "DeleteTrustStore", new(DeleteTrustStoreOutput)
}
func (*DescribeTrustStoreAssociationsInput) Operation() (*protocol.Service, string, *DescribeTrustStoreAssociationsOutput) {
	return Service, "DescribeTrustStoreAssociations", new(DescribeTrustStoreAssociationsOutput)
}
func (*CreateRuleInput) Operation() (*protocol.Service, string, *CreateRuleOutput) {
	return Service, "CreateRule", new(CreateRuleOutput)
}
func (*DescribeRulesInput) Operation() (*protocol.Service, string, *DescribeRulesOutput) {
	return Service, "DescribeRules", new(DescribeRulesOutput)
}
func (*ModifyRuleInput) Operation() (*protocol.Service, string, *ModifyRuleOutput) {
	return Service, "ModifyRule", new(ModifyRuleOutput)
}
func (*DeleteRuleInput) Operation() (*protocol.Service, string, *DeleteRuleOutput) {
	return Service, "DeleteRule", new(DeleteRuleOutput)
}
func (*SetRulePrioritiesInput) Operation() (*protocol.Service, string, *SetRulePrioritiesOutput) {
	return Service, "SetRulePriorities", new(SetRulePrioritiesOutput)
}
func (*AddTagsInput) Operation() (*protocol.Service, string, *AddTagsOutput) {
	return Service, "AddTags", new(AddTagsOutput)
}
func (*RemoveTagsInput) Operation() (*protocol.Service, string, *RemoveTagsOutput) {
	return Service, "RemoveTags", new(RemoveTagsOutput)
}
func (*DescribeTagsInput) Operation() (*protocol.Service, string, *DescribeTagsOutput) {
	return Service, "DescribeTags", new(DescribeTagsOutput)
}
func (*DescribeSSLPoliciesInput) Operation() (*protocol.Service, string, *DescribeSSLPoliciesOutput) {
	return Service, "DescribeSSLPolicies", new(DescribeSSLPoliciesOutput)
}
func (*DescribeAccountLimitsInput) Operation() (*protocol.Service, string, *DescribeAccountLimitsOutput) {
	return Service, "DescribeAccountLimits", new(DescribeAccountLimitsOutput)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddListenerCertificates",
	"AddTags",
	"AddTrustStoreRevocations",
	"CreateListener",
	"CreateLoadBalancer",
	"CreateRule",
	"CreateTargetGroup",
	"CreateTrustStore",
	"DeleteListener",
	"DeleteLoadBalancer",
	"DeleteRule",
	"DeleteSharedTrustStoreAssociation",
	"DeleteTargetGroup",
	"DeleteTrustStore",
	"DeregisterTargets",
	"DescribeAccountLimits",
	"DescribeCapacityReservation",
	"DescribeListenerAttributes",
	"DescribeListenerCertificates",
	"DescribeListeners",
	"DescribeLoadBalancerAttributes",
	"DescribeLoadBalancers",
	"DescribeRules",
	"DescribeSSLPolicies",
	"DescribeTags",
	"DescribeTargetGroupAttributes",
	"DescribeTargetGroups",
	"DescribeTargetHealth",
	"DescribeTrustStoreAssociations",
	"DescribeTrustStoreRevocations",
	"DescribeTrustStores",
	"GetResourcePolicy",
	"GetTrustStoreCaCertificatesBundle",
	"GetTrustStoreRevocationContent",
	"ModifyCapacityReservation",
	"ModifyIpPools",
	"ModifyListener",
	"ModifyListenerAttributes",
	"ModifyLoadBalancerAttributes",
	"ModifyRule",
	"ModifyTargetGroup",
	"ModifyTargetGroupAttributes",
	"ModifyTrustStore",
	"RegisterTargets",
	"RemoveListenerCertificates",
	"RemoveTags",
	"RemoveTrustStoreRevocations",
	"SetIpAddressType",
	"SetRulePriorities",
	"SetSecurityGroups",
	"SetSubnets",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateLoadBalancer",
	"DescribeLoadBalancers",
	"DeleteLoadBalancer",
	"DescribeLoadBalancerAttributes",
	"ModifyLoadBalancerAttributes",
	"SetSecurityGroups",
	"SetSubnets",
	"SetIpAddressType",
	"CreateTargetGroup",
	"DescribeTargetGroups",
	"ModifyTargetGroup",
	"DeleteTargetGroup",
	"DescribeTargetGroupAttributes",
	"ModifyTargetGroupAttributes",
	"RegisterTargets",
	"DeregisterTargets",
	"DescribeTargetHealth",
	"CreateListener",
	"DescribeListeners",
	"ModifyListener",
	"DeleteListener",
	"DescribeListenerAttributes",
	"ModifyListenerAttributes",
	"DescribeCapacityReservation",
	"DescribeListenerCertificates",
	"AddListenerCertificates",
	"RemoveListenerCertificates",
	"CreateTrustStore",
	"DescribeTrustStores",
	"ModifyTrustStore",
	"DeleteTrustStore",
	"DescribeTrustStoreAssociations",
	"CreateRule",
	"DescribeRules",
	"ModifyRule",
	"DeleteRule",
	"SetRulePriorities",
	"AddTags",
	"RemoveTags",
	"DescribeTags",
	"DescribeSSLPolicies",
	"DescribeAccountLimits",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateLoadBalancer":             "Name=x",
	"DescribeLoadBalancers":          "",
	"DeleteLoadBalancer":             "LoadBalancerArn=x",
	"DescribeLoadBalancerAttributes": "LoadBalancerArn=x",
	"ModifyLoadBalancerAttributes":   "Attributes.member.1.Key=x&LoadBalancerArn=x",
	"SetSecurityGroups":              "LoadBalancerArn=x&SecurityGroups.member.1=x",
	"SetSubnets":                     "LoadBalancerArn=x",
	"SetIpAddressType":               "IpAddressType=ipv4&LoadBalancerArn=x",
	"CreateTargetGroup":              "Name=x",
	"DescribeTargetGroups":           "",
	"ModifyTargetGroup":              "TargetGroupArn=x",
	"DeleteTargetGroup":              "TargetGroupArn=x",
	"DescribeTargetGroupAttributes":  "TargetGroupArn=x",
	"ModifyTargetGroupAttributes":    "Attributes.member.1.Key=x&TargetGroupArn=x",
	"RegisterTargets":                "TargetGroupArn=x&Targets.member.1.Id=x",
	"DeregisterTargets":              "TargetGroupArn=x&Targets.member.1.Id=x",
	"DescribeTargetHealth":           "TargetGroupArn=x",
	"CreateListener":                 "DefaultActions.member.1.Type=forward&LoadBalancerArn=x",
	"DescribeListeners":              "",
	"ModifyListener":                 "ListenerArn=x",
	"DeleteListener":                 "ListenerArn=x",
	"DescribeListenerAttributes":     "ListenerArn=x",
	"ModifyListenerAttributes":       "Attributes.member.1.Key=x&ListenerArn=x",
	"DescribeCapacityReservation":    "LoadBalancerArn=x",
	"DescribeListenerCertificates":   "ListenerArn=x",
	"AddListenerCertificates":        "Certificates.member.1.CertificateArn=x&ListenerArn=x",
	"RemoveListenerCertificates":     "Certificates.member.1.CertificateArn=x&ListenerArn=x",
	"CreateTrustStore":               "CaCertificatesBundleS3Bucket=x&CaCertificatesBundleS3Key=x&Name=x",
	"DescribeTrustStores":            "",
	"ModifyTrustStore":               "CaCertificatesBundleS3Bucket=x&CaCertificatesBundleS3Key=x&TrustStoreArn=x",
	"DeleteTrustStore":               "TrustStoreArn=x",
	"DescribeTrustStoreAssociations": "TrustStoreArn=x",
	"CreateRule":                     "Actions.member.1.Type=forward&Conditions.member.1.Field=x&ListenerArn=x&Priority=1",
	"DescribeRules":                  "",
	"ModifyRule":                     "RuleArn=x",
	"DeleteRule":                     "RuleArn=x",
	"SetRulePriorities":              "RulePriorities.member.1.RuleArn=x",
	"AddTags":                        "ResourceArns.member.1=x&Tags.member.1.Key=x",
	"RemoveTags":                     "ResourceArns.member.1=x&TagKeys.member.1=x",
	"DescribeTags":                   "ResourceArns.member.1=x",
	"DescribeSSLPolicies":            "",
	"DescribeAccountLimits":          "",
}
