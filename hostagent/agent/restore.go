package agent

import (
	"context"
	"errors"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// restoreCacheSize is the size of the read-ahead cache, in bytes, for reading a whole snapshot.
const restoreCacheSize = 64 << 20

// createFromSnapshot creates a volume's file from its snapshot, unless the file exists. Where possible, the file starts
// empty and is filled while a guest already uses it. In all other cases the whole snapshot is copied first, in the
// background, and the result is boot.ErrNotYet until the copy is complete.
func (s *snapshots) createFromSnapshot(ctx context.Context, want *agentpb.Volume) error {
	if err := s.restoreFirmware(ctx, want); err != nil {
		return err
	}

	if s.a.loader.loadsLazily(want) {
		return s.a.loader.createOverlay(ctx, want)
	}

	if _, err := s.a.describeVolume(ctx, want); !errors.Is(err, imagestore.ErrNotFound) {
		return err
	} else if want.Exists {
		return missingFileFailure(want.Id, err)
	}
	return s.a.fetches.waitOrFail(ctx, want.Id, func(ctx context.Context, _ string) error {
		return s.asBootFailure(want, s.restore(ctx, want, s.a.cfg.Images.Driver(want.Id)))
	})
}

// restore fills a volume's file from its snapshot. It serves the snapshot on an NBD (network block device) socket, from
// which QEMU's tool qemu-img copies the data into the file.
func (s *snapshots) restore(ctx context.Context, want *agentpb.Volume, into imagestore.Driver) error {
	spec, err := s.a.specWithPassphrase(ctx, want)
	if err != nil {
		return err
	}
	return s.readLineage(ctx, want, func(line *repository.Lineage) error {
		return s.maker.Disks.Serve(ctx, line, folderOf(want), func(url string) error {
			spec.URL = url
			return into.Create(ctx, spec)
		})
	})
}
