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

// replicas is what a host knows about the replicas that it sends and receives. A replica is a snapshot that its volume's host
// writes into another host's repository.
type replicas struct {
	// inherited has the replicas that were assigned before this process started. Their moment may be over, although no server has
	// heard that they had begun.
	inherited map[string]bool
	sending   sync.Map // the instances whose guests are being read
	// receiving is held for reading during each write of another host. A collection waits for those writes.
	receiving longlock.RWMutex

	loop      *loop.Loop[string] // sends them; the loop of the snapshots passes their keys on
	bandwidth *rate.Limiter
	pools     poolRepositories
}

func (s *snapshots) setUpReplicas() {
	s.replicas.loop = &loop.Loop[string]{
		Name: "replica", Do: s.sendReplica, Keys: s.replicaKeys, Resync: 6 * s.a.cfg.Resync, Workers: 4, Timeout: 30 * 24 * time.Hour,
		Backoff: backoff.Between(time.Second, time.Minute), Log: s.a.cfg.Log,
	}
	s.replicas.bandwidth = rate.NewLimiter(rate.Inf, 2*repository.BlockSize)

	s.replicas.inherited = map[string]bool{}
	s.a.set.Each("snapshot/", func(i *agentpb.Item) { s.replicas.inherited[i.GetSnapshot().Id] = i.GetSnapshot().Replica })
}

// holdsGuest reports whether a boot must wait for the end of its guest's replica, which the servers have canceled.
func (s *snapshots) holdsGuest(b *agentpb.Boot) bool {
	if b.GetTo() == nil && !b.GetHibernate() {
		return false
	}
	_, sending := s.replicas.sending.Load(b.InstanceId)
	return sending
}

// inbox returns the blobs through which another host writes the replicas that are assigned to come from it.
func (s *snapshots) inbox(ctx context.Context, id, host string) (repository.Blobs, error) {
	r, err := s.own(ctx, id)
	if err != nil {
		return nil, err
	}
	admit := func(folder string, write func() error) error {
		s.replicas.receiving.RLock()
		defer s.replicas.receiving.RUnlock()
		if s.a.set.Item("replica/"+folder).GetIncomingReplica().GetHost() != host {
			return fmt.Errorf("no replica %s is expected from host %s", folder, host)
		}
		return write()
	}
	return r.Inbox(admit, func() (int64, bool) { return roomForOthers(r.String()) }), nil
}

// awaitAdmittedWrites returns when the writes to canceled replicas have ended.
func (s *snapshots) awaitAdmittedWrites() {
	s.replicas.receiving.Lock()
	defer s.replicas.receiving.Unlock()
}

// takeOverDisk gives a volume the disk that another volume had on this host before a failover.
func (a *Agent) takeOverDisk(ctx context.Context, want *agentpb.Volume) (done bool, err error) {
	if guest, err := a.holder(want.Renames); err != nil || guest != "" || a.snapshots.wanted(want.Renames) {
		return false, err
	}
	if a.cfg.Images == nil {
		return true, nil
	}
	if err := a.redirectKept(ctx, want); err != nil {
		return false, err
	}
	err = a.cfg.Images.Rename(want.Renames, want.Id)
	if errors.Is(err, imagestore.ErrNotFound) && !errors.Is(err, imagestore.ErrPoolOffline) {
		a.reports.volume(&agentpb.VolumeStatus{Id: want.Id, Missing: true, Impaired: whyMissing(want.Id, err)})
		return want.Deleted, nil
	}
	return err == nil, errors.Join(err, a.snapshots.forgetVolume(want.Renames))
}

// awaitsTakeOver reports whether this host's file of a volume is from before a failover, or may still be taken for such a file.
func (a *Agent) awaitsTakeOver(volume string) (awaits bool) {
	a.set.Each("volume/", func(i *agentpb.Item) { awaits = awaits || i.GetVolume().Renames == volume })
	return awaits
}
