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

// A peer host is probed every peerProbeInterval. It is unresponsive if it has answered before and then misses
// maxMissedProbes probes in a row.
const peerProbeInterval, maxMissedProbes = 300 * time.Millisecond, 4

// peer is a host that runs another node of the same load balancer.
type peer struct {
	address      string             // the IP address and port that are probed
	stop         context.CancelFunc // ends the probing
	unresponsive atomic.Bool
}

// watchPeers keeps one probe running for each of hosts, which maps host IDs to addresses. It returns the IDs of the
// unresponsive hosts.
func (n *node) watchPeers(ctx context.Context, hosts map[string]string) (silent []string) {
	for id, p := range n.peers {
		if hosts[id] != p.address { // the host is gone, or has moved to another address
			p.stop()
			delete(n.peers, id)
		}
	}

	for _, id := range slices.Sorted(maps.Keys(hosts)) {
		if p := n.peers[id]; p == nil {
			ctx, stop := context.WithCancel(ctx)
			p := &peer{address: hosts[id], stop: stop}
			n.peers[id] = p
			n.running.Go(func() { n.probePeer(ctx, p, hosts[id]) })
		} else if p.unresponsive.Load() {
			silent = append(silent, id)
		}
	}
	return silent
}

// probePeer repeatedly opens a TCP connection to address, the port of a host's network tunnels. The tunnels use UDP, so
// that host's kernel refuses the connection. The refusal proves that the host is alive, even while its agent restarts.
// If a firewall drops all probes, no peer counts as unresponsive, and a dead host's load balancer nodes are replaced
// only when the control plane itself notices the failure.
func (n *node) probePeer(ctx context.Context, p *peer, address string) {
	for answered, missed := false, 0; ; {
		next := time.Now().Add(peerProbeInterval)
		conn, err := (&net.Dialer{Deadline: next}).DialContext(ctx, "tcp", address)
		if err == nil {
			conn.Close()
		}

		missed++
		if err == nil || errors.Is(err, syscall.ECONNREFUSED) {
			answered, missed = true, 0
		}
		if silent := answered && missed >= maxMissedProbes; p.unresponsive.Swap(silent) != silent {
			n.changed.Store(true)
		}

		if !backoff.Sleep(ctx, time.Until(next)) {
			return
		}
	}
}
