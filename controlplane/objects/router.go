package objects

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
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

	routeLife    = 5 * time.Second
	probeTimeout = 3 * time.Second
)

// Router sends each request to the engine of a server that has the bucket's store.
type Router struct {
	Location Location
	Local    *Process
	// Servers returns the cluster's servers in the same order on each server, the leader first. The entry of this server is
	// nil. If several servers have a store, all requests thus go to one engine, whose count for quotas stays right.
	// Nil means that this server is the only one.
	Servers func() []http.RoundTripper

	creating sync.Mutex
	routes   sync.Map // by store
}

type route struct {
	peer     http.RoundTripper // nil is this server
	until    time.Time
	renewing atomic.Bool
}

// NewStore returns the ID of this server's store, and creates the store if necessary.
func (r *Router) NewStore() (string, error) {
	r.creating.Lock()
	defer r.creating.Unlock()
	return r.Location.initialize()
}

// Send sends a request that Request.HTTP returned.
func (r *Router) Send(store string, req *http.Request) (*http.Response, error) {
	peer, err := r.find(req.Context(), store)
	if err != nil {
		return nil, err
	}
	if peer == nil {
		return r.Local.RoundTrip(req)
	}
	req.Header.Set(headerTarget, req.URL.RequestURI())
	resp, err := sendToPeer(peer, store, req)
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
func (r *Router) find(ctx context.Context, store string) (http.RoundTripper, error) {
	stored, ok := r.routes.Load(store)
	if !ok || time.Since(stored.(*route).until) > routeLife {
		return r.search(ctx, store)
	}
	known := stored.(*route)
	if time.Now().After(known.until) && !known.renewing.Swap(true) {
		go r.search(context.Background(), store) // if it fails, a later request searches and reports why
	}
	return known.peer, nil
}

func (r *Router) search(ctx context.Context, store string) (http.RoundTripper, error) {
	servers := []http.RoundTripper{nil}
	if r.Servers != nil {
		servers = r.Servers()
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	answers := make([]chan error, len(servers))
	for i, peer := range servers {
		answers[i] = make(chan error, 1)
		go func() { answers[i] <- r.probe(ctx, peer, store) }()
	}
	var errs []error
	for i, peer := range servers {
		err := <-answers[i]
		if err == nil {
			r.routes.Store(store, &route{peer: peer, until: time.Now().Add(routeLife)})
			return peer, nil
		}
		errs = append(errs, err)
	}
	return nil, fmt.Errorf("no reachable server has the object store %s: %w", store, errors.Join(errs...))
}

// probe returns nil if a server has a store.
func (r *Router) probe(ctx context.Context, peer http.RoundTripper, store string) error {
	if peer != nil {
		resp, err := sendToPeer(peer, store, (&http.Request{Method: http.MethodGet, Header: http.Header{}}).WithContext(ctx))
		if err != nil {
			return err
		}
		return resp.Body.Close()
	}
	id, err := r.Location.StoreID()
	if err == nil && (id != store || id == "") {
		err = fmt.Errorf("the store's ID at %s is %q", r.Location.Dir+r.Location.Endpoint, id)
	}
	return err
}

// ServePeer answers another server's request at PeerPath.
func (r *Router) ServePeer(w http.ResponseWriter, req *http.Request) {
	store, target := req.Header.Get(headerStore), req.Header.Get(headerTarget)
	if err := r.probe(req.Context(), nil, store); err != nil {
		http.Error(w, err.Error(), http.StatusMisdirectedRequest)
		return
	}
	if target == "" {
		w.Header().Set(headerStore, store)
		return
	}
	u, err := url.Parse("http://engine" + target)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	out := req.Clone(req.Context())
	out.URL, out.Host, out.RequestURI = u, "", ""
	resp, err := r.Local.RoundTrip(out)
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
