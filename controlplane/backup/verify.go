package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// finding is the outcome of reading something back.
type finding struct {
	damage string
	read   int64 // bytes
}

var errNoKey = errors.New("its key cannot be used")

// erased reports whether something is encrypted under a KMS key that its account has deleted. Nobody can read it, so
// backups neither cover it nor count it as a problem.
func erased(r store.Reader, kmsKey string, dataKey []byte) bool {
	return kmsKey != "" && envelope.Of(r, dataKey) == nil
}

// readable returns the snapshots of a backup that are not erased.
func readable(r store.Reader, backup string) []*model.Snapshot {
	return slices.DeleteFunc(snapshotsOf(r, backup), func(x *model.Snapshot) bool { return erased(r, x.KMSKey, x.Key) })
}

// lineKey returns the key that a snapshot's blocks are sealed with.
func (s *Service) lineKey(r store.Reader, x *model.Snapshot) ([]byte, error) {
	if x.KMSKey == "" {
		return x.Key, nil
	}
	key, err := envelope.DataKey(r, s.Keys, x.Key)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read, because %w: %w", x.ID, errNoKey, err)
	}
	return key, nil
}

// baseFor returns the snapshot of the same line that spares a check the most reading: the nearest in time among those
// that were verified after since.
func baseFor(r store.Reader, x *model.Snapshot, since time.Time) (base *model.Snapshot) {
	distance := func(o *model.Snapshot) time.Duration { return o.Created.Sub(x.Created).Abs() }
	for o := range store.SnapshotsByLine.All(r, x.Line) {
		if o.ID != x.ID && o.Usable() && o.Repository == x.Repository && o.Verified.After(since) && (base == nil || distance(o) < distance(base)) {
			base = o
		}
	}
	return base
}

// checkSnapshot reads a snapshot back and records the outcome. Blocks that were read after since are only listed.
func (s *Service) checkSnapshot(ctx context.Context, from repository, x *model.Snapshot, since time.Time) (finding, error) {
	v, verified := s.DB.Stale(), s.now()
	key, err := s.lineKey(v, x)
	if err != nil {
		return finding{}, err
	}
	in, base := &agentpb.RepositoryCall_Check{Folder: x.ID, Key: key}, baseFor(v, x, since)
	if base != nil {
		in.Base = base.ID
	}
	out, err := from.check(ctx, in)
	if err != nil {
		return finding{}, err
	}
	if out.Skipped && base != nil {
		verified = base.Verified
	}
	err = s.update(ctx, "VerifyBackup", func(tx *store.Tx) error {
		if now := store.Snapshots.Get(tx, x.ID); now == nil || now.State != model.SnapshotCompleted {
			out.Damage = "" // it expired meanwhile
			return nil
		}
		if out.Damage != "" {
			return noteDamage(tx, x, out.Damage)
		}
		return edit(tx, store.Snapshots, x.ID, func(x *model.Snapshot) { x.Verified, x.Damage = verified, "" })
	})
	if out.Damage != "" {
		s.Log.Error("a backup is damaged", "backup_id", x.Backup, "snapshot", x.ID, "volume", x.Volume, "damage", out.Damage)
	}
	return finding{out.Damage, out.Read}, err
}

// noteDamage marks a snapshot and its backup. The other snapshots of its line may share the damaged block, so their
// backups are verified next.
func noteDamage(tx *store.Tx, x *model.Snapshot, damage string) error {
	if store.Snapshots.Get(tx, x.ID).Damage != "" {
		return markDamaged(tx, x.Backup, fmt.Sprintf("%s: %s", subjectOf(x), damage))
	}
	for _, o := range slices.Collect(store.SnapshotsByLine.All(tx, x.Line)) {
		if !o.Usable() {
			continue
		}
		err := edit(tx, store.Snapshots, o.ID, func(o *model.Snapshot) { o.Verified = time.Time{} })
		if err == nil {
			err = edit(tx, store.Backups, o.Backup, func(b *model.Backup) { b.Verified = time.Time{} })
		}
		if err != nil {
			return err
		}
	}
	if err := edit(tx, store.Snapshots, x.ID, func(x *model.Snapshot) { x.Damage = damage }); err != nil {
		return err
	}
	return markDamaged(tx, x.Backup, fmt.Sprintf("%s: %s", subjectOf(x), damage))
}

// markDamaged records the first damage of a backup that has ended. If it is the newest one, the next comes early.
func markDamaged(tx *store.Tx, id, damage string) error {
	b := store.Backups.Get(tx, id)
	if b == nil || b.State == model.BackupRunning || b.Damage != "" {
		return nil
	}
	if err := edit(tx, store.Backups, id, func(b *model.Backup) { b.Damage, b.Damaged = damage, tx.Now() }); err != nil || newestFirst(tx)[0].ID != id {
		return err
	}
	return retrySoon(tx, b)
}

// oldestCheck returns the earliest verification time among a backup's undamaged parts. The result is never after now.
func oldestCheck(r store.Reader, b *model.Backup, now time.Time) time.Time {
	times := []time.Time{now}
	for _, x := range readable(r, b.ID) {
		if x.Usable() {
			times = append(times, x.Verified)
		}
	}
	for _, digest := range b.Images {
		if image := Plan(r).Images[digest]; image.Damage == "" {
			times = append(times, image.Verified)
		}
	}
	for _, a := range b.Buckets {
		if a.Damage == "" {
			times = append(times, a.Verified)
		}
	}
	return slices.MinFunc(times, time.Time.Compare)
}

func verifyPeriod(p *model.BackupPlan) time.Duration {
	return time.Duration(p.VerifyDays) * 24 * time.Hour
}

// verifyDue verifies the backups that were not read within the plan's period, the newest first. Blocks that several
// backups share are read once.
func (s *Service) verifyDue(ctx context.Context) error {
	v := s.DB.Stale()
	p := active(v)
	if p == nil {
		return nil
	}
	var errs []error
	for _, b := range newestFirst(v) {
		if holdsData(b) && b.Repository == p.Repository && s.now().Sub(b.Verified) > verifyPeriod(p) {
			_, err := s.verifyBackup(ctx, p, b, s.now().Add(-verifyPeriod(p)/2))
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// Verified is the outcome of verifying backups.
type Verified struct {
	// SnapshotView is set when one snapshot was asked for.
	SnapshotView
	Backups   []string `json:"backups,omitempty"`
	Snapshots int      `json:"snapshots"`
	Images    int      `json:"images"`
	Buckets   int      `json:"buckets"`
	Bytes     int64    `json:"bytes"` // that were read or compared
	Damage    []string `json:"damage,omitempty"`
}

func (v *Verified) add(what string, f finding) {
	v.Bytes += f.read
	if f.damage != "" {
		v.Damage = append(v.Damage, what+": "+f.damage)
	}
}

// verifyBackup reads a backup's record, and every part of it that was not read after since.
func (s *Service) verifyBackup(ctx context.Context, p *model.BackupPlan, b *model.Backup, since time.Time) (*Verified, error) {
	key, err := keyOf(p)
	if err != nil {
		return nil, err
	}
	out, begun := &Verified{Backups: []string{b.ID}, Images: len(b.Images), Buckets: len(b.Buckets)}, s.now()
	var keyless error
	if b.Record != "" {
		state, damage, err := s.main(p).readState(ctx, key, b.Record)
		if err != nil {
			return nil, err
		}
		out.add(b.ID, finding{damage, int64(len(state))})
	}
	for _, x := range readable(s.DB.Stale(), b.ID) {
		out.Snapshots++
		if x.Usable() && x.Verified.After(since) {
			continue
		}
		found, err := s.checkSnapshot(ctx, s.main(p), x, since)
		if errors.Is(err, errNoKey) {
			keyless = err
		} else if err != nil {
			return nil, err
		}
		out.add(subjectOf(x), found)
	}
	for _, digest := range b.Images {
		if image := Plan(s.DB.Stale()).Images[digest]; image.Damage == "" && image.Verified.After(since) {
			continue
		}
		found, err := s.checkImage(ctx, p, key, digest)
		if err != nil {
			return nil, err
		}
		out.add("image "+digest[:min(12, len(digest))], found)
	}
	for id, a := range b.Buckets {
		found, err := s.checkBucket(ctx, p, b.ID, id, since)
		if err != nil {
			return nil, err
		}
		out.add("bucket "+a.Name, found)
	}
	return out, errors.Join(keyless, s.update(ctx, "VerifyBackup", func(tx *store.Tx) error {
		err := edit(tx, store.Backups, b.ID, func(b *model.Backup) {
			b.Verified = oldestCheck(tx, b, begun)
			if len(out.Damage) == 0 && keyless == nil {
				b.Damage, b.Damaged = "", time.Time{} // the file was put back, or the image was stored again
			}
		})
		if err != nil || len(out.Damage) == 0 {
			return err
		}
		return markDamaged(tx, b.ID, out.Damage[0])
	}))
}

// Verify reads backups now. The argument what is "" for the newest backup, "all", or the ID of a backup, a volume or a
// snapshot.
func (s *Service) Verify(ctx context.Context, what string) (*Verified, error) {
	v, begun := s.DB.Stale(), s.now()
	p := Plan(v)
	if p == nil {
		return nil, s.whyNoPlan(v)
	}
	out := new(Verified)
	for _, b := range newestFirst(v) {
		if !holdsData(b) || b.Repository != p.Repository {
			continue
		}
		for _, x := range snapshotsOf(v, b.ID) {
			if what != "" && (x.ID == what || x.Volume == what || x.FileSystem == what) {
				return s.rehearse(ctx, p, x)
			}
		}
		if what != "all" && what != b.ID && (what != "" || len(out.Backups) > 0) {
			continue
		}
		one, err := s.verifyBackup(ctx, p, b, begun)
		if err != nil {
			return nil, fmt.Errorf("%s could not be verified: %w", b.ID, err)
		}
		out.Backups, out.Damage = append(out.Backups, b.ID), append(out.Damage, one.Damage...)
		out.Snapshots, out.Images, out.Bytes = out.Snapshots+one.Snapshots, max(out.Images, one.Images), out.Bytes+one.Bytes
		out.Buckets = max(out.Buckets, one.Buckets)
	}
	switch {
	case len(out.Backups) == 0 && (what == "" || what == "all"):
		return nil, apierr.New("InvalidRequest", "There is no backup to verify yet.")
	case len(out.Backups) == 0:
		return nil, apierr.New("InvalidRequest", "No finished backup at %s contains %s.", p.Place, what)
	case len(out.Damage) > 0:
		return nil, damagedError(out.Damage)
	}
	return out, nil
}

func damagedError(damage []string) error {
	return fmt.Errorf("the backup is damaged:\n  %s\nThe next backup stores a new copy of the damaged data; run `mica backup now` to start it",
		strings.Join(damage, "\n  "))
}

// rehearse reads one snapshot, and then has a host make a disk from it and compare the two.
func (s *Service) rehearse(ctx context.Context, p *model.BackupPlan, x *model.Snapshot) (*Verified, error) {
	found, err := s.checkSnapshot(ctx, s.main(p), x, s.now())
	if err != nil {
		return nil, fmt.Errorf("%s of %s could not be verified: %w", x.ID, subjectOf(x), err)
	} else if found.damage != "" {
		return nil, damagedError([]string{subjectOf(x) + ": " + found.damage})
	}
	v := s.DB.Stale()
	key, err := s.lineKey(v, x)
	if err != nil {
		return nil, err
	}
	verify := &agentpb.VerifySnapshot{Snapshot: x.ID, Key: key, SizeGib: int64(x.SizeGiB), Encrypted: x.KMSKey != ""}
	reply, err := s.Hosts.Command(ctx, lifecycle.SnapshotReaderHost(v, x), &agentpb.Command{Kind: &agentpb.Command_VerifySnapshot{VerifySnapshot: verify}})
	if err != nil {
		return nil, fmt.Errorf("the backup %s of %s failed verification: %w", x.ID, subjectOf(x), err)
	}
	out := &Verified{SnapshotView: snapshotView(v, p, x), Backups: []string{x.Backup}, Snapshots: 1}
	out.Bytes, err = strconv.ParseInt(string(reply.Data), 10, 64)
	return out, err
}
