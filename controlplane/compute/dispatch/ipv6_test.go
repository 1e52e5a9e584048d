package dispatch

import (
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// A host would misread a rule, entry or route without an IPv4 range.
func TestAVPCWithoutABlockGetsNothingOfIPv6(t *testing.T) {
	v4, v6 := netip.MustParsePrefix("0.0.0.0/0"), netip.MustParsePrefix("::/0")
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return errors.Join(
			store.SecurityGroups.Put(tx, &model.SecurityGroup{ID: "sg-1", VPC: "vpc-1"}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-1", Group: "sg-1", Protocol: "-1", IPv6CIDR: v6}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-2", Group: "sg-1", Protocol: "icmpv6", Source: "sg-2"}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-3", Group: "sg-1", Protocol: "50", CIDR: v4}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-1", VPC: "vpc-1", Main: true, Routes: []model.Route{
				{IPv6Destination: v6, Target: "igw-1"}, {Destination: v4, Target: "eni-1"},
			}}),
		)
	})
	require.NoError(t, err)
	a := &assigner{r: db.Stale()}
	item, needs, _ := a.groupItem("sg-1", true)
	if rules := item.GetGroup().Rules; len(rules) != 1 || rules[0].Id != "sgr-3" || len(needs) != 0 {
		t.Errorf("the host gets the rules %v and %v", rules, needs)
	}
	if routes := a.routes(&model.Subnet{ID: "subnet-1", VPC: "vpc-1"}, nil, false); len(routes) != 1 || routes[0].Target != "eni-1" {
		t.Errorf("the host gets the routes %v", routes)
	}
	acl := toACL(&model.NetworkACL{Entries: []model.ACLEntry{
		{Number: 1, Protocol: "-1", IPv6CIDR: v6}, {Number: 2, Protocol: "58", CIDR: v4}, {Number: 3, Protocol: "50", CIDR: v4},
	}}, false)
	if len(acl.Entries) != 1 || acl.Entries[0].Protocol != 50 {
		t.Errorf("the host gets the entries %v", acl.Entries)
	}
}

// IPv6 is in separate fields, so the fields that a host of the previous release reads have only IPv4.
func TestDualStackAssignments(t *testing.T) {
	const igw, eigw = "igw-0123456789abcdef0", "eigw-0123456789abcdef0"
	cidr, owner := netip.MustParsePrefix, model.Owned{Account: "111111111111", Region: "eu-central-1"}
	subnet := &model.Subnet{ID: "subnet-1", Owned: owner, VPC: "vpc-1", CIDR: cidr("10.0.0.0/24"), IPv6: model.IPv6Block{CIDR: cidr("2001:db8::/64")}}
	db := store.NewMemory()
	update := func(change func(tx *store.Tx) error) *assigner {
		require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, change))
		return &assigner{r: db.Stale()}
	}
	a := update(func(tx *store.Tx) error {
		return errors.Join(
			store.VPCs.Put(tx, &model.VPC{ID: "vpc-1", CIDR: cidr("10.0.0.0/16"), IPv6Blocks: []model.IPv6Block{{CIDR: cidr("2001:db8::/56")}}}),
			store.Subnets.Put(tx, subnet),
			store.InternetGateways.Put(tx, &model.InternetGateway{ID: igw, VPC: "vpc-1"}),
			store.EgressOnlyGateways.Put(tx, &model.EgressOnlyGateway{ID: eigw, VPC: "vpc-1"}),
			store.PrefixLists.Put(tx, &model.PrefixList{ID: "pl-1", IPv6: true, Entries: []model.PrefixEntry{{CIDR: cidr("2001:db8:1::/48")}}}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-1", VPC: "vpc-1", Main: true, Routes: []model.Route{
				{IPv6Destination: cidr("2001:db8::/56"), Target: "local"}, {PrefixList: "pl-1", Target: igw},
				{IPv6Destination: cidr("::/0"), Target: eigw}, {IPv6Destination: cidr("64:ff9b::/96"), Target: "nat-0123456789abcdef0"},
			}}),
			store.NetworkACLs.Put(tx, &model.NetworkACL{ID: "acl-1", VPC: "vpc-1", Entries: []model.ACLEntry{
				{Number: 1, Protocol: "58", ICMPType: 128, IPv6CIDR: cidr("::/0")}, {Number: 2, Protocol: "58", CIDR: cidr("0.0.0.0/0")},
			}}),
			store.SecurityGroups.Put(tx, &model.SecurityGroup{ID: "sg-1", VPC: "vpc-1"}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-1", Group: "sg-1", Protocol: "icmpv6", Source: "sg-2"}),
			store.Instances.Put(tx, &model.Instance{ID: "i-1", Hostname: model.NameByAddress, AAAARecord: true}),
			store.Interfaces.Put(tx, &model.Interface{
				ID: "eni-1", VPC: "vpc-1", Instance: "i-1", PrivateIP: netip.MustParseAddr("10.0.0.5"),
				IPv6: []model.IPv6Address{{IP: netip.MustParseAddr("2001:db8::5")}},
			}),
		)
	})
	vpc := a.vpcItem("vpc-1").GetVpc()
	if acl, s := vpc.Acls[0], vpc.Subnets[0]; len(acl.Entries)+len(s.Routes) != 0 || s.PublicRoute || s.Ipv6Cidr != "2001:db8::/64" ||
		len(acl.Ipv6Entries) != 1 || acl.Ipv6Entries[0].FromPort != 128 {
		t.Errorf("the VPC is %v", vpc)
	}
	item, needs, _ := a.groupItem("sg-1", true)
	if g := item.GetGroup(); len(g.Rules) != 0 || g.Ipv6Rules[0].Protocol != icmpv6 || !slices.Equal(needs, []string{"members sg-2"}) {
		t.Errorf("the group is %v and needs %v", g, needs)
	}
	if n, _ := a.describeInterface("vpc-1", "eni-1"); n.names[0].Resource != "" || n.names[0].Ipv6Resource != "i-1" || !slices.Equal(n.names[0].Ipv6, n.ipv6) {
		t.Errorf("the interface has the names %v", n.names)
	}
	for mode, want := range map[model.BlockMode]string{
		model.BlockOff: "eigw blackhole igw", model.BlockIngress: "eigw blackhole blackhole", model.BlockBidirectional: "blackhole blackhole blackhole",
	} {
		a = update(func(tx *store.Tx) error {
			return store.PublicAccessOptions.Put(tx, &model.PublicAccessOptions{ID: store.Key(owner.Account, owner.Region), Owned: owner, Mode: mode})
		})
		var targets []string
		for _, r := range a.vpcItem("vpc-1").GetVpc().Subnets[0].Ipv6Routes {
			targets = append(targets, r.Target)
		}
		if got := strings.Join(targets, " "); got != want {
			t.Errorf("with public access %s, the routes lead to %s", mode, got)
		}
	}
}
