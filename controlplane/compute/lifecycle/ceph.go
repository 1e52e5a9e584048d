package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// importsIntoCeph reports whether a host can copy a volume from other storage into Ceph, the distributed storage that
// hosts share. The volumes of a hibernated instance cannot be imported, because its saved memory refers to its disks as
// files.
func importsIntoCeph(r store.Reader, v *model.Volume, h *model.Host) bool {
	i := store.Instances.Get(r, v.Instance)
	return usesManagedCeph(h) && (i == nil || !i.Hibernated())
}

// usesManagedCeph reports whether a host keeps its volumes in the Ceph cluster that Mica manages. Before such a host
// uses a volume, it has Ceph cut off the volume's previous user, so that two guests cannot write to the same volume.
func usesManagedCeph(h *model.Host) bool {
	return slices.Contains(h.Features, model.FeatureCeph) && slices.Contains(h.Features, model.FeatureManagedCeph)
}

// handOverCeph reassigns a lost host's volumes to another host of the same Ceph cluster, and stops the instances that
// are still assigned to the lost host. Afterwards, the lost host counts as having local disks and no volumes, and can
// be removed like any such host.
func handOverCeph(tx *store.Tx, id string) error {
	if h := store.Hosts.Get(tx, id); h != nil && !h.Up {
		return leaveCeph(tx, h)
	}
	return nil
}

// HandleStorageChange must be called before a host's registration is stored. storage is the name of the shared storage
// that the host now reports, or "". A member of the Ceph cluster that was reinstalled reports "" at first. Its volumes
// are intact in Ceph, so they are reassigned to another host instead of being marked as missing.
func HandleStorageChange(tx *store.Tx, id, storage string) error {
	if h := store.Hosts.Get(tx, id); h != nil && h.CephMiB > 0 && h.Storage != "" && storage == "" {
		return leaveCeph(tx, h)
	}
	return nil
}

// leaveCeph marks a host's guests as ended, reassigns its volumes to another host of the same Ceph cluster, and records
// that it no longer has shared storage. It changes nothing if the host has volumes and no other host can take them.
func leaveCeph(tx *store.Tx, h *model.Host) error {
	id, heir := h.ID, ""
	for other := range store.HostsByZone.All(tx, store.Key(h.Region, h.Zone)) {
		if other.ID != id && usesManagedCeph(other) && sameStorage(tx, id, other.ID) && (heir == "" || other.Up) {
			heir = other.ID
		}
	}
	if heir == "" && (!usesManagedCeph(h) || store.VolumesByHost.First(tx, id) != nil) {
		return nil
	}

	for _, b := range slices.Collect(store.BootsByHost.All(tx, id)) {
		if err := endOnLostHost(tx, b); err != nil {
			return err
		}
	}

	for _, v := range slices.Collect(store.VolumesByHost.All(tx, id)) {
		next := *v
		if v.Host == id && v.From == "" {
			next.Host = heir
			if err := store.Volumes.Put(tx, &next); err != nil {
				return err
			}
		}
	}

	next := *store.Hosts.Get(tx, id)
	next.Storage = ""
	return store.Hosts.Put(tx, &next)
}

// endOnLostHost records that b, the current run of an instance's guest, has ended, and stops the instance. The guest's
// host would normally report the end, but it is lost.
func endOnLostHost(tx *store.Tx, b *model.Boot) error {
	i := store.Instances.Get(tx, b.Instance)
	if i == nil || i.Epoch != b.Epoch {
		return nil
	}

	why := model.ReasonFor("Server.HostLost", "host "+b.Host+" was lost; the instance's volumes are intact")
	if i.Effective() == model.WantRunning {
		if err := stopFor(tx, i, model.WantStopped, why); err != nil {
			return err
		}
	}
	return ReportBoot(tx, b.Host, BootReport{Instance: i.ID, Epoch: b.Epoch, Phase: model.PhaseReleased, Cause: model.EndCrashed, Reason: why})
}

// forgetCeph deletes the stored configuration of the Ceph cluster once none of its hosts is left. Any Ceph machine that
// still exists has a copy, from which the operator can take the Ceph cluster into use again.
func forgetCeph(tx *store.Tx) error {
	if store.Ceph.Get(tx, model.CephID) == nil || slices.ContainsFunc(slices.Collect(store.Hosts.List(tx)), func(h *model.Host) bool { return h.CephMiB > 0 }) {
		return nil
	}
	return store.Ceph.Delete(tx, model.CephID)
}
