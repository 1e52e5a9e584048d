package geofile

import (
	"fmt"
	"strings"

	"golang.org/x/text/language"

	"github.com/micacloud/mica/internal/net/geo"
)

// parseArea reads a country (DE), a subdivision (US-WA) or a continent (Europe). Continents have no codes here, because
// AF, AS, NA and SA are also countries. An empty text, a dash and ZZ stand for an unknown location.
func parseArea(text string) (geo.Place, error) {
	code := strings.ToUpper(text)
	if code == "" || code == "-" || code == "ZZ" {
		return geo.Place{}, nil
	}

	// The registries give the code EU to networks that span Europe.
	if code == "EU" {
		return geo.Place{Continent: code}, nil
	}
	if continent := continentNamed(text); continent != "" {
		return geo.Place{Continent: continent}, nil
	}

	code, subdivision, _ := strings.Cut(code, "-")
	country := countryCoded(code)
	place := geo.Place{Continent: continentOf(country), Country: country, Subdivision: subdivision}
	if country == "" || place.Check() != nil {
		return geo.Place{}, fmt.Errorf("%.40q is not a country's code such as DE, a subdivision such as US-WA, or a continent such as Europe", text)
	}
	return place, nil
}

// continentNamed returns the code of a continent, or "". The words of the name can be joined in any way.
func continentNamed(name string) string {
	for code, known := range geo.Continents {
		if letters(name) == letters(known) {
			return code
		}
	}
	return ""
}

// letters returns a text in lower case, without the characters that separate words.
func letters(text string) string {
	return strings.ToLower(wordSeparators.Replace(text))
}

var wordSeparators = strings.NewReplacer(" ", "", "_", "", "-", "")

// countryCoded returns the two-letter code of the country with a code of two or three capitals, or "".
func countryCoded(code string) string {
	if code == "UK" {
		return "GB"
	}

	region, err := language.ParseRegion(code)
	isNumber := strings.ContainsAny(code, "0123456789")
	if err != nil || isNumber || !region.IsCountry() {
		return ""
	}
	return region.String()
}

// continentAreas has the continents as areas of the United Nations' standard M49.
var continentAreas = map[string]language.Region{
	"AF": language.MustParseRegion("002"),
	"AS": language.MustParseRegion("142"),
	"EU": language.MustParseRegion("150"),
	"NA": language.MustParseRegion("003"),
	"OC": language.MustParseRegion("009"),
	"SA": language.MustParseRegion("005"),
}

// continentOf returns the continent of a country, or "".
func continentOf(country string) string {
	// M49 has no area for Antarctica.
	if country == "AQ" {
		return "AN"
	}

	region, err := language.ParseRegion(country)
	if err != nil {
		return ""
	}
	for code, area := range continentAreas {
		if area.Contains(region) {
			return code
		}
	}
	return ""
}
