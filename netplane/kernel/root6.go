package kernel

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// hostIPv6File returns the path of the file that lists the IPv6 proxy entries that Mica may have added. Such an entry
// makes the host answer neighbour solicitations (IPv6's ARP requests) for a guest's address. The file is needed because
// the kernel does not record who added an entry.
//
// The file is created before Mica first changes the host's IPv6 settings, and deleted after Mica's firewall rules and
// proxy entries are gone. Without the file, there is nothing to clean up.
func (k *Kernel) hostIPv6File() string {
	return filepath.Join(k.cfg.StateDir, "ipv6-"+k.cfg.Prefix+".json")
}

// applyHostIPv6 makes the IPv6 firewall rules, sysctls and proxy entries of the host's own namespace match the plan.
// IPv6 is enabled on a link to a VPC only while the firewall rules for that link exist, so no packet passes unfiltered.
func (k *Kernel) applyHostIPv6(ctx context.Context, r plan.HostNamespace) error {
	var ours, want []ndpProxy
	text, err := os.ReadFile(k.hostIPv6File())
	used, wanted := !errors.Is(err, os.ErrNotExist), len(r.IPv6.Links) > 0
	if !used && !wanted {
		return nil
	}

	if err == nil {
		err = json.Unmarshal(text, &ours)
	}
	if used && err != nil {
		return err
	}

	for _, a := range r.IPv6.ProxyAddresses {
		want = append(want, ndpProxy{r.IPv6.ProxyLink, a})
	}
	// Record the new entries before adding them, so that a crash cannot leave an entry that Mica would never delete.
	if changed := !slices.Equal(ours, want); changed || !used {
		if err := k.saveProxies(slices.Concat(ours, want)); err != nil {
			return err
		}
	}

	if err := k.disableVPCLinks6(r); err != nil {
		return err
	}
	if err := k.applyHostFilters6(ctx, r); err != nil {
		return err
	}
	if err := k.enableVPCLinks6(r.IPv6); err != nil {
		return err
	}

	switch err := k.applyProxies(ours, want); {
	case err != nil:
		return err
	case !wanted:
		return os.Remove(k.hostIPv6File())
	case !slices.Equal(ours, want):
		return k.saveProxies(want)
	}
	return nil
}

// saveProxies writes the proxy entries to hostIPv6File, without duplicates.
func (k *Kernel) saveProxies(list []ndpProxy) error {
	seen := map[ndpProxy]bool{}
	text, err := json.Marshal(slices.DeleteFunc(slices.Clone(list), func(p ndpProxy) bool {
		again := seen[p]
		seen[p] = true
		return again
	}))
	if err != nil {
		return err
	}
	return k.writeStateFile(k.hostIPv6File(), text)
}

// disableVPCLinks6 disables IPv6 on each of the host's links to VPCs that r.IPv6.Links does not list. That includes
// links that are about to be deleted.
func (k *Kernel) disableVPCLinks6(r plan.HostNamespace) error {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return fmt.Errorf("list the links: %w", err)
	}
	var off []plan.Sysctl
	for _, l := range links {
		if name := l.Attrs().Name; l.Type() == "veth" && strings.HasPrefix(name, r.LinkPattern) && !slices.Contains(r.IPv6.Links, name) {
			off = append(off, disableIPv6Sysctl(name))
		}
	}
	return k.applySysctls(off, "")
}

// enableVPCLinks6 enables IPv6 forwarding on the host, and IPv6 on the planned links to VPCs.
func (k *Kernel) enableVPCLinks6(x plan.HostIPv6) error {
	if len(x.Links) == 0 {
		return nil
	}
	if err := k.forwardIPv6(x.ProxyLink); err != nil {
		return err
	}
	for _, l := range x.Links {
		if err := k.applySysctls(gatewaySysctls6(l), ""); err != nil {
			return err
		}
	}
	return nil
}

// applyHostFilters6 writes Mica's chains in the host's ip6tables, and the rules that jump to them from the built-in
// chains, in one transaction. It leaves the rules of other software unchanged.
func (k *Kernel) applyHostFilters6(ctx context.Context, r plan.HostNamespace) error {
	const program, table = "ip6tables", "filter"
	r.Tables, r.Jumps = r.IPv6.Tables, r.IPv6.Jumps
	s := k.tableCache("/" + program) // the slash keeps this cache key apart from the names of namespaces
	if k.cacheIsCurrent(s) && sameTables(s.ip, r.Tables) {
		return nil
	}

	s.valid = false
	defer func(before int) { k.counts.HostExecs += k.counts.Execs - before }(k.counts.Execs)
	gen, genErr := nftGeneration()
	text, err := k.runCommand(ctx, "", program+"-save")
	if err != nil {
		return err
	}

	want, read := plan.Table{Name: table}, parseSave(text)
	if len(r.Tables) > 0 {
		want = r.Tables[0]
	}
	chains, names := s.diff(program, want, read[table].withOnlyChains(func(chain string) bool { return isMicaChain(r, chain) }))
	jumps := diffJumps(r, read)
	if len(names) == 0 && jumps.isEmpty() {
		s.ip, s.generation, s.valid = r.Tables, gen, genErr == nil
		return nil
	}

	var input strings.Builder
	fmt.Fprintf(&input, "*%s\n", table)
	for _, j := range jumps.obsolete {
		fmt.Fprintf(&input, "-D %s -j %s\n", j.Chain, j.To)
	}
	moves, moved := jumps.moveCommands(table)
	input.WriteString(chains + moves)
	for _, j := range jumps.missing {
		fmt.Fprintf(&input, "-I %s 1 -j %s\n", j.Chain, j.To)
		moved = append(moved, jumpName(j))
	}
	input.WriteString("COMMIT\n")

	err = k.runStep(program+"-restore "+strings.Join(append(names, moved...), ", "), func() error {
		_, err := k.runCommand(ctx, input.String(), program+"-restore", k.restoreArgs()...)
		return err
	})
	if err == nil {
		// The cache stays invalid, so the next Apply reads the rules again. It then notices if another program has put
		// a rule before one of Mica's jumps.
		_, err = k.verify(ctx, s, "", r.Tables, nil)
	}
	return err
}

// withoutDisabledIPv6 removes from the plan the IPv6 routes and neighbours of links on which IPv6 could not be enabled,
// so that IPv4 still works on those links.
func withoutDisabledIPv6(r plan.HostNamespace) plan.HostNamespace {
	open := map[string]bool{}
	for _, l := range r.IPv6.Links {
		open[l] = readSysctl(disableIPv6Sysctl(l).Path) == "0"
	}
	r.Routes = filterSlice(r.Routes, func(x plan.Route) bool { return x.To.Addr().Is4() || open[x.Link] })
	r.Neighbours = filterSlice(r.Neighbours, func(x plan.Neighbour) bool { return x.IP.Is4() || open[x.Link] })
	return r
}
