package plan_test

import (
	"net/netip"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
)

func addrs(list ...string) (out []netip.Addr) {
	for _, s := range list {
		out = append(out, addr(s))
	}
	return out
}

// dualShop is the shop with IPv6. The web server also has a delegated prefix.
func dualShop() plan.Host { return withIPv6(shop()) }

func withIPv6(h plan.Host) plan.Host {
	v := &h.VPCs[0]
	v.CIDRs6, v.Subnets[0].CIDR6 = []netip.Prefix{prefix("2001:db8:1::/56")}, prefix("2001:db8:1::/64")
	v.Interfaces[0].IPv6, v.Interfaces[0].Prefixes6 = addrs("2001:db8:1::10"), []netip.Prefix{prefix("2001:db8:1:0:10::/80")}
	v.Interfaces[1].IPv6 = addrs("2001:db8:1::11")
	out := plan.Rule{ID: "sgr-61", Protocol: plan.ProtocolAll, CIDR: prefix("::/0")}
	v.Groups[0].Egress = slices.Concat(v.Groups[0].Egress, []plan.Rule{out})
	v.Groups[1].Egress = v.Groups[0].Egress
	v.Groups[0].Ingress = append(v.Groups[0].Ingress,
		plan.Rule{ID: "sgr-62", Protocol: plan.ProtocolTCP, FromPort: 80, ToPort: 80, CIDR: prefix("::/0")},
		plan.Rule{ID: "sgr-63", Protocol: plan.ProtocolICMPv6, ICMPType: 128, ICMPCode: -1, CIDR: prefix("2001:db8:1::/56")})
	return h
}

// dualJoined adds a router instance on another host, and an ACL.
func dualJoined() plan.Host {
	h := withIPv6(joined())
	v := &h.VPCs[0]
	v.InternetGateway, v.Remotes = false, v.Remotes[:1]
	v.Remotes[0].IPv6, v.Remotes[0].Prefixes6 = addrs("2001:db8:1::77"), []netip.Prefix{prefix("2001:db8:1:0:77::/80")}
	v.Groups[1].Members, v.Groups[1].Prefixes6 = addrs("172.31.0.77", "2001:db8:1::77"), v.Remotes[0].Prefixes6
	v.Subnets[0].Routes = []plan.SubnetRoute{{To: prefix("2001:db8:ff::/48"), Target: v.Remotes[0].ID}}
	entries := []plan.ACLEntry{
		{Protocol: plan.ProtocolTCP, FromPort: 25, ToPort: 25, CIDR: prefix("::/0")},
		{Allow: true, Protocol: plan.ProtocolAll, CIDR: prefix("0.0.0.0/0")},
		{Allow: true, Protocol: plan.ProtocolAll, CIDR: prefix("::/0")},
	}
	v.Subnets[0].ACL, v.ACLs = "acl-0dddddddddddddddd", []plan.ACL{{ID: "acl-0dddddddddddddddd", Ingress: entries, Egress: entries}}
	return h
}

func mustBuild(t *testing.T, h plan.Host) plan.Desired {
	t.Helper()
	d, err := plan.Build(h)
	require.NoError(t, err)
	return d
}

// IPv6 routes, ACL entries, list entries and addresses have no effect until the VPC has a block.
func TestIPv6InputWithoutABlockChangesNothing(t *testing.T) {
	h := shop()
	v := &h.VPCs[0]
	v.Subnets[0].CIDR6, v.Interfaces[0].IPv6 = prefix("2001:db8:1::/64"), addrs("2001:db8:1::10")
	v.Subnets[0].Routes = append(v.Subnets[0].Routes, plan.SubnetRoute{To: prefix("::/0"), Target: plan.TargetEgressOnly})
	v.Subnets[0].ACL, v.ACLs = dualJoined().VPCs[0].Subnets[0].ACL, dualJoined().VPCs[0].ACLs
	v.Groups[0].Members = addrs("2001:db8:1::99")
	if got, want := mustBuild(t, h).String(), mustBuild(t, shop()).String(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestIPv6LeavesIPv4TablesUnchanged(t *testing.T) {
	got, want := plan.IPv4.Tables(mustBuild(t, dualShop()).Namespaces[0].Tables), mustBuild(t, shop()).Namespaces[0].Tables
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%v\nwant\n%v", got, want)
	}
}

func TestInvalidIPv6IsSkipped(t *testing.T) {
	database := func(a string) func(*plan.Host) {
		return func(h *plan.Host) { h.VPCs[0].Interfaces[1].IPv6 = addrs(a) }
	}
	delegate := func(p string) func(*plan.Host) {
		return func(h *plan.Host) {
			h.VPCs[0].Interfaces[1].IPv6, h.VPCs[0].Interfaces[1].Prefixes6 = nil, []netip.Prefix{prefix(p)}
		}
	}
	for name, tt := range map[string]struct {
		damage func(*plan.Host)
		want   string
	}{
		"no kernel support":        {func(h *plan.Host) { h.NoIPv6 = true }, "cannot filter IPv6"},
		"small MTU":                {func(h *plan.Host) { h.MTU = 1200 }, "MTU of at least 1280"},
		"block of the services":    {func(h *plan.Host) { h.VPCs[0].CIDRs6[0] = prefix("fd00:ec2::/56") }, "outside of fd00:ec2::/32"},
		"subnet outside":           {func(h *plan.Host) { h.VPCs[0].Subnets[0].CIDR6 = prefix("2001:db8:2::/64") }, "inside the VPC's"},
		"address outside":          {database("2001:db8:1:1::11"), "not a valid guest address"},
		"the router's address":     {database("2001:db8:1::1"), "not a valid guest address"},
		"address with a zone":      {database("2001:db8:1::11%eth0"), "not a valid guest address"},
		"IPv4 address":             {database("172.31.0.11"), "not a valid guest address"},
		"a neighbour's address":    {database("2001:db8:1::10"), "already in use"},
		"in a neighbour's prefix":  {database("2001:db8:1:0:10::5"), "already in use"},
		"a neighbour's prefix":     {delegate("2001:db8:1:0:10::/80"), "already in use"},
		"prefix around the router": {delegate("2001:db8:1::/80"), "not a valid guest address"},
		"prefix of another length": {delegate("2001:db8:1:0:1100::/72"), "not a valid guest address"},
	} {
		t.Run(name, func(t *testing.T) {
			h := dualShop()
			tt.damage(&h)
			d := mustBuild(t, h)
			if len(d.Namespaces) != 1 || !strings.Contains(strings.Join(d.Warnings, "\n"), tt.want) {
				t.Fatalf("want a plan and the warning %q, got\n%s", tt.want, d)
			}
			if g := d.Namespaces[0].Guard6; g != nil && slices.ContainsFunc(g.PortAddresses, func(o plan.PortAddress) bool { return o.Port == "micatbbbbbbbb2" }) {
				t.Errorf("the database can still send: %v", g.PortAddresses)
			}
		})
	}
}

// A change to a share, with delegated prefixes, adds up to the whole plan.
func TestAmendedKeepsIPv6OutsideTheShare(t *testing.T) {
	added := plan.Remote{
		ID: "eni-0bbbbbbbbbbbbbbb8", SubnetID: "subnet-0aaaaaaaaaaaaaaaa", MAC: []byte{2, 1, 2, 3, 4, 8}, PrivateIP: addr("172.31.0.88"),
		IPv6: addrs("2001:db8:1::88"), Prefixes6: []netip.Prefix{prefix("2001:db8:1:0:88::/80")}, Host: addr("192.168.7.2"),
	}
	bystander := added
	bystander.ID, bystander.MAC, bystander.PrivateIP = "eni-0bbbbbbbbbbbbbbb9", []byte{2, 1, 2, 3, 4, 9}, addr("172.31.0.99")
	bystander.IPv6, bystander.Prefixes6 = addrs("2001:db8:1::99"), []netip.Prefix{prefix("2001:db8:1:0:99::/80")}
	with := func(remotes ...plan.Remote) plan.Desired {
		h := dualJoined()
		v := &h.VPCs[0]
		v.Remotes = append(v.Remotes, remotes...)
		for _, r := range remotes {
			v.Groups[0].Members = append(v.Groups[0].Members, r.PrivateIP, r.IPv6[0])
			v.Groups[0].Prefixes6 = append(v.Groups[0].Prefixes6, r.Prefixes6...)
		}
		return mustBuild(t, h)
	}
	if !plan.CanApplyDelta(with(), with(added)) || plan.CanApplyDelta(mustBuild(t, shop()), mustBuild(t, dualShop())) {
		t.Error("a new member must keep the shape, and a new block must change it")
	}
	if diff := plan.Differences(with(bystander).WithDelta(with(), with(added)), with(bystander, added)); len(diff) > 0 {
		t.Errorf("after adding: %q", diff)
	}
	if diff := plan.Differences(with(bystander, added).WithDelta(with(added), with()), with(bystander)); len(diff) > 0 {
		t.Errorf("after removing: %q", diff)
	}
}

func TestAllowsIPv6(t *testing.T) {
	v := dualJoined().VPCs[0]
	web, container, db, remote := addr("2001:db8:1::10"), addr("2001:db8:1:0:10::5"), addr("2001:db8:1::11"), addr("2001:db8:1:0:77::5")
	for _, tt := range []struct {
		reason string
		flow   plan.Flow
		want   bool
	}{
		{"rule sgr-5", plan.Flow{Protocol: 6, Src: web, Dst: db, DstPort: 5432}, true},
		{"rule sgr-5", plan.Flow{Protocol: 6, Src: container, Dst: db, DstPort: 5432}, true},
		{"no ingress rule", plan.Flow{Protocol: 6, Src: remote, Dst: db, DstPort: 5432}, false},
		{"rule sgr-62", plan.Flow{Protocol: 6, Src: remote, Dst: container, DstPort: 80}, true},
		{"no ingress rule", plan.Flow{Protocol: 6, Src: db, Dst: web, DstPort: 81}, false}, // only 0.0.0.0/0 has this port
		{"rule sgr-63", plan.Flow{Protocol: 58, Src: db, Dst: web, ICMPType: 128}, true},
		{"no ingress rule", plan.Flow{Protocol: 58, Src: db, Dst: web, ICMPType: 139}, false},
		{"checks ingress", plan.Flow{Protocol: 6, Src: db, Dst: addr("2001:db8:ff::1"), DstPort: 80}, true},
		{"no route", plan.Flow{Protocol: 6, Src: db, Dst: addr("2001:db8:fe::1"), DstPort: 80}, false},
		{"service", plan.Flow{Protocol: 6, Src: db, Dst: plan.MetadataAddress6, DstPort: 80}, true},
		{"link-local", plan.Flow{Protocol: 6, Src: db, Dst: addr("fe80::5"), DstPort: 80}, false},
	} {
		if got := plan.Allows(v, tt.flow); got.Allowed != tt.want || !strings.Contains(got.Reason, tt.reason) {
			t.Errorf("%+v: got %+v, want %v because %q", tt.flow, got, tt.want, tt.reason)
		}
	}
}
