package simnet

import (
	"bytes"
	"context"
	"io"
	"net"
)

// Peers connects a host's agent to the agents of other hosts, as migrate.TLS does. A connection begins with the caller's ID.
type Peers struct {
	Network  *Network
	Node, ID string
	Address  string // where it listens
}

type callerID [32]byte

// Serve implements migrate.Peers.
func (p Peers) Serve(ctx context.Context, accept func(host string, c net.Conn)) error {
	l, err := p.Network.Listen(p.Address)
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { l.Close() })()

	for {
		c, err := l.Accept()
		if err != nil {
			return err
		}
		go func() {
			var caller callerID
			if _, err := io.ReadFull(c, caller[:]); err != nil {
				c.Close()
				return
			}
			accept(string(bytes.TrimRight(caller[:], "\x00")), c)
		}()
	}
}

// Dial implements migrate.Peers.
func (p Peers) Dial(ctx context.Context, _, address string) (net.Conn, error) {
	c, err := p.Network.Dial(ctx, p.Node, address)
	if err != nil {
		return nil, err
	}
	var caller callerID
	copy(caller[:], p.ID)
	_, err = c.Write(caller[:])
	return c, err
}
