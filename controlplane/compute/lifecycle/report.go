package lifecycle

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

var (
	// ErrStale means that a report refers to outdated state, and changed nothing. The errors below wrap it.
	ErrStale = errors.New("stale report")
	// ErrUnknownBoot means that the reported boot (one run of an instance's guest) does not exist in the cluster state.
	// Anything that the host still has for that boot belongs to no instance.
	ErrUnknownBoot = fmt.Errorf("%w: unknown boot", ErrStale)
	// ErrOldEpoch means that the reported boot is not the instance's current boot.
	ErrOldEpoch = fmt.Errorf("%w: old epoch", ErrStale)
	// ErrWrongHost means that a host reported on a resource that belongs to another host.
	ErrWrongHost = fmt.Errorf("%w: wrong host", ErrStale)
	// ErrVolumeMoves means that a host reported on a volume that moves from or to that host. Such a report is expected,
	// because the hosts learn of each step of a move later than the servers.
	ErrVolumeMoves = fmt.Errorf("%w: the volume moves between hosts", ErrStale)
)

// BootReport is a host's report about a boot, which is one run of an instance's guest. It is a complete status and not
// a delta, so repeating it changes nothing.
type BootReport struct {
	Instance     string
	Epoch        int64             // the boot's sequence number within its instance
	Phase        model.Phase       // how far the boot has progressed
	Cause        model.EndCause    // why it ended, from PhaseEnded on
	Reason       model.Reason      // what went wrong, if anything
	Impaired     string            // why the running guest is impaired, if it is
	Guarded      bool              // a watchdog on the host kills the guest if the host loses contact with the cluster
	GuardRound   int64             // the sequence number of the last request to change Guarded that the host has applied
	Ready        bool              // the destination of a migration is ready to receive the guest
	Machine      string            // the version of QEMU's emulated motherboard (machine type), if known
	AbortedEpoch int64             // if the host has aborted a migration, the epoch of its destination boot
	AbortReason  string            // why that migration was aborted
	Steps        []model.BootEvent // the events of the boot so far
	// DiskDeleted means that the boot ended on request, and that the host has also deleted its root volume.
	DiskDeleted bool
	// Ran is how long the guest of an ended boot ran, by the host's monotonic clock. Zero means unknown.
	Ran time.Duration

	Attachments  []AttachmentReport // the state of the volumes attached to a running guest
	Probe        ProbeResult        // whether a running guest answers network probes
	PasswordData string             // the encrypted password that a Windows guest printed
}

// Limits on the data that a host may write into a boot, because a faulty host may send anything.
const (
	maxSteps  = 64   // events per boot
	maxDetail = 1024 // bytes per message
	// maxClockError is the most by which a guest's reported run time may exceed the age of its boot.
	maxClockError = 24 * time.Hour
)

// ReportBoot applies a host's report about a boot. A phase earlier than the stored phase is ignored, but the report's
// events are still recorded. When the guest has ended, the same transaction frees the host's capacity and moves the
// instance to its next state. It returns ErrUnknownBoot, ErrOldEpoch, ErrWrongHost or a store error.
func ReportBoot(tx *store.Tx, host string, st BootReport) error {
	if err := reportBoot(tx, host, st); err != nil {
		return err
	}
	// Free the guest's physical devices only now, so that a restart in reportBoot can take them over first.
	return firstError(releaseFailedMoves(tx, host, st), releaseDevices(tx, host, st))
}

// releaseFailedMoves marks the boots of earlier failed migrations to a host as released (cleaned up), once that host
// reports that it has released a later boot of the instance. The host never reports on the earlier boots again.
func releaseFailedMoves(tx *store.Tx, host string, st BootReport) error {
	if st.Phase != model.PhaseReleased {
		return nil
	}
	for _, b := range slices.Collect(store.BootsByInstance.All(tx, st.Instance)) {
		if b.Host != host || b.Epoch >= st.Epoch || !b.Migrating() || b.Phase != model.PhaseEnded {
			continue
		}
		if err := releaseBoot(tx, b); err != nil {
			return err
		}
	}
	return nil
}

// reportBoot implements ReportBoot, except for the cleanup of devices and failed migrations.
func reportBoot(tx *store.Tx, host string, st BootReport) error {
	b := store.Boots.Get(tx, model.BootID(st.Instance, st.Epoch))
	i := store.Instances.Get(tx, st.Instance)
	switch {
	case b == nil || i == nil:
		return fmt.Errorf("%w %s", ErrUnknownBoot, model.BootID(st.Instance, st.Epoch))
	case b.Host != host:
		return fmt.Errorf("boot %s: %w; it belongs to %s", b.ID, ErrWrongHost, b.Host)
	case b.Incoming():
		return reportIncoming(tx, b, st)
	case b.Epoch != i.Epoch && b.Migrating(): // the destination boot of a failed migration
		return endOldBoot(tx, b, st)
	case b.Epoch < i.Epoch && st.Phase < model.PhaseEnded:
		return fmt.Errorf("boot %s: %w; the current epoch is %d", b.ID, ErrOldEpoch, i.Epoch)
	case b.Epoch < i.Epoch:
		return endOldBoot(tx, b, st)
	}

	if st.AbortedEpoch != 0 {
		if err := reportMigrationAborted(tx, b, st.AbortedEpoch, st.AbortReason); err != nil {
			return err
		}
		b = store.Boots.Get(tx, b.ID)
	}
	if st.Phase < model.PhaseEnded {
		if err := reportAttachments(tx, i.ID, st.Attachments); err != nil {
			return err
		}
		i = store.Instances.Get(tx, i.ID)
	}
	i, err := reportPassword(tx, i, st.PasswordData)
	if err != nil {
		return err
	}

	next, changed := mergeBootReport(*b, st, tx.Now())
	if probed := reportProbe(tx, &next, st); !changed && !probed {
		return nil
	}

	forward := next.Phase > b.Phase
	ended := b.Phase < model.PhaseEnded && next.Phase >= model.PhaseEnded
	if forward {
		next.LastChange = tx.Now()
	}
	if ended && next.Cause == model.EndNone {
		next.Cause = inferEndCause(i, b)
	}
	if ended && next.Cause == model.EndFailed && b.Phase >= model.PhaseRunning {
		// The host has forgotten a guest that was running, and reports a failed start. Count this as a crash, because a
		// failed launch would terminate the instance.
		next.Cause = model.EndCrashed
	}
	// The guest ended on request, but the cluster state contains no such request. The state was restored from an older
	// backup.
	if ended && next.Cause == model.EndAsked && i.Effective() == model.WantRunning && ReplacingRoot(tx, i.ID) == nil {
		if i, err = recordEndAfterBackup(tx, i, st.DiskDeleted); err != nil {
			return err
		}
	}

	i, err = updateSavedMemory(tx, i, &next)
	if err != nil {
		return err
	}

	if ended {
		next.Elsewhere = next.Restart.Why == "" && shouldReschedule(tx, i, &next)
		if err := firstError(endCurrentBoot(tx, i, b, &next), recordLaunchOutcome(tx, &next)); err != nil {
			return err
		}
	} else if err := store.Boots.Put(tx, &next); err != nil {
		return err
	}

	if next.Phase == model.PhaseRunning && forward {
		if err := firstError(markVolumesInUse(tx, i.ID), finishRootTask(tx, i.ID), dropTPM(tx, i.ID), clearLateReason(tx, i.ID, &next), recordLaunchOutcome(tx, &next)); err != nil {
			return err
		}
	}

	_, err = Settle(tx, i.ID)
	return err
}

// endCurrentBoot records the end of an instance's current boot, b. It frees the boot's resources, or passes them to the
// next boot. before is the boot as it was before the report.
func endCurrentBoot(tx *store.Tx, i *model.Instance, before, b *model.Boot) error {
	hasMoved, gone := b.Cause == model.EndMoved, false
	if hasMoved {
		lost, err := completeMigration(tx, i, b)
		if err != nil {
			return err
		}
		if lost != nil {
			hasMoved, gone, b.Cause, b.Reason = false, true, inferEndCause(i, b), *lost
		}
	}

	next, restarts := planRestart(tx, i, before, b)
	if next.Count > maxConsecutiveCrashes {
		b.Reason = faultReason(b.Reason, "the guest exited unexpectedly")
		b.Reason.Message += fmt.Sprintf(" (%d times in a row: it will not be restarted)", next.Count)
	}
	if err := store.Boots.Put(tx, b); err != nil {
		return err
	}

	if h := store.Hosts.Get(tx, b.Host); h != nil && h.Storage != "" {
		gone = false // the disk is on shared storage
	}
	if restarts && !gone { // a guest that was lost in a migration may have no disk
		if err := firstError(finishPendingAttachments(tx, i.ID, true), abortMigration(tx, b, "the guest exited: "+string(b.Cause)), advanceRootTask(tx, i.ID)); err != nil {
			return err
		}
		return createRestartBoot(tx, i.ID, b, next)
	}

	if hasMoved || b.Cause == model.EndFenced || b.Elsewhere {
		if err := releaseUsage(tx, b); err != nil { // keep the public addresses for the next boot
			return err
		}
	} else if err := releaseCapacityAndAddresses(tx, i, b); err != nil {
		return err
	}

	if hasMoved {
		return deleteOldBoots(tx, store.Instances.Get(tx, i.ID))
	}
	if err := finishRootTask(tx, i.ID); err != nil {
		return err
	}
	recovers := b.Elsewhere || (b.Cause == model.EndFenced && i.Effective() == model.WantRunning)
	if err := finishPendingAttachments(tx, i.ID, recovers); err != nil {
		return err
	}
	return abortMigration(tx, b, "the guest exited: "+string(b.Cause))
}

// recordEndAfterBackup records that an instance was stopped or, if diskDeleted is set, terminated by a request that the
// cluster state does not contain, because that state was restored from a backup that is older than the request. It
// returns the updated instance.
func recordEndAfterBackup(tx *store.Tx, i *model.Instance, diskDeleted bool) (*model.Instance, error) {
	next := *i
	next.Outcome = outcome(tx, i, model.WantStopped, model.ReasonFor("Client.UserInitiatedShutdown",
		"this cloud was restored from a backup, and the instance was stopped after that backup was created"))
	if diskDeleted {
		next.Outcome = outcome(tx, i, model.WantTerminated, model.ReasonFor("Client.UserInitiatedShutdown",
			"this cloud was restored from a backup, and the instance was terminated after that backup was created"))
	}
	return &next, store.Instances.Put(tx, &next)
}

// inferEndCause infers why a boot ended when its host reports no cause. An end that nobody requested counts as a
// failure or a crash.
func inferEndCause(i *model.Instance, before *model.Boot) model.EndCause {
	switch {
	case i.Effective() != model.WantRunning:
		return model.EndAsked
	case before.Phase < model.PhaseRunning:
		return model.EndFailed
	}
	return model.EndCrashed
}

// endOldBoot records that a host has ended or cleaned up a boot that is not its instance's current boot. The instance
// is unaffected.
func endOldBoot(tx *store.Tx, b *model.Boot, st BootReport) error {
	if st.Phase <= b.Phase || st.Phase > model.PhaseReleased {
		return nil
	}

	next := *b
	next.Phase, next.LastChange = st.Phase, tx.Now()
	next.RunTime = runTimeAfter(b, st, tx.Now())
	if b.Phase < model.PhaseEnded {
		if err := releaseUsage(tx, b); err != nil {
			return err
		}
	}
	return store.Boots.Put(tx, &next)
}

// mergeBootReport returns a boot updated from a report, and whether the report changed it.
func mergeBootReport(b model.Boot, st BootReport, now time.Time) (model.Boot, bool) {
	changed := false
	if st.Phase > b.Phase && st.Phase <= model.PhaseReleased {
		b.RunTime = runTimeAfter(&b, st, now)
		b.Phase, changed = st.Phase, true
		if b.Cause == model.EndNone {
			b.Cause = st.Cause
		}
	}

	if st.Machine != "" && st.Machine != cmp.Or(b.MachineSeen, b.Machine) {
		b.MachineSeen, changed = clip(st.Machine), true
	}
	guard, counts := confirmGuard(b.Guard, st.GuardRound)
	if guard != b.Guard {
		b.Guard, changed = guard, true
	}
	if counts && st.Guarded && !b.Guarded {
		b.Guarded, changed = true, true
	}

	if st.Impaired = clip(st.Impaired); st.Impaired != b.Impaired {
		b.Impaired, b.ImpairedSince, changed = st.Impaired, now, true
	}
	if b.Reason.Code == "" && st.Reason.Code != "" {
		b.Reason, changed = model.Reason{Code: st.Reason.Code, Message: clip(st.Reason.Message)}, true
	}

	b.Steps = slices.Clone(b.Steps)
	for _, s := range st.Steps {
		s.Detail, s.At = clip(s.Detail), s.At.UTC()
		at := slices.IndexFunc(b.Steps, func(have model.BootEvent) bool { return have.Name == s.Name })
		switch {
		case at < 0 && len(b.Steps) < maxSteps:
			b.Steps, changed = append(b.Steps, s), true
		case at >= 0 && model.StepRepeats(s.Name) && s.At.After(b.Steps[at].At):
			b.Steps[at], changed = s, true
		case at >= 0 && b.Steps[at].Detail == "" && s.Detail != "":
			b.Steps[at].Detail, changed = s.Detail, true
		}
	}
	return b, changed
}

// runTimeAfter returns a boot's RunTime, updated from a report of a later phase: it records when the guest began to run
// or, once it has ended, how long it ran.
func runTimeAfter(b *model.Boot, st BootReport, now time.Time) model.RunTime {
	t := b.RunTime
	switch {
	case st.Phase >= model.PhaseEnded:
		if t.Measured == 0 && st.Ran > 0 && st.Ran < now.Sub(b.Created)+maxClockError {
			t.Measured = st.Ran
		}
	case st.Phase >= model.PhaseRunning && b.Phase < model.PhaseRunning:
		t.Began = now
	}
	return t
}

// clip truncates a text from a host to maxDetail bytes.
func clip(s string) string {
	if len(s) > maxDetail {
		return s[:maxDetail] + "..."
	}
	return s
}

// releaseCapacityAndAddresses frees the resources of a boot whose guest has ended: the host's capacity and the
// auto-assigned public addresses.
func releaseCapacityAndAddresses(tx *store.Tx, i *model.Instance, b *model.Boot) error {
	return firstError(releaseCapacity(tx, i, b), releaseAddresses(tx, i))
}

// clearLateReason removes the message that says why an instance's restart is late, now that its guest runs.
func clearLateReason(tx *store.Tx, id string, b *model.Boot) error {
	i := store.Instances.Get(tx, id)
	next := *i
	switch {
	case i.Reason.Code == agentpb.CodeHostOutOfMemory:
		next.Reason, next.Transition = model.Reason{}, ""
	case i.Transition == lateReason(b):
		next.Transition = ""
	default:
		return nil
	}
	return store.Instances.Put(tx, &next)
}
