package adminapi

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/units"
)

var (
	hostDown = problem.Define(problem.Kind{
		Name: "host-down", Severity: problem.Critical,
		Title: "Host {name} is down", Page: "/hosts/{id}",
		Many: "hosts are down", List: "/hosts",
		Remedy:   problem.Remedy{Label: "Show host", Command: "mica status {name}"},
		Separate: separateHosts,
	})
	hostCanFailOver = problem.Define(problem.Kind{
		Name: "host-down", Severity: problem.Critical,
		Title: "Host {name} is down", Page: "/hosts/{id}",
		Many: "hosts are down", List: "/hosts",
		Remedy:   problem.Remedy{Label: "Fail over", Command: "mica host failover {name}", Form: "failover"},
		Separate: separateHosts,
	})
	hostCanRestoreAll = problem.Define(problem.Kind{
		Name: "host-down", Severity: problem.Critical,
		Title: "Host {name} is down", Page: "/hosts/{id}",
		Many: "hosts are down", List: "/hosts",
		Remedy:   problem.Remedy{Label: "Fail over", Command: "mica host failover {name} --all", Form: "failover"},
		Separate: separateHosts,
	})
	hostUnready = problem.Define(problem.Kind{
		Name: "host-not-ready", Severity: problem.Warning,
		Title: "Host {name} cannot start instances", Page: "/hosts/{id}",
		Many: "hosts cannot start instances", List: "/hosts",
		Remedy: problem.Remedy{Label: "Show host", Command: "mica host show {name}"},
	})
	hostUnapproved = problem.Define(problem.Kind{
		Name: "host-awaits-approval", Severity: problem.Warning,
		Title: "A change of host {name} awaits your approval", Page: "/hosts/{id}",
		Many: "hosts await your approval", List: "/hosts",
		Remedy: problem.Remedy{Label: "Show host", Command: "mica host approve {name}"},
	})
	hostShortOfMemory = problem.Define(problem.Kind{
		Name: "host-memory-pressure", Severity: problem.Warning,
		Title: "Host {name} is short of memory", Page: "/hosts/{id}",
		Many: "hosts are short of memory", List: "/hosts",
		Remedy: problem.Remedy{Label: "Show host", Command: "mica host show {name}"},
	})
	poolFull = problem.Define(problem.Kind{
		Name: "pool-full", Severity: problem.Warning,
		Title: "The storage of host {name} is nearly full", Page: "/hosts/{id}/storage",
		Many: "hosts have nearly full storage", List: "/hosts",
		Remedy: problem.Remedy{Label: "Show storage", Command: "mica storage list"},
	})
	poolMissing = problem.Define(problem.Kind{
		Name: "pool-unavailable", Severity: problem.Critical,
		Title: "A pool of host {name} is unavailable", Page: "/hosts/{id}/storage",
		Many: "hosts have unavailable pools", List: "/hosts",
		Remedy: problem.Remedy{Label: "Show storage", Command: "mica storage list"},
	})
	driveFailing = problem.Define(problem.Kind{
		Name: "drive-failing", Severity: problem.Warning,
		Title: "Host {name} has an unhealthy drive", Page: "/hosts/{id}/storage",
		Many: "hosts have unhealthy drives", List: "/hosts",
		Remedy: problem.Remedy{Label: "Show host", Command: "mica host show {name}"},
	})
	strayGuest = problem.Define(problem.Kind{
		Name: "stray-guest", Severity: problem.Warning,
		Title: "Guest {name} is running, but belongs to no instance", Page: "/hosts",
		Many:   "guests belong to no instance",
		Remedy: problem.Remedy{Label: "Show host", Command: "mica explain instance {name}"},
	})
	cephUnhealthy = problem.Define(problem.Kind{
		Name: "ceph-unhealthy", Severity: problem.Warning,
		Title: "Ceph needs attention", Page: "/ceph",
		Many:   "problems of Ceph",
		Remedy: problem.Remedy{Label: "Show Ceph", Command: "mica storage ceph status"},
	})
	operatorJobFailed = problem.Define(problem.Kind{
		Name: "operator-job-failed", Severity: problem.Warning,
		Title: "The {name} has failed", Page: "/jobs",
		Many:   "jobs on machines have failed",
		Remedy: problem.Remedy{Label: "Show jobs", Command: "mica cluster job show {id}"},
	})
)

// separateHosts is how many hosts can be down and still each have their own button.
const separateHosts = 10

func (a *API) downHostProblems(v store.View, _ problem.Scope) (out []problem.Problem) {
	for h := range store.Hosts.List(v) {
		if !h.Up {
			out = append(out, a.downHostProblem(v, h).From(h.UpChanged))
		}
	}
	return out
}

// downHostProblem rehearses the failover. It never advises removing the host, which would give up the last writes.
func (a *API) downHostProblem(v store.View, h *model.Host) problem.Problem {
	instances, fileSystems := lifecycle.ResidentsOf(v, h.ID)
	if len(instances)+len(fileSystems) == 0 {
		p := hostDown.OfMachine(h.ID, h.Name, "It does not respond. It has no instances.")
		p.Severity = problem.Warning
		if !h.Maintenance.IsZero() {
			p.Severity, p.Cause = problem.Notice, "It is in maintenance, and has no instances."
		}
		return p
	}

	cause := "It does not respond, and has " + units.Count(len(instances), "instance")
	if len(fileSystems) > 0 {
		cause += " and " + units.Count(len(fileSystems), "file system")
	}
	const failover = "%s. A failover brings back %d from %s. The host keeps its disks, and can return afterwards."
	if n := a.wouldFailOver(v, h, false); n > 0 {
		return hostCanFailOver.OfMachine(h.ID, h.Name, fmt.Sprintf(failover, cause, n, "replicas or shared storage"))
	}
	if n := a.wouldFailOver(v, h, true); n > 0 {
		return hostCanRestoreAll.OfMachine(h.ID, h.Name, fmt.Sprintf(failover, cause, n, "backups or snapshots"))
	}
	return hostDown.OfMachine(h.ID, h.Name, cause+". A failover would bring nothing back, so repair the machine if you can.")
}

// wouldFailOver counts the instances and file systems that a failover brings back if the host is off.
func (a *API) wouldFailOver(v store.View, h *model.Host, all bool) (n int) {
	var result lifecycle.FailoverResult
	_, err := store.Rehearse(v, func(tx *store.Tx) (err error) {
		request := lifecycle.FailoverRequest{All: all, HasStopped: func(bool) bool { return true }, Policy: a.Placement}
		result, err = lifecycle.FailOverHost(tx, h.ID, request)
		return err
	})
	if err != nil {
		return 0
	}

	for _, item := range result.FailedOver {
		if item.Kind == copies.Instance || item.Kind == copies.FileSystem {
			n++
		}
	}
	return n
}

// hostProblems leaves out the hosts that are down, because their last reports are old.
func hostProblems(v store.View, _ problem.Scope) (out []problem.Problem) {
	for h := range store.Hosts.List(v) {
		if !h.Up {
			continue
		}

		approval := lifecycle.PendingApproval(h)
		if approval != "" {
			out = append(out, hostUnapproved.OfMachine(h.ID, h.Name, asSentence(approval)))
		}
		switch why := lifecycle.WhySkipped(h); {
		case why == "" || why == approval:
		case h.Unready == "" && h.MemoryPressure != "":
			out = append(out, hostShortOfMemory.OfMachine(h.ID, h.Name, asSentence(why)))
		default:
			out = append(out, hostUnready.OfMachine(h.ID, h.Name, asSentence(why)))
		}

		out = append(out, storageProblems(h)...)
	}

	for s := range store.Strays.List(v) {
		cause := "Host " + ptr.Val(store.Hosts.Get(v, s.Host)).Name + " has it, but the cloud's state does not, as after a restore. " +
			"Keep it with `mica instance adopt`, or stop it with `mica instance end`."
		out = append(out, strayGuest.OfMachine(s.ID, s.Instance, cause).From(s.Since))
	}
	return out
}

func storageProblems(h *model.Host) (out []problem.Problem) {
	var full, missing, drives []string
	nearlyFull := fullPools(h)
	for _, p := range h.AllPools() {
		if p.Problem != "" {
			missing = append(missing, asSentence("pool "+p.Name+": "+p.Problem))
		}
		if slices.Contains(nearlyFull, p.Name) {
			full = append(full, fmt.Sprintf("Pool %s has %d of %d GiB free.", p.Name, p.FreeMiB>>10, p.DiskMiB>>10))
		}
	}
	if len(missing) > 0 {
		out = append(out, poolMissing.OfMachine(h.ID, h.Name, strings.Join(missing, " ")))
	}
	if len(full) > 0 {
		full = append(full, "`mica volume trim` frees the space of files that guests have deleted.")
		out = append(out, poolFull.OfMachine(h.ID, h.Name, strings.Join(full, " ")+" Guests pause when their pool is full."))
	}

	severity := problem.Warning
	for _, d := range h.Drives {
		if d.Health == model.DriveFailing {
			severity = problem.Critical
		}
		if d.Health == model.DriveFailing || d.Health == model.DriveWarning {
			drives = append(drives, asSentence("drive "+d.Device+": "+d.Detail))
		}
	}
	if len(drives) > 0 {
		p := driveFailing.OfMachine(h.ID, h.Name, strings.Join(drives, " "))
		p.Severity = severity
		out = append(out, p)
	}
	return out
}

func cephProblems(v store.View, _ problem.Scope) []problem.Problem {
	s := cephcluster.StatusOf(v)
	healthy := s.Health == "" || s.Health == "HEALTH_OK" || !s.Ready // its health means nothing while it is being set up
	if healthy && s.Outage == "" && len(s.Problems) == 0 {
		return nil
	}

	reasons := strings.Join(slices.Concat(s.Problems, s.Warnings), "; ")
	p := cephUnhealthy.OfMachine(model.CephID, "", asSentence(cmp.Or(s.Outage, reasons, "its health is "+s.Health)))
	if s.Outage != "" || s.Health == "HEALTH_ERR" {
		p.Severity = problem.Critical
	}
	return []problem.Problem{p}
}

func (a *API) operatorJobProblems(v store.View, _ problem.Scope) []problem.Problem {
	latest := problem.Latest{}
	for j := range store.JobsByAccount.All(v, a.Access.Account) {
		if !j.OfOperator() || j.Active() || job.WasCanceled(j) {
			continue
		}

		work := store.Key(j.Kind, j.Subject)
		if j.State == model.JobFailed {
			latest.Failed(work, j.Ended, operatorJobFailed.OfMachine(j.ID, j.Kind+" of "+j.Subject, asSentence(j.Error)))
		} else {
			latest.Succeeded(work, j.Ended)
		}
	}
	return latest.Problems(v)
}

// asSentence gives an error's text a capital letter and a period.
func asSentence(text string) string {
	if text != "" && text[0] >= 'a' && text[0] <= 'z' {
		text = strings.ToUpper(text[:1]) + text[1:]
	}
	return strings.TrimSuffix(text, ".") + "."
}
