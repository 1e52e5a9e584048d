package daemon

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/netplane/kernel"
)

const (
	// A new holder announces the address at each renewal for a while, because a router may ignore the first announcement.
	announceFor = 3 * time.Second
	// Later announcements correct the neighbours that missed those.
	announceEvery = 10 * time.Second
)

// apiNetwork implements cluster.Network. It is also the listener for the connections to the cluster's API address.
type apiNetwork struct {
	// wildcardPort is the port on which the server listens on all addresses anyway, or 0.
	wildcardPort uint16

	serving atomic.Bool // the API accepts connections
	conns   chan net.Conn
	closed  chan struct{}
	once    sync.Once

	// The following fields are set between Hold and Release.
	link             string
	listener         net.Listener
	taken, announced time.Time
}

func newAPINetwork(cfg *settings.Config) *apiNetwork {
	n := &apiNetwork{conns: make(chan net.Conn), closed: make(chan struct{})}
	if host, _ := cfg.ListenAddress(); cfg.Listen != "" && settings.IsWildcard(host) {
		n.wildcardPort = cfg.APIPort()
	}
	return n
}

// Check implements cluster.Network.
func (n *apiNetwork) Check(ip netip.Addr) error {
	if !n.serving.Load() {
		return errors.New("it is still starting")
	}
	_, err := kernel.FloatingLink(ip)
	return err
}

// Probe implements cluster.Network.
func (n *apiNetwork) Probe(ctx context.Context, ip netip.Addr) (string, error) {
	if fixed, err := kernel.HasFixedAddress(ip); err != nil {
		return "", err
	} else if fixed {
		name, _ := os.Hostname() // it only adds to the message
		return "the server " + name, nil
	}

	link, err := kernel.FloatingLink(ip)
	if err != nil {
		return "", err
	}
	mac, err := kernel.ProbeARP(ctx, link, ip)
	if mac == nil {
		return "", err
	}
	return "the machine with the MAC address " + mac.String(), nil
}

// Hold implements cluster.Network.
func (n *apiNetwork) Hold(address netip.AddrPort, lifetime time.Duration) (err error) {
	if n.link == "" {
		if n.link, err = kernel.FloatingLink(address.Addr()); err != nil {
			return err
		}
		n.taken = time.Now()
	}
	if err := kernel.RenewFloating(n.link, address.Addr(), lifetime); err != nil {
		return err
	}

	if n.listener == nil && address.Port() != n.wildcardPort {
		if n.listener, err = net.Listen("tcp4", address.String()); err != nil {
			return err
		}
		go n.acceptFrom(n.listener)
	}

	if time.Since(n.taken) > announceFor && time.Since(n.announced) < announceEvery {
		return nil
	}
	n.announced = time.Now()
	return kernel.Announce(n.link, []netip.Addr{address.Addr()})
}

// Release implements cluster.Network.
func (n *apiNetwork) Release(address netip.AddrPort) (err error) {
	if n.listener != nil {
		err = n.listener.Close()
	}
	if n.link != "" {
		err = errors.Join(err, kernel.RemoveFloating(n.link, address.Addr()))
	}
	n.link, n.listener = "", nil
	return err
}

// acceptFrom passes a listener's connections to Accept, until that listener is closed.
func (n *apiNetwork) acceptFrom(l net.Listener) {
	for {
		conn, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		} else if err != nil { // such as a lack of file descriptors
			backoff.Sleep(context.Background(), 100*time.Millisecond)
			continue
		}

		select {
		case n.conns <- conn:
		case <-n.closed:
			_ = conn.Close()
		}
	}
}

// Accept implements net.Listener.
func (n *apiNetwork) Accept() (net.Conn, error) {
	n.serving.Store(true)
	select {
	case conn := <-n.conns:
		return conn, nil
	case <-n.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (n *apiNetwork) Close() error {
	n.once.Do(func() { close(n.closed) })
	return nil
}

// Addr implements net.Listener.
func (n *apiNetwork) Addr() net.Addr { return &net.TCPAddr{} }

// apiURL returns the URL of the cluster's API address, or "" if no server can answer there.
func (s *serverProcess) apiURL() string {
	if s.cluster == nil {
		return ""
	}
	address := cluster.AssignedAPIAddress(s.node.Stale())
	if !address.IsValid() {
		return ""
	}
	return strings.TrimSuffix(fmt.Sprint("https://", address), ":443")
}

// withAPIAddress returns the source of Mica's own certificate, which also lists the API address while one is set.
func (s *serverProcess) withAPIAddress(usual *pki.Source, names []string) func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	var sources sync.Map // by address
	return func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		ip := cluster.APIAddress(s.node.Stale()).Addr()
		if !ip.IsValid() {
			return usual.GetCertificate(hello)
		}

		source, ok := sources.Load(ip)
		if !ok {
			source, _ = sources.LoadOrStore(ip, s.ca.InMemory(append(slices.Clone(names), ip.String())...))
		}
		return source.(*pki.Source).GetCertificate(hello)
	}
}
