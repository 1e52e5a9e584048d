package agent

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/proto/agentpb"
)

// replicas holds the state of the replicas that this host sends and receives. A replica is a snapshot that is written
// into another host's repository, so that the volume can fail over to that host.
type replicas struct {
	// assignedAtStart contains the IDs of the replicas that were assigned before this process started. The previous
	// process may have begun them without telling a server, so the disk contents that they were meant to capture may
	// have been overwritten.
	assignedAtStart map[string]bool
	sending         sync.Map // its keys are the IDs of the instances whose disks are being read for a replica
	// receiving is read-locked during each write by another host. Before unused blocks are deleted, it is write-locked
	// to wait for those writes.
	receiving longlock.RWMutex

	loop      *loop.Loop[string] // calls sendReplica for each replica that is assigned to this host
	bandwidth *rate.Limiter      // shared by all replicas that this host sends
	pools     poolRepositories   // where this host stores the replicas that it receives
}

func (s *snapshots) setUpReplicas() {
	s.replicas.loop = &loop.Loop[string]{
		Name: "replica", Do: s.sendReplica, Keys: s.replicaKeys, Resync: 6 * s.a.cfg.Resync, Workers: 4, Timeout: 30 * 24 * time.Hour,
		Backoff: backoff.Between(time.Second, time.Minute), Log: s.a.cfg.Log,
	}
	s.replicas.bandwidth = rate.NewLimiter(rate.Inf, 2*repository.BlockSize)

	s.replicas.assignedAtStart = map[string]bool{}
	s.a.assignments.Each("snapshot/", func(i *agentpb.Item) { s.replicas.assignedAtStart[i.GetSnapshot().Id] = i.GetSnapshot().Replica })
}

// mustWaitForReplica reports whether a guest's migration or hibernation must wait, because a replica of its disks is
// still being sent. The wait is short, because the servers cancel the replica when they ask for either operation.
func (s *snapshots) mustWaitForReplica(b *agentpb.Boot) bool {
	if b.GetTo() == nil && !b.GetHibernate() {
		return false
	}
	_, sending := s.replicas.sending.Load(b.InstanceId)
	return sending
}

// inbox returns the store through which the given host writes replicas into the local repository with the given ID. It
// accepts only the replicas that the servers have announced from the given host.
func (s *snapshots) inbox(ctx context.Context, id, host string) (repository.Blobs, error) {
	r, err := s.localRepository(ctx, id)
	if err != nil {
		return nil, err
	}

	admit := func(folder string, write func() error) error {
		s.replicas.receiving.RLock()
		defer s.replicas.receiving.RUnlock()
		if s.a.assignments.Item("replica/"+folder).GetIncomingReplica().GetHost() != host {
			return fmt.Errorf("no replica %s is expected from host %s", folder, host)
		}
		return write()
	}
	return r.Inbox(admit, func() (int64, bool) { return roomForOthers(r.String()) }), nil
}

// awaitReplicaWrites waits until the writes that other hosts have begun are finished, including writes to canceled
// replicas.
func (s *snapshots) awaitReplicaWrites() {
	s.replicas.receiving.Lock()
	defer s.replicas.receiving.Unlock()
}

// takeOverDisk gives the volume want an existing file. The file belonged to the volume want.Renames, and was left here
// when that volume failed over to another host. done is false while the file is still in use.
func (a *Agent) takeOverDisk(ctx context.Context, want *agentpb.Volume) (done bool, err error) {
	if guest, err := a.openedBy(want.Renames); err != nil || guest != "" || a.snapshots.hasPending(want.Renames) {
		return false, err
	}
	if a.cfg.Images == nil {
		return true, nil
	}

	if err := a.redirectBeforeRename(ctx, want); err != nil {
		return false, err
	}

	err = a.cfg.Images.Rename(want.Renames, want.Id)
	if errors.Is(err, imagestore.ErrNotFound) && !errors.Is(err, imagestore.ErrPoolOffline) {
		a.reports.setVolume(&agentpb.VolumeStatus{Id: want.Id, Missing: true, Impaired: missingFileMessage(want.Id, err)})
		return want.Deleted, nil
	}
	return err == nil, errors.Join(err, a.snapshots.forgetVolume(want.Renames))
}
