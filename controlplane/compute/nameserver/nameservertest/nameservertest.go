// Package nameservertest writes hosted zones for tests, and serves them on the loopback address.
package nameservertest

import (
	"context"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/geolocation"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/geo/geofile"
	"github.com/micacloud/mica/internal/test/require"
)

// Update changes the state, and ends the test if that fails.
func Update(t testing.TB, db store.DB, change func(*store.Tx) error) {
	t.Helper()
	require.NoError(t, db.Update(context.Background(), store.Meta{}, change))
}

// AddZone stores a zone with its SOA and NS records, and with the sets. Negative answers have a TTL of 300.
func AddZone(t testing.TB, db store.DB, z model.HostedZone, sets ...model.RecordSet) {
	t.Helper()
	Update(t, db, func(tx *store.Tx) error {
		z.CallerReference = z.ID
		return store.HostedZones.Put(tx, &z)
	})
	Put(t, db, z.ID, Set(z.Name, "SOA", "ns.cloud.test. hostmaster.cloud.test. 1 7200 900 1209600 300"), Set(z.Name, "NS", "ns.cloud.test."))
	Put(t, db, z.ID, sets...)
}

// Set returns a simple record set with a TTL of 900.
func Set(name, recordType string, values ...string) model.RecordSet {
	return model.RecordSet{Name: strings.ToLower(name), Type: recordType, TTL: 900, Values: values}
}

// Put stores record sets in a zone.
func Put(t testing.TB, db store.DB, zone string, sets ...model.RecordSet) {
	t.Helper()
	Update(t, db, func(tx *store.Tx) error {
		for _, set := range sets {
			set.Zone, set.ID = zone, model.RecordSetID(zone, set.Name, set.Type, set.SetIdentifier)
			if err := store.RecordSets.Put(tx, &set); err != nil {
				return err
			}
		}
		return nil
	})
}

// Serve runs a server until the test ends, and returns its address.
func Serve(t testing.TB, s *nameserver.Server) string {
	t.Helper()
	udp, tcp, err := nameserver.Listen("127.0.0.1:0")
	require.NoError(t, err)
	done := make(chan error)
	go func() { done <- s.Serve(t.Context(), udp, tcp) }()
	t.Cleanup(func() {
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return udp.LocalAddr().String()
}

// Encode returns the table of a list of networks, as `mica geolocation import` sends it.
func Encode(t testing.TB, list string) []byte {
	t.Helper()
	var builder geofile.Builder
	_, err := builder.Read(strings.NewReader(list))
	require.NoError(t, err)
	table, err := builder.Table()
	require.NoError(t, err)

	encoded, err := table.Encode()
	require.NoError(t, err)
	return encoded
}

// Locate replaces the geolocation data with a list of networks.
func Locate(t testing.TB, db store.DB, list string) {
	t.Helper()
	prepared, err := geolocation.Prepare(Encode(t, list), []model.GeoSource{{File: "list.txt"}})
	require.NoError(t, err)
	Update(t, db, prepared.Save)
}
