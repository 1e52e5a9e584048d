package repository

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"syscall"
)

// seal compresses and encrypts a blob (a file of the repository), in buf if it fits. The name is authenticated too, so
// that one blob cannot be substituted for another.
func (l *Lineage) seal(name string, plain, buf []byte) []byte {
	return l.encrypt(name, l.enc.EncodeAll(plain, l.writeNonce(buf)))
}

// sealUncompressed is like seal, but does not compress. It wraps the data in a zstd frame of raw blocks (RFC 8878,
// 3.1.1), so that readers need no special case. A skippable frame (3.1.2) pads the blob to whole memory pages, as
// writing a file with O_DIRECT requires.
func (l *Lineage) sealUncompressed(name string, plain, buf []byte) []byte {
	const header = "\x28\xb5\x2f\xfd\xa0" // zstd's magic number, and flags that say that a four-byte content size follows
	b := binary.LittleEndian.AppendUint32(append(l.writeNonce(buf), header...), uint32(len(plain)))
	for len(plain) > 0 {
		n := min(len(plain), 128<<10)
		head := n << 3
		if n == len(plain) {
			head |= 1 // the last block
		}
		b = append(append(b, byte(head), byte(head>>8), byte(head>>16)), plain[:n]...)
		plain = plain[n:]
	}

	const skippable, frameHeader = 0x184d2a50, 8
	padding := -(len(b) + frameHeader + l.aead.Overhead()) & (pageSize - 1)
	b = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(b, skippable), uint32(padding))
	return l.encrypt(name, append(b, zeros[:padding]...))
}

// writeNonce writes a random nonce at the start of buf, and returns that part of buf. Every sealed blob begins with its
// nonce.
func (l *Lineage) writeNonce(buf []byte) []byte {
	b := append(buf[:0], make([]byte, l.aead.NonceSize())...)
	_, _ = rand.Read(b)
	return b
}

// encrypt encrypts in place the bytes of b that follow the nonce.
func (l *Lineage) encrypt(name string, b []byte) []byte {
	n := l.aead.NonceSize()
	return l.aead.Seal(b[:n], b[:n], b[n:], []byte(name))
}

// put seals and stores a blob, and returns its stored size.
func (l *Lineage) put(ctx context.Context, name string, plain []byte) (int, error) {
	b := l.seal(name, plain, nil)
	return len(b), l.putSealed(ctx, name, b)
}

func (l *Lineage) putSealed(ctx context.Context, name string, b []byte) error {
	if err := l.putBlob(ctx, name, b); err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	return nil
}

// putBlob stores a blob, but never writes into the mount point of a folder that was unmounted. Files there would fill
// the host's own disk, and would be hidden from Remove once the folder is mounted again.
func (r *Repository) putBlob(ctx context.Context, name string, b []byte) error {
	if r.checkWrite != nil {
		if err := r.checkWrite(); err != nil {
			return err
		}
	}
	if f, ok := r.blobs.(interface {
		putBeside(required, name string, b []byte) error
	}); ok {
		return f.putBeside(markerFile, name, b)
	}
	return r.blobs.Put(ctx, name, b)
}

// readBlob is Blobs.Get with two options that a store may ignore. It reads into buf, which may be nil, if the blob
// fits. With uncached, it bypasses this machine's caches.
func readBlob(ctx context.Context, from Blobs, name string, buf []byte, uncached bool) ([]byte, error) {
	if r, ok := from.(interface {
		read(ctx context.Context, name string, buf []byte, uncached bool) ([]byte, error)
	}); ok {
		return r.read(ctx, name, buf, uncached)
	}
	return from.Get(ctx, name)
}

// readCompressedOnce reads, decrypts and authenticates a blob, and returns its still compressed content.
func (l *Lineage) readCompressedOnce(ctx context.Context, name string, buf []byte) ([]byte, error) {
	b, err := readBlob(ctx, l.blobs, name, buf, l.uncached)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}

	n := l.aead.NonceSize()
	if len(b) < n+l.aead.Overhead() {
		return nil, &DamagedError{name, errors.New("it is truncated")}
	}
	z, err := l.aead.Open(b[n:n], b[:n], b[n:], []byte(name))
	if err != nil {
		return nil, &DamagedError{name, err}
	}
	return z, nil
}

// readCompressed is like readCompressedOnce, but distinguishes damage from an outage. A blob is damaged only if it
// fails twice and the repository is reachable after each failure, so an intermittent mount is not mistaken for damage.
// A missing blob counts as damaged if required is set, and returns ErrNotFound if not.
func (l *Lineage) readCompressed(ctx context.Context, name string, buf []byte, required bool) ([]byte, error) {
	var damage error
	for range 2 {
		z, err := l.readCompressedOnce(ctx, name, buf)
		switch {
		case isErrorType[*DamagedError](err):
			damage = err
		case errors.Is(err, ErrNotFound) && required:
			damage = &DamagedError{name, ErrNotFound}
		case fileDamageErrno(err) != nil:
			damage = &DamagedError{name, fileDamageErrno(err)}
		default:
			return z, err
		}
		if err := l.checkReachable(ctx); err != nil {
			return nil, err
		}
	}

	if l.spare != nil {
		return l.repair(ctx, name, buf, damage)
	}
	return nil, damage
}

// fileDamageErrno returns the errno in err if it can mean that a single file is damaged: a bad sector, a failed file
// system checksum, or a corrupt directory. Otherwise it returns nil.
func fileDamageErrno(err error) error {
	for _, errno := range []syscall.Errno{syscall.EIO, syscall.EBADMSG, syscall.EUCLEAN, syscall.EISDIR, syscall.ENOTDIR} {
		if errors.Is(err, errno) {
			return errno
		}
	}
	return nil
}

// readAndUnseal reads, decrypts and decompresses a blob, and appends its content to dst. It also returns the stored
// size. With required, a missing blob counts as damaged.
func (l *Lineage) readAndUnseal(ctx context.Context, name string, dst []byte, required bool) (plain []byte, stored int, err error) {
	buf := newBuffer()
	defer buf.free()
	z, err := l.readCompressed(ctx, name, buf[:], required)
	if err != nil {
		return nil, 0, err
	}
	if plain, err = l.dec.DecodeAll(z, dst); err != nil {
		return nil, 0, &DamagedError{name, err}
	}
	return plain, l.sealedSize(z), nil
}

func (l *Lineage) sealedSize(compressed []byte) int {
	return l.aead.NonceSize() + len(compressed) + l.aead.Overhead()
}

// readRequired returns the content of a blob that must exist. A missing blob is a DamagedError.
func (l *Lineage) readRequired(ctx context.Context, name string) ([]byte, error) {
	b, _, err := l.readAndUnseal(ctx, name, nil, true)
	return b, err
}
