package reach_test

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var anywhereIPv6 = cidr("::/0")

// dualStack adds IPv6 to the network, with everything allowed. a has 2001:db8:0:101::10 and routes to eigw-1. b has
// 2001:db8:0:102::10 and the prefix 2001:db8:0:102:7::/80, and routes to igw-1. c has 2001:db8:0:201::10.
func dualStack(n network) {
	put(n, store.EgressOnlyGateways, model.EgressOnlyGateway{ID: "eigw-1", Owned: owner, VPC: "vpc-1"})
	for _, x := range []struct{ name, vpc, subnet, peer, gateway string }{
		{"a", "vpc-1", "2001:db8:0:101::", "2001:db8:0:200::/56", "eigw-1"},
		{"b", "vpc-1", "2001:db8:0:102::", "2001:db8:0:200::/56", "igw-1"},
		{"c", "vpc-2", "2001:db8:0:201::", "2001:db8:0:100::/56", ""},
	} {
		block := cidr(x.subnet + "/56").Masked()
		edit(store.VPCs, x.vpc, func(v *model.VPC) { v.IPv6Blocks = []model.IPv6Block{{CIDR: block}} })(n)
		edit(store.Subnets, "subnet-"+x.name, func(s *model.Subnet) { s.IPv6.CIDR = cidr(x.subnet + "/64") })(n)
		edit(store.Interfaces, "eni-"+x.name, func(i *model.Interface) { i.IPv6 = []model.IPv6Address{{IP: ip(x.subnet + "10"), Chosen: true}} })(n)
		for _, egress := range []bool{true, false} {
			put(n, store.SecurityRules, model.SecurityRule{
				ID: fmt.Sprint("ipv6-", x.name, "-", egress), Group: "sg-" + x.name, Egress: egress, Protocol: "-1", IPv6CIDR: anywhereIPv6,
			})
			entry6(x.name, model.ACLEntry{Number: 101, Egress: egress, Protocol: "-1", Allow: true})(n)
		}
		edit(store.RouteTables, "rtb-"+x.name, func(t *model.RouteTable) {
			t.Routes = append(slices.Clone(t.Routes), model.Route{IPv6Destination: block, Target: "local"},
				model.Route{IPv6Destination: cidr(x.peer), Target: "pcx-1"}, model.Route{IPv6Destination: anywhereIPv6, Target: x.gateway})
		})(n)
	}
	edit(store.Interfaces, "eni-b", func(i *model.Interface) { i.IPv6Prefixes = []netip.Prefix{cidr("2001:db8:0:102:7::/80")} })(n)
}

func entry6(name string, e model.ACLEntry) change {
	e.IPv6CIDR = anywhereIPv6
	return edit(store.NetworkACLs, "acl-"+name, func(acl *model.NetworkACL) { acl.Entries = append(slices.Clone(acl.Entries), e) })
}

func TestIPv6Walks(t *testing.T) {
	onlyIPv4 := remove(store.SecurityRules, "ipv6-b-false")
	for _, c := range []struct {
		name, query, protocol string
		change                change
		want                  string // the code, and "return" if the reply stops
	}{
		{name: "between subnets", query: "i-a i-b"},
		{name: "to a delegated prefix", query: "i-a 2001:db8:0:102:7::99"},
		{name: "to an unused address", query: "i-a 2001:db8:0:102::11", want: "NO_POSSIBLE_DESTINATION"},
		{name: "through a peering", query: "i-a i-c"},
		{name: "0.0.0.0/0 admits no IPv6", query: "i-a i-b", change: onlyIPv4, want: "ENI_SG_RULES_MISMATCH"},
		{name: "a group admits IPv6", query: "i-a i-b", change: both(onlyIPv4, admit("b", model.SecurityRule{Protocol: "-1", Source: "sg-a"}))},
		{name: "an IPv4 entry denies no IPv6", query: "i-a i-b", change: deny("b", 1, false, 22)},
		{name: "an IPv6 entry denies", query: "i-a i-b", change: entry6("b", model.ACLEntry{Number: 1, Protocol: "-1"}), want: "SUBNET_ACL_RESTRICTION"},
		{name: "ICMP is not ICMPv6", query: "i-a i-b", protocol: "icmp", want: "ENI_SG_RULES_MISMATCH",
			change: both(onlyIPv4, admit("b", model.SecurityRule{Protocol: "icmp", FromPort: -1, Source: "sg-a"}))},
		{name: "an echo request", query: "i-a i-b", protocol: "icmp",
			change: both(onlyIPv4, admit("b", model.SecurityRule{Protocol: "icmpv6", FromPort: 128, Source: "sg-a"}))},
		{name: "an echo reply", query: "i-a i-b", protocol: "icmp", want: "SUBNET_ACL_RESTRICTION return",
			change: entry6("b", model.ACLEntry{Number: 1, Egress: true, Protocol: "58", ICMPType: 129})},
		{name: "out through the internet gateway", query: "i-b igw-1"},
		{name: "in through the internet gateway", query: "igw-1 i-b"},
		{name: "out through the egress-only gateway", query: "i-a 2001:db8:9::1"},
		{name: "not in behind the egress-only gateway", query: "igw-1 i-a", want: "NO_ROUTE_TO_DESTINATION return"},
		{name: "a deleted gateway", query: "i-a 2001:db8:9::1", change: remove(store.EgressOnlyGateways, "eigw-1"), want: "BAD_STATE_ROUTE"},
		{name: "blocked ingress spares egress-only", query: "i-a 2001:db8:9::1", change: block(model.BlockIngress)},
		{name: "blocked ingress stops the internet gateway", query: "i-b igw-1", change: block(model.BlockIngress), want: "VPC_BLOCK_PUBLIC_ACCESS_ENABLED"},
		{name: "everything blocked", query: "i-a 2001:db8:9::1", change: blockAll, want: "VPC_BLOCK_PUBLIC_ACCESS_ENABLED"},
		{name: "another's source", query: "i-a i-b 2001:db8:0:101::11", want: "ENI_SOURCE_DEST_CHECK_RESTRICTION"},
		{name: "no IPv6 address", query: "i-a eni-nat", want: "NO_PATH"},
		{name: "mixed families", query: "i-a 2001:db8:0:102::10 10.1.1.10", want: "NO_PATH"},
	} {
		t.Run(c.name, func(t *testing.T) {
			inNetwork(t, dualStack, func(n network) {
				if c.change != nil {
					c.change(n)
				}
				q := query(c.query)
				q.IPv6 = true
				if c.protocol == "icmp" {
					q.Header.Protocol, q.Header.ToPort = "icmp", 8
				}
				result := reach.Walk(n, q)
				var got []string
				for _, o := range result.Obstacles {
					got = append(got, o.Code)
					if o.Return {
						got = append(got, "return")
					}
				}
				if strings.Join(got, " ") != c.want || result.Found != (c.want == "") {
					t.Errorf("got %q (found: %v), want %q", got, result.Found, c.want)
				}
			})
		})
	}
}

func TestIPv6OnlyEndImpliesIPv6(t *testing.T) {
	inNetwork(t, dualStack, func(n network) {
		edit(store.Subnets, "subnet-a", func(s *model.Subnet) { s.CIDR = netip.Prefix{} })(n)
		edit(store.Interfaces, "eni-a", func(i *model.Interface) { i.PrivateIP = ip("169.254.64.9") })(n)
		for q, want := range map[string]bool{"i-a i-b": true, "i-b i-a": true, "i-a 198.51.100.1": false} {
			if got := reach.Walk(n, query(q)); got.Found != want {
				t.Errorf("%s: found is %v, code %q", q, got.Found, reach.Code(got))
			}
		}
	})
}
