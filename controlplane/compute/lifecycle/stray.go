package lifecycle

import (
	"reflect"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// RecordStray stores a stray guest as its host reports it. A stray guest runs on a host although the cluster's database
// does not assign it there, for example after the database was restored from a backup. Its vCPUs and memory count as
// used even if that overcommits the host, because the guest is already using them.
func RecordStray(tx *store.Tx, s *model.Stray) error {
	next, old := *s, store.Strays.Get(tx, s.ID)
	next.Since = tx.Now()
	if old != nil {
		next.Since = old.Since
	}
	if old != nil && reflect.DeepEqual(*old, next) {
		return nil
	}

	if err := updateStrayUsage(tx, old, &next); err != nil {
		return err
	}
	return firstError(store.Strays.Put(tx, &next), updateStrayDevices(tx, &next))
}

// ForgetStray deletes the row of a stray guest that no longer exists or is no longer a stray.
func ForgetStray(tx *store.Tx, id string) error {
	old := store.Strays.Get(tx, id)
	if old == nil {
		return nil
	}
	if err := updateStrayUsage(tx, old, nil); err != nil {
		return err
	}
	return firstError(store.Strays.Delete(tx, id), updateStrayDevices(tx, old))
}

// updateStrayUsage updates a host's usage when a stray guest's row changes from old to next. Either may be nil.
func updateStrayUsage(tx *store.Tx, old, next *model.Stray) error {
	var host string
	var boots, vcpus, memory int
	count := func(s *model.Stray, sign int) {
		if s == nil {
			return
		}
		host = s.Host
		if s.Holds() && s.Pinning.IsSet() {
			boots += sign // a guest with dedicated cores uses no shared vCPUs or memory
		} else if s.Holds() {
			boots, vcpus, memory = boots+sign, vcpus+sign*s.VCPUs, memory+sign*s.MemoryMiB
		}
	}

	count(old, -1)
	count(next, 1)
	if boots == 0 && vcpus == 0 && memory == 0 {
		return nil
	}

	u := usage(tx, host)
	u.Boots, u.VCPUs, u.MemoryMiB = u.Boots+boots, u.VCPUs+vcpus, u.MemoryMiB+memory
	return putUsage(tx, u)
}

// Superseded reports whether a stray guest must be ended, because the cluster's database shows that its instance was
// terminated, or was started again after this guest.
func Superseded(r store.Reader, s *model.Stray) bool {
	i := store.Instances.Get(r, s.Instance)
	return i != nil && (i.Desired == model.WantTerminated || i.Epoch > s.Epoch)
}
