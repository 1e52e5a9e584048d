// Package server is the HTTP front of the API. What every action needs is done here
// once, in one order: request id, head of the signature, body limit, signature, throttle, suspension, memory, strict
// decoding, authorisation, dry run, client token, handler, answer. It also has the listeners,
// the operator's endpoints and the local admin socket.
package server

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Authenticator checks a request's signature over its head and body and says who
// signed it. Its errors are for the client.
type Authenticator interface {
	// Head does the checks that need only the headers, before the body is read. It returns the account of the request's
	// access key, or "" if the key does not exist.
	Head(r *http.Request) (account string, err error)
	Authenticate(r *http.Request, body []byte) (action.Identity, error)
}

// Config is what an operator may choose. The zero value of a number means its default.
type Config struct {
	Regions []string // that requests may be signed for; the first one serves global calls
	// Operator is the ID of the operator's account. Its root user sees the causes of errors in Mica's own clients.
	Operator string

	MaxBody     int64         // bytes of a request; 1 MiB
	Memory      int64         // bytes that the server may use; 8 GiB
	MaxInFlight int           // signed requests at once; 1024
	MaxConns    int           // connections at once; 4096
	Timeout     time.Duration // of one request; 60 s
	Drain       time.Duration // for requests to end when the server stops; 10 s
	Throttle    Throttle
	Pprof       bool // serve /debug/pprof to local callers

	// Ready returns why the server cannot serve requests yet, or nil. If Ready is nil, the server is always ready.
	Ready func() error
	// Cluster forwards writes when another server is the leader. It is nil for a single server.
	Cluster Forwarder
	// Elsewhere names the services whose data this server does not store. The leader also answers their reads.
	Elsewhere []string
	// Access says what callers may do. Nil is OwnAccount.
	Access Authorizer
	// Tunnel opens connections from instance connect endpoints. Nil opens none.
	Tunnel OpenTunnel
	// Objects answers S3's operations on objects. Nil refuses them.
	Objects ServeObject
	// AccessLog gets the lines of the buckets that have a server access log. It may be nil.
	AccessLog AccessLog
	// BucketDomains are the host names below which each bucket has its own host name, in lower case.
	BucketDomains []string
	// Session opens the data channels of Session Manager. Nil opens none.
	Session OpenSession
	// Used records the use of keys and roles. Nil records nothing.
	Used func(tx *store.Tx, all []Use) error
	// Audit records API calls. Nil records nothing.
	Audit Auditor
	// Metrics is where the server's metrics go, and what /metrics shows. Nil makes one.
	Metrics *prometheus.Registry
	Log     *slog.Logger
}

// Server answers the API. Make it with New.
type Server struct {
	cfg      Config
	db       store.DB
	registry *wire.Registry[*action.Call]
	auth     Authenticator
	log      *slog.Logger
	metrics  *metrics
	throttle *throttle
	work     *workShares
	memory   *requestMemory
	slots    chan struct{}
	bodies   ledger // bytes of requests in memory
	unsent   ledger // answers that are not sent yet, by account
	ops      http.Handler
	handler  http.Handler // s itself, or what it was wrapped in
	uses     uses
	tunnels  tunnels
	stopping atomic.Bool // long polls end early
	caughtUp atomic.Bool // the local state has caught up with the cluster at least once
}

// New returns a server for the actions of a registry.
func New(cfg Config, db store.DB, registry *wire.Registry[*action.Call], auth Authenticator) (*Server, error) {
	if len(cfg.Regions) == 0 {
		return nil, fmt.Errorf("server: no region is configured")
	}
	cfg.MaxBody = cmp.Or(cfg.MaxBody, 1<<20)
	cfg.Memory = cmp.Or(cfg.Memory, defaultMemory)
	cfg.MaxInFlight = cmp.Or(cfg.MaxInFlight, 1024)
	cfg.MaxConns = cmp.Or(cfg.MaxConns, 4096)
	cfg.Timeout = cmp.Or(cfg.Timeout, time.Minute)
	cfg.Drain = cmp.Or(cfg.Drain, 10*time.Second)
	if cfg.Log == nil {
		cfg.Log = slog.Default()
	}
	if cfg.Access == nil {
		cfg.Access = OwnAccount{}
	}
	if cfg.Metrics == nil {
		cfg.Metrics = prometheus.NewRegistry()
	}
	s := &Server{
		cfg: cfg, db: db, registry: registry, auth: auth, log: cfg.Log,
		metrics:  newMetrics(cfg.Metrics),
		throttle: newThrottle(cfg.Throttle),
		work:     &workShares{share: cfg.Throttle.Work, exempt: cmp.Or(cfg.Operator, "nobody")},
		memory:   newRequestMemory(cfg.Memory),
		slots:    make(chan struct{}, cfg.MaxInFlight),
	}
	s.ops, s.handler = s.operator(), s
	return s, nil
}

// ServeHTTP implements http.Handler: the API on every path but the operator's own.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if isOperatorPath(r.URL.Path) && !s.IsS3(r) {
		s.ops.ServeHTTP(w, r)
		return
	}
	if r.URL.Path == pathTunnel && r.Header.Get("Upgrade") != "" {
		s.serveTunnel(w, r)
		return
	}
	if id, ok := sessionOf(r); ok && s.cfg.Session != nil {
		s.serveSession(w, r, id)
		return
	}
	s.serveService(w, r)
}

// serveAction answers a request for a registered action.
func (c *exchange) serveAction() {
	ctx, cancel := context.WithTimeout(c.r.Context(), c.s.cfg.Timeout)
	defer cancel()
	b := buffers.Get().(*[]byte)
	defer func() {
		if cap(*b) <= maxBuffer {
			buffers.Put(b)
		}
	}()
	answer, err := c.run(ctx, (*b)[:0])
	if err != nil {
		c.fail(err)
		return
	}
	*b = answer
	c.audit(nil, answer)
	status, body := c.service.Open(c.speaks, c.action.Name, c.w.Header(), answer)
	c.write(status, "", body)
}

// buffers are for responses. A page of a thousand instances takes several megabytes, and growing a new buffer would
// cost as much as filling it.
var buffers = sync.Pool{New: func() any { return new([]byte) }}

// maxBuffer is the capacity up to which a buffer is kept.
const maxBuffer = 8 << 20

// trusted is the largest Content-Length for which memory is allocated before the body arrives.
const trusted = 32 << 10

// readBody reads a request's body up to a limit, and within its sender's share of memory.
func (c *exchange) readBody(account string, limit int64) ([]byte, error) {
	r := c.r
	c.body = &bodyOf{ledger: &c.s.bodies, shares: c.s.sharesOf(r, account)}
	if r.ContentLength > limit {
		return nil, errTooLarge(limit)
	}
	if r.ContentLength >= 0 && r.ContentLength <= trusted {
		if err := c.body.take(r.ContentLength); err != nil {
			return nil, err
		}
		b := make([]byte, r.ContentLength)
		if _, err := io.ReadFull(r.Body, b); err != nil {
			return nil, bodyError(err, limit)
		}
		return b, nil
	}
	c.body.from = http.MaxBytesReader(c.w, r.Body, limit)
	b, err := readAnnounced(c.body, r.ContentLength)
	if err != nil {
		return nil, bodyError(err, limit)
	}
	return b, nil
}

// readAnnounced reads a body. A block of a disk gets its whole buffer at once, but only after a part of it has arrived.
func readAnnounced(body io.Reader, length int64) ([]byte, error) {
	if length <= trusted || length > 16*trusted {
		return io.ReadAll(body)
	}
	head := make([]byte, trusted)
	if _, err := io.ReadFull(body, head); err != nil {
		return nil, err
	}

	b := make([]byte, length)
	_, err := io.ReadFull(body, b[copy(b, head):])
	return b, err
}
