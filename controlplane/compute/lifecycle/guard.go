package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Each host has a lease, a time-limited permission to run guests, which it renews while it is in contact with the
// cluster. If the lease expires, a watchdog process on the host, the guardian, kills the guests and file servers that
// the host has marked for that purpose. The cluster can then restart them on another host without running them twice. A
// release tells the host to remove such a mark, for example before a planned shutdown of Mica.
//
// The Guard of a guest or file server stores whether it should be marked. Its Guarded field says that the cluster
// relies on the mark, which is safe only while the mark exists. A release therefore clears Guarded before the host
// learns of it, and Guarded is set only after the host has reported the mark. Each change of a Guard has a round
// number, which the host's reports repeat, so that outdated reports are ignored. See ADR 241.

// SupportsGuardRelease reports whether a host can be told to add or remove the guardian's mark on a guest that is
// already running.
func SupportsGuardRelease(r store.Reader, h *model.Host) bool {
	return h != nil && r.Knows(schema.GuardRelease) && slices.Contains(h.Features, model.FeatureGuardRelease)
}

// Exit describes the planned exit of one of Mica's processes, after which a host's lease will not be renewed. The
// guardian must not kill guests because of such an exit. The zero value means that no exit is planned.
type Exit struct {
	// Agent means that the host's agent is about to exit.
	Agent bool
	// Server is nonzero if a control plane server is about to exit, leaving too few servers to renew leases. It is the
	// longest time until that exit.
	Server time.Duration
}

// guardTarget is a guest or a file server that a guardian may have to kill.
type guardTarget struct {
	guard       model.Guard // whether the host is told to mark it, and the round number of that request
	guarded     bool        // the cluster relies on the guardian to kill it
	recoverable bool        // it would be restarted on another host if its host failed
	// put stores a new Guard in the target's row. If the round number has changed, it also clears Guarded, because the
	// host has not confirmed the new round yet.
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

	for _, f := range fileSystemsServedBy(r, h.ID) {
		guarded := f.Server.Host == h.ID && f.Server.Guarded
		all = append(all, guardTarget{f.Guard, guarded, NeedsFileGuard(r, f, h), func(tx *store.Tx, g model.Guard) error {
			next := *f
			next.Guard, next.Server.Guarded = g, f.Server.Guarded && g.Round == f.Guard.Round
			return store.FileSystems.Put(tx, &next)
		}})
	}
	return all
}

// fileSystemsServedBy returns the file systems that a host is told to serve.
func fileSystemsServedBy(r store.Reader, host string) (all []*model.FileSystem) {
	for f := range store.FileSystems.List(r) {
		if v := store.Volumes.Get(r, f.Volume); v != nil && v.Host == host && ShouldServeFiles(f, v) {
			all = append(all, f)
		}
	}
	return all
}

// nextGuard returns the Guard that the target should have now. The target is released, so that the guardian does not
// kill it, if no other host would restart it or if a planned exit is under way.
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

// nextRound returns the round number for the next change of a Guard. It is based on the time, so that no number is
// reused after the cluster's database was restored from a backup.
func nextRound(g model.Guard, now time.Time) int64 { return max(g.Round+1, now.UnixMilli()) }

// GuardsNeedUpdate reports whether UpdateGuards would change anything.
func GuardsNeedUpdate(r store.Reader, host string, exit Exit) bool {
	h := store.Hosts.Get(r, host)
	if !SupportsGuardRelease(r, h) {
		return false
	}

	now := r.Now()
	return slices.ContainsFunc(guardTargetsOn(r, h), func(s guardTarget) bool { return s.nextGuard(exit, now) != s.guard })
}

// UpdateGuards decides for each guest and file server of a host whether the guardian should kill it if the host loses
// contact, and stores the changes. Call it only for a host that is connected. The guardian of a disconnected host may
// already have killed its guests, and the cluster would not restart a guest elsewhere once it no longer relies on the
// guardian for that guest.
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

// RequireGuardConfirmation stops relying on a host's guardian until the host reports again which guests the guardian
// would kill. Call it after restoring the cluster's database from a backup, because the host may have exempted guests
// since the backup was made.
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
	// Marked counts the guests and file servers that the guardian may kill if the host loses contact. It includes those
	// that the host was told to exempt, until the host confirms that it has.
	Marked int
	// Recoverable counts the guests and file servers that would be restarted on another host, and that the guardian
	// should therefore normally kill.
	Recoverable int
	// Needless counts the guests and file servers that the guardian may kill although no other host would restart them.
	Needless int
}

// GuardCountsOf counts a host's guests and file servers by what its guardian will do with them.
func GuardCountsOf(r store.Reader, h *model.Host) (n GuardCounts) {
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

// confirmGuard marks a Guard as confirmed if round, the number in a host's report, shows that the host has seen the
// Guard's latest change. counts is true if the report may make the cluster rely on the guardian: the report is up to
// date, and the host was not told to exempt the guest or file server.
func confirmGuard(g model.Guard, round int64) (next model.Guard, counts bool) {
	if round != g.Round {
		return g, false
	}

	g.Confirmed = g.Round != 0
	return g, !g.Released
}

// ReportFileGuard records which change of a file server's Guard its host has seen. round is the number of that change.
// counts is true if the host's report may make the cluster rely on the guardian to kill the server.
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

// MayServeUnguarded reports whether a host may be running the server of the file system id although the guardian would
// not kill it. Such a server keeps running when the host loses contact, so no other host may take over, even on shared
// storage.
func MayServeUnguarded(r store.Reader, id, host string) bool {
	f := store.FileSystems.Get(r, id)
	return f != nil && f.Guard.Round != 0 && f.Server.Host == host && !f.Server.Guarded
}
