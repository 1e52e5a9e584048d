package ceph

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Report is what the monitors know.
type Report struct {
	Health   string          // HEALTH_OK, HEALTH_WARN or HEALTH_ERR
	Warnings []string        // the summaries of the failed health checks
	Monitors map[string]bool // by Member.ID: whether it is in the quorum
	OSDs     map[string]OSD  // by UUID
	NoOut    map[string]bool // by Member.ID

	// These count the placement groups: all, those that serve data, and those that have all their copies in the right places.
	Groups, Active, Clean int
	SizeMiB, UsedMiB      int64 // of all disks

	OSDVersions map[int]string // of the running programs, by OSD.ID

	// These are empty while the monitors know only AES.
	KeyTypes   []KeyType // that the monitors accept
	TicketType KeyType   // of the tickets with which clients reach the daemons
}

// OSD is the daemon of one disk.
type OSD struct {
	ID       int
	Up       bool
	Host     string // its CRUSH bucket
	Weighted bool   // CRUSH places data on it
}

// rawReport has the fields of `ceph report` that Mica reads.
type rawReport struct {
	Health struct {
		Status string
		Checks map[string]struct {
			Summary struct{ Message string }
			Muted   bool
		}
	}
	Quorum []int
	Monmap struct {
		Mons []struct {
			Rank int
			Name string
		}
		KeyTypes   []struct{ Name KeyType } `json:"auth_allowed_ciphers"`
		TicketType struct{ Name KeyType }   `json:"auth_service_cipher"`
	}
	OSDMetadata []struct {
		ID      int
		Version string `json:"ceph_version_short"`
	} `json:"osd_metadata"`
	OSDMap struct {
		OSDs []struct {
			OSD, Up int
			UUID    string
		}
		Flags map[string][]string `json:"crush_node_flags"`
	}
	Crushmap struct {
		Buckets []struct {
			Name  string
			Items []struct{ ID, Weight int }
		}
	}
	States []struct {
		State string
		Num   int
	} `json:"num_pg_by_state"`
	Sum struct {
		KB   int64
		Used int64 `json:"kb_used"`
	} `json:"osd_sum"`
}

// ParseReport reads the output of `ceph report`.
func ParseReport(text []byte) (*Report, error) {
	var in rawReport
	if err := json.Unmarshal(text, &in); err != nil {
		return nil, fmt.Errorf("read the output of ceph report: %w", err)
	}
	r := newReport()
	r.Health, r.SizeMiB, r.UsedMiB = in.Health.Status, in.Sum.KB>>10, in.Sum.Used>>10
	for _, name := range slices.Sorted(maps.Keys(in.Health.Checks)) {
		if c := in.Health.Checks[name]; !c.Muted {
			r.Warnings = append(r.Warnings, c.Summary.Message)
		}
	}
	for _, m := range in.Monmap.Mons {
		r.Monitors[m.Name] = slices.Contains(in.Quorum, m.Rank)
	}
	for host, flags := range in.OSDMap.Flags {
		r.NoOut[host] = slices.Contains(flags, "noout")
	}

	r.TicketType = in.Monmap.TicketType.Name
	for _, t := range in.Monmap.KeyTypes {
		r.KeyTypes = append(r.KeyTypes, t.Name)
	}
	for _, o := range in.OSDMetadata {
		r.OSDVersions[o.ID] = o.Version
	}

	placed := map[int]OSD{}
	for _, b := range in.Crushmap.Buckets {
		for _, item := range b.Items {
			if !strings.Contains(b.Name, "~") { // the shadow bucket of a device class
				placed[item.ID] = OSD{Host: b.Name, Weighted: item.Weight > 0}
			}
		}
	}
	for _, o := range in.OSDMap.OSDs {
		r.OSDs[o.UUID] = OSD{o.OSD, o.Up == 1, placed[o.OSD].Host, placed[o.OSD].Weighted}
	}

	for _, s := range in.States {
		is := func(state string) bool { return slices.Contains(strings.Split(s.State, "+"), state) }
		r.Groups += s.Num
		if !is("active") || is("stale") {
			continue
		}
		r.Active += s.Num
		if is("clean") && !is("remapped") {
			r.Clean += s.Num
		}
	}
	return r, nil
}

func newReport() *Report {
	return &Report{Monitors: map[string]bool{}, OSDs: map[string]OSD{}, NoOut: map[string]bool{}, OSDVersions: map[int]string{}}
}

// IsClean reports whether all data has all its copies.
func (r *Report) IsClean() bool { return r.Groups > 0 && r.Clean == r.Groups }

// HostsWithout counts the hosts other than one that have a working OSD for data.
func (r *Report) HostsWithout(id string) int {
	hosts := map[string]bool{}
	for _, o := range r.OSDs {
		if o.Up && o.Weighted && o.Host != id {
			hosts[o.Host] = true
		}
	}
	return len(hosts)
}

// Survives reports whether Ceph certainly keeps serving all data without a member.
func (r *Report) Survives(m Member) bool {
	voters, stores := 0, false
	for id, inQuorum := range r.Monitors {
		if inQuorum && id != m.ID() {
			voters++
		}
	}
	for _, o := range r.OSDs {
		stores = stores || (o.Up && o.Host == m.ID())
	}
	return 2*voters > len(r.Monitors) && (!stores || (r.IsClean() && r.HostsWithout(m.ID()) >= Copies-1))
}
