package fis

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	restartAfter         = "startInstancesAfterDuration"
	completeIfTerminated = "completeIfInstancesTerminated"
	interruptAfter       = "durationBeforeInterruption"
)

// spotReason is the end of the Spot request's status code, as in instance-terminated-by-experiment.
const spotReason = "by-experiment"

var stopAction = &actionType{
	description: "Stop instances, and optionally start them again.", targetKey: "Instances", targetType: instanceTarget,
	parameters: map[string]parameter{
		restartAfter: {description: "When to start the instances again, such as PT5M.", check: durationParameter.check},
		completeIfTerminated: {
			description: "If true, the action does not fail when an instance was terminated before its restart.",
			check:       func(value string) error { return oneOf("true", "false")(strings.ToLower(value)) },
		},
	},
	duration: restartAfter, inject: stopInstances, poll: instancesInTransition, undo: restartInstance,
}

var rebootAction = &actionType{
	description: "Reboot instances.", targetKey: "Instances", targetType: instanceTarget,
	inject: func(a *actionRun, role *action.Call) error {
		_, err := a.Run(role, "ec2:RebootInstances", &gen.RebootInstancesRequest{InstanceIds: slices.Clone(a.resources)})
		return err
	},
}

var terminateAction = &actionType{
	description: "Terminate instances.", targetKey: "Instances", targetType: instanceTarget, poll: instancesInTransition,
	inject: func(a *actionRun, role *action.Call) error {
		_, err := a.Run(role, "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: slices.Clone(a.resources)})
		return err
	},
}

var interruptAction = &actionType{
	description: "Interrupt Spot Instances after a two-minute notice.", targetKey: "SpotInstances", targetType: spotTarget,
	parameters: map[string]parameter{
		interruptAfter: {description: "When to interrupt the instances, such as PT2M.", required: true, check: durationBetween("PT2M", "PT15M")},
	},
	duration: interruptAfter, inject: recommendRebalance, poll: giveSpotNotice,
}

func instancesInTransition(a *actionRun) (bool, error) {
	transitions := []model.State{model.StatePending, model.StateStopping, model.StateShuttingDown}
	return slices.ContainsFunc(a.resources, func(id string) bool {
		i := store.Instances.Get(a.tx, id)
		return i != nil && slices.Contains(transitions, lifecycle.State(a.tx, i))
	}), nil
}

// stopInstances records a fault for each instance that must be restarted. An instance that was already stopped stays stopped.
func stopInstances(a *actionRun, role *action.Call) error {
	for _, id := range a.resources {
		i := store.Instances.Get(a.tx, id)
		if a.Parameters[restartAfter] == "" || i == nil || i.Effective() != model.WantRunning {
			continue
		}
		if err := a.Check(role, "ec2:StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{id}}); err != nil {
			return err
		}
		if err := a.record(model.Fault{Resource: id, Epoch: i.Epoch}); err != nil {
			return err
		}
	}
	_, err := a.Run(role, "ec2:StopInstances", &gen.StopInstancesRequest{InstanceIds: slices.Clone(a.resources)})
	return err
}

func restartInstance(a *actionRun, f *model.Fault) error {
	switch i := store.Instances.Get(a.tx, f.Resource); {
	case store.Accounts.Get(a.tx, f.Account).Locked():
		return nil
	case i == nil || i.Effective() == model.WantTerminated:
		if a.stopping() || strings.EqualFold(a.Parameters[completeIfTerminated], "true") {
			return nil
		}
		return apierr.New(codeTarget, "The instance was terminated. If an Auto Scaling group replaces stopped instances, set %s to true.",
			completeIfTerminated)
	case i.Effective() == model.WantRunning, i.Epoch != f.Epoch && !i.DesiredAt.Equal(a.progress().Started):
		return nil // someone else has started it; a migration changes only the epoch
	case i.Reason.Code == model.CodeAccountStopped:
		return nil
	case lifecycle.State(a.tx, i) == model.StateStopping:
		return apierr.WithStatus(http.StatusServiceUnavailable, "Unavailable", "The instance is still stopping.")
	}
	// The role was allowed to start the instance when it stopped it. If that has changed, the account starts it.
	start := &gen.StartInstancesRequest{InstanceIds: []string{f.Resource}}
	c, err := a.asRole()
	if err != nil || a.Check(c, "ec2:StartInstances", start) != nil {
		if c, err = a.ActFor(a.ctx, a.tx, f.Owned, model.Delegation{}, a.e.ARN()); err != nil {
			return err
		}
	}
	_, err = a.Run(c, "ec2:StartInstances", start)
	return err
}

func isRunningSpot(i *model.Instance) bool {
	return i != nil && i.Spot.Request != "" && i.Effective() == model.WantRunning
}

func requireInterruption(a *actionRun, role *action.Call, i *model.Instance) error {
	return a.Require(role, wire.Resource{ARN: i.ARN(), Action: "ec2:SendSpotInstanceInterruptions"})
}

func recommendRebalance(a *actionRun, role *action.Call) error {
	for _, id := range a.resources {
		i := store.Instances.Get(a.tx, id)
		if !isRunningSpot(i) {
			return apierr.New(codeTarget, "The Spot Instance %s is no longer running.", id)
		}
		if err := requireInterruption(a, role, i); err != nil {
			return err
		}
		if err := lifecycle.MarkAtRisk(a.tx, id); err != nil {
			return err
		}
	}
	return nil
}

// giveSpotNotice sends the notice two minutes before the action's end. EC2's loop for Spot requests then interrupts the instances.
func giveSpotNotice(a *actionRun) (busy bool, err error) {
	if early := a.remaining() - lifecycle.SpotNoticePeriod; early > 0 {
		a.wakeIn(early)
		return true, nil
	}
	for _, id := range a.resources {
		i := store.Instances.Get(a.tx, id)
		if !isRunningSpot(i) || i.Spot.AtRisk.IsZero() { // a restart clears the recommendation
			continue
		}
		busy = true
		if !i.Spot.Ends.IsZero() {
			continue
		}
		role, err := a.asRole()
		if err != nil {
			return false, err
		}
		if err := requireInterruption(a, role, i); err != nil {
			return false, err
		}
		if err := lifecycle.GiveNotice(a.tx, id, spotReason); err != nil {
			return false, err
		}
	}
	return busy, nil
}
