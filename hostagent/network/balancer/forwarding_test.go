package balancer

import (
	"fmt"
	"testing"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestWhatTheKernelForwards(t *testing.T) {
	set := func(name, value string) map[string]string { return map[string]string{name: value} }
	const well, both = "[10.0.0.1:80]", "[10.0.0.1:80 10.0.0.2:80]"
	for name, c := range map[string]struct {
		edit             func(*agentpb.Balancer)
		ports, connected string
	}{
		"plain":          {func(*agentpb.Balancer) {}, "[80 81]", well},
		"a TLS listener": {func(b *agentpb.Balancer) { b.Listeners[1].Protocol = "TLS" }, "[80]", well},
		"TLS targets":    {func(b *agentpb.Balancer) { b.Groups[0].Protocol = "TLS" }, "[]", well},
		"access logs":    {func(b *agentpb.Balancer) { b.Attributes = set("access_logs.s3.enabled", "true") }, "[]", well},
		"proxy protocol": {func(b *agentpb.Balancer) { b.Groups[0].Attributes = set("proxy_protocol_v2.enabled", "true") }, "[]", well},
		"stickiness":     {func(b *agentpb.Balancer) { b.Groups[0].Attributes = set("stickiness.enabled", "true") }, "[]", well},
		"two timeouts":   {func(b *agentpb.Balancer) { b.Listeners[1].Attributes = set("tcp.idle_timeout.seconds", "900") }, "[81]", well},
		"an IPv6 target": {func(b *agentpb.Balancer) { b.Groups[0].Targets[0].Address = "[2001:db8::1]:80" }, "[]", "[]"},
		"unhealthy targets keep connections": {func(b *agentpb.Balancer) {
			b.Groups[0].Attributes = set("target_health_state.unhealthy.connection_termination.enabled", "false")
		}, "[80 81]", both},
		"all targets are unhealthy": {func(b *agentpb.Balancer) { b.Groups[0].Targets[0].Id = "ill" }, "[80 81]", both},
	} {
		routes := []*agentpb.Balancer_Route{{Forward: []*agentpb.Balancer_Share{{Group: "web"}}}}
		b := &agentpb.Balancer{
			Listeners: []*agentpb.Balancer_Listener{{Protocol: "TCP", Port: 80, Routes: routes}, {Protocol: "TCP_UDP", Port: 81, Routes: routes}},
			Groups: []*agentpb.Balancer_TargetGroup{{Arn: "web", Protocol: "TCP", Targets: []*agentpb.Balancer_Target{
				{Id: "well", Address: "10.0.0.1:80"}, {Id: "ill", Address: "10.0.0.2:80"},
			}}},
		}
		c.edit(b)
		g := buildConfiguration(b, healthByTarget{"well": {State: healthy}, "ill": {State: unhealthy}}).kernelRules.TCP[0]
		if fmt.Sprint(g.Ports) != c.ports || fmt.Sprint(g.RetainedTargets) != c.connected {
			t.Errorf("%s: ports %v and connected targets %v, want %s and %s", name, g.Ports, g.RetainedTargets, c.ports, c.connected)
		}
	}
}
