package geolocation

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/net/geo"
)

// Area is what a geolocation record can be for: a continent, a country, or a country and one of its subdivisions.
type Area struct{ Continent, Country, Subdivision string }

// key returns the area as GeoData.Areas has it.
func (a Area) key() string {
	return strings.TrimRight(a.Continent+"/"+a.Country+"/"+a.Subdivision, "/")
}

// Compare orders areas as Route 53 lists them: each country followed by its subdivisions, and then the continents.
func (a Area) Compare(b Area) int { return strings.Compare(a.key(), b.key()) }

// String returns a name such as Europe, DE or US-WA.
func (a Area) String() string {
	return geo.Place{Continent: a.Continent, Country: a.Country, Subdivision: a.Subdivision}.Area()
}

// Covers reports whether the data has any address or region in an area. The data may be nil.
func Covers(data *model.GeoData, a Area) bool {
	if data == nil {
		return false
	}
	_, found := slices.BinarySearch(data.Areas, a.key())
	return found
}

// Areas returns the areas that the data covers, in the order of Compare. The data may be nil.
func Areas(data *model.GeoData) (out []Area) {
	if data == nil {
		return nil
	}

	for _, key := range data.Areas {
		continent, rest, _ := strings.Cut(key, "/")
		country, subdivision, _ := strings.Cut(rest, "/")
		out = append(out, Area{continent, country, subdivision})
	}
	return out
}

// areasOf returns the keys of all areas that contain one of a table's places.
func areasOf(table *geo.Table) []string {
	keys := map[string]bool{}
	for _, p := range slices.Concat(table.Places, slices.Collect(maps.Values(table.Regions))) {
		keys[Area{Continent: p.Continent}.key()] = true
		keys[Area{Country: p.Country}.key()] = true
		keys[Area{Country: p.Country, Subdivision: p.Subdivision}.key()] = true
	}

	delete(keys, "")
	return slices.Sorted(maps.Keys(keys))
}
