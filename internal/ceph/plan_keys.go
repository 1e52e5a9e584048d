package ceph

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// NodeKeys is how far a member has followed the rotations of the keys.
type NodeKeys struct {
	Types      []KeyType  // that its packages know; empty if its agent is of a release that has only derived keys
	Generation Generation // of its keyrings, which new guests use

	Daemons     map[string]Generation // of the key of each daemon, by entity
	Interrupted string                // the daemon that may be stopped because its RotateKey has not finished

	OldMount   bool     // CephFS is not mounted with this generation's user
	MountUsers []string // the guests and processes that have files open in that old mount
	OldClients []string // the guests and processes that may have volumes open with an earlier generation's user
}

// LackingAES256K names the members and monitors that keep a cluster from using the newer key type.
func (w World) LackingAES256K(l Layout) (names []string) {
	for _, m := range l.Members {
		if !m.Lost && !slices.Contains(w.Nodes[m.Name].Keys.Types, AES256K) {
			names = append(names, m.Name)
		}
	}

	// The monitors allow the type once all of them run a version that has it.
	if len(names) == 0 && (w.Report == nil || !slices.Contains(w.Report.KeyTypes, AES256K)) {
		names = append(names, "the running monitors")
	}

	return names
}

// keys plans a rotation. DESIGN.md explains the order of its phases.
func (p *planner) keys() {
	l := p.Layout

	switch {
	case l.NextKeys.AreStored():
		p.importKeys()
	case !l.Rotating:
		p.mounts() // of a member that was lost during a rotation, and has been added again
		if l.Ready && l.Keys.Type != AES256K && len(p.LackingAES256K(l)) == 0 {
			p.Advice = append(p.Advice, "Ceph now has a safer key type than this cluster uses; run `mica storage ceph rotate-keys`")
		}
	case !p.daemonKeys():
	case l.Keys.Type == AES256K && p.Report.TicketType != AES256K:
		p.onAny(UpgradeTickets, &Member{}, Disk{})
	default:
		mounted, released := p.mounts(), p.oldClients()
		if mounted && released && p.allInstalled() {
			p.onAny(RemoveOldKeys, &Member{}, Disk{})
		}
	}
}

func (p *planner) importKeys() {
	step := Step{Op: ImportKeys, On: p.Via, Generation: p.Layout.NextKeys.Generation}

	if p.Report != nil {
		// A monitor that misses the change of the monitors' own key cannot join the others again.
		if slices.Contains(slices.Collect(maps.Values(p.Report.Monitors)), false) {
			p.wait("the keys are rotated when all monitors are in the quorum")
			return
		}

		p.Steps = append(p.Steps, step)
		return
	}

	// The step may have succeeded just before a crash. Then no keyring has the administrator's key, so no member can read a report.
	for _, step.On = range slices.Sorted(maps.Keys(p.Nodes)) {
		p.Steps = append(p.Steps, step)
	}
}

// allInstalled reports whether every member that may return has said that it has the layout's keys.
func (p *planner) allInstalled() bool {
	all := true
	for _, m := range p.Layout.Members {
		if node := p.Nodes[m.Name]; !m.Lost && node.Keys.Generation != p.Layout.Keys.Generation {
			p.wait("waiting for %s to install the new keys", m.Name)
			all = false
		}
	}

	return all
}

// daemonKeys restarts one daemon at a time with a new key, and reports whether all daemons have one.
func (p *planner) daemonKeys() bool {
	due := p.daemonsWithOldKeys()

	// A daemon that is down because of an interrupted step cannot wait for Ceph to be healthy.
	for _, step := range due {
		if p.Nodes[step.On].Keys.Interrupted == step.Daemon {
			p.Steps = append(p.Steps, step)
			return false
		}
	}

	if installed := p.allInstalled(); !installed || len(due) == 0 {
		return installed
	}

	if why := p.whyNotRestart(due[0]); why != "" {
		p.wait("%s gets its new key when %s", due[0].Daemon, why)
	} else {
		p.Steps = append(p.Steps, due[0])
	}

	return false
}

// restartOrder is the order in which Ceph's manual upgrades the kinds of daemons. A gateway is a client.
var restartOrder = []string{"mon", "mgr", "osd", "mds", "client"}

func kindOf(entity string) string {
	kind, _, _ := strings.Cut(entity, ".")
	return kind
}

func (p *planner) daemonsWithOldKeys() (due []Step) {
	keys := p.Layout.Keys

	for _, m := range p.Layout.Members {
		for entity, generation := range p.Nodes[m.Name].Keys.Daemons {
			// Before AES256K, the monitors' key was only in their keyrings, and could not change while they kept their quorum.
			keepsKey := kindOf(entity) == "mon" && keys.Type != AES256K

			if generation != keys.Generation && !keepsKey && !m.Leaving {
				due = append(due, Step{Op: RotateKey, On: m.Name, Member: m.Name, Daemon: entity, Generation: keys.Generation})
			}
		}
	}

	slices.SortFunc(due, func(a, b Step) int {
		byKind := slices.Index(restartOrder, kindOf(a.Daemon)) - slices.Index(restartOrder, kindOf(b.Daemon))
		return cmp.Or(byKind, strings.Compare(a.Daemon, b.Daemon))
	})

	return due
}

// whyNotRestart returns the condition that a RotateKey waits for, or "".
func (p *planner) whyNotRestart(s Step) string {
	for _, m := range p.Layout.Members {
		if p.Hosts[m.Name].Draining && (m.Monitor || len(m.Disks) > 0) {
			return m.Name + " is uncordoned, because Ceph can spare only one host at a time"
		}
	}

	for _, osd := range p.Report.OSDs {
		if s.Daemon == fmt.Sprint("osd.", osd.ID) && !osd.Up {
			return "it is up; repair or remove its disk"
		}
	}

	switch {
	case len(p.Steps) > 0:
		return "the other changes are complete"
	case !p.Report.IsClean() || !p.Report.Survives(*p.Layout.Member(s.On)):
		return "all other monitors are up, and all data has three copies"
	}

	return ""
}

// mounts moves each mount of CephFS to the new user, and reports whether all have moved.
func (p *planner) mounts() bool {
	all := true

	for _, m := range p.Layout.Members {
		keys := p.Nodes[m.Name].Keys
		if !keys.OldMount || m.Lost {
			continue
		}
		all = false

		if len(keys.MountUsers) == 0 {
			p.onMember(Remount, &m, Disk{})
			continue
		}
		p.Advice = append(p.Advice, fmt.Sprintf("CephFS on %s keeps its old key while it is used by %s; run `mica host drain %[1]s`, and then uncordon it",
			m.Name, nameSome(keys.MountUsers)))
	}

	return all
}

// oldClients reports whether no process needs the previous user for volumes any more.
func (p *planner) oldClients() bool {
	none := true

	for _, m := range p.Layout.Members {
		if old := p.Nodes[m.Name].Keys.OldClients; len(old) > 0 && !m.Lost {
			none = false
			p.Advice = append(p.Advice, fmt.Sprintf("the old key for volumes stays valid while it is used on %s by %s; "+
				"migrate or stop each, or run `mica host drain %[1]s`", m.Name, nameSome(old)))
		}
	}

	return none
}

func nameSome(names []string) string {
	const most = 3
	if len(names) <= most {
		return strings.Join(names, ", ")
	}

	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}
