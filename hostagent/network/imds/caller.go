package imds

import (
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// defaultRate is the default number of requests per second that each guest interface may send. EC2 has the same
	// limit, but counts packets.
	defaultRate = 1024
	// maxConns limits an interface's open connections, so that no guest can use up the agent's file descriptors.
	maxConns = 128
)

// vpcServer is the metadata service in one VPC. It implements http.Handler.
type vpcServer struct {
	*Server
	id          string        // the VPC's ID
	hint, hint6 chan struct{} // tell the IPv4 and IPv6 listeners that the guests' settings have changed

	mu           sync.Mutex             // guards the fields below
	callers      map[netip.Addr]*caller // by the interface's address
	unknownConns int                    // open connections from addresses that belong to no guest
}

// caller holds the limits and cached data of one guest interface.
type caller struct {
	mu       sync.Mutex
	boot     *agentpb.Boot   // describes the current run of the interface's instance
	tree     *tree           // the metadata, built from boot
	tokens   float64         // requests left in the rate limiter's token bucket
	filled   time.Time       // when the bucket was last refilled
	conns    int             // the number of open connections
	epoch    int64           // the number of the instance's run to which reported applies
	reported map[string]bool // the names of the steps that reportStep has already reported

	role    roleCache    // the credentials of the instance's IAM role
	connect connectCache // the SSH keys from EC2 Instance Connect
}

// caller returns the state of the guest interface that has the address ip, and the metadata that this guest may read.
// Both are nil if no guest has the address.
func (v *vpcServer) caller(ip netip.Addr) (*caller, *tree) {
	boot := v.cfg.Guests.Boot(v.id, ip)
	ip = limitKey(boot, v.id, ip)

	v.mu.Lock()
	c := v.callers[ip]
	if boot == nil {
		v.mu.Unlock()
		return nil, nil
	}
	if c == nil {
		c = &caller{tokens: float64(v.cfg.Rate), filled: v.cfg.Now()}
		v.callers[ip] = c
	}
	v.mu.Unlock()

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.boot != boot {
		c.boot, c.tree = boot, newTree(boot, v.hostKeys)
		if c.epoch != boot.GetEpoch() || c.reported == nil {
			c.epoch, c.reported = boot.GetEpoch(), map[string]bool{}
		}
	}
	return c, c.tree
}

// allow reports whether the interface may make another request, at a limit of rate requests per second. A negative rate
// means no limit.
func (c *caller) allow(rate int, now time.Time) bool {
	if rate < 0 {
		return true
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if d := now.Sub(c.filled); d > 0 {
		c.tokens = min(float64(rate), c.tokens+d.Seconds()*float64(rate))
		c.filled = now
	}
	if c.tokens < 1 {
		return false
	}
	c.tokens--
	return true
}

// reportStep tells the agent that a starting guest has made progress, such as fetching its user data. Each named step
// is reported only once for each run of the instance.
func (v *vpcServer) reportStep(c *caller, name string) {
	c.mu.Lock()
	done := c.reported[name]
	c.reported[name] = true
	boot := c.boot
	c.mu.Unlock()
	if !done {
		v.cfg.Step(boot.GetInstanceId(), boot.GetEpoch(), name, v.cfg.Now())
	}
}

// prune forgets the interfaces that no longer exist and have no open connections.
func (v *vpcServer) prune() {
	v.mu.Lock()
	defer v.mu.Unlock()
	for ip, c := range v.callers {
		c.mu.Lock()
		idle := c.conns == 0
		c.mu.Unlock()
		if idle && v.cfg.Guests.Boot(v.id, ip) == nil {
			delete(v.callers, ip)
		}
	}
}

// limitListener immediately closes new connections from an interface that already has maxConns open.
type limitListener struct {
	net.Listener
	vpc *vpcServer
}

func (l *limitListener) Accept() (net.Conn, error) {
	for {
		nc, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		tc := nc.(*net.TCPConn)
		ip := tc.RemoteAddr().(*net.TCPAddr).AddrPort().Addr().Unmap()
		if leave, ok := l.vpc.acquireConn(ip); ok {
			return &conn{TCPConn: tc, ip: ip, release: sync.OnceFunc(leave)}, nil
		}
		_ = tc.Close()
	}
}

// acquireConn counts a new connection from an address against maxConns, and returns the function to call when the
// connection closes. It returns false if the connection must be refused.
func (v *vpcServer) acquireConn(ip netip.Addr) (leave func(), ok bool) {
	if !allowsAddress(v.cfg.Guests.Boot(v.id, ip), ip) {
		return nil, false
	}

	c, _ := v.caller(ip)
	if c == nil {
		v.mu.Lock()
		defer v.mu.Unlock()
		if v.unknownConns >= maxConns {
			return nil, false
		}
		v.unknownConns++
		return func() { v.mu.Lock(); v.unknownConns--; v.mu.Unlock() }, true
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.conns >= maxConns {
		return nil, false
	}
	c.conns++
	return func() { c.mu.Lock(); c.conns--; c.mu.Unlock() }, true
}
