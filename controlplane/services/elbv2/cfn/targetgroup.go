package cfn

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

var targetGroup = &provider.Provider{
	Type: "AWS::ElasticLoadBalancingV2::TargetGroup", Key: "TargetGroupArn", Tags: provider.ByID,
	Live:     []string{"LoadBalancerArns"},
	Name:     provider.Name{Property: "Name", Max: 32},
	Create:   provider.Op{Action: elb + "CreateTargetGroup", Result: "TargetGroups.0.TargetGroupArn"},
	Existing: named("TargetGroup"),
	Read: provider.Op{
		Action: elb + "DescribeTargetGroups", Key: "TargetGroupArns", Result: "TargetGroups.0",
		Func: func(r *provider.Resource, found Map) {
			found["Name"], found["TargetGroupFullName"] = found["TargetGroupName"], r.ID[strings.LastIndex(r.ID, ":")+1:]
			found["LoadBalancerArns"] = append([]any{}, found.List("LoadBalancerArns")...)
		},
	},
	Delete: provider.Op{Action: elb + "DeleteTargetGroup"},
	Settings: []provider.Setting{
		{
			Properties: []string{
				"HealthCheckEnabled", "HealthCheckProtocol", "HealthCheckPort", "HealthCheckPath", "HealthCheckIntervalSeconds",
				"HealthCheckTimeoutSeconds", "HealthyThresholdCount", "UnhealthyThresholdCount", "Matcher",
			},
			Set: provider.Op{Action: elb + "ModifyTargetGroup", Edit: func(r *provider.Resource, request Map) {
				maps.Copy(request, defaultHealthCheck(r.Props).With(request))
			}},
		},
		attributes("TargetGroup"),
		provider.SetBy(setTargets, "Targets").ReadBy(readTargets),
	},
}

// defaultHealthCheck returns the values that a new target group gets for the properties that it lacks.
func defaultHealthCheck(group Map) Map {
	protocol, timeout, page, matcher := "TCP", 10, "/", Map{"HttpCode": "200-399"}
	if strings.HasPrefix(group.Text("Protocol"), "HTTP") {
		protocol, timeout, matcher = "HTTP", 5, Map{"HttpCode": "200"}
	}
	if group.Text("ProtocolVersion") == "GRPC" {
		page, matcher = "/AWS.ALB/healthcheck", Map{"GrpcCode": "12"}
	}

	check := Map{
		"HealthCheckEnabled": true, "HealthCheckProtocol": protocol, "HealthCheckPort": "traffic-port",
		"HealthCheckIntervalSeconds": 30, "HealthCheckTimeoutSeconds": min(timeout, group.Int("HealthCheckIntervalSeconds", 30)-1),
		"HealthyThresholdCount": 5, "UnhealthyThresholdCount": 2,
	}
	if cmp.Or(group.Text("HealthCheckProtocol"), protocol) != "TCP" {
		check["HealthCheckPath"], check["Matcher"] = page, matcher
	}
	return check
}

func setTargets(r *provider.Resource) {
	// Without a port, a target would be deregistered on all of its ports.
	withPorts := func(group Map) []any {
		return value.Each(group.Maps("Targets"), func(target Map) any { return group.Pick("Port").With(target) })
	}
	old, next := withPorts(r.Old), withPorts(r.Props)

	if removed := value.Without(old, next); len(removed) > 0 {
		r.Call(elb+"DeregisterTargets", Map{"TargetGroupArn": r.ID, "Targets": removed})
	}
	if added := value.Without(next, old); len(added) > 0 {
		r.Call(elb+"RegisterTargets", Map{"TargetGroupArn": r.ID, "Targets": added})
	}
}

// readTargets leaves out the targets that are draining, and those that an Auto Scaling group has registered.
func readTargets(r *provider.Resource) Map {
	key := func(target Map) Map { return r.Props.Pick("Port").With(target.Pick("Id", "Port")) }
	all, stated := r.Call(elb+"DescribeTargetHealth", Map{"TargetGroupArn": r.ID}), r.Props.Maps("Targets")

	return Map{"Targets": value.Each(all.Maps("TargetHealthDescriptions"), func(found Map) any {
		target := found.Map("Target")
		own := slices.IndexFunc(stated, func(s Map) bool { return value.Equal(key(s), key(target)) })
		switch {
		case found.Text("TargetHealth.State") == "draining":
			return nil
		case own >= 0:
			return stated[own]
		case ptr.Val(store.Instances.Get(r.As, target.Text("Id"))).Tags[scalingGroupTag] != "":
			return nil
		}
		return target
	})}
}

// scalingGroupTag is reserved, so only Auto Scaling can put it on an instance.
const scalingGroupTag = "aws:autoscaling:groupName"
