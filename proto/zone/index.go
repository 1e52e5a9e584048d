package zone

import (
	"slices"

	"github.com/miekg/dns"
)

// Index holds the record sets of any number of zones in memory. A change costs one step for each label of its name.
// The zero value is empty. The caller must not read while it changes the Index, but may keep the slices that Node returned.
type Index struct{ nodes map[nodeKey]node }

type nodeKey struct{ zone, name string }

type node struct {
	sets  []*Set
	count int // of the sets at and below the name
}

// Node is [Zone.Node] for the zone with an ID.
func (x *Index) Node(zone, name string) (sets []*Set, exists bool) {
	n := x.nodes[nodeKey{zone, name}]
	return n.sets, n.count > 0
}

// Replace removes a set that was added earlier, and adds another. Either may be nil.
func (x *Index) Replace(was, is *Set) {
	if x.nodes == nil {
		x.nodes = map[nodeKey]node{}
	}
	if was != nil {
		key := nodeKey{was.Zone, was.Name}
		n := x.nodes[key]
		n.sets = slices.DeleteFunc(slices.Clone(n.sets), func(set *Set) bool { return set == was })
		x.nodes[key] = n
		x.count(was, -1)
	}
	if is != nil {
		key := nodeKey{is.Zone, is.Name}
		n := x.nodes[key]
		n.sets = append(slices.Clip(n.sets), is)
		x.nodes[key] = n
		x.count(is, 1)
	}
}

func (x *Index) count(set *Set, by int) {
	for _, start := range dns.Split(set.Name) {
		key := nodeKey{set.Zone, set.Name[start:]}
		n := x.nodes[key]
		if n.count += by; n.count > 0 {
			x.nodes[key] = n
		} else {
			delete(x.nodes, key)
		}
	}
}
