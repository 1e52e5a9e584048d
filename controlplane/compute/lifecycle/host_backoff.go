package lifecycle

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// A host on which launches fail remains the emptiest host, and would therefore receive every launch. After
// failureThreshold consecutive failures, the host is skipped for a period that grows with each further failure. It then
// receives one launch at a time until a guest runs there.
//
// A failure counts only if it is the host's own fault: the host reported that its disk is full, or the same launch
// later succeeded on another host. Otherwise one unbootable image would exclude every host.
const (
	failureThreshold = 2                // consecutive failed launches
	minHostBackoff   = time.Minute      // how long the host is skipped at first
	maxHostBackoff   = 30 * time.Minute // the longest that it is skipped
)

// codeDiskFull is the reason code that a host reports when its disk has no space for a new guest.
const codeDiskFull = "Server.InsufficientVolumeCapacity"

// codeNoImage is the reason code that a host reports when it cannot download an image, because no control plane server
// has the file.
const codeNoImage = "Client.InvalidSnapshot.NotFound"

// recordLaunchFailure counts a failed launch against a host.
func recordLaunchFailure(tx *store.Tx, host string, why model.Reason) error {
	h := store.Hosts.Get(tx, host)
	if h == nil {
		return nil
	}

	next := *h
	next.Failing = model.Failing{Launches: h.Failing.Launches + 1, Why: why}
	if more := next.Failing.Launches - failureThreshold; more >= 0 {
		pause := backoff.Between(minHostBackoff, maxHostBackoff).After(more + 1)
		next.Failing.Until = tx.Now().Add(pause)
	}
	return store.Hosts.Put(tx, &next)
}

// clearLaunchFailures clears a host's record of failed launches.
func clearLaunchFailures(tx *store.Tx, host string) error {
	h := store.Hosts.Get(tx, host)
	if h == nil || h.Failing == (model.Failing{}) {
		return nil
	}
	next := *h
	next.Failing = model.Failing{}
	return store.Hosts.Put(tx, &next)
}

// recordLaunchOutcome updates the hosts' counts of failed launches after the guest b has started to run or has failed.
// If it runs, its earlier attempts count against the hosts on which they failed, and its own host's count is cleared.
func recordLaunchOutcome(tx *store.Tx, b *model.Boot) error {
	if b.Phase >= model.PhaseEnded {
		if b.Cause == model.EndFailed && b.Reason.Code == codeDiskFull {
			return recordLaunchFailure(tx, b.Host, b.Reason)
		}
		return nil
	}

	for _, a := range b.Attempts {
		if a.Reason.Code == codeDiskFull || a.Reason.Code == codeNoImage {
			continue // a full disk was already counted, and a missing image is not the host's fault
		}
		if err := recordLaunchFailure(tx, a.Host, a.Reason); err != nil {
			return err
		}
	}
	return clearLaunchFailures(tx, b.Host)
}

// recordTrialLaunch notes that the start of the guest b is the one launch that a host with repeated failures may try at
// a time. It does nothing if b's host is healthy.
func recordTrialLaunch(tx *store.Tx, b *model.Boot) error {
	h := store.Hosts.Get(tx, b.Host)
	if h == nil || h.Failing.Launches < failureThreshold {
		return nil
	}
	next := *h
	next.Failing.Trial = b.ID
	return store.Hosts.Put(tx, &next)
}

// RetryDue reports whether a failing host's backoff has expired, so that Retry should be called.
func RetryDue(h *model.Host, now time.Time) bool {
	return !h.Failing.Until.IsZero() && !now.Before(h.Failing.Until)
}

// AllowTrialLaunch allows a trial launch on a failing host whose backoff has expired.
func AllowTrialLaunch(tx *store.Tx, id string) error {
	h := store.Hosts.Get(tx, id)
	if h == nil || !RetryDue(h, tx.Now()) {
		return nil
	}
	next := *h
	next.Failing.Until, next.Failing.Trial = time.Time{}, ""
	return store.Hosts.Put(tx, &next)
}

// WhySkipped returns a message that explains why the scheduler skips a host that is up and not cordoned, or "".
func WhySkipped(h *model.Host) string {
	switch {
	case h.Unready != "":
		return "the host cannot start guests: " + h.Unready
	case hasUnapprovedLocation(h):
		return PendingApproval(h)
	case h.MemoryPressure != "":
		return "the host is under memory pressure and gets no new guests: " + h.MemoryPressure
	case h.Failing.Launches < failureThreshold:
		return ""
	}

	until := "now being retried with one launch at a time"
	if !h.Failing.Until.IsZero() {
		until = "skipped until " + h.Failing.Until.Format(time.RFC3339) + ", or until it is uncordoned"
	}
	return fmt.Sprintf("%d consecutive launches failed; the host is %s. Last error: %s", h.Failing.Launches, until, h.Failing.Why.Message)
}

// launchHealthOf returns whether the scheduler may place guests on a host freely, one at a time, or not at all,
// according to its failed launches.
func launchHealthOf(r store.Reader, h *model.Host) scheduler.LaunchHealth {
	switch {
	case h.Failing.Launches < failureThreshold:
		return scheduler.Healthy
	case !h.Failing.Until.IsZero():
		return scheduler.Failing
	}
	if b := store.Boots.Get(r, h.Failing.Trial); b != nil && b.Phase < model.PhaseRunning {
		return scheduler.Failing // a trial launch is in progress
	}
	return scheduler.OnTrial
}
