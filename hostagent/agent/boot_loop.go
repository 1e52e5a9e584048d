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
		a.set.Each("boot/", func(i *agentpb.Item) { known[i.GetBoot().GetInstanceId()] = true })
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		here, err := a.exec.Instances(ctx)
		a.status.hypervisor(err, time.Now())
		if err != nil {
			a.cfg.Log.Warn("cannot list the resources on this host", "host_id", a.cfg.HostID, "err", err)
			a.findProcesses(here)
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

// findProcesses keeps the run times of guests current without the hypervisor.
func (a *Agent) findProcesses(instances []string) {
	if a.cfg.Processes == nil {
		return
	}
	running, _ := a.cfg.Processes.Guests() // a guest that is missed is counted when the hypervisor is back
	for _, id := range instances {
		if len(running[a.cfg.DomainName(id)]) > 0 {
			a.exec.SawProcess(id)
		}
	}
}

// over reports whether a boot has ended on this host, whether or not the servers know that yet.
func (a *Agent) over(b *agentpb.Boot) bool {
	return a.reports.phase(b.GetInstanceId(), b.GetEpoch()) >= boot.PhaseEnded
}

// reconcile performs the next step of a boot. On a simulated host it performs all remaining steps, with one write to
// the simulated disk.
func (a *Agent) reconcile(ctx context.Context, want *agentpb.Boot, id string) (status *agentpb.BootStatus, again time.Duration, err error) {
	if !a.cfg.APIOnly {
		return a.exec.Reconcile(ctx, want, id)
	}
	write := a.cfg.Disk.Hold()
	for again = boot.Again; again == boot.Again && err == nil && ctx.Err() == nil; {
		status, again, err = a.exec.Reconcile(ctx, want, id)
	}
	return status, again, errors.Join(err, write())
}

// boot reconciles one instance, and then advances the moves of its disks.
func (a *Agent) boot(ctx context.Context, id string) (time.Duration, error) {
	if ids.Valid(ids.Template, id) {
		return 0, nil // a template's guest has its own loop, and is not an orphan to remove
	}
	if err := a.finishSwitch(ctx, id); err != nil && a.set.Boot(id).GetWant() != agentpb.Boot_WANT_DESTROYED {
		return 0, err
	}
	if a.snapshots.holdsGuest(a.set.Boot(id)) {
		return 200 * time.Millisecond, nil
	}
	again, err := a.runSteps(ctx, id)
	if err != nil {
		return again, err
	}

	soon, err := a.moveDisks(ctx, a.set.Boot(id))
	if soon > 0 && (again == 0 || soon < again) {
		again = soon
	}
	return again, err
}

// runSteps reconciles one instance until no step can be taken immediately, or until it should give up its worker.
func (a *Agent) runSteps(ctx context.Context, id string) (time.Duration, error) {
	for {
		want := a.set.Boot(id)
		if s := a.refusals.of(want); s != nil {
			a.reports.boot(s)
			return 0, nil
		}
		status, again, err := a.reconcile(ctx, want, id)
		if leaves(want) && a.reserve.spend(err, true) {
			continue
		}
		if status == nil && want == nil && err == nil {
			a.reports.forget(id)
			a.steps.forget(id)
			a.unbootable.forget(id)
			a.passwords.seen.Delete(id)
			a.cdPrompts.answered.Delete(id)
			a.replugged.forget(id)
			a.checks.Forget(id)
		}
		if status != nil {
			status.Steps = append(status.Steps, a.steps.of(id, status.Epoch)...)
			status.PasswordData = a.password(want)
			status.DiskDeleted = status.Cause == boot.CauseAsked && a.diskDeleted(id)
			if status.Impaired == "" && status.Phase == boot.PhaseRunning {
				status.Impaired = cmp.Or(a.stall(id), a.unbootable.of(id, status.Epoch), a.replugged.impaired(ctx, a.net, want, status), a.status.lostLAN(want))
			}
			status.StatusCheck = a.statusCheck(want, status)
			was := a.reports.phase(id, status.Epoch)
			a.reports.boot(status)
			if want != nil && status.Epoch == want.Epoch && status.Phase == boot.PhaseRunning {
				a.prepareRecovery(want)
				a.tellVolumes(want)
			}
			// With Alone, the console gets no more output, so it is not watched.
			if was != boot.PhaseRunning && status.Phase == boot.PhaseRunning && !a.cfg.APIOnly {
				a.consoles.Hint(id)
			}
			if was < boot.PhaseEnded && status.Phase >= boot.PhaseEnded && a.cfg.Kernel != nil {
				a.net.Changed()
			}
			if a.set.KeptBoot(id) != nil {
				if err := a.lookAfterKept(want, status); err != nil {
					return 0, err
				}
			}
		}
		if err != nil || again != boot.Again {
			return again, err
		}
		if err := ctx.Err(); err != nil {
			return 0, fmt.Errorf("boot of %s: %w", id, err)
		}
		if takesTurns(status) {
			return boot.Again, nil
		}
	}
}

// takesTurns reports whether a boot has a new QEMU that has not run yet. Such a boot lets the boots that wait for a worker go
// first, because a booting guest is busy and would slow down the starts of their QEMUs.
func takesTurns(status *agentpb.BootStatus) bool {
	started := func(s *agentpb.Step) bool { return s.Name == boot.StepStarted }
	return status.GetPhase() == boot.PhasePreparing && slices.ContainsFunc(status.Steps, started)
}
