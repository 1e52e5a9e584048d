package zone

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/micacloud/mica/proto/agentpb"
)

// The sizes of areas. A higher level is a smaller area.
const (
	levelWorld = iota
	levelContinent
	levelCountry
	levelSubdivision
)

// levelOf returns the level of a geolocation set's area. The default set has no area.
func levelOf(area *Place) int {
	switch {
	case area.GetSubdivision() != "":
		return levelSubdivision
	case area.GetCountry() != "":
		return levelCountry
	case area.GetContinent() != "":
		return levelContinent
	}
	return levelWorld
}

// sharedLevel returns the level of the smallest area that is known to contain two places.
func sharedLevel(x, y *Place) int {
	same := func(a, b string) bool { return a != "" && a == b }
	sameCountry := same(x.GetCountry(), y.GetCountry())

	switch {
	case sameCountry && same(x.GetSubdivision(), y.GetSubdivision()):
		return levelSubdivision
	case sameCountry:
		return levelCountry
	case same(x.GetContinent(), y.GetContinent()):
		return levelContinent
	}
	return levelWorld
}

// containing returns the geolocation sets whose areas contain a client, from the smallest area to the default.
func containing(sets []*Set, client *Place) (out []*Set) {
	for _, set := range sets {
		// A server of an earlier release sends hosts no areas. Such a set must not count as a default.
		contains := set.Place != nil && sharedLevel(set.Place, client) == levelOf(set.Place)
		if contains || set.Policy == agentpb.RecordSet_DEFAULT_LOCATION {
			out = append(out, set)
		}
	}

	slices.SortFunc(out, func(x, y *Set) int { return levelOf(y.Place) - levelOf(x.Place) })
	return out
}

// byNearness returns latency or geoproximity sets, from the nearest to the farthest.
//
// Distances decide if the client and all sets have positions. Otherwise, the smallest shared area does. Ties go to the
// region whose name is closest to the client's region, then to the highest bias, and then to the first set identifier.
func byNearness(sets []*Set, client *Place, region string) []*Set {
	measurable := hasPosition(client) && !slices.ContainsFunc(sets, func(set *Set) bool { return !hasPosition(set.Place) })

	type candidate struct {
		set       *Set
		distance  float64
		closeness int
	}
	candidates := make([]candidate, len(sets))
	for i, set := range sets {
		candidates[i] = candidate{set: set, closeness: closeness(set.Region, region)}
		if measurable {
			candidates[i].distance = biased(angle(client, set.Place), set.Bias)
		} else {
			candidates[i].distance = float64(levelSubdivision - sharedLevel(client, set.Place))
		}
	}

	slices.SortFunc(candidates, func(x, y candidate) int {
		return cmp.Or(
			cmp.Compare(x.distance, y.distance),
			cmp.Compare(y.closeness, x.closeness),
			cmp.Compare(y.set.Bias, x.set.Bias),
			strings.Compare(x.set.SetIdentifier, y.set.SetIdentifier),
		)
	})

	sorted := make([]*Set, len(sets))
	for i, c := range candidates {
		sorted[i] = c.set
	}
	return sorted
}

func hasPosition(p *Place) bool { return p.GetLatitude() != 0 || p.GetLongitude() != 0 }

// angle returns the distance between two positions along the earth's surface, in radians (the haversine formula).
func angle(x, y *Place) float64 {
	const perDegree = math.Pi / 180
	haversine := func(degrees float64) float64 { return (1 - math.Cos(degrees*perDegree)) / 2 }

	scale := math.Cos(x.Latitude*perDegree) * math.Cos(y.Latitude*perDegree)
	h := haversine(x.Latitude-y.Latitude) + scale*haversine(x.Longitude-y.Longitude)
	return 2 * math.Asin(math.Sqrt(min(h, 1)))
}

// biased applies a bias of -99 to 99 as Route 53 does: 50 halves a distance, and -50 doubles it.
func biased(distance float64, bias int32) float64 {
	if bias >= 0 {
		return distance * (1 - float64(bias)/100)
	}
	return distance / (1 + float64(bias)/100)
}

// closeness compares two regions by name. It counts the leading parts that the names share, so eu-west-1 is closer to
// eu-west-2 than to eu-north-1. A region is closest to itself.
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
