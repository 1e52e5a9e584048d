package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// HandleServers registers a handler that only other servers may call.
func (c *Cluster) HandleServers(pattern string, h http.HandlerFunc) {
	c.mux.HandleFunc(pattern, serversOnly(h))
}

// Ask posts a JSON request to a path on another server, and decodes the JSON response.
type Ask func(ctx context.Context, path string, question, answer any) error

// Others returns an Ask function for each other server, by server ID.
func (c *Cluster) Others() map[string]Ask {
	out := map[string]Ask{}
	for id, address := range c.others(c.node.Load()) {
		out[id] = func(ctx context.Context, path string, question, answer any) error {
			return c.post(ctx, address, path, question, answer)
		}
	}
	return out
}

func (c *Cluster) post(ctx context.Context, address, path string, question, answer any) error {
	b, err := json.Marshal(question)
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+address+path, bytes.NewReader(b))
	if err != nil {
		return err
	}
	resp, err := c.client.Do(r)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(io.LimitReader(resp.Body, 4<<10))
		return fmt.Errorf("%s: %s: %s", address, resp.Status, strings.TrimSpace(string(text)))
	}
	return json.NewDecoder(resp.Body).Decode(answer)
}

// Transports returns a transport to each server: the leader first, then the others by their IDs. This server's entry is
// nil. A transport sets the scheme and host of its requests.
func (c *Cluster) Transports() (all []http.RoundTripper) {
	n := c.node.Load()
	byID, leader := map[string]http.RoundTripper{c.ID(): nil}, n.LeaderServer().ID
	for id, address := range c.others(n) {
		byID[id] = serverTransport{c.client.Transport, address}
	}
	for _, id := range slices.Sorted(maps.Keys(byID)) {
		if id == leader {
			all = slices.Insert(all, 0, byID[id])
		} else {
			all = append(all, byID[id])
		}
	}
	return all
}

type serverTransport struct {
	http.RoundTripper
	address string
}

func (t serverTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.URL.Scheme, r.URL.Host = "https", t.address
	return t.RoundTripper.RoundTrip(r)
}
