package dispatch

import (
	"fmt"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestMembers: hosts hear of all addresses of the cluster's machines, and of the ports of each
// other's tunnels.
func TestMembers(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	if got := Assignments(db.Stale(), hostA)["members/all"]; got != nil {
		t.Errorf("a host alone hears of %v", got)
	}
	peered(t, db)
	s := &Server{DB: db}
	hello := &agentpb.Hello{HostId: hostB, Region: owner.Region, Zone: "eu-central-1a", Name: "b", Underlay: "192.168.7.2", TunnelPort: 8472, Addresses: []string{"10.0.0.2", "192.168.7.2", "no address"}}
	require.NoError(t, s.register(t.Context(), hello))
	update(t, db, func(tx *store.Tx) error {
		return store.Servers.Put(tx, &model.Server{ID: "server-1", Address: "192.168.7.9:7443", NextAddress: "192.168.8.9:7443",
			IPv6: []netip.Addr{netip.MustParseAddr("2001:db8::9")}})
	})
	update(t, db, func(tx *store.Tx) error {
		return store.APIAddresses.Put(tx, &model.APIAddress{ID: model.APIAddressID, IP: netip.MustParseAddr("192.168.7.5"), Port: 8443})
	})
	const want = "[10.0.0.2 192.168.7.1 192.168.7.2 192.168.7.5 192.168.7.9 192.168.8.9 2001:db8::9]"
	a, b := Assignments(db.Stale(), hostA), Assignments(db.Stale(), hostB)
	for _, of := range []map[string]*agentpb.Item{a, b} {
		if got := fmt.Sprint(of["members/all"].GetMembers().GetAddresses()); got != want {
			t.Errorf("members are %s, want %s", got, want)
		}
	}
	if r := a["remote/eni-nat"].GetRemote(); r.GetPort() != 8472 || r.Host != netip.MustParseAddr("192.168.7.2").String() {
		t.Errorf("the interface on the other host: %v", r)
	}
}
