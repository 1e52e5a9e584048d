package agent

import (
	"context"
	"fmt"
	"path/filepath"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Peer copies are copies of another machine's data that this host stores in case that machine is lost. Copies of other
// hosts' snapshots are in this host's snapshot repository. Copies of a server's S3 buckets, images and database are in
// a separate repository in peerCopiesDir, which stays on this host even if the snapshot repository is moved to a backup
// location.

func (s *snapshots) peerCopiesDir() string { return filepath.Join(s.a.cfg.DataDir, "peer-copies") }

// peerCopiesID returns the ID of the repository for the servers' data, and creates the repository if necessary. It
// returns "" if that fails.
func (s *snapshots) peerCopiesID(ctx context.Context) string {
	if s.maker == nil {
		return ""
	}
	r, err := repository.Open(ctx, repository.Folder(s.peerCopiesDir()), "")
	if err != nil {
		s.a.cfg.Log.Debug("this host cannot keep peer copies", "err", err)
		return ""
	}
	return r.ID
}

// syncPeerCopy copies the snapshots that the command lists from another machine to a local repository, and verifies or
// deletes earlier copies. It returns the results as an encoded protobuf message.
func (s *snapshots) syncPeerCopy(ctx context.Context, in *agentpb.HoldSnapshots) ([]byte, error) {
	own, err := s.localRepository(ctx, in.Repository)
	if err != nil {
		return nil, err
	}

	var other *repository.Repository
	if in.From != nil {
		var done func()
		if other, done, err = s.openPeer(ctx, in.From); err != nil {
			return nil, err
		}
		defer done()
	}

	out, err := snapshot.Hold(ctx, own.WithWriteCheck(func() error { return checkRoomForOthers(own.String()) }), other, in)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(out)
}

// reserveForGuestsMiB is the free space that other machines' data may not use. On a small disk the reserve is 5% of the
// disk's size instead.
const reserveForGuestsMiB = 4096

// checkRoomForOthers returns an error if storing more data of other machines would use the space that is reserved for
// this host's guests.
func checkRoomForOthers(place string) error {
	if room, known := roomForOthers(place); known && room == 0 {
		_, free, _ := diskSpace(place)
		return fmt.Errorf("%w: %s has only %d MiB left", repository.ErrFull, place, free)
	}
	return nil
}

// roomForOthers returns how many more bytes other machines may store in the repository at place, a folder's path or an
// S3 bucket's URL. known is false for a bucket, or if the free space cannot be read.
func roomForOthers(place string) (bytes int64, known bool) {
	size, free, err := diskSpace(place)
	if !filepath.IsAbs(place) || err != nil {
		return 0, false
	}
	return max(free-min(size/20, reserveForGuestsMiB), 0) << 20, true
}
