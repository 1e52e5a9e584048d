package agent

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// export converts a snapshot or an image to the requested disk format, and writes it into a bucket.
func (t *transfers) export(ctx context.Context, want *agentpb.Export, status *agentpb.SnapshotStatus) error {
	if t.a.snapshots.maker == nil || t.a.cfg.Images == nil {
		return nil // a simulated host has no disks
	}

	t.reportProgress(status, "converting", 0)
	file, err := t.convert(ctx, want, status)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()

	status.Bytes = file.Size
	from := &progressReader{ctx: ctx, r: file, onProgress: func(n int64) { t.reportProgress(status, "updating", 50+int(n*49/max(file.Size, 1))) }}
	if want.ToServer {
		return t.writeToServer(ctx, want.Id, from, file.Size)
	}

	to, err := repository.ObjectsAt(want.Place)
	if err != nil {
		return err
	}
	err = to.WriteObject(ctx, want.Object, from, file.Size)
	// If the export was canceled, remove what was written.
	if context.Cause(ctx) != nil && t.a.assignments.Item("export/"+want.Id) == nil {
		return to.DeleteObject(context.WithoutCancel(ctx), want.Object)
	}
	if err != nil {
		return fmt.Errorf("write %s to the bucket: %w", want.Object, err)
	}
	return nil
}

// convert creates the file to export, in the requested format.
func (t *transfers) convert(ctx context.Context, want *agentpb.Export, status *agentpb.SnapshotStatus) (*imagestore.Exported, error) {
	images, format := t.a.cfg.Images, imagestore.Format(want.Format)
	if want.Digest != "" {
		path, err := t.imageFile(ctx, want.Digest)
		if err != nil {
			return nil, err
		}
		return images.Export(ctx, path, imagestore.FormatQcow2, format)
	}

	key, err := t.a.snapshotKey(ctx, want.Snapshot, want.Key)
	if err != nil {
		return nil, err
	}
	r, err := t.a.snapshots.place.Repository(ctx)
	if err != nil {
		return nil, err
	}
	line, err := r.Lineage(key)
	if err != nil {
		return nil, err
	}
	disk, err := line.Disk(ctx, want.Snapshot, repository.NewCache(restoreCacheSize))
	if err != nil {
		return nil, err
	}

	shown := &progressDisk{Disk: disk, onRead: func(off int64) { t.reportProgress(status, "converting", int(off*49/max(disk.Size(), 1))) }}
	url, stop, err := t.serveNBD(ctx, want.Snapshot, shown)
	if err != nil {
		return nil, err
	}
	defer stop()
	return images.Export(ctx, url, imagestore.FormatRaw, format)
}

// serveNBD serves a disk as a network block device (NBD) on a Unix socket until stop is called. It returns the URL from
// which qemu-img, QEMU's conversion tool, can read the disk.
func (t *transfers) serveNBD(ctx context.Context, name string, disk blocks.Disk) (url string, stop func(), err error) {
	dir, err := os.MkdirTemp("", "mica-export-")
	if err != nil {
		return "", nil, err
	}
	socket := filepath.Join(dir, "nbd")
	l, err := blocks.Listen(socket)
	if err != nil {
		_ = os.RemoveAll(dir)
		return "", nil, err
	}

	serving, end := context.WithCancel(ctx)
	server, ended := &blocks.Server{Log: t.a.cfg.Log, Open: func(context.Context, string) (blocks.Disk, error) { return disk, nil }}, make(chan error, 1)
	go func() { ended <- server.Run(serving, l) }()
	return "nbd+unix:///" + name + "?socket=" + socket, func() {
		end()
		<-ended
		_ = os.RemoveAll(dir)
	}, nil
}

// progressDisk is a disk that reports the offset of each read.
type progressDisk struct {
	*repository.Disk
	onRead func(off int64)
}

func (w *progressDisk) ReadAt(p []byte, off int64) (int, error) {
	w.onRead(off)
	return w.Disk.ReadAt(p, off)
}
