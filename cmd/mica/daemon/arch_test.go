package daemon

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/test/require"
)

func TestGuestsOfAnotherArchitecture(t *testing.T) {
	foreign := cpuarch.ARM64
	if foreign.IsNative() {
		foreign = cpuarch.X86
	}
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "agent"), 0o700))
	cfg, err := load(t, "--data-dir", dir, "--guest-arch", foreign.QEMU())
	require.NoError(t, err)
	mode, host, err := guestHost(t.Context(), cfg, slog.New(slog.DiscardHandler))
	if err != nil || mode != hypervisor.TCG || host.Arch != foreign {
		t.Errorf("guests run with %q on %+v: %v", mode, host, err)
	}
	for want, args := range map[string][]string{
		"KVM runs only":       {"--guest-arch", string(foreign), "--accel", "kvm"},
		"x86_64 or arm64":     {"--guest-arch", "riscv64"},
		"auto, big or little": {"--guest-cores", "fast"},
	} {
		if _, err := load(t, args...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", args, err, want)
		}
	}
}

func TestGuestsUseOneKindOfCore(t *testing.T) {
	little, big := cores.Kind{Name: "A55", CPUs: []int{0, 1, 2, 3}, Capacity: 414}, cores.Kind{Name: "A76", CPUs: []int{4, 5}, Capacity: 1024}
	for _, c := range []struct {
		kinds []cores.Kind
		want  hypervisor.Host
		cpus  int
	}{
		{nil, hypervisor.Host{CPU: "x86"}, 0},
		{[]cores.Kind{little}, hypervisor.Host{CPU: "A55"}, 0},
		{[]cores.Kind{little, big}, hypervisor.Host{CPU: "A76", GuestCPUs: "4-5"}, 2},
	} {
		host := hypervisor.Host{CPU: "x86"}
		cpus := useCores(&host, c.kinds, cores.Auto, slog.New(slog.DiscardHandler))
		if cpus != c.cpus || host.CPU != c.want.CPU || host.GuestCPUs != c.want.GuestCPUs {
			t.Errorf("%v: %d CPUs and %+v, want %d and %+v", c.kinds, cpus, host, c.cpus, c.want)
		}
	}
}
