package lifecycle

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	// ErrStale says that a report is of something that is no longer so. It changed
	// nothing; the errors below are its kinds.
	ErrStale = errors.New("stale report")
	// ErrUnknownBoot says that there is no such boot: whatever the host has of it is an
	// orphan.
	ErrUnknownBoot = fmt.Errorf("%w: unknown boot", ErrStale)
	// ErrOldEpoch says that the boot is not the instance's present one.
	ErrOldEpoch = fmt.Errorf("%w: old epoch", ErrStale)
	// ErrWrongHost says that a host reported what belongs to another.
	ErrWrongHost = fmt.Errorf("%w: wrong host", ErrStale)
)

// BootReport is what a host says of a boot. It is absolute: saying it again changes
// nothing.
type BootReport struct {
	Instance string
	Epoch    int64
	Phase    model.Phase
	Cause    model.EndCause // why it ended, from PhaseEnded on
	Reason   model.Reason   // what went wrong, if anything
	Impaired string         // what the running guest lacks
	Guarded  bool           // the host's guardian ends it when the host's lease has run out
	Ready    bool           // for the guest that is to move here
	Machine  string         // the guest's machine type, if that is known
	Stays    int64          // the epoch that the guest was to move as, and never will
	Why      string         // it stays
	Steps    []model.BootEvent
	// DiskDeleted says of a boot that ended as it was asked to that its root volume was deleted
	// here, too.
	DiskDeleted bool
	// Ran is how long the guest of an ended boot ran, by the host's monotonic clock. Zero is not known.
	Ran time.Duration

	Attachments  []AttachmentReport // of a guest that runs
	PasswordData string             // that a Windows guest printed
}

// Bounds of what a host may write into a boot: it is not trusted to be sane.
const (
	maxSteps  = 64
	maxDetail = 1024
	// maxClockError is by how much a guest can have run longer than its boot has existed.
	maxClockError = 24 * time.Hour
)

// ReportBoot takes a host's report of a boot. A phase behind the known one is passed
// over, its steps are not. When the guest is gone, the host's capacity is free and
// what follows for the instance is done in the same transaction. Errors are
// ErrUnknownBoot, ErrOldEpoch and ErrWrongHost, and those of the store.
func ReportBoot(tx *store.Tx, host string, st BootReport) error {
	if err := reportBoot(tx, host, st); err != nil {
		return err
	}
	return errorsOf(releaseFailedMoves(tx, host, st), freeDevices(tx, host, st)) // afterwards, because a restart keeps the devices
}

// releaseFailedMoves releases the earlier migrations to a host that has released a later boot. It never reports on them again.
func releaseFailedMoves(tx *store.Tx, host string, st BootReport) error {
	if st.Phase != model.PhaseReleased {
		return nil
	}
	for _, b := range slices.Collect(store.Boots.By(tx, "instance", st.Instance)) {
		if b.Host != host || b.Epoch >= st.Epoch || !b.Migrating() || b.Phase != model.PhaseEnded {
			continue
		}
		if err := releaseBoot(tx, b); err != nil {
			return err
		}
	}
	return nil
}

func reportBoot(tx *store.Tx, host string, st BootReport) error {
	b := store.Boots.Get(tx, model.BootID(st.Instance, st.Epoch))
	i := store.Instances.Get(tx, st.Instance)
	switch {
	case b == nil || i == nil:
		return fmt.Errorf("%w %s", ErrUnknownBoot, model.BootID(st.Instance, st.Epoch))
	case b.Host != host:
		return fmt.Errorf("boot %s: %w; it belongs to %s", b.ID, ErrWrongHost, b.Host)
	case b.Incoming():
		return reportComing(tx, b, st)
	case b.Epoch != i.Epoch && b.Migrating(): // the guest never moved here
		return endOld(tx, b, st)
	case b.Epoch < i.Epoch && st.Phase < model.PhaseEnded:
		return fmt.Errorf("boot %s: %w; the current epoch is %d", b.ID, ErrOldEpoch, i.Epoch)
	case b.Epoch < i.Epoch:
		return endOld(tx, b, st)
	}
	if st.Stays != 0 {
		if err := staysBySource(tx, b, st.Stays, st.Why); err != nil {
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
	next, changed := merge(*b, st, tx.Now())
	if !changed {
		return nil
	}
	forward := next.Phase > b.Phase
	ended := b.Phase < model.PhaseEnded && next.Phase >= model.PhaseEnded
	if forward {
		next.LastChange = tx.Now()
	}
	if ended && next.Cause == model.EndNone {
		next.Cause = causeUnsaid(i, b)
	}
	if ended && next.Cause == model.EndFailed && b.Phase >= model.PhaseRunning {
		// The host has lost its record, and takes the boot for a new one. A failed launch would be terminated.
		next.Cause = model.EndCrashed
	}
	if ended && next.Cause == model.EndAsked && i.Effective() == model.WantRunning && ReplacingRoot(tx, i.ID) == nil {
		if i, err = endedBefore(tx, i, st.DiskDeleted); err != nil {
			return err
		}
	}
	i, err = followMemory(tx, i, &next)
	if err != nil {
		return err
	}
	if ended {
		next.Elsewhere = next.Restart.Why == "" && goesElsewhere(tx, i, &next)
		if err := errorsOf(endPresent(tx, i, b, &next), verdictOn(tx, &next)); err != nil {
			return err
		}
	} else if err := store.Boots.Put(tx, &next); err != nil {
		return err
	}
	if next.Phase == model.PhaseRunning && forward {
		if err := errorsOf(volumesRun(tx, i.ID), rootRuns(tx, i.ID), dropTPM(tx, i.ID), back(tx, i.ID, &next), verdictOn(tx, &next)); err != nil {
			return err
		}
	}
	_, err = Settle(tx, i.ID)
	return err
}

// endPresent writes the end of an instance's present boot, and gives back what it held, or has
// the next boot take it over. before is the boot as it was until then.
func endPresent(tx *store.Tx, i *model.Instance, before, b *model.Boot) error {
	hasMoved, gone := b.Cause == model.EndMoved, false
	if hasMoved {
		lost, err := moved(tx, i, b)
		if err != nil {
			return err
		}
		if lost != nil {
			hasMoved, gone, b.Cause, b.Reason = false, true, causeUnsaid(i, b), *lost
		}
	}
	next, restarts := again(tx, i, before, b)
	if next.Count > crashesInRow {
		b.Reason = fault(b.Reason, "the guest exited unexpectedly")
		b.Reason.Message += fmt.Sprintf(" (%d times in a row: it will not be restarted)", next.Count)
	}
	if err := store.Boots.Put(tx, b); err != nil {
		return err
	}
	if h := store.Hosts.Get(tx, b.Host); h != nil && h.Storage != "" {
		gone = false // the disk is where all hosts reach it
	}
	if restarts && !gone { // what moved to nobody has perhaps no disk
		if err := errorsOf(guestGone(tx, i.ID, true), dropComing(tx, b, "the guest exited: "+string(b.Cause)), rootBetween(tx, i.ID)); err != nil {
			return err
		}
		return restart(tx, i.ID, b, next)
	}
	if hasMoved || b.Cause == model.EndFenced || b.Elsewhere {
		if err := letGoOf(tx, b); err != nil { // the address stays for the next boot
			return err
		}
	} else if err := release(tx, i, b); err != nil {
		return err
	}
	if hasMoved {
		return forgetBoots(tx, store.Instances.Get(tx, i.ID))
	}
	if err := rootRuns(tx, i.ID); err != nil {
		return err
	}
	recovers := b.Elsewhere || b.Cause == model.EndFenced && i.Effective() == model.WantRunning
	if err := guestGone(tx, i.ID, recovers); err != nil {
		return err
	}
	return dropComing(tx, b, "the guest exited: "+string(b.Cause))
}

// endedBefore notes that an instance was stopped or terminated by a call that the state does not
// know: it is a backup's, from before that call.
func endedBefore(tx *store.Tx, i *model.Instance, diskDeleted bool) (*model.Instance, error) {
	next := *i
	next.Outcome = outcome(tx, i, model.WantStopped, model.ReasonFor("Client.UserInitiatedShutdown",
		"this cloud was restored from a backup, and the instance was stopped after that backup was created"))
	if diskDeleted {
		next.Outcome = outcome(tx, i, model.WantTerminated, model.ReasonFor("Client.UserInitiatedShutdown",
			"this cloud was restored from a backup, and the instance was terminated after that backup was created"))
	}
	return &next, store.Instances.Put(tx, &next)
}

// causeUnsaid is why a boot ended when its host lost track and cannot say. If nobody
// asked for it, it was no good end.
func causeUnsaid(i *model.Instance, before *model.Boot) model.EndCause {
	switch {
	case i.Effective() != model.WantRunning:
		return model.EndAsked
	case before.Phase < model.PhaseRunning:
		return model.EndFailed
	}
	return model.EndCrashed
}

// endOld writes the end of a boot that is not its instance's present one: the host is
// done with it. It means nothing for the instance.
func endOld(tx *store.Tx, b *model.Boot, st BootReport) error {
	if st.Phase <= b.Phase || st.Phase > model.PhaseReleased {
		return nil
	}
	next := *b
	next.Phase, next.LastChange = st.Phase, tx.Now()
	next.RunTime = runTimeAfter(b, st, tx.Now())
	if b.Phase < model.PhaseEnded {
		if err := letGoOf(tx, b); err != nil {
			return err
		}
	}
	return store.Boots.Put(tx, &next)
}

// merge returns a boot with what a report adds to it.
func merge(b model.Boot, st BootReport, now time.Time) (model.Boot, bool) {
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
	if st.Guarded && !b.Guarded {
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
		case at >= 0 && b.Steps[at].Detail == "" && s.Detail != "":
			b.Steps[at].Detail, changed = s.Detail, true
		}
	}
	return b, changed
}

// runTimeAfter returns a boot's run time after a report of a later phase.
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

func clip(s string) string {
	if len(s) > maxDetail {
		return s[:maxDetail] + "..."
	}
	return s
}

// release gives back what a boot holds once its guest is gone: the host's capacity
// and the address that was lent for this boot.
func release(tx *store.Tx, i *model.Instance, b *model.Boot) error {
	return errorsOf(releaseCapacity(tx, i, b), releaseAddresses(tx, i))
}

// back takes away what sayLate told, now that the guest runs.
func back(tx *store.Tx, id string, b *model.Boot) error {
	i := store.Instances.Get(tx, id)
	if i.Transition != late(b) {
		return nil
	}
	next := *i
	next.Transition = ""
	return store.Instances.Put(tx, &next)
}
