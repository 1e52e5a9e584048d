package assigned

import (
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/proto/agentpb"
)

// A change of the network concerns a few interfaces, and a VPC may have thousands. So the set notes
// which differ from those that the network was last made of, and where each is in others' way: a
// share of the set, from before and after the change, is enough to plan it.

// shares is what the set keeps for that. There is none until the network is looked at.
type shares struct {
	items map[string]*agentpb.Item   // that the network was last made of, except interfaces
	since map[string]*agentpb.Item   // interfaces' items that differ from then, as they were; nil for new ones
	at    map[string][]string        // keys by what only one interface can have: see claims
	near  map[string]map[string]bool // keys by what an interface may be the only one of: see company
}

// claims are the addresses and the MAC that an item of an interface stands for.
func claims(item *agentpb.Item) (out []string) {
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

// claimsOf are those of an interface of this host.
func claimsOf(n *agentpb.Interface) []string {
	out := []string{n.VpcId + "/" + n.PrivateIp, n.VpcId + "/" + n.Mac}
	for _, a := range n.Secondary {
		out = append(out, n.VpcId+"/"+a.PrivateIp)
	}
	for _, a := range slices.Concat(n.Ipv6Addresses, n.Ipv6Prefixes) {
		out = append(out, n.VpcId+"/"+a)
	}
	return out
}

// company are what an interface elsewhere may be the only one of: in its VPC, on its host, among the routers of its
// subnet, and among the NAT gateways of its VPC. The rules depend on whether each of these has any interface.
func company(item *agentpb.Item) []string {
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

func (s *shares) enter(key string, item *agentpb.Item) {
	for _, c := range claims(item) {
		s.at[c] = append(s.at[c], key)
	}
	for _, c := range company(item) {
		if s.near[c] == nil {
			s.near[c] = map[string]bool{}
		}
		s.near[c][key] = true
	}
}

func (s *shares) leave(key string, item *agentpb.Item) {
	for _, c := range claims(item) {
		var left []string
		for _, k := range s.at[c] {
			if k != key {
				left = append(left, k)
			}
		}
		s.at[c] = left
		if left == nil {
			delete(s.at, c)
		}
	}
	for _, c := range company(item) {
		delete(s.near[c], key)
		if len(s.near[c]) == 0 {
			delete(s.near, c)
		}
	}
}

// changed notes that an interface's item is another one now, nil for none.
func (s *shares) changed(key string, was, is *agentpb.Item) {
	if s == nil {
		return
	}
	if _, noted := s.since[key]; !noted {
		s.since[key] = was
	}
	s.leave(key, was)
	s.enter(key, is)
}

// View is what the network is to be made of: a share of the set from before and after the changes since the last
// view, nil where only the whole tells them, and the whole, nil if it was not asked for.
type View struct {
	Was, Is, All *Set
	Rev          uint64
	Found        *Index // of this host's boots
}

// Current is what there is of the set as it is now.
func (v View) Current() *Set {
	if v.All != nil {
		return v.All
	}
	return v.Is
}

// Look returns the next view. Shares follow on the one before, so whoever did not make the network of that calls
// Unshare. The whole comes unasked where there is no share.
func (a *Set) Look(whole bool) View {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.found == nil {
		a.found = newIndex(a.items)
	}
	v := View{Rev: a.rev, Found: a.found}
	if s := a.shares; s != nil && (len(s.since) < 1000 || len(s.since) < len(a.nics)/4) {
		v.Was, v.Is = a.share(s)
	}
	if whole || v.Is == nil {
		v.All = &Set{items: a.items, nics: maps.Clone(a.nics)}
		a.read.Add(int64(len(a.nics)))
	}
	if a.shares == nil {
		a.shares = &shares{at: map[string][]string{}, near: map[string]map[string]bool{}}
		for key, item := range a.nics {
			a.shares.enter(key, item)
		}
	}
	a.shares.items, a.shares.since = a.items, map[string]*agentpb.Item{}
	return v
}

// Unshare has the next view be of the whole.
func (a *Set) Unshare() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.shares = nil
}

// share is what the changes concern, as it was and as it is. The caller holds mu.
func (a *Set) share(s *shares) (was, is *Set) {
	was, is = &Set{items: s.items, nics: map[string]*agentpb.Item{}}, &Set{items: a.items, nics: map[string]*agentpb.Item{}}
	keys := a.concerned(s)
	a.read.Add(int64(len(keys)))
	for key := range keys {
		now := a.nics[key]
		old, changed := s.since[key]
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

// concerned are the interfaces that changed, those of this host and those that its routes lead to, and whoever claims
// the same as one of them; and one more of each VPC, and of each host among them, so that neither seems to come or go.
func (a *Set) concerned(s *shares) map[string]bool {
	keys, near, next := map[string]bool{}, map[string]bool{}, []string(nil) // near: false until one is there that has not changed
	take := func(key string) {
		if !keys[key] {
			keys[key], next = true, append(next, key)
		}
	}
	claimed := func(claims []string) {
		for _, c := range claims {
			for _, key := range s.at[c] {
				take(key)
			}
		}
	}
	for key := range s.since {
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
				claimed(claimsOf(n))
			}
			if v := item.GetVpc(); v != nil {
				near[v.Id], near[natGatewaysOf(v.Id)] = false, false
				for _, subnet := range v.AllSubnets() {
					near[routersOf(subnet.Id)] = false
					for _, r := range slices.Concat(subnet.Routes, subnet.Ipv6Routes) {
						take("remote/" + r.Target)
					}
				}
			}
		}
	}
	for len(next) > 0 {
		for len(next) > 0 {
			key := next[len(next)-1]
			next = next[:len(next)-1]
			old, changed := s.since[key]
			for _, item := range []*agentpb.Item{old, a.nics[key]} {
				claimed(claims(item))
				for _, c := range company(item) {
					near[c] = near[c] || !changed
				}
			}
		}
		for c, there := range near {
			if there {
				continue
			}
			for key := range s.near[c] {
				if _, changed := s.since[key]; !changed {
					take(key)
					break
				}
			}
		}
	}
	return keys
}
