package reach_test

import (
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

var (
	ip, cidr = netip.MustParseAddr, netip.MustParsePrefix
	anywhere = cidr("0.0.0.0/0")
	owner    = model.Owned{Account: "111111111111", Region: "eu-central-1"}
)

// network is a state in which everything is allowed. Each name X has subnet-X, eni-X, sg-X, acl-X and rtb-X:
//
//	a    vpc-1  10.1.1.10  routes to the internet through nat-1
//	b    vpc-1  10.1.2.10  routes to igw-1, and has the public address 203.0.113.2
//	nat  vpc-1  10.1.3.10  is the interface of nat-1, and has the public address 203.0.113.3
//	c    vpc-2  10.2.1.10  is connected to vpc-1 by pcx-1
type network struct {
	*store.Tx
	t *testing.T
}

func put[R any](n network, table *store.Table[*R], row R) {
	n.t.Helper()
	require.NoError(n.t, table.Put(n.Tx, &row))
}

type change func(network)

func edit[R any](table *store.Table[*R], id string, edit func(*R)) change {
	return func(n network) {
		row := *table.Get(n, id)
		edit(&row)
		put(n, table, row)
	}
}

func remove[R any](table *store.Table[*R], id string) change {
	return func(n network) {
		require.NoError(n.t, table.Delete(n.Tx, id))
	}
}

func both(first, second change) change { return func(n network) { first(n); second(n) } }

// route replaces the route of a subnet to a destination. An empty target removes it.
func route(name, destination, target string) change {
	return edit(store.RouteTables, "rtb-"+name, func(t *model.RouteTable) {
		t.Routes = slices.DeleteFunc(slices.Clone(t.Routes), func(r model.Route) bool { return r.Destination == cidr(destination) })
		if target != "" {
			t.Routes = append(t.Routes, model.Route{Destination: cidr(destination), Target: target})
		}
	})
}

// deny adds an ACL entry that denies TCP to a port. The entries that allow everything have the number 100.
func deny(name string, number int, egress bool, port int) change {
	return edit(store.NetworkACLs, "acl-"+name, func(acl *model.NetworkACL) {
		entry := model.ACLEntry{Number: number, Egress: egress, Protocol: "6", CIDR: anywhere, FromPort: port, ToPort: port}
		acl.Entries = append(slices.Clone(acl.Entries), entry)
	})
}

// admit replaces the inbound rule of a security group.
func admit(name string, rule model.SecurityRule) change {
	rule.ID, rule.Owned, rule.Group = "in-"+name, owner, "sg-"+name
	return func(n network) { put(n, store.SecurityRules, rule) }
}

// block turns on VPC Block Public Access, and exclude adds an exclusion from it.
func block(mode model.BlockMode) change {
	return func(n network) {
		put(n, store.PublicAccessOptions, model.PublicAccessOptions{ID: store.Key(owner.Account, owner.Region), Owned: owner, Mode: mode})
	}
}

func exclude(id, mode string) change {
	return func(n network) {
		put(n, store.PublicAccessExclusions, model.PublicAccessExclusion{ID: "of-" + id, Owned: owner, Resource: id, Mode: mode})
	}
}

func (n network) build() {
	put(n, store.VPCs, model.VPC{ID: "vpc-1", Owned: owner, CIDR: cidr("10.1.0.0/16")})
	put(n, store.VPCs, model.VPC{ID: "vpc-2", Owned: owner, CIDR: cidr("10.2.0.0/16")})
	put(n, store.InternetGateways, model.InternetGateway{ID: "igw-1", Owned: owner, VPC: "vpc-1"})
	put(n, store.NATGateways, model.NetworkNode{ID: "nat-1", VPC: "vpc-1", Subnet: "subnet-nat", Interface: "eni-nat", State: model.NATAvailable})
	put(n, store.Peerings, model.Peering{
		ID: "pcx-1", State: model.PeeringActive,
		Requester: model.PeeringSide{Owned: owner, VPC: "vpc-1"}, Accepter: model.PeeringSide{Owned: owner, VPC: "vpc-2"},
	})
	for i, x := range []struct{ name, vpc, address, peer, gateway string }{
		{"a", "vpc-1", "10.1.1.10", "10.2.0.0/16", "nat-1"}, {"b", "vpc-1", "10.1.2.10", "10.2.0.0/16", "igw-1"},
		{"nat", "vpc-1", "10.1.3.10", "10.2.0.0/16", "igw-1"}, {"c", "vpc-2", "10.2.1.10", "10.1.0.0/16", ""},
	} {
		subnet, group := "subnet-"+x.name, "sg-"+x.name
		associated := map[string]string{subnet: "association"}
		put(n, store.Subnets, model.Subnet{ID: subnet, Owned: owner, VPC: x.vpc, CIDR: cidr(x.address + "/24").Masked(), VNI: i + 1})
		put(n, store.Interfaces, model.Interface{
			ID: "eni-" + x.name, Owned: owner, VPC: x.vpc, Subnet: subnet, MAC: x.name, PrivateIP: ip(x.address),
			Groups: []string{group}, SourceDestCheck: true, Instance: "i-" + x.name,
		})
		put(n, store.Instances, model.Instance{ID: "i-" + x.name, Owned: owner, Interfaces: []string{"eni-" + x.name}})
		put(n, store.SecurityRules, model.SecurityRule{ID: "out-" + x.name, Owned: owner, Group: group, Egress: true, Protocol: "-1", CIDR: anywhere})
		admit(x.name, model.SecurityRule{Protocol: "-1", CIDR: anywhere})(n)
		put(n, store.NetworkACLs, model.NetworkACL{ID: "acl-" + x.name, Owned: owner, VPC: x.vpc, Subnets: associated, Entries: []model.ACLEntry{
			{Number: 100, Protocol: "-1", Allow: true, CIDR: anywhere}, {Number: 100, Egress: true, Protocol: "-1", Allow: true, CIDR: anywhere},
		}})
		put(n, store.RouteTables, model.RouteTable{ID: "rtb-" + x.name, Owned: owner, VPC: x.vpc, Subnets: associated, Routes: []model.Route{
			{Destination: store.VPCs.Get(n, x.vpc).CIDR, Target: "local"}, {Destination: cidr(x.peer), Target: "pcx-1"},
		}})
		route(x.name, "0.0.0.0/0", x.gateway)(n)
	}
	edit(store.Interfaces, "eni-b", func(i *model.Interface) { i.PublicIP = ip("203.0.113.2") })(n)
	edit(store.Interfaces, "eni-nat", func(i *model.Interface) {
		i.PublicIP, i.Kind, i.Instance, i.SourceDestCheck = ip("203.0.113.3"), "nat_gateway", "", false
	})(n)
}

func inNetwork(t *testing.T, change change, test func(network)) {
	t.Helper()
	err := store.NewMemory().Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		n := network{tx, t}
		n.build()
		if change != nil {
			change(n)
		}
		test(n)
		return nil
	})
	require.NoError(t, err)
}

// query reads "SOURCE DESTINATION [SOURCE-ADDRESS]" as a query for TCP port 22. The destination is an id or an address.
func query(text string) reach.Query {
	words := strings.Fields(text)
	q := reach.Query{Source: words[0], Destination: words[1], Header: model.Header{Protocol: "tcp", ToPort: 22}}
	if a, err := netip.ParseAddr(words[1]); err == nil {
		q.Destination, q.Header.Destination = "", a
	}
	if len(words) > 2 {
		q.Header.Source = ip(words[2])
	}
	return q
}

const blocked = "VPC_BLOCK_PUBLIC_ACCESS_ENABLED igw-1"

var (
	blockAll      = block(model.BlockBidirectional)
	detachGateway = edit(store.InternetGateways, "igw-1", func(g *model.InternetGateway) { g.VPC = "" })
	bIsEndpoint   = edit(store.Interfaces, "eni-b", func(i *model.Interface) { i.Kind, i.Instance = model.KindVPCEndpoint, "" })
	throughB      = route("a", "0.0.0.0/0", "eni-b")
	bForwards     = edit(store.Interfaces, "eni-b", func(i *model.Interface) { i.SourceDestCheck = false })
)

// want is the code, where the packet stops, and "return" if it is the reply that stops. It is empty for a path that works.
var walks = []struct {
	name, query string
	change      change
	want        string
}{
	{"within a VPC", "i-a i-b", nil, ""},
	{"to an address", "i-a 10.1.2.10", nil, ""},
	{"across a peering", "i-a i-c", nil, ""},
	{"through a NAT gateway", "i-a igw-1", nil, ""},
	{"from the internet", "igw-1 i-b", nil, ""},

	{"missing instance", "i-x i-b", nil, "NO_SOURCE_OR_DESTINATION i-x"},
	{"missing interface", "i-a eni-x", nil, "NO_SOURCE_OR_DESTINATION eni-x"},
	{"missing gateway", "i-a igw-x", nil, "NO_SOURCE_OR_DESTINATION igw-x"},
	{"other kind of resource", "i-a vpc-1", nil, "UNSUPPORTED_COMPONENT vpc-1"},
	{"detached gateway", "igw-1 i-b", detachGateway, "UNASSOCIATED_COMPONENT igw-1"},
	{"instance without an interface", "i-a i-b", remove(store.Interfaces, "eni-b"), "UNASSOCIATED_COMPONENT i-b"},
	{"missing subnet", "i-a i-b", remove(store.Subnets, "subnet-a"), "UNKNOWN_RESOURCE eni-a"},
	{"unused address", "i-a 10.1.2.99", nil, "NO_POSSIBLE_DESTINATION"},
	{"foreign source address", "i-a i-b 10.1.1.99", nil, "ENI_SOURCE_DEST_CHECK_RESTRICTION eni-a"},

	{"no outbound rule", "i-a i-b", remove(store.SecurityRules, "out-a"), "SG_HAS_NO_RULES sg-a"},
	{"no inbound rule", "i-a i-b", remove(store.SecurityRules, "in-b"), "SG_HAS_NO_RULES sg-b"},
	{"a VPC endpoint", "i-a 10.1.2.10", bIsEndpoint, ""},
	{"a VPC endpoint without a rule", "i-a 10.1.2.10", both(bIsEndpoint, remove(store.SecurityRules, "in-b")), "SG_HAS_NO_RULES sg-b"},
	{"a reply needs no rule", "i-a i-b", both(remove(store.SecurityRules, "in-a"), remove(store.SecurityRules, "out-b")), ""},
	{"other port", "i-a i-b", admit("b", model.SecurityRule{Protocol: "tcp", FromPort: 23, ToPort: 80, CIDR: anywhere}), "ENI_SG_RULES_MISMATCH sg-b"},
	{"other protocol", "i-a i-b", admit("b", model.SecurityRule{Protocol: "udp", ToPort: 80, CIDR: anywhere}), "ENI_SG_RULES_MISMATCH sg-b"},
	{"protocol by number", "i-a i-b", admit("b", model.SecurityRule{Protocol: "6", FromPort: 22, ToPort: 22, CIDR: anywhere}), ""},
	{"other block", "i-a i-b", admit("b", model.SecurityRule{Protocol: "-1", CIDR: cidr("10.1.2.0/24")}), "ENI_SG_RULES_MISMATCH sg-b"},
	{"other group", "i-a i-b", admit("b", model.SecurityRule{Protocol: "-1", Source: "sg-c"}), "ENI_SG_RULES_MISMATCH sg-b"},
	{"group in a peered VPC", "i-c i-b", admit("b", model.SecurityRule{Protocol: "-1", Source: "sg-c"}), ""},
	{"missing prefix list", "i-a i-b", admit("b", model.SecurityRule{Protocol: "-1", PrefixList: "pl-x"}), "ENI_SG_RULES_MISMATCH sg-b"},

	{"outbound ACL", "i-a i-b", deny("a", 99, true, 22), "SUBNET_ACL_RESTRICTION acl-a"},
	{"inbound ACL", "i-a i-b", deny("b", 99, false, 22), "SUBNET_ACL_RESTRICTION acl-b"},
	{"an earlier entry allows", "i-a i-b", deny("b", 101, false, 22), ""},
	{"empty ACL", "i-a i-b", edit(store.NetworkACLs, "acl-b", func(a *model.NetworkACL) { a.Entries = nil }), "SUBNET_ACL_RESTRICTION acl-b"},
	{"ACL on the reply", "i-a i-b", deny("a", 99, false, reach.EphemeralPort), "SUBNET_ACL_RESTRICTION acl-a return"},
	{"ACL of the NAT gateway", "i-a igw-1", deny("nat", 99, false, 22), "SUBNET_ACL_RESTRICTION acl-nat"},

	{"no route", "i-a igw-1", route("a", "0.0.0.0/0", ""), "NO_ROUTE_TO_DESTINATION rtb-a"},
	{"no route back", "i-a i-c", route("c", "10.1.0.0/16", ""), "NO_ROUTE_TO_DESTINATION rtb-c return"},
	{"reply by another gateway", "igw-1 i-b", route("b", "0.0.0.0/0", "nat-1"), "NO_ROUTE_TO_DESTINATION rtb-b return"},
	{"the longest prefix wins", "i-a i-b", route("a", "10.1.2.0/24", "eni-x"), "BAD_STATE_ROUTE rtb-a"},
	{"route to a detached gateway", "i-b 192.88.99.1", detachGateway, "BAD_STATE_ROUTE rtb-b"},
	{"route to a deleted NAT gateway", "i-a igw-1", remove(store.NATGateways, "nat-1"), "BAD_STATE_ROUTE rtb-a"},
	{"route to a deleted peering", "i-a i-c", remove(store.Peerings, "pcx-1"), "BAD_STATE_ROUTE rtb-a"},
	{"instance does not forward", "i-a igw-1", throughB, "ENI_SOURCE_DEST_CHECK_RESTRICTION eni-b"},
	{"loop through an instance", "i-a igw-1", both(both(throughB, bForwards), route("b", "0.0.0.0/0", "eni-b")), "BAD_STATE_ROUTE rtb-b"},
	{"loop through a NAT gateway", "i-a igw-1", route("nat", "0.0.0.0/0", "nat-1"), "BAD_STATE nat-1"},
	{"NAT gateway of another VPC", "i-c igw-1", route("c", "0.0.0.0/0", "nat-1"), "NGW_REQUIRES_SOURCE_IN_VPC nat-1"},
	{"a peering is not transitive", "i-c igw-1", route("c", "0.0.0.0/0", "pcx-1"), "PCX_REQUIRES_ADDRESS_IN_VPC_CIDR pcx-1"},

	{"out without a public address", "i-a igw-1", route("a", "0.0.0.0/0", "igw-1"), "IGW_PUBLIC_IP_ASSOCIATION_FOR_EGRESS igw-1"},
	{"out to a private address", "i-b 192.168.0.1", nil, "IGW_DESTINATION_ADDRESS_NOT_IN_RFC1918_EGRESS igw-1"},
	{"in without a public address", "igw-1 i-a", nil, "IGW_PRIVATE_IP_ASSOCIATION_FOR_INGRESS igw-1"},
	{"in from a private address", "igw-1 i-b 192.168.0.1", nil, "IGW_SOURCE_ADDRESS_NOT_IN_RFC1918_INGRESS igw-1"},

	{"ingress blocked, in", "igw-1 i-b", block(model.BlockIngress), blocked},
	{"ingress blocked, out", "i-b igw-1", block(model.BlockIngress), blocked},
	{"ingress blocked, out by NAT", "i-a igw-1", block(model.BlockIngress), ""},
	{"all blocked, out by NAT", "i-a igw-1", blockAll, blocked},
	{"all blocked, across a peering", "i-a i-c", blockAll, ""},
	{"subnet excluded, in", "igw-1 i-b", both(blockAll, exclude("subnet-b", model.AllowBidirectional)), ""},
	{"VPC excluded, out", "i-b igw-1", both(blockAll, exclude("vpc-1", model.AllowBidirectional)), ""},
	{"egress allowed, in", "igw-1 i-b", both(blockAll, exclude("vpc-1", model.AllowEgress)), blocked},
	{"the NAT gateway's subnet decides", "i-a igw-1", both(blockAll, exclude("subnet-nat", model.AllowEgress)), ""},
	{"the source's subnet does not decide", "i-a igw-1", both(blockAll, exclude("subnet-a", model.AllowBidirectional)), blocked},
}

func TestWalk(t *testing.T) {
	for _, x := range walks {
		t.Run(x.name, func(t *testing.T) {
			inNetwork(t, x.change, func(n network) {
				result := reach.Walk(n, query(x.query))
				got := []string{reach.Code(result)}
				for _, o := range result.Obstacles {
					got = append(append(got, o.Groups...), o.Hop.ID)
					if o.Return {
						got = append(got, "return")
					}
				}
				if !slices.Equal(strings.Fields(strings.Join(got, " ")), strings.Fields(x.want)) {
					t.Errorf("got %q, want %q", got, x.want)
				}
			})
		})
	}
}

func TestWalkTakesOpenMembersFromTheRules(t *testing.T) {
	inNetwork(t, admit("b", model.SecurityRule{Protocol: "tcp", FromPort: 5432, ToPort: 5432, CIDR: cidr("192.88.99.0/24")}), func(n network) {
		if got := reach.Walk(n, reach.Query{Source: "igw-1", Destination: "i-b", Header: model.Header{Protocol: "tcp"}}); !got.Found {
			t.Errorf("a query without a port and a source address finds no path: %+v", got.Obstacles)
		}
	})
}

func TestWalkWithoutAPortTriesPortsThatAnACLAllows(t *testing.T) {
	inNetwork(t, deny("b", 10, false, 443), func(n network) {
		if got := reach.Walk(n, reach.Query{Source: "i-a", Destination: "i-b", Header: model.Header{Protocol: "tcp"}}); !got.Found {
			t.Errorf("only port 443 is denied, and no path is found: %+v", got.Obstacles)
		}
	})
}

func TestAlikeInSeparatesInstancesThatARuleTellsApart(t *testing.T) {
	twin := edit(store.Interfaces, "eni-a", func(i *model.Interface) { i.ID, i.Instance, i.MAC, i.PrivateIP = "eni-d", "i-d", "d", ip("10.1.1.11") })
	oneAddress := admit("b", model.SecurityRule{Protocol: "-1", CIDR: cidr("10.1.1.11/32")})
	for want, change := range map[string]change{"i-a i-d": twin, "i-a": both(twin, oneAddress)} {
		inNetwork(t, change, func(n network) {
			if got := strings.Join(reach.AlikeIn(n, owner.Account, owner.Region)[0].Instances, " "); got != want {
				t.Errorf("the first group is %q, want %q", got, want)
			}
		})
	}
}
