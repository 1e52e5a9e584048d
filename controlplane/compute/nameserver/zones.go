package nameserver

import (
	"slices"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/zone"
)

// Open returns a hosted zone for lookups. It reads the state as the lookups proceed.
func Open(r store.Reader, z *model.HostedZone) zone.Zone {
	return zone.Zone{Name: z.Name, Node: func(name string) ([]*zone.Set, bool) {
		n := readNode(r, z, name)
		return n.sets, n.exists
	}}
}

// node is what a zone has at one name.
type node struct {
	sets   []*zone.Set
	exists bool
	// derived says that the sets depend on more than the table of record sets.
	derived bool
}

func readNode(r store.Reader, z *model.HostedZone, name string) (n node) {
	for row := range store.RecordSetsByName.All(r, store.Key(z.ID, name)) {
		set := Resolve(r, row)
		n.sets = append(n.sets, set)
		n.derived = n.derived || row.HealthCheck != "" || set.Region != "" || (row.IsAlias() && row.Alias.Zone != row.Zone)
	}
	if !z.Private && strings.HasPrefix(name, zone.ChallengePrefix) {
		n.derived = true
		if set := challenges(r, name); set != nil {
			n.sets = append(slices.DeleteFunc(n.sets, func(s *zone.Set) bool { return s.Type == set.Type }), set)
		}
	}
	if n.exists = len(n.sets) > 0; n.exists {
		return n
	}
	for range store.RecordSets.Prefix(r, z.ID+"\x1f"+model.ReversedName(name)) { // see model.RecordSetID
		n.exists = true
		break
	}
	return n
}

// PublicZone returns the public zone that the DNS listener answers a canonical name from, or nil.
//
// That is the most specific zone, with one exception. All accounts share the listener, so an account could otherwise take
// over www.example.com by creating a zone of that name. A zone below another account's older zone therefore answers only if
// that zone delegates the name.
func PublicZone(r store.Reader, name string) (found *model.HostedZone) {
	reversed := model.ReversedName(name)
	for end := range len(reversed) {
		if reversed[end] != '.' {
			continue
		}
		z := store.HostedZonesByPublic.First(r, reversed[:end+1])
		if z != nil && (found == nil || z.Account == found.Account || z.Created.Before(found.Created) || delegates(r, found, z.Name)) {
			found = z
		}
	}
	return found
}

// delegates reports whether a zone has NS records at a name.
func delegates(r store.Reader, parent *model.HostedZone, name string) bool {
	return store.RecordSets.Get(r, model.RecordSetID(parent.ID, name, "NS", "")) != nil
}

// ZonesOf returns the zones that a VPC's resolver answers from: its private zones, and the public zones of its account.
// Other accounts' public zones are left to the host's resolvers, because anybody can create a zone with any name.
func ZonesOf(r store.Reader, v *model.VPC) []*model.HostedZone {
	out := slices.Collect(store.HostedZonesByVPC.All(r, v.ID))
	for z := range store.HostedZonesByAccount.All(r, v.Account) {
		if !z.Private {
			out = append(out, z)
		}
	}
	return out
}

// answeringZone is PublicZone for a question. The parent's zone answers for the DS record at a zone's apex.
func answeringZone(r store.Reader, name string, qtype uint16) *model.HostedZone {
	z := PublicZone(r, name)
	if z != nil && qtype == dns.TypeDS && z.Name == name {
		if next, last := dns.NextLabel(name, 0); !last {
			if parent := PublicZone(r, name[next:]); parent != nil && delegates(r, parent, name) {
				return parent
			}
		}
	}
	return z
}
