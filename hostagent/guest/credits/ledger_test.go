package credits

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// guest has two vCPUs, and earns 6 credits an hour, like a t3.nano.
type guest struct {
	t      *testing.T
	ledger *Ledger
	boot   *agentpb.Boot
	now    time.Time
	used   time.Duration
}

func newGuest(t *testing.T, terms *agentpb.CPUCredits) *guest {
	terms.PerHour = 6
	g := &guest{t: t, ledger: &Ledger{}, now: time.Unix(1e9, 0), boot: &agentpb.Boot{InstanceId: "i-1", Epoch: 1, Vcpus: 2, CpuCredits: terms}}
	g.ledger.Count(g.boot, 0, g.now)
	return g
}

// runs lets the guest try to use a share of each vCPU, within its limit.
func (g *guest) runs(d time.Duration, share float64) {
	const step = 10 * time.Second
	for range d / step {
		got := share
		if limit := g.ledger.Limit(g.boot); limit > 0 {
			got = min(share, limit)
		}
		g.now, g.used = g.now.Add(step), g.used+time.Duration(2*got*float64(step))
		g.ledger.Count(g.boot, g.used, g.now)
	}
}

func (g *guest) has(usage, balance, surplus, charged float64) {
	g.t.Helper()
	m := g.ledger.Metrics(g.boot)
	got := [...]float64{m["CPUCreditUsage"], m["CPUCreditBalance"], m["CPUSurplusCreditBalance"], m["CPUSurplusCreditsCharged"]}
	if want := [...]float64{usage, balance, surplus, charged}; m == nil || got != want {
		g.t.Fatalf("usage, balance, surplus and charge are %v, want %v", got, want)
	}
}

func TestStandardGuest(t *testing.T) {
	g := newGuest(t, &agentpb.CPUCredits{AtLaunch: 60})
	g.runs(30*time.Hour, 0)
	g.has(0, 144+60, 0, 0)
	g.runs(time.Hour, 0.05) // the baseline, from the launch credits
	g.has(6, 144+54, 0, 0)

	// Without enforcement, it keeps its speed and owes nothing.
	g.runs(10*time.Hour, 1)
	g.has(1200, 0, 0, 0)
	g.runs(time.Hour, 0)
	g.has(0, 6, 0, 0)
}

func TestUnlimitedGuest(t *testing.T) {
	g := newGuest(t, &agentpb.CPUCredits{Unlimited: true})
	g.runs(time.Hour, 1)
	g.has(120, 0, 114, 0)
	g.runs(time.Hour, 1)
	g.has(120, 0, 144, 84)
	g.runs(4*time.Hour, 0)
	g.has(0, 0, 120, 0)

	g.boot.CpuCredits.Unlimited = false
	g.runs(10*time.Second, 0)
	g.has(0, 0, 0, 120)
}

func TestEnforcedGuestGetsItsBaseline(t *testing.T) {
	g := newGuest(t, &agentpb.CPUCredits{Enforced: true})
	g.runs(10*time.Hour, 1)
	if spent := g.used.Minutes(); spent < 60 || spent > 61 || g.ledger.Limit(g.boot) != 0.05 {
		t.Errorf("it earned 60 credits, spent %v, and has the limit %v", spent, g.ledger.Limit(g.boot))
	}

	g.runs(10*time.Minute, 0)
	if limit := g.ledger.Limit(g.boot); limit != 0 {
		t.Errorf("after a rest, it has the limit %v", limit)
	}
}

func TestBalanceOutlivesTheAgentAndTheHost(t *testing.T) {
	g := newGuest(t, &agentpb.CPUCredits{})
	g.runs(10*time.Hour, 0)
	path := filepath.Join(t.TempDir(), "credits")
	require.NoError(t, g.ledger.Save(path))

	// The guest uses 20 credits in an hour without an agent.
	g.ledger = &Ledger{}
	require.NoError(t, g.ledger.Load(path))
	g.now, g.used = g.now.Add(time.Hour), g.used+20*time.Minute
	g.ledger.Count(g.boot, g.used, g.now)
	g.has(20, 46, 0, 0)

	exported := g.ledger.Export(g.boot)
	g.ledger, g.boot.Epoch, g.used = &Ledger{}, 2, time.Minute
	require.NoError(t, g.ledger.Import("i-1", 2, exported))
	g.ledger.Count(g.boot, g.used, g.now)
	g.runs(time.Hour, 0)
	g.has(0, 52, 0, 0)

	g.boot.Epoch = 3 // after a stop
	g.ledger.Count(g.boot, 0, g.now)
	g.has(0, 0, 0, 0)

	g.ledger.Retain(func(string, int64) bool { return false })
	if m := g.ledger.Metrics(g.boot); m != nil {
		t.Errorf("a closed account has the metrics %v", m)
	}
}
