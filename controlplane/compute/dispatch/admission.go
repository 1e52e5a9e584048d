package dispatch

import (
	"context"
	"errors"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// leaderWait is how long an agent waits for a leader to be elected before it is told that there is no leader.
const leaderWait = 2 * time.Second

// authenticateHost checks that a caller is the host that it claims to be. A caller without a certificate runs on this
// machine, and is trusted.
func (s *Server) authenticateHost(ctx context.Context, host string) error {
	if s.HostOf == nil {
		return nil
	}
	if proven, ok := s.HostOf(ctx); ok && proven != host {
		return status.Errorf(codes.PermissionDenied, "the certificate belongs to host %s, not %s", proven, host)
	}
	return nil
}

// registerOrRedirect registers a host, or returns a redirect to another server. A successful registration proves that
// this server is the leader, because the database confirms the leadership even for a transaction that writes nothing.
func (s *Server) registerOrRedirect(ctx context.Context, hello *agentpb.Hello) (*agentpb.Redirect, error) {
	for {
		if elsewhere := s.redirect(ctx); elsewhere != nil {
			return elsewhere, nil
		}

		// Register the host, but give up if this server loses the leadership meanwhile.
		registerCtx, cancel := context.WithCancel(ctx)
		moved := make(chan struct{})
		go func() {
			defer close(moved)
			select {
			case <-s.leadershipLost(registerCtx): // a write can block for a long time without a quorum
				cancel()
			case <-registerCtx.Done():
			}
		}()
		err := s.register(registerCtx, hello)
		cancel()
		<-moved

		// After a change of leader, try again, which usually redirects the host.
		if err == nil || s.Leader == nil || ctx.Err() != nil || (!errors.Is(err, store.ErrNotLeader) && !errors.Is(err, store.ErrUnknownOutcome)) {
			return nil, err
		}
	}
}

// redirect returns a redirect to the leader, or nil if this server is the leader. Only the leader serves agents,
// because only the leader tracks their heartbeats and can write their reports. If no leader is elected within
// leaderWait, the redirect has no address.
func (s *Server) redirect(ctx context.Context) *agentpb.Redirect {
	if s.Leader == nil {
		return nil
	}

	limit := time.After(leaderWait)
	for {
		here, leader, changed := s.Leader()
		if here {
			return nil
		}

		to := &agentpb.Redirect{Address: leader, Servers: s.servers(s.DB.Stale()).Servers}
		if leader != "" {
			return to
		}
		select {
		case <-changed:
		case <-limit:
			return to
		case <-ctx.Done():
			return to
		}
	}
}

// leadershipLost returns a channel that is closed when this server stops being the leader. It watches until ctx ends.
func (s *Server) leadershipLost(ctx context.Context) <-chan struct{} {
	over := make(chan struct{})
	if s.Leader == nil {
		return over
	}

	go func() {
		for {
			here, _, changed := s.Leader()
			if !here {
				close(over)
				return
			}
			select {
			case <-changed:
			case <-ctx.Done():
				return
			}
		}
	}()
	return over
}
