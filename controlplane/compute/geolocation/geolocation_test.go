package geolocation_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/geolocation"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/test/require"
)

func countryOf(t *testing.T, r store.Reader, address string) string {
	t.Helper()
	table, err := geolocation.Table(r)
	require.NoError(t, err)
	place, _ := table.Lookup(netip.MustParseAddr(address))
	return place.Country
}

// saveLarge saves a table of several parts, in which the last addresses are in Japan.
func saveLarge(t *testing.T, db store.DB) {
	table := &geo.Table{Places: []geo.Place{{}, {Country: "JP"}}, Regions: map[string]geo.Place{"old-1": {Country: "JP"}}}
	random, start := rand.New(rand.NewPCG(1, 2)), uint64(0)
	for i := range 150_000 {
		start += 1 + random.Uint64N(1<<40)
		table.IPv6.Starts = append(table.IPv6.Starts, start)
		table.IPv6.Places = append(table.IPv6.Places, uint16(i%2))
	}

	encoded, err := table.Encode()
	require.NoError(t, err)
	prepared, err := geolocation.Prepare(encoded, nil)
	require.NoError(t, err)
	ns.Update(t, db, prepared.Save)

	if parts := store.GeoParts.Len(db.Stale()); parts < 3 {
		t.Fatalf("the table has only %d parts", parts)
	}
}

func TestImportReplacesEverything(t *testing.T) {
	db := store.NewMemory()
	saveLarge(t, db)
	before := db.Stale()
	if got := countryOf(t, before, "ffff::"); got != "JP" {
		t.Errorf("the large table says %q", got)
	}

	ns.Locate(t, db, "10.0.0.0/8 US-WA\n10.1.0.0/16 Asia\nregion:new-1 DE")
	after := db.Stale()
	if got := countryOf(t, after, "ffff::") + countryOf(t, after, "10.0.0.1"); got != "US" {
		t.Errorf("the small table says %q", got)
	}
	if geolocation.Region(after, "old-1").Known() || geolocation.Region(after, "new-1").Country != "DE" {
		t.Error("the regions were not replaced")
	}
	if got := fmt.Sprint(geolocation.Areas(geolocation.Data(after))); got != "[DE US US-WA Asia Europe North America]" {
		t.Errorf("the areas are %s", got)
	}

	// A question that has begun before the import still sees its own version.
	if got := countryOf(t, before, "ffff::"); got != "JP" {
		t.Errorf("the earlier view says %q", got)
	}

	ns.Update(t, db, geolocation.Delete)
	if v := db.Stale(); countryOf(t, v, "10.0.0.1") != "" || store.GeoParts.Len(v)+store.GeoRegions.Len(v) > 0 {
		t.Error("something is left after the deletion")
	}
}

func TestPrepareRefuses(t *testing.T) {
	damaged := bytes.Clone(ns.Encode(t, "10.0.0.0/8 DE"))
	damaged[len(damaged)-6] ^= 1

	for reason, encoded := range map[string][]byte{
		"nothing":      nil,
		"a wrong bit":  damaged,
		"no locations": ns.Encode(t, "10.0.0.0/8 ZZ"),
	} {
		if _, err := geolocation.Prepare(encoded, nil); err == nil {
			t.Errorf("%s was accepted", reason)
		}
	}
}

func TestUnreadableTableKnowsNoPlace(t *testing.T) {
	db := store.NewMemory()
	ns.Update(t, db, func(tx *store.Tx) error {
		return store.GeoData.Put(tx, &model.GeoData{ID: model.GeoDataID, Digest: "without parts"})
	})

	table, err := geolocation.Table(db.Stale())
	if place, _ := table.Lookup(netip.MustParseAddr("10.0.0.1")); err == nil || place.Known() {
		t.Errorf("got %v, %v", place, err)
	}
}
