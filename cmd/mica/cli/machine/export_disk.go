package machine

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	exportPage     = 256 // blocks of 512 KiB between two saves of the state
	exportRequests = 8   // blocks that are downloaded at once
)

// download copies the blocks that a disk's file still lacks.
func (e *exporter) download(ctx context.Context, n int, from instancesnapshot.Disk) error {
	path := e.work(exportDiskFile(n))
	if e.state.Next[n] == 0 || !mayExist(path) {
		e.state.Next[n] = 0
		if err := e.save(); err != nil {
			return err
		}
		if err := createQcow2(ctx, path, from.GiB); err != nil {
			return err
		}
	}

	progress, err := e.diskProgress(ctx, n, from.Snapshot)
	if err != nil {
		return err
	}
	request := &ebs.ListSnapshotBlocksRequest{SnapshotId: &from.Snapshot, StartingBlockIndex: new(e.state.Next[n]), MaxResults: new(int64(exportPage))}
	return writeQcow2(ctx, path, func(disk *blocks.Client) error {
		return e.eachPage(ctx, request, func(page *ebs.ListSnapshotBlocksResponse) error {
			if err := e.copyPage(ctx, from.Snapshot, page, disk); err != nil {
				return err
			}

			e.state.Next[n] = *page.Blocks[len(page.Blocks)-1].BlockIndex + 1
			if err := e.save(); err != nil {
				return err
			}
			progress(int64(len(page.Blocks)) * *page.BlockSize)
			failpoint.Hit("export-page")
			return nil
		})
	})
}

// eachPage visits the pages of a list of blocks that are not empty.
func (e *exporter) eachPage(ctx context.Context, request *ebs.ListSnapshotBlocksRequest, visit func(*ebs.ListSnapshotBlocksResponse) error) error {
	for {
		page, err := client.Do(ctx, e.API, request)
		if err == nil && len(page.Blocks) > 0 {
			err = visit(page)
		}
		if err != nil || ptr.Val(page.NextToken) == "" {
			return err
		}
		request.NextToken = page.NextToken
	}
}

// diskProgress measures what remains of a disk, and returns a function that counts the bytes that were copied.
func (e *exporter) diskProgress(ctx context.Context, n int, snapshot string) (func(int64), error) {
	var done, total int64
	request := &ebs.ListSnapshotBlocksRequest{SnapshotId: &snapshot, StartingBlockIndex: new(e.state.Next[n])}
	err := e.eachPage(ctx, request, func(page *ebs.ListSnapshotBlocksResponse) error {
		total += int64(len(page.Blocks)) * *page.BlockSize
		return nil
	})

	var printed time.Time
	return func(copied int64) {
		if done += copied; done == total || time.Since(printed) > 5*time.Second {
			printed = time.Now()
			e.Progress(fmt.Sprintf("Downloading %s: %d%% of %d MiB", exportDiskFile(n), 100*done/total, max(total>>20, 1)))
		}
	}, err
}

// copyPage writes the blocks of a page, and makes them durable.
func (e *exporter) copyPage(ctx context.Context, snapshot string, page *ebs.ListSnapshotBlocksResponse, disk *blocks.Client) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(exportRequests)
	for _, block := range page.Blocks {
		group.Go(func() error {
			data, err := e.API.SnapshotBlock(ctx, snapshot, block)
			if err != nil {
				return err
			}
			return putSparse(disk, data, *block.BlockIndex**page.BlockSize)
		})
	}

	if err := group.Wait(); err != nil {
		return err
	}
	return disk.Flush()
}

var emptyCluster [64 << 10]byte

// putSparse writes the clusters of data that are not all zeros.
func putSparse(disk *blocks.Client, data []byte, offset int64) error {
	for cluster := range slices.Chunk(data, len(emptyCluster)) {
		if !bytes.Equal(cluster, emptyCluster[:]) {
			if err := disk.Put(cluster, offset); err != nil {
				return err
			}
		}
		offset += int64(len(cluster))
	}
	return nil
}

// createQcow2 creates an empty disk that only its owner can read.
func createQcow2(ctx context.Context, path string, gib int) error {
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		return err
	}
	if out, err := exec.CommandContext(ctx, "qemu-img", "create", "-q", "-f", "qcow2", path, fmt.Sprintf("%dG", gib)).CombinedOutput(); err != nil {
		return fmt.Errorf("qemu-img: %w: %s", err, bytes.TrimSpace(out))
	}
	return nil
}

// writeQcow2 lets write change a disk through qemu-nbd, so that no raw copy needs space. qemu-nbd closes the file and exits
// when its only client disconnects, even if that client was killed.
func writeQcow2(ctx context.Context, path string, write func(*blocks.Client) error) error {
	defer cli.BeginActivity("Writing " + filepath.Base(path))()

	dir, err := os.MkdirTemp("", "mica-export-") // the path of a socket must be short
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	var output bytes.Buffer
	socket := filepath.Join(dir, "nbd")
	server := exec.Command("qemu-nbd", "--format=qcow2", "--cache=writeback", "--socket="+socket, path)
	server.Stderr, server.SysProcAttr = &output, &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	if err := server.Start(); err != nil {
		return err
	}
	exited := make(chan error, 1)
	go func() { exited <- server.Wait() }()

	var disk *blocks.Client
	err = backoff.Quick.Poll(ctx, func() (_ bool, err error) {
		if disk, err = blocks.Dial(ctx, socket, "", ""); err != nil && len(exited) == 0 {
			return false, nil
		}
		return true, err
	})
	if err == nil {
		_ = os.RemoveAll(dir) // now, in case this process is killed
		err = write(disk)
		_ = disk.Close()
	} else {
		_ = server.Process.Signal(syscall.SIGTERM)
	}

	switch failed := <-exited; {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case errors.Is(err, syscall.ENOSPC):
		return syscall.ENOSPC
	case failed != nil:
		return fmt.Errorf("qemu-nbd: %w: %s", failed, bytes.TrimSpace(output.Bytes()))
	}
	return err
}
