package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The state may count on a guardian only while the host has the guest marked. A release therefore clears Guarded before the
// host hears of it, and Guarded is set only by a report that follows the mark. See ADR 241.

// FollowsGuards reports whether a host marks and unmarks running guests as their Guard says.
func FollowsGuards(r store.Reader, h *model.Host) bool {
	return h != nil && r.Knows(schema.GuardRelease) && slices.Contains(h.Features, model.FeatureGuardRelease)
}

// Exit says that a process is about to exit on purpose, so that a host will get no lease. The zero value is no exit.
type Exit struct {
	Agent bool
	// Server is how long a server whose exit ends the quorum may still take.
	Server time.Duration
}

// subject is a guest or a file server, as far as its guardian is concerned.
type subject struct {
	guard       model.Guard
	guarded     bool // the state counts on the guardian
	recoverable bool
	// put stores a new Guard. It also clears Guarded if the round has changed.
	put func(*store.Tx, model.Guard) error
}

// subjectsOn returns the guests and file servers that a host may be running.
func subjectsOn(r store.Reader, h *model.Host) (all []subject) {
	for b := range store.BootsByHost.All(r, h.ID) {
		i := store.Instances.Get(r, b.Instance)
		if i == nil || b.Phase >= model.PhaseEnded || b.Waits() {
			continue
		}

		all = append(all, subject{b.Guard, b.Guarded, Recoverable(r, i, b), func(tx *store.Tx, g model.Guard) error {
			next := *b
			next.Guard, next.Guarded = g, b.Guarded && g.Round == b.Guard.Round
			return store.Boots.Put(tx, &next)
		}})
	}

	for _, f := range servedBy(r, h.ID) {
		guarded := f.Server.Host == h.ID && f.Server.Guarded
		all = append(all, subject{f.Guard, guarded, GuardsFiles(r, f, h), func(tx *store.Tx, g model.Guard) error {
			next := *f
			next.Guard, next.Server.Guarded = g, f.Server.Guarded && g.Round == f.Guard.Round
			return store.FileSystems.Put(tx, &next)
		}})
	}
	return all
}

// servedBy returns the file systems that a host is told to serve.
func servedBy(r store.Reader, host string) (all []*model.FileSystem) {
	for f := range store.FileSystems.List(r) {
		if v := store.Volumes.Get(r, f.Volume); v != nil && v.Host == host && ServesFiles(f, v) {
			all = append(all, f)
		}
	}
	return all
}

// nextGuard returns the Guard that a subject should have now.
func (s subject) nextGuard(exit Exit, now time.Time) model.Guard {
	g := s.guard
	mayBeMarked := s.guarded || s.recoverable || g.Round != 0
	release := !s.recoverable || exit != Exit{} || now.Before(g.Until)

	if !mayBeMarked {
		return g
	}
	if release != g.Released {
		g = model.Guard{Round: nextRound(g, now), Released: release}
	}
	if exit.Server > 0 {
		g.Until = now.Add(exit.Server)
	}
	return g
}

// nextRound is based on the time, because a restored state has forgotten later rounds.
func nextRound(g model.Guard, now time.Time) int64 { return max(g.Round+1, now.UnixMilli()) }

// GuardsAreDue reports whether UpdateGuards would change anything.
func GuardsAreDue(r store.Reader, host string, exit Exit) bool {
	h := store.Hosts.Get(r, host)
	if !FollowsGuards(r, h) {
		return false
	}

	now := r.Now()
	return slices.ContainsFunc(subjectsOn(r, h), func(s subject) bool { return s.nextGuard(exit, now) != s.guard })
}

// UpdateGuards releases a host's guests and file servers that need no guardian now, and ends the release of the others.
// Call it only for a host that is connected. The guardian of a silent host has ended its guests, and a release would forget that.
func UpdateGuards(tx *store.Tx, host string, exit Exit) error {
	h := store.Hosts.Get(tx, host)
	if !FollowsGuards(tx, h) {
		return nil
	}

	for _, s := range subjectsOn(tx, h) {
		if next := s.nextGuard(exit, tx.Now()); next != s.guard {
			if err := s.put(tx, next); err != nil {
				return err
			}
		}
	}
	return nil
}

// DoubtGuards stops counting on a host's guardian until the host reports its marks again. A restored state needs that,
// because it does not know of later releases.
func DoubtGuards(tx *store.Tx, h *model.Host) error {
	for _, s := range subjectsOn(tx, h) {
		if !s.guarded && s.guard.Round == 0 {
			continue
		}
		if err := s.put(tx, model.Guard{Round: nextRound(s.guard, tx.Now()), Released: s.guard.Released}); err != nil {
			return err
		}
	}
	return nil
}

// Guarded counts the guests and file servers on a host by what their guardian will do.
type Guarded struct {
	// Marked are ended when the host's lease expires, as far as the state knows. That includes those whose release the
	// host has not confirmed.
	Marked int
	// Recoverable are those that should be marked while all machines run.
	Recoverable int
	// Needless are marked although they are not recoverable.
	Needless int
}

// GuardedOn returns the counts of one host.
func GuardedOn(r store.Reader, h *model.Host) (n Guarded) {
	for _, s := range subjectsOn(r, h) {
		marked := s.guarded || (s.guard.Released && !s.guard.Confirmed && FollowsGuards(r, h))
		if marked {
			n.Marked++
		}

		if s.recoverable {
			n.Recoverable++
		} else if marked {
			n.Needless++
		}
	}
	return n
}

// confirm returns a Guard after a host's report of a round, and whether that report may set Guarded.
func confirm(g model.Guard, round int64) (next model.Guard, counts bool) {
	if round != g.Round {
		return g, false
	}

	g.Confirmed = g.Round != 0
	return g, !g.Released
}

// ReportFileGuard records the round in a file server's status. It reports whether the status may set Guarded.
func ReportFileGuard(tx *store.Tx, host, volume string, round int64) (counts bool, err error) {
	v := store.Volumes.Get(tx, volume)
	if v == nil || v.Host != host || FileSystemOf(tx, v) == nil || !FollowsGuards(tx, store.Hosts.Get(tx, host)) {
		return true, nil
	}

	f := FileSystemOf(tx, v)
	next := *f
	if next.Guard, counts = confirm(f.Guard, round); next.Guard == f.Guard {
		return counts, nil
	}
	return counts, store.FileSystems.Put(tx, &next)
}

// MayServeUnguarded reports whether a host may be running a file system's server without a mark. Such a server survives
// the end of the host's lease, even on shared storage.
func MayServeUnguarded(r store.Reader, id, host string) bool {
	f := store.FileSystems.Get(r, id)
	return f != nil && f.Guard.Round != 0 && f.Server.Host == host && !f.Server.Guarded
}
