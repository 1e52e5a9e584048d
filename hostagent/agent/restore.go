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

// fromSnapshot creates a volume's file from its snapshot, unless the file exists. If the volume may not be used while
// it loads, the whole snapshot is copied first, and fromSnapshot returns boot.ErrNotYet until the copy is complete.
func (s *snapshots) fromSnapshot(ctx context.Context, want *agentpb.Volume) error {
	if err := s.restoreFirmware(ctx, want); err != nil {
		return err
	}
	if s.a.loading.takes(want) {
		return s.a.loading.make(ctx, want)
	}
	if _, err := s.a.describe(ctx, want); !errors.Is(err, imagestore.ErrNotFound) {
		return err
	} else if want.Exists {
		return noFile(want.Id, err)
	}
	return s.a.fetches.image(ctx, want.Id, func(ctx context.Context, _ string) error {
		return s.unusable(want, s.restore(ctx, want, s.a.cfg.Images.Driver(want.Id)))
	})
}

// restore fills a volume's file from its snapshot. It serves the snapshot on an NBD socket, so that qemu-img writes the
// file.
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
