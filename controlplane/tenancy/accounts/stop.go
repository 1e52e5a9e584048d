package accounts

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// StopAll stops an account's instances in all regions, despite stop protection, and returns the IDs of those that were
// running. It deletes nothing. The reason becomes their state reason. Calling it again writes nothing.
//
// It suspends the processes of Auto Scaling groups that would replace the instances, until their owner resumes them.
// Fleets and Spot requests do not replace a stopped instance.
func StopAll(tx *store.Tx, account, reason string) (stopped []string, err error) {
	if err := checkReason(reason); err != nil {
		return nil, err
	}
	reason = cmp.Or(reason, "The operator stopped all instances of the account")
	for g := range store.ScalingGroupsByName.Prefix(tx, store.Key(account, "")) {
		if err := lifecycle.SuspendScalingGroup(tx, g, reason); err != nil {
			return nil, err
		}
	}
	for i := range store.InstancesByAccount.All(tx, account) {
		running := i.Effective() == model.WantRunning
		if !running && !startsAgain(tx, i) {
			continue
		}
		if err := lifecycle.Stop(tx, i, false); err != nil {
			return nil, err
		}
		next := *store.Instances.Get(tx, i.ID)
		next.Reason = model.ReasonFor(model.CodeAccountStopped, reason)
		next.Transition = strings.Replace(next.Transition, "User", "Service", 1)
		if err := store.Instances.Put(tx, &next); err != nil {
			return nil, err
		}
		if running {
			stopped = append(stopped, i.ID)
		}
	}
	return stopped, nil
}

// startsAgain reports whether a Spot request or a fault experiment would start a stopped instance. Neither does once the
// instance has the reason CodeAccountStopped.
func startsAgain(r store.Reader, i *model.Instance) bool {
	return i.Effective() == model.WantStopped && i.Reason.Code != model.CodeAccountStopped &&
		(strings.HasPrefix(i.Reason.Code, "Server.Spot") || store.FaultsByResource.Has(r, i.ID))
}
