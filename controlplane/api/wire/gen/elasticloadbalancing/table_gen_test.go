// Code generated from gen/models and gen/members/elasticloadbalancing.txt; DO NOT EDIT.

package elasticloadbalancing_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) {
	wiretest.Requests(t, elasticloadbalancing.Service, table)
}

func TestBotocoreReadsWhatWeEncode(t *testing.T) {
	wiretest.Answers(t, elasticloadbalancing.Service, table)
}

var table = wiretest.Table{
	"CreateLoadBalancer": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.CreateLoadBalancerInput), new(elasticloadbalancing.CreateLoadBalancerOutput)
	},
	"DescribeLoadBalancers": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeLoadBalancersInput), new(elasticloadbalancing.DescribeLoadBalancersOutput)
	},
	"DeleteLoadBalancer": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DeleteLoadBalancerInput), new(elasticloadbalancing.DeleteLoadBalancerOutput)
	},
	"DescribeLoadBalancerAttributes": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeLoadBalancerAttributesInput), new(elasticloadbalancing.DescribeLoadBalancerAttributesOutput)
	},
	"ModifyLoadBalancerAttributes": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.ModifyLoadBalancerAttributesInput), new(elasticloadbalancing.ModifyLoadBalancerAttributesOutput)
	},
	"SetSecurityGroups": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.SetSecurityGroupsInput), new(elasticloadbalancing.SetSecurityGroupsOutput)
	},
	"SetSubnets": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.SetSubnetsInput), new(elasticloadbalancing.SetSubnetsOutput)
	},
	"SetIpAddressType": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.SetIpAddressTypeInput), new(elasticloadbalancing.SetIpAddressTypeOutput)
	},
	"CreateTargetGroup": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.CreateTargetGroupInput), new(elasticloadbalancing.CreateTargetGroupOutput)
	},
	"DescribeTargetGroups": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeTargetGroupsInput), new(elasticloadbalancing.DescribeTargetGroupsOutput)
	},
	"ModifyTargetGroup": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.ModifyTargetGroupInput), new(elasticloadbalancing.ModifyTargetGroupOutput)
	},
	"DeleteTargetGroup": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DeleteTargetGroupInput), new(elasticloadbalancing.DeleteTargetGroupOutput)
	},
	"DescribeTargetGroupAttributes": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeTargetGroupAttributesInput), new(elasticloadbalancing.DescribeTargetGroupAttributesOutput)
	},
	"ModifyTargetGroupAttributes": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.ModifyTargetGroupAttributesInput), new(elasticloadbalancing.ModifyTargetGroupAttributesOutput)
	},
	"RegisterTargets": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.RegisterTargetsInput), new(elasticloadbalancing.RegisterTargetsOutput)
	},
	"DeregisterTargets": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DeregisterTargetsInput), new(elasticloadbalancing.DeregisterTargetsOutput)
	},
	"DescribeTargetHealth": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeTargetHealthInput), new(elasticloadbalancing.DescribeTargetHealthOutput)
	},
	"CreateListener": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.CreateListenerInput), new(elasticloadbalancing.CreateListenerOutput)
	},
	"DescribeListeners": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeListenersInput), new(elasticloadbalancing.DescribeListenersOutput)
	},
	"ModifyListener": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.ModifyListenerInput), new(elasticloadbalancing.ModifyListenerOutput)
	},
	"DeleteListener": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DeleteListenerInput), new(elasticloadbalancing.DeleteListenerOutput)
	},
	"DescribeListenerAttributes": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeListenerAttributesRequest), new(elasticloadbalancing.DescribeListenerAttributesResult)
	},
	"ModifyListenerAttributes": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.ModifyListenerAttributesRequest), new(elasticloadbalancing.ModifyListenerAttributesResult)
	},
	"DescribeCapacityReservation": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeCapacityReservationRequest), new(elasticloadbalancing.DescribeCapacityReservationResult)
	},
	"DescribeListenerCertificates": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeListenerCertificatesInput), new(elasticloadbalancing.DescribeListenerCertificatesOutput)
	},
	"AddListenerCertificates": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.AddListenerCertificatesInput), new(elasticloadbalancing.AddListenerCertificatesOutput)
	},
	"RemoveListenerCertificates": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.RemoveListenerCertificatesInput), new(elasticloadbalancing.RemoveListenerCertificatesOutput)
	},
	"CreateTrustStore": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.CreateTrustStoreInput), new(elasticloadbalancing.CreateTrustStoreOutput)
	},
	"DescribeTrustStores": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeTrustStoresInput), new(elasticloadbalancing.DescribeTrustStoresOutput)
	},
	"ModifyTrustStore": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.ModifyTrustStoreInput), new(elasticloadbalancing.ModifyTrustStoreOutput)
	},
	"DeleteTrustStore": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DeleteTrustStoreInput), new(elasticloadbalancing.DeleteTrustStoreOutput)
	},
	"DescribeTrustStoreAssociations": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeTrustStoreAssociationsInput), new(elasticloadbalancing.DescribeTrustStoreAssociationsOutput)
	},
	"CreateRule": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.CreateRuleInput), new(elasticloadbalancing.CreateRuleOutput)
	},
	"DescribeRules": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeRulesInput), new(elasticloadbalancing.DescribeRulesOutput)
	},
	"ModifyRule": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.ModifyRuleInput), new(elasticloadbalancing.ModifyRuleOutput)
	},
	"DeleteRule": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DeleteRuleInput), new(elasticloadbalancing.DeleteRuleOutput)
	},
	"SetRulePriorities": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.SetRulePrioritiesInput), new(elasticloadbalancing.SetRulePrioritiesOutput)
	},
	"AddTags": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.AddTagsInput), new(elasticloadbalancing.AddTagsOutput)
	},
	"RemoveTags": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.RemoveTagsInput), new(elasticloadbalancing.RemoveTagsOutput)
	},
	"DescribeTags": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeTagsInput), new(elasticloadbalancing.DescribeTagsOutput)
	},
	"DescribeSSLPolicies": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeSSLPoliciesInput), new(elasticloadbalancing.DescribeSSLPoliciesOutput)
	},
	"DescribeAccountLimits": func() (query.Decodable, protocol.Output) {
		return new(elasticloadbalancing.DescribeAccountLimitsInput), new(elasticloadbalancing.DescribeAccountLimitsOutput)
	},
}
