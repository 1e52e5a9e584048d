package maintenance

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/proto/agentpb"
)

// powerBench is a bench whose machines can be turned off. Only host-1 and host-2 are servers, besides a witness.
type powerBench struct {
	*bench
	machines map[string]*machine
	orders   []string // each stage that a machine has begun
}

// machine is a machine's part in a shutdown.
type machine struct {
	upkeep.ShutdownStatus
	begun  upkeep.Stage
	silent bool
	busy   bool // its guests do not stop
}

func runOutage(t *testing.T, name string, test func(*powerBench)) {
	run(t, name, func(inner *bench) {
		b := &powerBench{bench: inner, machines: map[string]*machine{}}
		b.servers[2] = Server{ID: "witness", Name: "witness", Voter: true, Healthy: true}
		b.boot("host-1", "host-2", "host-3", "witness")

		b.AskServer = b.serve
		b.Command = func(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error) {
			var in upkeep.Request
			if json.Unmarshal(c.GetUpkeep(), &in) != nil || in.Shutdown == nil {
				return b.command(ctx, host, c)
			}
			out, failure := b.serve(ctx, host, in)
			data, err := json.Marshal(out)
			return &agentpb.Reply{Data: data}, errors.Join(failure, err)
		}
		test(b)
	})
}

func (b *powerBench) boot(names ...string) {
	for _, name := range names {
		b.machines[name] = &machine{ShutdownStatus: upkeep.ShutdownStatus{Boot: time.Now().String()}}
	}
}

func (b *powerBench) serve(ctx context.Context, name string, in upkeep.Request) (upkeep.Reply, error) {
	out, _ := b.answer(ctx, name, in)
	if in.Shutdown == nil {
		return out, nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()

	m := b.machines[name]
	if m.silent || m.begun == upkeep.PowerOff {
		return upkeep.Reply{}, errSilent
	}

	// A real machine ignores an order for another boot. The job must not rely on that.
	if stage := in.Shutdown.Stage; stage > m.begun {
		m.begun = stage
		b.orders = append(b.orders, fmt.Sprint(stage, " ", name))
	}
	if !m.busy {
		m.Finished = m.begun
	}
	out.Shutdown = new(m.ShutdownStatus)
	return out, nil
}

func (b *powerBench) shutDown() string {
	j, err := b.Shutdown(b.t.Context(), ShutdownRequest{Within: 3 * time.Minute})
	require.NoError(b.t, err)
	return j.ID
}

// pass runs all jobs for a time.
func (b *powerBench) pass(d time.Duration) {
	for range d / time.Second {
		for _, j := range b.Jobs(b.DB.Stale()) {
			_, err := b.Loops()[0].Do(b.t.Context(), b.DB, j.ID, time.Now())
			require.NoError(b.t, err)
		}
		time.Sleep(time.Second)
	}
}

// wantJob checks a job's state, and that its progress, error or log has a text.
func (b *powerBench) wantJob(id string, state model.JobState, text string) {
	b.t.Helper()
	if j := b.view(store.Jobs.Get(b.DB.Stale(), id)); j.State != state || !strings.Contains(fmt.Sprint(j.Progress, j.Error, j.Log), text) {
		b.t.Fatalf("%+v, want %s with %q", j, state, text)
	}
}

func (b *powerBench) wantHeld(want ...string) {
	b.t.Helper()
	var held []string
	for h := range store.Hosts.List(b.DB.Stale()) {
		if h.Shutdown != "" {
			held = append(held, h.ID)
		}
	}
	slices.Sort(held)
	if !slices.Equal(held, want) {
		b.t.Fatalf("recovery is suspended for %q, want %q", held, want)
	}
}

func (b *powerBench) wantStage(name string, want upkeep.Stage) {
	b.t.Helper()
	if got := b.machines[name].begun; got != want {
		b.t.Fatalf("%s has begun stage %d, want %d; the orders were %q", name, got, want, b.orders)
	}
}

func TestShutdownStages(t *testing.T) {
	runOutage(t, "each stage waits for all machines, and the servers are last", func(b *powerBench) {
		b.machines["host-2"].busy = true
		id := b.shutDown()
		b.pass(time.Minute)
		b.wantHeld("host-1", "host-2", "host-3")
		b.wantJob(id, model.JobRunning, "waiting for host-2")
		b.wantStage("host-1", upkeep.StopGuests)

		b.machines["host-2"].busy, b.machines["host-2"].Guests = false, "2 guests shut down"
		b.pass(10 * time.Second)
		byStage := func(x, y string) int { return int(x[0]) - int(y[0]) }
		if len(b.orders) != 16 || !slices.IsSortedFunc(b.orders, byStage) || b.orders[12] != "4 host-3" {
			b.t.Errorf("the orders were %q", b.orders)
		}

		time.Sleep(24 * time.Hour)
		b.boot("host-1", "host-2", "witness")
		b.pass(time.Minute)
		b.wantHeld("host-3")
		b.boot("host-3")
		b.pass(time.Minute)
		b.wantHeld()
		b.wantJob(id, model.JobSucceeded, "host-2: 2 guests shut down")
	})

	runOutage(t, "a machine falls silent", func(b *powerBench) {
		id := b.shutDown()
		b.machines["host-3"].silent = true
		b.pass(2 * time.Minute)
		b.wantStage("host-1", upkeep.StopGuests)

		b.pass(20 * time.Second)
		b.wantStage("host-1", upkeep.PowerOff)
		b.wantJob(id, model.JobRunning, "host-3: has not confirmed")
	})

	runOutage(t, "a machine that is silent from the start is left out", func(b *powerBench) {
		b.machines["host-3"].silent = true
		b.shutDown()
		b.pass(10 * time.Second)
		b.wantStage("host-1", upkeep.PowerOff)
		b.wantHeld("host-1", "host-2")
	})

	for _, outage := range []time.Duration{time.Second, time.Hour} {
		runOutage(t, fmt.Sprint("the job resumes after ", outage), func(b *powerBench) {
			b.machines["host-2"].busy = true
			id := b.shutDown()
			b.pass(10 * time.Second)

			time.Sleep(outage)
			b.boot("host-1", "host-2", "host-3", "witness")
			b.orders = nil
			b.pass(time.Minute)
			b.wantJob(id, model.JobSucceeded, "")
			if len(b.orders) > 0 {
				b.t.Errorf("the machines have got the orders %q", b.orders)
			}
		})
	}
}

func TestShutdownRequests(t *testing.T) {
	runOutage(t, "the limit is checked", func(b *powerBench) {
		for _, within := range []time.Duration{0, -time.Minute, MinShutdown - 1, MaxShutdown + 1} {
			if _, err := b.Shutdown(b.t.Context(), ShutdownRequest{Within: within}); err == nil {
				b.t.Errorf("%v is accepted", within)
			}
		}
	})

	runOutage(t, "a second request gets the same job", func(b *powerBench) {
		id := b.shutDown()
		b.pass(2 * time.Second)
		b.machines["host-3"].silent = true
		if again := b.shutDown(); again != id {
			b.t.Errorf("the jobs are %s and %s", id, again)
		}
	})

	runOutage(t, "only the wait for the hosts can be canceled", func(b *powerBench) {
		id := b.shutDown()
		b.pass(2 * time.Second)
		if _, err := b.Cancel(b.t.Context(), id); !strings.Contains(fmt.Sprint(err), "cannot be stopped") {
			b.t.Errorf("canceling returns %v", err)
		}

		b.pass(time.Minute)
		_, err := b.Cancel(b.t.Context(), id)
		require.NoError(b.t, err)
		b.pass(time.Minute)
		b.wantHeld()
		b.wantJob(id, model.JobFailed, model.JobCanceled)
	})

	runOutage(t, "a maintenance pauses", func(b *powerBench) {
		require.NoError(b.t, b.maintain())
		maintenance := b.Jobs(b.DB.Stale())[0].ID
		time.Sleep(time.Second)
		b.shutDown()
		b.pass(time.Minute)
		b.wantStage("host-1", upkeep.PowerOff)
		b.did()
		if err := b.maintain(); !strings.Contains(fmt.Sprint(err), "returned from the shutdown") {
			b.t.Errorf("another maintenance returns %v", err)
		}

		b.boot("host-1", "host-2", "host-3", "witness")
		b.pass(time.Minute)
		b.wantJob(maintenance, model.JobSucceeded, "")
		b.did("hook host-1", "reboot host-1")
	})
}

func TestReturnFromAShutdown(t *testing.T) {
	runOutage(t, "a host never returns", func(b *powerBench) {
		id := b.shutDown()
		b.pass(2 * returnLimit)
		b.boot("host-1", "host-2", "witness")
		b.pass(returnLimit - time.Minute)
		b.wantHeld("host-3")

		b.pass(2 * time.Minute)
		b.wantHeld()
		b.wantJob(id, model.JobSucceeded, "host-3: not back")
	})

	runOutage(t, "a host boots before the others are off", func(b *powerBench) {
		b.shutDown()
		b.pass(2 * time.Second)
		b.boot("host-3")
		b.pass(time.Minute)

		time.Sleep(time.Hour)
		b.machines["host-1"].silent, b.machines["host-2"].silent = true, true
		b.boot("witness")
		b.pass(time.Minute)
		b.wantHeld("host-1", "host-2")
	})

	runOutage(t, "the power fails again before a host has returned", func(b *powerBench) {
		first := b.shutDown()
		b.pass(10 * time.Second)
		b.boot("host-1", "host-2", "witness")
		b.pass(10 * time.Second)

		second := b.shutDown()
		b.pass(10 * time.Second)
		b.wantStage("host-1", upkeep.PowerOff)
		b.wantJob(first, model.JobSucceeded, "")

		time.Sleep(time.Hour)
		b.boot("host-1", "host-2", "witness")
		b.pass(time.Minute)
		b.wantHeld("host-3")
		b.boot("host-3")
		b.pass(time.Minute)
		b.wantJob(second, model.JobSucceeded, "host-3: has returned")
	})

	runOutage(t, "a host stays on", func(b *powerBench) {
		id := b.shutDown()
		b.pass(10 * time.Second)
		b.machines["host-3"].begun, b.machines["host-3"].StayedOn = upkeep.StopCeph, true
		b.pass(10 * time.Second)
		b.wantHeld("host-1", "host-2")
		b.wantJob(id, model.JobRunning, "host-3: was not turned off")
	})

	for _, reports := range []bool{true, false} {
		runOutage(t, fmt.Sprint("a host reports its guests first: ", reports), func(b *powerBench) {
			instance := b.launch("t3.nano")
			b.shutDown()
			b.pass(10 * time.Second)
			b.boot("host-1", "host-2", "host-3", "witness")
			b.pass(reportLimit / 3)
			b.wantHeld("host-1")

			if reports {
				b.user.Update(func(tx *store.Tx) error {
					return lifecycle.ReportBoot(tx, "host-1", lifecycle.BootReport{Instance: instance, Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndHost})
				})
				b.pass(time.Second)
			} else {
				b.pass(reportLimit)
			}
			b.wantHeld()
		})
	}
}
