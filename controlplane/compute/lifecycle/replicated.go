package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Replicated is an instance or a file system, as replication sees it. If it does not exist, only ID is set.
type Replicated struct {
	ID         string
	Instance   *model.Instance
	FileSystem *model.FileSystem

	Account, Name string
	Every         time.Duration // 0 if it is not replicated
	Late          bool
	Home          *model.Host // may be nil
	Volumes       []*model.Volume
}

// ReplicatedOf returns the instance or the file system with an ID.
func ReplicatedOf(r store.Reader, id string) Replicated {
	if i := store.Instances.Get(r, id); i != nil {
		return Replicated{
			ID: id, Instance: i, Account: i.Account, Name: i.Tags["Name"], Every: ReplicaInterval(r, i), Late: i.ReplicaLate,
			Home: HomeOf(r, i), Volumes: ReplicatedVolumes(r, id),
		}
	}
	f := store.FileSystems.Get(r, id)
	if f == nil {
		return Replicated{ID: id}
	}

	x := Replicated{ID: id, FileSystem: f, Account: f.Account, Name: f.Tags["Name"], Every: FileReplicaInterval(r, f), Late: f.ReplicaLate}
	if v := store.Volumes.Get(r, f.Volume); v != nil {
		x.Home, x.Volumes = store.Hosts.Get(r, v.Holder()), []*model.Volume{v}
	}
	return x
}

// FileReplicaInterval is ReplicaInterval for a file system.
func FileReplicaInterval(r store.Reader, f *model.FileSystem) time.Duration {
	if f.Deleting {
		return 0
	}
	return taggedInterval(r, f.Tags)
}

// RecoveryPoint returns the replica to which it returns if its host is lost, or nil.
func (x Replicated) RecoveryPoint(r store.Reader) Replica {
	for _, replica := range Replicas(r, x.ID) {
		lacks := slices.ContainsFunc(x.Volumes, func(v *model.Volume) bool { return replica.Of(v) == nil })
		if x.Home != nil && !lacks && replica.Usable() && KeeperOf(r, replica[0].Repository, x.Home.ID) != nil {
			return replica
		}
	}
	return nil
}

// SetLate records whether its replica is late.
func (x Replicated) SetLate(tx *store.Tx, late bool) error {
	switch {
	case late == x.Late:
		return nil
	case x.FileSystem != nil:
		next := *x.FileSystem
		next.ReplicaLate = late
		return store.FileSystems.Put(tx, &next)
	}
	next := *x.Instance
	next.ReplicaLate = late
	return store.Instances.Put(tx, &next)
}
