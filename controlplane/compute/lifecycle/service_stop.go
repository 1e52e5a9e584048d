package lifecycle

import (
	"maps"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// EndWithReason stops or terminates an instance on Mica's own initiative; to says which. The instance's owner sees why
// as its state reason.
func EndWithReason(tx *store.Tx, i *model.Instance, to model.Desired, why model.Reason) error {
	if err := setDesiredState(tx, i, to, false); err != nil {
		return err
	}
	next := *store.Instances.Get(tx, i.ID)
	next.Reason, next.Transition = why, strings.Replace(next.Transition, "User", "Service", 1)
	return store.Instances.Put(tx, &next)
}

// SuspendScalingGroup keeps an Auto Scaling group from replacing or terminating stopped instances. It suspends the
// responsible activities, which AWS calls processes, with the given reason. A process that is already suspended keeps
// its reason.
func SuspendScalingGroup(tx *store.Tx, g *model.ScalingGroup, reason string) error {
	next := *g
	next.Suspended = map[string]string{}
	for _, process := range []string{"HealthCheck", "Launch", "Terminate"} {
		next.Suspended[process] = "Administrative suspension: " + reason
	}
	maps.Copy(next.Suspended, g.Suspended)
	if g.Deleting || len(next.Suspended) == len(g.Suspended) {
		return nil
	}
	return store.ScalingGroups.Put(tx, &next)
}
