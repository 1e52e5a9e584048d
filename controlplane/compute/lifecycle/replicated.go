package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Replicated describes an instance or a file system for replication, which regularly copies its volumes to another
// host. If the resource does not exist, only ID is set.
type Replicated struct {
	ID         string
	Instance   *model.Instance   // nil for a file system
	FileSystem *model.FileSystem // nil for an instance

	Account, Name string
	Region        string
	Plan          model.ReplicaPlan // where its replicas (the copies) go
	Every         time.Duration     // the time between replicas; 0 if it is not replicated
	Late          bool              // its latest replica is overdue
	Home          *model.Host       // the host with its data; may be nil
	Volumes       []*model.Volume   // the volumes that a replica must contain
}

// ReplicatedOf describes the instance or the file system with the given ID.
func ReplicatedOf(r store.Reader, id string) Replicated {
	if i := store.Instances.Get(r, id); i != nil {
		return Replicated{
			ID: id, Instance: i, Account: i.Account, Name: i.Tags["Name"], Every: ReplicaInterval(r, i), Late: i.ReplicaLate,
			Region: i.Region, Plan: i.ReplicaPlan, Home: RootVolumeHost(r, i), Volumes: ReplicatedVolumes(r, id),
		}
	}
	f := store.FileSystems.Get(r, id)
	if f == nil {
		return Replicated{ID: id}
	}

	x := Replicated{ID: id, FileSystem: f, Account: f.Account, Name: f.Tags["Name"], Every: FileReplicaInterval(r, f), Late: f.ReplicaLate}
	x.Region, x.Plan = f.Region, f.ReplicaPlan
	if v := store.Volumes.Get(r, f.Volume); v != nil {
		x.Home, x.Volumes = store.Hosts.Get(r, v.Holder()), []*model.Volume{v}
	}
	return x
}

// FileReplicaInterval returns the time between a file system's replicas, or 0 if it is not replicated.
func FileReplicaInterval(r store.Reader, f *model.FileSystem) time.Duration {
	if f.Deleting {
		return 0
	}
	return taggedInterval(r, f.Tags)
}

// RecoveryPoint returns the replica from which the resource would be restored if its host were lost, or nil.
func (x Replicated) RecoveryPoint(r store.Reader) Replica {
	if x.Home == nil {
		return nil
	}

	// A stopped instance moves one volume at a time. A volume whose data is still on the previous host would survive
	// the loss of x.Home, the new host, so the replica need not contain it.
	x.Volumes = slices.DeleteFunc(slices.Clone(x.Volumes), func(v *model.Volume) bool { return v.From != "" && v.From != x.Home.ID })
	return x.replicaSurviving(r, x.Home.ID)
}

// replicaSurviving returns the newest replica that contains all of the resource's volumes and would survive the loss of a
// host, or nil.
func (x Replicated) replicaSurviving(r store.Reader, host string) Replica {
	all := Replicas(r, x.ID)
	if len(all) == 0 {
		return nil
	}

	survives := copies.Repositories(r, host)
	for _, replica := range all {
		lacks := slices.ContainsFunc(x.Volumes, func(v *model.Volume) bool { return replica.Of(v) == nil })
		unkept := slices.ContainsFunc(replica, func(s *model.Snapshot) bool { return HostWithRepository(r, s.Repository, host) == nil })
		if !lacks && !unkept && replica.Protects() && replica.IsIn(survives) {
			return replica
		}
	}
	return nil
}

// StorePlan stores the resource's replication plan, and whether its replica is overdue.
func (x Replicated) StorePlan(tx *store.Tx, late bool, plan model.ReplicaPlan) error {
	if f := store.FileSystems.Get(tx, x.ID); f != nil && (f.ReplicaLate != late || f.ReplicaPlan != plan) {
		next := *f
		next.ReplicaLate, next.ReplicaPlan = late, plan
		return store.FileSystems.Put(tx, &next)
	}
	if i := store.Instances.Get(tx, x.ID); i != nil && (i.ReplicaLate != late || i.ReplicaPlan != plan) {
		next := *i
		next.ReplicaLate, next.ReplicaPlan = late, plan
		return store.Instances.Put(tx, &next)
	}
	return nil
}
