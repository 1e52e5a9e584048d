package simqemu

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"syscall"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
)

// SectorSize is the unit in which simulated guests write.
const SectorSize = 512

// Sectors is the content of a disk: a text for each offset that does not read as zeros.
type Sectors map[int64]string

// The fields of a qcow2 header that the simulation uses.
const (
	backingOffsetAt = 8
	backingLengthAt = 16
	sizeAt          = 24
	cryptAt         = 32
	cryptLUKS       = 2

	headerSize = 4096
	l1TableAt  = 3 << 16
	dataAt     = 4 << 16 // the end of an empty file
)

// file is the parsed content of a volume or an image.
type file struct {
	size    int64
	backing string // a path, an NBD URL, or empty

	Key     [sha256.Size]byte `json:",omitzero"` // the digest of the passphrase
	Sectors Sectors           `json:",omitempty"`
}

func digest(passphrase string) (key [sha256.Size]byte) {
	if passphrase != "" {
		key = sha256.Sum256([]byte(passphrase))
	}
	return key
}

// readFile parses a file, and fails unless the passphrase is the one that it was created with.
func readFile(f *os.File, passphrase string) (*file, error) {
	head := make([]byte, headerSize)
	if _, err := f.ReadAt(head, 0); err != nil {
		return nil, fmt.Errorf("%s: %w", f.Name(), err)
	}
	at, length := binary.BigEndian.Uint64(head[backingOffsetAt:]), binary.BigEndian.Uint32(head[backingLengthAt:])
	out := &file{size: int64(binary.BigEndian.Uint64(head[sizeAt:])), backing: string(head[at:][:length]), Sectors: Sectors{}}

	if err := json.NewDecoder(io.NewSectionReader(f, dataAt, 64<<20)).Decode(out); err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%s: %w", f.Name(), err)
	}
	if out.Key != digest(passphrase) {
		return nil, fmt.Errorf("%s: invalid passphrase", f.Name())
	}
	return out, nil
}

// encode returns the whole file.
func (c *file) encode() ([]byte, error) {
	out, err := imagestore.EmptyQcow2(c.size, c.backing, imagestore.FormatQcow2)
	if err != nil {
		return nil, err
	}
	if c.Key != digest("") {
		binary.BigEndian.PutUint32(out[cryptAt:], cryptLUKS)
	} else if len(c.Sectors) == 0 {
		return out, nil
	}
	if len(c.Sectors) > 0 { // the store looks here to see whether a volume was written
		binary.BigEndian.PutUint64(out[l1TableAt:], dataAt)
	}

	data, err := json.Marshal(c)
	return append(out, data...), err
}

// write replaces a file's content. The data goes first, so a full disk leaves the file unchanged.
func (c *file) write(f *os.File) error {
	b, err := c.encode()
	if err != nil {
		return err
	}
	if _, err = f.WriteAt(b[dataAt:], dataAt); err == nil {
		_, err = f.WriteAt(b[:dataAt], 0)
	}
	if errors.Is(err, syscall.ENOSPC) {
		return fmt.Errorf("%w: %w", imagestore.ErrNoSpace, err)
	}
	return cmp.Or(err, f.Truncate(int64(len(b))))
}

// Image returns the file of an image with a size and content.
func Image(size int64, content Sectors) ([]byte, error) {
	return (&file{size: size, Sectors: content}).encode()
}

// view is a disk at one moment. It implements snapshot.Disk.
type view struct {
	size    int64
	sectors Sectors
	gone    func() bool // its QEMU has ended
}

// Size implements snapshot.Disk.
func (v *view) Size() int64 { return v.size }

// Close implements snapshot.Disk.
func (v *view) Close() error { return nil }

// ReadAt implements snapshot.Disk. Reads are aligned to sectors.
func (v *view) ReadAt(p []byte, off int64) (int, error) {
	if v.gone() {
		return 0, syscall.ECONNRESET
	}
	clear(p)
	for at, text := range v.sectors {
		if at >= off && at < off+int64(len(p)) {
			copy(p[at-off:], text)
		}
	}
	return len(p), nil
}

// Changes implements snapshot.Disk. It reports everything, as QEMU does without a bitmap.
func (v *view) Changes(ctx context.Context, off, length int64) (out []repository.Extent, err error) {
	if err := work(ctx); err != nil {
		return nil, err
	}
	end := min(off+length, v.size)
	for _, at := range slices.Sorted(maps.Keys(v.sectors)) {
		if at < off || at >= end {
			continue
		}
		if at > off {
			out = append(out, repository.Extent{Off: off, Len: at - off, Zero: true})
		}
		out, off = append(out, repository.Extent{Off: at, Len: SectorSize}), at+SectorSize
	}
	if off < end {
		out = append(out, repository.Extent{Off: off, Len: end - off, Zero: true})
	}
	return out, nil
}

// readSnapshot reads all of a snapshot.
func readSnapshot(ctx context.Context, line *repository.Lineage, snapshot string) (Sectors, error) {
	disk, err := line.Disk(ctx, snapshot, repository.NewCache(4*repository.BlockSize))
	if err != nil {
		return nil, err
	}
	extents, err := disk.Extents(0, disk.Size())
	if err != nil {
		return nil, err
	}

	out := Sectors{}
	for _, e := range extents {
		if e.Zero {
			continue
		}
		data := make([]byte, e.Len)
		if n, err := disk.ReadAt(data, e.Off); n < len(data) {
			return nil, err
		}
		for at := 0; at < len(data); at += SectorSize {
			if data[at] != 0 {
				out[e.Off+int64(at)] = string(bytes.TrimRight(data[at:at+SectorSize], "\x00"))
			}
		}
	}
	return out, nil
}
