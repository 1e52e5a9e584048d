package fileserver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fuse"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/imagestore/blocks"
)

// bridge is a FUSE file with the content of QEMU's NBD export. It never returns an I/O error, which would reach the clients.
type bridge struct {
	fuse.RawFileSystem
	size int64
	idle chan *blocks.Client
}

// runBridge serves the FUSE connection in file descriptor 3.
func runBridge() error {
	const connections = 8
	b := &bridge{RawFileSystem: fuse.NewDefaultRawFileSystem(), idle: make(chan *blocks.Client, connections)}
	for range connections {
		c, err := blocks.Dial(context.Background(), nbdSocket, volumeNode, "")
		if err != nil {
			return err
		}
		b.size = c.Size()
		b.idle <- c
	}

	server, err := fuse.NewServer(b, "/dev/fd/3", &fuse.MountOptions{MaxWrite: 1 << 20, DisableSplice: true, ExtraCapabilities: fuse.CAP_ASYNC_DIO})
	if err == nil {
		server.Serve()
	}
	return err
}

// do performs a request. It waits while the host's storage is full, as a guest does. Any other error ends the process.
func (b *bridge) do(request func(*blocks.Client) error) fuse.Status {
	c := <-b.idle
	defer func() { b.idle <- c }()

	err := request(c)
	for errors.Is(err, syscall.ENOSPC) {
		_ = os.WriteFile(stallFile, nil, 0o600) // it only explains the wait
		time.Sleep(time.Second)
		if err = request(c); err == nil {
			_ = os.Remove(stallFile)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "cannot access the volume:", err)
		os.Exit(1)
	}
	return fuse.OK
}

// GetAttr implements fuse.RawFileSystem.
func (b *bridge) GetAttr(_ <-chan struct{}, _ *fuse.GetAttrIn, out *fuse.AttrOut) fuse.Status {
	out.Attr = fuse.Attr{Ino: fuse.FUSE_ROOT_ID, Mode: fuse.S_IFREG | 0o600, Nlink: 1, Size: uint64(b.size)}
	out.SetTimeout(time.Hour)
	return fuse.OK
}

// StatFs implements fuse.RawFileSystem. The loop device discards in units of this block size.
func (b *bridge) StatFs(_ <-chan struct{}, _ *fuse.InHeader, out *fuse.StatfsOut) fuse.Status {
	out.Bsize = blockSize
	return fuse.OK
}

// Read implements fuse.RawFileSystem.
func (b *bridge) Read(_ <-chan struct{}, in *fuse.ReadIn, buffer []byte) (fuse.ReadResult, fuse.Status) {
	return fuse.ReadResultData(buffer[:in.Size]), b.do(func(c *blocks.Client) error {
		_, err := c.ReadAt(buffer[:in.Size], int64(in.Offset))
		return err
	})
}

// Write implements fuse.RawFileSystem.
func (b *bridge) Write(_ <-chan struct{}, in *fuse.WriteIn, data []byte) (uint32, fuse.Status) {
	return uint32(len(data)), b.do(func(c *blocks.Client) error { return c.Put(data, int64(in.Offset)) })
}

// Fsync implements fuse.RawFileSystem.
func (b *bridge) Fsync(<-chan struct{}, *fuse.FsyncIn) fuse.Status {
	return b.do((*blocks.Client).Flush)
}

// Fallocate implements fuse.RawFileSystem. The loop device punches holes both to discard and to write zeros.
func (b *bridge) Fallocate(_ <-chan struct{}, in *fuse.FallocateIn) fuse.Status {
	if in.Mode&(unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_ZERO_RANGE) == 0 {
		return fuse.ENOTSUP
	}
	return b.do(func(c *blocks.Client) error { return c.Zero(int64(in.Offset), int64(in.Length)) })
}
