package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// importsIntoCeph reports whether a host copies a volume from other storage into its pool. Saved memory describes its disks as
// files, so a hibernated instance stays where it is.
func importsIntoCeph(r store.Reader, v *model.Volume, h *model.Host) bool {
	i := store.Instances.Get(r, v.Instance)
	return fencesInCeph(h) && (i == nil || !i.Hibernated())
}

// fencesInCeph reports whether a host keeps its volumes in Ceph, and blocks their earlier clients.
func fencesInCeph(h *model.Host) bool {
	return slices.Contains(h.Features, model.FeatureCeph) && slices.Contains(h.Features, model.FeatureManagedCeph)
}

// handOverCeph gives a lost host's volumes to another host with the same Ceph, and stops the instances that were not recovered. The
// lost host then counts as a host with local disks and no volumes.
func handOverCeph(tx *store.Tx, id string) error {
	if h := store.Hosts.Get(tx, id); h != nil && !h.Up {
		return leaveCeph(tx, h)
	}
	return nil
}

// NoteStorage is called before a host registers with a storage name. A member of Ceph that was reinstalled has none at first. Its volumes
// are intact, and must not count as missing.
func NoteStorage(tx *store.Tx, id, storage string) error {
	if h := store.Hosts.Get(tx, id); h != nil && h.CephMiB > 0 && h.Storage != "" && storage == "" {
		return leaveCeph(tx, h)
	}
	return nil
}

func leaveCeph(tx *store.Tx, h *model.Host) error {
	id, heir := h.ID, ""
	for other := range store.HostsByZone.All(tx, store.Key(h.Region, h.Zone)) {
		if other.ID != id && fencesInCeph(other) && sameStorage(tx, id, other.ID) && (heir == "" || other.Up) {
			heir = other.ID
		}
	}
	if heir == "" && (!fencesInCeph(h) || store.VolumesByHost.First(tx, id) != nil) {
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

// forgetCeph drops the layout of Ceph with its last host. Members that have survived keep a copy, which the operator can adopt.
func forgetCeph(tx *store.Tx) error {
	if store.Ceph.Get(tx, model.CephID) == nil || slices.ContainsFunc(slices.Collect(store.Hosts.List(tx)), func(h *model.Host) bool { return h.CephMiB > 0 }) {
		return nil
	}
	return store.Ceph.Delete(tx, model.CephID)
}
