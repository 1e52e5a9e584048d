package libvirt

import (
	"strings"
	"testing"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The guest begins as an earlier release has started it. It would wait for ever after its panic, so only the hypervisor can reset it.
func TestAPanicResetsTheGuest(t *testing.T) {
	r := newRig(t, Options{})
	s := r.run(t, 1)
	resets := func() bool {
		d, err := r.Describe(t.Context(), s.Instance)
		return err == nil && strings.Contains(d.Definition, "<on_crash>restart<")
	}
	if !resets() {
		t.Error("a panic would end a new guest")
	}

	dom, _, err := r.find(t.Context(), s.Instance)
	require.NoError(t, err)
	require.NoError(t, r.conn.call(t.Context(), time.Minute, func(l *golibvirt.Libvirt) error {
		crash, destroy := uint32(golibvirt.DomainLifecycleCrash), uint32(golibvirt.DomainLifecycleActionDestroy)
		return l.DomainSetLifecycleAction(dom, crash, destroy, golibvirt.DomainAffectLive)
	}))
	testkit.Wait(t, time.Minute, "the driver to change the action", resets)

	r.ready(t, s)
	r.shell(t, s, "echo 0 > /proc/sys/kernel/panic; echo c > /proc/sysrq-trigger")
	testkit.Wait(t, time.Minute, "the panic and the reset", func() bool {
		g := r.guest(t)
		return g.State == hypervisor.Ended || (!g.LastPanic.IsZero() && g.Reboots > 0)
	})
	r.ready(t, s)
	if !strings.Contains(r.log(t), "Kernel panic") {
		t.Errorf("the console lacks the panic:\n%s", r.log(t))
	}

	// libvirt must not take the next shutdown for a part of that reboot.
	r.shell(t, s, "poweroff -f")
	testkit.Wait(t, time.Minute, "the guest to power off", func() bool { return r.guest(t).End == hypervisor.EndPoweroff })
}
