package geofile

import (
	"fmt"
	"net/netip"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/test/require"
)

func build(b Builder, files ...string) (*geo.Table, error) {
	for _, file := range files {
		if _, err := b.Read(strings.NewReader(file)); err != nil {
			return nil, err
		}
	}
	return b.Table()
}

// locate returns the continents and places of addresses, which spaces separate.
func locate(table *geo.Table, addresses string) string {
	var out []string
	for address := range strings.FieldsSeq(addresses) {
		place, _ := table.Lookup(netip.MustParseAddr(address))
		out = append(out, strings.TrimSpace(place.Continent+" "+place.String()))
	}
	return strings.Join(out, "; ")
}

func TestListsAsPeopleSaveThem(t *testing.T) {
	const plain = "10.1.0.0/16,DE\n10.2.0.0/16,US,WA\n"
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("10.1.0.0/16\tDE\r\n10.2.0.0/16\tUS\tWA\r\n")
	require.NoError(t, err)

	for name, list := range map[string]string{
		"commas":                 plain,
		"no final line break":    strings.TrimSpace(plain),
		"spaces and lower case":  "  10.1.0.0/16   de\n\n10.2.0.0/16 us-wa  \n",
		"spaces after commas":    "10.1.0.0/16, DE\n10.2.0.0/16 , \"US\", WA\n",
		"tabs that align":        "10.1.0.0/16\t\tDE\n10.2.0.0/16\tUS\t\tWA\n",
		"spaces and tabs":        "10.1.0.0/16\tDE\n10.2.0.0/16 US WA\n",
		"comments":               "# site; \"network\"\n10.1.0.0/16 DE # Berlin, floor 2\n  // Seattle\n10.2.0.0/16 US WA\n",
		"a comment in Latin-1":   "# M\xfcnchen\n" + plain,
		"Excel's CSV in UTF-8":   "\ufeffNetwork,Country,State\r\n10.1.0.0/16,DE,\r\n10.2.0.0/16,US,WA\r\n,,\r\n",
		"Excel's CSV in Germany": "sep=;\r\nIP range;Country code;Subdivision\r\n10.1.0.0/16;DE;\r\n10.2.0.0/16;US;WA\r\n",
		"Excel's Unicode text":   utf16,
		"an old Mac":             strings.ReplaceAll(plain, "\n", "\r"),
		"a header with spaces":   "network country state\n10.1.0.0/16 DE\n10.2.0.0/16 US WA\n",
		"other columns":          "Site,CIDR,Country,country_code,Region\n\"Berlin,\nfloor 2\",10.1.0.0/16,Germany,DE,\nSt. Helens 19\" rack #2,10.2.0.0/16,USA,US,US-WA\n",
		"a geofeed":              "10.1.0.0/16,DE,,Berlin,\n10.2.0.0/16,US,US-WA,Seattle,98101\n10.3.0.0/16,,,,\n",
		"ranges in two columns":  "\"10.1.0.0\",\"10.1.255.255\",\"DE\"\n10.2.0.0,10.2.255.255,US,WA\n",
		"ranges with a header":   "start_ip,end_ip,country,state\n10.1.0.0,10.1.255.255,DEU\n10.2.0.0,10.2.255.255,USA,WA\n",
		"ranges with dashes":     "10.1.0.0-10.1.255.255 DE\n10.2.0.0 – 10.2.255.255 US-WA\n",
		"semicolons at the end":  "10.1.0.0/16 DE;\n10.2.0.0/16 US-WA;\n",
		"a router's addresses":   "10.1.0.1/16 DE\n10.2.3.4/16 US WA\n",
		"a line twice":           plain + plain,
	} {
		table, err := build(Builder{}, list)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}

		const want = "unknown; EU DE; EU DE; NA US-WA; NA US-WA; unknown"
		if got := locate(table, "10.0.255.255 10.1.0.0 10.1.255.255 10.2.0.0 10.2.255.255 10.3.0.0"); got != want {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestPlacesInLists(t *testing.T) {
	for line, want := range map[string]string{
		"10.0.0.1 UK":               "EU GB",
		"10.0.0.1 XK":               "EU XK",
		"10.0.0.1 NA":               "AF NA", // Namibia
		"10.0.0.1 MX":               "NA MX",
		"10.0.0.1 AQ":               "AN AQ",
		"10.0.0.1 EU":               "EU Europe",
		"10.0.0.1 North America":    "NA North America",
		"10.0.0.1,south america":    "SA South America",
		"10.0.0.1 ZZ":               "unknown",
		"10.0.0.1 JP 13":            "AS JP-13",
		"10.0.0.1 JP 13 35.7 139.7": "AS JP-13 (35.70, 139.70)",
		"10.0.0.1;AU;-33,9;151,2":   "OC AU (-33.90, 151.20)",
		"ip,continent,country\n10.0.0.1,Europe,TR":  "EU TR",
		"ip,continent\n10.0.0.1,NA":                 "NA North America",
		"lon,lat,cc,ip\n-46.6,-23.6,BR,10.0.0.0/24": "SA BR (-23.60, -46.60)",
		"0.0.0.0/0 FR": "EU FR",
	} {
		table, err := build(Builder{}, line)
		if err != nil {
			t.Errorf("%q: %v", line, err)
		} else if got := locate(table, "10.0.0.1"); got != want {
			t.Errorf("%q: got %s, want %s", line, got, want)
		}
	}
}

func TestBrokenLists(t *testing.T) {
	for list, want := range map[string]string{
		"":                                      "lists no network",
		"network,country\n":                     "lists no network",
		"<html><body>Forbidden</body></html>":   "line 1: it has no network",
		"network,geoname_id\n10.0.0.0/8,1":      "use the file that ends in .mmdb",
		"# sites\n\n10.0.0.0/8":                 `line 3: "10.0.0.0/8" has no country`,
		"10.0.0.0/8 DE\n10.1.0.0/33 DE":         `line 2: "10.1.0.0/33" is not a network`,
		"10.0.0.0/8 DE\nhome-1 DE":              "or region:NAME",
		"10.0.0.0/8 Germany":                    `"Germany" is not a country's code`,
		"10.0.0.0/8 JJ":                         `"JJ" is not a country's code`,
		"10.0.0.0/8,DE,Berlin office":           "add a header",
		"10.0.0.0/8,US,CA-BC":                   "not the code of a subdivision of US",
		"10.0.0.0/8 DE 148.1 11.6":              "latitude must be from -90 to 90",
		"10.0.0.0/8 DE NaN 11.6":                "latitude must be from -90 to 90",
		"ip,cc,lat,lon\n10.0.0.0/8,DE,48":       "not a latitude and a longitude",
		"ip,continent\n10.0.0.0/8,Atlantis":     "not the code of a continent",
		"10.0.0.9-10.0.0.1 DE":                  "cannot end a range",
		"10.0.0.9,2001:db8::1,DE":               "cannot end a range",
		"10.0.0.0/8 DE\n10.0.0.0/8 FR":          "line 2: it has the location FR, but line 1 has DE",
		"region:a-1 DE\nregion:a-1 FR":          "but line 1 has DE",
		"region:Home DE":                        "not the name of a region",
		"10.1.0.0/16,DE,,\"Ulm\n10.2.0.0/16,FR": "line 1: a quotation mark is not closed",
		"PK\x03\x04":                            "save it as CSV",
		"\x00\x00\x01":                          "neither a list",
	} {
		if _, err := build(Builder{}, list); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", list, err, want)
		}
	}
}

func TestIPv6AndRegions(t *testing.T) {
	table, err := build(Builder{CountriesOnly: true}, "2001:db8::/32 DE\n2001:db8:0:1::53 US Washington\nffff::/16 FR\nregion:home-1 DE BY 48.1 11.6")
	require.NoError(t, err)

	const want = "EU DE; NA US; EU DE; EU FR; unknown"
	if got := locate(table, "2001:db8::1 2001:db8:0:1::1 2001:db8:0:2:: ffff:ffff:ffff:ffff::1 32.1.13.184"); got != want {
		t.Errorf("got %s", got)
	}
	if got := table.Regions["home-1"].String(); got != "DE-BY (48.10, 11.60)" {
		t.Errorf("the region is in %s", got)
	}
}

func TestListOfOneArea(t *testing.T) {
	var b Builder
	require.NoError(t, b.ReadArea(strings.NewReader("10.1.0.0/16\n10.3.0.0/16\n"), "us-wa"))
	table, err := b.Table()
	require.NoError(t, err)

	if got := locate(table, "10.1.0.1 10.2.0.1 10.3.0.1"); got != "NA US-WA; unknown; NA US-WA" {
		t.Errorf("got %s", got)
	}
}

// TestOverlappingRanges compares the table with a search through all lines of all files.
func TestOverlappingRanges(t *testing.T) {
	type line struct{ first, last int }
	countries := []string{"DE", "FR", "ZZ"}
	drawLine := rapid.Custom(func(t *rapid.T) line {
		first := rapid.IntRange(0, 15).Draw(t, "first")
		return line{first, rapid.IntRange(first, 15).Draw(t, "last")}
	})
	drawFile := rapid.MapOfN(drawLine, rapid.SampledFrom(countries), 1, 8)

	rapid.Check(t, func(t *rapid.T) {
		var lists []string
		var want [16]string
		for _, file := range rapid.SliceOfN(drawFile, 1, 3).Draw(t, "files") {
			list := ""
			for size := 15; size >= 0; size-- { // the smallest range is applied last
				for first := range 16 {
					country, ok := file[line{first, first + size}]
					if !ok {
						continue
					}
					list += fmt.Sprintf("255.255.255.%d-255.255.255.%d %s\n", 240+first, 240+first+size, country)
					for i := first; i <= first+size; i++ {
						want[i] = strings.TrimPrefix(country, "ZZ")
					}
				}
			}
			lists = append(lists, list)
		}

		table, err := build(Builder{}, lists...)
		if err != nil {
			t.Fatal(err)
		}
		for i, country := range want {
			if got, _ := table.Lookup(netip.AddrFrom4([4]byte{255, 255, 255, byte(240 + i)})); got.Country != country {
				t.Fatalf("address %d is in %q, want %q:\n%s", 240+i, got.Country, country, strings.Join(lists, "\n"))
			}
		}
	})
}
