package geofile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/oschwald/maxminddb-golang/v2"

	"github.com/micacloud/mica/internal/net/geo"
)

// maxNetworks bounds the networks of a database. A damaged search tree can have any number.
const maxNetworks = 50_000_000

// isDatabase reports whether a file has the marker that precedes a database's metadata, in its last 128 KiB.
func isDatabase(content []byte) bool {
	end := content[max(0, len(content)-128<<10):]
	return bytes.Contains(end, []byte("\xab\xcd\xefMaxMind.com"))
}

// readDatabase adds the networks of a database. It keeps one position for each subdivision, and not for each city, so
// that neighboring networks merge. That is exact enough to choose between sites.
func (b *Builder) readDatabase(content []byte) (Source, error) {
	db, err := maxminddb.OpenBytes(content)
	if err != nil {
		return Source{}, damaged(err)
	}
	defer db.Close()

	areas := areaList{countriesOnly: b.CountriesOnly, byName: map[areaName]int32{}, byOffset: map[uintptr]int32{}}
	l, networks := new(layer), 0
	for result := range db.Networks() {
		networks++
		if networks > maxNetworks {
			return Source{}, fmt.Errorf("the database has more than %d networks", maxNetworks)
		}
		area, err := areas.of(result)
		if err != nil {
			return Source{}, damaged(err)
		}

		if area != noArea {
			l.extend(within(result.Prefix()), area)
		}
	}

	if l.places = areas.places(); len(l.places) == 0 {
		return Source{}, fmt.Errorf("the database %.60q has no countries; use a database of countries or of cities", db.Metadata.DatabaseType)
	}
	b.layers = append(b.layers, l)

	return Source{Database: db.Metadata.DatabaseType, Built: db.Metadata.BuildTime().UTC()}, nil
}

func damaged(err error) error {
	return fmt.Errorf("the database is damaged; download it again: %w", err)
}

// extend adds a range that follows all earlier ones, and joins it to the last span if it continues that span.
func (l *layer) extend(next addresses, place int32) {
	spans := l.spans[next.family]
	if n := len(spans); n > 0 {
		last := &spans[n-1]
		if next.first <= last.last { // another part of the same /64
			return
		}
		if next.first == last.last+1 && place == last.place {
			last.last = next.last
			return
		}
	}

	l.spans[next.family] = append(spans, span{first: next.first, last: next.last, place: place})
}

// noArea is the area of a record that names no continent and no country.
const noArea = -1

// areaList collects the areas of a database's records.
type areaList struct {
	countriesOnly bool

	areas    []area
	byName   map[areaName]int32
	byOffset map[uintptr]int32 // networks share records, and decoding them takes most of the time
}

// areaName identifies an area. Some databases name their subdivisions, but have no codes for them.
type areaName struct {
	place       geo.Place // without a position
	subdivision string
}

// area is a place with the sum of its records' positions, as vectors from the center of the earth. The average of the
// longitudes would be wrong for an area that crosses the date line.
type area struct {
	place   geo.Place
	x, y, z float64
}

// of returns the index of a record's area, or noArea.
func (l *areaList) of(result maxminddb.Result) (int32, error) {
	if err := result.Err(); err != nil {
		return 0, err
	}
	if index, ok := l.byOffset[result.Offset()]; ok {
		return index, nil
	}

	r, err := decodeRecord(result)
	if err != nil {
		return 0, err
	}
	index := l.add(r)
	l.byOffset[result.Offset()] = index
	return index, nil
}

func (l *areaList) add(r record) int32 {
	name := areaName{place: r.place()}
	if !name.place.Known() {
		return noArea
	}
	if l.countriesOnly {
		name.place.Subdivision = ""
	} else if name.place.Subdivision == "" {
		name.subdivision = r.subdivisionName()
	}

	index, ok := l.byName[name]
	if !ok {
		index = int32(len(l.areas))
		l.byName[name] = index
		l.areas = append(l.areas, area{place: name.place})
	}

	if at := r.position(); !l.countriesOnly && at.HasPosition() && at.Check() == nil {
		latitude, longitude := at.Latitude*math.Pi/180, at.Longitude*math.Pi/180
		a := &l.areas[index]
		a.x += math.Cos(latitude) * math.Cos(longitude)
		a.y += math.Cos(latitude) * math.Sin(longitude)
		a.z += math.Sin(latitude)
	}
	return index
}

// places returns the areas with their average positions.
func (l *areaList) places() (out []geo.Place) {
	degrees := func(radians float64) float64 { return math.Round(radians*180/math.Pi*100) / 100 }
	for _, a := range l.areas {
		a.place.Latitude = degrees(math.Atan2(a.z, math.Hypot(a.x, a.y)))
		a.place.Longitude = degrees(math.Atan2(a.y, a.x))
		out = append(out, a.place)
	}
	return out
}

// record is what a database says about a network. The format defines no fields, so they differ between publishers.
type record map[string]any

func decodeRecord(result maxminddb.Result) (record, error) {
	var value any
	if err := result.Decode(&value); err != nil {
		return nil, err
	}

	fields, ok := value.(map[string]any)
	if !ok {
		return nil, errors.New("a record is not a map")
	}
	return fields, nil
}

// place returns the record's area. The first path for each field is that of MaxMind and DB-IP. The others belong to the
// flat records of other publishers. Codes that have the wrong form are left out.
func (r record) place() (p geo.Place) {
	country := r.code("country.iso_code", "country_code", "country", "registered_country.iso_code")
	if area, err := parseArea(country); err == nil {
		p = area
	}

	if continent := r.code("continent.code", "continent_code", "continent"); geo.Continents[continent] != "" {
		p.Continent = continent
	}

	divided := p
	divided.Subdivision = strings.TrimPrefix(r.text("subdivisions.iso_code", "region_code"), p.Country+"-")
	if divided.Check() != nil {
		return p
	}
	return divided
}

func (r record) subdivisionName() string { return r.text("subdivisions.names.en", "state1", "region") }

// position returns a place that has only the record's coordinates.
func (r record) position() geo.Place {
	return geo.Place{Latitude: r.number("location.latitude", "latitude"), Longitude: r.number("location.longitude", "longitude")}
}

// code returns the first text of two letters at one of the paths.
func (r record) code(paths ...string) string {
	for _, path := range paths {
		if text := r.text(path); len(text) == 2 {
			return strings.ToUpper(text)
		}
	}
	return ""
}

// text returns the first text at one of the paths.
func (r record) text(paths ...string) (found string) {
	for _, path := range paths {
		text, _ := r.at(path).(string)
		found = cmp.Or(found, text)
	}
	return found
}

// number returns the first number at one of the paths, or 0.
func (r record) number(paths ...string) float64 {
	for _, path := range paths {
		switch n := r.at(path).(type) {
		case float64:
			return n
		case float32:
			return float64(n)
		}
	}
	return 0
}

// at returns the value at a path of keys, or nil. A list stands for its first element, which is the largest subdivision.
func (r record) at(path string) any {
	var value any = map[string]any(r)
	for key := range strings.SplitSeq(path, ".") {
		if list, ok := value.([]any); ok && len(list) > 0 {
			value = list[0]
		}
		fields, _ := value.(map[string]any)
		value = fields[key]
	}
	return value
}
