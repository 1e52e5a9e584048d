package geofile

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/net/geo"
)

// regionPrefix begins a line that places a region instead of a network.
const regionPrefix = "region:"

// entry is a line of a list, by the meanings of its fields.
type entry struct {
	network, last                   string // last is the end of a range that has two columns
	continent, country, subdivision string
	latitude, longitude             string
}

// listReader reads one list into a layer.
type listReader struct {
	builder *Builder
	area    *geo.Place // the place of all networks, or nil if the lines have places

	header []string // the names of the columns, as letters returns them
	layer  layer
	places map[geo.Place]int32
	seen   map[any]sighting // by addresses, or by a region's name
}

// sighting is where a list has placed a network or a region.
type sighting struct {
	line  int
	place int32
}

func (b *Builder) readList(content []byte, area *geo.Place) error {
	l := &listReader{builder: b, area: area, places: map[geo.Place]int32{}, seen: map[any]sighting{}}
	if err := eachRow(content, l.read); err != nil {
		return err
	}
	if len(l.seen) == 0 {
		return errors.New("it lists no network and no region")
	}

	b.layers = append(b.layers, &l.layer)
	return nil
}

func (l *listReader) read(r row) error {
	if r.tabs && len(r.fields) > len(l.header) {
		r.fields = withoutGaps(r.fields)
	}
	isFirst := l.header == nil && len(l.seen) == 0
	if isFirst && !slices.ContainsFunc(r.fields, subject.MatchString) {
		return l.readHeader(r.fields)
	}

	e := entryByPosition(r.fields)
	if l.header != nil {
		e = l.entryByHeader(r.fields)
	}

	// In a geofeed, empty columns say that the location is unknown. Without any such column, the country was forgotten.
	if l.area == nil && e.country == "" && e.continent == "" && !r.hasGap {
		return fmt.Errorf("%.60q has no country; write it after the network, or write ZZ for an unknown location", e.network)
	}

	place, err := l.placeOf(e)
	if err != nil {
		return err
	}
	if region, ok := strings.CutPrefix(e.network, regionPrefix); ok {
		return l.addRegion(region, place, r.line)
	}
	return l.addNetwork(e, place, r.line)
}

func (l *listReader) addRegion(name string, place geo.Place, line int) error {
	if err := geo.CheckRegion(name); err != nil {
		return err
	}
	if _, err := l.note(name, place, line); err != nil {
		return err
	}

	if l.builder.regions == nil {
		l.builder.regions = map[string]geo.Place{}
	}
	l.builder.regions[name] = place
	return nil
}

func (l *listReader) addNetwork(e entry, place geo.Place, line int) error {
	all, err := parseAddresses(e)
	if err != nil {
		return err
	}
	index, err := l.note(all, l.builder.reduce(place), line)
	if err != nil {
		return err
	}

	l.layer.spans[all.family] = append(l.layer.spans[all.family], span{first: all.first, last: all.last, place: index})
	return nil
}

// note returns the index of a place. It fails if an earlier line has put the same network or region into another place.
func (l *listReader) note(placed any, place geo.Place, line int) (int32, error) {
	index, ok := l.places[place]
	if !ok {
		index = int32(len(l.layer.places))
		l.places[place] = index
		l.layer.places = append(l.layer.places, place)
	}

	earlier, ok := l.seen[placed]
	if ok && earlier.place != index {
		return 0, fmt.Errorf("it has the location %s, but line %d has %s for the same network or region",
			place, earlier.line, l.layer.places[earlier.place])
	}
	l.seen[placed] = sighting{line, index}
	return index, nil
}

// The names that a header can give to each column. If it has several of them, the first one applies.
var (
	networkNames = []string{
		"network", "cidr", "prefix", "ipprefix", "subnet", "iprange", "range", "iprangestart", "startip", "ipstart",
		"start", "firstip", "first", "from", "ipaddress", "address", "ip",
	}
	lastNames        = []string{"iprangeend", "endip", "ipend", "end", "lastip", "last", "to"}
	continentNames   = []string{"continentcode", "continent"}
	countryNames     = []string{"countrycode", "countryisocode", "alpha2code", "cc", "country", "location", "area"}
	subdivisionNames = []string{"subdivisioncode", "subdivision1isocode", "regioncode", "statecode", "subdivision", "state", "region"}
	latitudeNames    = []string{"latitude", "lat"}
	longitudeNames   = []string{"longitude", "long", "lon", "lng"}
)

func (l *listReader) readHeader(fields []string) error {
	for _, field := range fields {
		l.header = append(l.header, letters(field))
	}

	e := l.entryByHeader(fields)
	if e.network == "" {
		return errors.New(`it has no network, and is not a header with a column "network"`)
	}
	if e.country == "" && e.continent == "" && l.area == nil {
		return errors.New(`the header has no column "country"; for a MaxMind database, use the file that ends in .mmdb`)
	}
	return nil
}

// entryByHeader reads the columns that the header names, and ignores the others.
func (l *listReader) entryByHeader(fields []string) entry {
	column := func(names []string) string {
		for _, name := range names {
			if i := slices.Index(l.header, name); i >= 0 {
				return fieldAt(fields, i)
			}
		}
		return ""
	}

	return entry{
		network: column(networkNames), last: column(lastNames),
		continent: column(continentNames), country: column(countryNames), subdivision: column(subdivisionNames),
		latitude: column(latitudeNames), longitude: column(longitudeNames),
	}
}

// entryByPosition reads a network or two addresses, a country, a subdivision, and coordinates at the end. It ignores what
// lies between, such as the city and the postal code of a geofeed (RFC 8805).
func entryByPosition(fields []string) (e entry) {
	e.network = fieldAt(fields, 0)
	rest := fields[min(1, len(fields)):]
	if _, err := netip.ParseAddr(fieldAt(rest, 0)); err == nil {
		e.last = rest[0]
		rest = rest[1:]
	}

	if n := len(rest); n >= 3 && isNumber(rest[n-2]) && isNumber(rest[n-1]) {
		e.latitude, e.longitude = rest[n-2], rest[n-1]
		rest = rest[:n-2]
	}

	// Spaces also separate the words of North America.
	if len(rest) == 2 && continentNamed(rest[0]+rest[1]) != "" {
		rest = []string{rest[0] + rest[1]}
	}
	e.country, e.subdivision = fieldAt(rest, 0), fieldAt(rest, 1)
	return e
}

func fieldAt(fields []string, i int) string {
	if i >= len(fields) {
		return ""
	}
	return fields[i]
}

// placeOf returns the location of an entry.
func (l *listReader) placeOf(e entry) (geo.Place, error) {
	if l.area != nil {
		return *l.area, nil
	}
	place, err := parseArea(e.country)
	if err != nil {
		return geo.Place{}, err
	}

	if e.continent != "" {
		if place.Continent = continentNamed(e.continent); place.Continent == "" {
			place.Continent = strings.ToUpper(e.continent)
		}
	}

	needsDetails := !l.builder.CountriesOnly || strings.HasPrefix(e.network, regionPrefix)
	if !needsDetails {
		return place, place.Check()
	}

	if e.subdivision != "" {
		place.Subdivision = strings.TrimPrefix(strings.ToUpper(e.subdivision), place.Country+"-")
		if place.Check() != nil {
			return geo.Place{}, fmt.Errorf("%.40q is not the code of a subdivision of %s, such as WA or US-WA in US; "+
				"if the column has another meaning, add a header such as network,country,note", e.subdivision, place.Country)
		}
	}

	if e.latitude != "" || e.longitude != "" {
		if !isNumber(e.latitude) || !isNumber(e.longitude) {
			return geo.Place{}, fmt.Errorf("%.20q and %.20q are not a latitude and a longitude in degrees", e.latitude, e.longitude)
		}
		place.Latitude, _ = parseNumber(e.latitude)
		place.Longitude, _ = parseNumber(e.longitude)
	}
	return place, place.Check()
}

// parseNumber also reads the decimal comma that spreadsheets write in many countries.
func parseNumber(text string) (float64, error) {
	return strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
}

func isNumber(text string) bool {
	_, err := parseNumber(text)
	return err == nil
}

// parseAddresses reads a network, a range or a single address.
func parseAddresses(e entry) (addresses, error) {
	if network, err := netip.ParsePrefix(e.network); err == nil {
		return within(network), nil
	}

	from, to, isRange := strings.Cut(e.network, "-")
	if e.last != "" {
		to = e.last
	} else if !isRange {
		to = from
	}
	first, err := netip.ParseAddr(strings.TrimSpace(from))
	if err != nil {
		return addresses{}, fmt.Errorf("%.60q is not a network such as 10.1.0.0/16, a range of addresses, or %sNAME", e.network, regionPrefix)
	}

	last, err := netip.ParseAddr(strings.TrimSpace(to))
	if err != nil || last.Is4() != first.Is4() || last.Less(first) {
		return addresses{}, fmt.Errorf("%.60q cannot end a range that begins with %s", to, first)
	}
	return between(first, last), nil
}
