package balancer

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/netip"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// The health states of a target (a server behind the load balancer), with AWS's names. A target is initial until its
// first checks have decided.
const initial, healthy, unhealthy = "initial", "healthy", "unhealthy"

// unhealthyDraining is the state of an unhealthy target that keeps its connections for its group's draining interval.
const unhealthyDraining = "unhealthy.draining"

// terminatesUnhealthy reports whether a group closes a target's connections as soon as the target is unhealthy.
func terminatesUnhealthy(g *agentpb.Balancer_TargetGroup) bool {
	return g.Attributes["target_health_state.unhealthy.connection_termination.enabled"] != "false"
}

// drainingInterval returns how long a group's targets keep their connections after they become unhealthy. It is 0 if
// the group closes them at once.
func drainingInterval(g *agentpb.Balancer_TargetGroup) time.Duration {
	if terminatesUnhealthy(g) {
		return 0
	}
	return time.Duration(intAttribute(g.Attributes, "target_health_state.unhealthy.draining_interval_seconds", 0)) * time.Second
}

// endsConnections reports whether a group closes the connections of an unhealthy target, either at once or after the
// draining interval.
func endsConnections(g *agentpb.Balancer_TargetGroup) bool {
	return !isHTTP(g.Protocol) && (terminatesUnhealthy(g) || drainingInterval(g) > 0)
}

// targetHealth is a target's health state and the reason for it.
type targetHealth = agentpb.NodeStatus_Health

// healthByTarget maps target IDs to their health.
type healthByTarget = map[string]*targetHealth

// checker runs the periodic health checks of one target.
type checker struct {
	group  *agentpb.Balancer_TargetGroup // the target's group, with the settings of the checks
	stop   context.CancelFunc            // ends the checks
	result atomic.Pointer[targetHealth]  // the target's current health
}

// syncCheckers starts and stops checkers so that each target has one, and returns the targets' current health. Targets
// that are being removed from their group (Draining) are not checked.
func (n *node) syncCheckers(ctx context.Context, b *agentpb.Balancer) healthByTarget {
	out, before := healthByTarget{}, n.checkers
	n.checkers = map[string]*checker{}
	n.logsHealthChecks.Store(b.Attributes["health_check_logs.s3.enabled"] == "true")

	for _, g := range b.Groups {
		for _, t := range g.Targets {
			if t.Draining {
				continue
			}
			c := before[t.Id]
			if c != nil && proto.Equal(c.group.Check, g.Check) && maps.Equal(c.group.Attributes, g.Attributes) {
				delete(before, t.Id)
			} else {
				c = n.startChecker(ctx, g, t)
			}
			n.checkers[t.Id], out[t.Id] = c, c.result.Load()
		}
	}

	for _, c := range before {
		c.stop()
	}
	return out
}

// startChecker starts a goroutine that checks a target periodically. The target's state changes only after as many
// consecutive failures or successes as the group requires, except that a new target is healthy after one success.
func (n *node) startChecker(ctx context.Context, g *agentpb.Balancer_TargetGroup, t *agentpb.Balancer_Target) *checker {
	c := &checker{group: g}
	ctx, c.stop = context.WithCancel(ctx)

	state := initial
	if t.Healthy || g.Check == nil {
		state = healthy
	}
	c.result.Store(&targetHealth{State: state})
	if g.Check == nil {
		return c
	}

	n.running.Go(func() {
		var drainsUntil time.Time
		for contrary := int32(0); ; { // consecutive results that contradict the current state
			began := time.Now()
			next := began.Add(time.Duration(g.Check.IntervalMs) * time.Millisecond)
			f, needed := n.probe(ctx, g, t.Address), g.Check.Unhealthy
			if ctx.Err() != nil {
				return
			}
			n.logHealthCheck(g, t.Address, f, began)

			if f.State == healthy {
				needed = g.Check.Healthy
				if state == initial {
					needed = 1
				}
			}

			contrary++
			if f.State == state || contrary >= needed {
				if state == healthy && f.State == unhealthy {
					drainsUntil = time.Now().Add(drainingInterval(g))
				}
				if state, contrary = f.State, 0; state == unhealthy && time.Now().Before(drainsUntil) {
					f.State = unhealthyDraining
				}
				if !proto.Equal(c.result.Swap(f), f) {
					n.changed.Store(true)
				}
			}

			if !backoff.Sleep(ctx, time.Until(next)) {
				return
			}
		}
	})
	return c
}

// probe checks the target at address once, and returns the result of that one check.
func (n *node) probe(ctx context.Context, g *agentpb.Balancer_TargetGroup, address string) *targetHealth {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(g.Check.TimeoutMs)*time.Millisecond)
	defer cancel()
	to, _ := netip.ParseAddrPort(address) // an invalid address fails in dial
	to = netip.AddrPortFrom(to.Addr(), cmp.Or(uint16(g.Check.Port), to.Port()))

	conn, err := n.dial(ctx, to)
	if err == nil {
		defer conn.Close()
		if g.Attributes["proxy_protocol_v2.enabled"] == "true" {
			// The target expects each connection to begin with a PROXY protocol header, which normally carries the
			// client's address. This header says that there is no client.
			_, err = io.WriteString(conn, "\r\n\r\n\x00\r\nQUIT\n\x20\x00\x00\x00")
		}
	}

	code := 0
	if err == nil && isHTTP(g.Check.Protocol) {
		if code, err = requestStatus(ctx, conn, g); err == nil && !matches(g.Check.Matcher, code) {
			return &targetHealth{State: unhealthy, Reason: "Target.ResponseCodeMismatch", Text: fmt.Sprintf("Health checks failed with these codes: [%d]", code)}
		}
	}

	switch {
	case err == nil:
		return &targetHealth{State: healthy}
	case ctx.Err() != nil:
		return &targetHealth{State: unhealthy, Reason: "Target.Timeout", Text: "Request timed out"}
	}
	return &targetHealth{State: unhealthy, Reason: "Target.FailedHealthChecks", Text: "Health checks failed"}
}

// dial connects to a target from the load balancer's network namespace. It enters the namespace only to create the
// socket. A goroutine is locked to its thread while inside, so connecting there would block one thread for each
// unresponsive target.
func (n *node) dial(ctx context.Context, to netip.AddrPort) (net.Conn, error) {
	family := syscall.AF_INET
	if to.Addr().Is6() {
		family = syscall.AF_INET6
	}

	// A socket stays in the namespace where it was created. Dup3 replaces the dialer's socket with one from the node's
	// namespace.
	d := net.Dialer{Control: func(_, _ string, c syscall.RawConn) error {
		return n.InNamespace(func() error {
			inside, err := syscall.Socket(family, syscall.SOCK_STREAM|syscall.SOCK_NONBLOCK|syscall.SOCK_CLOEXEC, 0)
			if err != nil {
				return fmt.Errorf("create a socket in the node's namespace: %w", err)
			}
			defer syscall.Close(inside)
			closed := c.Control(func(fd uintptr) { err = syscall.Dup3(inside, int(fd), syscall.O_CLOEXEC) })
			return errors.Join(closed, err)
		})
	}}
	return d.DialContext(ctx, "tcp", to.String())
}

// requestStatus sends the health check request over conn, and returns the target's HTTP or gRPC status code.
func requestStatus(ctx context.Context, conn net.Conn, g *agentpb.Balancer_TargetGroup) (int, error) {
	t := &http.Transport{
		DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil },
		// Like AWS's load balancers, do not verify the target's certificate.
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true},
		Protocols:       new(http.Protocols), DisableKeepAlives: true, MaxResponseHeaderBytes: 64 << 10,
	}
	h2 := g.Version == "HTTP2" || g.Version == "GRPC"
	t.Protocols.SetHTTP1(!h2)
	t.Protocols.SetHTTP2(h2)
	t.Protocols.SetUnencryptedHTTP2(h2)

	r, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.ToLower(g.Check.Protocol)+"://"+conn.RemoteAddr().String()+g.Check.Path, nil)
	if err != nil {
		return 0, err
	}
	r.Header.Set("User-Agent", "ELB-HealthChecker/2.0")
	if g.Version == "GRPC" {
		r.Method, r.Body = http.MethodPost, io.NopCloser(bytes.NewReader(make([]byte, 5))) // one empty message
		r.Header.Set("Content-Type", "application/grpc")
		r.Header.Set("TE", "trailers")
	}

	answer, err := t.RoundTrip(r)
	if err != nil {
		return 0, err
	}
	defer answer.Body.Close()
	_, _ = io.CopyN(io.Discard, answer.Body, 64<<10) // gRPC's trailers follow the body
	if g.Version == "GRPC" {
		return strconv.Atoi(cmp.Or(answer.Header.Get("Grpc-Status"), answer.Trailer.Get("Grpc-Status")))
	}
	return answer.StatusCode, nil
}

// matches reports whether a status code is in a list such as "200,300-399".
func matches(matcher string, code int) bool {
	for part := range strings.SplitSeq(matcher, ",") {
		from, to, _ := strings.Cut(strings.TrimSpace(part), "-")
		low, _ := strconv.Atoi(from)
		if high, _ := strconv.Atoi(cmp.Or(to, from)); low <= code && code <= high {
			return true
		}
	}
	return false
}
