package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptrace"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The paths of requests between servers.
const (
	pathReadIndex = "/v1/peer/read-index"
	pathCall      = "/v1/peer/call"
	pathStatus    = "/v1/peer/status"
	// PathOperator is the prefix under which the leader serves operator requests that another server relays.
	PathOperator = "/v1/operator"
)

// outcome is the header that reports the result of a forwarded call.
const outcome = "Mica-Outcome"

const (
	outcomeDone      = "done"       // the body is the response's inner XML
	outcomeRefused   = "refused"    // the body is an apierr.Error
	outcomeNotLeader = "not-leader" // nothing was done
	outcomeUnknown   = "unknown"
)

const (
	askLimit = 5 * time.Second
	// patience is how long a request that changes nothing waits for a leader.
	patience = 10 * time.Second
)

// AskLeader requests the leader's read index: the revision that a linearizable read must wait for. The Raft node calls
// it.
func (c *Cluster) AskLeader(ctx context.Context, leader consensus.Server) (int64, error) {
	return c.asker.share(ctx, leader)
}

func (c *Cluster) readIndex(ctx context.Context, leader consensus.Server) (int64, error) {
	ctx, cancel := whileLeads(ctx, c.node.Load(), leader.ID, 0)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+leader.Address+pathReadIndex, nil)
	if err != nil {
		return 0, err
	}
	resp, err := c.client.Do(req)
	if err != nil {
		return 0, errors.Join(store.ErrNotLeader, err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(io.LimitReader(resp.Body, 1<<10))
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", resp.Status, b)
	}
	if err != nil {
		return 0, errors.Join(store.ErrNotLeader, err)
	}
	return strconv.ParseInt(string(b), 10, 64)
}

// leaders is a node's knowledge of the current leader.
type leaders interface {
	LeaderServer() consensus.Server
	LeaderMoved() <-chan struct{}
}

// lastWord is how long a replaced leader has to report the outcome of a call. It learns the outcome from the next
// leader, and no other server can report it.
const lastWord = 3 * time.Second

// whileLeads returns a context that is cancelled once a server other than id has been the leader for the duration
// while, so that a slow former leader does not block its callers. If no leader is known, it waits for patience instead:
// this server may be busy and have missed some heartbeats, while the leader is still processing calls.
func whileLeads(ctx context.Context, n leaders, id string, while time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		var over <-chan time.Time
		for was := id; ; {
			moved := n.LeaderMoved()
			if now := n.LeaderServer().ID; now != was {
				was = now
				switch now {
				case id:
					over = nil
				case "":
					over = time.After(patience)
				default:
					over = time.After(while)
				}
			}
			select {
			case <-moved:
			case <-over:
				return
			case <-ctx.Done():
				return
			}
		}
	}()
	return ctx, cancel
}

// Leads implements server.Forwarder.
func (c *Cluster) Leads() bool { return c.node.Load().Leader() }

// Settled implements server.Forwarder.
func (c *Cluster) Settled(ctx context.Context) error { return c.node.Load().AwaitLeader(ctx) }

// Forward implements server.Forwarder. It sends a call to the leader, which executes it.
func (c *Cluster) Forward(ctx context.Context, call server.Forwarded) ([]byte, error) {
	leader := c.node.Load().LeaderServer()
	if leader.ID == "" || leader.ID == c.ID() {
		return nil, store.ErrNotLeader
	}
	body, err := json.Marshal(call)
	if err != nil {
		return nil, err
	}
	while := lastWord
	if call.Again {
		while = 0
	}
	ctx, cancel := whileLeads(ctx, c.node.Load(), leader.ID, while)
	defer cancel()
	// Until a connection exists, nothing can have been sent. After that, only the leader's response makes the outcome
	// certain.
	var asked atomic.Bool
	traced := httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { asked.Store(true) }})
	req, err := http.NewRequestWithContext(traced, http.MethodPost, "https://"+leader.Address+pathCall, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	resp, err := c.client.Do(req)
	if err == nil {
		defer resp.Body.Close()
		body, err = io.ReadAll(resp.Body)
	}
	if err != nil {
		if asked.Load() {
			return nil, errors.Join(store.ErrUnknownOutcome, err)
		}
		return nil, errors.Join(store.ErrNotLeader, err)
	}
	switch resp.Header.Get(outcome) {
	case outcomeDone:
		return body, nil
	case outcomeNotLeader:
		return nil, store.ErrNotLeader
	case outcomeRefused:
		refusal := new(apierr.Error)
		if err := json.Unmarshal(body, refusal); err != nil {
			return nil, errors.Join(store.ErrUnknownOutcome, err)
		}
		return nil, refusal
	}
	return nil, fmt.Errorf("%w: the leader responded with %s: %s", store.ErrUnknownOutcome, resp.Status, body)
}

// ServeCalls handles the calls that other servers send with Forward, by passing them to run.
func (c *Cluster) ServeCalls(run func(context.Context, server.Forwarded) ([]byte, error)) {
	c.mux.HandleFunc("POST "+pathCall, serversOnly(func(w http.ResponseWriter, r *http.Request) {
		var call server.Forwarded
		if err := json.NewDecoder(r.Body).Decode(&call); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		answer, err := run(r.Context(), call)
		say := outcomeDone
		if err != nil {
			refusal, is := errors.AsType[*apierr.Error](err)
			switch {
			case is:
				say = outcomeRefused
				answer, _ = json.Marshal(refusal) // cannot fail: only strings and a number
			case errors.Is(err, store.ErrNotLeader):
				say = outcomeNotLeader
			default:
				say, answer = outcomeUnknown, []byte(err.Error())
			}
		}
		w.Header().Set(outcome, say)
		_, _ = w.Write(answer) // an error means that the calling server is gone
	}))
}

// Ask sends a GET request to the leader, and decodes the JSON response into out.
func (c *Cluster) Ask(ctx context.Context, path string, out any) error {
	leader := c.node.Load().LeaderServer()
	if leader.ID == "" {
		return errNoLeader
	}
	body, err := c.get(ctx, leader.Address, path)
	if err != nil {
		return err
	}
	defer body.Close()
	return json.NewDecoder(body).Decode(out)
}

// Find requests a path from each other server in turn, and returns the first successful response. It returns
// fs.ErrNotExist if all servers respond that they do not have the path.
func (c *Cluster) Find(ctx context.Context, path string) (io.ReadCloser, error) {
	failed, nowhere := errors.New("no other server has it"), true
	for s := range store.Servers.List(c.node.Load().Stale()) {
		if s.ID == c.ID() {
			continue
		}
		body, err := c.get(ctx, s.Address, path)
		if err == nil {
			return body, nil
		}
		failed, nowhere = errors.Join(failed, err), nowhere && errors.Is(err, fs.ErrNotExist)
	}
	if nowhere {
		return nil, fmt.Errorf("%s: %w on another server", path, fs.ErrNotExist)
	}
	return nil, failed
}

func (c *Cluster) get(ctx context.Context, address, path string) (io.ReadCloser, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+path, nil)
	if err != nil {
		return nil, err
	}
	resp, err := c.client.Do(req)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode != http.StatusOK {
		b, _ := io.ReadAll(io.LimitReader(resp.Body, 4<<10)) // only for the message
		resp.Body.Close()
		err := fmt.Errorf("%s: %s: %s", address, resp.Status, bytes.TrimSpace(b))
		if resp.StatusCode == http.StatusNotFound {
			err = fmt.Errorf("%w: %w", fs.ErrNotExist, err)
		}
		return nil, err
	}
	return resp.Body, nil
}
