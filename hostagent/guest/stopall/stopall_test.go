package stopall

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/internal/test/require"
)

func start(t *testing.T, h *sim.Hypervisor, id string, deaf bool) {
	h.Inject(id, sim.Fault{Unresponsive: deaf})
	require.NoError(t, h.Start(t.Context(), hypervisor.Spec{Instance: id, Epoch: 1, Disks: []hypervisor.Disk{{}}}))
	require.NoError(t, h.Signal(t.Context(), id, 1, hypervisor.Resume))
}

func wantEnd(t *testing.T, h *sim.Hypervisor, id string, want hypervisor.End) {
	t.Helper()
	guests, err := h.Observe(t.Context(), id)
	require.NoError(t, err)
	if guests[0].End != want {
		t.Errorf("the end of %s is %q, want %q", id, guests[0].End, want)
	}
}

func TestRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, err := sim.New(sim.Options{})
		require.NoError(t, err)
		start(t, h, "a-deaf", true)
		start(t, h, "booting", true)
		start(t, h, "quick", false)
		start(t, h, "z-deaf", true)

		go func() {
			time.Sleep(time.Second)
			wantEnd(t, h, "quick", hypervisor.EndPoweroff) // it does not wait for the others

			h.Inject("booting", sim.Fault{})
			start(t, h, "late", false)
			h.Fail(errors.New("libvirtd restarts"))
			time.Sleep(time.Second)
			h.Fail(nil)
		}()

		result, err := Run(t.Context(), h, time.Minute)
		require.NoError(t, err)
		if got := result.String(); got != "3 guests shut down; killed at the time limit: a-deaf, z-deaf" {
			t.Error(got)
		}
		wantEnd(t, h, "booting", hypervisor.EndPoweroff)
		wantEnd(t, h, "z-deaf", hypervisor.EndDestroyed)
	})
}

func TestRunGivesUpWithoutAHypervisor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, err := sim.New(sim.Options{})
		require.NoError(t, err)
		down := errors.New("libvirtd is down")
		h.Fail(down)

		if _, err := Run(t.Context(), h, time.Minute); !errors.Is(err, down) {
			t.Errorf("got %v", err)
		}
	})
}
