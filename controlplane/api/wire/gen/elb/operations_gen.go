// Code generated from gen/models and gen/members/elb.txt; DO NOT EDIT.

package elb

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Elastic Load Balancing.
var Service = &protocol.Service{
	Name: "elb", Signs: "elasticloadbalancing", Policy: "elasticloadbalancing", Protocols: []protocol.Protocol{protocol.AWSQuery},
	Version: "2012-06-01", Namespace: "http://elasticloadbalancing.amazonaws.com/doc/2012-06-01/", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationError",
	Instead: "Mica has no Classic Load Balancers. Use an Application or Network Load Balancer (elbv2).",
	Empty: map[string]*protocol.EmptyList{
		"DescribeLoadBalancers":           {Members: "LoadBalancerNames Marker PageSize", Names: "LoadBalancerNames", NotFound: "LoadBalancerNotFound", Lists: "LoadBalancerDescriptions"},
		"DescribeLoadBalancerPolicies":    {Members: "LoadBalancerName PolicyNames", Names: "LoadBalancerName", NotFound: "LoadBalancerNotFound", Lists: "PolicyDescriptions"},
		"DescribeInstanceHealth":          {Members: "LoadBalancerName Instances", Required: "LoadBalancerName", Names: "LoadBalancerName", NotFound: "LoadBalancerNotFound", Lists: "InstanceStates"},
		"DescribeTags":                    {Members: "LoadBalancerNames", Required: "LoadBalancerNames", Names: "LoadBalancerNames", NotFound: "LoadBalancerNotFound", Lists: "TagDescriptions"},
		"DescribeLoadBalancerPolicyTypes": {Members: "PolicyTypeNames", Names: "PolicyTypeNames", NotFound: "PolicyTypeNotFound", Lists: "PolicyTypeDescriptions"},
		"DescribeAccountLimits":           {Members: "Marker PageSize", Lists: "Limits"},
	},
	Sensitive: map[string][]string{},
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddTags",
	"ApplySecurityGroupsToLoadBalancer",
	"AttachLoadBalancerToSubnets",
	"ConfigureHealthCheck",
	"CreateAppCookieStickinessPolicy",
	"CreateLBCookieStickinessPolicy",
	"CreateLoadBalancer",
	"CreateLoadBalancerListeners",
	"CreateLoadBalancerPolicy",
	"DeleteLoadBalancer",
	"DeleteLoadBalancerListeners",
	"DeleteLoadBalancerPolicy",
	"DeregisterInstancesFromLoadBalancer",
	"DescribeAccountLimits",
	"DescribeInstanceHealth",
	"DescribeLoadBalancerAttributes",
	"DescribeLoadBalancerPolicies",
	"DescribeLoadBalancerPolicyTypes",
	"DescribeLoadBalancers",
	"DescribeTags",
	"DetachLoadBalancerFromSubnets",
	"DisableAvailabilityZonesForLoadBalancer",
	"EnableAvailabilityZonesForLoadBalancer",
	"ModifyLoadBalancerAttributes",
	"RegisterInstancesWithLoadBalancer",
	"RemoveTags",
	"SetLoadBalancerListenerSSLCertificate",
	"SetLoadBalancerPoliciesForBackendServer",
	"SetLoadBalancerPoliciesOfListener",
}

// Generated are the actions whose types this package holds.
var Generated = []string{}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{}
