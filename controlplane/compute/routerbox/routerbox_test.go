package routerbox

import (
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	gateway    = "vgw-00000000000000001"
	connection = "vpn-00000000000000001"
)

var owner = model.Owned{Account: "111111111111", Region: "north-1"}

// cloud has the hosts a and b, and a gateway with one IPsec connection, whose box is on a.
type cloud struct {
	t  *testing.T
	db store.DB
}

func newCloud(t *testing.T) cloud {
	c := cloud{t, store.NewMemory()}
	c.update(func(tx *store.Tx) error {
		err := errors.Join(
			store.VPNGateways.Put(tx, &model.VPNGateway{ID: gateway, Owned: owner}),
			store.CustomerGateways.Put(tx, &model.CustomerGateway{ID: "cgw-1", Owned: owner}),
			store.VPNConnections.Put(tx, &model.VPNConnection{
				ID: connection, Owned: owner, Gateway: gateway, CustomerGateway: "cgw-1", Tunnels: make([]model.VPNTunnel, 2),
			}))

		for _, id := range []string{"a", "b"} {
			features := []string{model.FeatureRouterBoxes, model.FeatureVPNIPsec}
			err = errors.Join(err, store.Hosts.Put(tx, &model.Host{ID: id, Name: id, Region: owner.Region, Up: true, Features: features}))
		}
		return errors.Join(err, Sync(tx, gateway))
	})
	return c
}

func (c cloud) update(fn func(*store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.db.Update(c.t.Context(), store.Meta{}, fn))
}

// change edits a host, and moves the box if that is due, as the control loop does.
func (c cloud) change(host string, edit func(*model.Host)) {
	c.t.Helper()
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, host)
		edit(&h)
		if err := store.Hosts.Put(tx, &h); err != nil || Due(tx, gateway, tx.Now()).IsZero() {
			return err
		}
		return Sync(tx, gateway)
	})
}

// report reports for a host that the first tunnel runs, and is up or not.
func (c cloud) report(host string, up bool) {
	c.t.Helper()
	tunnels := map[string]model.VPNTunnelStatus{TunnelID(connection, 0): {Running: true, Connected: up, Up: up}}
	c.update(func(tx *store.Tx) error { return Report(tx, host, gateway, tunnels) })
}

func TestPlacement(t *testing.T) {
	c := newCloud(t)
	for _, step := range []struct {
		name, host string
		edit       func(*model.Host)
		want       string
	}{
		{"a cordon interrupts no tunnel", "a", func(h *model.Host) { h.Cordoned = true }, "a"},
		{"a draining host loses the box", "a", func(h *model.Host) { h.Draining = true }, "b"},
		{"the box does not return by itself", "a", func(h *model.Host) { h.Draining, h.Cordoned = false, false }, "b"},
		{"a host without the engine loses the box", "b", func(h *model.Host) { h.Features = h.Features[:1] }, "a"},
		{"an old host never gets it", "b", func(h *model.Host) { h.Features = nil }, "a"},
		{"the last host keeps it while it is down", "a", func(h *model.Host) { h.Up = false }, "a"},
		{"an upgraded host takes over", "b", func(h *model.Host) { h.Features = []string{model.FeatureRouterBoxes} }, "b"},
	} {
		c.change(step.host, step.edit)
		if got := store.RouterBoxes.Get(c.db.Stale(), gateway).Host; got != step.want {
			t.Fatalf("%s: the box is on %q, want %s", step.name, got, step.want)
		}
	}
}

func TestProblems(t *testing.T) {
	c := newCloud(t)
	want := func(when, text string) {
		t.Helper()
		view := c.db.Stale()
		got := strings.Join(Problems(view, store.VPNConnections.Get(view, connection)), " ")
		if !strings.Contains(got, text) || (got == "") != (text == "") {
			t.Errorf("%s: the problems are %q, want %q", when, got, text)
		}
	}

	c.report("a", false)
	want("before the peer has ever connected", "")
	c.report("a", true)
	want("with one of two tunnels", "")
	c.report("b", false)
	want("after a report from another host", "")

	c.change("a", func(h *model.Host) { h.Up = false })
	want("after a move", "has not started")
	c.report("b", false)
	want("without the peer", "waits for the customer gateway")
	c.report("b", true)
	c.change("b", func(h *model.Host) { h.Up = false })
	want("without hosts", "host is down")
}

func TestOrderOfTargets(t *testing.T) {
	block := netip.MustParsePrefix("192.168.0.0/16")
	learned := func(pathLength int) model.VPNTunnelStatus {
		return model.VPNTunnelStatus{Learned: []model.LearnedRoute{{Destination: block, PathLength: pathLength}}}
	}

	routes := RoutesTo([]*model.VPNConnection{
		{ID: "dynamic", Tunnels: make([]model.VPNTunnel, 2), Status: []model.VPNTunnelStatus{learned(3), learned(1)}},
		{ID: "keyless", Tunnels: make([]model.VPNTunnel, 2), WireGuard: true, Routes: []netip.Prefix{block}},
		{ID: "static", Tunnels: make([]model.VPNTunnel, 2), Routes: []netip.Prefix{block}},
	})
	if want := []string{"static-1", "static-2", "dynamic-2", "dynamic-1"}; len(routes) != 1 || !slices.Equal(routes[0].Targets, want) {
		t.Errorf("the routes are %v, want one with the targets %v", routes, want)
	}
}
