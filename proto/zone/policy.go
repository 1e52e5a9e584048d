package zone

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// maxMultivalue is how many records Route 53 returns from multivalue sets.
	maxMultivalue = 8
	// maxAliases bounds a chain of aliases.
	maxAliases = 16
)

// records returns the answer that the sets of one name and type give, in random order.
func (z Zone) records(owner string, sets []*Set) []dns.RR { return recordsOf(owner, z.route(sets)) }

// route applies routing policies, and follows the aliases within the zone.
func (z Zone) route(sets []*Set) []*Set {
	router := router{zone: z}
	for range maxAliases {
		sets = router.choose(sets)
		if len(sets) != 1 || sets[0].Alias == "" {
			break
		}
		sets = router.target(sets[0])
	}
	return sets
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
}

// choose returns the sets that answer. If no set is healthy, all count as healthy, because any answer is better than none.
func (r *router) choose(sets []*Set) []*Set {
	if sets = reachable(sets); len(sets) <= 1 {
		return sets
	}
	candidates := slices.DeleteFunc(slices.Clone(sets), func(set *Set) bool { return !r.healthy(set, maxAliases) })
	if len(candidates) == 0 {
		candidates = slices.Clone(sets)
	}
	switch sets[0].Policy {
	case agentpb.RecordSet_WEIGHTED:
		return []*Set{byWeight(candidates)}
	case agentpb.RecordSet_NEAREST:
		return []*Set{nearest(candidates, r.zone.Region)}
	case agentpb.RecordSet_MULTIVALUE:
		rand.Shuffle(len(candidates), func(i, j int) { candidates[i], candidates[j] = candidates[j], candidates[i] })
		return candidates[:min(len(candidates), maxMultivalue)]
	}
	primary := max(0, slices.IndexFunc(candidates, func(set *Set) bool { return set.Policy == agentpb.RecordSet_PRIMARY }))
	return candidates[primary : primary+1]
}

// reachable drops the geolocation sets for continents and countries, because no client's location is known.
func reachable(sets []*Set) []*Set {
	located := func(set *Set) bool { return set.Policy == agentpb.RecordSet_LOCATION }
	if !slices.ContainsFunc(sets, located) {
		return sets
	}
	return slices.DeleteFunc(slices.Clone(sets), located)
}

// nearest returns the set whose region is closest to the client's. Ties go to the highest bias, and then to the first set
// identifier.
func nearest(sets []*Set, region string) *Set {
	return slices.MinFunc(sets, func(x, y *Set) int {
		return cmp.Or(closeness(y.Region, region)-closeness(x.Region, region), cmp.Compare(y.Bias, x.Bias),
			strings.Compare(x.SetIdentifier, y.SetIdentifier))
	})
}

// closeness compares two regions by name, because nothing else says where they are. It counts the leading parts that the
// names share, so eu-west-1 is closer to eu-west-2 than to eu-north-1. A region is closest to itself.
func closeness(x, y string) (n int) {
	xs, ys := strings.Split(x, "-"), strings.Split(y, "-")
	for n < min(len(xs), len(ys)) && xs[n] == ys[n] {
		n++
	}
	if x == y {
		n++
	}
	return n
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
	if set.Unhealthy || set.Alias == "" || !set.EvaluateAlias {
		return !set.Unhealthy
	}
	healthy, ok := r.known[set.Alias]
	if !ok && depth > 0 {
		if r.known == nil {
			r.known = map[string]bool{}
		}
		r.known[set.Alias] = false // ends a loop
		healthy = slices.ContainsFunc(reachable(r.target(set)), func(target *Set) bool { return r.healthy(target, depth-1) })
		r.known[set.Alias] = healthy
	}
	return healthy
}

// target returns the sets that an alias leads to.
func (r *router) target(alias *Set) []*Set {
	sets, _ := r.zone.Node(alias.Alias)
	return ofType(sets, uint16(alias.Type))
}
