package ec2_test

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

// Instances on one host share all network nodes, and instances in one zone share the first node. Only running instances
// are listed.
func TestTopology(t *testing.T) {
	c := newCloud(t)
	c.host("host-b1", zoneB, 64, 65536)
	var ids []string
	for _, zone := range []string{zoneA, zoneA, zoneB} {
		ids = append(ids, c.running("InstanceType", "t3.nano", "Placement.AvailabilityZone", zone))
	}
	c.run() // it does not run yet
	nodes := map[string][]string{}
	for _, i := range ok[gen.DescribeInstanceTopologyResult](c, "DescribeInstanceTopology").Instances {
		nodes[*i.InstanceId] = i.NetworkNodes
	}
	a, b, far := nodes[ids[0]], nodes[ids[1]], nodes[ids[2]]
	if len(nodes) != 3 || len(a) != 3 || strings.Join(a, " ") != strings.Join(b, " ") || a[0] == far[0] || a[2] == far[2] {
		t.Errorf("the nodes are %v", nodes)
	}
	if got := ok[gen.DescribeInstanceTopologyResult](c, "DescribeInstanceTopology", "Filter.1.Name", "availability-zone", "Filter.1.Value.1", zoneB).Instances; len(got) != 1 {
		t.Errorf("zone b has %d", len(got))
	}
	c.fails("InvalidPlacementGroup.Unknown", "none", "DescribeInstanceTopology", "GroupName.1", "none")
}

func TestTypesFromRequirements(t *testing.T) {
	c := newCloud(t)
	find := func(more ...string) string {
		var names []string
		for _, x := range ok[gen.GetInstanceTypesFromInstanceRequirementsResult](c, "GetInstanceTypesFromInstanceRequirements", append([]string{
			"ArchitectureType.1", "x86_64", "VirtualizationType.1", "hvm", "InstanceRequirements.VCpuCount.Min", "2", "InstanceRequirements.VCpuCount.Max", "2", "InstanceRequirements.MemoryMiB.Min", "4000",
		}, more...)...).InstanceTypes {
			names = append(names, *x.InstanceType)
		}
		return strings.Join(names, " ")
	}
	all := find()
	if !strings.Contains(all, "m5.large") || !strings.Contains(all, "c5.large") || strings.Contains(all, "t3") || strings.Contains(all, "xlarge") {
		t.Errorf("two vCPUs have %s", all)
	}
	for want, more := range map[string][]string{
		"c5.large c5a.large c5d.large": {"InstanceRequirements.MemoryMiB.Max", "5000", "InstanceRequirements.AllowedInstanceType.1", "c5*"},
		"t3.medium":                    {"InstanceRequirements.BurstablePerformance", "required", "InstanceRequirements.AllowedInstanceType.1", "t3.m*"},
		"":                             {"InstanceRequirements.BareMetal", "required"},
		"m5.large r5.large":            {"InstanceRequirements.MemoryGiBPerVCpu.Min", "4", "InstanceRequirements.AllowedInstanceType.1", "*5.*"},
	} {
		if got := find(more...); got != want {
			t.Errorf("%v: %s, want %s", more, got, want)
		}
	}
	c.fails("MissingParameter", "MemoryMiB", "GetInstanceTypesFromInstanceRequirements", "ArchitectureType.1", "x86_64", "VirtualizationType.1", "hvm", "InstanceRequirements.VCpuCount.Min", "2")
}
