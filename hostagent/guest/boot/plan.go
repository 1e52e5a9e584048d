package boot

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// Limits has the timeouts and retry intervals of a boot, which is one run of an instance on one host, from its start to
// its stop. A zero field takes the default in parentheses.
type Limits struct {
	// Time from accepting the boot until its guest runs, including the image's download (30 min).
	Prepare   time.Duration
	MaxStarts int // failed starts before the boot fails, not counting temporary errors (3)
	// Wait after the first failed start; doubles with each further failure, up to 16 times this value (2 s).
	StartBackoff time.Duration
	Stop         time.Duration // time from the first press of the power button until the guest is destroyed (2 min)
	Reboot       time.Duration // time from a reboot request until the guest is reset (2 min)
	// Wait between retries, such as pressing the power button again for a guest that was still booting (10 s).
	RetryInterval        time.Duration
	StallRetry           time.Duration // wait between attempts to resume a guest that a disk error has paused (10 s)
	ResumeAfterMigration time.Duration // time that a migrated guest has to resume on its destination (1 min)
	Poll                 time.Duration // wait between checks on background work (1 s)
	Unplug               time.Duration // time that a guest has to release a device before the device is reported as stuck (2 min)
	ForceDetach          time.Duration // time that a guest has to release a device before a forced detach cuts it off (5 s)
	ConsoleRetention     time.Duration // how long the console log is kept after the boot was cleaned up (7 days)
}

func (l Limits) withDefaults() Limits {
	pick := func(d *time.Duration, def time.Duration) {
		if *d <= 0 {
			*d = def
		}
	}

	pick(&l.Prepare, 30*time.Minute)
	pick(&l.StartBackoff, 2*time.Second)
	pick(&l.Stop, 2*time.Minute)
	pick(&l.Reboot, 2*time.Minute)
	pick(&l.RetryInterval, 10*time.Second)
	pick(&l.StallRetry, 10*time.Second)
	pick(&l.ResumeAfterMigration, time.Minute)
	pick(&l.Poll, time.Second)
	pick(&l.Unplug, 2*time.Minute)
	pick(&l.ForceDetach, 5*time.Second)
	pick(&l.ConsoleRetention, 7*24*time.Hour)

	if l.MaxStarts <= 0 {
		l.MaxStarts = 3
	}
	return l
}

// Observed is the actual state of an instance on this host. PlanBoot compares it with the assignment, the state that
// the control plane wants. Each boot of the instance has a number, its epoch, and a Record, which is what this host has
// saved about it.
type Observed struct {
	Now     time.Time
	Limits  Limits
	TapName func(eni string) string // returns the name of a network interface's tap, the host's end of that interface
	Record  *Record                 // nil if the instance has no record
	Guest   *hypervisor.Guest       // nil if the hypervisor has no guest for the instance
	Taps    map[string]TapState     // where each tap is, by interface ID, for the interfaces of both the record and the assignment
	// These flags say which prerequisites of the assigned boot are ready. NetworkReady is set only if this process has
	// set up the network for the current interfaces. An earlier process's work does not count, because a reboot of the
	// host may have undone it.
	ImageReady, VolumeReady, NetworkReady bool
	LastResume                            time.Time // when this process last resumed the guest; zero if it has not
	// RetryAt has the time of the next attempt for each device whose last step failed, by device ID.
	RetryAt map[string]time.Time
	// NeedsShape is the set of a running guest's volumes whose current shape (size and I/O limits) this process has not
	// applied yet.
	NeedsShape map[string]bool
	// USB has the addresses at which the host finds each USB device of a running guest, by the device's ID.
	USB map[string][]hypervisor.USBAddress
	// HostRun identifies the host's current uptime period, and changes when the host restarts.
	HostRun string
	// HostShuttingDown is looked up only if it can affect the plan, and is false the rest of the time.
	HostShuttingDown bool
	// Offline says whether the host may restart the guest without the control plane. It is looked up only for a guest
	// that ran and has ended.
	Offline Offline
	// KilledForMemory means that the kernel has killed the guest, because the host ran out of memory.
	KilledForMemory bool

	// ExpectsIncoming means that this process is ready to receive the guest by live migration.
	ExpectsIncoming    bool
	Migration          MigrationState // the progress of this process's attempt to migrate the guest to another host
	MigrationCancelled bool           // that attempt was asked to stop
	MigrationError     string         // why that attempt failed
}

// Op is a kind of step.
type Op string

// The kinds of steps.
const (
	OpAccept        Op = "accept"        // create the record for a new epoch
	OpEnsureImage   Op = "image"         // make sure that the image is on this host
	OpEnsureVolumes Op = "volume"        // make sure that the volumes are on this host
	OpApplyNetwork  Op = "network"       // set up the guest's VPC on this host
	OpCreateTap     Op = "tap"           // create a tap device, which is the host's end of a guest's network interface
	OpStart         Op = "start"         // create the guest in the hypervisor, but leave it paused
	OpAttachTap     Op = "attach"        // move a tap into its VPC's network namespace
	OpResume        Op = "resume"        // let the paused guest run
	OpRecordRunning Op = "seen"          // record that the guest is running
	OpReboot        Op = "reboot"        // ask the guest to reboot
	OpReset         Op = "reset"         // reset the guest, as the reset button of a physical machine does
	OpRecordReboot  Op = "done"          // record that the reboot is complete
	OpPowerButton   Op = "button"        // press the virtual power button, which asks the guest to shut down
	OpSaveMemory    Op = "save"          // pause the guest and save its memory
	OpDestroy       Op = "destroy"       // kill the guest at once, like pulling its power cord
	OpRecordEnd     Op = "end"           // record that the boot has ended, and why
	OpUndefine      Op = "forget"        // remove the ended guest's definition from the hypervisor
	OpDeleteTap     Op = "delete-tap"    // remove a tap
	OpRecordDevice  Op = "record-device" // add an interface or a disk to the record
	OpForgetDevice  Op = "forget-device" // remove a device from the record once it is cleaned up
	OpPlug          Op = "plug"          // hot-plug a device into a running guest; an interface's link stays down
	OpLinkUp        Op = "link"          // bring a hot-plugged interface's link up
	OpUnplug        Op = "unplug"        // ask a running guest to release a device
	OpRecordStuck   Op = "stuck"         // record that the guest has not released a device in time
	OpApplyShape    Op = "shape"         // apply a disk's size and I/O limits in a running guest
	OpForceDetach   Op = "cut"           // cut off a device that the guest has not released, and record that
	OpRelease       Op = "release"       // record that the boot's resources are released; only the console log and the record remain
	OpDiscard       Op = "discard"       // remove the console log and the record
	OpWait          Op = "wait"          // do nothing, and plan again later
	OpRefuse        Op = "refuse"        // ignore the assignment, because this host has a newer epoch
)

// Step is one action of a plan. Op determines which of the other fields are set.
type Step struct {
	Op     Op
	Epoch  int64         // the boot that the step acts on
	NIC    NIC           // for a step on an interface
	Disk   Disk          // for a step on a disk
	USB    string        // for a step on a USB device: its ID
	Count  int64         // for a reboot step, the reboot count; for a migration step, the epoch on the destination
	Ending Ending        // for OpRecordEnd
	After  time.Duration // for OpWait
	Why    string        // the reason, for logs; OpUnplug has one only if the device is unplugged to repair it
}

// String returns the step as a line of a plan.
func (s Step) String() string {
	switch s.Op {
	case OpCreateTap, OpAttachTap, OpDeleteTap, OpRecordDevice, OpForgetDevice, OpPlug, OpLinkUp, OpUnplug, OpRecordStuck, OpForceDetach, OpApplyShape:
		if s.Disk.ID != "" {
			return fmt.Sprintf("%s %s (%s)", s.Op, s.Disk.ID, s.Disk.Device)
		}
		return fmt.Sprintf("%s %s (%s)", s.Op, s.NIC.Tap, s.NIC.ID)
	case OpUnplugUSB, OpPlugUSB:
		return fmt.Sprintf("%s %s", s.Op, s.USB)
	case OpMigrateOut:
		return fmt.Sprintf("go epoch %d, as %d", s.Epoch, s.Count)
	case OpRecordMigrationFailure:
		return fmt.Sprintf("stay epoch %d, not %d: %s", s.Epoch, s.Count, s.Why)
	case OpReboot, OpReset, OpRecordReboot:
		return fmt.Sprintf("%s epoch %d, count %d", s.Op, s.Epoch, s.Count)
	case OpRecordEnd:
		return fmt.Sprintf("end epoch %d: %s", s.Epoch, s.Ending.Cause)
	case OpWait:
		return fmt.Sprintf("wait %v %s", s.After, s.Why)
	case OpRefuse, OpDestroy:
		return fmt.Sprintf("%s epoch %d: %s", s.Op, s.Epoch, s.Why)
	default:
		return fmt.Sprintf("%s epoch %d", s.Op, s.Epoch)
	}
}

// stepFor returns a step that acts on a device.
func stepFor(op Op, epoch int64, d device) Step {
	s := Step{Op: op, Epoch: epoch}
	switch d := d.(type) {
	case NIC:
		s.NIC = d
	case Disk:
		s.Disk = d
	}
	return s
}

// device returns the disk or the interface that the step acts on.
func (s Step) device() device {
	if s.Disk.ID != "" {
		return s.Disk
	}
	return s.NIC
}

// PlanBoot returns the steps that bring the observed state to the assignment want, or nil if they already match. want
// is nil for an instance that is no longer assigned to this host. That instance's guest is left running: only an
// assignment of the same or a newer epoch may end a guest.
//
// Running the first step and planning again returns the rest of the plan, unless something else has changed in between.
func PlanBoot(want *agentpb.Boot, o Observed) []Step {
	o.Limits = o.Limits.withDefaults()
	if o.Record != nil && o.Guest != nil && o.Guest.Epoch > o.Record.Epoch {
		o.Record = nil // the guest is newer than the record, so the record is stale
	}

	if want == nil {
		return planUnassigned(o)
	}

	epoch := want.GetEpoch()
	if known := o.newestEpoch(); known > epoch {
		return []Step{{Op: OpRefuse, Epoch: epoch, Why: fmt.Sprintf("epoch %d is on this host", known)}}
	}

	// A new epoch begins. The previous epoch is removed first.
	var steps []Step
	if o.Record == nil || o.Record.Epoch < epoch {
		if o.HostShuttingDown {
			return []Step{{Op: OpWait, After: o.Limits.RetryInterval, Why: "for the host to restart, because it is shutting down"}}
		}
		if o.Guest == nil || o.Guest.Epoch < epoch {
			steps = planRemoveOldEpoch(&o)
			if o.Record != nil { // remove the files of the old epoch's migration now: only its record lists them
				steps = append(steps, planDropVolumes(want, o)...)
			}
		}
		steps = append(steps, Step{Op: OpAccept, Epoch: epoch})
		o.Record = newRecord(want, o.Now, o.TapName)
	}

	r := o.Record
	if !r.Released.IsZero() {
		return steps
	}
	if r.Ended != nil {
		return append(steps, planCleanupFor(want, o)...)
	}

	// An outgoing migration takes precedence over everything below.
	if move, busy := planOutgoing(want, o); busy {
		return append(steps, move...)
	}

	switch {
	case r.Resuming && (o.Guest == nil || o.Guest.State == hypervisor.Ended):
		return append(steps, planAfterEnd(want, o)...)
	case r.Incoming != nil && !r.Resumed && want.GetWant() == agentpb.Boot_WANT_ENDED && r.StopAsked.IsZero() && o.Guest != nil && o.Guest.State == hypervisor.Paused:
		// A stop was requested during the migration: resume the guest first, so that it can shut down.
		return append(steps, planIncoming(want, o)...)
	case want.GetWant() != agentpb.Boot_WANT_RUNNING || !r.StopAsked.IsZero():
		return append(steps, planStop(want, o)...)
	case r.Incoming != nil && r.Arrived.IsZero():
		return append(steps, planIncoming(want, o)...)
	case r.Incoming != nil && !r.Resumed && (o.Guest == nil || o.Guest.State != hypervisor.Running):
		return append(steps, planAfterArrival(want, o)...)
	case r.Resuming || (o.Guest != nil && o.Guest.State == hypervisor.Running):
		return append(steps, planRunning(want, o)...)
	default:
		return append(steps, planStart(want, o)...)
	}
}

// newestEpoch returns the highest epoch of the instance that is known on this host.
func (o *Observed) newestEpoch() int64 {
	var e int64
	if o.Record != nil {
		e = o.Record.Epoch
	}
	if o.Guest != nil {
		e = max(e, o.Guest.Epoch)
	}
	return e
}

// newRecord returns the initial record for an assignment. It names the tap devices with tap, or with TapName if tap is
// nil.
func newRecord(want *agentpb.Boot, now time.Time, tap func(eni string) string) *Record {
	if tap == nil {
		tap = TapName
	}

	r := &Record{Instance: want.GetInstanceId(), Epoch: want.GetEpoch(), Accepted: now, RebootsDone: want.GetRebootCount(), Volume: want.GetRootVolume()}
	if f := want.GetFrom(); f != nil {
		r.Incoming = &IncomingMigration{Host: f.GetHost(), Epoch: f.GetEpoch(), Shared: f.GetShared()}
	}

	for _, i := range want.GetInterfaces() {
		// A migrating guest still has the devices that are being detached.
		if i.GetDetach() == agentpb.Interface_NO || r.Incoming != nil {
			nic := nicOf(i, tap)
			nic.Queues = int(want.GetHardware().GetNetQueues())
			r.NICs = append(r.NICs, nic)
		}
	}

	for _, d := range want.GetDisks() {
		if d.GetDetach() == agentpb.Interface_NO || r.Incoming != nil {
			r.Disks = append(r.Disks, diskOf(d))
		}
	}

	return r
}

// nicOf converts an assigned network interface to its entry in the record. tap names its tap device.
func nicOf(i *agentpb.Interface, tap func(eni string) string) NIC {
	return NIC{ID: i.GetId(), Tap: tap(i.GetId()), VPC: i.GetVpcId(), Subnet: i.GetSubnetId(), MAC: i.GetMac(), Local: i.GetLan() != nil}
}

// planRemoveOldEpoch returns the steps that clean up an older epoch. Its guest is destroyed before the newer guest starts,
// so the two never run together. It updates o to the state after these steps.
func planRemoveOldEpoch(o *Observed) []Step {
	var steps []Step
	if g := o.Guest; g != nil {
		if g.State != hypervisor.Ended {
			steps = append(steps, Step{Op: OpDestroy, Epoch: g.Epoch, Why: "a newer epoch is assigned"})
		}
		steps = append(steps, Step{Op: OpUndefine, Epoch: g.Epoch})
		o.Guest = nil
	}
	if o.Record != nil {
		steps = append(steps, planDeleteTaps(o)...)
	}
	return steps
}

// planDeleteTaps returns the steps that delete the record's taps, and marks the taps as absent in o.
func planDeleteTaps(o *Observed) []Step {
	var steps []Step
	taps := map[string]TapState{}
	for id, t := range o.Taps {
		taps[id] = t
	}

	for _, n := range o.Record.NICs {
		if taps[n.ID] != TapAbsent {
			steps = append(steps, Step{Op: OpDeleteTap, Epoch: o.Record.Epoch, NIC: n})
			taps[n.ID] = TapAbsent
		}
	}

	o.Taps = taps
	return steps
}

// planStart plans the launch of a boot whose guest has not run yet.
//
// The guest starts paused. QEMU can open a tap only in the host's network namespace, where no firewall filters it. The
// guest must not send a frame until its taps have moved into the VPC's namespace, which has the firewall rules.
func planStart(want *agentpb.Boot, o Observed) []Step {
	if why, over := startFailure(o); over {
		return planEnd(o, Ending{Cause: CauseFailed, Code: "Server.InternalError", Message: "Server.InternalError: " + why})
	}

	steps := o.syncDevices(want)
	r, g := o.Record, o.Guest
	if failed := r.Starts + r.Delays; failed > 0 && (g == nil || g.State == hypervisor.Ended) {
		pause := backoff.Between(o.Limits.StartBackoff, 16*o.Limits.StartBackoff).After(failed)
		// A failed start causes hypervisor events, which trigger a new plan at once. Without this wait, the retry would
		// be immediate.
		if left := r.StartTried.Add(pause).Sub(o.Now); left > 0 {
			steps = append(steps, Step{Op: OpWait, After: left, Why: "before starting it again"})
		}
	}

	add := func(op Op) { steps = append(steps, Step{Op: op, Epoch: r.Epoch}) }
	paused := g != nil && g.State == hypervisor.Paused && !r.Restoring
	if !paused && !o.ImageReady {
		add(OpEnsureImage)
	}
	if !paused && !o.VolumeReady {
		add(OpEnsureVolumes)
	}

	// QEMU cannot reopen a deleted tap, so the paused guest must be started again.
	for _, n := range r.NICs {
		if paused && o.Taps[n.ID] == TapAbsent {
			steps = append(steps, Step{Op: OpDestroy, Epoch: r.Epoch, Why: "its tap was deleted before it first ran"})
			paused = false
			break
		}
	}

	// QEMU can open only a tap in the host's namespace, so a tap that is already in its VPC is recreated.
	if !paused {
		for _, n := range r.NICs {
			if o.Taps[n.ID] == TapAttached {
				steps = append(steps, Step{Op: OpDeleteTap, Epoch: r.Epoch, NIC: n})
			}
			if o.Taps[n.ID] != TapInHost {
				steps = append(steps, Step{Op: OpCreateTap, Epoch: r.Epoch, NIC: n})
			}
		}
		add(OpStart)
	}

	// The network is needed only when the taps move into it. It is set up in the background while QEMU starts.
	if !o.NetworkReady && !(paused && o.allAttached()) {
		add(OpApplyNetwork)
	}
	for _, n := range r.NICs {
		if !paused || o.Taps[n.ID] == TapInHost {
			steps = append(steps, Step{Op: OpAttachTap, Epoch: r.Epoch, NIC: n})
		}
	}

	add(OpResume)
	add(OpRecordRunning)
	return steps
}

// allAttached reports whether all of the record's taps are in their VPC's network namespace.
func (o *Observed) allAttached() bool {
	for _, n := range o.Record.NICs {
		if o.Taps[n.ID] != TapAttached {
			return false
		}
	}
	return true
}

// startFailure reports whether a boot has used up its attempts or its time to start, and returns the reason.
func startFailure(o Observed) (string, bool) {
	r := o.Record
	if r.Starts >= o.Limits.MaxStarts {
		return fmt.Sprintf("the guest failed to start after %d attempts: %s", r.Starts, r.StartError), true
	}

	if o.Now.Sub(r.Accepted) >= o.Limits.Prepare {
		why := "not ready"
		switch {
		case r.StartError != "":
			why = r.StartError
		case !o.ImageReady:
			why = "the image is not on the host"
		case !o.VolumeReady:
			why = "the volumes are not on the host"
		case !o.NetworkReady:
			why = "the network is not ready"
		}
		return fmt.Sprintf("the guest did not start within %v: %s", o.Limits.Prepare, why), true
	}

	return "", false
}

// planRunning plans reboots, device changes and recovery from disk errors. It is for a guest that is running, or whose
// first resume has at least begun.
func planRunning(want *agentpb.Boot, o Observed) []Step {
	r, g := o.Record, o.Guest
	switch {
	case g.State == hypervisor.Running && !r.Resumed:
		return append([]Step{{Op: OpRecordRunning, Epoch: r.Epoch}}, mergePlans(planReboot(want, o), planHotplug(want, o))...)
	case g.State == hypervisor.Running:
		return mergePlans(mergePlans(planReboot(want, o), planHotplug(want, o)), planUSBReconnect(o))
	case !r.Resumed: // the agent stopped between saving Resuming and resuming the guest
		return []Step{{Op: OpResume, Epoch: r.Epoch}, {Op: OpRecordRunning, Epoch: r.Epoch}}
	case g.Stalled: // QEMU paused the guest because its disk is full or failing; resuming retries the I/O
		resume := []Step{{Op: OpResume, Epoch: r.Epoch}}
		if left := o.LastResume.Add(o.Limits.StallRetry).Sub(o.Now); left > 0 {
			return append([]Step{{Op: OpWait, After: left, Why: "for the guest's disk"}}, resume...)
		}
		return resume
	default:
		return nil // an operator has paused it, and will resume it
	}
}

// planReboot plans a reboot if the assignment counts more requested reboots than the record counts completed reboots.
// One reboot satisfies all pending requests. A guest that does not reboot in time is reset.
func planReboot(want *agentpb.Boot, o Observed) []Step {
	r, n := o.Record, want.GetRebootCount()
	if n <= r.RebootsDone {
		return nil
	}

	done := Step{Op: OpRecordReboot, Epoch: r.Epoch, Count: n}
	hard := []Step{{Op: OpReset, Epoch: r.Epoch, Count: n}, done}
	wait := func(d time.Duration) Step { return Step{Op: OpWait, After: d, Why: "for the guest to reboot"} }

	if r.RebootAsked.IsZero() {
		return append([]Step{{Op: OpReboot, Epoch: r.Epoch, Count: n}, wait(o.Limits.Reboot)}, hard...)
	}
	if !o.Guest.LastReboot.Before(r.RebootAsked) {
		return []Step{done}
	}
	if left := r.RebootAsked.Add(o.Limits.Reboot).Sub(o.Now); left > 0 {
		return append([]Step{wait(left)}, hard...)
	}
	return hard
}
