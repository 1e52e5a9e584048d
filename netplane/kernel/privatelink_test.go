package kernel_test

import (
	"fmt"
	"net"
	"slices"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
)

// Two consumers have the CIDR block of the service's VPC, and clients with the same address, which is also the node's.
func TestPrivateLink(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	const endpointIP, open = "10.7.0.50", 10
	for n := 1; n <= 2; n++ {
		s.vpcs = append(s.vpcs, plan.VPC{
			ID: vpcID(7 + n), CIDRs: s.vpcs[0].CIDRs, Subnets: []plan.Subnet{{ID: subnetID(0x70 + 16*n), CIDR: prefix("10.7.0.0/24"), VNI: 7000 + 16*n}},
			Groups: []plan.Group{
				{ID: sgID(open + n), Ingress: []plan.Rule{allowAll()}, Egress: []plan.Rule{allowAll()}},
				{ID: sgID(2*open + n), Ingress: []plan.Rule{{ID: "sgr-clients", Protocol: plan.ProtocolAll, CIDR: prefix("10.7.0.0/27")}}},
			},
			ServiceLinks: []plan.ServiceLink{{Endpoint: eniID(100*n + 50), Node: eniID(theNode), Address: addr(fmt.Sprint("169.254.1.", n)), Filtered: true}},
		})
		s.add(n, 0, 100*n+50, 0, 2*open+n).Connect = true
		s.add(n, 1, 100*n+nearClient, 0, open+n)
		s.add(n, 0, 100*n+theNode, 0, open+n)
	}
	s.add(1, 1, 140, 0, open+1)
	s.start()
	first, second := s.guest(100+nearClient), s.guest(200+nearClient)
	for _, g := range []*guest{first, second, s.guest(100 + theNode)} {
		s.expect(g.name, g, endpointIP+":80", nodeIP)
	}
	s.expectOn("TLS", s.open(first, "tls", endpointIP+":443", patient), nodeIP)
	s.expect("a client of the service's VPC", s.guest(nearClient), nodeIP+":80", "10.7.0.10")
	s.expect("a client that the endpoint's group does not admit", s.guest(140), endpointIP+":80", "")
	s.expect("a port without a listener", first, endpointIP+":7", "")
	s.expect("the target's own address", first, farTargetIP+":7", "")

	// Even a routing rule in the node's namespace does not get a connection into the consumer's VPC.
	require.NoError(t, s.hosts[0].k.InServiceNamespace(eniID(theNode), func() error {
		if err := run("ip", "rule", "add", "pref", "10", "dport", "7", "to", "10.7.0.10", "lookup", "257"); err != nil {
			return err
		}
		if c, err := net.DialTimeout("tcp4", "10.7.0.10:7", brief); err == nil {
			c.Close()
			t.Error("the service reached a consumer")
		}
		return run("ip", "rule", "del", "pref", "10")
	}))

	kept, ended := s.open(second, "tcp", endpointIP+":80", patient), s.open(first, "tcp", endpointIP+":80", patient)
	s.expectOn("before the rejection", ended, nodeIP)
	s.vpcs[0].Groups = slices.Clone(s.vpcs[0].Groups)
	s.vpcs[0].Groups[ofNode].Ingress = []plan.Rule{{ID: "sgr-one", Protocol: plan.ProtocolAll, CIDR: prefix("10.7.0.10/32")}}
	s.apply()
	s.expect("a client that the load balancer's group admits", first, endpointIP+":80", nodeIP)
	s.expect("a client that it does not admit", s.guest(100+theNode), endpointIP+":80", "")
	s.vpcs[1].ServiceLinks[0].Filtered = false
	s.apply()
	s.expect("the same without enforcement", s.guest(100+theNode), endpointIP+":80", nodeIP)

	s.vpcs[1].ServiceLinks = nil
	s.apply()
	s.expectOn("an open connection of a rejected endpoint", ended, "")
	s.expect("a rejected endpoint", first, endpointIP+":80", "")
	s.stopNode()
	s.hosts[0].again()
	s.hosts[0].onHost(s.hosts[0].apply)
	s.runNode(true)
	s.expectOn("the other consumer, after a restart", kept, nodeIP)
	s.expect("the other consumer", second, endpointIP+":81", nodeIP)
}
