package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"

	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// SetNextAddress announces the address to which this server is about to move. An empty address withdraws the announcement.
func (c *Cluster) SetNextAddress(address string) { c.nextAddress.Store(&address) }

// Address returns the address at which this server's port is open to other members.
func (c *Cluster) Address() string { return c.port.Address() }

// SavedAddress returns a stopped server's address as its cluster last knew it, or "".
func SavedAddress(dataDir, id string) (string, error) {
	r, err := readRoster(dataDir)
	return findServer(r, func(s join.Server) bool { return s.ID == id }).Address, err
}

// findServer returns the first server of a roster that matches, or the zero value.
func findServer(r *join.Roster, matches func(join.Server) bool) join.Server {
	all := ptr.Val(r).Servers
	if n := slices.IndexFunc(all, matches); n >= 0 {
		return all[n]
	}
	return join.Server{}
}

// dialMoving connects to a server at whichever of its two addresses answers first. If most servers are renumbered together, no
// leader exists to record their moves.
func (c *Cluster) dialMoving(ctx context.Context, s join.Server, proto string) (net.Conn, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	d := tls.Dialer{Config: c.cfg.Member.ClientConfig(proto, func(who pki.Identity) error {
		if who.ID != s.ID { // Raft would count its vote as that of s
			return fmt.Errorf("%s responds at an address of %s", who.ID, s.ID)
		}
		return c.Accept(who)
	})}

	connected, failed := make(chan net.Conn), make(chan error, 2)
	for _, address := range []string{s.Address, s.Next} {
		go func() {
			conn, err := d.DialContext(ctx, "tcp", address)
			if err != nil {
				failed <- err
				return
			}
			select {
			case connected <- conn:
			case <-ctx.Done():
				failed <- errors.Join(ctx.Err(), conn.Close())
			}
		}()
	}

	var errs error
	for range 2 {
		select {
		case conn := <-connected:
			return conn, nil
		case err := <-failed:
			errs = errors.Join(errs, err)
		}
	}
	return nil, errs
}
