package geo

import (
	"errors"
	"maps"
	"math"
	"net/netip"
	"reflect"
	"slices"
	"testing"

	"github.com/klauspost/compress/zstd"
	"pgregory.net/rapid"

	"github.com/micacloud/mica/internal/test/require"
)

var somePlaces = []Place{{}, {Continent: "EU", Country: "DE"}, {"NA", "US", "WA", 47.6, -122.3}}

// drawTable returns a table whose IPv4 ranges start in the first byte, so that a test can try every address that matters.
func drawTable(t *rapid.T) *Table {
	table := &Table{Places: somePlaces, Regions: map[string]Place{"home-1": somePlaces[1]}}
	for i, ranges := range []*Ranges{&table.IPv6, &table.IPv4} {
		shift := 56 * i
		starts := rapid.MapOf(rapid.Uint64Max(math.MaxUint64>>shift), rapid.Uint16Range(0, 2)).Draw(t, "starts")
		*ranges = Ranges{Starts: []uint64{}, Places: []uint16{}}
		for _, start := range slices.Sorted(maps.Keys(starts)) {
			ranges.Starts = append(ranges.Starts, start<<shift)
			ranges.Places = append(ranges.Places, starts[start])
		}
	}
	return table
}

// TestLookupGivesTheWidestPrefix compares Lookup with a search through all ranges. A resolver gives the answer to every
// client in the prefix, so a prefix that is too short sends clients to the wrong site.
func TestLookupGivesTheWidestPrefix(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table := drawTable(t)
		rangeOf := func(first int) int {
			return len(slices.DeleteFunc(slices.Clone(table.IPv4.Starts), func(start uint64) bool { return start > uint64(first)<<56 }))
		}

		first := rapid.IntRange(0, 255).Draw(t, "first byte")
		wantLength := 0
		for ; wantLength < 8; wantLength++ {
			hosts := 0xff >> wantLength
			if rangeOf(first&^hosts) == rangeOf(first|hosts) {
				break
			}
		}
		var want Place
		if n := rangeOf(first); n > 0 {
			want = somePlaces[table.IPv4.Places[n-1]]
		}

		got, length := table.Lookup(netip.AddrFrom4([4]byte{byte(first), 1, 2, 3}))
		if got != want || length != wantLength {
			t.Fatalf("got %v in a /%d, want %v in a /%d", got, length, want, wantLength)
		}
	})
}

func TestEncodingKeepsEverything(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table := drawTable(t)
		encoded, err := table.Encode()
		if err != nil {
			t.Fatal(err)
		}
		if got, err := Decode(encoded); err != nil || !reflect.DeepEqual(got, table) {
			t.Fatalf("got %+v, %v", got, err)
		}

		cut := rapid.IntRange(0, len(encoded)-1).Draw(t, "cut")
		if _, err := Decode(encoded[:cut]); err == nil {
			t.Fatalf("the first %d of %d bytes were accepted", cut, len(encoded))
		}
	})
}

// stored is the content of a table in format 1, as servers have stored it: 10.0.0.0/8 is in Germany.
const stored = "\x4e" + `{"format":1,"places":[{},{"continent":"EU","country":"DE"}],"ipv4":2,"ipv6":0}` + "\x39\x05\x38\x01\x01\x00"

func compress(t testing.TB, plain []byte) []byte {
	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(zstd.SpeedFastest))
	require.NoError(t, err)
	defer encoder.Close()
	return encoder.EncodeAll(plain, nil)
}

func TestStoredTablesStayReadable(t *testing.T) {
	table, err := Decode(compress(t, []byte(stored)))
	require.NoError(t, err)

	if place, length := table.Lookup(netip.MustParseAddr("10.1.2.3")); place.Country != "DE" || length != 8 {
		t.Errorf("got %v in a /%d", place, length)
	}
}

func TestDecodeRefusesHugeCounts(t *testing.T) {
	const head = `{"format":1,"ipv4":4294967295,"ipv6":1}`
	plain := append([]byte{byte(len(head))}, head...)
	if _, err := Decode(compress(t, plain)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("got %v", err)
	}
}

func TestAWSRegionsAreValid(t *testing.T) {
	require.NoError(t, (&Table{Regions: awsRegions}).Check())
}

// FuzzDecode: a table that Decode accepts is safe to search.
func FuzzDecode(f *testing.F) {
	f.Add([]byte(stored))
	f.Add([]byte(stored[:len(stored)-1] + "\x07"))
	f.Fuzz(func(t *testing.T, plain []byte) {
		table, err := Decode(compress(t, plain))
		if err != nil {
			return
		}

		for _, address := range []string{"0.0.0.0", "10.0.0.1", "255.255.255.255", "::", "2001:db8::1"} {
			a := netip.MustParseAddr(address)
			if _, length := table.Lookup(a); length > a.BitLen() {
				t.Errorf("%s is in a /%d", a, length)
			}
		}
	})
}
