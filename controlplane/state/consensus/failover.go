package consensus

// This file shortens the election after the leader's process has ended. See DESIGN.md.

import (
	"errors"
	"slices"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

// watchLeader stands for election early if the leader is silent and its port is closed.
func (n *Node) watchLeader() {
	for {
		leader := n.LeaderServer()
		wait := n.patience(leader) - time.Since(n.raft.LastContact())
		if wait <= 0 {
			if leader.ID != "" && leader.ID != n.cfg.ID && n.refusesConnections(leader) {
				n.timeOutEarly()
			}
			wait = n.cfg.lease()
		}

		select {
		case <-time.After(wait):
		case <-n.stop:
			return
		}
	}
}

// patience is the silence after which this server probes the leader. The voters take turns, so that they do not split the vote.
// The newest goes first. It usually loses, because the others still follow the leader, and that suits a witness.
func (n *Node) patience(leader Server) time.Duration {
	wait := n.cfg.lease()
	for _, s := range slices.Backward(n.raft.GetConfiguration().Configuration().Servers) {
		if string(s.ID) == n.cfg.ID {
			break
		}
		if s.Suffrage == raft.Voter && string(s.ID) != leader.ID {
			wait += n.cfg.Heartbeat / 8
		}
	}
	return wait
}

// refusesConnections is false for a server that is only slow or unreachable, because the connection then succeeds or
// times out.
func (n *Node) refusesConnections(s Server) bool {
	conn, err := n.cfg.Stream.DialPeer(s.Address, n.cfg.Heartbeat/4)
	if err == nil {
		_ = conn.Close() // nothing was written
	}
	return errors.Is(err, syscall.ECONNREFUSED)
}

// timeOutEarly lowers Raft's timeout for a moment, which makes Raft compare it with the last contact at once.
func (n *Node) timeOutEarly() {
	usual, moved := n.raft.ReloadableConfig(), n.LeaderMoved()
	short := usual
	short.HeartbeatTimeout = n.cfg.lease()
	err := n.raft.ReloadConfig(short)

	select {
	case <-moved:
	case <-time.After(n.cfg.lease()):
	case <-n.stop:
	}
	if err := errors.Join(err, n.raft.ReloadConfig(usual)); err != nil {
		n.cfg.Logger.Warn("cannot change Raft's heartbeat timeout", "error", err)
	}
}

// askingTwice repeats a refused pre-vote after the other voter's turn. Otherwise a candidate that went first and has the longest
// log would wait for a whole election timeout. A pre-vote changes nothing on the voter.
type askingTwice struct {
	inOrder
	pause time.Duration
	stop  <-chan struct{}
}

// RequestPreVote implements raft.WithPreVote.
func (t askingTwice) RequestPreVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	if err := t.inOrder.RequestPreVote(id, to, req, resp); err != nil || resp.Granted || resp.Term > req.Term {
		return err
	}
	select {
	case <-time.After(t.pause):
		return t.inOrder.RequestPreVote(id, to, req, resp)
	case <-t.stop:
		return nil
	}
}
