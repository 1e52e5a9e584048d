package kernel_test

import (
	"net/netip"
	"testing"

	"github.com/micacloud/mica/netplane/plan"
)

// a and b are in one IPv6-only subnet, c is in another, and d is dual-stack. Their group allows everything.
func TestIPv6OnlySubnets(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	v.Subnets = append(v.Subnets, plan.Subnet{ID: subnetID(3), CIDR: prefix("10.7.3.0/24")})
	v.Interfaces[3].SubnetID, v.Interfaces[3].PrivateIP = subnetID(3), addr("10.7.3.13")
	addIPv6(v)
	for n := range 2 {
		v.Subnets[n].CIDR, v.Subnets[n].Routes = prefix("169.254.64.0/18"), nil
	}
	for n := range byte(3) {
		v.Interfaces[n].PrivateIP = netip.AddrFrom4([4]byte{169, 254, 64, 10 + n})
	}
	w.boot()
	w.atRest("at first")
	a, b, c, d := w.abcd()
	router := w.namespace(plan.NamespaceName(w.host.Prefix, v.ID), a.iface)
	router.listen(53)
	router.listen(80)
	for _, g := range []*guest{a, b, c, d} {
		g.listen(22)
		g.connected(hostPort(plan.MetadataAddress, 80))
		g.connected(hostPort(plan.DNSAddress, 53))
		router.connected(hostPort(g.iface.PrivateIP, 22)) // as mica ssh does
	}
	for _, g := range []*guest{b, c, d} {
		a.connected(hostPort(g.ip6(), 22))
		g.connected(hostPort(a.ip6(), 22))
		if a.reaches(hostPort(g.iface.PrivateIP, 22)) || g.reaches(hostPort(a.iface.PrivateIP, 22)) {
			t.Errorf("IPv4 passes between %s and %s", a.name, g.name)
		}
	}

	v.Interfaces[0].SourceDestCheck, v.Interfaces[1].SourceDestCheck = false, false
	w.update()
	for _, g := range []*guest{b, d} {
		heard := g.listenRaw()
		packet := ipv4(17, addr("10.7.3.99"), d.iface.PrivateIP, 0, udp(9, 9, "over IPv4"))
		a.send(frame(b.iface.MAC, a.iface.MAC, 0x0800, packet), frame(a.router(), a.iface.MAC, 0x0800, packet),
			frame(a.router(), a.iface.MAC, etherIPv6, ipv6(17, a.ip6(), g.ip6(), udp6(a.ip6(), g.ip6(), 9, 9, "over IPv6"))))
		heard.await("over IPv6")
		if heard.with("over IPv4") > 0 {
			t.Errorf("without SourceDestCheck, IPv4 reaches %s", g.name)
		}
	}

	// The address of a deleted interface is reused in the other subnet.
	reused := c.iface
	reused.ID, reused.MAC, reused.PrivateIP, reused.IPv6 = eniID(0xe), mac(0xe), b.iface.PrivateIP, []netip.Addr{c.ip6().Next()}
	b.remove()
	v.Interfaces[1] = reused
	w.update()
	e := w.addGuest(v.ID, reused)
	e.connected(hostPort(plan.MetadataAddress, 80))
	w.atRest("after the address moved")
}
