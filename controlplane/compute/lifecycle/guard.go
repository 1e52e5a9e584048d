package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A host's guardian is a watchdog process. When the host loses contact with the cluster and its lease expires, the
// guardian kills the guests and file servers that the host has marked. The cluster can then restart them on another
// host without running them twice. A release tells the host to remove a mark, for example before a planned shutdown of
// Mica.
//
// The cluster may rely on the guardian only while the mark exists. A release therefore clears Guarded before the host
// learns of it, and Guarded is set only after the host has reported the mark. Each change has a round number, which the
// host's reports repeat, so that outdated reports are ignored. See ADR 241.

// SupportsGuardRelease reports whether a host can mark and unmark guests while they run, as their model.Guard requests.
func SupportsGuardRelease(r store.Reader, h *model.Host) bool {
	return h != nil && r.Knows(schema.GuardRelease) && slices.Contains(h.Features, model.FeatureGuardRelease)
}

// Exit describes the planned exit of a process, after which a host's lease will not be renewed. The zero value means
// that no exit is planned.
type Exit struct {
	// Agent means that the host's agent is about to exit.
	Agent bool
	// Server is set if a server is about to exit and the cluster will then lose its quorum. It is the longest time
	// until that exit.
	Server time.Duration
}

// guardTarget is a guest or a file server that a guardian may have to kill.
type guardTarget struct {
	guard       model.Guard
	guarded     bool // the cluster relies on the guardian to kill it
	recoverable bool // it would be restarted on another host if its host failed
	// put stores a new Guard. It also clears Guarded if the round has changed.
	put func(*store.Tx, model.Guard) error
}

// guardTargetsOn returns the guests and file servers that a host may be running.
func guardTargetsOn(r store.Reader, h *model.Host) (all []guardTarget) {
	for b := range store.BootsByHost.All(r, h.ID) {
		i := store.Instances.Get(r, b.Instance)
		if i == nil || b.Phase >= model.PhaseEnded || b.Waits() {
			continue
		}

		all = append(all, guardTarget{b.Guard, b.Guarded, Recoverable(r, i, b), func(tx *store.Tx, g model.Guard) error {
			next := *b
			next.Guard, next.Guarded = g, b.Guarded && g.Round == b.Guard.Round
			return store.Boots.Put(tx, &next)
		}})
	}

	for _, f := range servedBy(r, h.ID) {
		guarded := f.Server.Host == h.ID && f.Server.Guarded
		all = append(all, guardTarget{f.Guard, guarded, GuardsFiles(r, f, h), func(tx *store.Tx, g model.Guard) error {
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

// nextGuard returns the Guard that the target should have now. The target is released if it is not recoverable, or
// during a planned exit.
func (s guardTarget) nextGuard(exit Exit, now time.Time) model.Guard {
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

// nextRound returns the next round number. It is based on the time, so that no number is reused after the cluster state
// was restored from a backup.
func nextRound(g model.Guard, now time.Time) int64 { return max(g.Round+1, now.UnixMilli()) }

// GuardsAreDue reports whether UpdateGuards would change anything.
func GuardsAreDue(r store.Reader, host string, exit Exit) bool {
	h := store.Hosts.Get(r, host)
	if !SupportsGuardRelease(r, h) {
		return false
	}

	now := r.Now()
	return slices.ContainsFunc(guardTargetsOn(r, h), func(s guardTarget) bool { return s.nextGuard(exit, now) != s.guard })
}

// UpdateGuards releases the guests and file servers of a host that need no guardian now, and has the host mark the
// others again. Call it only for a host that is connected. The guardian of a disconnected host may already have killed
// its guests, and a release would prevent their recovery.
func UpdateGuards(tx *store.Tx, host string, exit Exit) error {
	h := store.Hosts.Get(tx, host)
	if !SupportsGuardRelease(tx, h) {
		return nil
	}

	for _, s := range guardTargetsOn(tx, h) {
		if next := s.nextGuard(exit, tx.Now()); next != s.guard {
			if err := s.put(tx, next); err != nil {
				return err
			}
		}
	}
	return nil
}

// RequireGuardConfirmation stops relying on a host's guardian until the host reports its marks again. Call it after
// restoring the cluster state from a backup, which does not contain later releases.
func RequireGuardConfirmation(tx *store.Tx, h *model.Host) error {
	for _, s := range guardTargetsOn(tx, h) {
		if !s.guarded && s.guard.Round == 0 {
			continue
		}
		if err := s.put(tx, model.Guard{Round: nextRound(s.guard, tx.Now()), Released: s.guard.Released}); err != nil {
			return err
		}
	}
	return nil
}

// GuardCounts counts the guests and file servers on a host by what their guardian will do.
type GuardCounts struct {
	// Marked counts those that the guardian may kill when the host's lease expires. It includes those whose release the
	// host has not confirmed.
	Marked int
	// Recoverable counts those that would be restarted on another host, and so should normally be marked.
	Recoverable int
	// Needless counts those that are marked although they are not recoverable.
	Needless int
}

// GuardedOn returns the GuardCounts of a host.
func GuardedOn(r store.Reader, h *model.Host) (n GuardCounts) {
	for _, s := range guardTargetsOn(r, h) {
		marked := s.guarded || (s.guard.Released && !s.guard.Confirmed && SupportsGuardRelease(r, h))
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

// confirmGuard applies the round number in a host's report to a Guard. counts is true if the report may set Guarded: it
// is for the current round, and that round is not a release.
func confirmGuard(g model.Guard, round int64) (next model.Guard, counts bool) {
	if round != g.Round {
		return g, false
	}

	g.Confirmed = g.Round != 0
	return g, !g.Released
}

// ReportFileGuard records the round number in a host's report about a file server. counts is true if that report may
// set Guarded.
func ReportFileGuard(tx *store.Tx, host, volume string, round int64) (counts bool, err error) {
	v := store.Volumes.Get(tx, volume)
	if v == nil || v.Host != host || FileSystemOf(tx, v) == nil || !SupportsGuardRelease(tx, store.Hosts.Get(tx, host)) {
		return true, nil
	}

	f := FileSystemOf(tx, v)
	next := *f
	if next.Guard, counts = confirmGuard(f.Guard, round); next.Guard == f.Guard {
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
