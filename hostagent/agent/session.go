package agent

import (
	"context"
	"errors"
	"io"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// runSessions keeps a session (a long-lived gRPC stream) with a server open until ctx ends. Losing the session does not
// affect running guests, because the agent has saved its assignments, the desired state that the servers sent.
func (a *Agent) runSessions(ctx context.Context) {
	var next *link
	for ctx.Err() == nil {
		if next == nil {
			if next = a.connect(ctx); next == nil {
				return
			}
		}

		l := next
		var err error
		next, err = a.runSession(ctx, l)
		l.close()
		if ctx.Err() != nil {
			break
		}

		if next != nil {
			a.cfg.Log.Warn("the server stopped answering heartbeats; switching to the new leader",
				"host_id", a.cfg.HostID, "server", l.server, "leader", next.server)
			continue
		}
		a.cfg.Log.Warn("lost the connection to the control plane; guests keep running, except those that the guardian fences", "host_id", a.cfg.HostID, "server", l.server, "err", err)
	}
	if next != nil {
		next.close()
	}
}

// runSession exchanges messages with the server at the other end of l until the stream fails, or until another server
// has accepted this host. In the second case it returns the link to that other server.
func (a *Agent) runSession(ctx context.Context, l *link) (other *link, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(ctx, l.cancel)()
	a.endSession.Store(&cancel)
	if l.storage != a.storageName() {
		return nil, errors.New("the host's storage has changed")
	}

	a.controlConn.Store(l.conn)
	defer a.controlConn.CompareAndSwap(l.conn, nil)
	bulk := &bulkLink{dial: func() (*grpc.ClientConn, error) { return a.cfg.Dial(l.server) }}
	a.bulk.Store(bulk)
	defer bulk.close()

	a.reports.markAllUnsent() // a new session receives all statuses
	a.lease.reset()
	a.wakeOfflineStarts()

	sent, found := make(chan error, 1), make(chan *link, 1)
	go func() {
		defer cancel()
		sent <- a.sendLoop(ctx, l.stream, l.heartbeatInterval)
	}()
	go func() {
		other := a.watchForNewLeader(ctx, l)
		if other != nil {
			cancel()
		}
		found <- other
	}()

	err = a.receiveLoop(ctx, l.conn, l.stream)
	cancel()
	err = errors.Join(err, <-sent)
	return <-found, err
}

// watchForNewLeader searches for another server whenever the current one leaves heartbeats unanswered, and returns a
// link to the server that it finds, or nil if ctx ends first. Only the servers' elected leader accepts a host, so a
// leader that is merely slow keeps its session.
//
// Waiting for the connection to fail would take too long. A paused or unreachable server does not close it, and the
// host's lease (its time-limited permission to run guests) would expire first.
func (a *Agent) watchForNewLeader(ctx context.Context, l *link) *link {
	patience := max(l.heartbeatInterval*2/5, 50*time.Millisecond)
	tick := time.NewTicker(patience / 4)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		if a.lease.longestUnanswered() < patience {
			continue
		}

		search, stop := context.WithCancel(ctx)
		a.lease.whenAnswered(stop)
		other := a.connect(search, l.server)
		stop()
		if other != nil {
			return other
		}
	}
}

// sendLoop sends status reports, replies to commands and heartbeats to the server.
func (a *Agent) sendLoop(ctx context.Context, stream agentpb.Control_SessionClient, every time.Duration) error {
	beat := time.NewTicker(max(every, 10*time.Millisecond))
	defer beat.Stop()
	a.requestHeartbeat() // send the first heartbeat immediately
	for {
		var msg *agentpb.FromAgent
		select {
		case <-ctx.Done():
			return nil
		case <-a.reports.wake:
			r := a.reports.takeUnsent()
			if r == nil {
				continue
			}
			msg = &agentpb.FromAgent{Kind: &agentpb.FromAgent_Report{Report: r}}
		case r := <-a.replies:
			msg = &agentpb.FromAgent{Kind: &agentpb.FromAgent_Reply{Reply: r}}
		case <-a.heartbeatRequests:
			msg = &agentpb.FromAgent{Kind: &agentpb.FromAgent_Heartbeat{Heartbeat: a.nextHeartbeat()}}
		case <-beat.C:
			msg = &agentpb.FromAgent{Kind: &agentpb.FromAgent_Heartbeat{Heartbeat: a.nextHeartbeat()}}
		}

		if err := stream.Send(msg); err != nil {
			return err
		}
	}
}

// receiveLoop receives and handles the server's messages: assignments, leases, lists of servers and commands.
func (a *Agent) receiveLoop(ctx context.Context, conn *grpc.ClientConn, stream agentpb.Control_SessionClient) error {
	var parts updateAssembler
	for {
		msg, err := stream.Recv()
		switch {
		case errors.Is(err, io.EOF):
			return errors.New("the server closed the session")
		case err != nil:
			return err
		}

		switch k := msg.Kind.(type) {
		case *agentpb.ToAgent_Update:
			update := parts.add(k.Update)
			if update == nil {
				continue
			}
			if err := a.setAsideObsolete(ctx, a.restoresBegunBy(update)); err != nil {
				return err
			}

			// Save the update before acting on it. If the disk is full, free some of the space that the agent has set
			// aside for this case, and retry.
			a.assignMu.Lock()
			changed, err := a.assignments.Apply(update)
			for a.reserve.freeIfFull(err, err != nil && freesDiskSpace(update)) {
				changed, err = a.assignments.Apply(update)
			}
			a.assignMu.Unlock()

			if err != nil {
				if !errors.Is(err, assigned.ErrGap) {
					a.rejectBoots(update, err)
					select { // allow time to send the failure report before the session ends
					case <-ctx.Done():
					case <-time.After(time.Second):
					}
				}
				return err
			}

			failpoint.Hit("agent.assigned")
			a.snapshots.held.assignmentsReceived.Store(true)
			a.hintLoops(changed)
		case *agentpb.ToAgent_Lease:
			a.extendLease(k.Lease)
		case *agentpb.ToAgent_Servers:
			a.cfg.OnServers(k.Servers)
		case *agentpb.ToAgent_Command:
			a.commands.Go(func() { a.runCommand(ctx, conn, k.Command) })
		}
	}
}

// underlay returns the host's address on the physical network, at which other hosts' VPC tunnels reach it, or "".
func (c *Config) underlay() string {
	if !c.Underlay.IsValid() {
		return ""
	}
	return c.Underlay.String()
}

// migrationAddress returns the address at which other hosts' agents reach this agent, or "" if it accepts no
// migrations.
func (c *Config) migrationAddress() string {
	if c.Peers == nil {
		return ""
	}
	return c.PeerAddress
}
