package upkeep

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// newShutdownBench returns a machine whose commands append to the file "log", and an order for its boot.
func newShutdownBench(t *testing.T) (*bench, ShutdownOrder) {
	b := newBench(t)
	b.PowerOffCommand = fmt.Sprintf("echo off >> '%s'", b.root.Path("log"))
	b.StopGuestsCommand = []string{"/bin/sh", "-c", `echo guests $1 >> "$0"; echo 1 guest shut down`, b.root.Path("log")}
	return b, ShutdownOrder{Boot: b.order(ShutdownOrder{}).Boot, Within: time.Hour, Left: time.Hour}
}

func (b *bench) order(in ShutdownOrder) *ShutdownStatus {
	b.t.Helper()
	out, err := b.Serve(b.t.Context(), Request{Job: b.next.Job, Shutdown: &in})
	require.NoError(b.t, err)
	return out.Shutdown
}

// endsWith waits for the shutdown's process, and checks which commands it has run.
func (b *bench) endsWith(log string) {
	b.t.Helper()
	testkit.Wait(b.t, time.Minute, "the shutdown", func() bool { return b.shutdownDir().has(outcomeFile) && !b.shutdownDir().busy() })
	if got := b.root.Read("log"); got != log {
		b.t.Errorf("the commands have written %q, want %q", got, log)
	}
}

const stoppedThenOff = "guests --within\noff\n"

func TestAShutdownFollowsItsOrders(t *testing.T) {
	b, in := newShutdownBench(t)
	stopped := make(chan Stage, 10)
	b.StopStorage = func(_ context.Context, s Stage) { stopped <- s }

	for in.Stage = StopGuests; in.Stage < PowerOff; in.Stage++ {
		testkit.Wait(t, time.Minute, fmt.Sprint("stage ", in.Stage), func() bool { return b.order(in).Finished == in.Stage })
		if !b.ShuttingDown() || b.StorageStopped() != (in.Stage > StopGuests) || strings.Contains(b.root.Read("log"), "off") {
			t.Errorf("stage %d has ended in the wrong state", in.Stage)
		}
	}
	if status := b.order(in); status.Guests != "1 guest shut down" || status.StayedOn {
		t.Errorf("%+v", status)
	}

	b.endsWith(stoppedThenOff)
	b.order(in)
	b.endsWith(stoppedThenOff)
	if len(stopped) != 2 || <-stopped != StopClients || <-stopped != StopCeph {
		t.Error("the storage's stages have not run once each, in their order")
	}
}

func TestAMachineKeepsTheLimitWithoutALeader(t *testing.T) {
	for name, guestsFail := range map[string]bool{"the guests stop": false, "libvirt fails": true} {
		t.Run(name, func(t *testing.T) {
			b, in := newShutdownBench(t)
			if guestsFail {
				b.StopGuestsCommand[2] += "; exit 1"
			}

			in.Stage, in.Within, in.Left = StopGuests, time.Second, time.Second
			b.order(in)
			b.endsWith(stoppedThenOff)
			if got := b.order(ShutdownOrder{}).Guests; strings.Contains(got, "cannot stop") != guestsFail {
				t.Errorf("the guests' result is %q", got)
			}
		})
	}
}

func TestAnOrderForAnotherBootIsIgnored(t *testing.T) {
	b, in := newShutdownBench(t)
	b.RunDir = t.TempDir()

	in.Stage = PowerOff
	if status := b.order(in); status.Boot == in.Boot || b.ShuttingDown() || b.shutdownDir().has(orderFile) {
		t.Errorf("%+v", status)
	}
}

func TestAMachineThatStaysOnGivesTheShutdownUp(t *testing.T) {
	b, in := newShutdownBench(t)
	in.Stage, in.Left = StopClients, -stayOnAfter
	b.order(in)
	b.endsWith(stoppedThenOff)

	in.Stage, in.Left = PowerOff, time.Hour
	if status := b.order(in); !status.StayedOn || b.ShuttingDown() || b.StorageStopped() {
		t.Errorf("%+v", status)
	}

	// Only another job turns it off again.
	b.next.Job = ids.New(ids.Job)
	testkit.Wait(t, time.Minute, "the second shutdown", func() bool { return b.order(in).Finished >= StopGuests })
	b.endsWith(stoppedThenOff + stoppedThenOff)
}

func TestShutDownAlone(t *testing.T) {
	b, _ := newShutdownBench(t)
	guests, err := b.ShutDownAlone(t.Context(), time.Hour, time.Hour)
	if guests != "1 guest shut down" || err != nil || !b.ShuttingDown() {
		t.Errorf("%q, %v", guests, err)
	}
	b.endsWith(stoppedThenOff)

	b, _ = newShutdownBench(t)
	b.PowerOffCommand = ""
	if _, err := b.ShutDownAlone(t.Context(), time.Hour, time.Hour); !strings.Contains(fmt.Sprint(err), "no poweroff-command") {
		t.Errorf("without a command: %v", err)
	}
}
