package libvirt

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// others starts further guests, which run.
func (r *rig) others(t *testing.T, n int) []hypervisor.Spec {
	t.Helper()
	var all []hypervisor.Spec
	for i := range n {
		s := r.spec(1)
		s.Instance = ids.New(ids.Instance)
		s.Disks[0].Path = filepath.Join(r.dir, fmt.Sprintf("other%d.qcow2", i))
		s.ConsoleSocket, s.ConsoleLog = s.Disks[0].Path+".sock", s.Disks[0].Path+".log"
		sh(t, "qemu-img", "create", "-q", "-f", "qcow2", "-b", r.base, "-F", "qcow2", s.Disks[0].Path)
		other := *r
		other.instance = s.Instance
		t.Cleanup(func() { other.remove(t) })
		require.NoError(t, r.Start(t.Context(), s))
		all = append(all, s)
	}
	return all
}

// QEMU hangs while its storage hangs. libvirtd serves five calls per client at a time, so five hung guests must not
// block access to the others.
func TestGuestsThatStandStillHideNoOthers(t *testing.T) {
	r := newRig(t, Options{GuestLimit: time.Second, CallLimit: 20 * time.Second})
	still := r.others(t, 5)
	for _, s := range still {
		pid := pidOf(t, s.Disks[0].Path)
		require.NoError(t, syscall.Kill(pid, syscall.SIGSTOP))
		t.Cleanup(func() { _ = syscall.Kill(pid, syscall.SIGCONT) })
	}
	events := r.Events(t.Context())
	answers := make(chan error)
	for _, s := range still {
		go func() { answers <- r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume) }()
	}
	for range still {
		if err := <-answers; !errors.Is(err, hypervisor.ErrUnavailable) {
			t.Errorf("a guest that stands still: %v", err)
		}
	}
	r.run(t, 1)
	if g := r.guest(t); g.State != hypervisor.Running {
		t.Errorf("beside guests that stand still: %+v", g)
	}
	if err := r.Signal(t.Context(), still[0].Instance, 1, hypervisor.Resume); err == nil || !strings.Contains(err.Error(), "has not responded since") {
		t.Errorf("asked again: %v", err)
	}

	// One guest is destroyed, and another continues.
	state := func(s hypervisor.Spec) hypervisor.State {
		g, err := r.Observe(t.Context(), s.Instance)
		if err != nil || len(g) != 1 {
			t.Fatal(g, err)
		}
		return g[0].State
	}
	if err := r.Signal(t.Context(), still[0].Instance, 1, hypervisor.Destroy); err != nil && !errors.Is(err, hypervisor.ErrUnavailable) {
		t.Error(err)
	}
	require.NoError(t, syscall.Kill(pidOf(t, still[1].Disks[0].Path), syscall.SIGCONT))
	testkit.Wait(t, time.Minute, "the guest whose storage is back to run", func() bool { return state(still[1]) == hypervisor.Running })
	testkit.Wait(t, time.Minute, "the destroyed guest to end", func() bool { return state(still[0]) == hypervisor.Ended })
	for {
		select {
		case e := <-events:
			if e.Instance == "" {
				t.Error("the connection by which we look at guests was cut")
			}
			continue
		default:
		}
		break
	}
}
