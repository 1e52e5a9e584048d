package kernel

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// policyPriority is the priority of Mica's routing rules ("ip rule"), which choose the routing table for a packet. The
// kernel tries lower numbers first, so these rules come after its own rule for local addresses (0) and before its rule
// for the main table (32766).
const policyPriority = 1000

// applyRouting makes the routes and routing rules of the calling thread's namespace match the plan. links has the
// namespace's devices, by name. It adds new routes before it deletes old ones, so a packet never falls through to a
// less specific route. A route whose device does not exist yet is written as a blackhole, which drops packets.
func (k *Kernel) applyRouting(n plan.Namespace, links map[string]netlink.Link) error {
	names := map[int]string{}
	for name, l := range links {
		names[l.Attrs().Index] = name
	}

	list, err := nlmsg.Retry(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_ALL, &netlink.Route{Table: unix.RT_TABLE_UNSPEC}, netlink.RT_FILTER_TABLE)
	})
	if err != nil {
		return fmt.Errorf("list the routes: %w", err)
	}

	type place struct { // identifies a route, whatever its next hop
		to    netip.Prefix
		table int
	}
	wanted, have := map[place]bool{}, map[string]bool{}
	for _, r := range list {
		if isManagedRoute(r) {
			have[routeOf(r, names[r.LinkIndex]).String()] = true
		}
	}

	for _, r := range n.Routes {
		link := links[r.Link]
		if link == nil && !r.Throw {
			r = plan.Route{To: r.To, Table: r.Table, Blackhole: true}
		}
		wanted[place{r.To, r.Table}] = true
		if have[r.String()] {
			continue
		}
		if err := k.setRoute(r, kernelRoute(r, link), n.Name); err != nil {
			return err
		}
	}

	for _, r := range list {
		as := routeOf(r, names[r.LinkIndex])
		if !isManagedRoute(r) || wanted[place{as.To, as.Table}] {
			continue
		}
		err := k.runStep("delete route "+as.String()+in(n.Name), func() error { return netlink.RouteDel(&r) })
		if err != nil && !errors.Is(err, unix.ESRCH) {
			return err
		}
	}

	return k.applyRoutingRules(n)
}

// setRoute adds or replaces a route. as is netlink's form of r; r and namespace only describe the change in messages.
func (k *Kernel) setRoute(r plan.Route, as *netlink.Route, namespace string) error {
	return k.runStep("add route "+r.String()+in(namespace), func() error { return netlink.RouteReplace(as) })
}

// isManagedRoute reports whether applyRouting is responsible for a route, and may delete it. That excludes the routes
// that the kernel adds for a device's addresses, and the routes that applyServiceLinks adds for AWS PrivateLink.
func isManagedRoute(r netlink.Route) bool {
	return isIP(r.Family) && r.Protocol != unix.RTPROT_KERNEL && r.Protocol != serviceLinkProtocol && r.Table != unix.RT_TABLE_LOCAL
}

// isIP reports whether an address family is IPv4 or IPv6.
func isIP(family int) bool { return family == unix.AF_INET || family == unix.AF_INET6 }

// kernelRoute converts a planned route to netlink's form. link is the route's device. It may be nil for the two kinds
// of route that have none: a blackhole, and a throw route, which makes the kernel go on to the next routing table.
func kernelRoute(r plan.Route, link netlink.Link) *netlink.Route {
	out := &netlink.Route{Dst: ipnet(r.To), Table: r.Table, Realm: r.Realm}
	if r.Table == 0 {
		out.Table = unix.RT_TABLE_MAIN
	}

	if r.Blackhole {
		out.Type = unix.RTN_BLACKHOLE
		return out
	}
	if r.Throw {
		out.Type = unix.RTN_THROW
		return out
	}

	out.LinkIndex = link.Attrs().Index
	if r.Via.IsValid() {
		// "onlink" lets the kernel accept a gateway that is in none of the link's networks.
		out.Gw, out.Flags = r.Via.AsSlice(), int(netlink.FLAG_ONLINK)
	} else {
		out.Scope = netlink.SCOPE_LINK
	}
	if r.Source.IsValid() {
		out.Src = r.Source.AsSlice()
	}
	return out
}

// applyRoutingRules writes the policy routing rules that select a routing table by incoming bridge. They give each
// subnet its own route table.
func (k *Kernel) applyRoutingRules(n plan.Namespace) error {
	list, err := nlmsg.Retry(func() ([]netlink.Rule, error) { return netlink.RuleList(netlink.FAMILY_ALL) })
	if err != nil {
		return fmt.Errorf("list the routing rules: %w", err)
	}

	have := map[plan.RoutingRule]bool{}
	for _, r := range list {
		if !isIP(r.Family) || r.Priority == serviceLinkPriority ||
			r.Table == unix.RT_TABLE_LOCAL || r.Table == unix.RT_TABLE_MAIN || r.Table == unix.RT_TABLE_DEFAULT {
			continue
		}

		p := plan.RoutingRule{Link: r.IifName, Table: r.Table, Mark: int(r.Mark)}
		if r.Family == unix.AF_INET6 {
			p.Family = plan.IPv6
		}
		if r.Priority == policyPriority && !have[p] && slices.Contains(n.RoutingRules, p) {
			have[p] = true
			continue
		}
		err := k.runStep("delete "+p.String()+in(n.Name), func() error { return netlink.RuleDel(&r) })
		if err != nil {
			return err
		}
	}

	for _, p := range n.RoutingRules {
		if have[p] {
			continue
		}
		err := k.runStep("add "+p.String()+in(n.Name), func() error {
			r := netlink.NewRule()
			r.Family, r.IifName, r.Table, r.Priority = addressFamily(p.Family), p.Link, p.Table, policyPriority
			r.Mark = uint32(p.Mark)
			return netlink.RuleAdd(r)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
