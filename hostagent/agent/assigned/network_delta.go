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

// deltaTracker records the changes since the last call of NextView. It does not exist before the first call.
type deltaTracker struct {
	items       map[string]*agentpb.Item   // all items except interfaces, as they were in the last view
	changedFrom map[string]*agentpb.Item   // the changed interfaces, with their items from the last view; nil for a new interface
	byAddress   map[string][]string        // the keys of interfaces, by IP or MAC address; see addressesOf
	byCategory  map[string]map[string]bool // the keys of interfaces, by category; see categoriesOf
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

// categoriesOf returns the categories to which an interface on another host belongs: its VPC, its host, and possibly
// the routers of its subnet and the NAT gateways of its VPC. The host's network rules depend on whether each category
// is empty.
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

func routersOf(subnet string) string { return "routers of " + subnet }

func natGatewaysOf(vpc string) string { return "NAT gateways of " + vpc }

// add adds an interface to the indexes.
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

// remove removes an interface from the indexes.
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
	// Before and After contain only the interfaces that are affected by the changes since the last view, and all other
	// kinds of network items. They are nil if an incremental update is not possible. All contains every interface, and
	// is nil unless it was requested or After is nil.
	Before, After, All *Set
	Rev                uint64 // the set's Revision
	Index              *Index // the index of this host's guests
}

// Current returns the current assignments: All if the view has it, and otherwise After.
func (v View) Current() *Set {
	if v.All != nil {
		return v.All
	}
	return v.After
}

// NextView returns a view with the changes since the previous view. A caller that has not applied a view must call
// ResetDelta. The view includes all interfaces if whole is true, or if an incremental update is impossible or too
// large.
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
// It adds one unchanged interface of each category (see categoriesOf), so that a category does not wrongly appear to
// become empty or non-empty.
func (a *Set) affected(s *deltaTracker) map[string]bool {
	// Covered is true for the categories that have an unchanged interface in keys.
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
