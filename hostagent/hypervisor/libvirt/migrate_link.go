package libvirt

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/internal/socket"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// A disk is copied in steps, and the guest's writes wait during each step.
	dataStep = 1 << 20  // the most bytes of data that one step copies
	zeroStep = 64 << 20 // the most bytes that one step sets to zero

	// stallTimeout is how long the destination may take to respond before the migration fails. The guest's writes are
	// blocked meanwhile.
	stallTimeout = 15 * time.Second
)

var errStalled = errors.New("the other host's disks have stopped responding")

// mirrorLink sends two streams of disk data to a migration's destination. One has the guest's new writes, which QEMU's
// mirror jobs repeat as they happen. The other has the disk's clusters (qcow2 blocks) that changed before the
// migration.
//
// The guest can overwrite a cluster while that cluster is being copied, and the older data must not arrive last. So the
// link holds back all mirrored writes from the time that it reads a cluster until the destination has written it. QEMU
// writes to the guest's file before it mirrors a write. An earlier mirrored write is therefore included in the data
// that was read, and a later write arrives after that data.
type mirrorLink struct {
	// ctx ends when the link has failed or is closed. All its connections end with it, which releases the guest's writes.
	ctx    context.Context
	cancel context.CancelCauseFunc // ends ctx, with the link's failure as the cause

	destination string         // the socket that leads to the destination's NBD (Network Block Device) server
	writeMu     sync.Mutex     // held while a range of a disk is copied or a mirrored write is forwarded
	running     sync.WaitGroup // the link's goroutines
}

// openMirrorLink listens at path for QEMU's mirror jobs, and forwards them to the socket destination. To notice a
// stalled destination, it keeps reading from the disk that is named export there. The file at path remains after the
// link has closed, as a sign that the jobs must still be removed from QEMU.
func openMirrorLink(ctx context.Context, path, destination, export string) (*mirrorLink, error) {
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: path, Net: "unix"})
	if err != nil {
		return nil, fmt.Errorf("listen for QEMU's mirror jobs: %w", err)
	}
	listener.SetUnlinkOnClose(false)

	k := &mirrorLink{destination: destination}
	k.ctx, k.cancel = context.WithCancelCause(ctx)
	context.AfterFunc(k.ctx, func() { _ = listener.Close() })
	if err := socket.Admit(path); err != nil { // opens the socket to all users, but only QEMU can enter its directory
		k.close()
		return nil, err
	}

	k.running.Go(func() { k.cancel(k.watch(export)) })
	k.running.Go(func() {
		for {
			local, err := listener.Accept()
			if err != nil {
				return
			}
			k.running.Go(func() { k.forward(local) })
		}
	})
	return k, nil
}

func (k *mirrorLink) close() {
	k.cancel(nil)
	k.running.Wait()
}

// withStallTimeout runs a step, and ends the link if the step takes longer than stallTimeout.
func (k *mirrorLink) withStallTimeout(step func() error) error {
	overdue := time.AfterFunc(stallTimeout, func() { k.cancel(errStalled) })
	defer overdue.Stop()
	return step()
}

// watch reads from the destination's disk named export every second, to check that it responds. It returns the first
// error.
func (k *mirrorLink) watch(export string) error {
	var disk *blocks.Client
	err := k.withStallTimeout(func() (err error) {
		disk, err = blocks.Dial(k.ctx, k.destination, export, "")
		return err
	})
	if err != nil {
		return err
	}
	defer func() { _ = disk.Close() }()

	sector := make([]byte, 512)
	for err == nil && backoff.Sleep(k.ctx, time.Second) {
		err = k.withStallTimeout(func() error {
			_, err := disk.ReadAt(sector, 0)
			return err
		})
	}
	return err
}

// forward connects one mirror job to the destination. If either side closes, the job fails at its next write or flush.
func (k *mirrorLink) forward(local net.Conn) {
	defer local.Close()
	remote, err := new(net.Dialer).DialContext(k.ctx, "unix", k.destination)
	if err != nil {
		k.cancel(err)
		return
	}

	hangUp := func() { _, _ = local.Close(), remote.Close() }
	defer hangUp()
	stop := context.AfterFunc(k.ctx, hangUp)
	defer stop()
	k.running.Go(func() {
		defer hangUp()
		_, _ = io.Copy(local, remote)
	})

	buffer := make([]byte, dataStep)
	for err == nil {
		var n int
		if n, err = local.Read(buffer); err != nil {
			return
		}
		k.writeMu.Lock()
		_, err = remote.Write(buffer[:n])
		k.writeMu.Unlock()
	}
}

// copyChanges copies the clusters that a disk's dirty bitmap (QEMU's record of writes) marks as changed. It reads them
// from the local QEMU's NBD server, whose socket path is source, and writes them to the destination.
func (k *mirrorLink) copyChanges(source string, disk mirroredDisk) error {
	from, err := blocks.Dial(k.ctx, source, disk.name, disk.name)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	to, err := blocks.Dial(k.ctx, k.destination, disk.export, "")
	if err != nil {
		return err
	}
	defer func() { _ = to.Close() }()

	changes, err := from.Changes(k.ctx, 0, from.Size())
	if err != nil {
		return err
	}

	buffer := make([]byte, dataStep)
	for _, e := range changes {
		step := int64(dataStep)
		if e.Zero {
			step = zeroStep
		}
		for off, end := e.Off, e.Off+e.Len; off < end; off += step {
			part := repository.Extent{Off: off, Len: min(step, end-off)}
			if err := k.withStallTimeout(func() error { return k.copyPart(from, to, part, buffer) }); err != nil {
				return err
			}
		}
	}

	return to.Flush() // flush now, so that the final flush, during which the guest is paused, is short
}

// copyPart copies the changed clusters in one range of a disk. The guest's mirrored writes are held back meanwhile.
func (k *mirrorLink) copyPart(from, to *blocks.Client, part repository.Extent, buffer []byte) error {
	k.writeMu.Lock()
	defer k.writeMu.Unlock()

	// List the range's changes again, because the guest may have written data to clusters that were zero before.
	extents, err := from.Changes(k.ctx, part.Off, part.Len)
	if err != nil {
		return err
	}
	for _, e := range extents {
		if err := copyExtent(from, to, e, buffer); err != nil {
			return err
		}
	}
	return nil
}

// copyExtent copies the byte range e between two disks, or zeroes it in the target if e.Zero is set.
func copyExtent(from, to *blocks.Client, e repository.Extent, buffer []byte) error {
	if e.Zero {
		return to.Zero(e.Off, e.Len)
	}
	for off, end := e.Off, e.Off+e.Len; off < end; off += dataStep {
		data := buffer[:min(dataStep, end-off)]
		if _, err := from.ReadAt(data, off); err != nil {
			return err
		}
		if err := to.Put(data, off); err != nil {
			return err
		}
	}
	return nil
}
