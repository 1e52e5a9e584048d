package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// A root volume is replaced while no guest uses it. The guest is asked to shut down, and the next guest starts with the
// new volume, on the same host and with the same addresses. If that guest fails to start, the instance is started with
// the old volume again.

// ReplaceRoot creates the volume v and starts to replace the root volume of a running instance with it. The caller must
// have set the new volume's attributes, and the task's owner and parameters.
func ReplaceRoot(tx *store.Tx, t model.RootTask, v model.Volume) (*model.RootTask, error) {
	v.State, v.Created, v.Loading = model.VolumeCreating, tx.Now(), loadsFromSnapshot(tx, &v)
	InheritLineage(tx, &v, store.Volumes.Get(tx, t.Old))
	if err := store.Volumes.Put(tx, &v); err != nil {
		return nil, err
	}
	return ReplaceRootWith(tx, t, v.ID)
}

// ReplaceRootWith is like ReplaceRoot, for an existing volume that is not attached to an instance.
func ReplaceRootWith(tx *store.Tx, t model.RootTask, volume string) (*model.RootTask, error) {
	old := store.Volumes.Get(tx, t.Old)
	if t.LaunchDigest == "" && t.LaunchSnapshot == "" {
		t.LaunchDigest, t.LaunchSnapshot = old.ImageDigest, old.SnapshotID
		if before := store.RootTasksByInstance.First(tx, t.Instance); before != nil {
			t.LaunchDigest, t.LaunchSnapshot = before.LaunchDigest, before.LaunchSnapshot
		}
	}
	t.New, t.Created, t.State = volume, tx.Now(), model.RootTaskInProgress
	return &t, firstError(store.RootTasks.Put(tx, &t), deleteOldRootTasks(tx, t.Instance))
}

// maxRootTasksKept is how many replacements of one instance are remembered.
const maxRootTasksKept = 20

// deleteOldRootTasks deletes all but the newest maxRootTasksKept replacement tasks of an instance.
func deleteOldRootTasks(tx *store.Tx, instance string) error {
	all := slices.SortedFunc(store.RootTasksByInstance.All(tx, instance), func(x, y *model.RootTask) int { return y.Created.Compare(x.Created) })
	for _, t := range all[min(len(all), maxRootTasksKept):] {
		if err := store.RootTasks.Delete(tx, t.ID); err != nil {
			return err
		}
	}
	return nil
}

// InheritLineage records that the new volume v replaces the volume old as the same disk, so that the disk's backups and
// the state of the guest's TPM (its chip for encryption keys) carry over to v. old may be nil.
func InheritLineage(tx *store.Tx, v, old *model.Volume) {
	if !tx.Knows(schema.Copies) {
		return
	}
	v.Filled = tx.Now()
	if old != nil {
		v.Ancestors = lineage(tx, old)
	}
}

// ReplacingRoot returns an instance's root volume replacement task in progress, or nil.
func ReplacingRoot(r store.Reader, instance string) *model.RootTask {
	for t := range store.RootTasksByBusy.All(r, instance) {
		return t
	}
	return nil
}

// swapRoot exchanges the root volume of an instance whose guest has ended. It attaches the task's new volume or, if
// that is already the root, the old volume again. It returns false if the volume to attach is no longer available.
func swapRoot(tx *store.Tx, t *model.RootTask) (bool, error) {
	i := store.Instances.Get(tx, t.Instance)
	from, to := store.Volumes.Get(tx, t.Old), store.Volumes.Get(tx, t.New)
	if i.RootVolume == t.New {
		from, to = to, from
	}
	if from == nil || to == nil || to.Instance != "" || to.State == model.VolumeDeleting {
		return false, nil
	}

	next, root := *to, *i
	next.State, next.Instance, next.Device, next.DeleteOnTermination = model.VolumeInUse, i.ID, from.Device, from.DeleteOnTermination
	next.Attachment, next.Attached, next.Fault = ids.New(ids.VolumeAttach), tx.Now(), ""
	root.RootVolume = to.ID
	if t.Image != "" { // the task changes the image, so use the hardware requirements of the image on the attached volume
		image := map[string]string{t.New: t.Image, t.Old: i.ImageID}[to.ID]
		root.ImageRequirements = ImageRequirements(store.Images.Get(tx, image)).String()
	}
	return true, firstError(store.Volumes.Put(tx, detachedCopy(tx, from)), store.Volumes.Put(tx, &next), store.Instances.Put(tx, &root))
}

// advanceRootTask continues a root volume replacement after the instance's guest has ended. It swaps in the new volume
// or, if the guest failed with the new volume, swaps the old volume back and fails the task.
func advanceRootTask(tx *store.Tx, instance string) error {
	t := ReplacingRoot(tx, instance)
	if t == nil {
		return nil
	}
	back := store.Instances.Get(tx, instance).RootVolume == t.New
	swapped, err := swapRoot(tx, t)
	if err != nil || (swapped && !back) {
		return err
	}
	return endRootTask(tx, t, model.RootTaskFailed)
}

// finishRootTask ends a root volume replacement when the guest runs with the new volume, or the instance should no
// longer run.
func finishRootTask(tx *store.Tx, instance string) error {
	t := ReplacingRoot(tx, instance)
	switch {
	case t == nil:
		return nil
	case store.Instances.Get(tx, instance).RootVolume == t.New:
		return endRootTask(tx, t, model.RootTaskSucceeded)
	case store.Instances.Get(tx, instance).Effective() == model.WantRunning:
		return nil // the guest with the old volume has yet to shut down
	}
	return endRootTask(tx, t, model.RootTaskFailed)
}

// endRootTask gives a root volume replacement its final state. If it failed, the new volume is deleted. If it
// succeeded, the old volume is deleted if the user asked for that.
func endRootTask(tx *store.Tx, t *model.RootTask, as model.RootTaskState) error {
	next, leaves := *t, t.New
	next.State, next.Ended = as, tx.Now()
	if as == model.RootTaskSucceeded {
		leaves = ""
		if t.DeleteReplaced {
			leaves = t.Old
		}
	}

	if v := store.Volumes.Get(tx, leaves); v != nil {
		if err := DeleteVolume(tx, v); err != nil {
			return err
		}
	}
	return store.RootTasks.Put(tx, &next)
}
