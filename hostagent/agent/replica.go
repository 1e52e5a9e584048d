package agent

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/longlock"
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
}

func (s *snapshots) noteInheritedReplicas() {
	s.replicas.inherited = map[string]bool{}
	s.a.set.Each("snapshot/", func(i *agentpb.Item) { s.replicas.inherited[i.GetSnapshot().Id] = i.GetSnapshot().Replica })
}

// prepareReplica completes the job of a replica. It connects before the moment is fixed, so that the guest is not held for a peer that
// is away. Call done after the job.
func (s *snapshots) prepareReplica(ctx context.Context, j *snapshot.Job) (done func(), err error) {
	j.Written = j.Written || s.replicas.inherited[j.Id]
	if j.To == nil {
		return func() {}, nil
	}
	if s.a.mover == nil {
		return nil, errors.New("this host cannot connect to other hosts")
	}
	j.Repository, done, err = s.a.mover.OpenInbox(ctx, j.To, j.Id)
	if err != nil {
		return nil, fmt.Errorf("%v", err) // the peer may not have its assignment yet, so the error must not be final
	}
	return done, nil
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
	return r.Inbox(func(folder string, write func() error) error {
		s.replicas.receiving.RLock()
		defer s.replicas.receiving.RUnlock()
		if s.a.set.Item("replica/"+folder).GetIncomingReplica().GetHost() != host {
			return fmt.Errorf("no replica %s is expected from host %s", folder, host)
		}

		if err := hasRoomForOthers(r.String()); err != nil {
			return err
		}
		return write()
	}), nil
}

// awaitAdmittedWrites returns when the writes to canceled replicas have ended.
func (s *snapshots) awaitAdmittedWrites() {
	s.replicas.receiving.Lock()
	defer s.replicas.receiving.Unlock()
}

// takeOverDisk gives a volume the disk that another volume had on this host before a failover.
func (a *Agent) takeOverDisk(want *agentpb.Volume) (done bool, err error) {
	if guest, err := a.holder(want.Renames); err != nil || guest != "" || a.snapshots.wanted(want.Renames) {
		return false, err
	}
	if a.cfg.Images == nil {
		return true, nil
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
