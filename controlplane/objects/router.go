package objects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// PeerPath is where other servers reach a server's engine.
const PeerPath = "/v1/peer/objects"

const (
	// headerStore is the store that a request between servers is for.
	headerStore = "Mica-Store"
	// headerTarget has the engine's path and query, which no handler on the way may clean. Without it, a request only
	// asks whether the server has the store.
	headerTarget = "Mica-Target"
	// headerPlace is in the answer to that question. It has the store's Location as text, escaped like a query.
	headerPlace = "Mica-Place"

	routeLife    = 5 * time.Second
	probeTimeout = 3 * time.Second
)

var (
	// errNoServer says that none of a cluster's reachable servers has a store.
	errNoServer = errors.New("no reachable server has the object store")
	// errNoStore is the error for a bucket that is failing over, or whose server was removed.
	errNoStore = errors.New("the bucket is being restored on another server")
)

// Router sends each request to the engine of a server that has the bucket's store.
type Router struct {
	// Location and Local are this server's first store, and Others are the engines of its further stores.
	Location Location
	Local    *Process
	Others   []*Process
	Ceph     *CephStore // may be nil
	// Preferred says that the operator has chosen Location for new buckets.
	Preferred bool
	// Witness says that this server has no stores, whatever its settings name.
	Witness bool
	// Servers returns the cluster's servers in the same order on each server, the leader first. The entry of this server is
	// nil. If several servers have a store, all requests thus go to one engine, whose count for quotas stays right.
	// Nil means that this server is the only one.
	Servers func() []http.RoundTripper
	// Self is this server's ID in its cluster.
	Self string

	creating sync.Mutex
	routes   sync.Map // by store
}

type route struct {
	engine   *Process // nil if another server has the store
	peer     http.RoundTripper
	place    string
	missing  error // is set instead of the fields above if a search has waited in vain
	until    time.Time
	renewing atomic.Bool
}

// NewStore returns the ID of this server's first store, and creates the store if necessary.
func (r *Router) NewStore() (string, error) {
	if r.Witness {
		return "", errors.New("the leader is a witness, which stores no buckets; try again in a few seconds")
	}

	r.creating.Lock()
	defer r.creating.Unlock()
	return r.Location.initialize()
}

// Send sends a request that Request.HTTP returned.
func (r *Router) Send(store string, req *http.Request) (*http.Response, error) {
	to, err := r.find(req.Context(), store)
	if err != nil {
		return nil, err
	}
	if to.engine != nil {
		return to.engine.RoundTrip(req)
	}
	req.Header.Set(headerTarget, req.URL.RequestURI())
	ctx, done := r.whileReachable(req.Context(), store)
	resp, err := sendToPeer(to.peer, store, req.WithContext(ctx))
	if err != nil {
		defer done()
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}

		// A new search says whether the server is gone, or only this request has failed.
		r.routes.CompareAndDelete(store, to)
		_, missing := r.find(ctx, store)
		return nil, cmp.Or(missing, err)
	}

	resp.Body = watchedBody{resp.Body, done}
	return resp, nil
}

// whileReachable returns a context that ends when no server has a store. A machine that loses power does not close its
// connections, so a request would otherwise wait for TCP's timeout of many minutes.
func (r *Router) whileReachable(ctx context.Context, store string) (_ context.Context, done func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	watcher := time.AfterFunc(time.Second, func() {
		for {
			if _, err := r.find(ctx, store); err != nil {
				cancel(err)
			}
			if !backoff.Sleep(ctx, time.Second) {
				return
			}
		}
	})

	return ctx, func() {
		watcher.Stop()
		cancel(nil)
	}
}

// watchedBody ends the watch of whileReachable when it is closed.
type watchedBody struct {
	io.ReadCloser
	done func()
}

func (b watchedBody) Close() error {
	defer b.done()
	return b.ReadCloser.Close()
}

func sendToPeer(peer http.RoundTripper, store string, req *http.Request) (*http.Response, error) {
	req.Header.Set(headerStore, store)
	req.URL = &url.URL{Path: PeerPath}
	resp, err := peer.RoundTrip(req)
	if err == nil && resp.Header.Get(headerStore) != store {
		defer resp.Body.Close()
		text, _ := io.ReadAll(io.LimitReader(resp.Body, 1<<10)) // it only adds to the message
		return nil, fmt.Errorf("%s: %s", resp.Status, text)
	}
	return resp, err
}

// find renews an old route in the background, because a search waits for the servers that are down. For the same reason, it
// repeats the error of a search that has timed out, while the next search runs.
func (r *Router) find(ctx context.Context, store string) (*route, error) {
	stored, ok := r.routes.Load(store)
	if !ok || time.Since(stored.(*route).until) > routeLife {
		return r.search(ctx, store)
	}
	known := stored.(*route)
	if time.Now().After(known.until) && !known.renewing.Swap(true) {
		go r.renew(store, known)
	}
	if known.missing != nil {
		return nil, known.missing
	}
	return known, nil
}

// renew searches for a store again. One failure does not end a route, because a busy server can answer late.
func (r *Router) renew(store string, old *route) {
	if old.missing != nil {
		_, _ = r.search(context.Background(), store) // it records its result
		r.routes.CompareAndDelete(store, old)
	} else if found, err := r.ask(context.Background(), store); err == nil {
		r.routes.Store(store, found)
	}
}

// search asks the servers for a store, and records the result.
func (r *Router) search(ctx context.Context, store string) (*route, error) {
	found, err := r.ask(ctx, store)
	if err == nil {
		r.routes.Store(store, found)
	} else if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		r.routes.Store(store, &route{missing: err, until: time.Now()})
	}
	return found, err
}

func (r *Router) ask(ctx context.Context, store string) (*route, error) {
	if store == "" { // a server's refusal, which names no store, would look like a match
		return nil, errNoStore
	}
	servers := []http.RoundTripper{nil}
	if r.Servers != nil {
		servers = r.Servers()
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	answers, routes := make([]chan error, len(servers)), make([]*route, len(servers))
	for i, peer := range servers {
		answers[i], routes[i] = make(chan error, 1), &route{peer: peer}
		go func() { answers[i] <- r.probe(ctx, routes[i], store) }()
	}
	var errs []error
	for i, found := range routes {
		err := <-answers[i]
		if err == nil {
			found.until = time.Now().Add(routeLife)
			return found, nil
		}
		errs = append(errs, err)
	}
	if len(servers) == 1 && servers[0] == nil {
		return nil, fmt.Errorf("this server does not have the object store %s: %w", store, errs[0])
	}
	return nil, fmt.Errorf("%w %s, so its server may be down; the servers answered: %w", errNoServer, store, errors.Join(errs...))
}

// probe completes a route if its server has a store.
func (r *Router) probe(ctx context.Context, to *route, store string) (err error) {
	if to.peer == nil {
		to.engine, err = r.engineOf(store)
		return err
	}
	resp, err := sendToPeer(to.peer, store, (&http.Request{Method: http.MethodGet, Header: http.Header{}}).WithContext(ctx))
	if err != nil {
		return err
	}
	to.place, _ = url.QueryUnescape(resp.Header.Get(headerPlace)) // a server from before schema 16 sends none
	return resp.Body.Close()
}

func (r *Router) engines() []*Process {
	if r.Witness {
		return nil
	}
	return slices.Concat([]*Process{r.Local}, r.Others, r.Ceph.engines())
}

// engineOf returns this server's engine for a store.
func (r *Router) engineOf(store string) (*Process, error) {
	if r.Witness {
		return nil, errors.New("a witness stores no buckets")
	}

	var errs []error
	for _, p := range r.engines() {
		id, err := p.config.Location.StoreID()
		if err == nil && id == store && id != "" {
			return p, nil
		}
		errs = append(errs, cmp.Or(err, fmt.Errorf("the store's ID at %s is %q", p.config.Location, id)))
	}
	return nil, errors.Join(errs...)
}

// Close ends all engines for good.
func (r *Router) Close() {
	for _, p := range r.engines() {
		p.Close()
	}
}

// ServePeer answers another server's request at PeerPath.
func (r *Router) ServePeer(w http.ResponseWriter, req *http.Request) {
	store, target := req.Header.Get(headerStore), req.Header.Get(headerTarget)
	engine, err := r.engineOf(store)
	if err != nil {
		http.Error(w, err.Error(), http.StatusMisdirectedRequest)
		return
	}
	if target == "" {
		w.Header().Set(headerStore, store)
		w.Header().Set(headerPlace, url.QueryEscape(engine.config.Location.String()))
		return
	}
	u, err := url.Parse("http://engine" + target)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	out := req.Clone(req.Context())
	out.URL, out.Host, out.RequestURI = u, "", ""
	resp, err := engine.RoundTrip(out)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer resp.Body.Close()
	maps.Copy(w.Header(), resp.Header)
	w.Header().Set(headerStore, store)
	w.WriteHeader(resp.StatusCode)
	if _, err := Copy(w, resp.Body); err != nil {
		panic(http.ErrAbortHandler) // so that the other server sees a broken response, not a short one
	}
}
