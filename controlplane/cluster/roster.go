package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// A starting server has an old state, or none, until there is a leader, but servers must recognize each other to elect
// a leader. Each server therefore saves a roster of the servers next to its state. When an unlisted server calls, it
// asks the listed servers for a newer roster.

const (
	rosterFile = "servers.json"
	pathRoster = "/v1/peer/roster"
)

// rosterOf returns the servers in a state. It returns nil while the schema in force is older than 2.
func rosterOf(v store.View) *join.Roster {
	if !v.Knows(schema.MemberKeys) {
		return nil
	}
	out := &join.Roster{Epoch: v.Version().Epoch, Rev: v.Version().Rev}
	for s := range store.Servers.List(v) {
		known := join.Server{ID: s.ID, Address: s.Address, Next: s.NextAddress}
		if m := store.Memberships.Get(v, s.ID); m != nil {
			known.Keys = m.Keys
		}
		out.Servers = append(out.Servers, known)
	}
	return out
}

// newer reports whether a roster comes from a later version of the state than v.
func newer(r *join.Roster, v store.Version) bool {
	return r != nil && (r.Epoch > v.Epoch || (r.Epoch == v.Epoch && r.Rev > v.Rev))
}

// WriteRoster saves a roster in a data directory. A nil roster deletes the saved roster.
func WriteRoster(dataDir string, r *join.Roster) error {
	path := filepath.Join(dataDir, rosterFile)
	if r == nil {
		if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return atomicfile.Write(path, append(b, '\n'), 0o600)
}

func readRoster(dataDir string) (*join.Roster, error) {
	b, err := os.ReadFile(filepath.Join(dataDir, rosterFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	r := new(join.Roster)
	if err == nil {
		err = json.Unmarshal(b, r)
	}
	return r, err
}

// roster returns this server's newest roster, either from its state or from the saved roster.
func (c *Cluster) roster() *join.Roster {
	kept, n := c.kept.Load(), c.node.Load()
	if n == nil || newer(kept, n.Stale().Version()) {
		return kept
	}
	return rosterOf(n.Stale())
}

// keep saves a roster, unless the saved roster is newer.
func (c *Cluster) keep(r *join.Roster) {
	c.asking.Lock()
	defer c.asking.Unlock()
	c.keepLocked(r)
}

func (c *Cluster) keepLocked(r *join.Roster) {
	if old := c.kept.Load(); r == nil || (old != nil && !newer(r, store.Version{Epoch: old.Epoch, Rev: old.Rev})) {
		return
	}
	if old := c.kept.Load(); old != nil && reflect.DeepEqual(r.Servers, old.Servers) {
		return // the servers are unchanged; only hosts have joined or left
	}
	c.kept.Store(r)
	if err := WriteRoster(c.cfg.DataDir, r); err != nil {
		c.cfg.Log.Error("cannot save the list of servers", "err", err)
	}
}

// askRoster asks the known servers for a newer roster. Callers that arrive while a request is in progress share its
// result.
func (c *Cluster) askRoster(ctx context.Context) {
	began := time.Now()
	c.asking.Lock()
	defer c.asking.Unlock()
	have := c.roster()
	if have == nil || c.asked.After(began) {
		return
	}
	answers := make([]*join.Roster, len(have.Servers))
	var wg sync.WaitGroup
	for i, s := range have.Servers {
		if s.ID == c.ID() {
			continue
		}
		wg.Go(func() {
			body, err := c.get(ctx, s.Address, pathRoster)
			if err != nil {
				return // that server is unreachable, like the leader
			}
			defer body.Close()
			r := new(join.Roster)
			if json.NewDecoder(body).Decode(r) == nil {
				answers[i] = r
			}
		})
	}
	wg.Wait()
	for _, r := range answers {
		c.keepLocked(r)
	}
	c.asked = time.Now()
}

func (c *Cluster) tellRoster(w http.ResponseWriter, _ *http.Request) {
	r := c.roster()
	if r == nil {
		http.Error(w, "the cluster is being upgraded", http.StatusNotFound)
		return
	}
	writeJSON(w, r)
}

// judgeServer is like judge, but uses the roster. It is used while this server's state is older than its roster.
func judgeServer(r *join.Roster, who pki.Identity) verdict {
	for _, s := range r.Servers {
		if s.ID == who.ID {
			return judgeKey(s.Keys, who.Key)
		}
	}
	return unknown
}
