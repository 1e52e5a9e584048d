package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// FromPeer stands for a bucket's peer copy in place of a backup's ID.
const FromPeer = "peer"

// BucketRequest asks for one bucket from a backup.
type BucketRequest struct {
	// Bucket is the name in the backup. The bucket may have been deleted.
	Bucket string `json:"bucket"`
	// Into is the bucket that gets the objects. Empty is Bucket. It is created if it does not exist.
	Into   string `json:"into,omitempty"`
	Prefix string `json:"prefix,omitempty"`
	// From and At are as in Request. From can also be FromPeer or FromKept.
	From string    `json:"from,omitempty"`
	At   time.Time `json:"at,omitzero"`
	// NewIndex allows setting the bucket's directory aside if its index is damaged.
	NewIndex bool `json:"new_index,omitempty"`
	// AllVersions is model.BucketJob.AllVersions.
	AllVersions bool `json:"all_versions,omitempty"`
	DryRun      bool `json:"dry_run,omitempty"`
}

// RestoreBucket checks a restore, and begins it unless it is a dry run. The caller has checked the form of Into.
func (s *Service) RestoreBucket(ctx context.Context, in BucketRequest) (*BucketJob, error) {
	v, err := s.DB.Read(ctx)
	if err != nil {
		return nil, err
	}
	j := &model.BucketJob{Name: cmp.Or(in.Into, in.Bucket), Prefix: in.Prefix}
	if err := admitBucketJob(v, j.Name); err != nil {
		return nil, err
	}
	then, err := s.findArchive(ctx, v, in, j)
	if err != nil {
		return nil, err
	}
	old := store.Buckets.Get(v, j.Name)
	if old == nil || old.Account != then.Account {
		if err := checkOwner(v, then); err != nil {
			return nil, err
		}
	}
	if old != nil {
		j.Bucket, err = old.StableID(), s.checkRestoreInto(ctx, old, then, in, j)
	} else {
		addNote(j, fmt.Sprintf("The bucket %s is created in the account %s.", j.Name, then.Account))
	}
	if err != nil || in.DryRun {
		return ViewOfBucketJob(j), err
	}

	var storeID string
	if old == nil {
		if storeID, err = objects.ChooseStore(ctx, s.Objects, v); err != nil {
			return nil, err
		}
	}
	err = s.DB.Update(ctx, store.Meta{Action: "RestoreBucket", Actor: "operator"}, func(tx *store.Tx) error {
		expired := j.Backup != FromPeer && j.Backup != FromKept && store.Backups.Get(tx, j.Backup) == nil
		if now := store.Buckets.Get(tx, j.Name); ptr.Val(now).ID != ptr.Val(old).ID || expired {
			return refusal("The bucket or the backup has just changed. Try again.")
		}
		if old == nil {
			b, err := recreated(tx, then, j.Name, storeID)
			if err != nil {
				return err
			}
			j.Bucket = b.StableID()
		}
		return beginJob(tx, j, model.BucketRestoring)
	})
	return ViewOfBucketJob(j), err
}

// findArchive gives a job the newest wanted archive that is not known to be damaged, and returns the bucket's row of that time.
// A backup that the request names is used in spite of damage.
func (s *Service) findArchive(ctx context.Context, v store.View, in BucketRequest, j *model.BucketJob) (*model.Bucket, error) {
	if in.From == FromKept {
		return s.findKeptCopy(ctx, v, in, j)
	}
	if b, err := s.findPeerCopy(ctx, v, in, j); b != nil || err != nil {
		return b, err
	}
	p := Plan(v)
	if p == nil {
		return nil, s.whyNoPlan(v)
	}
	for _, b := range newestFirst(v) {
		if !holdsData(b) || b.Repository != p.Repository || (in.From != "" && in.From != b.ID) || (!in.At.IsZero() && b.Begun.After(in.At)) {
			continue
		}
		for id, a := range b.Buckets {
			if a.Name != in.Bucket {
				continue
			}
			then, err := s.savedState(ctx, p, b)
			switch row := store.Buckets.Get(then, a.Name); {
			case err != nil:
				return nil, err
			case row == nil || row.StableID() != id:
				addNote(j, b.ID+" was skipped: it lacks the bucket's settings.")
			case a.Damage != "" && in.From == "":
				addNote(j, fmt.Sprintf("%s was skipped: %s.", b.ID, a.Damage))
			default:
				j.Backup, j.Archive = b.ID, a
				addNote(j, fmt.Sprintf("The backup is from %s.", stamp(b.Begun)))
				return row, nil
			}
		}
	}
	if len(j.Notes) > 0 {
		return nil, refusal("No backup can restore the bucket %s. %s", in.Bucket, strings.Join(j.Notes, " "))
	}
	return nil, refusal("No matching backup contains the bucket %s. `mica backup list` shows the backups.", in.Bucket)
}

// findPeerCopy is findArchive for the peer copy, and returns nil if a backup is the better source. The copy soon repeats a mistaken
// deletion, so it is the default only if there is no backup, or if the store has lost or damaged something.
func (s *Service) findPeerCopy(ctx context.Context, v store.View, in BucketRequest, j *model.BucketJob) (*model.Bucket, error) {
	b := store.Buckets.Get(v, in.Bucket)
	var c *model.PeerCopy
	var on *model.Host
	if b != nil {
		c, on = copies.OnPeer(v, model.PeerBucket, b.StableID())
	}

	onlyPeer, noBackups := in.From == FromPeer, ""
	if Plan(v) == nil && keepsPeerCopies(v) {
		onlyPeer, noBackups = true, ", and there are no backups"
	}
	switch {
	case onlyPeer && c == nil:
		return nil, refusal("No bucket named %s has a peer copy%s. `mica peer-copies status` lists the copies.", in.Bucket, noBackups)
	case onlyPeer && (j.Name != b.Name || !in.At.IsZero() || (in.From != "" && in.From != FromPeer)):
		return nil, refusal("A peer copy has no history%s. Leave out --into, --at and --from.", noBackups)
	case in.From == FromPeer:
	case c == nil || j.Name != b.Name || in.From != "" || !in.At.IsZero() || copies.BucketItem(v, b).Peer == "":
		return nil, nil
	case copies.BucketBackup(v, b) != nil:
		if found, err := s.client(b).Inventory(ctx); err == nil && !found.IndexDamaged && len(found.Damaged) == 0 {
			return nil, nil
		}
	}
	j.Backup = FromPeer
	addNote(j, fmt.Sprintf("The peer copy on %s is from %s.", on.Name, stamp(c.Saved)))
	return b, nil
}

// source returns the archive that a job restores.
func (a *bucketAttempt) source(ctx context.Context) (savedBucket, error) {
	if a.job.Backup != FromPeer {
		return a.inBackups(planRow(a.DB.Stale()), a.job.Archive)
	}
	from, found, err := a.onPeer(ctx, a.job.Bucket, time.Time{})
	if err == nil && !found {
		err = failure{errors.New("the bucket's peer copy is damaged or lost")}
	}
	return from, err
}

// checkRestoreInto returns an error unless an existing bucket can take the objects of the bucket then.
func (s *Service) checkRestoreInto(ctx context.Context, b, then *model.Bucket, in BucketRequest, j *model.BucketJob) error {
	const instead = "Restore it under another name with --into."
	switch {
	case b.Account != then.Account:
		return refusal("The bucket %s belongs to the account %s, and the saved bucket to %s. %s", b.Name, b.Account, then.Account, instead)
	case then.Versioning != "" && b.Versioning == "", then.Lock.Enabled && !b.Lock.Enabled:
		return refusal("The saved bucket has versioning or Object Lock, which %s lacks. %s", b.Name, instead)
	}

	found, err := s.client(b).Inventory(ctx)
	switch {
	case isAbsent(err):
		addNote(j, "The store has lost the bucket, so the bucket is created again.")
	case err != nil:
		return refusal("The bucket %s cannot be read: %s", b.Name, explain(err))
	case found.IndexDamaged && (!in.NewIndex || in.Prefix != ""):
		return refusal("The index of %s is damaged. Add --new-index, without --prefix, to return the whole bucket to the backup. "+
			"Newer objects then disappear from it, so first save those that can still be read.", b.Name)
	case found.IndexDamaged:
		j.NewIndex = true
		addNote(j, "The bucket returns to the backup. Its present files move into the folder `damaged` of its store; delete them when you no longer need them.")
	case in.NewIndex:
		addNote(j, "The bucket has no damaged index, so --new-index has no effect, and newer objects stay.")
	}
	return nil
}

// checkOwner returns an error unless the account of a saved bucket can get a new bucket.
func checkOwner(r store.Reader, then *model.Bucket) error {
	switch a := store.Accounts.Get(r, then.Account); {
	case a == nil || a.State() == model.AccountDeleting:
		return refusal("The saved bucket belongs to the deleted account %s, and cannot be restored into another account. To get its objects, "+
			"restore an older backup of the cloud on a spare machine with `mica backup restore --trial`, and copy them from there.", then.Account)
	case a.Removing():
		return refusal("The account %s is being reset. Try again when the reset has ended.", a.ID)
	case a.Locked():
		return refusal("The account %s is suspended. Run `mica account resume %[1]s` first.", a.ID)
	}
	return nil
}

// recreated adds the row of a saved bucket. Under another name, the bucket is private and has only the settings that its
// objects need.
func recreated(tx *store.Tx, then *model.Bucket, name, storeID string) (*model.Bucket, error) {
	if err := checkOwner(tx, then); err != nil {
		return nil, err
	}
	b := *then
	if name != then.Name {
		b = model.Bucket{
			Name: name, Owned: then.Owned, Tags: then.Tags, Ownership: model.OwnerEnforced,
			Versioning: then.Versioning, Lock: then.Lock, Encryption: then.Encryption, Key: then.Key,
			HasBlock: true, Block: model.PublicAccessBlock{BlockACLs: true, IgnoreACLs: true, BlockPolicy: true, Restrict: true},
		}
	}
	if b.Key != nil && envelope.Of(tx, b.Key) == nil { // a reset of the account has deleted the KMS key
		b.Key = nil
	}
	b.Store, b.ID, b.Created = storeID, objects.NewBucketID(storeID, b.Account), tx.Now()
	return &b, store.Buckets.Put(tx, &b)
}

// restore fills the job's bucket.
func (a *bucketAttempt) restore(ctx context.Context) error {
	v := a.DB.Stale()
	b := bucketOf(v, a.job)
	if b == nil {
		return errBucketDeleted
	}
	if a.job.Backup == FromKept {
		return a.recoverKept(ctx, b)
	}

	from, err := a.source(ctx)
	if err != nil {
		return err
	}
	to, err := a.target(ctx, b)
	if err == nil && a.job.NewIndex {
		err = a.setAside(ctx, to)
	}
	if err != nil {
		return err
	}

	found, err := to.Inventory(ctx)
	if err != nil && !isAbsent(err) {
		return err
	} else if found.IndexDamaged {
		return failure{errors.New("the bucket's index is damaged")}
	}
	to.Prefix, to.Damaged, to.Progress = a.job.Prefix, found.Damaged, &a.progress
	lost, err := a.fill(ctx, to, from)
	if err == nil {
		found, err = to.Inventory(ctx)
	}
	if err != nil {
		return err
	}

	return a.edit(ctx, func(tx *store.Tx, j *model.BucketJob) error {
		for _, d := range found.Damaged {
			if key, _ := url.QueryUnescape(d.Key); strings.HasPrefix(key, j.Prefix) { // the engine has escaped it
				j.Error = fmt.Sprintf("%q is still damaged, because the backup lacks that version; delete the version, and restore again", key)
			}
		}
		if lost.Count > 0 {
			j.Error = fmt.Sprintf("%s (%d in all)", lost.First, lost.Count)
		}
		if j.Versions == 0 && j.Error == "" {
			addNote(j, whyNothingRestored(j, a.progress.Selected.Load()))
		}
		endJob(tx, j)
		return nil
	})
}

func whyNothingRestored(j *model.BucketJob, selectedKeys int64) string {
	switch prefix := j.Prefix; {
	case j.Backup == FromPeer:
		return "The peer copy has nothing that the bucket is known to lack. To find damaged objects, run `mica bucket scrub` first."
	case selectedKeys > 0:
		return "The bucket already has these objects, or newer versions or delete markers. To get the objects as they were, add --into NAME."
	case prefix != "":
		return fmt.Sprintf("No key in the backup begins with %q. Check --prefix, or choose another backup with --at or --from.", prefix)
	}
	return "The bucket was empty in this backup. Choose another backup with --at or --from."
}

// setAside checks the index again, because an earlier attempt may have replaced it.
func (a *bucketAttempt) setAside(ctx context.Context, b archive.Target) error {
	found, err := b.Inventory(ctx)
	if err == nil && found.IndexDamaged {
		err = b.SetAside(ctx)
	}
	if err != nil && !isAbsent(err) {
		return err
	}
	return a.edit(ctx, func(_ *store.Tx, j *model.BucketJob) error {
		j.NewIndex = false
		return nil
	})
}
