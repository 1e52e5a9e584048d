package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// An upgrade replaces the program of one machine after the other. As long as an older schema
// is in force nothing is written that the old program could not read, so any server may go
// back to it. The upgrade is finished by the operator, or by time: then the newest schema
// that all servers know is put in force, for good.

// Upgrade is how far an upgrade is.
type Upgrade struct {
	InForce int // schema of what is written
	Known   int // the newest that the leader's program knows
	// Waits says what keeps it from being finished, such as a server of the old program.
	Waits []string
	// Finishes is when it is finished by itself; zero while something keeps it from that, or
	// when it is done.
	Finishes time.Time
	Servers  []Seen
	Hosts    []HostProgram
}

// HostProgram is what a host runs.
type HostProgram struct {
	ID, Name string
	Version  string // of its agent; empty: not connected
}

// Upgrader finishes upgrades while its server leads.
type Upgrader struct {
	Node *consensus.Node
	// Servers are all, as the leader sees them.
	Servers func() []Seen
	// Programs returns the versions of connected hosts' agents, by host.
	Programs func() map[string]string
	// Grace is how long going back stays possible once the last server was upgraded.
	Grace time.Duration
}

// sinceFile says since when a data folder is used by programs of a schema.
const sinceFile = "schema-since"

// UsedSince returns since when a data folder is used by programs that know this one's schema.
// The first of them writes that down.
func UsedSince(dir string, now time.Time) (time.Time, error) {
	path, mark := filepath.Join(dir, sinceFile), fmt.Sprintf("schema %d ", store.Schema)
	b, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return now, err
	}
	if at, ok := strings.CutPrefix(string(b), mark); ok {
		if since, err := time.Parse(time.RFC3339, strings.TrimSpace(at)); err == nil {
			return since, nil
		}
	}
	now = now.UTC().Truncate(time.Second)
	return now, atomicfile.Write(path, []byte(mark+now.Format(time.RFC3339)+"\n"), 0o600)
}

// Look returns how far the upgrade is.
func (u *Upgrader) Look() Upgrade {
	out := Upgrade{InForce: u.Node.Stale().Schema(), Known: store.Schema, Servers: u.Servers()}
	programs := u.Programs()
	for h := range store.Hosts.List(u.Node.Stale()) {
		out.Hosts = append(out.Hosts, HostProgram{h.ID, h.Name, programs[h.ID]})
	}
	if out.InForce >= out.Known {
		return out
	}
	var last time.Time
	for _, s := range out.Servers {
		switch {
		case s.Removed:
		case s.Schema == 0, s.Schema >= out.Known && s.Since.IsZero():
			out.Waits = append(out.Waits, fmt.Sprintf("%s (%s) has not reported its version", s.ID, s.Name))
		case s.Schema < out.Known:
			out.Waits = append(out.Waits, fmt.Sprintf("%s (%s) runs %s", s.ID, s.Name, s.Version))
		case s.Since.After(last):
			last = s.Since
		}
	}
	if len(out.Waits) == 0 {
		out.Finishes = last.Add(u.Grace)
	}
	return out
}

// Finish puts the newest schema in force, which every server must know.
func (u *Upgrader) Finish(ctx context.Context) error {
	switch now := u.Look(); {
	case now.InForce >= now.Known:
		return nil
	case len(now.Waits) > 0:
		return apierr.New("IncorrectState", "the upgrade cannot be finished: %s. Upgrade or remove those servers first", strings.Join(now.Waits, "; "))
	}
	return u.Node.Update(ctx, store.Meta{Action: "FinishUpgrade", Actor: u.Node.Status().ID}, func(tx *store.Tx) error { return tx.Raise(store.Schema) })
}

// Run finishes the upgrade when its time has come, until ctx ends.
func (u *Upgrader) Run(ctx context.Context) {
	tick := time.NewTicker(reconcileEvery)
	defer tick.Stop()
	for {
		if now := u.Look(); !now.Finishes.IsZero() && !time.Now().Before(now.Finishes) {
			_ = u.Finish(ctx) // refused while leadership moves: it is tried again
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// Register adds the operator's handlers. They want the leader.
func (u *Upgrader) Register(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/upgrade", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, u.Look()) })
	handle("POST /v1/upgrade", func(w http.ResponseWriter, r *http.Request) { done(w, u.Finish(r.Context())) })
}
