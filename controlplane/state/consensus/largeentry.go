package consensus

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	walfs "github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

// largeFiler wraps raft-wal's segment files so that entries above segment.MaxEntrySize can be read. raft-wal 0.4.1
// writes such entries, but then reports them as corrupt. Mica no longer writes them (see store.MaxUpdate), but the logs
// of earlier releases can have them.
type largeFiler struct {
	*segment.Filer
	dir string
}

func newFiler(dir string) largeFiler { return largeFiler{segment.NewFiler(dir, walfs.New()), dir} }

// Open implements types.SegmentFiler.
func (f largeFiler) Open(info types.SegmentInfo) (types.SegmentReader, error) {
	r, err := f.Filer.Open(info)
	if err != nil {
		return nil, err
	}
	return sealedSegment{r, f.path(info), info}, nil
}

// Create implements types.SegmentFiler.
func (f largeFiler) Create(info types.SegmentInfo) (types.SegmentWriter, error) {
	return f.writer(info, f.Filer.Create)
}

// RecoverTail implements types.SegmentFiler.
func (f largeFiler) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	return f.writer(info, f.Filer.RecoverTail)
}

func (f largeFiler) writer(info types.SegmentInfo, open func(types.SegmentInfo) (types.SegmentWriter, error)) (types.SegmentWriter, error) {
	w, err := open(info)
	if err != nil {
		return nil, err
	}
	own, ok := w.(*segment.Writer)
	if !ok {
		return w, nil
	}
	return openSegment{own, f.path(info)}, nil
}

func (f largeFiler) path(info types.SegmentInfo) string {
	return filepath.Join(f.dir, segment.FileName(info))
}

// sealedSegment is a segment that was already full when the log was opened. The offsets of its entries are in the index
// at its end.
type sealedSegment struct {
	types.SegmentReader
	path string
	info types.SegmentInfo
}

// GetLog implements types.SegmentReader.
func (s sealedSegment) GetLog(index uint64) (*types.PooledBuffer, error) {
	b, err := s.SegmentReader.GetLog(index)
	if !errors.Is(err, types.ErrCorrupt) {
		return b, err
	}
	return largeEntry(s.path, err, func(f *os.File) (uint32, error) {
		var at [4]byte
		_, err := f.ReadAt(at[:], int64(s.info.IndexStart+4*(index-s.info.BaseIndex)))
		return binary.LittleEndian.Uint32(at[:]), err
	})
}

// openSegment is a segment that is being written, or has been written since the log was opened.
type openSegment struct {
	*segment.Writer
	path string
}

// GetLog implements types.SegmentReader.
func (s openSegment) GetLog(index uint64) (*types.PooledBuffer, error) {
	b, err := s.Writer.GetLog(index)
	if !errors.Is(err, types.ErrCorrupt) {
		return b, err
	}
	return largeEntry(s.path, err, func(*os.File) (uint32, error) { return s.OffsetForFrame(index) })
}

// largeEntry reads an entry that raft-wal refused only because of its length. Otherwise it returns the error refused.
func largeEntry(path string, refused error, offset func(*os.File) (uint32, error)) (*types.PooledBuffer, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, errors.Join(refused, err)
	}
	defer f.Close()
	at, err := offset(f)
	if err != nil {
		return nil, errors.Join(refused, err)
	}
	var h [frameHeader]byte
	if _, err := f.ReadAt(h[:], int64(at)); err != nil {
		return nil, errors.Join(refused, err)
	}
	length := int64(binary.LittleEndian.Uint32(h[4:]))
	info, err := f.Stat()
	if err != nil {
		return nil, errors.Join(refused, err)
	}
	if h[0] != frameEntry || length <= segment.MaxEntrySize || int64(at)+frameHeader+length > info.Size() {
		return nil, refused
	}
	data := make([]byte, length)
	if _, err := io.ReadFull(io.NewSectionReader(f, int64(at)+frameHeader, length), data); err != nil {
		return nil, fmt.Errorf("an entry of %d bytes: %w", length, err)
	}
	return &types.PooledBuffer{Bs: data}, nil
}
