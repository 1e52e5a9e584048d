// Package geotest writes databases in the MaxMind DB format for tests. Real databases must not be redistributed.
package geotest

import (
	"bytes"
	"net"
	"testing"

	"github.com/maxmind/mmdbwriter"
	"github.com/maxmind/mmdbwriter/mmdbtype"

	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/test/require"
)

// Built is when each database claims to have been built, in seconds since 1970.
const Built = 1_790_000_000

// Record is what a database says about a network. Its values are strings, numbers of type float64 and float32, records,
// and slices of records.
type Record map[string]any

// City returns a record with the fields that MaxMind documents for its databases of cities.
func City(p geo.Place) Record {
	r := Record{
		"continent": Record{"code": p.Continent, "names": Record{"en": geo.Continents[p.Continent]}},
		"country":   Record{"iso_code": p.Country},
	}
	if p.Subdivision != "" {
		r["subdivisions"] = []Record{{"iso_code": p.Subdivision}, {"iso_code": "SUB"}}
	}
	if p.HasPosition() {
		r["location"] = Record{"latitude": p.Latitude, "longitude": p.Longitude}
	}
	return r
}

// Database returns a database with a record for each network. The networks must not overlap.
func Database(t testing.TB, networks map[string]Record) []byte {
	t.Helper()
	return DatabaseBuiltAt(t, Built, networks)
}

// DatabaseBuiltAt is Database with another time than Built.
func DatabaseBuiltAt(t testing.TB, built int64, networks map[string]Record) []byte {
	t.Helper()
	tree, err := mmdbwriter.New(mmdbwriter.Options{DatabaseType: "Test-City", BuildEpoch: built, IncludeReservedNetworks: true})
	require.NoError(t, err)

	for cidr, record := range networks {
		_, network, err := net.ParseCIDR(cidr)
		require.NoError(t, err)
		require.NoError(t, tree.Insert(network, convert(record)))
	}

	var file bytes.Buffer
	_, err = tree.WriteTo(&file)
	require.NoError(t, err)
	return file.Bytes()
}

func convert(value any) mmdbtype.DataType {
	switch v := value.(type) {
	case Record:
		fields := mmdbtype.Map{}
		for key, field := range v {
			fields[mmdbtype.String(key)] = convert(field)
		}
		return fields
	case []Record:
		var list mmdbtype.Slice
		for _, element := range v {
			list = append(list, convert(element))
		}
		return list
	case float64:
		return mmdbtype.Float64(v)
	case float32:
		return mmdbtype.Float32(v)
	}
	return mmdbtype.String(value.(string))
}
