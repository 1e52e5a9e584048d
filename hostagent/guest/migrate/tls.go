package migrate

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/crypto/pki"
)

// alpnProtocol is the protocol name that agents negotiate in the TLS handshake (ALPN).
const alpnProtocol = "mica-migrate/1"

// TLS implements Peers with mutual TLS. Each side identifies the other host by its certificate.
type TLS struct {
	Member *pki.Member // this host's certificate, and the cluster's certificate authority
	Listen string      // the address to listen on, as host:port
	// Accept returns an error for a host that was removed from the cluster. If it is nil, all hosts with a valid
	// certificate are accepted.
	Accept func(pki.Identity) error
}

// ackTimeout is how long sent data may stay unacknowledged before the connection fails. It is short because a migrating
// guest may be paused, and resumes on its source only once the migration has failed.
const ackTimeout = 15 * time.Second

// Serve implements Peers.
func (t *TLS) Serve(ctx context.Context, accept func(host string, c net.Conn)) error {
	lc := net.ListenConfig{Control: setAckTimeout, KeepAliveConfig: keepAlive}
	l, err := lc.Listen(ctx, "tcp", t.Listen)
	if err != nil {
		return err
	}
	stop := context.AfterFunc(ctx, func() { l.Close() })
	defer stop()

	var all sync.WaitGroup
	defer all.Wait()
	for {
		c, err := l.Accept()
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return err
		}
		all.Go(func() {
			host, conn, err := t.handshake(ctx, c)
			if err != nil {
				c.Close()
				return
			}
			accept(host, conn)
		})
	}
}

// handshake authenticates an incoming connection, and returns the ID of the remote host. Only hosts of this cluster
// pass.
func (t *TLS) handshake(ctx context.Context, c net.Conn) (string, net.Conn, error) {
	host := ""
	conn := tls.Server(c, t.Member.PeerServerConfig(alpnProtocol, func(who pki.Identity) error {
		host = who.ID
		return t.checkPeer(who)
	}))
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	if err := conn.HandshakeContext(ctx); err != nil {
		return "", nil, err
	}
	return host, conn, nil
}

// checkPeer returns an error unless the identity belongs to a host that is still a member of the cluster.
func (t *TLS) checkPeer(who pki.Identity) error {
	if who.Role != pki.RoleHost {
		return fmt.Errorf("%v is not a host", who)
	}
	if t.Accept == nil {
		return nil
	}
	return t.Accept(who)
}

// Dial implements Peers.
func (t *TLS) Dial(ctx context.Context, host, address string) (net.Conn, error) {
	if address == "" {
		return nil, errors.New("the host does not accept incoming migrations")
	}

	d := tls.Dialer{
		NetDialer: &net.Dialer{Control: setAckTimeout, KeepAliveConfig: keepAlive},
		Config: t.Member.PeerClientConfig(alpnProtocol, func(who pki.Identity) error {
			if err := t.checkPeer(who); err != nil {
				return err
			}
			if who.ID != host {
				return fmt.Errorf("the address belongs to host %s", who.ID)
			}
			return nil
		}),
	}
	return d.DialContext(ctx, "tcp", address)
}

// keepAlive detects within about 15 seconds that the other host of an idle connection is gone.
var keepAlive = net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: 3 * time.Second, Count: 3}

// setAckTimeout sets TCP_USER_TIMEOUT, which closes a connection whose data is not acknowledged. By default, TCP
// retransmits for about 15 minutes.
func setAckTimeout(_, _ string, c syscall.RawConn) error {
	var failed error
	err := c.Control(func(fd uintptr) {
		failed = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(ackTimeout.Milliseconds()))
	})
	return errors.Join(err, failed)
}
