package agent

import (
	"context"
	"errors"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// restoreCache holds the blocks that are read ahead while a whole snapshot is read.
const restoreCache = 64 << 20

// fromSnapshot makes the file of a volume that is made of a snapshot, if it is not there. Where the volume may not be used before
// all of it is here, that takes as long as the snapshot is large, and is boot.ErrNotYet until then.
func (s *snapshots) fromSnapshot(ctx context.Context, want *agentpb.Volume) error {
	if err := s.restoreFirmware(ctx, want); err != nil {
		return err
	}
	if s.a.loading.takes(want) {
		return s.a.loading.make(ctx, want)
	}
	if _, err := s.a.describe(ctx, want); !errors.Is(err, imagestore.ErrNotFound) {
		return err
	}
	if want.Exists {
		return noFile(want.Id)
	}
	return s.a.fetches.image(ctx, want.Id, func(ctx context.Context, _ string) error {
		return s.unusable(want, s.restore(ctx, want, s.a.cfg.Images.Driver(want.Id)))
	})
}

// restore fills a volume's file by way of a socket, as QEMU's own program writes it.
func (s *snapshots) restore(ctx context.Context, want *agentpb.Volume, into imagestore.Driver) error {
	spec, err := s.a.unlocked(ctx, want)
	if err != nil {
		return err
	}
	return s.readLine(ctx, want, func(line *repository.Line) error {
		return s.maker.Disks.Serve(ctx, line, want.Snapshot, func(url string) error {
			spec.URL = url
			return into.Create(ctx, spec)
		})
	})
}
