package lifecycle

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

// The shortest and the longest time that a user may set between two replicas (copies of an instance's disks on another
// host).
const minReplicaInterval, maxReplicaInterval = time.Minute, 24 * time.Hour

// ParseReplicaInterval parses the time between replicas, such as "5m", from the value of the tag model.TagReplicate. It
// returns 0 for "off".
func ParseReplicaInterval(text string) (time.Duration, error) {
	text = strings.ToLower(strings.TrimSpace(text))
	if slices.Contains([]string{"off", "no", "false", "none", "never", "0"}, text) {
		return 0, nil
	}
	d, err := units.ParseDuration(text)
	if err != nil || d < minReplicaInterval || d > maxReplicaInterval {
		return 0, apierr.New("InvalidParameterValue", "Invalid value '%s' for %s. Expecting off, or a duration from 1m to 24h, such as 5m.",
			apierr.Clip(text), model.TagReplicate)
	}
	return d, nil
}

// ReplicationSettings returns the cluster-wide replication settings.
func ReplicationSettings(r store.Reader) model.ReplicationSettings {
	if s := store.ReplicationSettings.Get(r, model.ReplicationSettingsID); s != nil {
		return *s
	}
	return model.ReplicationSettings{ID: model.ReplicationSettingsID}
}

// ReplicaInterval returns the time between an instance's replicas, or 0 if it is not replicated. The instance may be
// nil.
func ReplicaInterval(r store.Reader, i *model.Instance) time.Duration {
	if i == nil || i.Effective() == model.WantTerminated {
		return 0
	}
	return taggedInterval(r, i.Tags)
}

// taggedInterval returns the replication interval from a resource's tag, or else the cluster's default.
func taggedInterval(r store.Reader, tags model.Tags) time.Duration {
	if text, tagged := tags[model.TagReplicate]; tagged {
		// Ignore an invalid value, which an earlier release may have accepted.
		if d, err := ParseReplicaInterval(text); err == nil {
			return d
		}
	}
	return ReplicationSettings(r).Every
}

// A Replica is a set of snapshots of an instance's volumes from one point in time. It is kept on another host, so that
// the instance can fail over. The snapshots belong to no account.
type Replica []*model.Snapshot

// Has reports whether any snapshot of the replica is in the given state.
func (r Replica) Has(state model.SnapshotState) bool {
	return slices.ContainsFunc(r, func(s *model.Snapshot) bool { return s.State == state })
}

// Usable reports whether all of the replica's snapshots are completed, and none is known to be damaged.
func (r Replica) Usable() bool {
	return !slices.ContainsFunc(r, func(s *model.Snapshot) bool { return !s.Usable() })
}

// Protects reports whether a failover could use the replica. Unlike Usable, it also accepts the files that moved
// volumes left on their previous host, before those are converted into snapshots.
func (r Replica) Protects() bool {
	return !slices.ContainsFunc(r, func(s *model.Snapshot) bool { return !s.Protects() })
}

// IsHeld reports whether any snapshot of the replica is still a held disk. That is the file which a moved volume left
// on its previous host, and which that host has not yet converted into a snapshot.
func (r Replica) IsHeld() bool { return slices.ContainsFunc(r, (*model.Snapshot).IsHeld) }

// IsIn reports whether each snapshot of the replica is in one of the given repositories (stores of snapshot blocks),
// whose IDs are the map's keys. The snapshots of one replica can be in different repositories.
func (r Replica) IsIn(repositories map[string]bool) bool {
	return !slices.ContainsFunc(r, func(s *model.Snapshot) bool { return !repositories[s.Repository] })
}

// Of returns the replica's snapshot of a volume, or nil. A snapshot from before the volume was last restored or
// attached does not count, because the volume's content may have been replaced since.
func (r Replica) Of(v *model.Volume) *model.Snapshot {
	for _, s := range r {
		if s.Volume == v.ID && !s.Created.Before(v.Filled) && !s.Created.Before(v.Attached) {
			return s
		}
	}
	return nil
}

// Replicas returns an instance's replicas, the newest first.
func Replicas(r store.Reader, instance string) (all []Replica) {
	for s := range store.SnapshotsByReplica.All(r, instance) {
		if n := slices.IndexFunc(all, func(x Replica) bool { return x[0].Moment == s.Moment }); n >= 0 {
			all[n] = append(all[n], s)
		} else {
			all = append(all, Replica{s})
		}
	}
	slices.SortFunc(all, func(a, b Replica) int {
		return cmp.Or(b[0].Created.Compare(a[0].Created), cmp.Compare(a.rank(), b.rank()), cmp.Compare(a[0].ID, b[0].ID))
	})
	return all
}

// rank breaks ties between replicas with the same creation time. A lower rank means newer: a failed replica must have
// come before the pending or completed replica that retried it.
func (r Replica) rank() int {
	switch {
	case r.Has(model.SnapshotPending):
		return 0
	case r.Has(model.SnapshotError):
		return 2
	}
	return 1
}

// ReplicatedVolumes returns the volumes that an instance's replicas must contain. CDs are not replicated, and a
// failover ejects them.
func ReplicatedVolumes(r store.Reader, instance string) []*model.Volume {
	return slices.DeleteFunc(volumesOf(r, instance), func(v *model.Volume) bool { return v.IsCD() || v.State == model.VolumeDeleting })
}

// RootVolumeHost returns the host that has an instance's root volume, or nil.
func RootVolumeHost(r store.Reader, i *model.Instance) *model.Host {
	if root := store.Volumes.Get(r, i.RootVolume); root != nil {
		return store.Hosts.Get(r, root.Holder())
	}
	return nil
}

// HostWithRepository returns a host that has the snapshot store with the ID repository, even if the store is not
// mounted now, or nil. It prefers a host that is up, and skips the host with the ID besides.
func HostWithRepository(r store.Reader, repository, besides string) (found *model.Host) {
	for h := range store.Hosts.List(r) {
		if h.ID != besides && slices.Contains(h.Repositories(), repository) && (found == nil || !found.Up) {
			found = h
		}
	}
	return found
}

// RecoveryPoint returns the replica from which an instance would be restored if its host were lost, or nil.
func RecoveryPoint(r store.Reader, i *model.Instance) Replica {
	return ReplicatedOf(r, i.ID).RecoveryPoint(r)
}

// DeleteReplica deletes a replica's snapshots.
func DeleteReplica(tx *store.Tx, r Replica) error {
	for _, s := range r {
		if err := DeleteSnapshot(tx, s); err != nil {
			return err
		}
	}
	return nil
}
