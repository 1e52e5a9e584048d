package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// The keys that seal secrets are never in the log or in a backup of the state. Each server has them in its key file,
// and the state has only their IDs. A server that lacks a key, such as a new server, fetches it from another server. A
// new key is used only once a majority of the voters have it, so sealed secrets are readable whenever the log is.

const pathSealKeys = "/v1/peer/seal-keys"

// giveSealKeys sends this server's keys to another server that lacks one of them.
func (c *Cluster) giveSealKeys(w http.ResponseWriter, r *http.Request) {
	if !slices.Contains(c.cfg.SealKeys.Names(), r.URL.Query().Get("id")) {
		http.Error(w, "this server does not have the key either", http.StatusNotFound)
		return
	}
	_, _ = w.Write(c.cfg.SealKeys.Text())
}

// Sealer keeps a server's keyring in sync with the keys that the state lists.
type Sealer struct {
	Node *consensus.Node
	Keys *seal.Keyring
	// Servers returns all servers, as the leader sees them.
	Servers func() []Seen
	// Find requests a path from the other servers until one has it. It is nil if there are no other servers.
	Find func(ctx context.Context, path string) (io.ReadCloser, error)
	Log  *slog.Logger

	looked        chan struct{}
	once          sync.Once
	lastComplaint string // the last logged error
}

// NewSealer returns a Sealer. Call Run to start it.
func NewSealer(n *consensus.Node, keys *seal.Keyring, log *slog.Logger) *Sealer {
	return &Sealer{Node: n, Keys: keys, Log: log, looked: make(chan struct{})}
}

// Await waits until this server has the keys, or until getting them has failed. Call it after the server has caught up
// with the cluster. If the state has a schema without sealing, Await returns immediately.
func (s *Sealer) Await(ctx context.Context) {
	if !s.Node.Stale().Knows(schema.SealedSecrets) {
		return
	}
	select {
	case <-s.looked:
	case <-ctx.Done():
	}
}

// Run keeps the keyring in sync until ctx is done.
func (s *Sealer) Run(ctx context.Context) {
	tick := time.NewTicker(reconcileEvery)
	defer tick.Stop()
	for {
		moved := s.Node.LeaderChanged()
		settled, err := s.look(ctx)
		switch {
		case ctx.Err() != nil:
			return
		case errors.Is(err, store.ErrNotLeader): // the new leader takes over
			err = nil
		case err != nil && err.Error() != s.lastComplaint:
			s.Log.Error("cannot encrypt or decrypt secrets", "err", err)
		}
		s.lastComplaint = ""
		if err != nil {
			s.lastComplaint = err.Error()
		}
		if settled || err != nil {
			s.once.Do(func() { close(s.looked) })
		}
		select {
		case <-ctx.Done():
			return
		case <-moved:
		case <-tick.C:
		}
	}
}

// look performs one round of synchronization, and reports whether a key is in use.
func (s *Sealer) look(ctx context.Context) (settled bool, err error) {
	v := s.Node.Stale()
	if !v.Knows(schema.SealedSecrets) {
		return s.Node.Leader(), nil // nothing is sealed while older servers read the state
	}
	if s.Node.Leader() {
		if err := s.lead(ctx); err != nil {
			return false, err
		}
		v = s.Node.Stale()
	}
	for k := range store.SealKeys.List(v) {
		if !slices.Contains(s.Keys.Names(), k.ID) {
			err = errors.Join(err, s.fetch(ctx, k.ID))
		}
	}
	now := sealing(v)
	if now == nil {
		return false, err
	}
	s.Keys.Use(now.ID)
	return err == nil, err
}

// sealing returns the key that seals new secrets, or nil if there is none yet.
func sealing(v store.View) (newest *model.SealKey) {
	for k := range store.SealKeys.List(v) {
		if !k.InForce.IsZero() && (newest == nil || k.InForce.After(newest.InForce)) {
			newest = k
		}
	}
	return newest
}

// lead creates the first key, and activates the keys that a majority of the voters have.
func (s *Sealer) lead(ctx context.Context) error {
	v := s.Node.Stale()
	if none(v) {
		names := s.Keys.Names()
		if len(names) == 0 {
			name, err := s.Keys.Make()
			if err != nil {
				return fmt.Errorf("create the key file (use --key-file to choose another location): %w", err)
			}
			s.Log.Warn("created the key file that encrypts secrets and encrypted volumes; "+
				"keep a copy, separate from backups of the data directory", "file", s.Keys.File())
			names = append(names, name)
		}
		if err := s.introduce(ctx, names[len(names)-1], true); err != nil {
			return err
		}
	}
	var ready []string
	for k := range store.SealKeys.List(s.Node.Stale()) {
		if k.InForce.IsZero() && s.most(k.ID) {
			ready = append(ready, k.ID)
		}
	}
	if len(ready) == 0 {
		return nil
	}
	return s.Node.Update(ctx, store.Meta{Action: "UseSealKey", Actor: s.Node.Status().ID}, func(tx *store.Tx) error {
		for _, id := range ready {
			if k := store.SealKeys.Get(tx, id); k != nil && k.InForce.IsZero() {
				row := *k
				row.InForce = tx.Now()
				if err := store.SealKeys.Put(tx, &row); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

func none(r store.Reader) bool {
	for range store.SealKeys.List(r) {
		return false
	}
	return true
}

// introduce adds a key's ID to the state. If first is set and the state already has a key, it does nothing.
func (s *Sealer) introduce(ctx context.Context, id string, first bool) error {
	return s.Node.Update(ctx, store.Meta{Action: "AddSealKey", Actor: s.Node.Status().ID}, func(tx *store.Tx) error {
		if first && !none(tx) {
			return nil
		}
		return store.SealKeys.Put(tx, &model.SealKey{ID: id, Made: tx.Now()})
	})
}

// most reports whether a majority of the voters have a key.
func (s *Sealer) most(id string) bool {
	voters, have := 0, 0
	for _, m := range s.Servers() {
		if !m.Voter {
			continue
		}
		voters++
		if slices.Contains(m.SealKeys, id) {
			have++
		}
	}
	return have >= majority(max(1, voters))
}

// fetch gets a key from another server.
func (s *Sealer) fetch(ctx context.Context, id string) error {
	lost := fmt.Errorf("%s does not contain key %s, which encrypts this cluster's secrets; "+
		"restore the file from your copy and restart this server", s.Keys.File(), id)
	if s.Find == nil {
		return lost
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	body, err := s.Find(ctx, pathSealKeys+"?id="+id)
	if err != nil {
		return fmt.Errorf("%w. No other server provided the key: %w", lost, err)
	}
	defer body.Close()
	text, err := io.ReadAll(io.LimitReader(body, 1<<20))
	if err != nil {
		return err
	}
	return s.Keys.Add(text)
}

// SealKey is a key as `mica cluster keys` shows it.
type SealKey struct {
	model.SealKey
	Seals   bool     // new secrets are sealed with this key
	Missing []string // servers whose key file lacks it
}

// Register adds the operator's handlers. They must run on the leader.
func (s *Sealer) Register(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/seal-keys", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, s.list()) })
	handle("POST /v1/seal-keys", func(w http.ResponseWriter, r *http.Request) {
		if !s.Node.Stale().Knows(schema.SealedSecrets) {
			refuse(w, store.ErrUpgrading)
			return
		}
		id, err := s.Keys.Make()
		if err == nil {
			err = s.introduce(r.Context(), id, false)
		}
		if err != nil {
			refuse(w, err)
			return
		}
		writeJSON(w, s.list())
	})
}

func (s *Sealer) list() []SealKey {
	v := s.Node.Stale()
	now, servers, out := sealing(v), s.Servers(), []SealKey{}
	for k := range store.SealKeys.List(v) {
		row := SealKey{SealKey: *k, Seals: now != nil && now.ID == k.ID}
		for _, m := range servers {
			if !m.Removed && !slices.Contains(m.SealKeys, k.ID) {
				row.Missing = append(row.Missing, m.ID)
			}
		}
		out = append(out, row)
	}
	slices.SortFunc(out, func(a, b SealKey) int { return a.Made.Compare(b.Made) })
	return out
}
