package assigned

import (
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/proto/agentpb"
)

// A change to the network usually affects a few interfaces, but a VPC may have thousands. The set therefore tracks
// which interfaces have changed since the network was last configured, and which other interfaces are related to them.
// That subset, before and after the change, is enough to plan the change.

// deltaTracker records which network interfaces have changed since the last call of NextView. The first call creates
// it.
type deltaTracker struct {
	items       map[string]*agentpb.Item   // all assignments except interfaces, by key, as NextView last returned them
	changedFrom map[string]*agentpb.Item   // the previous item of each changed interface, by key; nil for a new interface
	byAddress   map[string][]string        // the keys of interfaces, by "VPC ID/IP or MAC address"
	byCategory  map[string]map[string]bool // the keys of the interfaces in each category, such as a VPC or a host
}

// addressesOf returns the IP and MAC addresses in an interface's item, each prefixed with the VPC's ID.
func addressesOf(item *agentpb.Item) (out []string) {
	if r := item.GetRemote(); r != nil {
		out = append(out, r.VpcId+"/"+r.PrivateIp, r.VpcId+"/"+r.Mac)
		for _, a := range slices.Concat(r.Secondary, r.Ipv6Addresses, r.Ipv6Prefixes) {
			out = append(out, r.VpcId+"/"+a)
		}
	}
	if n := item.GetNeighbour(); n != nil {
		for _, a := range slices.Concat(n.Addresses, n.Ipv6Addresses, n.Ipv6Prefixes) {
			out = append(out, n.VpcId+"/"+a)
		}
	}
	return out
}

// localAddressesOf is like addressesOf, for an interface on this host.
func localAddressesOf(n *agentpb.Interface) []string {
	out := []string{n.VpcId + "/" + n.PrivateIp, n.VpcId + "/" + n.Mac}
	for _, a := range n.Secondary {
		out = append(out, n.VpcId+"/"+a.PrivateIp)
	}
	for _, a := range slices.Concat(n.Ipv6Addresses, n.Ipv6Prefixes) {
		out = append(out, n.VpcId+"/"+a)
	}
	return out
}

// categoriesOf returns the categories to which an interface on another host belongs: the interfaces of its VPC, those
// of its host, and possibly the routers of its subnet and the NAT gateways of its VPC. Some network settings on this
// host exist only while a category has at least one member.
func categoriesOf(item *agentpb.Item) []string {
	r := item.GetRemote()
	if r == nil {
		return nil
	}

	out := []string{r.VpcId, r.Host + ":" + strconv.Itoa(int(r.Port))}
	if r.Router {
		out = append(out, routersOf(r.SubnetId))
	}
	if r.Nat {
		out = append(out, natGatewaysOf(r.VpcId))
	}
	return out
}

// routersOf returns the name of the category of the interfaces that route packets for a subnet.
func routersOf(subnet string) string { return "routers of " + subnet }

// natGatewaysOf returns the name of the category of the interfaces of a VPC's NAT gateways.
func natGatewaysOf(vpc string) string { return "NAT gateways of " + vpc }

// add adds an interface to byAddress and byCategory.
func (s *deltaTracker) add(key string, item *agentpb.Item) {
	for _, c := range addressesOf(item) {
		s.byAddress[c] = append(s.byAddress[c], key)
	}
	for _, c := range categoriesOf(item) {
		if s.byCategory[c] == nil {
			s.byCategory[c] = map[string]bool{}
		}
		s.byCategory[c][key] = true
	}
}

// remove removes an interface from byAddress and byCategory.
func (s *deltaTracker) remove(key string, item *agentpb.Item) {
	for _, c := range addressesOf(item) {
		var left []string
		for _, k := range s.byAddress[c] {
			if k != key {
				left = append(left, k)
			}
		}
		s.byAddress[c] = left
		if left == nil {
			delete(s.byAddress, c)
		}
	}
	for _, c := range categoriesOf(item) {
		delete(s.byCategory[c], key)
		if len(s.byCategory[c]) == 0 {
			delete(s.byCategory, c)
		}
	}
}

// record notes that an interface's item has changed from was to is. Either may be nil.
func (s *deltaTracker) record(key string, was, is *agentpb.Item) {
	if s == nil {
		return
	}
	if _, noted := s.changedFrom[key]; !noted {
		s.changedFrom[key] = was
	}
	s.remove(key, was)
	s.add(key, is)
}

// View is a snapshot of the assignments from which the host's network is configured.
type View struct {
	// Before and After are the assignments as of the previous view and now, but with only the interfaces that the
	// changes affect. Both are nil if an incremental update is not possible.
	//
	// All is the current assignments with every interface. It is set only if the caller asked for it, or if After is
	// nil.
	Before, After, All *Set
	Rev                uint64 // increases with every change to the assignments
	Index              *Index // the index of this host's guests
}

// Current returns the current assignments: All if the view has it, and otherwise After.
func (v View) Current() *Set {
	if v.All != nil {
		return v.All
	}
	return v.After
}

// NextView returns a view with the changes since the previous view. The view includes all interfaces if whole is true,
// or if an incremental update is impossible or too large. The next view builds on this one, so a caller that fails to
// apply it must call ResetDelta.
func (a *Set) NextView(whole bool) View {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.index == nil {
		a.index = newIndex(a.items)
	}

	v := View{Rev: a.rev, Index: a.index}
	if s := a.tracker; s != nil && (len(s.changedFrom) < 1000 || len(s.changedFrom) < len(a.nics)/4) {
		v.Before, v.After = a.delta(s)
	}
	if whole || v.After == nil {
		v.All = &Set{items: a.items, nics: maps.Clone(a.nics)}
		a.nicsRead.Add(int64(len(a.nics)))
	}

	if a.tracker == nil {
		a.tracker = &deltaTracker{byAddress: map[string][]string{}, byCategory: map[string]map[string]bool{}}
		for key, item := range a.nics {
			a.tracker.add(key, item)
		}
	}
	a.tracker.items, a.tracker.changedFrom = a.items, map[string]*agentpb.Item{}

	return v
}

// ResetDelta makes the next view a complete view instead of an incremental one.
func (a *Set) ResetDelta() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.tracker = nil
}

// delta returns the interfaces that are affected by the changes, before and after them. The caller holds mu.
func (a *Set) delta(s *deltaTracker) (was, is *Set) {
	was, is = &Set{items: s.items, nics: map[string]*agentpb.Item{}}, &Set{items: a.items, nics: map[string]*agentpb.Item{}}
	keys := a.affected(s)
	a.nicsRead.Add(int64(len(keys)))

	for key := range keys {
		now := a.nics[key]
		old, changed := s.changedFrom[key]
		if !changed {
			old = now
		}
		if old != nil {
			was.nics[key] = old
		}
		if now != nil {
			is.nics[key] = now
		}
	}
	return was, is
}

// affected returns the keys of the interfaces that an incremental update must consider. Those are the changed
// interfaces, this host's interfaces, the targets of routes, and any interface that shares an address with one of them.
// It adds one unchanged interface of each category (such as a VPC or a host), because the category would otherwise seem
// to gain its first member or lose its last.
func (a *Set) affected(s *deltaTracker) map[string]bool {
	// covered says, for each relevant category, whether keys has an unchanged interface of it. next has the keys whose
	// related interfaces are still to be added.
	keys, covered, next := map[string]bool{}, map[string]bool{}, []string(nil)
	take := func(key string) {
		if !keys[key] {
			keys[key], next = true, append(next, key)
		}
	}
	claimed := func(claims []string) {
		for _, c := range claims {
			for _, key := range s.byAddress[c] {
				take(key)
			}
		}
	}

	// Start with the changed interfaces, the local interfaces and the targets of routes.
	for key := range s.changedFrom {
		take(key)
	}
	for _, set := range []map[string]*agentpb.Item{s.items, a.items} {
		for _, item := range set {
			here := item.GetBoot().GetInterfaces()
			if n := item.GetNat().GetInterface(); n != nil {
				here = []*agentpb.Interface{n}
			}
			for _, n := range here {
				take("nic/" + n.Id)
				take("remote/" + n.Id)
				claimed(localAddressesOf(n))
			}
			if v := item.GetVpc(); v != nil {
				covered[v.Id], covered[natGatewaysOf(v.Id)] = false, false
				for _, subnet := range v.AllSubnets() {
					covered[routersOf(subnet.Id)] = false
					for _, r := range slices.Concat(subnet.Routes, subnet.Ipv6Routes) {
						take("remote/" + r.Target)
					}
				}
			}
		}
	}

	// Add related interfaces until there are no more.
	for len(next) > 0 {
		for len(next) > 0 {
			key := next[len(next)-1]
			next = next[:len(next)-1]
			old, changed := s.changedFrom[key]
			for _, item := range []*agentpb.Item{old, a.nics[key]} {
				claimed(addressesOf(item))
				for _, c := range categoriesOf(item) {
					covered[c] = covered[c] || !changed
				}
			}
		}

		for c, there := range covered {
			if there {
				continue
			}
			for key := range s.byCategory[c] {
				if _, changed := s.changedFrom[key]; !changed {
					take(key)
					break
				}
			}
		}
	}
	return keys
}
