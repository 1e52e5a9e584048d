package lifecycle

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// chooseBases sets the Base of each volume for a migration that begins. i is the instance from before that migration.
func chooseBases(tx *store.Tx, i *model.Instance, from, to *model.Host) error {
	possible := tx.Knows(schema.MigrationBases) && from.Storage == "" && usesBases(from) && usesBases(to) && !lastMigrationFailed(tx, i)

	for _, v := range volumesOf(tx, i.ID) {
		base := ""
		if possible {
			base = baseOf(tx, v, to)
		}
		if err := setBase(tx, v, base); err != nil {
			return err
		}
	}
	return nil
}

func usesBases(h *model.Host) bool {
	return h != nil && slices.Contains(h.Features, model.FeatureMigrationBases)
}

// lastMigrationFailed reports whether the guest's last migration has failed by itself. Its base may have been unreadable, so the next
// attempt sends whole disks.
func lastMigrationFailed(r store.Reader, i *model.Instance) bool {
	last := store.Boots.Get(r, model.BootID(i.ID, i.LastEpoch))
	return last != nil && last.Migrating() && last.Move.Epoch == i.Epoch && last.Move.Cancel == ""
}

// baseOf returns a volume's last replicated snapshot if a host can read it locally, or "". The volume's host tracks the changes since
// only that snapshot, and only if it has created the snapshot itself.
func baseOf(r store.Reader, v *model.Volume, to *model.Host) string {
	for _, replica := range Replicas(r, v.Instance) {
		s := replica.Of(v)
		if s == nil || s.State != model.SnapshotCompleted {
			continue
		}
		if s.Host == v.Host && s.Usable() && to.MountsSnapshot(s) && !isDamagedLine(r, s.Line) {
			return s.ID
		}
		break
	}
	return ""
}

func setBase(tx *store.Tx, v *model.Volume, base string) error {
	if v.Base == base || v.Loading {
		return nil
	}
	next := *v
	next.Base = base
	return store.Volumes.Put(tx, &next)
}

// dropBases releases the bases of a migration that has failed.
func dropBases(tx *store.Tx, instance string) error {
	for _, v := range volumesOf(tx, instance) {
		if err := setBase(tx, v, ""); err != nil {
			return err
		}
	}
	return nil
}

// isBase reports whether a migration in progress builds on a snapshot.
func isBase(r store.Reader, s *model.Snapshot) bool {
	v := store.Volumes.Get(r, s.Volume)
	return v != nil && v.Base == s.ID && IncomingMigration(r, v.Instance) != nil
}

// adoptBase records the snapshot from which a migrated volume still loads, if the state was saved before that snapshot was complete.
// It is recorded as deleted: its time is unknown, so nothing may return to it, and it stays only until the volume is loaded.
func adoptBase(tx *store.Tx, found FoundVolume) error {
	known := store.Snapshots.Get(tx, found.Base)
	if found.Base == "" || found.BaseRepository == "" || (known != nil && !known.Completed.IsZero()) {
		return nil
	}

	s := &model.Snapshot{
		ID: found.Base, Volume: found.ID, SizeGiB: found.SizeGiB, Replica: cmp.Or(found.Instance, found.ID),
		Repository: found.BaseRepository, Key: found.BaseKey, KMSKey: found.KMSKey,
		Host: found.Host, State: model.SnapshotDeleted, Created: tx.Now(), Completed: tx.Now(),
	}
	if found.KMSKey != "" {
		s.Key = found.DataKey
	}
	s.Line = lineOfBase(tx, s)
	return store.Snapshots.Put(tx, s)
}

// lineOfBase returns the line that an adopted base continues. The deletion of its earlier snapshots must leave their blocks to the base.
func lineOfBase(r store.Reader, base *model.Snapshot) string {
	var last *model.Snapshot
	for s := range store.SnapshotsByVolume.All(r, base.Volume) {
		isRelated := s.Replica != "" && s.Repository == base.Repository && bytes.Equal(s.Key, base.Key)
		if isRelated && (last == nil || s.Created.After(last.Created)) {
			last = s
		}
	}
	if last == nil {
		return base.ID
	}
	return last.Line
}
