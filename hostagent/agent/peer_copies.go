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

// A host keeps copies of other hosts' snapshots in its own repository. Copies of a server's buckets, images and state are in a
// separate repository, which does not move when backups are turned on.

func (s *snapshots) peerCopiesDir() string { return filepath.Join(s.a.cfg.DataDir, "peer-copies") }

// peerCopies returns the ID of the repository for the servers' data, and creates it if necessary. It returns "" if that fails.
func (s *snapshots) peerCopies(ctx context.Context) string {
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

// hold copies, checks and deletes snapshots of a line that has a peer copy.
func (s *snapshots) hold(ctx context.Context, in *agentpb.HoldSnapshots) ([]byte, error) {
	own, err := s.own(ctx, in.Repository)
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

	out, err := snapshot.Hold(ctx, own.Guarded(func() error { return hasRoomForOthers(own.String()) }), other, in)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(out)
}

const reserveForGuestsMiB = 4096

// hasRoomForOthers fails if other machines' data would take the space that this host's own guests need.
func hasRoomForOthers(place string) error {
	if room, known := roomForOthers(place); known && room == 0 {
		_, free, _ := space(place)
		return fmt.Errorf("%w: %s has only %d MiB left", repository.ErrFull, place, free)
	}
	return nil
}

// roomForOthers returns how many more bytes other machines may store in a place. That is unknown for a bucket.
func roomForOthers(place string) (bytes int64, known bool) {
	size, free, err := space(place)
	if !filepath.IsAbs(place) || err != nil {
		return 0, false
	}
	return max(free-min(size/20, reserveForGuestsMiB), 0) << 20, true
}
