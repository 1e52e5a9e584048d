package lifecycle

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// If a guest ends although its instance should be running, the instance is restarted. A boot is one run of a guest. The
// transaction that records the end of a boot also creates the next boot, so the instance keeps its host, its capacity
// and its addresses. The new boot waits in a queue before it is sent to the host, so that a rebooted host does not
// start all its guests at once. See DESIGN.md.

const (
	// stableRunTime is how long a guest must run before its count of consecutive crashes is reset.
	stableRunTime = 10 * time.Minute
	// maxConsecutiveCrashes is the maximum number of restarts after consecutive crashes.
	maxConsecutiveCrashes = 10
	// maxStartsWithoutFile is how many restarts are tried while a volume's file is missing from a local disk. Retrying
	// helps if the host mounts that disk late.
	maxStartsWithoutFile = 3
	// firstPause is the delay between the first crash and the restart. It doubles with each crash, up to longestPause.
	firstPause = 5 * time.Second
	// longestPause is the longest delay between a crash and the restart.
	longestPause = 10 * time.Minute
	// hostReportWindow is how long restarts wait after a host's reboot, so that the host can report all its guests.
	// Instances that may be routers for other instances do not wait, and so start first.
	hostReportWindow = 2 * time.Second
	// maxStartingTime is the longest that a boot counts toward its host's limit on concurrent starts without reaching a
	// new phase. It keeps a stuck boot, or a guest that never uses DHCP, from blocking the queue.
	maxStartingTime = time.Minute
	// bootedStep is the name of the event after which a boot no longer counts as starting. A DHCP request shows that
	// the guest's operating system is up.
	bootedStep = "dhcp-answered"
)

// planRestart decides whether and when an instance is restarted after its current boot has ended. b is the ended boot,
// and before is the same boot's row from before it ended.
func planRestart(tx *store.Tx, i *model.Instance, before, b *model.Boot) (next model.Restart, ok bool) {
	now := tx.Now()
	switch {
	case i.Effective() != model.WantRunning, devicesTakenByOther(tx, b):
		return next, false
	case b.Cause != model.EndMoved && b.Cause != model.EndFenced && ReplacingRoot(tx, i.ID) != nil:
		return model.Restart{Why: "its root volume is being replaced", After: now}, true
	case b.Cause == model.EndHost:
		next = model.Restart{Why: "its host was restarted", ByHost: true, After: now}
		if !mayBeRouter(tx, i) {
			next.After = now.Add(hostReportWindow)
		}
		return next, true
	case b.Cause == model.EndCrashed && i.AutoRecovery != "disabled":
		next.Why = "its guest exited unexpectedly"
		if killedForMemory(b) {
			next.Why = "its host ran out of memory"
		}
	case b.Cause == model.EndFailed && b.Restart.Why != "":
		next.Why, next.ByHost = b.Restart.Why, b.Restart.ByHost
	default:
		return next, false
	}

	next.Count = before.Restart.Count + 1
	if before.Phase == model.PhaseRunning && now.Sub(before.LastChange) >= stableRunTime {
		next.Count = 1
	}
	if h := store.Hosts.Get(tx, b.Host); next.Count > maxStartsWithoutFile && h != nil && h.Storage == "" && lacksFile(tx, i.ID) {
		return next, false
	}

	next.After = now.Add(backoff.Between(firstPause, longestPause).After(next.Count))
	// Until all servers are upgraded, the count of crashes cannot be stored.
	return next, next.Count <= maxConsecutiveCrashes && tx.Knows(schema.BootRetries)
}

// lacksFile reports whether a host cannot find the file of one of an instance's volumes.
func lacksFile(r store.Reader, instance string) bool {
	return slices.ContainsFunc(volumesOf(r, instance), func(v *model.Volume) bool { return v.Missing })
}

// createRestartBoot creates an instance's next boot on the host where the previous boot ended. The new boot takes over
// the previous boot's resources, so it needs no free capacity on the host.
func createRestartBoot(tx *store.Tx, id string, old *model.Boot, r model.Restart) error {
	next := *store.Instances.Get(tx, id)
	next.Epoch = next.NextEpoch()
	if killedForMemory(old) { // the restart can wait for a long time
		next.Reason = model.ReasonFor(old.Reason.Code, old.Reason.Message)
	}
	if err := store.Instances.Put(tx, &next); err != nil {
		return err
	}

	assignment := scheduler.Assignment{Host: old.Host, Partition: old.Partition, Reservation: old.Reservation, Why: "restarted on the same host: " + r.Why}
	b := newBoot(tx, &next, next.Epoch, Size{old.VCPUs, old.MemoryMiB, old.Network}, assignment)
	b.Dedicated, b.Group, b.Restart = old.Dedicated, old.Group, r
	b.Pinning = pinningForRestart(tx, &next, old)
	if old.Cause == model.EndFailed || killedForMemory(old) || lacksFile(tx, id) {
		// The instance is listed as running while it waits for the next attempt, so mark it as impaired, which shows
		// its user why the guest is not running.
		b.Impaired, b.ImpairedSince = old.Reason.Message, tx.Now()
	}
	if r.Count > 1 {
		b.Placement += fmt.Sprintf(", %d times in a row (%d at most)", r.Count, maxConsecutiveCrashes)
	}

	if err := inheritDevices(tx, old, b); err != nil {
		return err
	}
	if err := firstError(store.Boots.Put(tx, b), bringVolumes(tx, id, b.Host)); err != nil {
		return err
	}
	return deleteOldBoots(tx, &next)
}

// earliestStart returns the time at which a queued boot may start. Zero means that it must wait for other boots or for
// its host.
func earliestStart(r store.Reader, i *model.Instance, b *model.Boot, now time.Time) time.Time {
	if b.AwaitsRoom && awaitsSpotInterruption(r, b) {
		return time.Time{}
	}
	if inRestartBackoff(b, now) {
		return b.Restart.After
	}
	h := store.Hosts.Get(r, b.Host)
	orders := startOrders{r: r, now: now}
	if h == nil || !h.Up || h.Shutdown != "" || awaitsMemory(r, h) || orders.holds(i, b) {
		return time.Time{}
	}

	// Count the boots that are starting or are ahead in the queue. A host starts one guest per CPU at a time.
	mine, ahead := queuePositionOf(r, i), 0
	for o := range store.BootsByHost.All(r, b.Host) {
		other := store.Instances.Get(r, o.Instance)
		if o.ID == b.ID || other == nil || o.Phase >= model.PhaseEnded || other.Epoch != o.Epoch {
			continue
		}
		waits := o.Waits() && !o.AwaitsRoom && other.Effective() == model.WantRunning && !inRestartBackoff(o, now) &&
			!orders.holds(other, o) // it may be waiting for this boot
		if !waits && !isStarting(o, now) {
			continue
		}

		theirs := queuePositionOf(r, other)
		if theirs.isRouter && !mine.isRouter {
			return time.Time{} // routers go first, because other guests depend on them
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

// inRestartBackoff reports whether a boot's restart delay is still in effect. A boot with a creation time in the future
// was created by a server whose clock was ahead, so its delay is ignored.
func inRestartBackoff(b *model.Boot, now time.Time) bool {
	return now.Before(b.Restart.After) && !now.Before(b.Created)
}

// isStarting reports whether a boot's guest is starting, and so counts toward its host's limit on concurrent starts.
func isStarting(b *model.Boot, now time.Time) bool {
	if b.Waits() || b.Incoming() || b.Phase > model.PhaseRunning {
		return false
	}
	since := now.Sub(b.LastChange)
	return since >= 0 && since < maxStartingTime && !slices.ContainsFunc(b.Steps, func(s model.BootEvent) bool { return s.Name == bootedStep })
}

// queuePosition is an instance's position in a host's restart queue.
type queuePosition struct {
	isRouter bool
	launched time.Time
	id       string
}

func queuePositionOf(r store.Reader, i *model.Instance) queuePosition {
	return queuePosition{mayBeRouter(r, i), i.LaunchTime, i.ID}
}

// before reports whether q starts earlier than o. Routers come first, and then the instances that were launched
// earlier.
func (q queuePosition) before(o queuePosition) bool {
	if q.isRouter != o.isRouter {
		return q.isRouter
	}
	return cmp.Or(q.launched.Compare(o.launched), cmp.Compare(q.id, o.id)) < 0
}

// mayBeRouter reports whether an instance may be a router or do NAT for other instances. Such an instance needs an
// interface whose source/destination check is disabled, because that check drops packets that are not from or to the
// interface's own addresses.
func mayBeRouter(r store.Reader, i *model.Instance) bool {
	return slices.ContainsFunc(i.Interfaces, func(id string) bool {
		eni := store.Interfaces.Get(r, id)
		return eni != nil && !eni.SourceDestCheck
	})
}

// dequeueBoot takes a boot out of the restart queue, so that it is sent to its host.
func dequeueBoot(tx *store.Tx, b *model.Boot) error {
	next := *b
	next.Restart.Begun, next.LastChange = tx.Now(), tx.Now()
	next.Steps = append(slices.Clone(b.Steps), model.BootEvent{Name: "its-turn", At: tx.Now(), Detail: fmt.Sprintf("after %v", tx.Now().Sub(b.Created).Round(time.Millisecond))})
	return store.Boots.Put(tx, &next)
}

// lateReason returns the message that users see for an instance whose restart is overdue.
func lateReason(b *model.Boot) string {
	return fmt.Sprintf("Server.InternalError: host %s has not restarted the instance yet; it will do so as soon as possible", b.Host)
}
