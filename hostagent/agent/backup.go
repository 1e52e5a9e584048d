package agent

import (
	"context"
	"errors"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// This file handles the commands that `mica backup` sends to hosts.

// pauseSnapshots blocks the creation and deletion of snapshots until release is called. It is used while the snapshot
// repository moves.
func (s *snapshots) pauseSnapshots() (release func()) {
	s.relocateMu.Lock()
	return s.relocateMu.Unlock
}

// useRepository switches this host to the backup repository, and copies its existing snapshots there.
func (s *snapshots) useRepository(ctx context.Context, u *agentpb.UseRepository) ([]byte, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}

	used, err := s.place.Use(ctx, u, s.pauseSnapshots)
	if err != nil {
		return nil, err
	}
	s.a.status.hint()
	return proto.Marshal(used)
}

// callRepository performs one operation on the repository that the command names, or by default on this host's
// repository with the command's ID.
func (s *snapshots) callRepository(ctx context.Context, c *agentpb.RepositoryCall) ([]byte, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}

	if c.PeerCopies {
		c.Place = s.peerCopiesDir()
		// Only blobs are refused: a backup of the servers' state is small, and replaces an older backup.
		if err := checkRoomForOthers(c.Place); err != nil && c.GetPutBlob() != nil {
			return nil, err
		}
	} else if c.Place == "" {
		if _, err := s.localRepository(ctx, c.Id); err != nil {
			return nil, err
		}
		c.Place = s.place.Where()
		if r, _ := s.findInPools(ctx, c.Id); r != nil {
			c.Place = r.String()
		}
	}

	result, err := snapshot.Caller{ImageFile: s.imageFile}.Call(ctx, c)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(result)
}

// imageFile returns the path of an image, which is fetched from the servers if this host lacks it.
func (s *snapshots) imageFile(ctx context.Context, digest string) (string, error) {
	image, err := s.a.cfg.Images.Get(digest)
	if errors.Is(err, imagestore.ErrNotFound) && s.a.cfg.FetchImage != nil {
		if err = s.a.fetches.waitOrFail(ctx, digest, localVolumes{s.a}.downloadImage); err == nil {
			image, err = s.a.cfg.Images.Get(digest)
		}
	}
	return image.Path, err
}

// moveRepository moves this host's snapshot repository to a new location, and returns the repository's ID.
func (s *snapshots) moveRepository(ctx context.Context, place string) ([]byte, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}
	id, err := s.place.Move(ctx, place, s.pauseSnapshots)
	return []byte(id), err
}

// saveServerState stores an encrypted backup of the servers' state in the snapshot repository.
func (s *snapshots) saveServerState(ctx context.Context, k *agentpb.KeepState) error {
	if s.place == nil {
		return errNoRepository
	}

	r, err := s.place.Repository(ctx)
	if err != nil {
		return err
	}
	line, err := r.Lineage(k.Key)
	if err != nil {
		return err
	}
	return line.PutState(ctx, k.Name, k.Data, int(k.Keep))
}

// verify restores a snapshot to a scratch volume in the same way as to a real volume, and compares the result with the
// repository. An encrypted snapshot is only read, not restored.
func (s *snapshots) verify(ctx context.Context, v *agentpb.VerifySnapshot) ([]byte, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}

	r, err := s.place.Repository(ctx)
	if err != nil {
		return nil, err
	}
	line, err := r.Lineage(v.Key)
	if err != nil {
		return nil, err
	}
	disk, err := line.Disk(ctx, v.Snapshot, repository.NewCache(restoreCacheSize))
	if err != nil {
		return nil, err
	}

	if v.Encrypted {
		n, err := snapshot.Read(ctx, disk)
		return []byte(strconv.FormatInt(n, 10)), err
	}

	scratch := strings.Replace(v.Snapshot, ids.Snapshot, ids.Volume, 1) // unique, because IDs are random
	if err := s.a.cfg.Images.DeleteVolume(scratch); err != nil {        // left by an interrupted verification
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
