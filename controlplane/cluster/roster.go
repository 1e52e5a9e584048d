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

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// A server that starts has an old state, or none, until somebody leads, and servers have to know
// each other to elect a leader. So each keeps a roster of the servers beside its state, and asks
// those that are on it for a newer one when a server calls that is not.

const (
	rosterFile = "servers.json"
	pathRoster = "/v1/peer/roster"
)

// rosterOf returns the servers of a state, nil while older programs write it.
func rosterOf(v store.View) *join.Roster {
	if !v.Knows(2) {
		return nil
	}
	out := &join.Roster{Epoch: v.Version().Epoch, Rev: v.Version().Rev}
	for s := range store.Servers.List(v) {
		known := join.Server{ID: s.ID, Address: s.Address}
		if m := store.Memberships.Get(v, s.ID); m != nil {
			known.Keys = m.Keys
		}
		out.Servers = append(out.Servers, known)
	}
	return out
}

// newer reports whether a roster is of a later state than a version.
func newer(r *join.Roster, v store.Version) bool {
	return r != nil && (r.Epoch > v.Epoch || r.Epoch == v.Epoch && r.Rev > v.Rev)
}

// WriteRoster keeps the servers in a data directory; nil forgets those that were there.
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

// roster is the newest that this server has: of its state, or what it received before.
func (c *Cluster) roster() *join.Roster {
	kept, n := c.kept.Load(), c.node.Load()
	if n == nil || newer(kept, n.Stale().Version()) {
		return kept
	}
	return rosterOf(n.Stale())
}

// keep makes a roster the one to go on with, unless there is a newer one.
func (c *Cluster) keep(r *join.Roster) {
	c.asking.Lock()
	defer c.asking.Unlock()
	c.keepLocked(r)
}

func (c *Cluster) keepLocked(r *join.Roster) {
	if old := c.kept.Load(); r == nil || old != nil && !newer(r, store.Version{Epoch: old.Epoch, Rev: old.Rev}) {
		return
	}
	if old := c.kept.Load(); old != nil && reflect.DeepEqual(r.Servers, old.Servers) {
		return // hosts come and go
	}
	c.kept.Store(r)
	if err := WriteRoster(c.cfg.DataDir, r); err != nil {
		c.cfg.Log.Error("cannot save the list of servers", "err", err)
	}
}

// askRoster asks the servers that are known for a newer roster. Who comes while it asks has the
// answer, too.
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
				return // as silent as the one that would lead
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

// judgeServer is judge for a server whose state is older than its roster.
func judgeServer(r *join.Roster, who pki.Identity) verdict {
	for _, s := range r.Servers {
		if s.ID == who.ID {
			return judgeKey(s.Keys, who.Key)
		}
	}
	return unknown
}
