package problem

import (
	"errors"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestATenantSeesNeitherRemovedHostsNorIPv6Addresses(t *testing.T) {
	db := store.NewMemory()
	require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return errors.Join(
			store.Hosts.Put(tx, &model.Host{ID: "host-1", Name: "one", Underlay: netip.MustParseAddr("2001:db8::1")}),
			store.RemovedHosts.Put(tx, &model.RemovedHost{ID: "host-2", Name: "two"}),
		)
	}))

	kind := &Kind{QuotesHost: true}
	p := kind.Of(model.Owned{Account: "1"}, "i-1", "", "host-2 (two) was lost at 10:30; dial [2001:db8::1]:443")
	const want = "(a host) ((a host)) was lost at 10:30; dial [(a host)]:443"
	if got := (Cloud{}).forTenant(p, hostWords(db.Stale())).Cause; got != want {
		t.Errorf("the account sees %q, want %q", got, want)
	}
}
