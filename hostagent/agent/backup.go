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

// This file handles the commands that `mica backup` sends to hosts. A repository is the folder or bucket in which
// snapshots are stored.

// pauseSnapshots blocks the creation and deletion of snapshots until release is called. It is used while the snapshot
// repository moves.
func (s *snapshots) pauseSnapshots() (release func()) {
	s.relocateMu.Lock()
	return s.relocateMu.Unlock
}

// useRepository makes the repository of the cloud's backups this host's repository, and copies the host's existing
// snapshots there. It returns an encoded agentpb.RepositoryUsed.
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

// callRepository performs one operation on a repository, and returns the encoded result. The command selects the
// repository: the one for copies of the servers' data (PeerCopies), the one at Place, or else this host's repository
// with the given Id.
func (s *snapshots) callRepository(ctx context.Context, c *agentpb.RepositoryCall) ([]byte, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}

	if c.GetSite() != nil {
		result, err := s.callSite(ctx, c)
		if err != nil {
			return nil, err
		}
		return proto.Marshal(result)
	}

	if c.PeerCopies {
		c.Place = s.peerCopiesDir()
		// When space is short, refuse only bulk data (blobs). A backup of the servers' database is still accepted,
		// because it is small and replaces an older backup.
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
		c.Login = s.place.LoginAt(c.Place)
	}

	result, err := snapshot.Caller{ImageFile: s.imageFile}.Call(ctx, c)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(result)
}

// imageFile returns the path of the disk image with the given digest. It fetches the image from the servers if this
// host lacks it.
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

// saveServerState stores an encrypted backup of the servers' database in the snapshot repository.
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
// repository. An encrypted snapshot is only read, not restored. The result is the number of bytes checked, in decimal.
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

	scratch := strings.Replace(v.Snapshot, ids.Snapshot, ids.Volume, 1) // no real volume has this ID, because IDs are random
	if err := s.a.cfg.Images.DeleteVolume(scratch); err != nil {        // an interrupted verification may have left the volume behind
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
