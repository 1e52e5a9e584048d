// Package backup makes the operator's backups, verifies them, and restores from them. It runs on the leader and reaches
// repositories only through hosts. DESIGN.md has the rules that keep a complete backup restorable.
package backup

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts sends a command to a host's agent and waits for the reply.
type Hosts interface {
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
	Connected(host string) bool
}

// Service is the backups of one cloud. Set all exported fields before use.
type Service struct {
	DB    store.DB
	Hosts Hosts
	Log   *slog.Logger
	// Keys open the keys of encrypted snapshots.
	Keys *seal.Keyring
	// Operator is the account and region that receive events about backups.
	Operator  model.Owned
	Placement scheduler.Policy
	// Services has EC2's actions, for restoring an instance as a copy.
	Services *kit.Env
	// Objects reaches the buckets. ExternalStore says that they are not in a directory.
	Objects       objects.Stores
	ExternalStore bool
	// WriteState writes what a restore begins with, and ReadState reads the rows of that again.
	WriteState func(ctx context.Context, w io.Writer) error
	ReadState  func(saved []byte) (store.View, error)
	// FetchImage imports an image into this server's store from a folder of the repository.
	FetchImage func(ctx context.Context, p *model.BackupPlan, key backupkey.Key, digest string) error

	moving  longlock.Mutex // is held while hosts are told about the repository
	saving  longlock.Mutex // is held while an hourly state is saved
	copying sync.Mutex

	mu      sync.Mutex
	told    map[string]told     // by host
	telling bool                // a host is copying its snapshots to the repository
	waiting map[string][]string // by step, why the restore does not advance
	turn    int                 // spreads checks over the hosts
}

// Run does everything that time brings, until ctx ends. It runs on the leader.
func (s *Service) Run(ctx context.Context) {
	s.mu.Lock()
	s.told = nil // another leader may have told the hosts something else
	s.mu.Unlock()
	var all sync.WaitGroup
	for _, l := range []loop{
		{"upgrade", s.upgrade, 30 * time.Second},
		{"hosts", s.tellHosts, 30 * time.Second},
		{"backup", (&runner{Service: s}).step, 30 * time.Second},
		{"state", (&saver{Service: s}).step, 30 * time.Second},
		{"verification", s.verifyDue, time.Hour},
		{"copy", s.copyDue, time.Hour},
		{"restore", (&restorer{Service: s}).step, 5 * time.Second},
		{"restore images", s.fetchImages, 5 * time.Second},
		{"restore buckets", s.restoreBuckets, 5 * time.Second},
		{"ownership", (&takeover{Service: s}).step, time.Minute},
		{"problems", (&announcer{Service: s}).step, 30 * time.Second},
	} {
		all.Go(func() { s.repeat(ctx, l) })
	}
	all.Wait()
}

// loop is a step that may block for long, and so has a goroutine.
type loop struct {
	name    string
	step    func(context.Context) error
	longest time.Duration // pause while it keeps failing
}

// repeat runs a step every second, and less often while it fails. The same error is logged once.
func (s *Service) repeat(ctx context.Context, l loop) {
	const shortest = time.Second
	pause, last := shortest, ""
	for {
		switch err := l.step(ctx); {
		case ctx.Err() != nil:
			return
		case err == nil:
			pause, last = shortest, ""
		default:
			if pause = min(2*pause, l.longest); err.Error() != last {
				s.Log.Warn("backups: a step failed; will retry", "step", l.name, "err", err)
			}
			last = err.Error()
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// Plan returns the plan, or nil if backups were never turned on.
func Plan(r store.Reader) *model.BackupPlan {
	if p := store.BackupPlans.Get(r, model.BackupPlanID); p != nil && p.Repository != "" {
		return p
	}
	return nil
}

// active returns the plan if this cloud makes backups.
func active(r store.Reader) *model.BackupPlan {
	if p := Plan(r); p != nil && p.Enabled && p.Access == model.AccessOwner {
		return p
	}
	return nil
}

var errNoPlan = apierr.New("InvalidRequest", "There are no backups. Run `mica backup on PLACE` to turn them on.")

// keyOf returns the plan's key. It fails while the key file is missing.
func keyOf(p *model.BackupPlan) (backupkey.Key, error) {
	if len(p.Key) != backupkey.Size {
		return backupkey.Key{}, errors.New("cannot decrypt the backup key: this server's key file does not contain the key that encrypted it")
	}
	return backupkey.Key(p.Key), nil
}

func (s *Service) update(ctx context.Context, name string, fn func(*store.Tx) error) error {
	return s.DB.Update(ctx, store.Meta{Action: name, Actor: "backup"}, fn)
}

// edit changes a row if it exists. The change must replace the row's maps and slices, not write into them.
func edit[R any](tx *store.Tx, t *store.Table[*R], id string, change func(*R)) error {
	old := t.Get(tx, id)
	if old == nil {
		return nil
	}
	next := *old
	if change(&next); reflect.DeepEqual(old, &next) {
		return nil
	}
	return t.Put(tx, &next)
}

func (s *Service) editPlan(ctx context.Context, name string, change func(*model.BackupPlan)) error {
	return s.update(ctx, name, func(tx *store.Tx) error { return edit(tx, store.BackupPlans, model.BackupPlanID, change) })
}

// newestFirst returns all backups.
func newestFirst(r store.Reader) []*model.Backup {
	return slices.SortedFunc(store.Backups.List(r), func(a, b *model.Backup) int { return cmp.Or(b.Begun.Compare(a.Begun), cmp.Compare(a.ID, b.ID)) })
}

// snapshotsOf returns the snapshots of a backup.
func snapshotsOf(r store.Reader, backup string) []*model.Snapshot {
	return slices.Collect(store.SnapshotsByBackup.All(r, backup))
}

// holdsData reports whether a backup has ended with something that can be restored.
func holdsData(b *model.Backup) bool {
	return b.State == model.BackupComplete || b.State == model.BackupIncomplete
}

// good reports whether a backup is complete, undamaged and in the plan's repository.
func good(p *model.BackupPlan, b *model.Backup) bool {
	return b.State == model.BackupComplete && b.Damage == "" && b.Repository == p.Repository
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// text returns an error's message, or nothing.
func text(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
