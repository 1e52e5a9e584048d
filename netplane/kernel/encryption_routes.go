package kernel

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// tunnelRulePriority is the priority of the routing rules for the VXLAN tunnels between hosts. It puts them before the
// rules of any VPN program on the host, which would divert the tunnels' packets.
const tunnelRulePriority = 90

// tunnelProtocol is the "protocol" of the tunnels' routing rules and routes, a field that says who created them. It
// names the kernel, because systemd-networkd deletes rules and routes of other creators when it configures a device.
// The tunnels would then send unencrypted.
const tunnelProtocol = unix.RTPROT_KERNEL

// The metrics of the two routes to each other host; the lower one wins. If the WireGuard device is deleted, the kernel
// deletes the encrypted route with it. The unreachable route then rejects the packets, which would otherwise follow the
// main routing table unencrypted.
const (
	metricEncrypted   = 1
	metricUnreachable = 2
)

// routeTunnels routes the VXLAN packets for other hosts through a WireGuard device. device is nil if it could not be
// created. The tunnels' addresses do not change: a routing rule selects their packets by UDP port, and looks them up in
// a separate routing table.
func (k *Kernel) routeTunnels(e plan.Encryption, device netlink.Link) error {
	if e.Send == 0 { // encryption is off; delete the rules first, so that no packet hits an unreachable route
		return errors.Join(k.applyTunnelRules(nil), k.applyTunnelRoutes(nil))
	}

	ports, routes := map[uint16]bool{}, map[tunnelRoute]bool{}
	for _, p := range e.Peers {
		ports[uint16(cmp.Or(p.TunnelPort, plan.TunnelPort))] = true
		routes[tunnelRoute{to: p.Underlay}] = true
		if device != nil {
			routes[tunnelRoute{p.Underlay, device.Attrs().Index}] = true
		}
	}
	return errors.Join(k.applyTunnelRoutes(routes), k.applyTunnelRules(ports))
}

// tunnelRoute is a route to another host.
type tunnelRoute struct {
	to   netip.Addr
	link int // the WireGuard device's index, or 0 for an unreachable route
}

// tunnelTable returns the number of the routing table for encrypted tunnels. It is derived from the prefix of Mica's
// device names, so two installations on one machine have different tables.
func (k *Kernel) tunnelTable() int { return k.unreachableMetric() }

// applyTunnelRoutes makes the routes in tunnelTable match want.
func (k *Kernel) applyTunnelRoutes(want map[tunnelRoute]bool) error {
	have, err := nlmsg.Retry(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_V4, &netlink.Route{Table: k.tunnelTable()}, netlink.RT_FILTER_TABLE)
	})
	if err != nil {
		return fmt.Errorf("list the tunnel routes: %w", err)
	}

	var errs []error
	found, replaced := map[tunnelRoute]bool{}, map[netip.Addr]bool{}
	for r := range want {
		replaced[r.to] = replaced[r.to] || r.link != 0
	}

	for _, route := range have {
		if route.Dst == nil {
			continue
		}
		r := tunnelRoute{prefixOf(route.Dst).Addr(), route.LinkIndex}
		if route.Type == unix.RTN_UNREACHABLE {
			r.link = 0
		}

		// Do not delete a route through the previous device: it is replaced atomically below, so that no packet is
		// lost.
		found[r] = true
		if !want[r] && (r.link == 0 || !replaced[r.to]) {
			errs = append(errs, k.runStep(fmt.Sprint("delete tunnel route to ", r.to), func() error { return netlink.RouteDel(&route) }))
		}
	}

	for r := range want {
		if found[r] {
			continue
		}
		route := &netlink.Route{
			Dst: ipnet(netip.PrefixFrom(r.to, 32)), Table: k.tunnelTable(), Protocol: tunnelProtocol, Type: unix.RTN_UNREACHABLE, Priority: metricUnreachable,
		}
		if r.link != 0 {
			route.Type, route.LinkIndex, route.Scope, route.Priority = unix.RTN_UNICAST, r.link, netlink.SCOPE_LINK, metricEncrypted
		}
		errs = append(errs, k.runStep(fmt.Sprint("set tunnel route to ", r.to), func() error { return netlink.RouteReplace(route) }))
	}

	return errors.Join(errs...)
}

// applyTunnelRules keeps one routing rule for each UDP port in ports, which sends the packets for that port to
// tunnelTable. It deletes the rules for other ports, and modifies the map.
func (k *Kernel) applyTunnelRules(ports map[uint16]bool) error {
	have, err := nlmsg.Retry(func() ([]netlink.Rule, error) { return netlink.RuleList(netlink.FAMILY_V4) })
	if err != nil {
		return fmt.Errorf("list the routing rules: %w", err)
	}

	rule := func(port uint16) *netlink.Rule {
		r := netlink.NewRule()
		// "iif lo" matches the packets that the host itself sends.
		r.Family, r.Priority, r.Table, r.IifName = netlink.FAMILY_V4, tunnelRulePriority, k.tunnelTable(), "lo"
		r.Protocol, r.IPProto, r.Dport = tunnelProtocol, unix.IPPROTO_UDP, netlink.NewRulePortRange(port, port)
		return r
	}

	var errs []error
	for _, r := range have {
		switch {
		case r.Table != k.tunnelTable() || r.Dport == nil:
		case ports[r.Dport.Start]:
			delete(ports, r.Dport.Start)
		default:
			errs = append(errs, k.runStep(fmt.Sprint("delete rule for tunnel port ", r.Dport.Start), func() error { return netlink.RuleDel(rule(r.Dport.Start)) }))
		}
	}

	for port := range ports {
		errs = append(errs, k.runStep(fmt.Sprint("add rule for tunnel port ", port), func() error { return netlink.RuleAdd(rule(port)) }))
	}
	return errors.Join(errs...)
}
