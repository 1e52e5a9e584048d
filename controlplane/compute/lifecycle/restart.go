package lifecycle

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// What ran runs again. A guest that ended though its instance is to run is given the
// instance's next boot at once, in the transaction that writes the end: so it keeps its host,
// the room there and its addresses. The boot is sent to the host when its turn comes. See
// DESIGN.md.

const (
	// steady is how long a guest must have run for a crash to count as the first.
	steady = 10 * time.Minute
	// crashesInRow is how often a guest that is not steady is started again.
	crashesInRow = 10
	// startsWithoutFile is how often a start is tried while a local disk lacks a volume's file, in case the disk is mounted late.
	startsWithoutFile = 3
	// firstPause is between the first crash and the next start; it doubles up to longestPause.
	firstPause   = 5 * time.Second
	longestPause = 10 * time.Minute
	// gathering is how long a host that was restarted may take to tell of all its guests,
	// so that those that go first are known.
	gathering = 2 * time.Second
	// bootingFor is how long a boot counts as a load that does not get further, or whose guest
	// does not ask for an address.
	bootingFor = time.Minute
	// bootedStep is the moment of a boot's timeline after which it is no great load any more.
	bootedStep = "dhcp-answered"
)

// again says how an instance goes on after its present boot ended as b, or that it does not.
// before is that boot as it was until then.
func again(tx *store.Tx, i *model.Instance, before, b *model.Boot) (next model.Restart, ok bool) {
	now := tx.Now()
	switch {
	case i.Effective() != model.WantRunning, lostDevices(tx, b):
		return next, false
	case b.Cause != model.EndMoved && b.Cause != model.EndFenced && ReplacingRoot(tx, i.ID) != nil:
		return model.Restart{Why: "its root volume is being replaced", After: now}, true
	case b.Cause == model.EndHost:
		next = model.Restart{Why: "its host was restarted", ByHost: true, After: now}
		if !routes(tx, i) {
			next.After = now.Add(gathering)
		}
		return next, true
	case b.Cause == model.EndCrashed && i.AutoRecovery != "disabled":
		next.Why = "its guest exited unexpectedly"
	case b.Cause == model.EndFailed && b.Restart.Why != "":
		next.Why, next.ByHost = b.Restart.Why, b.Restart.ByHost
	default:
		return next, false
	}
	if next.Count = before.Restart.Count + 1; before.Phase == model.PhaseRunning && now.Sub(before.LastChange) >= steady {
		next.Count = 1
	}
	if h := store.Hosts.Get(tx, b.Host); next.Count > startsWithoutFile && h != nil && h.Storage == "" && lacksFile(tx, i.ID) {
		return next, false
	}
	next.After = now.Add(min(firstPause<<(next.Count-1), longestPause))
	return next, next.Count <= crashesInRow && tx.Knows(2) // who cannot count does not begin
}

func lacksFile(r store.Reader, instance string) bool {
	return slices.ContainsFunc(volumesOf(r, instance), func(v *model.Volume) bool { return v.Missing })
}

// restart begins an instance's next boot where the last one ended. It takes over what that one
// held: there is room for it whatever became of the host meanwhile.
func restart(tx *store.Tx, id string, old *model.Boot, r model.Restart) error {
	next := *store.Instances.Get(tx, id)
	next.Epoch = next.NextEpoch()
	if err := store.Instances.Put(tx, &next); err != nil {
		return err
	}
	assignment := scheduler.Assignment{Host: old.Host, Partition: old.Partition, Reservation: old.Reservation, Why: "restarted on the same host: " + r.Why}
	b := newBoot(tx, &next, next.Epoch, Size{old.VCPUs, old.MemoryMiB, old.Network}, assignment)
	b.Dedicated, b.Group, b.Restart = old.Dedicated, old.Group, r
	b.Pinning = pinAgain(tx, &next, old)
	if old.Cause == model.EndFailed || lacksFile(tx, id) {
		// The instance is listed as running while it waits for the next attempt, so its status check must say why it does not.
		b.Impaired, b.ImpairedSince = old.Reason.Message, tx.Now()
	}
	if r.Count > 1 {
		b.Placement += fmt.Sprintf(", %d times in a row (%d at most)", r.Count, crashesInRow)
	}
	if err := inheritDevices(tx, old, b); err != nil {
		return err
	}
	if err := errorsOf(store.Boots.Put(tx, b), bringVolumes(tx, id, b.Host)); err != nil {
		return err
	}
	return forgetBoots(tx, &next)
}

// turn says when a boot that waits may begin; zero: when others have.
func turn(r store.Reader, i *model.Instance, b *model.Boot, now time.Time) time.Time {
	if b.AwaitsRoom && roomHeld(r, b) {
		return time.Time{}
	}
	if paused(b, now) {
		return b.Restart.After
	}
	h := store.Hosts.Get(r, b.Host)
	if h == nil || !h.Up {
		return time.Time{}
	}
	mine, ahead := place(r, i), 0
	for o := range store.Boots.By(r, "host", b.Host) {
		other := store.Instances.Get(r, o.Instance)
		if o.ID == b.ID || other == nil || o.Phase >= model.PhaseEnded || other.Epoch != o.Epoch {
			continue
		}
		waits := o.Waits() && !o.AwaitsRoom && other.Effective() == model.WantRunning && !paused(o, now)
		if !waits && !boots(o, now) {
			continue
		}
		theirs := place(r, other)
		if theirs.routes && !mine.routes {
			return time.Time{} // others need it to reach anything
		}
		if !waits || theirs.before(mine) {
			ahead++
		}
	}
	if ahead >= max(h.VCPUs, 1) {
		return time.Time{}
	}
	return now
}

// paused reports whether a boot is not to begin yet. One that was made in the future was made
// by a server whose clock was ahead: nobody waits for that.
func paused(b *model.Boot, now time.Time) bool {
	return now.Before(b.Restart.After) && !now.Before(b.Created)
}

// boots reports whether a boot is a load for its host now, as its guest starts.
func boots(b *model.Boot, now time.Time) bool {
	if b.Waits() || b.Incoming() || b.Phase > model.PhaseRunning {
		return false
	}
	since := now.Sub(b.LastChange)
	return since >= 0 && since < bootingFor && !slices.ContainsFunc(b.Steps, func(s model.BootEvent) bool { return s.Name == bootedStep })
}

// queued is an instance's place among those that are started again on a host.
type queued struct {
	routes   bool
	launched time.Time
	id       string
}

func place(r store.Reader, i *model.Instance) queued { return queued{routes(r, i), i.LaunchTime, i.ID} }

func (q queued) before(o queued) bool {
	if q.routes != o.routes {
		return q.routes
	}
	return cmp.Or(q.launched.Compare(o.launched), cmp.Compare(q.id, o.id)) < 0
}

// routes reports whether others may reach something through an instance: a router or a NAT
// instance has an interface whose packets are not checked for its own addresses.
func routes(r store.Reader, i *model.Instance) bool {
	return slices.ContainsFunc(i.Interfaces, func(id string) bool {
		eni := store.Interfaces.Get(r, id)
		return eni != nil && !eni.SourceDestCheck
	})
}

// begun lets a boot that waited be sent to its host.
func begun(tx *store.Tx, b *model.Boot) error {
	next := *b
	next.Restart.Begun, next.LastChange = tx.Now(), tx.Now()
	next.Steps = append(slices.Clone(b.Steps), model.BootEvent{Name: "its-turn", At: tx.Now(), Detail: fmt.Sprintf("after %v", tx.Now().Sub(b.Created).Round(time.Millisecond))})
	return store.Boots.Put(tx, &next)
}

// late is what users read about an instance that is not back.
func late(b *model.Boot) string {
	return fmt.Sprintf("Server.InternalError: host %s has not restarted the instance yet; it will do so as soon as possible", b.Host)
}
