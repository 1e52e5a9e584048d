package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	// relayed is the header that marks a request which another server relayed. A request is relayed only once.
	relayed = "Mica-Relayed"
	// pathOverview is the operator request that is answered even without a leader.
	pathOverview = "/v1/cluster"

	// If the leader is lost, a request is retried on the next leader, up to relayTries attempts in total. Each retry
	// waits for relayPause, unless there already is a new leader.
	relayTries = 20
	relayPause = 500 * time.Millisecond
	// keptBody is how much of a request's body is buffered for retries.
	keptBody = 64 << 10
)

// onLeader returns a handler that runs h if this server is the leader, and otherwise relays the request to the leader.
func (c *Cluster) onLeader(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) { c.toLeader(w, r, "", h) }
}

// OnLeader returns a handler for any server that has the leader serve the requests for the paths below a prefix.
func (c *Cluster) OnLeader(prefix string, h http.Handler) http.Handler {
	c.HandleLeader(prefix, h.ServeHTTP)
	return c.onLeader(h.ServeHTTP)
}

// Operator returns the handler for the operator's socket on any server. Requests for which local returns true are
// served by this server, and all other requests by the leader.
func (c *Cluster) Operator(h http.Handler, local func(*http.Request) bool) http.Handler {
	c.mux.Handle(PathOperator+"/", serversOnly(http.StripPrefix(PathOperator, c.onLeader(h.ServeHTTP)).ServeHTTP))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if local(r) || (c.Leads() && isUpload(r)) {
			h.ServeHTTP(w, r)
			return
		}
		c.toLeader(w, r, PathOperator, h)
	})
}

// isUpload reports whether a request's body cannot be kept for a retry. A handler may refuse such a request before the
// client sends the body.
func isUpload(r *http.Request) bool {
	return r.ContentLength < 0 || r.ContentLength >= keptBody || r.Header.Get("Expect") != ""
}

// toLeader serves a request on the leader. If this server is the leader, it calls here. Otherwise it relays the
// request, with prefix added to its path. If the leader is lost meanwhile, the request goes to the next leader, unless
// the first leader may have changed something.
func (c *Cluster) toLeader(w http.ResponseWriter, r *http.Request, prefix string, here http.Handler) {
	n := c.node.Load()
	if r.Header.Get(relayed) != "" {
		if n.Leader() && serveAsLeader(w, r, here) {
			return
		}
		w.Header().Set(outcome, outcomeNotLeader)
		operator.Refuse(w, http.StatusServiceUnavailable, errNoLeader)
		return
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, keptBody))
	if err != nil {
		operator.Refuse(w, http.StatusBadRequest, err)
		return
	}
	whole, rest := len(body) < keptBody, r.Body
	for try := 1; ; try++ {
		r.Body = io.NopCloser(bytes.NewReader(body))
		if !whole {
			r.Body = readCloser{io.MultiReader(bytes.NewReader(body), rest), rest}
		}
		moved := n.LeaderMoved()
		if !c.awaitLeader(w, r, prefix+r.URL.Path == PathOperator+pathOverview) {
			return
		}
		leader := n.LeaderServer()
		if n.Leader() && serveAsLeader(w, r, here) {
			return
		}
		again, lost := true, errNoLeader // the leader was lost a moment ago
		if leader.ID != "" && leader.ID != c.ID() {
			again, lost = c.relay(w, r, prefix, leader)
		}
		if lost == nil || r.Context().Err() != nil {
			return
		}
		if try == relayTries || !whole || !again {
			operator.Refuse(w, http.StatusBadGateway, lost)
			return
		}
		select {
		case <-moved:
		case <-time.After(relayPause):
		case <-r.Context().Done():
		}
	}
}

type readCloser struct {
	io.Reader
	io.Closer
}

// awaitLeader waits for a leader. If none is elected, it responds to the request itself and returns false. A request
// for the cluster's status waits only if enough voters respond to elect a leader.
func (c *Cluster) awaitLeader(w http.ResponseWriter, r *http.Request, overview bool) bool {
	if overview && c.node.Load().LeaderServer().ID == "" {
		if o := c.survey(r.Context()); o.Leader == "" && o.Answer < o.Needed() {
			writeJSON(w, o)
			return false
		}
	}
	ctx, cancel := context.WithTimeout(r.Context(), patience)
	defer cancel()
	err := c.Settled(ctx)
	switch {
	case err == nil:
		return true
	case overview:
		writeJSON(w, c.survey(r.Context()))
	default:
		operator.Refuse(w, http.StatusServiceUnavailable,
			fmt.Errorf("%w; `mica cluster status` shows which servers are unreachable", errNoLeader))
	}
	return false
}

// survey requests the status of all servers, as the leader normally does.
func (c *Cluster) survey(ctx context.Context) Overview {
	h := &health{peers: map[string]*heard{}}
	n := c.node.Load()
	c.probe(ctx, n, h)
	servers := c.viewWith(n, h)
	for i := range servers {
		s := &servers[i]
		if s.Healthy {
			continue
		}
		s.Heard = time.Time{} // this server has not tracked earlier responses
		if strings.Contains(s.Err, context.DeadlineExceeded.Error()) {
			s.Err = "no response"
		}
	}
	return c.overviewOf(servers)
}

// CheckQuorumLost returns an error if this server reaches enough voters to elect a leader.
func (c *Cluster) CheckQuorumLost(ctx context.Context) error {
	if o := c.survey(ctx); o.Answer >= o.Needed() {
		return fmt.Errorf("the cluster has a quorum, because %d of %d voters are reachable. "+
			"To give up a lost server, run `mica cluster remove SERVER_ID`", o.Answer, o.Voters)
	}
	return nil
}

// relay proxies a request to the leader. If the leader is lost before it responds, relay writes nothing and returns an
// error. again then reports whether a retry is safe.
func (c *Cluster) relay(w http.ResponseWriter, r *http.Request, prefix string, leader consensus.Server) (again bool, lost error) {
	ctx, cancel := whileLeads(r.Context(), c.node.Load(), leader.ID, 0)
	defer cancel()
	var asked atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { asked.Store(true) }})
	proxy := &httputil.ReverseProxy{
		Transport: c.client.Transport,
		Rewrite: func(p *httputil.ProxyRequest) {
			p.Out.URL.Path, p.Out.URL.RawPath = prefix+p.Out.URL.Path, ""
			p.SetURL(&url.URL{Scheme: "https", Host: leader.Address})
			p.Out.Header.Set(relayed, c.ID())
		},
		ModifyResponse: func(resp *http.Response) error {
			if resp.Header.Get(outcome) == outcomeNotLeader {
				return store.ErrNotLeader
			}
			return nil
		},
		ErrorHandler: func(_ http.ResponseWriter, _ *http.Request, err error) {
			lost = fmt.Errorf("the leader, %s at %s, is not responding: %w", leader.ID, leader.Address, err)
			again = errors.Is(err, store.ErrNotLeader) || !asked.Load() || repeatable(r)
			if !again {
				lost = fmt.Errorf("%w. The request may have succeeded; check before you try again", lost)
			}
		},
	}
	proxy.ServeHTTP(w, r.WithContext(ctx))
	return again, lost
}

// repeatable reports whether a request may be sent twice. The leader's own removal must be repeatable, because that
// leader steps down before it responds.
func repeatable(r *http.Request) bool {
	removesMember := r.Method == http.MethodDelete && strings.HasPrefix(r.URL.Path, "/v1/members/")
	return removesMember || r.Method == http.MethodGet || r.Method == http.MethodHead
}
