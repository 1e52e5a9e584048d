package daemon

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/catalog"
)

// catalog reads the image catalog. The file is read for each request, so changes to it need no restart.
func (s *serverProcess) catalog() (catalog.Catalog, error) { return catalog.Open(s.cfg.Catalog) }

// openUpload opens an uploaded file for a host of this process, on this server or on another server.
func (s *serverProcess) openUpload(ctx context.Context, id string) (io.ReadCloser, error) {
	f, err := s.uploads.Open(id)
	switch {
	case err == nil:
		return f, nil
	case errors.Is(err, fs.ErrNotExist) && s.cluster != nil:
		return s.cluster.Find(ctx, pathImages+id)
	}
	return nil, err
}

// sweepUploads removes each uploaded file soon after its import has ended, until ctx ends.
func (s *serverProcess) sweepUploads(ctx context.Context) {
	needed := func() (map[string]bool, error) {
		v, err := s.node.Read(ctx)
		if err != nil {
			return nil, err
		}
		ids := map[string]bool{}
		for t := range store.ImageTasks.List(v) {
			if t.State != model.TaskActive || len(t.Disks) == 0 {
				continue
			}
			if snapshot := store.Snapshots.Get(v, t.Disks[0].Snapshot); snapshot != nil {
				ids[snapshot.Import.Upload] = true
			}
		}
		return ids, nil
	}
	tick := time.NewTicker(3 * time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		if err := s.uploads.Sweep(needed); err != nil {
			s.log.Debug("cannot remove uploaded files yet", "err", err)
		}
	}
}
