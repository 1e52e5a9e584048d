package console

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathSessions is the path of the session list on the operator's socket. The leader serves it.
const PathSessions = "/v1/console-sessions"

// KeepSession is the handler of PathSessions. It records the start or the end of a session.
func (c *Console) KeepSession(w http.ResponseWriter, r *http.Request) {
	var in model.ConsoleSession
	if err := json.NewDecoder(io.LimitReader(r.Body, 64<<10)).Decode(&in); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	err := c.cfg.DB.Update(r.Context(), store.Meta{Action: "KeepConsoleSession", Actor: in.User}, func(tx *store.Tx) error {
		if !tx.Knows(schema.ConsoleSessions) { // nobody can list or revoke sessions yet
			return nil
		}
		if in.Ended {
			old := store.ConsoleSessions.Get(tx, in.ID)
			if old == nil || old.Account != in.Account || old.User != in.User {
				return errNoSession
			}
			ended := *old
			ended.Ended = true
			return store.ConsoleSessions.Put(tx, &ended)
		}
		if old := store.ConsoleSessions.Get(tx, in.ID); old != nil && old.Ended {
			return errNoSession
		}

		others := 0
		for _, old := range slices.Collect(store.ConsoleSessionsByUser.All(tx, store.Key(in.Account, in.User))) {
			if !tx.Now().Before(old.Ends) {
				if err := store.ConsoleSessions.Delete(tx, old.ID); err != nil {
					return err
				}
			} else if old.Person == in.Person && old.ID != in.ID {
				others++
			}
		}
		if others >= maxSessions {
			return fmt.Errorf("you have signed in %d times within twelve hours; try again later", maxSessions)
		}
		return store.ConsoleSessions.Put(tx, &in)
	})
	switch {
	case errors.Is(err, errNoSession):
		http.Error(w, err.Error(), http.StatusNotFound)
	case err != nil:
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}

// maxSessions bounds the rows of one person in one account. An ended session keeps its row until it expires.
const maxSessions = 500

var errNoSession = errors.New("the session does not exist or belongs to another user")

// operatorSocket returns a client of the operator's socket, which forwards requests to the leader.
func operatorSocket(dial func(context.Context) (net.Conn, error)) *http.Client {
	return &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return dial(ctx) }}}
}

// askOperator calls the operator's socket on a user's behalf. The caller must have checked the user's permission.
func (c *Console) askOperator(ctx context.Context, method, path string, body []byte) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, method, "http://mica"+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	resp, err := c.socket.Do(r)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	said, err := io.ReadAll(io.LimitReader(resp.Body, 1<<20))
	if err == nil && resp.StatusCode != http.StatusOK {
		err = errors.New(strings.TrimSpace(string(said)))
	}
	return said, err
}

func (c *Console) keep(ctx context.Context, s model.ConsoleSession) error {
	body, err := json.Marshal(s)
	if err == nil {
		_, err = c.askOperator(ctx, http.MethodPost, PathSessions, body)
	}
	return err
}

// ListedSession is a session as its user sees it.
type ListedSession struct {
	ID     string    `json:"id"`
	Issued time.Time `json:"issued"`
	Ends   time.Time `json:"ends"`
	From   string    `json:"from"`
	Agent  string    `json:"agent"`
	Here   bool      `json:"here"`
	Person string    `json:"person,omitempty"`
}

// listSessions lists where a user is signed in.
func (c *Console) listSessions(w http.ResponseWriter, r *http.Request) {
	me, out := of(r), []ListedSession{}
	for s := range store.ConsoleSessionsByUser.All(c.cfg.DB.Stale(), store.Key(me.Account, me.User)) {
		if !s.Ended && c.cfg.Now().Before(s.Ends) {
			out = append(out, ListedSession{s.ID, s.Issued, s.Ends, s.From, s.Agent, s.ID == me.AccessKey, s.Person})
		}
	}
	slices.SortFunc(out, func(x, y ListedSession) int { return y.Issued.Compare(x.Issued) })
	answer(w, out)
}

// endSession signs a user out elsewhere.
func (c *Console) endSession(w http.ResponseWriter, r *http.Request) {
	me := of(r)
	if err := c.keep(r.Context(), model.ConsoleSession{ID: r.PathValue("id"), Account: me.Account, User: me.User, Ended: true}); err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

// recheck is the longest time by which a long-running request, such as a guest's console, can outlive its session.
const recheck = 5 * time.Second

// whileSigned returns a context that ends with the session, and with the server.
func (c *Console) whileSigned(r *http.Request) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(r.Context())
	grace := 2 * time.Second // a change can itself restart the server, and its response must still arrive
	if r.Method == http.MethodGet {
		grace = 0
	}
	stop := context.AfterFunc(c.cfg.Until, func() { time.AfterFunc(grace, cancel) })
	go func() {
		tick := time.NewTicker(recheck)
		defer tick.Stop()
		for c.resolve(ctx, of(r).AccessKey, of(r).Token) != nil && c.visitLasts(r) {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
		}
		cancel()
	}()
	return ctx, func() { stop(); cancel() }
}

// quotas lists an account's quotas and their usage.
func (c *Console) quotas(w http.ResponseWriter, r *http.Request) {
	region := r.PathValue("region")
	request := &gen.DescribeAccountAttributesRequest{AttributeNames: []string{"default-vpc"}}
	if client.Call(r.Context(), c.asUser(r, region), request) != nil {
		http.Error(w, "viewing quotas requires permission to call DescribeAccountAttributes", http.StatusForbidden)
		return
	}
	said, err := c.askOperator(r.Context(), http.MethodGet, "/v1/quotas?"+url.Values{"account": {of(r).Account}, "region": {region}}.Encode(), nil)
	if err != nil {
		http.Error(w, fmt.Sprintf("failed to read quotas: %v", err), http.StatusServiceUnavailable)
		return
	}
	answer(w, json.RawMessage(said))
}
