package cfn

import (
	"maps"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

const privateLinkRules = "EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic"

var loadBalancer = &provider.Provider{
	Type: "AWS::ElasticLoadBalancingV2::LoadBalancer", Key: "LoadBalancerArn", Tags: provider.ByID,
	Name:     provider.Name{Property: "Name", Max: 32},
	Create:   provider.Op{Action: elb + "CreateLoadBalancer", Result: "LoadBalancers.0.LoadBalancerArn"},
	Existing: named("LoadBalancer"),
	Read: provider.Op{
		Action: elb + "DescribeLoadBalancers", Key: "LoadBalancerArns", Result: "LoadBalancers.0",
		Func: func(r *provider.Resource, found Map) {
			_, found["LoadBalancerFullName"], _ = strings.Cut(r.ID, ":loadbalancer/")
			found["Name"], found["Subnets"] = found["LoadBalancerName"], found.Get("AvailabilityZones.*.SubnetId")
			found["SecurityGroups"] = append([]any{}, found.List("SecurityGroups")...)
			found["SubnetMappings"] = value.Each(found.Maps("AvailabilityZones"), func(zone Map) any {
				return zone.With(zone.Map("LoadBalancerAddresses.0"))
			})
		},
	},
	Ready: func(r *provider.Resource, found Map) {
		switch state := found.Text("State.Code"); {
		case !r.Creating():
		case state == "provisioning":
			r.Wait("the load balancer is provisioning")
		case state == "failed":
			r.Fail("The load balancer has failed. %s", found.Text("State.Reason"))
		}
	},
	Delete: provider.Op{Func: deleteLoadBalancer},
	Fixed:  map[string]string{"EnablePrefixForIpv6SourceNat": "off"},
	Settings: []provider.Setting{
		{
			Properties: []string{"Subnets", "SubnetMappings", "IpAddressType"}, Defaults: Map{"IpAddressType": "ipv4"},
			Set: provider.Op{Action: elb + "SetSubnets"},
		},
		{
			Properties: []string{"SecurityGroups", privateLinkRules}, Defaults: Map{privateLinkRules: "on"},
			Set: provider.Op{Action: elb + "SetSecurityGroups", Edit: func(r *provider.Resource, request Map) {
				if !request.Has("SecurityGroups.0") {
					filters := []Map{{"Name": "vpc-id", "Values": r.Find()["VpcId"]}, {"Name": "group-name", "Values": "default"}}
					found := r.Call("ec2:DescribeSecurityGroups", Map{"Filters": filters})
					request["SecurityGroups"] = found.Get("SecurityGroups.*.GroupId")
				}
			}},
		},
		attributes("LoadBalancer"),
	},
}

// deleteLoadBalancer also waits a while for the network interfaces to go, so that their addresses can be used again.
func deleteLoadBalancer(r *provider.Resource, _ Map) {
	r.Step("call", func() { r.Call(elb+"DeleteLoadBalancer", Map{"LoadBalancerArn": r.ID}) })

	_, name, _ := strings.Cut(r.ID, ":loadbalancer/")
	request := Map{"Filters": Map{"Name": "description", "Values": "ELB " + name}}
	if r.Try("ec2:DescribeNetworkInterfaces", request, "UnauthorizedOperation").Has("NetworkInterfaces.0") && r.Elapsed() < time.Minute {
		r.Wait("its network interfaces are being deleted")
	}
}

// filledActions returns the Filled members of a property with actions. The service shows a single target group in two ways.
func filledActions(property string) map[string]string {
	return map[string]string{
		property + ".TargetGroupArn":                    provider.AnyValue,
		property + ".ForwardConfig.TargetGroups":        provider.AnyValue,
		property + ".ForwardConfig.TargetGroups.Weight": "1",
		property + ".Order":                             provider.AnyValue,
		property + ".RedirectConfig.Protocol":           "#{protocol}",
		property + ".RedirectConfig.Host":               "#{host}",
		property + ".RedirectConfig.Port":               "#{port}",
		property + ".RedirectConfig.Path":               "/#{path}",
		property + ".RedirectConfig.Query":              "#{query}",
	}
}

// filledInRule adds the conditions whose values the service also shows in two ways.
func filledInRule() map[string]string {
	filled := filledActions("Actions")
	for _, member := range []string{"Values", "HostHeaderConfig", "PathPatternConfig"} {
		filled["Conditions."+member] = provider.AnyValue
	}
	return filled
}

var listener = &provider.Provider{
	Type: "AWS::ElasticLoadBalancingV2::Listener", Key: "ListenerArn",
	Create: provider.Op{Action: elb + "CreateListener", Result: "Listeners.0.ListenerArn"},
	Existing: func(r *provider.Resource) string {
		for _, found := range r.Call(elb+"DescribeListeners", r.Props.Pick("LoadBalancerArn")).Maps("Listeners") {
			if value.Equal(found.Pick("Port", "Protocol"), r.Props.Pick("Port", "Protocol")) {
				return found.Text("ListenerArn")
			}
		}
		return ""
	},
	Read:   provider.Op{Action: elb + "DescribeListeners", Key: "ListenerArns", Result: "Listeners.0"},
	Delete: provider.Op{Action: elb + "DeleteListener"},
	Filled: filledActions("DefaultActions"),
	Settings: []provider.Setting{
		{
			Properties: []string{"Port", "Protocol", "DefaultActions", "Certificates", "SslPolicy", "AlpnPolicy", "MutualAuthentication"},
			Set: provider.Op{Action: elb + "ModifyListener", Edit: func(r *provider.Resource, request Map) {
				const policy = "ELBSecurityPolicy-2016-08"
				defaults := map[string]Map{
					"HTTPS": {"SslPolicy": policy, "MutualAuthentication": Map{"Mode": "off"}},
					"TLS":   {"SslPolicy": policy, "AlpnPolicy": "None"},
				}
				maps.Copy(request, defaults[request.Text("Protocol")].Pick(r.Old.Names()...).With(request))
			}},
		},
		attributes("Listener"),
	},
}

var rule = &provider.Provider{
	Type: "AWS::ElasticLoadBalancingV2::ListenerRule", Key: "RuleArn",
	Create:   provider.Op{Action: elb + "CreateRule", Result: "Rules.0.RuleArn"},
	Read:     provider.Op{Action: elb + "DescribeRules", Key: "RuleArns", Result: "Rules.0"},
	Delete:   provider.Op{Action: elb + "DeleteRule"},
	Constant: []string{"ListenerArn"},
	Filled:   filledInRule(),
	Settings: []provider.Setting{
		{
			Properties: []string{"Actions", "Conditions", "Transforms"},
			Set: provider.Op{Action: elb + "ModifyRule", Edit: func(_ *provider.Resource, request Map) {
				request["ResetTransforms"] = !request.Has("Transforms.0")
			}},
		},
		provider.SetBy(func(r *provider.Resource) {
			r.Call(elb+"SetRulePriorities", Map{"RulePriorities": Map{"RuleArn": r.ID, "Priority": r.Props["Priority"]}})
		}, "Priority"),
	},
}
