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

	creating sync.Mutex
	routes   sync.Map // by store
}

type route struct {
	engine   *Process // nil if another server has the store
	peer     http.RoundTripper
	place    string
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
	resp, err := sendToPeer(to.peer, store, req)
	if err != nil {
		r.routes.Delete(store)
	}
	return resp, err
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

// find renews an old route in the background, because a search waits for the servers that are down.
func (r *Router) find(ctx context.Context, store string) (*route, error) {
	stored, ok := r.routes.Load(store)
	if !ok || time.Since(stored.(*route).until) > routeLife {
		return r.search(ctx, store)
	}
	known := stored.(*route)
	if time.Now().After(known.until) && !known.renewing.Swap(true) {
		go r.search(context.Background(), store) // if it fails, a later request searches and reports why
	}
	return known, nil
}

func (r *Router) search(ctx context.Context, store string) (*route, error) {
	if store == "" { // a server's refusal, which names no store, would look like a match
		return nil, errors.New("the bucket has lost its store, and is about to get a new one")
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
			r.routes.Store(store, found)
			return found, nil
		}
		errs = append(errs, err)
	}
	return nil, fmt.Errorf("no reachable server has the object store %s: %w", store, errors.Join(errs...))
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
