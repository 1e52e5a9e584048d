package boot

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// hardwareSpy notes the hardware that an executor asks the hypervisor and the network for.
type hardwareSpy struct {
	hypervisor.Hypervisor
	Network
	spec         hypervisor.Spec
	taps, queues []int
}

func (s *hardwareSpy) Start(ctx context.Context, spec hypervisor.Spec) error {
	s.spec, s.queues = spec, append(s.queues, spec.NICs[0].Queues)
	return s.Hypervisor.Start(ctx, spec)
}

func (s *hardwareSpy) Plug(ctx context.Context, id string, epoch int64, d hypervisor.Device, want hypervisor.DeviceState) error {
	if nic, ok := d.(hypervisor.NIC); ok && want == hypervisor.Down { // a new interface has no link yet
		s.queues = append(s.queues, nic.Queues)
	}
	return s.Hypervisor.Plug(ctx, id, epoch, d, want)
}

func (s *hardwareSpy) CreateTap(ctx context.Context, nic NIC) error {
	s.taps = append(s.taps, nic.Queues)
	return s.Network.CreateTap(ctx, nic)
}

func TestTheAssignedHardwareReachesGuestAndTaps(t *testing.T) {
	w := newWorld(t.TempDir())
	spy := &hardwareSpy{Hypervisor: w.exec.Hypervisor, Network: w.exec.Network}
	w.exec.Hypervisor, w.exec.Network = spy, spy
	b := boot(1, agentpb.Boot_WANT_RUNNING)
	b.Vcpus = 8
	b.Hardware = &agentpb.Hardware{Cores: 4, Threads: 2, Nested: agentpb.Hardware_ENABLED, NetQueues: 8, IoThreads: 3}
	mustSettle(t, w, rewired(b, 1))
	mustSettle(t, w, rewired(b, 1, 2))
	if s := spy.spec; s.VCPUs != 8 || s.Threads != 2 || s.IOThreads != 3 || s.Nesting != hypervisor.NestingOn {
		t.Errorf("started with %+v", s)
	}
	if want := []int{8, 8}; !slices.Equal(spy.taps, want) || !slices.Equal(spy.queues, want) {
		t.Errorf("queues of the first and the plugged interface: taps %v, devices %v, want %v", spy.taps, spy.queues, want)
	}
}

func TestWhichHostsOfferNestedVirtualization(t *testing.T) {
	for _, c := range []struct {
		accel          hypervisor.Accel
		module, nested string
		want           bool
	}{
		{hypervisor.KVM, "kvm_intel", "Y\n", true},
		{hypervisor.KVM, "kvm_intel", "N\n", false},
		{hypervisor.KVM, "kvm_amd", "1\n", true},
		{hypervisor.KVM, "kvm_amd", "0\n", false},
		{hypervisor.TCG, "kvm_amd", "0\n", true},
	} {
		modules := t.TempDir()
		dir := filepath.Join(modules, c.module, "parameters")
		require.NoError(t, errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, "nested"), []byte(c.nested), 0o600)))
		if got := hardwareFeatures(modules, c.accel); slices.Contains(got, "nested-virtualization") != c.want {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

type configured struct {
	hypervisor.Hypervisor
	host hypervisor.Host
}

func (c configured) Host() hypervisor.Host { return c.host }

func TestTemplatesOfOtherHardwareHaveOtherKeys(t *testing.T) {
	threads := &agentpb.Hardware{Cores: 1, Threads: 2}
	keys := []string{
		HardwareKey(configured{}, hypervisor.KVM, nil),
		HardwareKey(configured{}, hypervisor.KVM, threads),
		HardwareKey(configured{}, hypervisor.TCG, threads),
		HardwareKey(configured{host: hypervisor.Host{Nested: true}}, hypervisor.KVM, threads),
		HardwareKey(configured{host: hypervisor.Host{CPU: "GenuineIntel 6-85-7"}}, hypervisor.KVM, threads),
	}
	if distinct := slices.Compact(slices.Sorted(slices.Values(keys))); len(distinct) != len(keys) {
		t.Errorf("some keys are equal: %q", keys)
	}
}
