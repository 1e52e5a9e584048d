package kernel

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// applyHostFilters writes the host's sysctls, Mica's chains in the host's iptables, and the jumps to those chains. It
// changes no other rules, because the owner, Docker or firewalld may have written them.
func (k *Kernel) applyHostFilters(ctx context.Context, r plan.HostNamespace) error {
	var plain []plan.Sysctl
	for _, s := range r.Sysctls {
		if !strings.Contains(s.Path, "/conf/"+r.LinkPattern) { // applyVeth sets the sysctls of Mica's links after it creates them
			plain = append(plain, s)
		}
	}
	if err := k.applyHostSysctls(plain); err != nil {
		return err
	}

	s := k.tableCache("")
	if k.cacheIsCurrent(s) && sameTables(s.ip, r.Tables) && slices.Equal(s.jumps, r.Jumps) {
		return nil
	}

	s.valid = false
	defer func(before int) { k.counts.HostExecs += k.counts.Execs - before }(k.counts.Execs)
	text, err := k.runCommand(ctx, "", "iptables-save")
	if err != nil {
		return err
	}
	gen, genErr := nftGeneration()
	read := parseSave(text)

	jumps := diffJumps(r, read)
	input, names := hostRestoreInput(s, r, read, jumps)
	if len(names) == 0 && jumps.none() {
		s.ip, s.jumps, s.generation, s.valid = r.Tables, r.Jumps, gen, genErr == nil
		return nil
	}

	if err := k.writeHostFilters(ctx, input, names, jumps); err != nil {
		return err
	}
	if read, err = k.verify(ctx, s, "", r.Tables, nil); err != nil {
		return err
	}

	// If another program displaced a jump between our steps, the next Apply reads the tables again.
	s.ip, s.jumps, s.valid = r.Tables, r.Jumps, diffJumps(r, read).none()
	return nil
}

// writeHostFilters changes the host's jumps and chains in the order that iptables requires: a chain must exist before a
// jump to it is added, and can be deleted only after its last jump.
func (k *Kernel) writeHostFilters(ctx context.Context, input string, names []string, jumps jumpChanges) error {
	if err := k.deleteJumps(ctx, jumps.obsolete); err != nil {
		return err
	}

	if len(names) > 0 {
		err := k.runStep("iptables-restore "+strings.Join(names, ", "), func() error {
			_, err := k.runCommand(ctx, input, "iptables-restore", k.restoreArgs()...)
			return err
		})
		if err != nil {
			return err
		}
	}

	return k.insertJumps(ctx, jumps.missing)
}

// hostRestoreInput returns the input for iptables-restore --noflush that updates Mica's chains in the host's namespace,
// and the names of the changed chains and jumps.
func hostRestoreInput(s *tableState, r plan.HostNamespace, read savedTables, jumps jumpChanges) (string, []string) {
	var input strings.Builder
	var names []string
	for _, table := range hostTables {
		have := read[table]
		want := plan.Table{Name: table}
		if i := slices.IndexFunc(r.Tables, func(t plan.Table) bool { return t.Name == table }); i >= 0 {
			want = r.Tables[i]
		}

		diff, what := s.diff("iptables", want, have.filterChains(func(chain string) bool { return isMicaChain(r, chain) }))
		moves, moved := jumps.moves(table)
		if len(what)+len(moved) == 0 {
			continue
		}
		fmt.Fprintf(&input, "*%s\n%s%sCOMMIT\n", table, diff, moves)
		names = append(append(names, what...), moved...)
	}
	return input.String(), names
}

// filterChains returns a view of the table with only the chains that ours accepts.
func (t *savedTable) filterChains(ours func(string) bool) *savedTable {
	if t == nil {
		return nil
	}
	out := &savedTable{policy: t.policy, rules: t.rules}
	for _, c := range t.order {
		if ours(c) {
			out.order = append(out.order, c)
		}
	}
	return out
}

// isMicaChain reports whether a chain belongs to this installation. It compares the whole name, because another
// installation's prefix may begin with this one's.
func isMicaChain(r plan.HostNamespace, chain string) bool {
	name, ok := strings.CutPrefix(chain, r.ChainPrefix)
	return ok && (name == "TUNNELS" || name == "MEMBERS" || name == "SOURCES" || slices.Contains(hostChains, name))
}

// routePriority returns the metric of the host's unreachable routes. It is derived from the prefix, so it identifies
// the routes of this installation.
func (k *Kernel) routePriority() int {
	return 1<<24 | int(crc32.ChecksumIEEE([]byte(k.cfg.Prefix))&0xffff)
}

// applyHostLinks configures the host's ends of the links to the VPCs: IPv6, routes, neighbours and proxy ARP entries.
func (k *Kernel) applyHostLinks(ctx context.Context, r plan.HostNamespace) error {
	err := k.applyHostIPv6(ctx, r)
	if err != nil {
		err, r = fmt.Errorf("the host's IPv6: %w", err), withoutDisabledIPv6(r)
	}

	// Restore the sysctls last, so that the proxy entries exist before an older release's proxy_arp is turned off.
	return errors.Join(err, k.applyHostRoutes(r), k.applyProxyARP(r), k.undoUnplannedSysctls(r))
}

// applyHostRoutes writes the host's routes and neighbour entries for the links to the VPCs, and its unreachable routes.
func (k *Kernel) applyHostRoutes(r plan.HostNamespace) error {
	for _, l := range r.Links {
		link, err := netlink.LinkByName(l.Name)
		if err != nil && l.LeadsToVPNServer() {
			continue // connectVPNToHost creates it later
		}
		if err != nil {
			return fmt.Errorf("link %s: %w", l.Name, err)
		}

		var routes []plan.Route
		for _, route := range r.Routes {
			if route.Link == l.Name {
				routes = append(routes, route)
			}
		}
		if err := k.applyNeighbours(link, r.Neighbours, ""); err != nil {
			return err
		}
		if err := k.applyRoutes(link, routes, ""); err != nil {
			return err
		}
	}

	return k.applyUnreachable(r.Routes)
}

// applyUnreachable writes the host's "unreachable" routes. They reject packets for public addresses that no interface
// has, which would otherwise follow the default route back out.
func (k *Kernel) applyUnreachable(routes []plan.Route) error {
	filter := &netlink.Route{Type: unix.RTN_UNREACHABLE, Table: unix.RT_TABLE_MAIN}
	have, err := nlmsg.Retry(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_V4, filter, netlink.RT_FILTER_TYPE|netlink.RT_FILTER_TABLE)
	})
	if err != nil {
		return fmt.Errorf("list the unreachable routes: %w", err)
	}

	seen := map[netip.Prefix]bool{}
	for _, route := range have {
		if route.Priority != k.routePriority() || route.Dst == nil {
			continue
		}
		to := prefixOf(route.Dst)
		seen[to] = true
		if slices.ContainsFunc(routes, func(r plan.Route) bool { return r.Unreachable && r.To == to }) {
			continue
		}
		if err := k.runStep("delete route unreachable "+to.String(), func() error { return netlink.RouteDel(&route) }); err != nil {
			return err
		}
	}

	for _, r := range routes {
		if !r.Unreachable || seen[r.To] {
			continue
		}
		err := k.runStep("add route "+r.String(), func() error {
			return netlink.RouteAdd(&netlink.Route{Dst: ipnet(r.To), Type: unix.RTN_UNREACHABLE, Priority: k.routePriority()})
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// applyVeth creates and configures the veth pair that connects a namespace to the host. A veth pair is a virtual cable:
// a frame that enters one end leaves the other. applyVeth runs in the host's namespace.
func (k *Kernel) applyVeth(r plan.HostNamespace, n plan.Namespace) error {
	i := slices.IndexFunc(r.Links, func(l plan.Link) bool { return l.PeerIn == n.Name })
	if i < 0 {
		return nil
	}

	l := r.Links[i]
	link, err := netlink.LinkByName(l.Name)
	if err == nil && (link.Type() != "veth" || !hasVethPeer(n.Name, l.Peer, link.Attrs().Index)) {
		// The peer is missing, or another kind of device has this name. Create the pair again.
		if err := k.runStep("delete link "+l.Name, func() error { return netlink.LinkDel(link) }); err != nil {
			return err
		}
		link = nil
	} else if errors.As(err, &netlink.LinkNotFoundError{}) {
		link = nil
	} else if err != nil {
		return fmt.Errorf("find the link %s: %w", l.Name, err)
	}

	if link == nil {
		if err := k.runStep("create link "+l.Name, func() error { return createVeth(l, n.Name) }); err != nil {
			return err
		}
		if link, err = netlink.LinkByName(l.Name); err != nil {
			return fmt.Errorf("find the new link %s: %w", l.Name, err)
		}
	}

	var own []plan.Sysctl
	if link.Attrs().Flags&net.FlagUp == 0 { // applyHostIPv6 enables IPv6 after it has written the host's IPv6 rules
		own = append(own, disableIPv6(l.Name))
	}
	for _, s := range r.Sysctls {
		if strings.Contains(s.Path, "/conf/"+l.Name+"/") {
			own = append(own, s)
		}
	}
	if err := k.applySysctls(own, ""); err != nil {
		return err
	}

	return k.applyLink(link, l.MAC, l.MTU, "")
}

// hasVethPeer reports whether the device name in a namespace is the other end of the veth with the given index.
func hasVethPeer(namespace, name string, index int) bool {
	var ok bool
	err := netns.In(namespace, func() error {
		link, err := netlink.LinkByName(name)
		ok = err == nil && link.Type() == "veth" && link.Attrs().ParentIndex == index
		return nil
	})
	return err == nil && ok
}

// createVeth creates a veth pair with one end in the calling thread's namespace, and the peer in the named namespace.
func createVeth(l plan.Link, namespace string) error {
	ns, err := netns.Open(namespace)
	if err != nil {
		return err
	}
	defer ns.Close()
	return netlink.LinkAdd(&netlink.Veth{
		LinkAttrs:        netlink.LinkAttrs{Name: l.Name, HardwareAddr: l.MAC, MTU: l.MTU, TxQLen: -1},
		PeerName:         l.Peer,
		PeerHardwareAddr: l.PeerMAC,
		PeerNamespace:    netlink.NsFd(ns.Fd()),
	})
}

// removeHostLinks deletes Mica's veths and taps in the host's namespace that the plan does not contain. It keeps all
// taps while d.Keep lists a VPC that must stay unchanged, because they may belong to that VPC.
func (k *Kernel) removeHostLinks(d plan.Desired) []error {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return []error{err}
	}

	wanted := map[string]bool{}
	for _, l := range d.Host.Links {
		wanted[l.Name] = true
	}
	for _, name := range d.Host.KeepLinks {
		wanted[name] = true
	}
	for _, n := range d.Namespaces {
		for _, p := range n.Ports {
			wanted[p.Name] = true
		}
	}

	veth := regexp.MustCompile(`^` + regexp.QuoteMeta(k.gatewayPattern()) + `[0-9a-f]{9}$`)
	var errs []error
	for _, l := range links {
		name := l.Attrs().Name
		if wanted[name] || (!veth.MatchString(name) && (len(d.Keep) > 0 || !k.isTapName(name))) {
			continue
		}
		errs = append(errs, k.runStep("delete link "+name, func() error { return netlink.LinkDel(l) }))
	}

	if len(d.Host.Routes) == 0 {
		errs = append(errs, k.applyUnreachable(nil))
	}
	return errs
}
