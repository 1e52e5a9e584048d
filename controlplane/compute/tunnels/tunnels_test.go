package tunnels

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// cluster has the hosts a, b and c, which apply the settings only when a test tells them to.
type cluster struct {
	t       rapid.TB
	update  func(func(*store.Tx) error) error
	db      *store.Memory
	applied map[string]model.TunnelEncryption
}

var hostNames = []string{"a", "b", "c"}

func newCluster(t *testing.T, fail rapid.TB) *cluster {
	c := &cluster{t: fail, db: store.NewMemory(), applied: map[string]model.TunnelEncryption{}}
	c.update = func(fn func(*store.Tx) error) error { return c.db.Update(t.Context(), store.Meta{}, fn) }
	for n, name := range hostNames {
		c.applied[name] = c.settings()
		c.must(func(tx *store.Tx) error {
			return store.Hosts.Put(tx, &model.Host{
				ID: name, Name: name, Up: true, Underlay: netip.AddrFrom4([4]byte{10, 0, 0, byte(n)}), Features: []string{model.FeatureEncryptedTunnels},
			})
		})
	}
	return c
}

func (c *cluster) must(fn func(*store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.update(fn))
}

func (c *cluster) settings() model.TunnelEncryption { return Settings(c.db.Stale()) }

func configure(r Request) func(*store.Tx) error {
	return func(tx *store.Tx) error { return Configure(tx, r) }
}

func (c *cluster) changeHost(name string, change func(*model.Host)) {
	c.must(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, name)
		change(&h)
		return store.Hosts.Put(tx, &h)
	})
}

// apply lets a host take the current step and report it.
func (c *cluster) apply(name string) {
	s := c.settings()
	c.applied[name] = s
	c.changeHost(name, func(h *model.Host) {
		h.Encryption = model.HostEncryption{Step: s.Step}
		for _, generation := range s.Accept {
			if generation != 0 {
				h.Encryption.Keys = append(h.Encryption.Keys, model.TunnelKey{Generation: generation, Port: 7448})
			}
		}
	})
}

// settle lets some hosts follow for as many steps as three changes take.
func (c *cluster) settle(names ...string) model.TunnelEncryption {
	for range 10 {
		for _, name := range names {
			c.apply(name)
		}
		c.must(Advance)
	}
	return c.settings()
}

// However the operator's requests and slow hosts interleave, every host accepts what every other host sends.
func TestHostsAlwaysUnderstandEachOther(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		c := newCluster(t, r)
		for _, event := range rapid.SliceOfN(rapid.SampledFrom(strings.Fields("a b c a b c on off rotate")), 40, 80).Draw(r, "events") {
			if slices.Contains(hostNames, event) {
				c.apply(event)
				c.must(Advance)
			} else {
				c.must(configure(Request{Enabled: new(event != "off"), Rotate: event == "rotate"}))
			}
			for from, sender := range c.applied {
				for to, receiver := range c.applied {
					if !slices.Contains(receiver.Accept, sender.Send) {
						r.Fatalf("%s sends generation %d, and %s accepts %v", from, sender.Send, to, receiver.Accept)
					}
				}
			}
			if a := c.settings().Accept; len(a) == 2 && !slices.Contains(a, 0) && a[0]%2 == a[1]%2 {
				r.Fatalf("the generations %v need the same port", a)
			}
		}
		if s := c.settle(hostNames...); Changing(s) || s.RotateNow || s.Enabled != (s.Send != 0) {
			r.Fatalf("the cluster ends in %+v", s)
		}
	})
}

func TestNoHostSwitchesBeforeAllAreReady(t *testing.T) {
	for want, change := range map[string]func(*model.Host){
		"no handshake with b; check that firewalls pass UDP port 7448": func(h *model.Host) { h.Encryption.Silent, h.Encryption.Waiting = []string{"b"}, 1 },

		"no module":  func(h *model.Host) { h.Encryption.Problem = "no module" },
		"its key":    func(h *model.Host) { h.Encryption.Keys = nil },
		"upgrade it": func(h *model.Host) { h.Features = nil },
		"it is down": func(h *model.Host) { h.Up = false },
	} {
		c := newCluster(t, t)
		c.must(func(tx *store.Tx) error {
			return store.Boots.Put(tx, &model.Boot{ID: model.BootID("i-1", 1), Instance: "i-1", Epoch: 1, Host: "a"})
		})
		c.must(configure(Request{Enabled: new(true)}))
		c.apply("a")
		c.changeHost("a", change)
		s := c.settle("b", "c")
		if got := Obstacles(c.db.Stale(), s); s.Send != 0 || len(got) != 1 || !strings.Contains(got["a"], want) {
			t.Errorf("hosts send generation %d, and the obstacles are %v; want %q", s.Send, got, want)
		}
		c.changeHost("a", func(h *model.Host) { h.Up = false })
		c.must(configure(Request{IgnoreDown: true}))
		if s := c.settle("b", "c"); s.Send != 1 || Changing(s) || s.IgnoreDown {
			t.Errorf("without the host that is down, the cluster ends in %+v", s)
		}
	}
}

func TestKeysAreReplacedWhenTheyAreDue(t *testing.T) {
	c := newCluster(t, t)
	c.must(configure(Request{Enabled: new(true)}))
	s := c.settle(hostNames...)
	after := func(age time.Duration) string {
		return fmt.Sprint(following(c.db.Stale(), s, s.Changed.Add(age)).Accept)
	}
	if early, due := after(DefaultRotation-time.Second), after(DefaultRotation); early != "[1]" || due != "[1 2]" {
		t.Errorf("hosts accept %s before the keys are due, and then %s", early, due)
	}
	s.RotateEvery = 0
	if after(10*DefaultRotation) != "[1]" {
		t.Error("the keys are replaced although rotation is off")
	}
}

func TestRefusedRequests(t *testing.T) {
	c := newCluster(t, t)
	c.changeHost("b", func(h *model.Host) { h.Features = nil })
	for want, r := range map[string]Request{
		"host b runs a release": {Enabled: new(true)}, "no keys to replace": {Rotate: true}, "once an hour": {RotateEvery: new(time.Minute)},
	} {
		if err := c.update(configure(r)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
