package ec2_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
)

func (c *cloud) mirrorTarget(eni string) string {
	c.t.Helper()
	return *ok[gen.CreateTrafficMirrorTargetResult](c, "CreateTrafficMirrorTarget", "NetworkInterfaceId", eni).TrafficMirrorTarget.TrafficMirrorTargetId
}

func (c *cloud) mirrorFilter() string {
	c.t.Helper()
	return *ok[gen.CreateTrafficMirrorFilterResult](c, "CreateTrafficMirrorFilter").TrafficMirrorFilter.TrafficMirrorFilterId
}

func mirrorRule(filter string, number int, more ...string) []string {
	return append([]string{"TrafficMirrorFilterId", filter, "TrafficDirection", "egress", "RuleNumber", fmt.Sprint(number), "RuleAction", "accept",
		"SourceCidrBlock", "0.0.0.0/0", "DestinationCidrBlock", "0.0.0.0/0"}, more...)
}

func TestMirrorRules(t *testing.T) {
	c := newCloud(t)
	const create = "CreateTrafficMirrorFilterRule"
	f := c.mirrorFilter()
	c.fails("InvalidParameterCombination", "both be IPv6", create, mirrorRule(f, 1, "SourceCidrBlock", "::/0")...)
	c.fails("InvalidParameterCombination", "TCP", create, mirrorRule(f, 1, "SourcePortRange.FromPort", "80")...)
	c.fails("InvalidParameterValue", "toPort", create, mirrorRule(f, 1, "Protocol", "6", "SourcePortRange.FromPort", "80", "SourcePortRange.ToPort", "79")...)
	for n := 1; n <= 10; n++ {
		ok[gen.CreateTrafficMirrorFilterRuleResult](c, create, mirrorRule(f, n)...)
	}
	c.fails("TrafficMirrorFilterRuleAlreadyExists", "", create, mirrorRule(f, 1)...)
	c.fails("TrafficMirrorFilterRuleLimitExceeded", "", create, mirrorRule(f, 11)...)
	ok[gen.CreateTrafficMirrorFilterRuleResult](c, create, mirrorRule(f, 1, "TrafficDirection", "ingress")...)
	ok[gen.DeleteTrafficMirrorFilterResult](c, "DeleteTrafficMirrorFilter", "TrafficMirrorFilterId", f)
	if left := ok[gen.DescribeTrafficMirrorFilterRulesResult](c, "DescribeTrafficMirrorFilterRules").TrafficMirrorFilterRules; len(left) > 0 {
		t.Errorf("%d rules outlived their filter", len(left))
	}
}

func TestMirrorSessions(t *testing.T) {
	c := newCloud(t)
	const create = "CreateTrafficMirrorSession"
	near, far := c.vpc("10.0.0.0/16"), c.vpc("10.1.0.0/16")
	instance := c.running("SubnetId", c.subnetOf(near, "10.0.0.0/24"))
	source := c.row(instance).Interfaces[0]
	target, f := c.mirrorTarget(*c.eni(c.subnetOf(far, "10.1.0.0/24")).NetworkInterfaceId), c.mirrorFilter()
	session := []string{"NetworkInterfaceId", source, "TrafficMirrorTargetId", target, "TrafficMirrorFilterId", f, "SessionNumber", "1"}
	upgraded := func(yes bool) {
		c.changeHost(func(h *model.Host) {
			h.Features = slices.DeleteFunc(slices.Clone(h.Features), func(f string) bool { return f == model.FeatureMirroring })
			if yes {
				h.Features = append(h.Features, model.FeatureMirroring)
			}
		})
	}
	doctorSays := func(want string) {
		t.Helper()
		if got := fmt.Sprint(vpc.MirrorFindings(c.db.Stale())); !strings.Contains(got, want) {
			t.Errorf("the findings are %s, want %q", got, want)
		}
	}

	c.fails("NetworkInterfaceNotSupported", "upgrade", create, session...)
	upgraded(true)
	c.fails("InvalidTrafficMirrorTarget", "peered", create, session...)
	peering := *c.peer(near, far).VpcPeeringConnectionId
	ok[gen.AcceptVpcPeeringConnectionResult](c, "AcceptVpcPeeringConnection", "VpcPeeringConnectionId", peering)
	ok[gen.CreateTrafficMirrorSessionResult](c, create, session...)
	c.fails("InvalidParameterValue", "already has the number", create, session...)
	c.fails("InvalidTrafficMirrorTarget", "is the source", "CreateTrafficMirrorTarget", "NetworkInterfaceId", source)
	c.fails("TrafficMirrorTargetInUse", "", "DeleteTrafficMirrorTarget", "TrafficMirrorTargetId", target)
	c.fails("TrafficMirrorFilterInUse", "", "DeleteTrafficMirrorFilter", "TrafficMirrorFilterId", f)

	doctorSays("has no rules")
	ok[gen.CreateTrafficMirrorFilterRuleResult](c, "CreateTrafficMirrorFilterRule", mirrorRule(f, 1)...)
	doctorSays("[]")
	upgraded(false)
	doctorSays("Upgrade the host")
	ok[gen.DeleteVpcPeeringConnectionResult](c, "DeleteVpcPeeringConnection", "VpcPeeringConnectionId", peering)
	doctorSays("no longer in a peered VPC")

	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", instance)
	c.report(instance, model.PhaseReleased, model.EndAsked)
	c.fails("InsufficientInstanceCapacity", "", "StartInstances", "InstanceId.1", instance)
	upgraded(true)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", instance)

	ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", instance)
	c.report(instance, model.PhaseReleased, model.EndAsked)
	ok[gen.DeleteTrafficMirrorTargetResult](c, "DeleteTrafficMirrorTarget", "TrafficMirrorTargetId", target) // the session went with its source
}
