package boot

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// task has the state of one Reconcile call, which runs steps until an instance is as the control plane wants it.
type task struct {
	*Executor
	observed *Observed     // the instance's actual state; its Record is the part that is saved on disk
	at       time.Time     // the time of the observation
	want     *agentpb.Boot // the assignment: the desired state of one run (boot) of the instance; nil if there is none
	instance string
	unsaved  bool // the record has changes that flush must save; only on a simulated host
}

// do runs one step. Each change that it makes is either observable afterwards, or saved in the record before it is
// made. The agent can therefore crash at any point.
func (t *task) do(ctx context.Context, s Step) error {
	signal := func(sig hypervisor.Signal) error { return t.Hypervisor.Signal(ctx, t.instance, s.Epoch, sig) }
	switch s.Op {
	case OpAccept:
		return t.accept()
	case OpRecordInterruption:
		return t.recordInterruption()
	case OpPrepareRestart:
		return t.prepareRestart()
	case OpEnsureImage, OpEnsureVolumes, OpApplyNetwork:
		return t.ensure(ctx, s.Op)
	case OpCreateTap:
		return t.Network.CreateTap(ctx, s.NIC)
	case OpAttachTap:
		return t.Network.AttachTap(ctx, s.NIC)
	case OpDeleteTap:
		return t.Network.RemoveTap(ctx, s.NIC)
	case OpRecordDevice, OpForgetDevice, OpPlug, OpLinkUp, OpUnplug, OpRecordStuck, OpForceDetach, OpApplyShape:
		return t.deviceStep(ctx, s)
	case OpUnplugUSB, OpPlugUSB:
		return t.usbStep(ctx, s)
	case OpStart:
		return t.start(ctx)
	case OpResume:
		return t.resume(ctx, s)
	case OpRecordRunning:
		t.observed.Record.Resuming, t.observed.Record.Resumed = true, true
		t.observed.Record.setEventOnce(StepResumed, t.at, "")
		return t.save()
	case OpReboot:
		t.observed.Record.RebootAsked = t.at
		if err := t.save(); err != nil {
			return err
		}
		return signal(hypervisor.Reboot)
	case OpReset:
		if err := signal(hypervisor.Reset); err != nil {
			return err
		}
		return t.recordReboot(s.Count)
	case OpRecordReboot:
		return t.recordReboot(s.Count)
	case OpPowerButton:
		return t.pressPowerButton(signal)
	case OpSaveMemory:
		return t.hibernate(ctx)
	case OpDestroy:
		t.log().Info("destroying a guest", "instance_id", t.instance, "boot", s.Epoch, "why", s.Why)
		return signal(hypervisor.Destroy)
	case OpRecordEnd:
		// The guardian process kills guests when their host loses contact with the control plane. Report such a kill as
		// what it is, and not as a crash.
		if couldBeGuardianKill(s.Ending.Cause) && t.Guardian != nil && t.Guardian.Ended(t.instance, s.Epoch) {
			s.Ending = Ending{Cause: CauseFenced, Code: "Server.HostLost", Message: "Server.HostLost: the host lost contact with the control " +
				"plane, and its lease expired"}
		}
		return t.recordEnd(s.Ending)
	case OpPrepareIncoming, OpRecordArrival, OpMigrateOut, OpCancelMigration, OpRecordMigrationFailure, OpDestroySource, OpDropVolumes:
		return t.migrationStep(ctx, s)
	case OpUndefine:
		return signal(hypervisor.Forget)
	case OpRelease:
		if t.Guardian != nil {
			if err := t.Guardian.Unmark(t.instance); err != nil {
				return err
			}
		}
		if t.Mover != nil {
			t.Mover.Forget(t.instance)
		}

		t.observed.Record.Released = t.at
		if !t.Exclusive {
			if err := os.Remove(t.ConsoleSocket(t.instance)); err != nil && !errors.Is(err, os.ErrNotExist) {
				return err
			}
			if err := os.RemoveAll(t.instanceStoreDir()); err != nil {
				return err
			}
		}
		return t.save()
	case OpDiscard:
		return t.discard()
	}
	return fmt.Errorf("unknown step %q", s.Op)
}

// couldBeGuardianKill reports whether a guest that seems to have ended for this cause may really have been killed by
// the guardian, because the host lost contact with the control plane.
func couldBeGuardianKill(cause string) bool {
	return cause == CauseCrashed || cause == CauseHost || cause == CauseOutside
}

// save writes the record. On a simulated host (Executor.Exclusive), it leaves the writing to flush.
func (t *task) save() error {
	if t.Exclusive {
		t.unsaved = true
		return nil
	}
	return t.Executor.save(t.observed.Record)
}

// flush writes the record if save has deferred that.
func (t *task) flush() error {
	if !t.unsaved || t.observed.Record == nil {
		return nil
	}
	return t.Executor.save(t.observed.Record)
}

// accept creates the directories and the record for a newly assigned boot.
func (t *task) accept() error {
	if !t.Exclusive { // simulated guests have no sockets or files
		if err := os.MkdirAll(filepath.Dir(t.ConsoleSocket(t.instance)), 0o711); err != nil {
			return err
		}
		// A new guest gets empty temporary disks (its instance store); a guest that already exists keeps their data.
		if t.observed.Guest == nil {
			if err := os.RemoveAll(t.instanceStoreDir()); err != nil {
				return err
			}
		}
	}

	if err := t.records().Make(t.instance); err != nil {
		return err
	}

	r := newRecord(t.want, t.at, t.TapName)
	r.HostRun = t.observed.HostRun
	t.observed.Record = r
	return t.save()
}

// ensure prepares one of the guest's prerequisites: its image, its volumes or its network.
func (t *task) ensure(ctx context.Context, op Op) error {
	l := t.cacheFor(t.instance, t.want.GetEpoch())
	switch op {
	case OpEnsureImage:
		if err := t.Volumes.Image(ctx, t.want.GetRootVolume()); err != nil {
			return err
		}
		l.imageReady = true
		t.addEvent(l, StepImage, "")
	case OpEnsureVolumes:
		disks, err := t.disks(ctx, t.observed.Record.Incoming != nil && !t.observed.Record.Incoming.Shared)
		if err != nil {
			return err
		}
		l.volumesReady = true
		t.addEvent(l, StepVolume, disks[0].Path)
	default:
		if err := t.Network.Apply(ctx, t.want); err != nil {
			return err
		}
		if r := t.observed.Record; r.Incoming != nil && !r.Arrived.IsZero() && t.Mover != nil {
			if err := t.Mover.RestoreConnections(ctx, t.want); err != nil { // not fatal: losing connections is better than losing the guest
				t.log().Warn("cannot restore the tracked connections of a migrated guest", "instance_id", t.instance, "boot", r.Epoch, "err", err)
			}
		}
		l.network = nicsKey(t.want)
		t.addEvent(l, StepNetwork, "")
	}
	return nil
}

// addEvent adds an event to the timeline without saving the record. The next save includes the event.
func (t *task) addEvent(l *bootCache, name, detail string) {
	at := t.now()
	t.observed.Record.setEventOnce(name, at, detail)
	l.pendingEvents = append(l.pendingEvents, TimelineEvent{name, at, detail})
}

// start creates the guest in the hypervisor, paused. It counts a failure in the record, so that later plans can back
// off and eventually give up.
func (t *task) start(ctx context.Context) error {
	if err := t.guard(); err != nil {
		return err
	}

	spec, err := t.spec(ctx)
	if err != nil {
		return err
	}
	if err := t.fence(ctx, append([]Disk{{ID: t.want.GetRootVolume()}}, t.observed.Record.Disks...)...); err != nil {
		return err
	}

	err = t.launchWithDevices(ctx, spec)
	switch {
	case err == nil:
		for _, d := range spec.Disks[:1+len(t.observed.Record.Disks)] { // the volumes, without the temporary disks that follow them
			t.rememberShape(volumeOf(d.Serial, t.want), d.Shape)
		}
		t.addEvent(t.cacheFor(t.instance, t.want.GetEpoch()), StepStarted, "paused")
		return nil
	case errors.Is(err, ErrNotYet), errors.Is(err, hypervisor.ErrUnavailable), errors.Is(err, hypervisor.ErrEpoch), ctx.Err() != nil:
		return err
	}

	if errors.Is(err, hypervisor.ErrTransient) {
		t.observed.Record.Delays++
	} else {
		t.observed.Record.Starts++
	}
	t.observed.Record.StartTried, t.observed.Record.StartError = t.now(), err.Error()
	return errors.Join(err, t.save())
}

// MaxDisks is how many volumes a running guest can have, including its root volume.
const MaxDisks = 16

// disks makes sure that the volumes with which the guest starts are on this host, and returns them with the root first.
// With fresh, it first removes their files, which an earlier migration attempt may have left: the incoming migration
// brings the content.
func (t *task) disks(ctx context.Context, fresh bool) ([]hypervisor.Disk, error) {
	var out []hypervisor.Disk
	for _, d := range append([]Disk{{ID: t.want.GetRootVolume()}}, t.observed.Record.Disks...) {
		if fresh && !d.isCD() { // keep a CD's file: it is copied before the migration, and that copy may span several calls
			if err := t.Volumes.Drop(ctx, d.ID); err != nil {
				return nil, err
			}
		}
		disk, err := t.disk(ctx, d)
		if err != nil {
			return nil, err
		}
		out = append(out, disk)
	}
	return out, nil
}

// spec builds the description of the guest that the hypervisor needs to start or receive it.
func (t *task) spec(ctx context.Context) (hypervisor.Spec, error) {
	disks, err := t.disks(ctx, false)
	if err != nil {
		return hypervisor.Spec{}, err
	}
	uefi, err := t.Volumes.UEFI(ctx, t.want)
	if err != nil {
		return hypervisor.Spec{}, err
	}
	store, err := t.createInstanceStore()
	if err != nil {
		return hypervisor.Spec{}, err
	}

	spec := hypervisor.Spec{
		Instance:      t.instance,
		Epoch:         t.observed.Record.Epoch,
		VCPUs:         int(t.want.GetVcpus()),
		MemoryMiB:     t.want.GetMemoryMib(),
		Pinning:       pinningOf(t.want.GetPinning()),
		Burstable:     t.want.GetBurstable(),
		Accel:         t.Accel,
		Machine:       t.want.GetMachine(),
		UEFI:          uefi,
		Disks:         append(disks, store...),
		GuestAgent:    t.want.GetGuestAgent(),
		HyperV:        t.want.GetPlatform() == PlatformWindows,
		ConsoleSocket: t.ConsoleSocket(t.instance),
		ConsoleLog:    t.ConsoleLog(t.instance),
		VNC:           t.VNC,
		MaxNICs:       int(t.want.GetMaxInterfaces()),
		MaxDisks:      MaxDisks + len(store),
	}
	for _, n := range t.observed.Record.NICs {
		spec.NICs = append(spec.NICs, n.forGuest())
	}

	return WithHardware(spec, t.want.GetHardware()), nil
}

// resume lets the paused guest run. It saves Record.Resuming first, because from then on the guest may have run, and
// this boot must never be started again. It sets Record.Resumed without saving, so that the guest is reported as
// running at once. The next step saves it.
func (t *task) resume(ctx context.Context, s Step) error {
	if err := t.guard(); err != nil {
		return err
	}

	if !t.observed.Record.Resuming {
		if t.Ready != nil {
			if err := t.Ready(t.want); err != nil {
				return err
			}
		}
		if t.Memories != nil { // saved memory no longer matches the disks once the guest has run
			if err := t.Memories.Forget(t.want); err != nil {
				return err
			}
		}
		t.observed.Record.Resuming, t.observed.Record.Stopwatch = true, t.startStopwatch()
		t.observed.Record.RebootsDone = t.want.GetRebootCount()
		if err := t.save(); err != nil {
			return err
		}
	}

	if err := t.Hypervisor.Signal(ctx, t.instance, s.Epoch, hypervisor.Resume); err != nil {
		return err
	}

	l := t.cacheFor(t.instance, t.want.GetEpoch())
	l.resumedAt = t.now()
	if !t.observed.Record.Resumed {
		t.observed.Record.Resumed = true
		t.addEvent(l, StepResumed, "")
		if t.observed.Record.hasEvent(StepRestored) {
			t.Memories.OnResume(t.want)
		}
	}
	return nil
}

// recordReboot records that the requested reboots up to count are complete.
func (t *task) recordReboot(count int64) error {
	t.observed.Record.RebootsDone, t.observed.Record.RebootAsked = count, time.Time{}
	return t.save()
}

// pressPowerButton asks the guest to shut down. It saves the time of the request first, so that the guest's end counts
// as a requested stop even if the agent crashes.
func (t *task) pressPowerButton(signal func(hypervisor.Signal) error) error {
	if t.observed.Record.StopAsked.IsZero() {
		t.observed.Record.StopAsked = t.at
	}
	t.observed.Record.Button = t.at
	if err := t.save(); err != nil {
		return err
	}

	err := signal(hypervisor.Shutdown)
	if errors.Is(err, hypervisor.ErrState) {
		return nil // the guest has just ended, which the next observation will show
	}
	return err
}

// recordEnd saves the boot's ending and its total run time.
func (t *task) recordEnd(e Ending) error {
	t.cancelMemoryCopy()
	if e.At.IsZero() {
		e.At = t.at
	}

	if r := t.observed.Record; e.Cause == CauseFailed && !r.Resuming && r.Incoming == nil && r.Ended == nil {
		// The guest never ran, so remove its volume files. That must precede the report of the end, because the boot
		// may then be retried on another host that creates the same files on shared storage.
		for _, v := range r.volumes() {
			if err := t.Volumes.Abandon(v); err != nil {
				t.log().Warn("cannot delete an unused volume", "instance_id", t.instance, "boot", r.Epoch, "volume", v, "err", err)
			}
		}
	}

	if t.observed.Record.Ended == nil {
		t.observed.Record.Ran += t.runTime(t.observed.Record)
	}
	t.observed.Record.Ended = &e
	t.observed.Record.setEvent(StepStopped, e.At, e.Cause)
	t.log().Info("boot ended", "instance_id", t.instance, "boot", t.observed.Record.Epoch, "cause", e.Cause, "reason", e.Message)

	if err := t.save(); err != nil {
		return err
	}
	t.forgetSample(t.instance)
	return nil
}

// discard removes everything that remains of an instance on this host, including its record and console log.
func (t *task) discard() error {
	t.mu.Lock()
	delete(t.caches, t.instance)
	t.mu.Unlock()
	if err := t.records().Forget(t.instance); err != nil {
		t.openVolumes.invalidate()
		return err
	}
	t.openVolumes.update(t.instance, nil)
	t.observed.Record = nil
	return nil
}
