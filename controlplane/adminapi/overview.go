package adminapi

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// PathOverview answers with an Overview.
const PathOverview = "/v1/overview"

// overviewHosts is the most hosts that an Overview lists.
const overviewHosts = 8

// Overview is the summary on the operator's first page. Its size does not depend on the size of the cloud.
type Overview struct {
	// Hosts has the first hosts by name. Hosts that need attention come before the others.
	Hosts     []HostSummary `json:"hosts"`
	HostCount int           `json:"host_count"`
	HostsUp   int           `json:"hosts_up"`
	// Capacity counts only the hosts that are up.
	Capacity Capacity `json:"capacity"`

	// Running counts the guests on hosts that are up, and Stranded those on the other hosts.
	Running  int `json:"running"`
	Stranded int `json:"stranded"`
	// RunningElsewhere is the part of Running that belongs to other accounts than the operator's.
	RunningElsewhere int `json:"running_elsewhere"`

	// Instances counts those whose disks are meant to last. Unprotected is the part that the loss of one machine would destroy.
	Instances   int       `json:"instances"`
	Unprotected int       `json:"unprotected"`
	BackupsOn   bool      `json:"backups_on"`
	LastBackup  time.Time `json:"last_backup,omitzero"`

	Setup Setup `json:"setup"`
}

// Capacity is the size and the use of one host, or of several.
type Capacity struct {
	CPUs int `json:"cpus"`
	// CPUPercent is measured. It is nil if no host has reported it.
	CPUPercent *float64 `json:"cpu_percent,omitempty"`
	// VCPUs and UsedMemoryMiB are allocated to guests. VCPULimit and MemoryMiB are what the scheduler can allocate.
	VCPUs         int `json:"vcpus"`
	VCPULimit     int `json:"vcpu_limit"`
	MemoryMiB     int `json:"memory_mib"`
	UsedMemoryMiB int `json:"used_memory_mib"`
	DiskMiB       int `json:"disk_mib"`
	UsedDiskMiB   int `json:"used_disk_mib"`
}

// HostSummary is a host in an Overview.
type HostSummary struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Region string `json:"region"`
	// State is HostView.State. Since is when the host last went up or down.
	State string    `json:"state"`
	Since time.Time `json:"since"`
	Capacity
	Guests      int `json:"guests"`
	Unprotected int `json:"unprotected"`
}

// rank is lower for a host that needs more attention.
func (h HostSummary) rank() int {
	switch h.State {
	case "down":
		return 0
	case "up":
		return 2
	}
	return 1
}

// Setup says which first steps the owner of a new cloud has taken.
type Setup struct {
	Image      bool `json:"image"`
	Instance   bool `json:"instance"`
	Backups    bool `json:"backups"`
	Password   bool `json:"password"`
	SecondHost bool `json:"second_host"`
}

func (a *API) overview(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	problems, err := a.Problems.Read(r.Context(), v, problem.Quick)
	if err != nil {
		return nil, err
	}

	out := Overview{BackupsOn: ptr.Val(backup.Plan(v)).Enabled, LastBackup: backup.LastGood(v)}
	a.summarizeHosts(v, &out)
	a.countInstances(v, &out, func(id string) bool { return problems.HasFor(instanceUnprotected, id) })

	out.Setup = Setup{
		Image:      store.Images.Len(v) > 0,
		Instance:   store.Instances.Len(v) > 0,
		Backups:    out.BackupsOn,
		Password:   store.Logins.Get(v, store.Key(a.Access.Account, "root")) != nil || store.SingleSignOn.Len(v) > 0,
		SecondHost: out.HostCount > 1,
	}
	return out, nil
}

func (a *API) summarizeHosts(v store.View, out *Overview) {
	var total capacitySum
	for h := range store.Hosts.List(v) {
		view := a.liveHostView(v, h, nil)
		summary := HostSummary{
			ID: h.ID, Name: h.Name, Region: h.Region, State: view.State(), Since: h.UpChanged,
			Capacity: capacityOf(&view, a.Placement), Guests: view.Guests,
		}
		out.Hosts = append(out.Hosts, summary)
		if h.Up {
			out.HostsUp++
			total.add(summary.Capacity, h.Storage)
		}
	}
	out.HostCount, out.Capacity = len(out.Hosts), total.result()

	slices.SortFunc(out.Hosts, func(x, y HostSummary) int {
		return cmp.Or(x.rank()-y.rank(), compareNumbered(x.Name, y.Name))
	})
	out.Hosts = out.Hosts[:min(len(out.Hosts), overviewHosts)]
}

// compareNumbered orders names alphabetically, but h2 before h10.
func compareNumbered(a, b string) int {
	const digits = "0123456789"
	return cmp.Or(cmp.Compare(strings.TrimRight(a, digits), strings.TrimRight(b, digits)), len(a)-len(b), cmp.Compare(a, b))
}

func capacityOf(h *HostView, policy scheduler.Policy) Capacity {
	size := scheduler.Host{VCPUs: h.VCPUs, MemoryMiB: h.MemoryMiB - h.CephMiB, VCPURatio: h.VCPURatio, MemoryPercent: h.MemoryPercent}
	c := Capacity{
		CPUs: h.VCPUs, VCPUs: h.UsedVCPUs, VCPULimit: policy.VCPUs(&size),
		MemoryMiB: policy.MemoryMiB(&size), UsedMemoryMiB: h.UsedMemoryMiB,
		DiskMiB: h.DiskMiB, UsedDiskMiB: h.DiskMiB - h.FreeMiB,
	}
	if h.Load != nil {
		c.CPUPercent = h.Load.CPU
	}

	for _, pool := range h.Pools {
		if pool.SharesDisk {
			continue
		}
		c.DiskMiB += pool.DiskMiB
		c.UsedDiskMiB += pool.DiskMiB - pool.FreeMiB
	}
	return c
}

// capacitySum adds the capacities of hosts.
type capacitySum struct {
	sum Capacity
	// busy is the number of busy processors among those that were measured.
	busy, measured float64
	shared         []string
}

// add counts a host. Hosts with the same shared storage all report its size, which must count only once.
func (s *capacitySum) add(c Capacity, storage string) {
	s.sum.CPUs += c.CPUs
	s.sum.VCPUs += c.VCPUs
	s.sum.VCPULimit += c.VCPULimit
	s.sum.MemoryMiB += c.MemoryMiB
	s.sum.UsedMemoryMiB += c.UsedMemoryMiB
	if c.CPUPercent != nil {
		s.busy += *c.CPUPercent / 100 * float64(c.CPUs)
		s.measured += float64(c.CPUs)
	}

	if slices.Contains(s.shared, storage) {
		return
	}
	if storage != "" {
		s.shared = append(s.shared, storage)
	}
	s.sum.DiskMiB += c.DiskMiB
	s.sum.UsedDiskMiB += c.UsedDiskMiB
}

func (s *capacitySum) result() Capacity {
	if s.measured > 0 {
		s.sum.CPUPercent = new(100 * s.busy / s.measured)
	}
	return s.sum
}

// countInstances fills in the counts of instances. It follows summarizeHosts.
func (a *API) countInstances(v store.View, out *Overview, isUnprotected func(instance string) bool) {
	isUp := map[string]bool{}
	for h := range store.Hosts.List(v) {
		isUp[h.ID] = h.Up
	}

	for i := range store.Instances.List(v) {
		if needsCopy(i) && !store.Accounts.Get(v, i.Account).Locked() {
			out.Instances++
			if isUnprotected(i.ID) {
				out.Unprotected++
			}
		}

		b := lifecycle.Boot(v, i)
		switch {
		case b == nil || b.Phase != model.PhaseRunning:
		case !isUp[b.Host]:
			out.Stranded++
		case i.Account != a.Access.Account:
			out.Running++
			out.RunningElsewhere++
		default:
			out.Running++
		}
	}

	for n := range out.Hosts {
		instances := map[string]bool{}
		for volume := range store.VolumesByHost.All(v, out.Hosts[n].ID) {
			if isUnprotected(volume.Instance) {
				instances[volume.Instance] = true
			}
		}
		out.Hosts[n].Unprotected = len(instances)
	}
}
