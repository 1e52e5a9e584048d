// Package geo says where an IP address is. A [Table] has the answer in a compact form that servers store and search.
// Package geofile builds a table from the files that an operator supplies.
package geo

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
)

// Place is a location, as far as it is known. The zero value is an unknown location.
type Place struct {
	// Continent is a key of Continents.
	Continent string `json:"continent,omitempty"`
	// Country is a code of ISO 3166-1, such as US.
	Country string `json:"country,omitempty"`
	// Subdivision is the part of a code of ISO 3166-2 that follows the country, such as WA.
	Subdivision string `json:"subdivision,omitempty"`

	// Latitude and Longitude are in degrees. Two zeros mean that the position is unknown.
	Latitude  float64 `json:"latitude,omitempty"`
	Longitude float64 `json:"longitude,omitempty"`
}

// Continents has the names of the continents, by Route 53's codes.
var Continents = map[string]string{
	"AF": "Africa",
	"AN": "Antarctica",
	"AS": "Asia",
	"EU": "Europe",
	"NA": "North America",
	"OC": "Oceania",
	"SA": "South America",
}

// Known reports whether anything is known about the location.
func (p Place) Known() bool { return p != Place{} }

// HasPosition reports whether the place has coordinates.
func (p Place) HasPosition() bool { return p.Latitude != 0 || p.Longitude != 0 }

// Area returns the smallest area that contains the place: US-WA, US or North America. It returns "" if there is none.
func (p Place) Area() string {
	if p.Subdivision != "" {
		return p.Country + "-" + p.Subdivision
	}
	return cmp.Or(p.Country, Continents[p.Continent])
}

// String returns the area and the position, as a list of networks has them.
func (p Place) String() string {
	area := cmp.Or(p.Area(), "unknown")
	if !p.HasPosition() {
		return area
	}
	return fmt.Sprintf("%s (%.2f, %.2f)", area, p.Latitude, p.Longitude)
}

var (
	countryPattern     = regexp.MustCompile(`^[A-Z]{2}$`)
	subdivisionPattern = regexp.MustCompile(`^[A-Z0-9]{1,3}$`)
)

// Check returns an error unless the codes have the right form, and the coordinates are on the globe.
func (p Place) Check() error {
	switch {
	case p.Continent != "" && Continents[p.Continent] == "":
		return fmt.Errorf("%.20q is not the code of a continent", p.Continent)
	case p.Country != "" && !countryPattern.MatchString(p.Country):
		return fmt.Errorf("%.20q is not the code of a country", p.Country)
	case p.Subdivision != "" && !subdivisionPattern.MatchString(p.Subdivision):
		return fmt.Errorf("%.20q is not the code of a subdivision", p.Subdivision)
	case p.Subdivision != "" && p.Country == "":
		return errors.New("a subdivision needs a country")
	}

	// The comparisons are also false for NaN.
	onGlobe := math.Abs(p.Latitude) <= 90 && math.Abs(p.Longitude) <= 180
	if !onGlobe {
		return errors.New("the latitude must be from -90 to 90, and the longitude from -180 to 180")
	}
	return nil
}
