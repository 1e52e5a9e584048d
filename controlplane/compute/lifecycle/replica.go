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

// The limits of the time between replicas.
const minReplicaInterval, maxReplicaInterval = time.Minute, 24 * time.Hour

// ParseReplicaInterval reads the value of model.TagReplicate. It returns 0 for "off".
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

// ReplicationSettings returns the cluster's settings.
func ReplicationSettings(r store.Reader) model.ReplicationSettings {
	if s := store.ReplicationSettings.Get(r, model.ReplicationSettingsID); s != nil {
		return *s
	}
	return model.ReplicationSettings{ID: model.ReplicationSettingsID}
}

// ReplicaInterval returns the time between an instance's replicas, or 0 if it is not replicated. The instance may be nil.
func ReplicaInterval(r store.Reader, i *model.Instance) time.Duration {
	if i == nil || i.Effective() == model.WantTerminated {
		return 0
	}
	return taggedInterval(r, i.Tags)
}

func taggedInterval(r store.Reader, tags model.Tags) time.Duration {
	if text, tagged := tags[model.TagReplicate]; tagged {
		if d, err := ParseReplicaInterval(text); err == nil { // an earlier release accepted any value
			return d
		}
	}
	return ReplicationSettings(r).Every
}

// A Replica is the snapshots of an instance's volumes at one moment. They belong to no account.
type Replica []*model.Snapshot

// Has reports whether any of its snapshots is in a state.
func (r Replica) Has(state model.SnapshotState) bool {
	return slices.ContainsFunc(r, func(s *model.Snapshot) bool { return s.State == state })
}

// Usable reports whether all its snapshots are completed, and none is known to be damaged.
func (r Replica) Usable() bool {
	return !slices.ContainsFunc(r, func(s *model.Snapshot) bool { return !s.Usable() })
}

// Protects is like Usable, but also accepts held disks.
func (r Replica) Protects() bool {
	return !slices.ContainsFunc(r, func(s *model.Snapshot) bool { return !s.Protects() })
}

// IsHeld reports whether any of its snapshots is still a held disk.
func (r Replica) IsHeld() bool { return slices.ContainsFunc(r, (*model.Snapshot).IsHeld) }

// IsIn reports whether all its snapshots are in some repositories. The volumes of one replica can be in different pools.
func (r Replica) IsIn(repositories map[string]bool) bool {
	return !slices.ContainsFunc(r, func(s *model.Snapshot) bool { return !repositories[s.Repository] })
}

// Of returns its snapshot of a volume's present disk, or nil. The disk of a volume that was restored, or was detached in between, is
// not the one that the replica has.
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

// rank orders replicas that have the same time. One that was interrupted at once is older than its successor.
func (r Replica) rank() int {
	switch {
	case r.Has(model.SnapshotPending):
		return 0
	case r.Has(model.SnapshotError):
		return 2
	}
	return 1
}

// ReplicatedVolumes returns the volumes that an instance's replicas must have. CDs stay behind in a failover.
func ReplicatedVolumes(r store.Reader, instance string) []*model.Volume {
	return slices.DeleteFunc(volumesOf(r, instance), func(v *model.Volume) bool { return v.IsCD() || v.State == model.VolumeDeleting })
}

// HomeOf returns the host that has an instance's root volume, or nil.
func HomeOf(r store.Reader, i *model.Instance) *model.Host {
	if root := store.Volumes.Get(r, i.RootVolume); root != nil {
		return store.Hosts.Get(r, root.Holder())
	}
	return nil
}

// KeeperOf returns a host other than besides that has a repository, even if that is not mounted now. It prefers one that is up.
func KeeperOf(r store.Reader, repository, besides string) (found *model.Host) {
	for h := range store.Hosts.List(r) {
		if h.ID != besides && slices.Contains(h.Repositories(), repository) && (found == nil || !found.Up) {
			found = h
		}
	}
	return found
}

// RecoveryPoint returns the replica to which an instance returns if its host is lost, or nil.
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
