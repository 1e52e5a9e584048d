package migrate

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"net"
	"os"
	"time"

	"github.com/micacloud/mica/internal/base/failpoint"
)

// Files opens the files of volumes that are moving to another host.
type Files interface {
	// Open opens a volume's file for sending to host. It fails unless the volume is moving to host and no guest here
	// uses it. companion is empty for the disk itself, or names a file that accompanies it, such as the guest's UEFI
	// variables. The result is nil if the volume has no such companion.
	Open(volume, companion, host string) (*os.File, error)
}

// streamVolume names the kind of connection that transfers a volume's file: a response with the size, then the content,
// then its SHA-256. In the connection's first message (hello), Epoch is the sequence number of the volume's move.
const streamVolume = "volume"

// streamCompanion is like streamVolume, but transfers a companion file. Agents of older releases refuse it.
const streamCompanion = "companion"

// sendVolume sends a volume's file to the host that requested it.
func (m *Mover) sendVolume(host string, h hello, c net.Conn) error {
	if m.Files == nil {
		return errors.New("this host does not send volumes to other hosts")
	}

	f, err := m.Files.Open(h.Volume, h.Companion, host)
	if err != nil {
		return errors.Join(err, writeFrame(c, response{Error: err.Error()}))
	}
	if f == nil {
		return writeFrame(c, response{Absent: true})
	}
	defer f.Close()

	stat, err := f.Stat()
	if err != nil {
		return err
	}
	if err := writeFrame(c, response{Size: stat.Size()}); err != nil {
		return err
	}

	sum := sha256.New()
	if _, err := io.Copy(io.MultiWriter(c, sum), io.LimitReader(f, stat.Size())); err != nil {
		return err
	}
	failpoint.Hit("volume.given")
	_, err = c.Write(sum.Sum(nil))
	return err
}

// FetchVolume copies a volume's file from another host, and passes the content to read. move is the sequence number of
// the volume's move. The reader returns io.EOF only if the file is complete and its checksum matches, so the data must
// not be used before that.
func (m *Mover) FetchVolume(ctx context.Context, host, address, volume string, move int64, read func(io.Reader) error) error {
	return m.fetch(ctx, host, address, hello{Volume: volume, Epoch: move, Stream: streamVolume}, read)
}

// FetchCompanion is like FetchVolume, but copies one of a volume's companion files. If the volume has no such file,
// read gets nil.
func (m *Mover) FetchCompanion(ctx context.Context, host, address, volume, companion string, read func(io.Reader) error) error {
	return m.fetch(ctx, host, address, hello{Volume: volume, Companion: companion, Stream: streamCompanion}, read)
}

// fetch requests the file that h names from host, and passes its content to read, or nil if the file does not exist.
func (m *Mover) fetch(ctx context.Context, host, address string, h hello, read func(io.Reader) error) error {
	dial, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := m.Peers.Dial(dial, host, address)
	if err != nil {
		return fmt.Errorf("connect to host %s at %s: %w", host, address, err)
	}
	defer c.Close()
	defer context.AfterFunc(ctx, func() { c.Close() })()

	if err := writeFrame(c, h); err != nil {
		return err
	}

	var out response
	if err := readFrame(c, &out); err != nil {
		return fmt.Errorf("host %s did not send %s: %w", host, h.Volume, err)
	}
	if out.Error != "" {
		return fmt.Errorf("host %s refused to send %s: %s", host, h.Volume, out.Error)
	}
	if out.Absent {
		return read(nil)
	}
	return read(&verifyingReader{from: c, left: out.Size, sum: sha256.New()})
}

// verifyingReader reads a known number of bytes, followed by their SHA-256. It returns io.EOF only if the checksum
// matches.
type verifyingReader struct {
	from io.Reader
	left int64     // bytes of content that remain to be read
	sum  hash.Hash // the checksum of the content so far
}

// Read implements io.Reader.
func (r *verifyingReader) Read(b []byte) (int, error) {
	if r.left == 0 {
		theirs := make([]byte, sha256.Size)
		if _, err := io.ReadFull(r.from, theirs); err != nil {
			return 0, io.ErrUnexpectedEOF
		}
		if string(theirs) != string(r.sum.Sum(nil)) {
			return 0, errors.New("the file was corrupted in transit")
		}
		return 0, io.EOF
	}

	n, err := r.from.Read(b[:min(int64(len(b)), r.left)])
	r.sum.Write(b[:n])
	r.left -= int64(n)
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
		if r.left == 0 {
			err = nil
		}
	}
	return n, err
}
