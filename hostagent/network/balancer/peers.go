package balancer

import (
	"context"
	"errors"
	"maps"
	"net"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// A peer is silent when it has answered before, and now misses so many knocks in a row.
const knockEvery, knocksMissed = 300 * time.Millisecond, 4

// peer is the host of another node.
type peer struct {
	stop   context.CancelFunc
	silent atomic.Bool
}

// watchPeers keeps knocking at the hosts of the other nodes, and returns those that are silent.
func (n *node) watchPeers(ctx context.Context, hosts map[string]string) (silent []string) {
	for id, p := range n.peers {
		if hosts[id] == "" {
			p.stop()
			delete(n.peers, id)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(hosts)) {
		if p := n.peers[id]; p == nil {
			ctx, stop := context.WithCancel(ctx)
			p := &peer{stop: stop}
			n.peers[id] = p
			n.running.Go(func() { n.knock(ctx, p, hosts[id]) })
		} else if p.silent.Load() {
			silent = append(silent, id)
		}
	}
	return silent
}

// knock connects by TCP to the port of a host's tunnels, which are UDP. Its kernel refuses, and that is the sign of life: it comes
// also while the agent there restarts. Behind a firewall that drops it no peer ever answers, and nodes move when the lease ends.
func (n *node) knock(ctx context.Context, p *peer, address string) {
	for answered, missed := false, 0; ; {
		next := time.Now().Add(knockEvery)
		conn, err := (&net.Dialer{Deadline: next}).DialContext(ctx, "tcp", address)
		if err == nil {
			conn.Close()
		}
		missed++
		if err == nil || errors.Is(err, syscall.ECONNREFUSED) {
			answered, missed = true, 0
		}
		if silent := answered && missed >= knocksMissed; p.silent.Swap(silent) != silent {
			n.changed.Store(true)
		}
		if !backoff.Sleep(ctx, time.Until(next)) {
			return
		}
	}
}
