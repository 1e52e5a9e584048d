// Package stacktest runs a cloud in simulated time, for the tests of CloudFormation and other services that take many steps.
// The services, their loops and the object store are real. The hosts only report that they have done what the state asks of them.
//
// A package that uses it must call objectstest.Main first in its TestMain.
package stacktest

import (
	"context"
	"errors"
	"log/slog"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

// What a Cloud has from the start. The region has the zones a, b and c, and each account has a default VPC.
const (
	Region      = "eu-central-1"
	Account     = "111111111111"
	Operator    = "222222222222"
	Image       = "ami-0123456789abcdef0"
	SecondImage = "ami-0123456789abcdef1"
)

// patience is the simulated time after which Await gives up.
const patience = 4 * time.Hour

// Map is value.Map.
type Map = value.Map

// Cloud is a cloud, and the root user of Account.
type Cloud struct {
	*Caller
	// DB is the state. Its updates bypass the Hook.
	DB store.DB
	// HostsPaused keeps the hosts from reporting, so that instances stay pending, for example.
	HostsPaused atomic.Bool
	// TurnMemory is what the account's share of memory has left for a turn of a loop, in bytes. Zero is no limit.
	TurnMemory atomic.Int64

	t      *testing.T
	config services.Config
	env    atomic.Pointer[kit.Env]
	hook   atomic.Pointer[Hook]
	stop   func() // ends the leader's term
}

var instanceTypes = sync.OnceValue(ec2.StandardTypes)

// Run runs a test with a new cloud. The test must use the t that it is given, and cannot have subtests.
func Run(t *testing.T, test func(t *testing.T, c *Cloud), changes ...func(*services.Config)) {
	t.Helper()
	objects := objectstest.NewOutside(t)
	synctest.Test(t, func(t *testing.T) {
		c := &Cloud{t: t, config: newConfig(t)}
		c.config.Objects = objects
		for _, change := range changes {
			change(&c.config)
		}
		c.Caller = c.Root(Account)

		memory := store.NewMemory()
		memory.SealWith(c.config.Keys)
		c.DB = eventbus.Wrap(ledger.Wrap(memory))
		c.Write(c.populate)

		defer background(c.runHosts)()
		c.lead()
		defer func() { c.stop() }()
		synctest.Wait()
		test(t, c)
	})
}

func newRegion(name string) ec2.Region {
	region := ec2.Region{Name: name}
	for _, zone := range []string{name + "a", name + "b", name + "c"} {
		region.Zones = append(region.Zones, ec2.Zone{Name: zone, ID: model.ZoneID(zone)})
	}
	return region
}

func newConfig(t *testing.T) services.Config {
	return services.Config{
		Env: kit.Env{
			Log:      slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn})),
			Operator: Operator, Keys: seal.New(), Metrics: noMetrics{}, Mail: true, CheckTarget: new(eventbus.Targets).Check,
		},
		EC2: ec2.Deps{
			Regions: []ec2.Region{newRegion(Region)}, Types: instanceTypes(),
			PublicPool: netip.MustParsePrefix("100.127.0.0/24"), IPv6Pool: netip.MustParsePrefix("2001:db8::/48"),
		},
	}
}

func (c *Cloud) populate(tx *store.Tx) (err error) {
	for _, id := range []string{Account, Operator} {
		err = errors.Join(err, store.Accounts.Put(tx, &model.Account{ID: id, Name: id, QuotaSchema: store.Schema}),
			services.Remover(c.config).EnsureAccount(tx, id))
	}
	for _, id := range []string{Image, SecondImage} {
		err = errors.Join(err, store.Images.Put(tx, &model.Image{
			ID: id, Owned: model.Owned{Account: Operator, Region: c.Identity.Region}, Name: id, Digest: "00", VirtualBytes: 1 << 30, Public: true,
			Arch: "x86_64", RootDevice: "/dev/xvda", State: "available", BootMode: "legacy-bios", SnapshotID: "snap" + id[len("ami"):],
		}))
	}
	return errors.Join(err, c.addHosts(tx))
}

// background runs a function until stop is called.
func background(run func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { run(ctx) })
	return func() {
		cancel()
		running.Wait()
	}
}

// lead starts new services and their loops. Events are queued in the state, but not delivered, so nothing uses the network.
func (c *Cloud) lead() {
	env, db := services.New(c.config), hookedDB{c.DB, c}
	c.env.Store(env)
	core := &control.Control{
		DB: db, Log: env.Log, Placement: c.config.EC2.Placement, Fenced: func(string) bool { return false },
		EnsureAccounts: func(tx *store.Tx) error { return envelope.Maintain(tx, env.Keys) },
	}

	loops := append(slices.Concat(core.Loops(), env.Loops()), services.Remover(c.config).Loop())
	for i, l := range loops {
		loops[i].Do = func(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
			return l.Do(bounded.WithReservation(ctx, turnMemory{c}), db, key, now)
		}
	}

	c.stop = background(func(ctx context.Context) {
		reconcile.Runner{DB: db, Log: env.Log, Interval: 5 * time.Second, CheckGrowth: env.CheckGrowth}.Run(ctx, loops...)
	})
}

// turnMemory is a bounded.Reservation that is limited by TurnMemory.
type turnMemory struct{ *Cloud }

func (m turnMemory) Grow(bytes int) bool {
	limit := m.TurnMemory.Load()
	return limit == 0 || int64(bytes) <= limit
}

func (turnMemory) Renew(context.Context, int) error { return bounded.ErrNoMemory }

// ReplaceLeader stops all loops, discards the services' memory, and starts new services on the same state. It waits for the loops,
// so a Hook must not call it. A Hook can instead signal the test, and block until its context ends.
func (c *Cloud) ReplaceLeader() {
	c.stop()
	c.lead()
}

// Env returns the current leader's services.
func (c *Cloud) Env() *kit.Env { return c.env.Load() }

// Hook runs instead of an update by a loop or a Caller, on its goroutine. To let the update happen, it returns
// Cloud.DB.Update(ctx, m, change).
type Hook func(ctx context.Context, m store.Meta, change func(*store.Tx) error) error

// SetHook sets the Hook. nil removes it.
func (c *Cloud) SetHook(h Hook) { c.hook.Store(&h) }

type hookedDB struct {
	store.DB
	cloud *Cloud
}

// Update implements store.DB.
func (db hookedDB) Update(ctx context.Context, m store.Meta, change func(*store.Tx) error) error {
	if h := db.cloud.hook.Load(); h != nil && *h != nil {
		return (*h)(ctx, m, change)
	}
	return db.DB.Update(ctx, m, change)
}

// Write changes the state directly, for what no action can do.
func (c *Cloud) Write(change func(*store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.DB.Update(c.t.Context(), store.Meta{Action: "test"}, change))
}

// Root returns the root user of an account.
func (c *Cloud) Root(account string) *Caller {
	region := c.config.EC2.Regions[0].Name
	return &Caller{cloud: c, Identity: action.Identity{Account: account, Region: region, User: "root", Secure: true}}
}

// Await lets time pass until a condition on the state holds. It ends the test if that takes hours.
func (c *Cloud) Await(what string, done func() bool) {
	c.t.Helper()
	if !c.within(patience, done) {
		c.t.Fatalf("still waiting for %s after %v", what, patience)
	}
}

// Pass lets simulated time pass.
func (c *Cloud) Pass(d time.Duration) { c.within(d, func() bool { return false }) }

func (c *Cloud) within(limit time.Duration, done func() bool) bool {
	for timeout := time.After(limit); ; {
		changed := c.DB.Changed()
		if done() {
			return true
		}
		select {
		case <-changed:
		case <-timeout:
			return false
		}
	}
}

// noMetrics is a metric.Store without samples.
type noMetrics struct{}

// Read implements metric.Store.
func (noMetrics) Read(context.Context, model.Owned, model.Metric, time.Time, time.Time) ([]metric.Series, error) {
	return nil, nil
}

// Put implements metric.Store.
func (noMetrics) Put([]metric.Series) error { return nil }

// List implements metric.Store.
func (noMetrics) List(context.Context, model.Owned, string, string, time.Time) ([]model.Metric, error) {
	return nil, nil
}
