package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// HandleServers adds a path that other servers may ask this one for.
func (c *Cluster) HandleServers(pattern string, h http.HandlerFunc) {
	c.mux.HandleFunc(pattern, serversOnly(h))
}

// Ask posts a question to a path of another server, and reads its answer, both in JSON.
type Ask func(ctx context.Context, path string, question, answer any) error

// Others returns how to ask each of the other servers, by their ids.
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
