package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"

	"google.golang.org/grpc/credentials"

	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// handshakeLimit is the timeout of a TLS handshake. handshakes is the maximum number of concurrent handshakes.
const (
	handshakeLimit = 10 * time.Second
	handshakes     = 256
	// sparing is how long a server that relayed its own removal has to read the response.
	sparing = time.Second
)

// Gate decides which of the certificates that the CA signed are accepted.
type Gate interface {
	// Admit checks a new connection's caller, and may block briefly. It returns errUnsure if the caller may be a
	// member. Such a caller is not told that it was rejected as a non-member.
	Admit(pki.Identity) error
	// Stays reports, without blocking, whether the caller of an open connection is still accepted.
	Stays(pki.Identity) bool
}

// Port is a server's cluster port, which carries all cluster protocols. It authenticates the caller and authorizes the
// requested protocol before anything else is read from a connection.
type Port struct {
	tcp       net.Listener
	address   net.Addr
	member    *pki.Member
	gate      Gate
	log       *slog.Logger
	listeners map[string]*protocolListener // by protocol
	greeted   greetings
	closed    chan struct{}
	once      sync.Once

	mu     sync.Mutex
	conns  map[*Conn]struct{}
	spared map[string]int // by ID, the members whose connections stay open for now
}

// Conn is a connection whose caller has been authenticated.
type Conn struct {
	*tls.Conn
	Caller *pki.Identity // nil without a certificate
	port   *Port
}

// Close implements net.Conn.
func (c *Conn) Close() error {
	c.port.mu.Lock()
	delete(c.port.conns, c)
	c.port.mu.Unlock()
	return c.Conn.Close()
}

// advertised is the address that other members connect to. It may differ from the listen address.
type advertised string

func (advertised) Network() string  { return "tcp" }
func (a advertised) String() string { return string(a) }

// OpenPort starts listening on the cluster port.
func OpenPort(listen, address string, member *pki.Member, gate Gate, log *slog.Logger) (*Port, error) {
	l, err := net.Listen("tcp", listen)
	if err != nil {
		return nil, fmt.Errorf("listen on the cluster port: %w; choose another address with --cluster-listen", err)
	}
	p := &Port{
		tcp: l, address: advertised(address), member: member, gate: gate, log: log,
		listeners: map[string]*protocolListener{}, greeted: greetings{places: handshakes}, closed: make(chan struct{}), conns: map[*Conn]struct{}{}, spared: map[string]int{},
	}
	for _, proto := range []string{join.ProtoRaft, join.ProtoGRPC, join.ProtoHTTP, pki.ProtoRenew} {
		p.listeners[proto] = &protocolListener{port: p, conns: make(chan net.Conn, 16), closed: make(chan struct{})}
	}
	go p.accept()
	return p, nil
}

// Listener returns the listener of one protocol. Closing it closes nothing else.
func (p *Port) Listener(proto string) net.Listener { return p.listeners[proto] }

// Address returns the address that other members connect to.
func (p *Port) Address() string { return p.address.String() }

// admit decides whether a caller may use a protocol.
func (p *Port) admit(proto string, who *pki.Identity) error {
	if who != nil {
		if err := p.gate.Admit(*who); err != nil && !errors.Is(err, errUnsure) { // greet handles errUnsure
			return fmt.Errorf("%v: %w", who, err)
		}
	}
	switch {
	case p.listeners[proto] == nil:
		return errors.New("the client requested no protocol that this port supports")
	case proto == join.ProtoHTTP: // each path checks its own callers
		return nil
	case proto == join.ProtoRaft && who != nil && who.Role == pki.RoleServer:
		return nil
	case proto == pki.ProtoRenew && who != nil && who.Role == pki.RoleHost: // servers sign their own certificates
		return nil
	case proto == join.ProtoGRPC && who != nil && who.Role == pki.RoleHost:
		return nil
	}
	return fmt.Errorf("%v is not allowed to use protocol %s", who, proto)
}

func (p *Port) accept() {
	cfg := p.member.ServerConfig([]string{join.ProtoRaft, join.ProtoGRPC, join.ProtoHTTP, pki.ProtoRenew}, p.admit)
	for {
		c, err := p.tcp.Accept()
		if err != nil {
			if errors.Is(err, net.ErrClosed) {
				return
			}
			p.log.Warn("cannot accept a connection on the cluster port", "err", err)
			select {
			case <-time.After(100 * time.Millisecond): // most likely out of file descriptors
			case <-p.closed:
			}
			continue
		}
		if !p.greeted.enter(c) {
			p.log.Debug("refused a connection: too many unauthenticated connections from its address", "from", c.RemoteAddr())
			_ = c.Close()
			continue
		}
		go func() {
			defer p.greeted.leave(c)
			p.greet(c, cfg)
		}()
	}
}

// greet performs the TLS handshake, and passes the connection to the listener of the requested protocol.
func (p *Port) greet(tcp net.Conn, cfg *tls.Config) {
	c := &Conn{Conn: tls.Server(tcp, cfg), port: p}
	ctx, cancel := context.WithTimeout(context.Background(), handshakeLimit)
	defer cancel()
	if err := c.HandshakeContext(ctx); err != nil {
		p.log.Debug("refused a connection", "from", tcp.RemoteAddr(), "err", err)
		_ = tcp.Close()
		return
	}
	cs := c.ConnectionState()
	if len(cs.PeerCertificates) > 0 {
		if who, err := pki.IdentityOf(cs.PeerCertificates[0]); err == nil {
			c.Caller = &who
		}
	}
	p.mu.Lock()
	p.conns[c] = struct{}{}
	p.mu.Unlock()
	// If the member was removed during the handshake, Sweep did not see this connection yet.
	if c.Caller != nil && !p.gate.Stays(*c.Caller) {
		_ = c.Close()
		return
	}
	d := p.listeners[cs.NegotiatedProtocol]
	select {
	case d.conns <- c:
	case <-d.closed:
		_ = c.Close()
	case <-p.closed:
		_ = c.Close()
	case <-ctx.Done():
		_ = c.Close()
	}
}

// Sweep closes the connections of members that are no longer accepted, or whose certificate has expired.
func (p *Port) Sweep(now time.Time) {
	p.mu.Lock()
	var gone []*Conn
	for c := range p.conns {
		if c.Caller == nil || p.spared[c.Caller.ID] > 0 {
			continue
		}
		cs := c.ConnectionState()
		if !p.gate.Stays(*c.Caller) || (now.After(cs.PeerCertificates[0].NotAfter) && cs.NegotiatedProtocol != pki.ProtoRenew) {
			gone = append(gone, c)
		}
	}
	p.mu.Unlock()
	for _, c := range gone {
		p.log.Info("closed a connection: its certificate is no longer valid", "caller", c.Caller.String())
		_ = c.NetConn().Close() // immediately, because a TLS shutdown waits for the caller
		_ = c.Close()
	}
}

// spare keeps a member's connections open until the returned function is called and a response has had time to be sent.
func (p *Port) spare(id string) (end func()) {
	count := func(n int) {
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.spared[id] += n; p.spared[id] == 0 {
			delete(p.spared, id)
		}
	}
	count(1)
	return func() { time.AfterFunc(sparing, func() { count(-1) }) }
}

// Close closes the port and all of its connections.
func (p *Port) Close() error {
	var err error
	p.once.Do(func() {
		close(p.closed)
		err = p.tcp.Close()
		p.mu.Lock()
		conns := make([]*Conn, 0, len(p.conns))
		for c := range p.conns {
			conns = append(conns, c)
		}
		p.mu.Unlock()
		for _, c := range conns {
			_ = c.NetConn().Close()
			_ = c.Close()
		}
	})
	return err
}

// protocolListener is the listener of one protocol.
type protocolListener struct {
	port   *Port
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

// Accept implements net.Listener.
func (d *protocolListener) Accept() (net.Conn, error) {
	select {
	case c := <-d.conns:
		return c, nil
	case <-d.closed:
	case <-d.port.closed:
	}
	return nil, net.ErrClosed
}

// Close implements net.Listener. It does not close the port.
func (d *protocolListener) Close() error {
	d.once.Do(func() { close(d.closed) })
	return nil
}

// Addr implements net.Listener.
func (d *protocolListener) Addr() net.Addr { return d.port.address }

// Credentials returns the transport credentials for a gRPC server on Listener(join.ProtoGRPC). They only pass on the
// caller's identity, because the port has already performed the handshake.
func Credentials() credentials.TransportCredentials { return doorCredentials{} }

// Caller is a gRPC peer's AuthInfo.
type Caller struct {
	credentials.CommonAuthInfo
	pki.Identity
}

// AuthType implements credentials.AuthInfo.
func (Caller) AuthType() string { return "mica" }

type doorCredentials struct{}

func (doorCredentials) ClientHandshake(context.Context, string, net.Conn) (net.Conn, credentials.AuthInfo, error) {
	return nil, nil, errors.New("cluster: these credentials support only the server side of a connection")
}

func (doorCredentials) ServerHandshake(c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	known, ok := c.(*Conn)
	if !ok || known.Caller == nil {
		return nil, nil, errors.New("cluster: unknown caller")
	}
	return c, Caller{credentials.CommonAuthInfo{SecurityLevel: credentials.PrivacyAndIntegrity}, *known.Caller}, nil
}

func (doorCredentials) Info() credentials.ProtocolInfo {
	return credentials.ProtocolInfo{SecurityProtocol: "tls"}
}
func (d doorCredentials) Clone() credentials.TransportCredentials { return d }
func (doorCredentials) OverrideServerName(string) error           { return nil }
