package ec2

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var (
	instanceStopped = problem.Define(problem.Kind{
		Name: "instance-stopped", Severity: problem.Critical, Needs: "ec2:DescribeInstances",
		Title: "Instance {name} has stopped unexpectedly", Page: "/instances/{id}",
		Many: "instances have stopped unexpectedly", List: "/instances",
		Remedy:     problem.Remedy{Label: "Start", Command: "mica start {id}", Form: "start-instance"},
		QuotesHost: true,
	})
	instanceUnreachable = problem.Define(problem.Kind{
		Name: "instance-unreachable", Severity: problem.Critical, Needs: "ec2:DescribeInstances",
		Title: "Instance {name} is unreachable", Page: "/instances/{id}",
		Many: "instances are unreachable", List: "/instances",
		Remedy:      problem.Remedy{Label: "Show instance", Command: "mica show {id}"},
		Consequence: true,
	})
	instancePaused = problem.Define(problem.Kind{
		Name: "instance-paused", Severity: problem.Critical, Needs: "ec2:DescribeInstances",
		Title: "Instance {name} is paused", Page: "/instances/{id}",
		Many: "instances are paused", List: "/instances",
		Remedy:      problem.Remedy{Label: "Show instance", Command: "mica show {id}"},
		TenantCause: "Its host has paused the guest, usually because storage is full or has failed. Ask the operator.",
	})
	instanceImpaired = problem.Define(problem.Kind{
		Name: "instance-impaired", Severity: problem.Warning, Needs: "ec2:DescribeInstances",
		Title: "Instance {name} is impaired", Page: "/instances/{id}",
		Many: "instances are impaired", List: "/instances",
		Remedy:      problem.Remedy{Label: "Show instance", Command: "mica show {id}"},
		TenantCause: "Its host cannot provide something that the guest needs. Ask the operator.",
	})
	instanceFailsCheck = problem.Define(problem.Kind{
		Name: "instance-fails-check", Severity: problem.Warning, Needs: "ec2:DescribeInstances",
		Title: "Instance {name} fails its status check", Page: "/instances/{id}",
		Many: "instances fail their status checks", List: "/instances",
		Remedy:     problem.Remedy{Label: "Open console", Command: "mica console {id}"},
		QuotesHost: true,
	})
	snapshotFailed = problem.Define(problem.Kind{
		Name: "snapshot-failed", Severity: problem.Warning, Needs: "ec2:DescribeSnapshots",
		Title: "The last snapshot of {name} has failed", Page: "/storage/snapshots",
		Many:       "volumes have failed snapshots",
		Remedy:     problem.Remedy{Label: "Show snapshots", Command: "aws ec2 create-snapshot --volume-id {id}"},
		QuotesHost: true,
	})
	importFailed = problem.Define(problem.Kind{
		Name: "image-import-failed", Severity: problem.Warning, Needs: "ec2:DescribeImportImageTasks",
		Title: "The import of {name} has failed", Page: "/images",
		Many:       "image imports have failed",
		Remedy:     problem.Remedy{Label: "Show images", Command: "aws ec2 describe-import-image-tasks --import-task-ids {id}"},
		QuotesHost: true,
	})
	fleetFailing = problem.Define(problem.Kind{
		Name: "fleet-failing", Severity: problem.Warning, Needs: "ec2:DescribeFleets",
		Title: "Fleet {name} cannot launch instances", Page: "/spot-requests",
		Many:       "fleets cannot launch instances",
		Remedy:     problem.Remedy{Label: "Show requests", Command: "aws ec2 describe-fleets --fleet-ids {id}"},
		QuotesHost: true,
	})
	spotFleetFailing = problem.Define(problem.Kind{
		Name: "spot-fleet-failing", Severity: problem.Warning, Needs: "ec2:DescribeSpotFleetRequests",
		Title: "Spot Fleet {name} cannot launch instances", Page: "/spot-requests",
		Many:       "Spot Fleets cannot launch instances",
		Remedy:     problem.Remedy{Label: "Show requests", Command: "aws ec2 describe-spot-fleet-requests --spot-fleet-request-ids {id}"},
		QuotesHost: true,
	})
)

// isUnplannedStop reports whether a state reason is a failure. The stops of a budget, a teacher or a drain are planned.
func isUnplannedStop(code string) bool {
	failures := []string{"Server.InternalError", "Server.HostLost", "Server.MigrationFailed"}
	return slices.Contains(failures, code) || strings.HasPrefix(code, "Server.Insufficient")
}

func instanceProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for i := range store.InstancesByAccount.Prefix(v, scope.Account) {
		add := func(kind *problem.Kind, since time.Time, cause string) {
			out = append(out, kind.Of(i.Owned, i.ID, i.Tags["Name"], cause).From(since))
		}

		state := lifecycle.State(v, i)
		if reason := model.StateReasonOf(i); state == model.StateStopped && isUnplannedStop(reason.Code) {
			// Only a start clears the reason. An owner who leaves the instance stopped has accepted the failure.
			since := slices.MaxFunc([]time.Time{ptr.Val(lifecycle.Boot(v, i)).LastChange, i.DesiredAt}, time.Time.Compare)
			if problem.Recent(v, since) {
				add(instanceStopped, since, strings.TrimPrefix(reason.Message, reason.Code+": "))
			}
		}
		if state != model.StateRunning {
			continue
		}

		b := lifecycle.Boot(v, i)
		system, guest := lifecycle.StatusChecks(v, b)
		switch {
		case system.Status == model.StatusImpaired:
			add(instanceUnreachable, system.Since, "Its host does not respond, so the instance may not be running.")
		case guest.Status != model.StatusImpaired:
		case strings.Contains(b.Impaired, "the guest is paused"):
			add(instancePaused, guest.Since, guest.Reason)
		case b.Impaired != "":
			add(instanceImpaired, guest.Since, guest.Reason)
		default:
			add(instanceFailsCheck, guest.Since, guest.Reason)
		}
	}
	return out
}

// snapshotProblems leaves out the snapshots of replicas, file systems and the operator's backups, which have their own problems.
func snapshotProblems(v store.View, scope problem.Scope) []problem.Problem {
	latest := problem.Latest{}
	for s := range store.SnapshotsByAccount.Prefix(v, scope.Account) {
		if s.Replica != "" || s.FileSystem != "" || s.Backup != "" || s.Copied {
			continue
		}

		switch s.State {
		case model.SnapshotCompleted:
			latest.Succeeded(s.Volume, s.Created)
		case model.SnapshotError:
			if volume := store.Volumes.Get(v, s.Volume); volume != nil {
				name := cmp.Or(volume.Tags["Name"], ptr.Val(store.Instances.Get(v, volume.Instance)).Tags["Name"])
				latest.Failed(s.Volume, s.Created, snapshotFailed.Of(s.Owned, s.Volume, name, s.Message))
			}
		}
	}
	return latest.Problems(v)
}

// importProblems takes imports with the same description for attempts at the same image.
func importProblems(v store.View, scope problem.Scope) []problem.Problem {
	latest := problem.Latest{}
	for t := range store.ImageTasksByAccount.Prefix(v, scope.Account) {
		if !strings.HasPrefix(t.ID, "import-ami-") {
			continue
		}

		name := cmp.Or(t.Tags["Name"], t.Description)
		work := store.Key(t.Account, t.Region, name)
		switch t.State {
		case model.TaskCompleted:
			latest.Succeeded(work, t.Ended)
		case model.TaskFailed:
			latest.Failed(work, t.Ended, importFailed.Of(t.Owned, t.ID, name, t.Message))
		}
	}
	return latest.Problems(v)
}

func (a *API) fleetProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	indexes := map[*problem.Kind]*store.Index[*model.Fleet]{fleetFailing: store.FleetsByAccount, spotFleetFailing: store.SpotFleetsByAccount}
	for kind, index := range indexes {
		for f := range index.Prefix(v, scope.Account) {
			maintains := ptr.Val(requestOf(f).Type) == "maintain"
			if !f.Deleted.IsZero() || (!maintains && !problem.Recent(v, f.Created)) {
				continue
			}

			cause := f.Failure.Message
			if _, err := a.env.ActFor(context.Background(), v.ReadOnly(), f.Owned, f.ActsFor, fleetARN(f)); err != nil && maintains {
				cause = apierr.From(err).Message
			}
			if cause != "" {
				out = append(out, kind.Of(f.Owned, f.ID, f.Tags["Name"], cause))
			}
		}
	}
	return out
}
