package lifecycle

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A replica is a set of snapshots that another host keeps for a failover. If the destination of a live migration
// already has a replica of a volume, the source sends only the blocks that changed since that replica. The replica's
// snapshot is called the volume's base.

// chooseBases sets the Base of each of an instance's volumes at the start of a migration. i is the instance's row from
// before the migration.
func chooseBases(tx *store.Tx, i *model.Instance, from, to *model.Host) error {
	possible := tx.Knows(schema.MigrationBases) && from.Storage == "" && supportsMigrationBases(from) && supportsMigrationBases(to) && !lastMigrationFailed(tx, i)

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

func supportsMigrationBases(h *model.Host) bool {
	return h != nil && slices.Contains(h.Features, model.FeatureMigrationBases)
}

// lastMigrationFailed reports whether the guest's last migration failed without being cancelled. Its base may have been
// unreadable, so the next attempt sends whole disks.
func lastMigrationFailed(r store.Reader, i *model.Instance) bool {
	last := store.Boots.Get(r, model.BootID(i.ID, i.LastEpoch))
	return last != nil && last.Migrating() && last.Move.Epoch == i.Epoch && last.Move.Cancel == ""
}

// baseOf returns the ID of a volume's latest replica snapshot if the destination can read it locally, or "". An older
// snapshot is of no use, because the volume's host tracks changed blocks only since the latest snapshot, and only if it
// created that snapshot itself.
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

// setBase stores a volume's base. It leaves a volume that is still loading unchanged, because that volume may be
// reading from its current base.
func setBase(tx *store.Tx, v *model.Volume, base string) error {
	if v.Base == base || v.Loading {
		return nil
	}
	next := *v
	next.Base = base
	return store.Volumes.Put(tx, &next)
}

// dropBases clears the bases of an instance's volumes after a failed migration.
func dropBases(tx *store.Tx, instance string) error {
	for _, v := range volumesOf(tx, instance) {
		if err := setBase(tx, v, ""); err != nil {
			return err
		}
	}
	return nil
}

// isBase reports whether a migration in progress uses a snapshot as its base.
func isBase(r store.Reader, s *model.Snapshot) bool {
	v := store.Volumes.Get(r, s.Volume)
	return v != nil && v.Base == s.ID && IncomingMigration(r, v.Instance) != nil
}

// adoptBase recreates the row of the snapshot from which a migrated volume is still loading. The row is missing or
// incomplete if the cluster state was restored from an earlier backup. The snapshot is recorded as deleted, because its
// time is unknown and nothing may be restored from it. The blocks of a deleted snapshot are kept as long as a volume
// loads from them.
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

// lineOfBase returns the ID of the line for a base that adoptBase recreates. A line is a series of snapshots that share
// blocks. The base must join the line of the volume's earlier replicas, so that deleting those replicas does not delete
// blocks that the base needs.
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
