package cluster

import (
	"context"
	"fmt"
	"net/netip"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// addressLifetime is how long the kernel keeps the API address unless the holder renews it.
	addressLifetime = 5 * time.Second
	renewEvery      = 500 * time.Millisecond
	// maxContactAge is how recently a follower must have heard from the leader to renew the address.
	maxContactAge = time.Second
	// holderTimeout is the silence after which a holder has lost the address. The kernel can be a second late.
	holderTimeout = maxContactAge + addressLifetime + time.Second
	// A server that has failed to take the address leaves it to the others for a while. The pause doubles, because each
	// attempt may take the address from the witness.
	firstFailurePause, maxFailurePause = 4 * time.Second, 5 * time.Minute
	// releasePatience is how long a server that shuts down waits for the leader to choose another holder.
	releasePatience = 2 * time.Second
)

// Network is this machine's network, on which a server can hold the API address.
type Network interface {
	// Check returns the reason why this machine cannot have an address, or nil.
	Check(ip netip.Addr) error
	// Probe describes the machine that uses an address. It returns "" if there is none. What Hold has added does not count.
	Probe(ctx context.Context, ip netip.Addr) (user string, err error)
	// Hold serves the API at an address, and announces it. The address disappears unless Hold is called again in its lifetime.
	Hold(address netip.AddrPort, lifetime time.Duration) error
	// Release undoes Hold.
	Release(address netip.AddrPort) error
}

// holder is this server's part in keeping the API address. Only holdAddress uses the fields that are not atomic.
type holder struct {
	status  atomic.Pointer[addressReport]
	leaving atomic.Bool

	held    netip.AddrPort
	renewed time.Time
	failure failure
}

// failure is the last failed attempt to hold an address.
type failure struct {
	address netip.AddrPort
	err     error
	at      time.Time
	pause   time.Duration
}

// addressReport names the address that a status is about, because the operator may have set another one since.
type addressReport struct {
	Address netip.AddrPort
	AddressStatus
}

func (r *addressReport) about(address netip.AddrPort) AddressStatus {
	if r == nil || r.Address != address {
		return AddressStatus{}
	}
	return r.AddressStatus
}

// holdAddress takes, renews and releases the API address as the leader assigns it, until ctx is done.
func (c *Cluster) holdAddress(ctx context.Context) {
	defer c.release()
	for n := c.node.Load(); backoff.Sleep(ctx, renewEvery); {
		address, assignee := apiAddress(n.Stale())
		if address != c.holder.held || assignee != c.ID() || time.Since(c.holder.renewed) > addressLifetime {
			c.release()
		}
		if !address.IsValid() {
			c.holder.status.Store(nil)
			continue
		}

		status := c.tendAddress(ctx, address, assignee == c.ID())
		status.Held = c.holder.held.IsValid()
		old := c.holder.status.Swap(&addressReport{address, status}).about(address)
		if status.Problem != old.Problem && status.Problem != "" && assignee == c.ID() && !c.holder.leaving.Load() {
			c.cfg.Log.Warn("cannot hold the API address", "address", address, "err", status.Problem)
		}
	}
}

// tendAddress takes or renews the address if it is assigned to this server.
func (c *Cluster) tendAddress(ctx context.Context, address netip.AddrPort, assigned bool) AddressStatus {
	h := &c.holder
	switch err := c.cfg.Network.Check(address.Addr()); {
	case h.leaving.Load():
		return AddressStatus{Problem: "it is shutting down"}
	case err != nil:
		return AddressStatus{Problem: err.Error()}
	case h.failure.address == address && time.Since(h.failure.at) < h.failure.pause:
		return AddressStatus{Problem: h.failure.err.Error()}
	case !inQuorum(c.node.Load()):
		return AddressStatus{Able: h.held.IsValid()} // the address expires, unless an election ends first
	case !assigned:
		return AddressStatus{Able: true}
	}

	if !h.held.IsValid() {
		if ok, problem := c.mayTake(ctx, address); !ok {
			return AddressStatus{Able: true, Problem: problem}
		}
	}
	if err := c.cfg.Network.Hold(address, addressLifetime); err != nil {
		h.failure = failure{address, err, time.Now(), min(max(2*h.failure.pause, firstFailurePause), maxFailurePause)}
		h.held = address // Hold may have done a part
		c.release()
		return AddressStatus{Problem: err.Error()}
	}

	if !h.held.IsValid() {
		c.cfg.Log.Info("this server now holds the API address", "address", address)
	}
	h.held, h.renewed, h.failure = address, time.Now(), failure{}
	return AddressStatus{Able: true}
}

// mayTake reports whether no other machine has the address, and whether the assignment is still current.
func (c *Cluster) mayTake(ctx context.Context, address netip.AddrPort) (ok bool, problem string) {
	ctx, cancel := context.WithTimeout(ctx, askLimit)
	defer cancel()

	switch user, err := c.cfg.Network.Probe(ctx, address.Addr()); {
	case err != nil:
		return false, err.Error()
	case user != "":
		return false, fmt.Sprintf("%s is used by %s", address.Addr(), user)
	}

	// After a restart, this server's own state may be old.
	v, err := c.node.Load().Read(ctx)
	if err != nil {
		return false, ""
	}
	current, assignee := apiAddress(v)
	return current == address && assignee == c.ID(), ""
}

// inQuorum reports whether a server leads or has just heard from the leader. A leader without a quorum steps down.
func inQuorum(n *consensus.Node) bool {
	s := n.Status()
	return n.Leader() || (s.Leader.ID != "" && time.Since(s.Contact) < maxContactAge)
}

func (c *Cluster) release() {
	address := c.holder.held
	if !address.IsValid() {
		return
	}

	c.holder.held = netip.AddrPort{}
	if err := c.cfg.Network.Release(address); err != nil {
		c.cfg.Log.Warn("cannot release the API address; it expires in a few seconds", "address", address, "err", err)
		return
	}
	c.cfg.Log.Info("this server has released the API address", "address", address)
}

// PassAddress lets the leader move the API address before this server shuts down, so that the next holder need not wait
// for it to expire.
func (c *Cluster) PassAddress() {
	c.holder.leaving.Store(true)
	ctx, cancel := context.WithTimeout(context.Background(), releasePatience)
	defer cancel()

	for n := c.node.Load(); len(c.others(n)) > 0; {
		if _, assignee := apiAddress(n.Stale()); assignee != c.ID() || !backoff.Sleep(ctx, 20*time.Millisecond) {
			return
		}
	}
}
