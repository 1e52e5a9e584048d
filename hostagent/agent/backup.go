package agent

import (
	"context"
	"strconv"
	"strings"

	"github.com/micacloud/mica/hostagent/snapshot"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// What `mica backup` asks of hosts.

func (s *snapshots) moveRepository(ctx context.Context, place string) ([]byte, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}
	id, err := s.place.Move(ctx, place, func() func() { s.moves.Lock(); return s.moves.Unlock })
	return []byte(id), err
}

func (s *snapshots) keepState(ctx context.Context, k *agentpb.KeepState) error {
	if s.place == nil {
		return errNoRepository
	}
	r, err := s.place.Repository(ctx)
	if err != nil {
		return err
	}
	line, err := r.Line(k.Key)
	if err != nil {
		return err
	}
	return line.PutState(ctx, k.Name, k.Data, int(k.Keep))
}

// verify makes a disk of a snapshot as volumes are made, and compares it with the repository.
func (s *snapshots) verify(ctx context.Context, v *agentpb.VerifySnapshot) ([]byte, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}
	r, err := s.place.Repository(ctx)
	if err != nil {
		return nil, err
	}
	line, err := r.Line(v.Key)
	if err != nil {
		return nil, err
	}
	disk, err := line.Disk(ctx, v.Snapshot, repository.NewCache(restoreCache))
	if err != nil {
		return nil, err
	}
	if v.Encrypted {
		n, err := snapshot.Read(ctx, disk)
		return []byte(strconv.FormatInt(n, 10)), err
	}
	scratch := strings.Replace(v.Snapshot, ids.Snapshot, ids.Volume, 1) // no other volume's: ids are random
	if err := s.a.cfg.Images.DeleteVolume(scratch); err != nil {        // of one that was interrupted
		return nil, err
	}
	defer func() { _ = s.a.cfg.Images.DeleteVolume(scratch) }()
	if err := s.restore(ctx, &agentpb.Volume{Id: scratch, Snapshot: v.Snapshot, SnapshotKey: v.Key, SizeGib: int32(v.SizeGib)}, s.a.cfg.Images.Files()); err != nil {
		return nil, err
	}
	file, err := s.a.cfg.Images.Volume(scratch)
	if err != nil {
		return nil, err
	}
	n, err := snapshot.Compare(ctx, disk, file.Path)
	return []byte(strconv.FormatInt(n, 10)), err
}
