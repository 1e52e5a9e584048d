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
	"github.com/micacloud/mica/controlplane/state/reconcile"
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

// Stores reaches the buckets. objects.Router implements it.
type Stores interface {
	objects.Stores
	Own() []objects.Store
	Describe(ctx context.Context, id string) (objects.Store, error)
	Resolve(ctx context.Context, name string, create bool) (objects.Store, error)
}

// ImageFiles is a server's store of imported images.
type ImageFiles interface {
	Open(ctx context.Context, digest string) (io.ReadCloser, error)
	// Import adds a file, unless its digest differs.
	Import(ctx context.Context, digest string, file io.Reader) error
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
	Objects  Stores
	Images   ImageFiles
	// WriteState writes what a restore begins with, and ReadState reads the rows of that again.
	WriteState func(ctx context.Context, w io.Writer) error
	ReadState  func(saved []byte) (store.View, error)
	// FetchImage imports an image into this server's store from a folder of the repository.
	FetchImage func(ctx context.Context, p *model.BackupPlan, key backupkey.Key, digest string) error

	moving  longlock.Mutex // is held while hosts are told about the repository
	saving  longlock.Mutex // is held while an hourly state is saved
	copying sync.Mutex

	peerStates sync.Map // by PeerCopy.ID, the store.View that was last copied
	surveyed   sync.Map // the IDs of the hosts that surveyHosts has finished

	mu      sync.Mutex
	told    map[string]told     // by host
	telling bool                // a host is copying its snapshots to the repository
	waiting map[string][]string // by step, why the restore does not advance
	turn    int                 // spreads checks over the hosts
}

// Loops returns the leader's loops of backups. Each takes a step every second, and less often while it fails.
func (s *Service) Loops() []reconcile.Loop {
	every := func(name string, longest time.Duration, step stepFunc) reconcile.Loop {
		return reconcile.Every("backup "+name, time.Second, longest, step)
	}

	// These loops remember something between their steps, which a new term must not rely on.
	perTerm := func(name string, longest time.Duration, begin func() stepFunc) reconcile.Loop {
		var step stepFunc
		l := every(name, longest, func(ctx context.Context) error { return step(ctx) })
		l.Begin = func() { step = begin() }
		return l
	}

	return append(s.peerLoops(),
		every("upgrade", 30*time.Second, s.upgrade),
		every("verification", time.Hour, s.verifyDue),
		every("copy", time.Hour, s.copyDue),
		every("restore images", 5*time.Second, s.fetchImages),
		every("restore buckets", 5*time.Second, s.restoreBuckets),
		perTerm("run", 30*time.Second, func() stepFunc { return (&runner{Service: s}).step }),
		perTerm("state", 30*time.Second, func() stepFunc { return (&saver{Service: s}).step }),
		perTerm("restore", 5*time.Second, func() stepFunc { return (&restorer{Service: s}).step }),
		perTerm("ownership", time.Minute, func() stepFunc { return (&takeover{Service: s}).step }),
		perTerm("problems", 30*time.Second, func() stepFunc { return (&announcer{Service: s}).step }),
		s.hostsLoop(),
		s.recoveryPointLoop(),
		s.bucketJobLoop(),
		s.keptBucketLoop(),
	)
}

type stepFunc = func(context.Context) error

// hostsLoop sends the repository to the hosts. It forgets what it sent at the end of a term, because another leader may
// send something else.
func (s *Service) hostsLoop() reconcile.Loop {
	forget := func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.told = nil
	}

	l := reconcile.Every("backup hosts", time.Second, 30*time.Second, s.tellHosts)
	l.Begin, l.End = forget, forget
	return l
}

// planRow returns the plan even if only peer copies use it, or nil.
func planRow(r store.Reader) *model.BackupPlan { return store.BackupPlans.Get(r, model.BackupPlanID) }

// Plan returns the plan, or nil if backups were never turned on.
func Plan(r store.Reader) *model.BackupPlan {
	if p := planRow(r); p != nil && p.Repository != "" {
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
	change(&next)
	if reflect.DeepEqual(old, &next) {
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
