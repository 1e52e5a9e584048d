package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// instances yields the instances that are assigned to this host or are present on it.
func (a *Agent) instances() iter.Seq[string] {
	return func(yield func(string) bool) {
		known := map[string]bool{}
		a.assignments.Each("boot/", func(i *agentpb.Item) { known[i.GetBoot().GetInstanceId()] = true })

		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		here, err := a.executor.Instances(ctx)
		a.status.recordHypervisorCall(err, time.Now())
		if err != nil {
			a.cfg.Log.Warn("cannot list the resources on this host", "host_id", a.cfg.HostID, "err", err)
			a.recordLiveProcesses(here)
		}

		for _, id := range here {
			known[id] = true
		}
		for id := range known {
			if !yield(id) {
				return
			}
		}
	}
}

// recordLiveProcesses tells the executor which of the given instances still have a QEMU process, and so still run. It
// is used while the hypervisor (libvirt) does not answer.
func (a *Agent) recordLiveProcesses(instances []string) {
	if a.cfg.Processes == nil {
		return
	}
	running, _ := a.cfg.Processes.Guests() // the error is ignored: a missed guest is seen again when the hypervisor is back
	for _, id := range instances {
		if len(running[a.cfg.DomainName(id)]) > 0 {
			a.executor.SawProcess(id)
		}
	}
}

// bootEnded reports whether a boot (one run of an instance) has ended on this host, even if the servers do not know
// that yet.
func (a *Agent) bootEnded(b *agentpb.Boot) bool {
	return a.reports.phase(b.GetInstanceId(), b.GetEpoch()) >= boot.PhaseEnded
}

// reconcile performs the next step that brings the guest of the instance id to the assigned state, want. It returns the
// guest's status and the delay before the next call. A host that is simulated only for trying out the API (APIOnly)
// performs all remaining steps, and saves their changes in one write.
func (a *Agent) reconcile(ctx context.Context, want *agentpb.Boot, id string) (status *agentpb.BootStatus, again time.Duration, err error) {
	if !a.cfg.APIOnly {
		return a.executor.Reconcile(ctx, want, id)
	}

	write := a.cfg.SimDisk.Hold()
	for again = boot.AgainNow; again == boot.AgainNow && err == nil && ctx.Err() == nil; {
		status, again, err = a.executor.Reconcile(ctx, want, id)
	}
	return status, again, errors.Join(err, write())
}

// reconcileInstance starts, stops or updates an instance's guest as assigned, and then advances any moves of its disks
// between storage pools. It returns the delay before the next call, or zero.
func (a *Agent) reconcileInstance(ctx context.Context, id string) (time.Duration, error) {
	if ids.Valid(ids.Template, id) {
		// This guest is no instance: the template loop boots it to save its memory, and it must not be removed here as
		// unassigned.
		return 0, nil
	}

	// Moving a disk to another storage pool ends with a switch to the new file while the guest is paused. Finish an
	// interrupted switch first, or a step could resume the guest before it is known which file is current.
	if err := a.finishSwitch(ctx, id); err != nil && a.assignments.Boot(id).GetWant() != agentpb.Boot_WANT_DESTROYED {
		return 0, err
	}
	if a.snapshots.mustWaitForReplica(a.assignments.Boot(id)) {
		return 200 * time.Millisecond, nil
	}

	again, err := a.runSteps(ctx, id)
	if err != nil {
		return again, err
	}

	soon, err := a.moveDisks(ctx, a.assignments.Boot(id))
	if soon > 0 && (again == 0 || soon < again) {
		again = soon
	}
	return again, err
}

// runSteps reconciles one instance and reports its status, until no step can be taken immediately or until other
// instances should get a turn. It returns the delay before the next call, or zero.
func (a *Agent) runSteps(ctx context.Context, id string) (time.Duration, error) {
	for {
		want := a.assignments.Boot(id)
		if s := a.rejected.statusOf(want); s != nil {
			a.reports.setBoot(s)
			return 0, nil
		}

		status, again, err := a.reconcile(ctx, want, id)
		// Stopping or migrating a guest must work on a full disk, so free some reserved space and retry.
		if isLeaving(want) && a.reserve.freeIfFull(err, true) {
			continue
		}

		// The instance is neither assigned nor present, so drop everything that is remembered about it.
		if status == nil && want == nil && err == nil {
			a.reports.forgetBoot(id)
			a.steps.forget(id)
			a.unbootable.forget(id)
			a.passwords.seen.Delete(id)
			a.cdPrompts.answered.Delete(id)
			a.replugChecks.forget(id)
			a.statusChecks.Forget(id)
		}

		if status != nil {
			// Add what the executor, which only starts and stops guests, does not know.
			status.Steps = append(status.Steps, a.steps.list(id, status.Epoch)...)
			status.PasswordData = a.password(want)
			status.DiskDeleted = status.Cause == boot.CauseAsked && a.diskDeleted(id)
			if status.Impaired == "" && status.Phase == boot.PhaseRunning {
				status.Impaired = cmp.Or(a.stallReason(id), a.unbootable.reason(id, status.Epoch), a.replugChecks.impairment(ctx, a.net, want, status), a.status.lanFailureMessage(want))
			}
			status.StatusCheck = a.statusCheck(want, status)

			was := a.reports.phase(id, status.Epoch)
			a.reports.setBoot(status)

			if want != nil && status.Epoch == want.Epoch && status.Phase == boot.PhaseRunning {
				a.prepareRecovery(want)
				a.reportVolumes(want)
			}
			// Start watching the console of a guest that has just started. The simulated guests of an APIOnly host
			// print nothing after their start, so they are not watched.
			if was != boot.PhaseRunning && status.Phase == boot.PhaseRunning && !a.cfg.APIOnly {
				a.consoleLoop.Hint(id)
			}
			if was < boot.PhaseEnded && status.Phase >= boot.PhaseEnded && a.cfg.Kernel != nil {
				a.net.Changed()
			}
			if a.assignments.KeptBoot(id) != nil {
				if err := a.updateKept(want, status); err != nil {
					return 0, err
				}
			}
		}

		if err != nil || again != boot.AgainNow {
			return again, err
		}
		if err := ctx.Err(); err != nil {
			return 0, fmt.Errorf("boot of %s: %w", id, err)
		}
		if shouldYield(status) {
			return boot.AgainNow, nil
		}
	}
}

// shouldYield reports whether a guest's QEMU process has started but the guest is still paused. Its worker should then
// start the QEMU processes of other waiting guests first: once resumed, this guest would use much CPU to boot, and slow
// their start.
func shouldYield(status *agentpb.BootStatus) bool {
	started := func(s *agentpb.Step) bool { return s.Name == boot.StepStarted }
	return status.GetPhase() == boot.PhasePreparing && slices.ContainsFunc(status.Steps, started)
}
