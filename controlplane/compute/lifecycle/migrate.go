package lifecycle

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A live migration copies a running guest's memory and device state to another host, and its disks too unless they are
// on shared storage. In the cluster state, a migration is a new boot (one run of a guest on a host) on the destination,
// with the next epoch (the boot's sequence number).
//
// A guest must never run on both hosts. The instance therefore keeps the source boot's epoch, and the destination does
// not run the guest, until the source host reports that it has permanently given up the guest. That report makes the
// destination boot the current boot: see completeMigration. Only the source host can confirm that the guest stays, so a
// request to cancel a migration goes to the source host.

// MigrationLimit is how long a migration may take before it is cancelled.
const MigrationLimit = 30 * time.Minute

// Migrate starts the live migration of a running instance, and returns the destination boot. to is the ID of the
// destination host. If it is empty, the scheduler chooses the host. by names the requester.
func Migrate(tx *store.Tx, id, to, by string, policy scheduler.Policy) (*model.Boot, error) {
	old, err := migratableBoot(tx, store.Instances.Get(tx, id))
	if err != nil {
		return nil, err
	}
	return migrate(tx, old, to, by, policy)
}

// migrate is like Migrate, but skips the check that the guest can leave its host. old is the guest's current boot.
func migrate(tx *store.Tx, old *model.Boot, to, by string, policy scheduler.Policy) (*model.Boot, error) {
	id := old.Instance
	i, was := store.Instances.Get(tx, id), store.Hosts.Get(tx, old.Host)
	request := sharedStorageRequest(tx, i, old, was)
	request.Cores = coresOfGuest(old)
	if was.Storage == "" {
		request.Volumes = volumesToPlace(tx, id)
	}
	for _, v := range volumesOf(tx, id) { // avoid hosts that still have to delete an old copy of a volume
		request.Avoid = append(request.Avoid, v.Leftovers...)
	}

	var others string
	request.Hosts, others = destinations(tx, i, old, was)
	if to != "" {
		if to == old.Host {
			return nil, apierr.New("InvalidParameterValue", "instance %s is already on host %s", id, to)
		}
		if why := whyCannotMigrateTo(i, old, was, store.Hosts.Get(tx, to)); why != "" {
			return nil, apierr.New("InvalidParameterValue", "instance %s cannot migrate to host %s: %s", id, to, why)
		}
		request.Hosts = []string{to}
	}

	place, why := placeMove(tx, i, request, policy)
	if len(place.Assignments) == 0 {
		if why.NoLAN() {
			others = "; it needs " + DescribeLANs(tx, request.LANs) + others
		}
		return nil, apierr.New("InsufficientInstanceCapacity", "instance %s cannot migrate to any host: %s%s", id, why, others)
	}

	next := *i
	next.LastEpoch = i.NextEpoch()
	if err := firstError(store.Instances.Put(tx, &next), cancelReplica(tx, id)); err != nil {
		return nil, err
	}
	assignment := place.Assignments[0]
	if err := chooseBases(tx, i, was, store.Hosts.Get(tx, assignment.Host)); err != nil {
		return nil, err
	}

	// QEMU can load the guest's state only into an identical virtual machine, so the destination boot copies the
	// source's hardware and machine type (the version of QEMU's emulated motherboard).
	b := newBoot(tx, &next, next.LastEpoch, Size{old.VCPUs, old.MemoryMiB, old.Network}, assignment)
	b.GuestAgent, b.Hardware = old.GuestAgent, old.Hardware
	b.Group, b.Partition, b.Dedicated, b.Machine = old.Group, old.Partition, old.Dedicated, cmp.Or(old.MachineSeen, old.Machine)
	b.Move = model.Move{From: old.Host, Epoch: old.Epoch, By: by, GuestStarted: old.GuestStarted()}
	if err := store.Boots.Put(tx, b); err != nil {
		return nil, err
	}

	if err := addTimelineEvent(tx, old.ID, "moving", fmt.Sprintf("to %s as boot %d, requested by %s", b.Host, b.Epoch, by)); err != nil {
		return nil, err
	}
	return b, reserveResources(tx, b)
}

// migratableBoot returns the current boot of an instance that can migrate, or an error that says why it cannot.
func migratableBoot(r store.Reader, i *model.Instance) (*model.Boot, error) {
	if i == nil {
		return nil, apierr.New("InvalidInstanceID.NotFound", "the instance does not exist")
	}
	b := Boot(r, i)
	if State(r, i) != model.StateRunning || b.Phase != model.PhaseRunning {
		return nil, apierr.New("IncorrectInstanceState", "instance %s is %s; only running instances can be migrated", i.ID, State(r, i).Name)
	}
	if m := IncomingMigration(r, i.ID); m != nil {
		return nil, apierr.New("IncorrectInstanceState", "instance %s is already migrating to host %s", i.ID, m.Host)
	}
	if err := checkCanLeaveHost(r, i, b); err != nil {
		return nil, err
	}

	if hasPendingDiskChange(r, i.ID) {
		return nil, apierr.New("IncorrectState", "instance %s is attaching or detaching a volume; try again when that is complete", i.ID)
	}
	if ReplacingRoot(r, i.ID) != nil {
		return nil, apierr.New("IncorrectState", "instance %s is replacing its root volume; try again when that is complete", i.ID)
	}
	if v := loadingVolume(r, i.ID); v != nil {
		return nil, apierr.New("IncorrectState",
			"volume %s of instance %s is still loading from its snapshot (%d%%); try again when it is fully loaded", v.ID, i.ID, v.Loaded)
	}
	return b, nil
}

// stopInsteadAdvice is appended to the errors for a user who has requested an impossible migration. The code that
// empties a host of its guests removes this advice from its messages.
const stopInsteadAdvice = "; stop and start the instance instead"

// checkCanLeaveHost returns an error if a guest cannot migrate, even after its pending operations are complete. For
// example, QEMU cannot copy the internal state of a physical device that is passed through to the guest.
func checkCanLeaveHost(r store.Reader, i *model.Instance, b *model.Boot) error {
	if len(b.Devices) > 0 {
		return apierr.New("IncorrectInstanceState",
			"instance %s has a device of its host, which cannot be migrated"+stopInsteadAdvice, i.ID)
	}
	if i.Store.Disks > 0 {
		return apierr.New("IncorrectInstanceState",
			"instance %s has an instance store, which cannot be migrated"+stopInsteadAdvice, i.ID)
	}
	if i.Placement.Tenancy == "host" && i.Placement.Affinity == "host" {
		return apierr.New("IncorrectInstanceState", "instance %s has host affinity and cannot leave its Dedicated Host", i.ID)
	}

	h := store.Hosts.Get(r, b.Host)
	switch {
	case h == nil || !h.Up:
		return apierr.New("IncorrectInstanceState", "host %s of instance %s is down", b.Host, i.ID)
	case store.Hosts.Len(r) == 1:
		return apierr.New("IncorrectInstanceState", "this cloud has no other host")
	case h.Migration == "":
		return apierr.New("IncorrectInstanceState", "host %s cannot connect to other hosts (see --underlay)", b.Host)
	}
	return nil
}

// IncomingMigration returns the boot that an instance's migration in progress has created on the destination host, or
// nil.
func IncomingMigration(r store.Reader, instance string) *model.Boot {
	for b := range store.BootsByInstance.All(r, instance) {
		if b.Incoming() {
			return b
		}
	}
	return nil
}

// destinations returns the hosts of the instance's zone to which its guest can migrate. It also returns a message that
// explains why one of the other hosts is unsuitable.
func destinations(r store.Reader, i *model.Instance, b *model.Boot, source *model.Host) (out []string, others string) {
	out = []string{}
	for h := range store.HostsByZone.All(r, store.Key(i.Region, i.Zone)) {
		if h.ID == source.ID {
			continue
		}
		if why := whyCannotMigrateTo(i, b, source, h); why == "" {
			out = append(out, h.ID)
		} else if others == "" {
			others = fmt.Sprintf("; %s is not suitable because %s", h.ID, why)
		}
	}
	return out, others
}

// whyCannotMigrateTo returns the reason that a running guest cannot migrate from source to h, or "". The destination
// must be able to create exactly the same virtual hardware.
func whyCannotMigrateTo(i *model.Instance, b *model.Boot, source, h *model.Host) string {
	machine := cmp.Or(b.MachineSeen, b.Machine)
	switch {
	case h == nil:
		return "the host does not exist"
	case h.Zone != source.Zone:
		return "it is in a different zone"
	case h.Arch != source.Arch:
		return fmt.Sprintf("its architecture is %s, but the guest's is %s", h.Arch, source.Arch)
	case h.Hypervisor != source.Hypervisor || h.Accel != source.Accel:
		return fmt.Sprintf("it runs guests with %s/%s, but %s uses %s/%s", h.Hypervisor, h.Accel, source.ID, source.Hypervisor, source.Accel)
	case h.Storage != source.Storage:
		return fmt.Sprintf("its storage is %s, but that of %s is %s", cmp.Or(h.Storage, "local"), source.ID, cmp.Or(source.Storage, "local"))
	case h.Migration == "":
		return "it cannot connect to other hosts (see --underlay)"
	case !h.Up:
		return "it is down"
	case machine != "" && len(h.Machines) > 0 && !slices.Contains(h.Machines, machine):
		return fmt.Sprintf(
			"its hypervisor is too old to support the machine type %s, which the guest keeps until the instance is stopped and started", machine)
	case b.GuestAgent && !slices.Contains(h.Features, model.FeatureGuestAgent):
		return "it runs an older release, whose guests have no channel for qemu-guest-agent"
	case b.Hardware != (model.Hardware{}) && !slices.Contains(h.Features, model.FeatureHardware):
		return "it runs an older release, which cannot provide the guest's CPU topology, network queues and I/O threads"
	case b.Hardware.Peripherals != (model.Peripherals{}) && !slices.Contains(h.Features, model.FeaturePeripherals):
		return "it runs an older release, which cannot provide the guest's USB tablet, CD drives or compatible hardware"
	case b.Hardware.Peripherals.NeedKeptHardware() && !slices.Contains(h.Features, model.FeatureKeptHardware):
		return "it runs an older release, which cannot provide the guest's SCSI disks, watchdog or SMBIOS identity"
	case b.Hardware.Peripherals.AmazonFirmware && !slices.Contains(h.Features, model.FeatureAmazonFirmware):
		return "it runs an older release, which cannot show the guest Amazon's name in SMBIOS"
	case whyCPUIncompatible(i, b, source, h) != "":
		return whyCPUIncompatible(i, b, source, h)
	}
	return ""
}

// CancelMigration requests the cancellation of a migration. If it is too late to cancel, the migration continues.
func CancelMigration(tx *store.Tx, b *model.Boot, why string) error {
	if !b.Incoming() || b.Move.Cancel != "" {
		return nil
	}
	next := *b
	next.Move.Cancel = why
	return store.Boots.Put(tx, &next)
}

// MigrationCancelDue returns the reason that a migration must be cancelled now. If there is no reason, it returns ""
// and the time at which to check again.
func MigrationCancelDue(r store.Reader, b *model.Boot, now time.Time) (why string, due time.Time) {
	if !b.Incoming() || b.Move.Cancel != "" {
		return "", time.Time{}
	}
	to := store.Hosts.Get(r, b.Host)
	i := store.Instances.Get(r, b.Instance)
	switch due = b.Created.Add(MigrationLimit); {
	case to == nil || !to.Up:
		return fmt.Sprintf("host %s is down", b.Host), now
	case i == nil || i.Effective() != model.WantRunning:
		return "the instance is being stopped or terminated", now
	case !now.Before(due):
		return fmt.Sprintf("the migration took longer than %v", MigrationLimit), now
	}
	return "", due
}

// reportIncoming applies a host's report about the destination boot of a migration. If that boot ends before the source
// host has given up the guest, the instance is unaffected.
func reportIncoming(tx *store.Tx, b *model.Boot, st BootReport) error {
	if st.Phase >= model.PhaseEnded {
		why := st.Reason.Message
		if why == "" {
			why = "the destination host abandoned the migration"
		}
		return failMigration(tx, b, st.Phase, why)
	}

	st.Phase = min(st.Phase, model.PhasePreparing)
	next, changed := mergeBootReport(*b, st, tx.Now())
	if st.Ready && !b.Move.Ready {
		next.Move.Ready, changed = true, true
	}
	if !changed {
		return nil
	}
	next.LastChange = tx.Now()
	return store.Boots.Put(tx, &next)
}

// failMigration ends the destination boot b of a migration as failed, in the given phase. The guest stays on the source
// host.
func failMigration(tx *store.Tx, b *model.Boot, phase model.Phase, why string) error {
	next := *b
	next.Phase, next.Cause, next.LastChange = phase, model.EndFailed, tx.Now()
	next.Reason = model.ReasonFor("Server.MigrationFailed", clip(why))
	if err := store.Boots.Put(tx, &next); err != nil {
		return err
	}
	if err := firstError(releaseUsage(tx, b), dropBases(tx, b.Instance), bringVolumes(tx, b.Instance, b.Move.From)); err != nil {
		return err
	}
	return addTimelineEvent(tx, model.BootID(b.Instance, b.Move.Epoch), fmt.Sprintf("stays (boot %d)", b.Epoch), why)
}

// reportMigrationAborted applies a source host's report that it has aborted a migration and keeps the guest. epoch is
// the sequence number of the destination boot.
func reportMigrationAborted(tx *store.Tx, source *model.Boot, epoch int64, why string) error {
	b := store.Boots.Get(tx, model.BootID(source.Instance, epoch))
	if b == nil || !b.Incoming() || b.Move.Epoch != source.Epoch {
		return nil
	}
	return failMigration(tx, b, model.PhaseEnded, why)
}

// completeMigration makes the destination boot of a completed migration the instance's current boot. old is the source
// boot. If the destination boot has already ended, the guest is lost, and lost gives the reason.
func completeMigration(tx *store.Tx, i *model.Instance, old *model.Boot) (lost *model.Reason, err error) {
	b := IncomingMigration(tx, i.ID)
	if b == nil || b.Move.Epoch != old.Epoch {
		why := "the destination host released the guest after the migration"
		return new(model.ReasonFor("Server.MigrationFailed", why)), nil
	}

	next := *b
	next.Move.Done, next.RunTime.Began = true, tx.Now()
	next.Phase, next.LastChange = model.PhaseRunning, tx.Now()
	next.StatusCheck = old.StatusCheck
	next.Steps = append(slices.Clone(b.Steps), model.BootEvent{Name: "moved", At: tx.Now(), Detail: fmt.Sprintf("from %s, boot %d", old.Host, old.Epoch)})
	if err := store.Boots.Put(tx, &next); err != nil {
		return nil, err
	}
	if err := holdDisks(tx, i.ID, old.Host, b.Host, ReplicatedVolumes(tx, i.ID)); err != nil {
		return nil, err
	}

	for _, v := range volumesOf(tx, i.ID) {
		if v.Arriving { // attached during the migration, so its file did not move with the guest
			continue
		}
		row := v.OnBase()
		row.Host = b.Host
		if err := store.Volumes.Put(tx, row); err != nil {
			return nil, err
		}
	}

	inst := *i
	inst.Epoch = b.Epoch
	return nil, firstError(store.Instances.Put(tx, &inst), bringVolumes(tx, i.ID, b.Host))
}

// abortMigration fails the migration, if any, whose source boot old has ended early because its guest exited or its
// host was lost.
func abortMigration(tx *store.Tx, old *model.Boot, why string) error {
	b := IncomingMigration(tx, old.Instance)
	if b == nil || b.Move.Epoch != old.Epoch {
		return nil
	}
	return failMigration(tx, b, model.PhaseEnded, why)
}

// addTimelineEvent appends an event to the timeline of the boot with the given ID. The timeline is the boot's history,
// which operators see.
func addTimelineEvent(tx *store.Tx, id, name, detail string) error {
	b := store.Boots.Get(tx, id)
	if b == nil || len(b.Steps) >= maxSteps {
		return nil
	}
	next := *b
	next.Steps = append(slices.Clone(b.Steps), model.BootEvent{Name: name, At: tx.Now(), Detail: clip(detail)})
	return store.Boots.Put(tx, &next)
}
