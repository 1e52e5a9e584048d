package clustertest

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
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

	compatible := []string{"ImageId", c.image(server), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
		"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "mica:hardware", "TagSpecification.1.Tag.1.Value", "compatible"}
	if _, f := server.Call(t.Context(), "RunInstances", compatible...); f == nil || f.Code != "Unsupported" || !strings.Contains(f.Text, "compatible") {
		t.Fatalf("a launch with compatible hardware on the old host: %v", f)
	}

	host.Stop()
	host.bin = today
	host.Up()
	var body string
	c.Wait("the upgraded host to take the launch", func(*cluster.Overview) bool {
		var f *Failure
		body, f = server.Call(t.Context(), "RunInstances", compatible...)
		return f == nil
	})
	c.running(instances(t, body)[0])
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
		_, rest, _ := strings.Cut(server.Must(action, params...), "<"+name+">")
		return strings.Split(rest, "<")[0]
	}
	first := c.launch()
	vpc, zone := field("vpcId", "DescribeInstances"), field("availabilityZone", "DescribeInstances")
	block := field("ipv6CidrBlock", "AssociateVpcCidrBlock", "VpcId", vpc, "AmazonProvidedIpv6CidrBlock", "true")
	subnet := field("subnetId", "CreateSubnet", "VpcId", vpc, "AvailabilityZone", zone, "CidrBlock", "172.31.200.0/24", "Ipv6CidrBlock", testkit.Subnet6(block, 1))
	c.launch()

	dualStack := []string{"ImageId", c.image(server), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1", "SubnetId", subnet, "Ipv6AddressCount", "1"}
	if _, f := server.Call(t.Context(), "RunInstances", dualStack...); f == nil || !strings.Contains(f.Text, "IPv6") {
		t.Fatalf("a launch with IPv6 on the old host: %v", f)
	}
	if out, err := server.CLI("encryption", "on"); err == nil || !strings.Contains(out+err.Error(), "upgrade it first") {
		t.Fatalf("mica encryption on with the old host: %v\n%s", err, out)
	}

	host.Stop()
	host.bin = today
	host.Up()
	var body string
	c.Wait("the upgraded host to take the launch", func(*cluster.Overview) bool {
		var f *Failure
		body, f = server.Call(t.Context(), "RunInstances", dualStack...)
		return f == nil
	})
	c.running(instances(t, body)[0])
	c.running(first)
	server.MustCLI("encryption", "on")
}
