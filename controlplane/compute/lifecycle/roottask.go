package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// A root volume is replaced between two boots: the guest is asked to shut down, and the next one, on the same host and with
// the same addresses, has the new volume. If that one does not come to run, the one after it has the old volume again.

// ReplaceRoot begins to replace the root volume of an instance that runs. The caller has filled in what the new one is to be,
// and who asks for what.
func ReplaceRoot(tx *store.Tx, t model.RootTask, v model.Volume) (*model.RootTask, error) {
	v.State, v.Created, v.Loading = model.VolumeCreating, tx.Now(), loads(tx, &v)
	Succeed(tx, &v, store.Volumes.Get(tx, t.Old))
	if err := store.Volumes.Put(tx, &v); err != nil {
		return nil, err
	}
	return ReplaceRootWith(tx, t, v.ID)
}

// ReplaceRootWith is ReplaceRoot for a volume that exists, and that no instance has.
func ReplaceRootWith(tx *store.Tx, t model.RootTask, volume string) (*model.RootTask, error) {
	if old := store.Volumes.Get(tx, t.Old); t.LaunchDigest == "" && t.LaunchSnapshot == "" {
		t.LaunchDigest, t.LaunchSnapshot = old.ImageDigest, old.SnapshotID
		if before := store.RootTasks.First(tx, "instance", t.Instance); before != nil {
			t.LaunchDigest, t.LaunchSnapshot = before.LaunchDigest, before.LaunchSnapshot
		}
	}
	t.New, t.Created, t.State = volume, tx.Now(), model.RootTaskInProgress
	return &t, errorsOf(store.RootTasks.Put(tx, &t), forgetRootTasks(tx, t.Instance))
}

// rootTasksShown is how many replacements of one instance are remembered.
const rootTasksShown = 20

func forgetRootTasks(tx *store.Tx, instance string) error {
	all := slices.SortedFunc(store.RootTasks.By(tx, "instance", instance), func(x, y *model.RootTask) int { return y.Created.Compare(x.Created) })
	for _, t := range all[min(len(all), rootTasksShown):] {
		if err := store.RootTasks.Delete(tx, t.ID); err != nil {
			return err
		}
	}
	return nil
}

// Succeed records on a new volume that it holds the disk that old has held, so that the disk's backups and TPM follow it.
// Old may be nil.
func Succeed(tx *store.Tx, v, old *model.Volume) {
	if !tx.Knows(13) {
		return
	}
	if v.Filled = tx.Now(); old != nil {
		v.Ancestors = lineage(tx, old)
	}
}

// ReplacingRoot returns the task that replaces an instance's root volume now, or nil.
func ReplacingRoot(r store.Reader, instance string) *model.RootTask {
	for t := range store.RootTasks.By(r, "busy", instance) {
		return t
	}
	return nil
}

// swapRoot gives an instance whose guest has ended the other root volume of a task. It reports false if that is gone.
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
	return true, errorsOf(store.Volumes.Put(tx, freeVolume(tx, from)), store.Volumes.Put(tx, &next), store.Instances.Put(tx, &root))
}

// rootBetween does what a task calls for between two boots of its instance.
func rootBetween(tx *store.Tx, instance string) error {
	t := ReplacingRoot(tx, instance)
	if t == nil {
		return nil
	}
	back := store.Instances.Get(tx, instance).RootVolume == t.New
	swapped, err := swapRoot(tx, t)
	if err != nil || swapped && !back {
		return err
	}
	return endRootTask(tx, t, model.RootTaskFailed)
}

// rootRuns notes that an instance's guest runs, or that its instance is not to run any more.
func rootRuns(tx *store.Tx, instance string) error {
	t := ReplacingRoot(tx, instance)
	switch {
	case t == nil:
		return nil
	case store.Instances.Get(tx, instance).RootVolume == t.New:
		return endRootTask(tx, t, model.RootTaskSucceeded)
	case store.Instances.Get(tx, instance).Effective() == model.WantRunning:
		return nil // the guest that is to end runs again
	}
	return endRootTask(tx, t, model.RootTaskFailed)
}

// endRootTask ends a task, and deletes the volume that is not wanted any more.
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
