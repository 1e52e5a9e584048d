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
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// An upgrade replaces the binary on one machine at a time. While the older schema is in force, nothing is written that
// the old release could not read, so any server can be rolled back. The operator finishes the upgrade, or it finishes
// automatically after a grace period. The newest schema that all servers support is then put in force permanently.

// Upgrade is the progress of an upgrade.
type Upgrade struct {
	InForce int // the schema that writes use
	Known   int // the newest schema that the leader's release supports
	// Waits lists what blocks the upgrade from finishing, such as a server that runs the old release.
	Waits []string
	// Finishes is when the upgrade finishes automatically. It is zero while the upgrade is blocked, and after it has
	// finished.
	Finishes time.Time
	Servers  []Seen
	Hosts    []HostProgram
}

// HostProgram is the release that a host runs.
type HostProgram struct {
	ID, Name string
	Version  string // the agent's version; empty if the host is not connected
}

// Upgrader finishes upgrades while its server is the leader.
type Upgrader struct {
	Node *consensus.Node
	// Servers returns all servers, as the leader sees them.
	Servers func() []Seen
	// Programs returns the versions of connected hosts' agents, by host.
	Programs func() map[string]string
	// Grace is how long a rollback stays possible after the last server was upgraded.
	Grace time.Duration
}

// sinceFile records when a release with the current schema first used a data directory.
const sinceFile = "schema-since"

// UsedSince returns when a release with this release's schema first used a data directory. The first such call records
// the time.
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

// Look returns the progress of the upgrade.
func (u *Upgrader) Look() Upgrade {
	out := Upgrade{InForce: u.Node.Stale().Schema(), Known: store.Schema, Servers: u.Servers()}
	programs := u.Programs()
	for h := range store.Hosts.List(u.Node.Stale()) {
		out.Hosts = append(out.Hosts, HostProgram{h.ID, h.Name, programs[h.ID]})
	}
	if out.InForce >= out.Known {
		return out
	}
	out.await(u.Node.Stale(), u.Grace)
	return out
}

// await sets Waits and Finishes.
func (u *Upgrade) await(r store.Reader, grace time.Duration) {
	var last time.Time
	for _, s := range u.Servers {
		switch {
		case s.Removed:
		case s.Schema == 0, s.Schema >= u.Known && s.Since.IsZero():
			u.Waits = append(u.Waits, fmt.Sprintf("%s (%s) has not reported its version", s.ID, s.Name))
		case s.Schema < u.Known:
			u.Waits = append(u.Waits, fmt.Sprintf("%s (%s) runs %s", s.ID, s.Name, s.Version))
		case s.Since.After(last):
			last = s.Since
		}
	}
	if j := store.JobsByLock.First(r, model.LockSchema); j != nil {
		u.Waits = append(u.Waits, fmt.Sprintf("%s is still upgrading machines (see `mica cluster job wait`)", j.ID))
	}
	if len(u.Waits) == 0 {
		u.Finishes = last.Add(grace)
	}
}

// Finish puts the newest schema in force. Every server must support that schema.
func (u *Upgrader) Finish(ctx context.Context) error {
	switch now := u.Look(); {
	case now.InForce >= now.Known:
		return nil
	case len(now.Waits) > 0:
		return apierr.New("IncorrectState", "the upgrade cannot be finished: %s. Every server must first be upgraded or removed", strings.Join(now.Waits, "; "))
	}
	return u.Node.Update(ctx, store.Meta{Action: "FinishUpgrade", Actor: u.Node.Status().ID}, func(tx *store.Tx) error { return tx.Raise(store.Schema) })
}

// Loop returns the leader's loop that finishes an upgrade when its grace period ends.
func (u *Upgrader) Loop() reconcile.Loop {
	return reconcile.Every("upgrade", reconcileEvery, reconcileEvery, func(ctx context.Context) error {
		if now := u.Look(); now.Finishes.IsZero() || u.Node.Stale().Now().Before(now.Finishes) {
			return nil
		}
		return u.Finish(ctx)
	})
}

// Register adds the operator's handlers. They must run on the leader.
func (u *Upgrader) Register(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/upgrade", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, u.Look()) })
	handle("POST /v1/upgrade", func(w http.ResponseWriter, r *http.Request) { done(w, u.Finish(r.Context())) })
}
