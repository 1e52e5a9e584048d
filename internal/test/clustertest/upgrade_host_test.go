package clustertest

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A host of schema 9 keeps taking ordinary guests under today's servers, and gets no guest whose hardware it would ignore.
func TestHostOfSchema9(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	c := Start(t, 1, 0)
	server := c.Servers[0]
	host := c.Agent("a1", "--join", server.Address, "--token", c.Token("agent"), "--zone", "a")
	today := host.bin
	host.bin = released(t, "25cf248")
	host.Up()
	c.Agents = append(c.Agents, host)
	c.Wait("the old host to be up", func(o *cluster.Overview) bool { return o.Up == 1 })
	ordinary := c.launch()

	image := c.image(server)
	compatible := func() (harness.Reservation, error) {
		return harness.Launch(t.Context(), server.API(), image, "TagSpecification.1.ResourceType", "instance",
			"TagSpecification.1.Tag.1.Key", "mica:hardware", "TagSpecification.1.Tag.1.Value", "compatible")
	}
	if _, f := compatible(); harness.Code(f) != "Unsupported" || !strings.Contains(f.Error(), "compatible") {
		t.Fatalf("a launch with compatible hardware on the old host: %v", f)
	}

	c.upgradeAndLaunch(host, today, compatible)
	c.running(ordinary)
	if out := server.MustCLI("explain", "instance", ordinary); strings.Contains(out, "Boot 2 ") {
		t.Errorf("the upgrade restarted a guest: %s", out)
	}
}

// A host of schema 10 keeps taking guests in the IPv4 subnets of a dual-stack VPC. It gets no guest with IPv6, and
// encryption cannot be turned on before it is upgraded.
func TestHostOfSchema10(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	c := Start(t, 1, 0)
	server := c.Servers[0]
	host := c.Agent("a1", "--join", server.Address, "--token", c.Token("agent"), "--zone", "a", "--underlay", "127.0.0.1", "--migration-port", "0")
	today := host.bin
	host.bin = released(t, "6986443")
	host.Up()
	c.Agents = append(c.Agents, host)
	c.Wait("the old host to be up", func(o *cluster.Overview) bool { return o.Up == 1 })
	field := func(name, action string, params ...string) string {
		return harness.Member(server.Must(action, params...), name)
	}
	first := c.launch()
	vpc, zone := field("vpcId", "DescribeInstances"), field("availabilityZone", "DescribeInstances")
	block := field("ipv6CidrBlock", "AssociateVpcCidrBlock", "VpcId", vpc, "AmazonProvidedIpv6CidrBlock", "true")
	subnet := field("subnetId", "CreateSubnet", "VpcId", vpc, "AvailabilityZone", zone, "CidrBlock", "172.31.200.0/24", "Ipv6CidrBlock", testkit.Subnet6(block, 1))
	c.launch()

	image := c.image(server)
	dualStack := func() (harness.Reservation, error) {
		return harness.Launch(t.Context(), server.API(), image, "SubnetId", subnet, "Ipv6AddressCount", "1")
	}
	if _, f := dualStack(); f == nil || !strings.Contains(f.Error(), "IPv6") {
		t.Fatalf("a launch with IPv6 on the old host: %v", f)
	}
	if out, err := server.CLI("encryption", "on"); err == nil || !strings.Contains(out+err.Error(), "upgrade it first") {
		t.Fatalf("mica encryption on with the old host: %v\n%s", err, out)
	}

	c.upgradeAndLaunch(host, today, dualStack)
	c.running(first)
	server.MustCLI("encryption", "on")
}

// upgradeAndLaunch restarts a host with another program, and repeats a launch until its instance runs.
func (c *Cluster) upgradeAndLaunch(host *Process, bin string, launch func() (harness.Reservation, error)) {
	c.t.Helper()
	host.Stop()
	host.bin = bin
	host.Up()

	var launched harness.Reservation
	c.Wait("the upgraded host to take the launch", func(*cluster.Overview) bool {
		var err error
		launched, err = launch()
		return err == nil
	})
	c.running(launched.Instances[0])
}
