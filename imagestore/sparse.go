package imagestore

import (
	"bytes"
	"errors"
	"io"
	"os"
)

// writeSparse copies r into the empty file f, and leaves a hole for each block of zeros. This saves space for a guest's
// UEFI variables (firmware settings): on arm64 they are a file of 64 MiB, of which less than 1 MiB is used.
func writeSparse(f *os.File, r io.Reader) error {
	block, zeros := make([]byte, 1<<20), make([]byte, 1<<20)
	for size := int64(0); ; {
		n, err := readBlock(r, block)
		end := errors.Is(err, io.EOF)
		if err != nil && !end {
			return err
		}
		// The first block is always allocated, so that a full disk cannot fail the firmware's writes.
		if size == 0 || !bytes.Equal(block[:n], zeros[:n]) {
			if _, err := f.WriteAt(block[:n], size); err != nil {
				return err
			}
		}
		size += int64(n)
		if end {
			return f.Truncate(size)
		}
	}
}

// replaceSparse durably replaces the file at path, which must be in the volumes' directory, with content. Blocks of
// zeros become holes.
func (s *Store) replaceSparse(path string, content []byte) error {
	tmp, err := os.CreateTemp(s.volumeDir(), s.tempNamePrefix)
	if err != nil {
		return err
	}
	defer discard(tmp)
	if err := writeSparse(tmp, bytes.NewReader(content)); err != nil {
		return err
	}
	return commit(tmp, path, 0o600)
}
