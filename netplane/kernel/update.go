package kernel

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"reflect"
	"slices"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// Update makes the kernel's network state match the plan d. Unlike Apply, which reads and checks everything, it writes
// only the differences from the previous plan. It assumes that the objects of the previous plan still exist, so its
// cost depends on the size of the change. If a step finds an unexpected state, Update checks that whole VPC. Other
// changes by outside programs remain until the next Apply.
//
// Update does not close the connections that are no longer allowed. Call EndRevoked for that.
func (k *Kernel) Update(ctx context.Context, d plan.Desired) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.mergeDeltas()
	before, settled := k.desired, k.inSync
	done, err := k.beginApply(d)
	if err != nil {
		return err
	}
	defer done()

	// After a failure the kernel's state is unknown, so everything must be checked.
	if !settled {
		return errors.Join(k.applyAll(ctx, d), k.rejectedRulesError())
	}

	rest := []error{k.applyHostFilters(ctx, d.Host)}
	if rest[0] != nil {
		return rest[0]
	}

	whole, errs := k.updateNamespaces(ctx, before.Host, d)
	if whole || !sameHostSetup(before.Host, d.Host) {
		rest = append(rest, k.applyHostLinks(ctx, d.Host))
	} else {
		rest = append(rest, k.amendHostRoutes(before.Host, d.Host))
	}

	if whole || !reflect.DeepEqual(before.Peers, d.Peers) || !reflect.DeepEqual(before.Services, d.Services) {
		rest = append(rest, k.applyPeerings(d))
		rest = append(rest, k.applyServiceNamespaces(ctx, d))
	}
	if whole || !reflect.DeepEqual(before.Boxes, d.Boxes) {
		rest = append(rest, k.applyBoxes(ctx, d))
	}

	rest = append(rest, k.removeHostTaps(before, d))
	if !slices.Equal(objectNames(before), objectNames(d)) {
		rest = append(rest, k.removeOrphans(d))
	}

	err = errors.Join(rest...)
	k.inSync = err == nil
	return errors.Join(errs, err, k.rejectedRulesError())
}

// updateNamespaces updates the namespace of each VPC, incrementally if possible. It reports whether any namespace
// needed a full check.
func (k *Kernel) updateNamespaces(ctx context.Context, before plan.HostNamespace, d plan.Desired) (fullCheck bool, err error) {
	var errs []error
	for _, n := range d.Namespaces {
		was, known := k.applied[n.VPCID]
		if known && canAmendVPC(was, n) && sameVeth(before, d.Host, n.Name) {
			err := k.amendVPC(ctx, was, n)
			if err == nil {
				continue
			}
			k.log.Info("a VPC's network changed unexpectedly; running a full resync", "vpc_id", n.VPCID, "why", err)
		}

		fullCheck = true
		if err := k.applyNamespace(ctx, d, n); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", n.Name, err))
		}
	}
	return fullCheck, errors.Join(errs...)
}

// objectNames returns the names of the namespaces, and of the host's devices, that the plan wants to exist. The guests'
// tap devices are not included. If the list changes, removeOrphans may have something to delete.
func objectNames(d plan.Desired) []string {
	names := slices.Concat(d.Keep, d.Host.KeepLinks, d.MirrorNamespaces(), d.BoxNamespaceNames())
	for _, n := range d.Namespaces {
		names = append(names, n.Name)
	}
	for _, b := range d.Services {
		names = append(names, b.Name)
	}
	for _, l := range d.Host.Links {
		names = append(names, l.Name)
	}
	return names
}

// sameHostSetup reports whether two plans for the host's namespace are equal, ignoring the parts that Update handles
// separately: firewall rules, routes through devices, and the list of devices to leave unchanged (KeepLinks).
func sameHostSetup(a, b plan.HostNamespace) bool {
	lasting := func(r plan.HostNamespace) plan.HostNamespace {
		r.Tables, r.Jumps, r.KeepLinks = nil, nil, nil
		r.Routes = filterSlice(r.Routes, func(r plan.Route) bool { return r.Unreachable })
		return r
	}
	return reflect.DeepEqual(lasting(a), lasting(b))
}

// filterSlice returns a new slice with the values that keep accepts, or nil if there are none.
func filterSlice[T any](list []T, keep func(T) bool) (out []T) {
	for _, v := range list {
		if keep(v) {
			out = append(out, v)
		}
	}
	return out
}

// sameVeth reports whether both plans have the same veth pair (virtual cable) between the host and a namespace.
func sameVeth(a, b plan.HostNamespace, namespace string) bool {
	of := func(r plan.HostNamespace) (l plan.Link) {
		if i := slices.IndexFunc(r.Links, func(l plan.Link) bool { return l.PeerIn == namespace }); i >= 0 {
			l = r.Links[i]
		}
		return l
	}
	return reflect.DeepEqual(of(a), of(b))
}

// canAmendVPC reports whether two plans of a VPC differ only in ways that amendVPC supports: ipset members, firewall
// rules, neighbour (ARP) entries, routes, and added or removed ports. A port is a guest's network device on a subnet's
// bridge.
func canAmendVPC(was, n plan.Namespace) bool {
	return reflect.DeepEqual(fixedPart(was), fixedPart(n)) && sameSetTypes(was, n) && commonPortsUnchanged(was, n)
}

// fixedPart returns a plan without the parts that amendVPC can change. Any field that is later added to plan.Namespace
// stays in the result, so a change of that field safely causes a full check.
func fixedPart(n plan.Namespace) plan.Namespace {
	n.Sets, n.Tables, n.BridgeTables, n.Ports, n.Routes, n.VPC = nil, nil, nil, nil, nil, plan.VPC{}
	n.Guard6 = nil // amendVPC updates these IPv6 rules; it cannot change their list of bridges, but then Addresses differs too
	// amendVPC cannot add or remove a link to the host or to a peered VPC. The plan shows such a link only by its
	// neighbour entries, so keep those entries.
	n.Neighbours = filterSlice(n.Neighbours, func(nb plan.Neighbour) bool {
		return nb.Link == plan.GatewayLink || peeringLinkName.MatchString(nb.Link)
	})
	n.Tunnels = slices.Clone(n.Tunnels)
	for i := range n.Tunnels {
		n.Tunnels[i].Entries = nil
	}
	return n
}

// sameSetTypes reports whether the ipsets that are in both plans have kept their type and address range.
func sameSetTypes(was, n plan.Namespace) bool {
	kinds := map[string]plan.Set{}
	for _, s := range was.Sets {
		kinds[s.Name] = s
	}
	return !slices.ContainsFunc(n.Sets, func(s plan.Set) bool {
		old, there := kinds[s.Name]
		return there && (old.Type != s.Type || old.Range != s.Range)
	})
}

// commonPortsUnchanged reports whether the guests' bridge ports that are in both plans are the same in both.
func commonPortsUnchanged(was, n plan.Namespace) bool {
	gone, added := diffLists(was.Ports, n.Ports, samePort, portName)
	for _, p := range added {
		if slices.ContainsFunc(gone, func(o plan.Port) bool { return o.Name == p.Name }) {
			return false
		}
	}
	return true
}

func samePort(a, b plan.Port) bool { return reflect.DeepEqual(a, b) }

func portName(p plan.Port) string { return p.Name }

// sameNeighbour compares field by field, because reflect.DeepEqual is too slow for thousands of entries.
func sameNeighbour(a, b plan.Neighbour) bool {
	return a.Link == b.Link && a.IP == b.IP && bytes.Equal(a.MAC, b.MAC)
}

// sameFDBEntry reports whether two forwarding entries of a tunnel send the same MAC to the same host and UDP port.
func sameFDBEntry(a, b plan.FDBEntry) bool {
	return a.Host == b.Host && a.Port == b.Port && bytes.Equal(a.MAC, b.MAC)
}

// diffLists returns the elements that are only in was, and those that are only in want. An element that changed but
// kept its key is in both results. The function is fastest if both lists have the same order.
func diffLists[T any, K comparable](was, want []T, same func(a, b T) bool, key func(T) K) (gone, added []T) {
	// Skip the common beginning and end, so that only the rest needs a map.
	for len(was) > 0 && len(want) > 0 && same(was[0], want[0]) {
		was, want = was[1:], want[1:]
	}
	for len(was) > 0 && len(want) > 0 && same(was[len(was)-1], want[len(want)-1]) {
		was, want = was[:len(was)-1], want[:len(want)-1]
	}

	have := make(map[K]T, len(was))
	for _, v := range was {
		have[key(v)] = v
	}
	for _, v := range want {
		if old, there := have[key(v)]; there && same(old, v) {
			delete(have, key(v))
		} else {
			added = append(added, v)
		}
	}

	for _, v := range was {
		if _, left := have[key(v)]; left {
			gone = append(gone, v)
		}
	}
	return gone, added
}

// amendVPC applies the differences between the old plan of a VPC (was) and the new plan n. If that may have revoked
// access, it schedules a check of the open connections.
func (k *Kernel) amendVPC(ctx context.Context, was, n plan.Namespace) error {
	delete(k.applied, n.VPCID) // if a step fails, the missing entry makes the next Update check the whole VPC
	return netns.In(n.Name, func() error {
		ruled, dropped, err := k.amendObjects(ctx, was, n)
		if err != nil {
			return err
		}
		if ruled || dropped {
			k.scheduleRevocation(n.VPCID, nil)
		}
		k.markApplied(n)
		return nil
	})
}

// amendObjects applies the differences between two plans of a VPC to the ipsets, firewall rules, devices, neighbour
// entries and routes of the calling thread's namespace. Set members are added before the rules and devices that use
// them, and are removed last. The results report whether rules or routes changed, and whether any set lost a member.
func (k *Kernel) amendObjects(ctx context.Context, was, n plan.Namespace) (rulesChanged, membersRemoved bool, err error) {
	if err := k.addMembers(was, n); err != nil {
		return false, false, err
	}
	if err := k.amendGuard6(was, n); err != nil {
		return false, false, err
	}
	rulesChanged, err = k.applyTables(ctx, n.Name, n.Tables, n.BridgeTables)
	if err != nil {
		return false, false, err
	}

	links := linkCache{}
	if err := k.amendPorts(was, n); err != nil {
		return false, false, err
	}
	if err := k.amendNeighbours(links, was, n); err != nil {
		return false, false, err
	}
	if err := k.amendRoutes(was.Routes, n.Routes, n.Name); err != nil {
		return false, false, err
	}
	for i, t := range n.Tunnels {
		if err := k.amendTunnel(links, was.Tunnels[i], t, n.Name); err != nil {
			return false, false, err
		}
	}

	membersRemoved, err = k.dropMembers(was, n)
	return rulesChanged || !slices.Equal(was.Routes, n.Routes), membersRemoved, err
}

// linkCache caches the devices of one namespace by name.
type linkCache map[string]netlink.Link

// get returns the device with that name, and asks the kernel only the first time.
func (l linkCache) get(name string) (netlink.Link, error) {
	if link := l[name]; link != nil {
		return link, nil
	}
	link, err := netlink.LinkByName(name)
	if err != nil {
		return nil, fmt.Errorf("link %s: %w", name, err)
	}
	l[name] = link
	return link, nil
}

// amendPorts deletes the devices of the guests' bridge ports that have left the plan. A new port needs no work here,
// because MoveTap later moves its device into the namespace.
func (k *Kernel) amendPorts(was, n plan.Namespace) error {
	gone, added := diffLists(was.Ports, n.Ports, samePort, portName)
	for _, p := range added {
		if _, err := netlink.LinkByName(p.Name); err == nil {
			return fmt.Errorf("link %s unexpectedly exists already", p.Name)
		}
	}

	for _, p := range gone {
		names := []string{p.Name, plan.SendLimiterName(p.Shaper), plan.ReceiveLimiterName(p.Shaper)}
		// Keep the devices that limit the guest's bandwidth if another of its ports still uses them.
		if slices.ContainsFunc(n.Ports, func(o plan.Port) bool { return o.Shaper == p.Shaper }) {
			names = names[:1]
		}

		for _, name := range names {
			link, err := netlink.LinkByName(name)
			if errors.As(err, &netlink.LinkNotFoundError{}) {
				continue
			}
			if err != nil {
				return fmt.Errorf("find the link %s: %w", name, err)
			}
			if err := k.removeLink(link, n.Name); err != nil {
				return err
			}
		}
	}
	return nil
}

// removeHostTaps deletes the tap devices (the host's ends of guests' network cards) that have left the plan while they
// were still in the host's namespace. A tap is created there, and stays until MoveTap moves it to its VPC.
func (k *Kernel) removeHostTaps(before, d plan.Desired) error {
	if len(d.Keep) > 0 {
		return nil // the tap may now belong to a VPC whose configuration is invalid, and such a VPC must be left unchanged
	}

	for _, n := range d.Namespaces {
		i := slices.IndexFunc(before.Namespaces, func(b plan.Namespace) bool { return b.Name == n.Name })
		if i < 0 {
			continue
		}

		gone, _ := diffLists(before.Namespaces[i].Ports, n.Ports, samePort, portName)
		for _, p := range gone {
			if slices.Contains(d.Host.KeepLinks, p.Name) || slices.ContainsFunc(n.Ports, func(o plan.Port) bool { return o.Name == p.Name }) {
				continue
			}

			link, err := netlink.LinkByName(p.Name)
			if errors.As(err, &netlink.LinkNotFoundError{}) {
				continue
			}
			if err != nil {
				return fmt.Errorf("find the link %s: %w", p.Name, err)
			}
			if err := k.runStep("delete link "+p.Name, func() error { return netlink.LinkDel(link) }); err != nil {
				return err
			}
		}
	}
	return nil
}

// amendNeighbours applies the changes to the permanent neighbour entries, which map IP addresses to MAC addresses.
func (k *Kernel) amendNeighbours(links linkCache, was, n plan.Namespace) error {
	type place struct { // identifies a neighbour entry, whatever its MAC
		link string
		ip   netip.Addr
	}
	at := func(nb plan.Neighbour) place { return place{nb.Link, nb.IP} }
	gone, added := diffLists(was.Neighbours, n.Neighbours, sameNeighbour, at)

	held := map[place]bool{}
	for _, nb := range added {
		held[at(nb)] = true
		link, err := links.get(nb.Link)
		if err != nil {
			return err
		}
		if err := k.setNeighbour(link, nb, n.Name); err != nil {
			return err
		}
	}

	for _, nb := range gone {
		if held[at(nb)] {
			continue
		}
		link, err := links.get(nb.Link)
		if err != nil {
			return err
		}
		if err := k.deleteNeighbour(link, nb.IP, n.Name); err != nil {
			return err
		}
	}
	return nil
}

// amendRoutes applies the changes to the routes of the calling thread's namespace. namespace is its name, or "" for the
// host.
func (k *Kernel) amendRoutes(was, want []plan.Route, namespace string) error {
	type place struct { // identifies a route, whatever its next hop
		to    netip.Prefix
		table int
	}
	at := func(r plan.Route) place { return place{r.To, r.Table} }
	links := linkCache{}
	of := func(r plan.Route) (*netlink.Route, error) {
		if r.Blackhole || r.Throw {
			return kernelRoute(r, nil), nil
		}
		link, err := links.get(r.Link)
		if err != nil {
			return nil, err
		}
		return kernelRoute(r, link), nil
	}

	gone, added := diffLists(was, want, func(a, b plan.Route) bool { return a == b }, at)
	held := map[place]bool{}
	for _, r := range added {
		held[at(r)] = true
		route, err := of(r)
		if err != nil {
			return err
		}
		if err := k.setRoute(r, route, namespace); err != nil {
			return err
		}
	}

	for _, r := range gone {
		if held[at(r)] {
			continue
		}
		route, err := of(r)
		if err != nil {
			return err
		}
		if err := k.runStep("delete route "+r.String()+in(namespace), func() error { return netlink.RouteDel(route) }); err != nil {
			return err
		}
	}
	return nil
}

// amendTunnel updates the forwarding entries of a VXLAN device for MAC addresses that were added on other hosts, moved
// between hosts, or were removed.
func (k *Kernel) amendTunnel(links linkCache, was, t plan.Tunnel, namespace string) error {
	mac := func(f plan.FDBEntry) string { return string(f.MAC) }
	gone, added := diffLists(was.Entries, t.Entries, sameFDBEntry, mac)
	if len(gone)+len(added) == 0 {
		return nil
	}

	link, err := links.get(t.Name)
	if err != nil {
		return err
	}
	index := link.Attrs().Index

	// moved starts with the MACs in gone. A MAC that is also in added has moved to another host: only its tunnel entry
	// changes, and it leaves the map. The MACs that remain in the map have been removed, so their entries are deleted.
	moved := map[string]bool{}
	for _, f := range gone {
		moved[mac(f)] = true
	}
	for _, f := range added {
		if err := k.setFDBEntry(index, t.Name, f, namespace); err != nil {
			return err
		}
		if moved[mac(f)] {
			delete(moved, mac(f))
			continue
		}
		if err := k.addStaticFDB(index, t.Name, f.MAC, namespace); err != nil {
			return err
		}
	}

	for _, f := range gone {
		if !moved[mac(f)] {
			continue
		}
		if err := k.deleteFDBEntry(index, t.Name, f, namespace); err != nil {
			return err
		}
	}
	return nil
}
