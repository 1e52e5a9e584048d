package ceph

import (
	"fmt"
	"slices"
)

// World is everything that a plan depends on besides the layout. The maps' keys are the members' names.
type World struct {
	Hosts  map[string]Host // the members that are hosts of the cloud
	Nodes  map[string]Node // the members that have answered
	Report *Report         // nil if no member reaches a quorum of monitors
	Via    string          // the member that has read the report
	// HasBuckets says that RGW has buckets. It is needed only while the layout is Dissolving.
	HasBuckets bool
}

// Host is what the servers know about a member.
type Host struct {
	HasVolumes         bool // wherever they are stored
	Cordoned, Draining bool
}

// Plan is what to do next.
type Plan struct {
	// Layout records what has been achieved. If it differs from the stored layout, store it and plan again before any step.
	Layout Layout
	Steps  []Step   // each is safe now; take one, and then plan again
	Waits  []string // why a requested change is not complete
	Advice []string // what only the operator can do
}

type planner struct {
	Plan
	World
}

// Next plans the next steps. It never touches an OSD or a monitor that the layout does not have.
func Next(l Layout, w World) Plan {
	p := &planner{Plan{Layout: l.Clone()}, w}
	if !l.Dissolving {
		p.chooseMonitors()
	}
	switch {
	case l.Dissolving:
		p.dissolve()
	case !l.Founded:
		first := &p.Layout.Members[0]
		if p.Layout.Founded = w.Nodes[first.Name].Monitor; !p.Layout.Founded {
			p.onMember(StartMonitor, first, Disk{})
		}
	case w.Report == nil:
		p.wait("waiting for a quorum of Ceph's monitors")
		if l.NextKeys.AreStored() {
			p.importKeys()
		}
	default:
		for _, phase := range []func(*Member){p.maintenance, p.monitor, p.disks, p.services, p.serving} {
			for n := range p.Layout.Members {
				phase(&p.Layout.Members[n])
			}
		}
		p.pools()
		p.keys()
		p.Layout.Members = slices.DeleteFunc(p.Layout.Members, func(m Member) bool {
			return m.Leaving && !m.Monitor && !m.Maintenance && len(m.Disks) == 0 && p.leave(&m)
		})
	}
	return p.Plan
}

func (p *planner) wait(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(p.Waits, text) {
		p.Waits = append(p.Waits, text)
	}
}

// onMember adds a step that only the member itself can take.
func (p *planner) onMember(op Op, m *Member, d Disk) {
	if _, answers := p.Nodes[m.Name]; !answers {
		p.wait("waiting for %s, which does not answer", m.Name)
		return
	}
	p.Steps = append(p.Steps, Step{Op: op, On: m.Name, Member: m.Name, Disk: d})
}

// onAny adds a step that only needs the monitors.
func (p *planner) onAny(op Op, m *Member, d Disk) {
	p.Steps = append(p.Steps, Step{Op: op, On: p.Via, Member: m.Name, Disk: d})
}

func staysMonitor(m Member) bool { return m.Monitor && !m.Leaving }

func (p *planner) chooseMonitors() {
	for n, m := range p.Layout.Members {
		if _, answers := p.Nodes[m.Name]; answers && m.Stores() && p.Layout.Count(staysMonitor) < Copies {
			p.Layout.Members[n].Monitor = true
		}
	}
}

// maintenance keeps Ceph from copying a drained host's data elsewhere while the host reboots.
func (p *planner) maintenance(m *Member) {
	wanted := p.Hosts[m.Name].Draining && slices.ContainsFunc(m.Disks, func(d Disk) bool { return d.State == In })
	switch isSet := p.Report.NoOut[m.ID()]; {
	case wanted && !isSet:
		m.Maintenance = true
		p.onAny(SetNoOut, m, Disk{})
	case !wanted && isSet && m.Maintenance:
		p.onAny(UnsetNoOut, m, Disk{})
	case !wanted:
		m.Maintenance = false
	}
}

func (p *planner) monitor(m *Member) {
	node, answers := p.Nodes[m.Name]
	inQuorum, listed := p.Report.Monitors[m.ID()]
	absent := p.Layout.Count(func(m Member) bool { return staysMonitor(m) && !p.Report.Monitors[m.ID()] })
	switch {
	case !m.Monitor:
	case !m.Leaving:
		if !listed || (answers && !node.Monitor) {
			p.onMember(StartMonitor, m, Disk{})
		}
	case !listed:
		m.Monitor = false
	case !inQuorum || (absent == 0 && len(m.Disks) == 0):
		p.onAny(RemoveMonitor, m, Disk{})
	case absent > 0:
		p.wait("the monitor of %s stays until all other monitors are in the quorum", m.Name)
	}
}

func (p *planner) disks(m *Member) {
	node, answers := p.Nodes[m.Name]
	var kept []Disk
	for _, d := range m.Disks {
		osd, exists := p.Report.OSDs[d.UUID]
		started, claimed := node.Disks[d.UUID]
		d.Node = node.DeviceOf(d)
		switch {
		case d.State == In:
		case d.State == Adding && started && osd.Up && osd.Weighted:
			d.State = In
		case d.State == Adding:
			p.onMember(CreateOSD, m, d)
		case exists:
			p.removeOSD(m, d, osd)
		case claimed || (!answers && !m.Lost):
			p.onMember(ReleaseDisk, m, d)
		default:
			continue
		}
		kept = append(kept, d)
	}
	m.Disks = kept
}

func (p *planner) removeOSD(m *Member, d Disk, osd OSD) {
	r := p.Report
	purge := Step{Op: PurgeOSD, On: p.Via, Member: m.Name, Disk: d, Force: !p.Layout.Ready || (d.State == Lost && !osd.Up)}
	if _, answers := p.Nodes[m.Name]; answers {
		purge.On = m.Name
	}

	switch {
	case purge.Force && p.Layout.Ready && (r.Groups == 0 || r.Active < r.Groups):
		p.wait("%s of %s stays, because some data is unavailable, and the disk may have its last copy", d.Node, m.Name)
	case !purge.Force && osd.Weighted && slices.ContainsFunc(m.Disks, func(d Disk) bool { return d.State == Adding }):
		// Its replacement comes first.
	case !purge.Force && osd.Weighted:
		p.onAny(DrainOSD, m, d)
	case !purge.Force && !r.IsClean():
		p.wait("copying the data of %s of %s: %d of %d placement groups are complete", d.Node, m.Name, r.Clean, r.Groups)
	case osd.Up && purge.On != m.Name:
		p.wait("waiting for %s to answer or to be turned off, because its OSD still runs", m.Name)
	default:
		p.Steps = append(p.Steps, purge)
	}
}

func (p *planner) pools() {
	l := &p.Layout
	if missing := Copies - l.Count(Member.Stores); missing > 0 {
		p.Advice = append(p.Advice, fmt.Sprintf("Ceph needs disks on %d hosts, and has them on %d; add more with `mica storage ceph add HOST DISK`",
			Copies, Copies-missing))
	}
	if !l.Ready && p.Report.HostsWithout("") >= Copies && len(p.Steps) == 0 {
		p.onAny(CreatePools, &Member{}, Disk{})
	}
	l.Buckets = l.Buckets || (l.Ready && l.Count(func(m Member) bool { return staysMonitor(m) && !p.Nodes[m.Name].Services }) == 0)
}

func (p *planner) services(m *Member) {
	if node := p.Nodes[m.Name]; p.Layout.Ready && staysMonitor(*m) && node.Monitor && !node.Services {
		p.onMember(StartServices, m, Disk{})
	}
}

// serving switches a host between local disks and Ceph, which is possible only while it has no volumes.
func (p *planner) serving(m *Member) {
	node, answers := p.Nodes[m.Name]
	switch h := p.Hosts[m.Name]; {
	case !answers || !p.Layout.Buckets || node.Serving != m.Leaving:
	case m.Leaving && (h.HasVolumes || !h.Cordoned):
		p.wait("%s still uses Ceph for volumes; run `mica host retire %[1]s`", m.Name)
	case m.Leaving:
		p.onMember(StopServing, m, Disk{})
	case h.HasVolumes:
		p.Advice = append(p.Advice, fmt.Sprintf("%s keeps using local disks until it has no volumes; run `mica host retire %[1]s`, and then uncordon it", m.Name))
	default:
		p.onMember(Serve, m, Disk{})
	}
}

// leave cleans up a member that Ceph no longer needs, and reports whether that is done.
func (p *planner) leave(m *Member) bool {
	node, answers := p.Nodes[m.Name]
	_, isHost := p.Hosts[m.Name]
	switch {
	case !isHost || (answers && !node.Configured):
		return true
	case !answers && m.Lost:
		return p.Layout.Dissolving
	case !node.Serving:
		p.onMember(Leave, m, Disk{})
	}
	return false
}

// dissolve destroys nothing until no host can create a volume in Ceph any more.
func (p *planner) dissolve() {
	if p.HasBuckets {
		p.wait("Ceph still has buckets")
	}
	for _, m := range p.Layout.Members {
		node, answers := p.Nodes[m.Name]
		h, isHost := p.Hosts[m.Name]
		if node.Serving && h.HasVolumes {
			p.wait("%s still has volumes in Ceph; delete them", m.Name)
		} else if node.Serving || (isHost && !answers && !m.Lost) {
			p.onMember(StopServing, &m, Disk{})
		}
	}
	if len(p.Steps)+len(p.Waits) == 0 {
		p.Layout.Members = slices.DeleteFunc(p.Layout.Members, func(m Member) bool { return p.leave(&m) })
	}
}
