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

// tunnelRulePriority puts the rules before those of VPN programs, which would take the packets elsewhere.
const tunnelRulePriority = 90

// tunnelProtocol protects the rules and routes from systemd-networkd. When it configures a link, it deletes those of every
// other protocol, and the tunnels would then send in the clear.
const tunnelProtocol = unix.RTPROT_KERNEL

// A peer's route through WireGuard disappears with the device. Its unreachable route, which has the higher metric, then
// keeps the lookup from going on to the main table.
const (
	metricEncrypted = 1
	metricRefused   = 2
)

// routeTunnels sends the VXLAN packets for other hosts through a WireGuard device, which is nil if it has failed.
// The tunnels keep their addresses: a routing rule selects their packets by port, and leads to a table of ours.
func (k *Kernel) routeTunnels(e plan.Encryption, device netlink.Link) error {
	if e.Send == 0 { // the rules go first, so that no packet meets an unreachable route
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

// tunnelRoute is a route to a host. Without a link it is unreachable.
type tunnelRoute struct {
	to   netip.Addr
	link int
}

// tunnelTable is the routing table of encrypted tunnels. Its number depends on the prefix.
func (k *Kernel) tunnelTable() int { return k.routePriority() }

func (k *Kernel) applyTunnelRoutes(want map[tunnelRoute]bool) error {
	have, err := nlmsg.Retry(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_V4, &netlink.Route{Table: k.tunnelTable()}, netlink.RT_FILTER_TABLE)
	})
	if err != nil {
		return err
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
		// A route through the previous device is replaced below. A moment without one would lose packets.
		found[r] = true
		if !want[r] && (r.link == 0 || !replaced[r.to]) {
			errs = append(errs, k.do(fmt.Sprint("delete tunnel route to ", r.to), func() error { return netlink.RouteDel(&route) }))
		}
	}
	for r := range want {
		if found[r] {
			continue
		}
		route := &netlink.Route{
			Dst: ipnet(netip.PrefixFrom(r.to, 32)), Table: k.tunnelTable(), Protocol: tunnelProtocol, Type: unix.RTN_UNREACHABLE, Priority: metricRefused,
		}
		if r.link != 0 {
			route.Type, route.LinkIndex, route.Scope, route.Priority = unix.RTN_UNICAST, r.link, netlink.SCOPE_LINK, metricEncrypted
		}
		errs = append(errs, k.do(fmt.Sprint("set tunnel route to ", r.to), func() error { return netlink.RouteReplace(route) }))
	}
	return errors.Join(errs...)
}

func (k *Kernel) applyTunnelRules(ports map[uint16]bool) error {
	have, err := nlmsg.Retry(func() ([]netlink.Rule, error) { return netlink.RuleList(netlink.FAMILY_V4) })
	if err != nil {
		return err
	}
	rule := func(port uint16) *netlink.Rule {
		r := netlink.NewRule()
		r.Family, r.Priority, r.Table, r.IifName = netlink.FAMILY_V4, tunnelRulePriority, k.tunnelTable(), "lo" // the host's own packets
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
			errs = append(errs, k.do(fmt.Sprint("delete rule for tunnel port ", r.Dport.Start), func() error { return netlink.RuleDel(rule(r.Dport.Start)) }))
		}
	}
	for port := range ports {
		errs = append(errs, k.do(fmt.Sprint("add rule for tunnel port ", port), func() error { return netlink.RuleAdd(rule(port)) }))
	}
	return errors.Join(errs...)
}
