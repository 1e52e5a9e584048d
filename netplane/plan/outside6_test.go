package plan_test

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
)

// outsideShop is the dual-stack shop with a way to the outside. One range is reachable only through the egress-only gateway.
func outsideShop(mode plan.Mode6) plan.Host {
	h := dualShop()
	s := &h.VPCs[0].Subnets[0]
	s.Routes = append(s.Routes,
		plan.SubnetRoute{To: prefix("::/0"), Target: plan.TargetInternet},
		plan.SubnetRoute{To: prefix("2001:db8:ee::/48"), Target: plan.TargetEgressOnly})
	h.ClusterAddresses, h.GuestReach = addrs("2001:db8:7::2", "2001:db8:7::3"), []netip.Prefix{prefix("2001:db8:7::3/128")}
	h.Outside6 = plan.Outside6{Mode: mode, Pool: prefix("2001:db8:1::/48"), Uplinks: []string{"eth0"}}
	if mode == plan.Mode6LAN {
		h.Outside6.LANPrefix, h.Outside6.LANLink = prefix("2001:db8:7::/64"), "eth0"
		h.Outside6.LANIDs = map[netip.Addr]uint64{addr("2001:db8:1::10"): 0xa10, addr("2001:db8:1::11"): 0xa11}
	}
	return h
}

// genOutside6 draws a host's way to the outside. Some addresses have no place on the LAN, and some guests have ended.
func genOutside6(t *rapid.T, v plan.VPC) plan.Outside6 {
	o := plan.Outside6{
		Mode:    rapid.SampledFrom([]plan.Mode6{plan.Mode6Routed, plan.Mode6LAN, plan.Mode6Off}).Draw(t, "ipv6-outside"),
		Uplinks: []string{"eth0"}, LANIDs: map[netip.Addr]uint64{}, Withdrawn: map[string]bool{},
	}
	if o.Mode == plan.Mode6LAN {
		o.LANPrefix, o.LANLink = prefix("2001:db8:7::/64"), "eth0"
	}
	for n, i := range v.Interfaces {
		o.Withdrawn[i.ID] = rapid.IntRange(0, 7).Draw(t, "withdrawn") == 7
		if len(i.IPv6) > 0 && rapid.IntRange(0, 7).Draw(t, "no LAN ID") < 7 {
			o.LANIDs[i.IPv6[0]] = uint64(0xa00 + n)
		}
	}
	return o
}

// arriving6 completes an IPv6 flow from outside. On a LAN, it is sent to the outside address that the plan translates to
// its destination. Without such an address it arrives untranslated, as it does with a routed prefix.
func arriving6(n plan.Namespace, o plan.Outside6, f plan.Flow) plan.Flow {
	outside := o.OutsideAddress(f.Dst)
	if o.Mode == plan.Mode6LAN && outside.IsValid() && translation(n, "inbound", outside) == f.Dst {
		f.NATDst = outside
	}
	return f
}

// translation returns what the chain inbound or outbound makes of an IPv6 address, or the zero Addr.
func translation(n plan.Namespace, chain string, a netip.Addr) netip.Addr {
	for _, table := range plan.IPv6.Tables(n.Tables) {
		for _, c := range table.Chains {
			for _, rule := range c.Rules {
				if f := strings.Fields(rule); c.Name == chain && prefix(f[1]).Contains(a) {
					return addr(f[len(f)-1])
				}
			}
		}
	}
	return netip.Addr{}
}

// TestIPv6OutsideChainsAndModelAgree follows connections through a VPC's gateway and the host's namespace, and compares
// the result with Allows. Unlike TestChainsAndModelAgree, every connection has one end outside.
func TestIPv6OutsideChainsAndModelAgree(t *testing.T) {
	type kind struct {
		mode            plan.Mode6
		inbound, passes bool
	}
	seen := map[kind]int{}
	checkWithExamples(t, func(t *rapid.T) {
		v := genVPC(t)
		if len(v.CIDRs6) == 0 {
			genIPv6(t, &v)
		}
		addOpenGateways(t, &v)
		h := host(v)
		h.Outside6 = genOutside6(t, v)
		d, err := plan.Build(h)
		require.NoError(t, err)
		for range 40 {
			f, inbound := genFlow6(t, v), rapid.Bool().Draw(t, "inbound")
			own := rapid.SampledFrom(v.Interfaces).Draw(t, "interface").PrivateIP
			f.Src = rapid.SampledFrom([]netip.Addr{six(own), six(own), inPrefix(own)}).Draw(t, "inside")
			f.Dst = six(rapid.SampledFrom(addrs("192.88.99.5", "192.88.99.77", "198.51.100.1")).Draw(t, "outside"))
			var chains bool
			if inbound {
				f.Src, f.Dst = f.Dst, f.Src
				f = arriving6(d.Namespaces[0], h.Outside6, f)
				chains = passesIn(t, d, f)
			} else if out, _ := route(d.Namespaces[0], side(v, f.Src), f.Dst); out != plan.GatewayLink {
				continue
			} else {
				f, chains = passesOut(t, d, f)
			}
			seen[kind{h.Outside6.Mode, inbound, chains}]++
			if model := plan.Allows(d.Namespaces[0].VPC, f); chains != model.Allowed {
				t.Fatalf("%+v: the chains say %v, the model %v (%s)\n%s", f, chains, model.Allowed, model.Reason, d)
			}
		}
	})
	for _, mode := range []plan.Mode6{plan.Mode6Routed, plan.Mode6LAN} {
		for _, k := range []kind{{mode, true, true}, {mode, true, false}, {mode, false, true}, {mode, false, false}} {
			if seen[k] == 0 {
				t.Errorf("no flow of the kind %+v was drawn: %v", k, seen)
			}
		}
	}
}

// addOpenGateways makes it likely that routes lead to a gateway, and that groups allow the traffic.
func addOpenGateways(t *rapid.T, v *plan.VPC) {
	likely := func(label string) bool { return rapid.IntRange(0, 3).Draw(t, label) < 3 }
	v.InternetGateway = v.InternetGateway || likely("internet gateway")
	for n := range v.Subnets {
		s := &v.Subnets[n]
		if !slices.ContainsFunc(s.Routes, func(r plan.SubnetRoute) bool { return r.To == plan.IPv6.Everywhere() }) && likely("default route") {
			target := rapid.SampledFrom([]string{plan.TargetInternet, plan.TargetInternet, plan.TargetEgressOnly}).Draw(t, "gateway")
			s.Routes = append(s.Routes, plan.SubnetRoute{To: plan.IPv6.Everywhere(), Target: target})
		}
	}
	all := []plan.Rule{{ID: "sgr-open", Protocol: plan.ProtocolAll, CIDR: plan.IPv6.Everywhere()}}
	v.Groups = append(v.Groups, plan.Group{ID: groupID(7), Ingress: all, Egress: all})
	for n := range v.Interfaces {
		if likely("open group") {
			v.Interfaces[n].Groups = append(v.Interfaces[n].Groups, groupID(7))
		}
	}
}

// passesVPC reports whether the first VPC forwards a packet that enters it by a link.
func passesVPC(t *rapid.T, d plan.Desired, in string, f plan.Flow) bool {
	n := d.Namespaces[0]
	p := packet{Flow: f, in: in, dnat: f.NATDst.IsValid()}
	p.out, p.realm = route(n, in, f.Dst)
	return p.out != "" && newWalker(t, n, plan.IPv6, "raw").walk("PREROUTING", p) == "ACCEPT" &&
		newWalker(t, n, plan.IPv6, "filter").walk("FORWARD", p) == "ACCEPT"
}

// hostForwards reports whether Mica's chains in the host's namespace accept a packet.
func hostForwards(t *rapid.T, d plan.Desired, p packet) bool {
	return len(d.Host.IPv6.Links) > 0 &&
		newWalker(t, plan.Namespace{Tables: d.Host.IPv6.Tables}, plan.IPv6, "filter").walk("MICA-FORWARD", p) == "ACCEPT"
}

// hostRoute returns the host's link to a guest's outside address, or "".
func hostRoute(d plan.Desired, to netip.Addr) string {
	link, _ := route(plan.Namespace{Routes: d.Host.Routes, Guard6: &plan.Guard6{}}, "", to)
	return link
}

func passesIn(t *rapid.T, d plan.Desired, f plan.Flow) bool {
	p := packet{Flow: f, in: "eth0"}
	p.Dst = cmp.Or(f.NATDst, f.Dst)
	p.out = hostRoute(d, p.Dst)
	inVPC := passesVPC(t, d, plan.GatewayLink, f)
	if inVPC && (p.out == "" || !hostForwards(t, d, p)) {
		t.Fatalf("%+v: the VPC admits it, but the host does not bring it there\n%s", f, d)
	}
	return inVPC
}

// passesOut also returns the flow as it is tracked afterwards.
func passesOut(t *rapid.T, d plan.Desired, f plan.Flow) (plan.Flow, bool) {
	n := d.Namespaces[0]
	if !passesVPC(t, d, side(n.VPC, f.Src), f) {
		return f, false
	}
	f.NATSrc, f.Tracked = translation(n, "outbound", f.Src), true
	p := packet{Flow: f, in: plan.GatewayName(d.Prefix, n.VPCID), out: "eth0"}
	p.Src = cmp.Or(f.NATSrc, f.Src)
	if !hostForwards(t, d, p) || hostRoute(d, p.Src) != p.in {
		t.Fatalf("%+v: it leaves the VPC, but the host drops it or has no route for the reply\n%s", f, d)
	}
	p.out = "docker0"
	if hostForwards(t, d, p) {
		t.Fatalf("%+v: it reaches another network of the host\n%s", f, d)
	}
	return f, true
}
