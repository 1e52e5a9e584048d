package zone

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// maxMultivalue is how many records Route 53 returns from multivalue sets.
	maxMultivalue = 8
	// maxAliases bounds a chain of aliases.
	maxAliases = 16
)

// records returns the answer that the sets of one name and type give, in random order. It returns nothing if stale
// results of health checks would decide.
func (z Zone) records(owner string, sets []*Set) []dns.RR {
	chosen, _ := z.route(sets)
	return recordsOf(owner, chosen)
}

// route applies routing policies, and follows the aliases within the zone. It does not decide if that would take stale
// results of health checks.
func (z Zone) route(sets []*Set) (chosen []*Set, decided bool) {
	router := router{zone: z}
	for range maxAliases {
		sets = router.choose(sets)
		if len(sets) != 1 || sets[0].Alias == "" {
			break
		}
		sets = router.target(sets[0])
	}

	if z.StaleHealth && router.usedCheck {
		return nil, false
	}
	return sets, true
}

func recordsOf(owner string, sets []*Set) (out []dns.RR) {
	for _, set := range sets {
		out = unpack(out, owner, set)
	}
	if len(sets) > 1 {
		for _, rr := range out { // the records of an answer have one TTL (RFC 2181)
			rr.Header().Ttl = sets[0].Ttl
		}
		out = dns.Dedup(out, nil)
	}
	rand.Shuffle(len(out), func(i, j int) { out[i], out[j] = out[j], out[i] })
	return out
}

// router applies routing policies for one question.
type router struct {
	zone Zone
	// known has the health of aliases' targets. Without it, a tree of weighted aliases would take exponential time.
	known map[string]bool
	// usedCheck says that a choice has depended on the result of a health check.
	usedCheck bool
}

// choose returns the sets that answer. If no set is healthy, all count as healthy, because any answer is better than none.
func (r *router) choose(sets []*Set) []*Set {
	if sets = r.eligible(sets); len(sets) <= 1 {
		return sets
	}

	switch sets[0].Policy {
	case agentpb.RecordSet_WEIGHTED:
		return []*Set{byWeight(r.healthyOrAll(sets))}
	case agentpb.RecordSet_MULTIVALUE:
		candidates := r.healthyOrAll(sets)
		rand.Shuffle(len(candidates), func(i, j int) { candidates[i], candidates[j] = candidates[j], candidates[i] })
		return candidates[:min(len(candidates), maxMultivalue)]
	case agentpb.RecordSet_NEAREST:
		sets = byNearness(sets, r.client(), r.zone.Region)
	case agentpb.RecordSet_PRIMARY, agentpb.RecordSet_SECONDARY:
		sets = slices.SortedFunc(slices.Values(sets), func(x, y *Set) int { return cmp.Compare(x.Policy, y.Policy) })
	}

	// The search ends at the first healthy set, so the health checks of the later sets do not count as used.
	first := max(0, slices.IndexFunc(sets, func(set *Set) bool { return r.healthy(set, maxAliases) }))
	return sets[first : first+1]
}

// healthyOrAll returns a new slice with the healthy sets, or with all sets if none is healthy.
func (r *router) healthyOrAll(sets []*Set) []*Set {
	healthy := slices.DeleteFunc(slices.Clone(sets), func(set *Set) bool { return !r.healthy(set, maxAliases) })
	if len(healthy) == 0 {
		return slices.Clone(sets)
	}
	return healthy
}

// eligible returns the sets that can answer the client. Of geolocation sets, those are the sets whose areas contain the
// client, from the smallest area to the default.
func (r *router) eligible(sets []*Set) []*Set {
	if !slices.ContainsFunc(sets, func(set *Set) bool { return set.Policy == agentpb.RecordSet_LOCATION }) {
		return sets
	}
	return containing(sets, r.client())
}

// client returns the client's place, or nil.
func (r *router) client() *Place {
	if r.zone.Locate == nil {
		return nil
	}
	return r.zone.Locate()
}

// byWeight draws a set. Sets of weight 0 are drawn only if all have that weight.
func byWeight(sets []*Set) *Set {
	total := 0
	for _, set := range sets {
		total += int(set.Weight)
	}
	if total > 0 {
		draw := rand.IntN(total)
		for _, set := range sets {
			if draw -= int(set.Weight); draw < 0 {
				return set
			}
		}
	}
	return sets[rand.IntN(len(sets))]
}

func (r *router) healthy(set *Set, depth int) bool {
	r.usedCheck = r.usedCheck || set.Checked
	if set.Unhealthy || set.Alias == "" || !set.EvaluateAlias {
		return !set.Unhealthy
	}
	healthy, ok := r.known[set.Alias]
	if !ok && depth > 0 {
		if r.known == nil {
			r.known = map[string]bool{}
		}
		r.known[set.Alias] = false // ends a loop
		healthy = slices.ContainsFunc(r.eligible(r.target(set)), func(target *Set) bool { return r.healthy(target, depth-1) })
		r.known[set.Alias] = healthy
	}
	return healthy
}

// target returns the sets that an alias leads to.
func (r *router) target(alias *Set) []*Set {
	sets, _ := r.zone.Node(alias.Alias)
	return ofType(sets, uint16(alias.Type))
}
