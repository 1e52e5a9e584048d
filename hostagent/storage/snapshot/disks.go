package snapshot

import (
	"context"
	"io"
	"log/slog"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
)

// Disks carries the contents of disks between QEMU and Mica. Clusters in simulated time replace NBD with internal/test/simqemu.
type Disks interface {
	// Export serves a volume that no guest has, until stop is called. No guest can open the volume meanwhile.
	Export(ctx context.Context, at imagestore.Location, name string, passphrase hypervisor.Passphrase) (v hypervisor.BackupExport, stop func(), err error)
	// Open reads a disk that Export or a hypervisor serves.
	Open(ctx context.Context, v hypervisor.BackupExport) (Disk, error)
	// Serve serves a snapshot to QEMU's programs while read runs.
	Serve(ctx context.Context, line *repository.Lineage, snapshot string, read func(url string) error) error
}

// Disk is a volume as it was at one moment.
type Disk interface {
	repository.Source
	io.Closer
	Size() int64
}

// NBD implements Disks with Unix sockets and qemu-nbd.
type NBD struct{ Log *slog.Logger }

// Export implements Disks.
func (NBD) Export(ctx context.Context, at imagestore.Location, name string, passphrase hypervisor.Passphrase) (hypervisor.BackupExport, func(), error) {
	return serve(ctx, at, name, passphrase)
}

// Open implements Disks.
func (NBD) Open(ctx context.Context, v hypervisor.BackupExport) (Disk, error) {
	return blocks.Dial(ctx, v.Socket, v.Export, v.Bitmap)
}

// Serve implements Disks.
func (n NBD) Serve(ctx context.Context, line *repository.Lineage, snapshot string, read func(url string) error) error {
	return blocks.Restore(ctx, n.Log, line, snapshot, read)
}
