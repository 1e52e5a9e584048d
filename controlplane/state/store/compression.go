package store

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
)

// A request can write far more data than it contains: a launch of 1,000 instances repeats its user data and tags in
// 3,000 rows. From schema 2 on, the rows of large updates are therefore compressed in the log. An update that is still
// too large for an entry is refused before it reaches the log.

// The limits of one update. An entry has at most one large update and a batch of small updates, so it stays well below
// the 64 MiB that the log can read.
const (
	// MaxUpdate limits the total size of the rows that one update writes. Servers hold several copies of the rows in
	// memory while they apply the update.
	MaxUpdate = 128 << 20
	// maxRow limits the size of one row, which must fit into a snapshot frame (maxFrame).
	maxRow = 16 << 20
	// maxSet limits the encoded size of a change set in the log.
	maxSet = 32 << 20
	// packFrom is the total size of rows at which a change set is compressed. Compressing smaller change sets would
	// make no noticeable difference to the disk.
	packFrom = 64 << 10
	// packWindow is the compression window. It is large enough for the rows of one instance.
	packWindow = 4 << 20
)

// ErrTooLarge means that an update writes more data than the log accepts at once. Nothing was changed.
var ErrTooLarge = errors.New("the update is too large; split it into smaller steps")

func tooLarge(have, limit int) error {
	return fmt.Errorf("%w (it writes %d MiB, the limit is %d MiB)", ErrTooLarge, (have+1<<20-1)>>20, limit>>20)
}

// appendSet appends the encoding of a change set in the format of a schema. size is the total size of its rows. On
// failure, buf is left unchanged.
func appendSet(buf *bytes.Buffer, set *ChangeSet, schema, size int) error {
	if schema >= 2 && size >= packFrom {
		packed, err := pack(set.Ops)
		if err != nil {
			return err
		}
		set.Ops, set.Packed = nil, packed
		size = len(packed)
	}
	if size > maxSet {
		return tooLarge(size, maxSet)
	}
	return encodeTo(buf, set)
}

// pack compresses ops. Each op is prefixed with its length.
func pack(ops []Op) ([]byte, error) {
	var out, one bytes.Buffer
	var length [binary.MaxVarintLen64]byte
	w, err := zstd.NewWriter(&out, zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(zstd.SpeedDefault), zstd.WithWindowSize(packWindow))
	if err != nil {
		return nil, err
	}
	for i := range ops {
		one.Reset()
		if err := encodeTo(&one, &ops[i]); err != nil {
			return nil, errors.Join(err, w.Close())
		}
		_, err := w.Write(binary.AppendUvarint(length[:0], uint64(one.Len())))
		if err == nil {
			_, err = w.Write(one.Bytes())
		}
		if err != nil {
			return nil, errors.Join(err, w.Close())
		}
	}
	err = w.Close()
	return out.Bytes(), err
}

// unpack decodes the output of pack.
func unpack(packed []byte, schema int) (ops []Op, err error) {
	z, err := zstd.NewReader(bytes.NewReader(packed), zstd.WithDecoderConcurrency(1), zstd.WithDecoderLowmem(true))
	if err != nil {
		return nil, err
	}
	defer z.Close()
	var one bytes.Buffer
	for r := bufio.NewReader(z); ; {
		n, err := binary.ReadUvarint(r)
		if err == io.EOF {
			return ops, nil
		}
		one.Reset()
		if err == nil {
			_, err = io.CopyN(&one, r, int64(n)) // grows with the data, so a corrupt length allocates nothing
		}
		var op Op
		if err == nil {
			err = decoder(schema).Unmarshal(one.Bytes(), &op) // copies the bytes, so the buffer can be reused
		}
		if err != nil {
			return nil, err
		}
		ops = append(ops, op)
	}
}
