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

// applyHostFilters writes the host's sysctls, Mica's chains in the host's iptables, and the jumps: the rules in the
// built-in chains that send packets through Mica's chains. It changes no other rules, because the machine's
// administrator, Docker or firewalld may have written them.
func (k *Kernel) applyHostFilters(ctx context.Context, r plan.HostNamespace) error {
	var plain []plan.Sysctl
	for _, s := range r.Sysctls {
		// Skip the sysctls of Mica's own devices, which applyVeth sets after it creates them.
		if !strings.Contains(s.Path, "/conf/"+r.LinkPattern) {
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
	if len(names) == 0 && jumps.isEmpty() {
		s.ip, s.jumps, s.generation, s.valid = r.Tables, r.Jumps, gen, genErr == nil
		return nil
	}

	if err := k.writeHostFilters(ctx, input, names, jumps); err != nil {
		return err
	}
	if read, err = k.verify(ctx, s, "", r.Tables, nil); err != nil {
		return err
	}

	// Trust the cache only if the jumps are now right. Another program may have inserted a rule before them meanwhile;
	// the next Apply then reads the tables again.
	s.ip, s.jumps, s.valid = r.Tables, r.Jumps, diffJumps(r, read).isEmpty()
	return nil
}

// writeHostFilters changes the host's jumps and chains in the order that iptables requires: a chain must exist before a
// jump to it is added, and can be deleted only after its last jump. input and names are the results of
// hostRestoreInput.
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

		diff, what := s.diff("iptables", want, have.withOnlyChains(func(chain string) bool { return isMicaChain(r, chain) }))
		moves, moved := jumps.moveCommands(table)
		if len(what)+len(moved) == 0 {
			continue
		}
		fmt.Fprintf(&input, "*%s\n%s%sCOMMIT\n", table, diff, moves)
		names = append(append(names, what...), moved...)
	}
	return input.String(), names
}

// withOnlyChains returns a view of the table with only the chains for which keep returns true.
func (t *savedTable) withOnlyChains(keep func(string) bool) *savedTable {
	if t == nil {
		return nil
	}
	out := &savedTable{policy: t.policy, rules: t.rules}
	for _, c := range t.order {
		if keep(c) {
			out.order = append(out.order, c)
		}
	}
	return out
}

// isMicaChain reports whether a chain belongs to this Mica installation. It checks the whole name, not only the prefix,
// because the prefix of another installation on this host may begin with the same text.
func isMicaChain(r plan.HostNamespace, chain string) bool {
	name, ok := strings.CutPrefix(chain, r.ChainPrefix)
	return ok && (name == "TUNNELS" || name == "MEMBERS" || name == "SOURCES" || slices.Contains(hostChains, name))
}

// unreachableMetric returns the metric (priority) of the "unreachable" routes that applyUnreachable writes. It is a
// hash of this installation's name prefix, and so tells those routes apart from anyone else's.
func (k *Kernel) unreachableMetric() int {
	return 1<<24 | int(crc32.ChecksumIEEE([]byte(k.cfg.Prefix))&0xffff)
}

// applyHostLinks configures the host's ends of the links to the VPCs: IPv6, routes and neighbour (ARP) entries. It also
// adds the proxy ARP entries, with which the host answers ARP requests for the guests' public addresses.
func (k *Kernel) applyHostLinks(ctx context.Context, r plan.HostNamespace) error {
	err := k.applyHostIPv6(ctx, r)
	if err != nil {
		err, r = fmt.Errorf("the host's IPv6: %w", err), withoutDisabledIPv6(r)
	}

	// Undo obsolete sysctls last. An older release answered ARP through the sysctl proxy_arp, which must stay on until
	// the proxy ARP entries replace it.
	return errors.Join(err, k.applyHostRoutes(r), k.applyProxyARP(r), k.undoUnplannedSysctls(r))
}

// applyHostRoutes writes the host's routes and neighbour entries for the links to the VPCs, and its unreachable routes.
func (k *Kernel) applyHostRoutes(r plan.HostNamespace) error {
	for _, l := range r.Links {
		link, err := netlink.LinkByName(l.Name)
		if err != nil && l.LeadsToVPNServer() {
			continue // the link to a VPN server does not exist yet; connectVPNToHost creates it later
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

// applyUnreachable writes the host's "unreachable" routes. They reject packets for those of the cloud's public
// addresses that are not in use. Such packets would otherwise follow the default route back out.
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
		if route.Priority != k.unreachableMetric() || route.Dst == nil {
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
			return netlink.RouteAdd(&netlink.Route{Dst: ipnet(r.To), Type: unix.RTN_UNREACHABLE, Priority: k.unreachableMetric()})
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
		// The other end is missing from the namespace, or another kind of device has this name. Create the pair again.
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
	// A new link starts without IPv6; applyHostIPv6 enables it once the host's IPv6 firewall rules exist.
	if link.Attrs().Flags&net.FlagUp == 0 {
		own = append(own, disableIPv6Sysctl(l.Name))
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

// createVeth creates a veth pair with one end in the calling thread's namespace, and the other end in the named
// namespace.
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

// removeHostLinks deletes Mica's veths and taps (the host's ends of guests' network cards) in the host's namespace that
// the plan does not contain. It keeps all taps while d.Keep lists a VPC that must stay unchanged, because any tap may
// belong to that VPC.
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

	veth := regexp.MustCompile(`^` + regexp.QuoteMeta(k.hostVethPrefix()) + `[0-9a-f]{9}$`)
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
