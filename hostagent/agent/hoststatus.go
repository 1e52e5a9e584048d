package agent

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	statusInterval       = 10 * time.Second // how often the host's status is checked
	capabilitiesInterval = 10 * time.Minute // how often the hypervisor's machine types and CPU models are read
	// minFreeMiB is the free space that the data folder needs for a guest to start. The guest's configuration, start
	// progress and console log are written there.
	minFreeMiB = 64
	// hypervisorGrace is how long the hypervisor may be unavailable before the host reports itself as unready, so that
	// new guests go to other hosts. It is long enough for a restart of libvirtd, which takes seconds.
	hypervisorGrace = 30 * time.Second
)

// hostStatus holds the inputs for the host's status report.
type hostStatus struct {
	wake        chan struct{}                     // makes watchHost check the status now
	processor   atomic.Pointer[agentpb.Processor] // the CPU models available to guests, written by watchProcessor
	failedLANs  atomic.Pointer[[]string]          // the sorted IDs of the physical LANs that this host has lost, written by checkLANs
	drives      atomic.Pointer[[]*agentpb.Drive]  // the drives' health, written by watchDrives
	guestKilled atomic.Bool                       // the kernel has killed a guest for lack of memory since the last check

	mu               sync.Mutex
	unavailableSince time.Time // when the hypervisor became unavailable; zero while it is available
	hypervisorErr    error     // the result of the last call to the hypervisor

	// Only the goroutine of watchHost uses these fields.
	machineTypes       []string // the cached result of Agent.machineTypes
	machineTypesReadAt time.Time
	pools              []*agentpb.Pool // the storage pools (directories for volumes) at the last check
	pressure           memoryPressure
}

// hint requests a new check of the host's status.
func (s *hostStatus) hint() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// recordHypervisorCall records whether the hypervisor was available during a call that returned err.
func (s *hostStatus) recordHypervisorCall(err error, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case !errors.Is(err, hypervisor.ErrUnavailable):
		s.unavailableSince = time.Time{}
	case s.unavailableSince.IsZero():
		s.unavailableSince = now
	}
	s.hypervisorErr = err
}

// hypervisorUp returns 1 if the hypervisor answered the last call, and otherwise 0.
func (s *hostStatus) hypervisorUp() float64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.unavailableSince.IsZero() {
		return 1
	}
	return 0
}

// unreadyReason returns the hypervisor's error if it has been unavailable for hypervisorGrace, and otherwise "".
func (s *hostStatus) unreadyReason(now time.Time) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.unavailableSince.IsZero() || now.Sub(s.unavailableSince) < hypervisorGrace {
		return ""
	}
	return s.hypervisorErr.Error()
}

// watchHost reports this host's status and resources to the servers until ctx ends.
func (a *Agent) watchHost(ctx context.Context) {
	tick := time.NewTicker(statusInterval)
	defer tick.Stop()
	for {
		a.reports.setHost(a.collectHostStatus(ctx))
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-a.status.wake:
		}
	}
}

// collectHostStatus builds the host's current status report.
func (a *Agent) collectHostStatus(ctx context.Context) *agentpb.HostStatus {
	s := &agentpb.HostStatus{Unready: a.status.unreadyReason(time.Now()), Cpu: a.cfg.CPU}
	s.Machines, s.Firmware = a.machineTypes(ctx), a.firmwareFeatures()
	s.Devices, s.Encryption = a.hostDevices(), a.net.Encryption()
	s.Edge, s.Guardian = a.net.Edge(), a.guardianRuns()
	s.Lans, s.Processor = a.checkLANs(), a.status.processor.Load()
	s.Repository, s.RepositoryPlace = a.snapshots.repository(ctx)
	s.PeerCopies = a.snapshots.peerCopiesID(ctx)
	s.PoolRepositories = a.snapshots.reportPoolRepositories(ctx)
	if drives := a.status.drives.Load(); drives != nil {
		s.Drives = *drives
	}
	if gauge, ok := a.cfg.Hypervisor.(hypervisor.MemoryGauge); ok {
		if a.status.guestKilled.Swap(false) {
			a.status.pressure.noteKill()
		}
		s.Swap = swapStatus()
		s.MemoryPressure = a.status.pressure.observe(gauge.ReadMemory(), time.Now())
	}

	if a.cfg.Images == nil {
		if a.cfg.SimLoad {
			s.DiskMib, s.FreeMib = a.simulatedSpace()
		}
		return s // a simulated host has no disk
	}

	if _, free, err := diskSpace(a.cfg.DataDir); err == nil && free < minFreeMiB {
		s.Unready = fmt.Sprintf("the disk is full: %s has %d MiB left", a.cfg.DataDir, free)
	} else if err == nil {
		a.reserve.refill(free)
	}
	if a.inManagedCeph() && s.Unready == "" {
		s.Unready = a.cfg.Ceph.Problem()
	}

	// With Ceph, report the free space in Ceph, because volumes are not stored in the local folder.
	if !a.cfg.Images.HasCeph() {
		a.addStorageStatus(s)
	} else if pool := a.cephVolumes.space.Load(); pool != nil {
		s.DiskMib, s.FreeMib = pool.sizeMiB, pool.freeMiB
	}
	return s
}

// machineTypes returns the hypervisor's machine types, which are the versions of virtual hardware that QEMU can
// emulate. It returns nil if the hypervisor does not report them. They change when its packages are upgraded.
func (a *Agent) machineTypes(ctx context.Context) []string {
	m, ok := a.cfg.Hypervisor.(hypervisor.MachineTypeLister)
	if !ok {
		return nil
	}
	if s := &a.status; len(s.machineTypes) == 0 || time.Since(s.machineTypesReadAt) > capabilitiesInterval {
		if all, err := m.Machines(ctx, a.cfg.Accel); err == nil {
			s.machineTypes, s.machineTypesReadAt = all, time.Now()
		}
	}
	return a.status.machineTypes
}

// diskSpace returns the size and the free space of a folder's file system, in MiB.
func diskSpace(dir string) (size, free int64, err error) {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(dir, &fs); err != nil {
		return 0, 0, fmt.Errorf("read the free space of %s: %w", dir, err)
	}
	return int64(fs.Blocks) * fs.Bsize >> 20, int64(fs.Bavail) * fs.Bsize >> 20, nil
}

// worthReporting reports whether the host's status has changed enough to be sent. Free space changes constantly, and
// the servers write each report to their Raft log, so changes in free space of up to 10% or 64 MiB are ignored.
func worthReporting(old, now *agentpb.HostStatus) bool {
	if old == nil || old.Unready != now.Unready || old.Cpu != now.Cpu || old.Guardian != now.Guardian || old.Repository != now.Repository || old.RepositoryPlace != now.RepositoryPlace || old.DiskMib != now.DiskMib || !slices.Equal(old.Machines, now.Machines) || !slices.Equal(old.Firmware, now.Firmware) {
		return true
	}
	if old.PeerCopies != now.PeerCopies || !slices.EqualFunc(old.Lans, now.Lans, func(a, b *agentpb.LANStatus) bool { return proto.Equal(a, b) }) {
		return true
	}
	if !proto.Equal(old.Swap, now.Swap) {
		return true
	}
	if old.MemoryPressure != now.MemoryPressure || !slices.EqualFunc(old.Drives, now.Drives, func(a, b *agentpb.Drive) bool { return proto.Equal(a, b) }) {
		return true
	}
	if !proto.Equal(old.Processor, now.Processor) || !proto.Equal(old.Encryption, now.Encryption) || !proto.Equal(old.Edge, now.Edge) {
		return true
	}
	if !slices.EqualFunc(old.PoolRepositories, now.PoolRepositories, func(a, b *agentpb.PoolRepository) bool { return proto.Equal(a, b) }) {
		return true
	}

	far := func(a, b int64) bool { return max(a-b, b-a) > max(a/10, 64) }
	samePool := func(p, q *agentpb.Pool) bool {
		return samePoolState(p, q) && !far(p.FreeMib, q.FreeMib) && !far(p.GrowthMib, q.GrowthMib)
	}
	return !slices.EqualFunc(old.Pools, now.Pools, samePool) || !sameDevices(old.Devices, now.Devices) || far(old.FreeMib, now.FreeMib) || far(old.GrowthMib, now.GrowthMib)
}
