package cephcluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/ceph"
)

// Status is the result of the leader's last look at Ceph.
type Status struct {
	Storage    string `json:"storage"` // empty if Mica manages no Ceph
	Generation int64  `json:"generation"`
	Ready      bool   `json:"ready"`  // it serves volumes and buckets
	Health     string `json:"health"` // Ceph's own, or Unknown
	// Outage says why Ceph cannot serve some or all of its data. lifecycle.CephOutage reads it too.
	Outage string `json:"outage,omitempty"`

	// SizeMiB and UsedMiB count all three copies. UsedMiB is rounded down to a hundredth of the size.
	SizeMiB int64          `json:"size_mib"`
	UsedMiB int64          `json:"used_mib"`
	Members []MemberStatus `json:"members,omitempty"`

	Pending  []string `json:"pending,omitempty"`  // the current step, and what Mica waits for
	Problems []string `json:"problems,omitempty"` // Mica's findings
	Warnings []string `json:"warnings,omitempty"` // Ceph's

	// Draining is the drained member whose turn it is to stop. MayStop says that Ceph can do without it now.
	Draining string `json:"draining,omitempty"`
	MayStop  bool   `json:"may_stop,omitempty"`
}

// Unknown is the health while no monitors answer.
const Unknown = "HEALTH_UNKNOWN"

// MemberStatus describes a member.
type MemberStatus struct {
	Host      string       `json:"host"`
	Name      string       `json:"name"`
	Version   string       `json:"version,omitempty"`
	Monitor   string       `json:"monitor,omitempty"` // up, down or unknown; empty if it has none
	InCeph    bool         `json:"in_ceph"`           // the host's volumes are in Ceph
	Essential bool         `json:"essential"`         // Ceph may pause if it fails now
	MemoryMiB int          `json:"memory_mib"`
	Disks     []DiskStatus `json:"disks,omitempty"`
}

// DiskStatus describes a disk.
type DiskStatus struct {
	Device  string `json:"device"`
	Model   string `json:"model,omitempty"`
	OSD     string `json:"osd,omitempty"`
	SizeMiB int64  `json:"size_mib"`
	State   string `json:"state"` // up, down, unknown, adding, leaving or lost
}

// StatusOf returns the stored status.
func StatusOf(r store.Reader) (s Status) {
	if row := store.Ceph.Get(r, model.CephID); row != nil && json.Unmarshal(row.Status, &s) != nil {
		return Status{Storage: model.CephID, Health: Unknown} // the leader has not looked yet
	}

	// Ceph takes longer than Mica to notice a failed host.
	for _, failed := range s.Members {
		if ptr.Val(store.Hosts.Get(r, failed.Host)).Up || !failed.serves() {
			continue
		}
		s.MayStop = s.MayStop && s.Draining == failed.Name
		if s.Health == "HEALTH_OK" {
			s.Health, s.Warnings = "HEALTH_WARN", []string{failed.Name + " is down, but Ceph still counts on it"}
		}
		for n, m := range s.Members {
			s.Members[n].Essential = m.Essential || (s.Ready && m.Host != failed.Host && m.serves())
		}
	}
	return s
}

// serves reports whether Ceph counts on one of the member's daemons.
func (m MemberStatus) serves() bool {
	return m.Monitor == "up" || slices.ContainsFunc(m.Disks, func(d DiskStatus) bool { return d.State == "up" })
}

// Member returns the member with a name or a host ID, or the zero value.
func (s Status) Member(host string) MemberStatus {
	for _, m := range s.Members {
		if m.Host == host || m.Name == host {
			return m
		}
	}
	return MemberStatus{}
}

// WhyNotStop says why a drained host must not be turned off yet, or returns "".
func (s Status) WhyNotStop(host string) string {
	switch m := s.Member(host); {
	case !s.Ready || (m.Monitor == "" && len(m.Disks) == 0) || (s.Draining == m.Name && s.MayStop):
		return ""
	case s.Draining != "" && s.Draining != m.Name:
		return "Ceph can spare only one host at a time; uncordon " + s.Draining + " first"
	case m.Essential:
		return "Ceph needs this host until all other monitors are up, and all data has three copies"
	}
	return "Ceph has not yet confirmed that this host can stop"
}

func describe(r store.Reader, o observation, plan ceph.Plan) Status {
	l := plan.Layout
	s := Status{Storage: l.Storage(), Generation: l.Generation, Ready: l.Buckets, Health: Unknown, Pending: plan.Waits, Problems: plan.Advice}
	s.Outage = outageOf(r, l, o)
	if len(plan.Steps) > 0 {
		s.Pending = append([]string{plan.Steps[0].String()}, s.Pending...)
	}
	if c := o.Report; c != nil {
		s.Health, s.Warnings, s.SizeMiB, s.UsedMiB = c.Health, c.Warnings, c.SizeMiB, c.UsedMiB-c.UsedMiB%max(c.SizeMiB/100, 1)
	}

	majors := map[string]bool{}
	for _, m := range slices.DeleteFunc(slices.Clone(l.Members), ceph.Member.Gone) {
		h, node := store.Hosts.Get(r, m.Host), o.Nodes[m.Name]
		status := describeMember(m, o.Report)
		status.Version, status.InCeph = node.Version, h != nil && h.Storage == l.Storage()
		status.Essential = l.Ready && (o.Report == nil || !o.Report.Survives(m))
		s.Members = append(s.Members, status)

		if problem := problemOf(m, h, node, o.silent[m.Name]); problem != "" && !m.Lost {
			s.Problems = append(s.Problems, m.Name+": "+problem)
		}
		if m.Maintenance {
			s.Warnings = append(slices.Clip(s.Warnings), fmt.Sprintf("%s has the flag noout until you run `mica host uncordon %[1]s`", m.Name))
		}
		if node.Version != "" {
			majors[ceph.Major(node.Version)] = true
		} else if h != nil && h.Up && !status.InCeph && !m.Leaving {
			s.Pending = append(s.Pending, "waiting for "+m.Name+" to answer")
		}
	}
	if len(majors) > 1 {
		s.Problems = append(s.Problems, "the hosts have different major versions of Ceph; finish the upgrade")
	}
	return s
}

// outageOf returns "" if Ceph serves all data, and also while the agents connect to a new leader.
func outageOf(r store.Reader, l ceph.Layout, o observation) string {
	hostIsUp := func(m ceph.Member) bool { return ptr.Val(store.Hosts.Get(r, m.Host)).Up }
	switch c := o.Report; {
	case !l.Ready || l.Dissolving:
		return ""
	case c == nil && (o.Via != "" || !slices.ContainsFunc(l.Members, hostIsUp)):
		return "Ceph's monitors do not respond"
	case c != nil && c.Active < c.Groups:
		return "some of Ceph's data is unavailable"
	}
	return ""
}

func describeMember(m ceph.Member, r *ceph.Report) MemberStatus {
	word := map[bool]string{true: "up", false: "down"}
	if r == nil {
		r, word[false] = new(ceph.Report), "unknown"
	}
	s := MemberStatus{Host: m.Host, Name: m.Name, MemoryMiB: m.MemoryMiB()}
	if m.Monitor {
		s.Monitor = word[r.Monitors[m.ID()]]
	}

	for _, d := range m.Disks {
		disk := DiskStatus{Device: d.Node, Model: d.Model, SizeMiB: d.SizeMiB, State: string(d.State)}
		osd, exists := r.OSDs[d.UUID]
		if exists {
			disk.OSD = fmt.Sprint("osd.", osd.ID)
		}
		if d.State == ceph.In {
			disk.State = word[osd.Up]
		}
		s.Disks = append(s.Disks, disk)
	}
	return s
}

func problemOf(m ceph.Member, h *model.Host, node ceph.Node, silent error) string {
	switch {
	case h == nil:
		return fmt.Sprintf("it is not a host of this cloud; join it and run `mica storage ceph add %s`, or run `mica storage ceph remove %[1]s --lost`", m.Name)
	case errors.Is(silent, dispatch.ErrNoHost):
		return "waiting for its agent to connect again"
	case silent != nil:
		return silent.Error()
	case h.Underlay != m.Address && len(m.Disks) > 0:
		return fmt.Sprintf("its address is %s, but its Ceph daemons need %s", h.Underlay, m.Address)
	case node.Serving && h.Storage == "":
		return lifecycle.PendingApproval(h)
	}
	return node.Problem
}
