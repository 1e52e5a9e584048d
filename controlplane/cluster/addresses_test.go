package cluster

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
)

func TestTheLeaderWritesItsIPv6Addresses(t *testing.T) {
	var machine []string
	c := &Cluster{cfg: Config{Member: memberOf(t, authority(t), pki.RoleServer, "server-1"), Log: slog.New(slog.DiscardHandler)}}
	c.cfg.InterfaceAddrs = func() (out []net.Addr, err error) {
		for _, text := range machine {
			ip, network, _ := net.ParseCIDR(text)
			out = append(out, &net.IPNet{IP: ip, Mask: network.Mask})
		}
		if out == nil {
			err = errors.New("interrupted")
		}
		return out, err
	}
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return putServer(tx, model.Server{ID: c.ID(), Address: "a:1"}) })
	require.NoError(t, err)
	for _, step := range []struct {
		machine []string
		want    string
	}{
		{[]string{"::1/128", "fd12::9/64", "10.0.0.9/24", "fe80::9/64", "2001:db8:1::9/64"}, "[2001:db8:1::9 fd12::9]"},
		{nil, "[2001:db8:1::9 fd12::9]"},
		{[]string{"2001:db8:2::9/64"}, "[2001:db8:2::9]"},
	} {
		machine, c.addresses.read = step.machine, time.Time{}
		require.NoError(t, c.writeLocalFacts(t.Context(), db))
		if got := fmt.Sprint(store.Servers.Get(db.Stale(), c.ID()).IPv6); got != step.want {
			t.Errorf("with %v, the row has %s, want %s", machine, got, step.want)
		}
	}
	if got := c.ipv6Addresses(store.NewReplica().View()); got != nil {
		t.Errorf("an older schema gets %v", got)
	}
}
