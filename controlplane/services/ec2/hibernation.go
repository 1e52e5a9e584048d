package ec2

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxHibernatedMiB is EC2's bound on the memory of a Linux instance that hibernates.
const maxHibernatedMiB = 150 << 10

// hibernates reports whether instances of a type can hibernate. Types with an instance store cannot, because the store
// would be empty when a guest that has it mounted resumes.
func (t *InstanceType) hibernates() bool {
	return t.MemoryMiB <= maxHibernatedMiB && t.Store.Disks == 0 && len(t.Devices) == 0
}

func (l *launch) hibernation() bool {
	return l.in.HibernationOptions != nil && ptr.Val(l.in.HibernationOptions.Configured)
}

// checkFeatures refuses hibernation on a type without it, and what the state cannot record before an upgrade is finished.
func checkFeatures(c *action.Call, t *InstanceType, hibernation bool) error {
	switch {
	case hibernation && !t.hibernates():
		return apierr.New("UnsupportedHibernationConfiguration", "The instance type %s does not support hibernation. Choose one with at most %d GiB of memory, no instance store and no GPU or other host device.", t.Name, maxHibernatedMiB>>10)
	case (hibernation || t.Store.Disks > 0) && !c.Knows(schema.Hibernation):
		return store.ErrUpgrading
	}
	return checkCoresKnown(c, t)
}

// settledGuest reports whether an instance's guest is running, with no pending change of its host or devices.
func settledGuest(c *action.Call, i *model.Instance) bool {
	b := lifecycle.Boot(c, i)
	if b == nil || b.Phase != model.PhaseRunning || lifecycle.IncomingMigration(c, i.ID) != nil || lifecycle.ReplacingRoot(c, i.ID) != nil {
		return false
	}
	for v := range store.VolumesByInstance.All(c, i.ID) {
		if v.Arriving || v.Leaving != model.LeaveNot || v.Change.Running() {
			return false
		}
	}
	return !slices.ContainsFunc(i.Interfaces, func(id string) bool {
		n := store.Interfaces.Get(c, id)
		return n != nil && (n.Arriving || n.Leaving != model.LeaveNot)
	})
}
