package jobs

// This file has the steps that stop and start an instance, for all kinds of job.

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
)

func stopCall(instance string) call {
	return call{"StopInstances", &gen.StopInstancesRequest{InstanceIds: []string{instance}}}
}

func startCall(instance string) call {
	return call{"StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{instance}}}
}

// restartEffects says what a stop and a start do to an instance.
func restartEffects(i *model.Instance) []string {
	out := []string{nameOf(i) + " will stop and start again. An auto-assigned public address changes, and data on an instance store is lost."}
	if group := i.Tags["aws:autoscaling:groupName"]; group != "" {
		out = append(out, fmt.Sprintf("The Auto Scaling group %s may replace %s while it is stopped.", group, nameOf(i)))
	}
	return out
}

// undoStop starts an instance if the job has stopped it.
func undoStop(r *job.Run, instance string, stopped bool) error {
	if _, err := living(r.Call, instance); err != nil || !stopped {
		return nil
	}
	if _, running, err := settled(r, instance); err != nil || running {
		return err
	}
	return run(r, startCall(instance))
}

// startPatience covers a host that has just reconnected, or is still ending the old guest.
const startPatience = time.Minute

func startPatiently(r *job.Run, instance string) error {
	if _, err := living(r.Call, instance); err != nil {
		return err
	}
	if err := run(r, startCall(instance)); err != nil {
		return job.Trouble(startPatience, "%v", err)
	}
	return nil
}

// awaitBoot waits until an instance's guest has started. change names what is new about the instance.
func awaitBoot(r *job.Run, instance, change string) error {
	i, err := living(r.Call, instance)
	if err != nil {
		return err
	}
	switch b := lifecycle.Boot(r, i); {
	case b.Phase >= model.PhaseRunning && b.Cause != model.EndFailed:
		return nil
	case lifecycle.State(r, i) == model.StateStopped:
		return fmt.Errorf("%s did not start with %s: %s", nameOf(i), change, model.StateReasonOf(i).Message)
	}
	return job.Wait("the guest has not started yet")
}
