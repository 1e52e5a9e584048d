package adminapi

import (
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/monitor/gauge"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// singleCopiesMaxAge limits how often single copies are counted, because that reads all volumes once for each machine.
const singleCopiesMaxAge = 30 * time.Second

// Gauges exports what the operator's commands say about storage and jobs. No label names a resource of an account, so the
// number of series depends only on the number of machines.
func Gauges(state func() store.View, now func() time.Time) gauge.Collector {
	var mu sync.Mutex
	var counted time.Time
	var single map[string]map[copies.Kind]int
	return func(set gauge.Set) {
		v := state()
		replicaGauges(v, now(), set)
		diskGauges(v, set)
		cephGauges(cephcluster.StatusOf(v), set)
		jobGauges(v, set)

		mu.Lock()
		defer mu.Unlock()
		if len(single) == 0 || time.Since(counted) > singleCopiesMaxAge {
			single, counted = singleCopies(v), time.Now()
		}
		for machine, kinds := range single {
			for kind, n := range kinds {
				set("single_copy_items", "Data that is lost if the machine never returns.", float64(n), "machine", machine, "kind", string(kind))
			}
		}
	}
}

// singleCopies counts by the name of the machine, which servers can share.
func singleCopies(v store.Reader) map[string]map[copies.Kind]int {
	out := map[string]map[copies.Kind]int{}
	for _, o := range machines(v) {
		if out[o.Name] == nil {
			out[o.Name] = map[copies.Kind]int{copies.Instance: 0, copies.Volume: 0, copies.Snapshot: 0, copies.Image: 0, copies.Bucket: 0, copies.FileSystem: 0}
		}
		o.OnlyState = store.Servers.Len(v) == 0
		losesState := o.losesState(v)
		for _, item := range o.data(v) {
			if !item.Kept && item.Kind != copies.SiteStore && (item.Lost() || losesState) {
				out[o.Name][item.Kind]++
			}
		}
	}
	return out
}

func replicaGauges(v store.Reader, now time.Time, set gauge.Set) {
	states := map[string]float64{"ok": 0, "late": 0, "pending": 0}
	lag := map[string]time.Duration{}
	for _, s := range append(replication.All(v, now), replication.FileSystems(v, now)...) {
		switch {
		case s.Late:
			states["late"]++
		case s.At.IsZero():
			states["pending"]++
		default:
			states["ok"]++
		}
		if !s.At.IsZero() && !s.Current {
			lag[s.Host] = max(lag[s.Host], now.Sub(s.At))
		}
	}

	for state, n := range states {
		set("replicas", "Replicated instances and file systems, by the state of their replicas.", n, "state", state)
	}
	for h := range store.Hosts.List(v) {
		set("host_replica_lag_seconds", "Age of the oldest recovery point of the host's instances and file systems.", lag[h.Name].Seconds(), hostLabels(h)...)
	}
}

func hostLabels(h *model.Host, more ...string) []string {
	return append([]string{"host", h.Name, "host_id", h.ID, "zone", h.Zone}, more...)
}

func diskGauges(v store.Reader, set gauge.Set) {
	for h := range store.Hosts.List(v) {
		drives := map[string]float64{}
		for _, d := range h.Drives {
			drives[d.Health]++
		}
		for _, health := range []string{model.DriveOK, model.DriveWarning, model.DriveFailing, model.DriveUnknown} {
			set("host_drives", "The host's drives, by their SMART health.", drives[health], hostLabels(h, "health", health)...)
		}

		impaired := 0.0
		for volume := range store.VolumesByHost.All(v, h.ID) {
			impaired += gauge.Bool(volume.Fault != "" && volume.Holder() == h.ID)
		}
		set("host_volumes_impaired", "Volumes for which the host reports a fault.", impaired, hostLabels(h)...)
	}
}

// cephGauges are all 0 if Mica manages no Ceph.
func cephGauges(s cephcluster.Status, set gauge.Set) {
	for _, health := range []string{"ok", "warn", "err", "unknown"} {
		set("ceph_health", "1 for the current health of the managed Ceph.", gauge.Bool(s.Health == "HEALTH_"+strings.ToUpper(health)), "health", health)
	}
	set("ceph_unavailable", "1 while Ceph cannot serve some or all of its data.", gauge.Bool(s.Outage != ""))
	set("ceph_bytes", "Raw size of Ceph's disks.", float64(s.SizeMiB<<20))
	set("ceph_used_bytes", "Raw space that Ceph uses for all three copies.", float64(s.UsedMiB<<20))

	disks := map[string]float64{"up": 0, "down": 0}
	for _, m := range s.Members {
		for _, d := range m.Disks {
			disks[d.State]++
		}
	}
	for state, n := range disks {
		set("ceph_disks", "Ceph's disks, by state.", n, "state", state)
	}
}

func jobGauges(v store.Reader, set gauge.Set) {
	states := map[model.JobState]float64{model.JobRunning: 0, model.JobUndoing: 0, model.JobSucceeded: 0, model.JobFailed: 0}
	lastFailure := 0.0
	for j := range store.Jobs.List(v) {
		// A stack usually fails because of its template, which is no reason to alert the operator.
		states[j.State]++
		if j.State == model.JobFailed && j.Kind != "stack" {
			lastFailure = max(lastFailure, gauge.Time(j.Ended))
		}
	}

	for state, n := range states {
		set("jobs", "Jobs of all accounts, by state. Ended jobs count for a week.", n, "state", string(state))
	}
	set("job_last_failure_timestamp_seconds", "When a job last failed; 0 if no failed job is listed.", lastFailure)
}
