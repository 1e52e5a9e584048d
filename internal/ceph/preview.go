package ceph

import (
	"maps"
	"reflect"
)

// Preview runs the planner on a world in which every step succeeds at once. The result has all steps, and the last plan's layout,
// waits and advice. Preview changes the world.
func Preview(l Layout, w *World) Plan {
	var steps []Step
	for {
		p := Next(l, *w)
		switch {
		case !reflect.DeepEqual(p.Layout, l):
			l = p.Layout
		case len(p.Steps) == 0:
			p.Steps = steps
			return p
		default:
			steps = append(steps, p.Steps[0])
			w.Apply(p.Steps[0])
			l, _ = l.After(p.Steps[0])
		}
	}
}

// Apply gives the world the effect of a successful step.
func (w *World) Apply(s Step) {
	if w.Report == nil {
		w.Report, w.Via = newReport(), s.On
	}
	r, id, node := w.Report, Member{Name: s.Member}.ID(), w.Nodes[s.On]
	disks, osd := map[string]bool{}, r.OSDs[s.Disk.UUID]
	maps.Copy(disks, node.Disks)
	node.Disks, node.Configured = disks, true

	switch s.Op {
	case StartMonitor:
		node.Monitor, r.Monitors[id] = true, true
	case RemoveMonitor:
		delete(r.Monitors, id)
	case CreateOSD:
		disks[s.Disk.UUID], r.OSDs[s.Disk.UUID] = true, OSD{ID: len(r.OSDs), Up: true, Host: id, Weighted: true}
	case DrainOSD:
		osd.Weighted = false
		r.OSDs[s.Disk.UUID] = osd
		if r.HostsWithout("") >= Copies {
			r.Clean = r.Active
		}
	case PurgeOSD:
		delete(r.OSDs, s.Disk.UUID)
	case ReleaseDisk:
		delete(disks, s.Disk.UUID)
	case CreatePools:
		r.Groups, r.Active, r.Clean = 1, 1, 1
	case StartServices:
		node.Services = true
	case SetNoOut, UnsetNoOut:
		r.NoOut[id] = s.Op == SetNoOut
	case Serve, StopServing:
		node.Serving = s.Op == Serve
	case Leave:
		node = Node{Version: node.Version, Keys: NodeKeys{Types: node.Keys.Types}}
	}
	w.Nodes[s.On] = node

	w.applyToKeys(s)
}

func (w *World) applyToKeys(s Step) {
	for name, node := range w.Nodes {
		keys := &node.Keys

		switch {
		case s.Op == ImportKeys: // each member installs the keys at the next look
			keys.Generation, keys.OldMount = s.Generation, node.Serving
		case s.Op == UpgradeTickets:
			w.Report.TicketType = AES256K
		case name != s.On:
		case s.Op == RotateKey:
			keys.Daemons = maps.Clone(keys.Daemons)
			keys.Daemons[s.Daemon], keys.Interrupted = s.Generation, ""
		case s.Op == Remount || s.Op == StopServing:
			keys.OldMount = false
		}

		w.Nodes[name] = node
	}
}
