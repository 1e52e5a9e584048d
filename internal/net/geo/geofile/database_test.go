package geofile

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/test/geotest"
	"github.com/micacloud/mica/internal/test/require"
)

func cities(t testing.TB) string {
	washington := func(latitude, longitude float64) geotest.Record {
		return geotest.City(geo.Place{Continent: "NA", Country: "US", Subdivision: "WA", Latitude: latitude, Longitude: longitude})
	}
	fiji := func(longitude float64) geotest.Record {
		return geotest.City(geo.Place{Continent: "OC", Country: "FJ", Latitude: -17, Longitude: longitude})
	}

	return string(geotest.Database(t, map[string]geotest.Record{
		"10.0.0.0/16":   washington(47, -122),
		"10.1.0.0/16":   washington(48, -122),
		"10.2.0.0/16":   geotest.City(geo.Place{Continent: "NA", Country: "US", Subdivision: "OR"}),
		"10.4.0.0/16":   fiji(178),
		"10.5.0.0/16":   fiji(-179),
		"2001:db8::/32": geotest.City(geo.Place{Continent: "EU", Country: "CY"}),
	}))
}

func compress(t testing.TB, file string) string {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, err := w.Write([]byte(file))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return out.String()
}

// archive returns a tar archive with pairs of a name and a content.
func archive(t testing.TB, files ...string) string {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for i := 0; i < len(files); i += 2 {
		require.NoError(t, w.WriteHeader(&tar.Header{Name: files[i], Size: int64(len(files[i+1]))}))
		_, err := w.Write([]byte(files[i+1]))
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return out.String()
}

func TestDatabaseAsItIsDownloaded(t *testing.T) {
	db := cities(t)
	for name, file := range map[string]string{
		"plain":  db,
		"gzip":   compress(t, db),
		"tar.gz": compress(t, archive(t, "City/LICENSE.txt", "text", "City/._City.mmdb", "attributes", "City/City.mmdb", db)),
	} {
		var b Builder
		source, err := b.Read(strings.NewReader(file))
		require.NoError(t, err)
		if source.Database != "Test-City" || source.Built.Unix() != geotest.Built {
			t.Errorf("%s: the source is %+v", name, source)
		}
		table, err := b.Table()
		require.NoError(t, err)

		const want = "NA US-WA (47.50, -122.00); NA US-OR; unknown; OC FJ (-17.01, 179.50); EU CY"
		if got := locate(table, "10.1.2.3 10.2.0.0 10.3.0.0 10.4.0.0 2001:db8::1"); got != want {
			t.Errorf("%s: got %s", name, got)
		}
		if table.Len() != 4 {
			t.Errorf("%s: %d ranges, although the cities of a subdivision should merge", name, table.Len())
		}
	}
}

func TestListCorrectsADatabase(t *testing.T) {
	table, err := build(Builder{CountriesOnly: true}, cities(t), "10.1.2.0/24 DE\n10.4.0.0/14 ZZ")
	require.NoError(t, err)

	if got := locate(table, "10.1.1.1 10.1.2.3 10.2.0.0 10.5.0.0"); got != "NA US; EU DE; NA US; unknown" {
		t.Errorf("got %s", got)
	}
	if table.Len() != 4 {
		t.Errorf("%d ranges, although the subdivisions of a country should merge", table.Len())
	}
}

func TestFieldsOfOtherPublishers(t *testing.T) {
	type r = geotest.Record
	named := func(subdivision string, latitude float64) r {
		return r{
			"country": r{"iso_code": "US"}, "subdivisions": []r{{"names": r{"en": subdivision}}},
			"location": r{"latitude": latitude, "longitude": -100.0},
		}
	}
	table, err := build(Builder{}, string(geotest.Database(t, map[string]r{
		"10.0.0.0/16": {"country": "Germany", "country_code": "DE", "continent": "Europe", "continent_code": "EU"},
		"10.1.0.0/16": {"country": "NA", "continent": "AF"},
		"10.2.0.0/16": {"country_code": "JP", "state1": "Tokyo", "latitude": float32(35.5), "longitude": float32(139.5)},
		"10.3.0.0/16": {"registered_country": r{"iso_code": "FR"}},
		"10.4.0.0/16": {"continent": r{"code": "AS"}},
		"10.5.0.0/16": named("Texas", 31),
		"10.6.0.0/16": named("Nebraska", 41),
		"10.7.0.0/16": {"country": r{"iso_code": "\x1b["}},
	})))
	require.NoError(t, err)

	const want = "EU DE; AF NA; AS JP (35.50, 139.50); EU FR; AS Asia; NA US (31.00, -100.00); NA US (41.00, -100.00); unknown"
	if got := locate(table, "10.0.0.1 10.1.0.1 10.2.0.1 10.3.0.1 10.4.0.1 10.5.0.1 10.6.0.1 10.7.0.1"); got != want {
		t.Errorf("got %s", got)
	}
}

func TestBrokenDatabases(t *testing.T) {
	db := cities(t)
	packed := compress(t, db)
	providers := geotest.Database(t, map[string]geotest.Record{"10.0.0.0/8": {"autonomous_system_organization": "Example"}})

	for _, c := range []struct{ reason, file, want string }{
		{"the end is missing", db[:len(db)/2], "nor a complete database"},
		{"the beginning is missing", db[len(db)/2:], "damaged"},
		{"the download was interrupted", packed[:len(packed)/2], "download it again"},
		{"the archive has CSV files", archive(t, "Blocks.csv", "network"), "no file whose name ends in .mmdb"},
		{"it is a database of providers", string(providers), "has no countries"},
	} {
		if _, err := build(Builder{}, c.file); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.reason, err, c.want)
		}
	}
}

// FuzzRead: no file causes a panic, and a server accepts the table of each file that the client accepts.
func FuzzRead(f *testing.F) {
	f.Add(cities(f))
	f.Add("network;country;lat;lon\n10.0.0.0 - 10.0.0.9;DE;48,1;11,6\nregion:a US-WA\n")
	f.Add("::/0\t\"North America\" # all\n::1,::2,FR")
	f.Fuzz(func(t *testing.T, file string) {
		table, err := build(Builder{}, file)
		if err != nil {
			return
		}

		encoded, err := table.Encode()
		require.NoError(t, err)
		_, err = geo.Decode(encoded)
		require.NoError(t, err)
	})
}
