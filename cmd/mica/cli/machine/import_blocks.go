package machine

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/zeebo/xxh3"
	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/guest/machine"
)

const (
	// uploaders is how many blocks are held in memory and uploaded concurrently.
	uploaders = 8
	// scanStep is the part of a disk whose holes are looked up at once. A checkpoint lies between two steps.
	scanStep = 128 << 20
)

// diskProgress describes the part of a disk before Offset.
type diskProgress struct {
	Offset int64
	Blocks int64  // that are not all zeros
	Sum    uint64 // of those blocks' hashes, each seeded with its index
}

// diskScan reads the blocks of a disk that are not all zeros.
type diskScan struct {
	host     *sourceHost
	disk     machine.Disk
	chain    []imageInfo
	progress *diskProgress
	block    func(ctx context.Context, index int64, b []byte) error // is called concurrently; may be nil
	advanced func() error                                           // may be nil
}

// blockReader is one connection to qemu-nbd, with its buffer.
type blockReader struct {
	*blocks.Client
	files  *fileMap
	buffer []byte
}

// read fills the buffer with a block.
func (r blockReader) read(index int64) error {
	offset := index * repository.BlockSize
	data := r.buffer[:min(repository.BlockSize, r.Size()-offset)]
	clear(r.buffer[len(data):])
	if r.files.readAt(data, offset) {
		return nil
	}
	if _, err := r.ReadAt(data, offset); err != nil {
		return fmt.Errorf("read the source at byte %d: %w", offset, err)
	}
	return nil
}

// run continues up to an offset.
func (s diskScan) run(ctx context.Context, end int64) error {
	if s.progress.Offset >= end {
		return nil
	}
	socket, release, err := s.host.serve(ctx, s.disk)
	if err != nil {
		return err
	}
	defer release()
	files := s.host.mapFiles(ctx, s.disk, s.chain, s.progress.Offset)
	defer files.close()
	var readers []blockReader
	for range uploaders {
		c, err := blocks.Dial(ctx, socket, "", "")
		if err != nil {
			return fmt.Errorf("%w%s", err, s.host.forwardingAdvice())
		}
		defer c.Close()
		readers = append(readers, blockReader{c, files, make([]byte, repository.BlockSize)})
		if c.Size() != s.disk.Bytes {
			return errChanged
		}
	}

	for s.progress.Offset < end && err == nil {
		if err = s.step(ctx, readers, min(scanStep, end-s.progress.Offset)); err == nil && s.advanced != nil {
			err = s.advanced()
		}
	}
	return err
}

var emptyBlock [repository.BlockSize]byte

func (s diskScan) step(ctx context.Context, readers []blockReader, length int64) error {
	const size = repository.BlockSize
	extents, err := readers[0].Changes(ctx, s.progress.Offset, length)
	if err != nil {
		return fmt.Errorf("read the source: %w", err)
	}
	readers[0].files.advance(s.progress.Offset, s.progress.Offset+length)
	todo, next := make(chan int64, scanStep/size+1), int64(0)
	for _, e := range extents {
		for index := max(next, e.Off/size); !e.Zero && index*size < e.Off+e.Len; index++ {
			todo <- index
			next = index + 1
		}
	}
	close(todo)

	var count, sum atomic.Uint64
	g, ctx := errgroup.WithContext(ctx)
	for _, r := range readers {
		g.Go(func() error {
			for index := range todo {
				if err := cmp.Or(context.Cause(ctx), r.read(index)); err != nil {
					return err
				}
				if bytes.Equal(r.buffer, emptyBlock[:]) {
					continue
				}

				count.Add(1)
				sum.Add(xxh3.HashSeed(r.buffer, uint64(index)))
				if s.block == nil {
					continue
				}
				if err := s.block(ctx, index, r.buffer); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := g.Wait(); err != nil {
		return err
	}
	*s.progress = diskProgress{s.progress.Offset + length, s.progress.Blocks + int64(count.Load()), s.progress.Sum + sum.Load()}
	return nil
}

// blockSender calls PutSnapshotBlock with as little work for each byte as possible.
type blockSender struct {
	api   *client.Client
	tls   bool
	close func()
}

func newBlockSender(api *cli.API) blockSender {
	// HTTP/2 would copy each byte once more on both sides, and put all blocks through one connection.
	web, t := *api.HTTP, api.HTTP.Transport.(*http.Transport).Clone()
	web.Transport, t.Protocols, t.MaxIdleConnsPerHost = t, new(http.Protocols), uploaders
	t.Protocols.SetHTTP1(true)
	if t.TLSClientConfig != nil {
		t.TLSClientConfig.NextProtos = nil
	}

	c := client.New(&web, api.Endpoint, api.Region, api.Keys, useragent.CLI+"/"+cli.Version)
	send := c.Send
	c.Send = func(r *http.Request, service string, body []byte) (*http.Response, error) {
		r.Header.Set("X-Amz-Content-Sha256", "UNSIGNED-PAYLOAD") // the signature covers the checksum, as in AWS's clients
		return send(r, service, body)
	}
	return blockSender{c, strings.HasPrefix(api.Endpoint, "https:"), t.CloseIdleConnections}
}

func (s blockSender) put(ctx context.Context, snapshot string, index int64, b []byte) error {
	algorithm, sum := "CRC32C", binary.BigEndian.AppendUint32(nil, crc32.Checksum(b, crc32.MakeTable(crc32.Castagnoli)))
	if !s.tls { // only the signed checksum protects the block from forgery
		algorithm, sum = "SHA256", new(sha256.Sum256(b))[:]
	}
	return client.Call(ctx, s.api, &ebs.PutSnapshotBlockRequest{
		SnapshotId: &snapshot, BlockIndex: &index, BlockData: b, DataLength: new(int64(len(b))),
		Checksum: new(base64.StdEncoding.EncodeToString(sum)), ChecksumAlgorithm: &algorithm,
	})
}
