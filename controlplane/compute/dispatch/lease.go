package dispatch

import (
	"context"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// A lease is a host's permission, for a limited time, to run the guests that would be restarted on another host if it
// failed. The leader renews the lease in reply to each heartbeat, and the host ends those guests when its lease
// expires. This is called fencing: it ensures that a guest has stopped on an unreachable host before it restarts
// elsewhere.
//
// The host counts the lease from when it sent the heartbeat. The leader counts from when it received the heartbeat,
// which is later, and waits an additional Margin. The leader grants a lease only after it has confirmed that it was
// still the leader after the heartbeat arrived. Any later leader was therefore elected after the lease began. It waits
// for a full lease from its own start, and so outlasts every lease that an earlier leader granted.

// Margin returns how long this server waits after a host's lease has expired before it considers the host's guests
// ended. The margin allows for a slower clock on the host, and gives the host time to end the guests.
func (s *Server) Margin() time.Duration { return max(s.Lease/2, time.Second) }

// confirmTimeout limits how long this server waits for the other servers to confirm that it is still the leader.
const confirmTimeout = 5 * time.Second

// confirmRetryDelay is the delay before a failed leadership check is repeated.
const confirmRetryDelay = 20 * time.Millisecond

// requestLease answers the heartbeat with the given number with a lease, as soon as leadership is confirmed. It does
// not block. All waiting sessions share one leadership check.
func (s *Server) requestLease(ses *session, number uint64) {
	if s.ConfirmLeadership == nil {
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.leaseRequests == nil {
		s.leaseRequests = map[*session]uint64{}
	}
	s.leaseRequests[ses] = number
	if !s.grantingLeases {
		s.grantingLeases = true
		go s.grantLeases()
	}
}

// grantLeases confirms leadership and grants leases until no session is waiting.
func (s *Server) grantLeases() {
	for {
		s.mu.Lock()
		waiting := s.leaseRequests
		s.leaseRequests, s.grantingLeases = nil, len(waiting) > 0
		s.mu.Unlock()
		if len(waiting) == 0 {
			return
		}

		ctx, cancel := context.WithTimeout(context.Background(), confirmTimeout)
		err := s.ConfirmLeadership(ctx)
		cancel()
		if err != nil {
			s.requeueLeaseRequests(waiting)
			continue
		}

		for ses, number := range waiting {
			select {
			case ses.outbox <- &agentpb.ToAgent{Kind: &agentpb.ToAgent_Lease{Lease: &agentpb.Lease{Number: number, TtlMs: s.Lease.Milliseconds()}}}:
			case <-ses.done:
			default: // the session's queue is full; the host will ask again
			}
		}
	}
}

// requeueLeaseRequests requeues the sessions whose leadership check failed, for example because the servers were busy.
// It does nothing if this server is no longer the leader, because the new leader grants the next lease.
func (s *Server) requeueLeaseRequests(waiting map[*session]uint64) {
	if s.Leader == nil {
		return
	}
	if here, _, _ := s.Leader(); !here {
		return
	}

	time.Sleep(confirmRetryDelay)
	s.mu.Lock()
	defer s.mu.Unlock()
	for ses, number := range waiting {
		select {
		case <-ses.done:
			continue
		default:
		}
		if s.leaseRequests == nil {
			s.leaseRequests = map[*session]uint64{}
		}
		s.leaseRequests[ses] = max(s.leaseRequests[ses], number)
	}
}

// startLeaseTracking records that this server has begun to track leases as the leader, and returns the current time.
func (s *Server) startLeaseTracking() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trackingSince = time.Now()
	return s.trackingSince
}

// stopLeaseTracking records that this server is no longer the leader, so that Fenced returns false for all hosts.
func (s *Server) stopLeaseTracking() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trackingSince = time.Time{}
}

// Fenced reports whether a host has certainly ended the guests that need a lease. That is true if the host has sent
// nothing for its lease plus the margin, and this server has been tracking leases as the leader for that whole time.
func (s *Server) Fenced(host string) bool {
	// A database that was restored from a backup may not know that the host's guests were exempted from the lease.
	if mayHaveForgottenRelease(s.DB.Stale(), host) {
		return false
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.trackingSince.IsZero() {
		return false
	}

	since := s.trackingSince
	if last := s.lastSeen[host]; last.After(since) {
		since = last
	}
	return time.Since(since) >= s.Lease+s.Margin()
}
