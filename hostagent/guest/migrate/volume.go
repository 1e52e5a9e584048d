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

// Files gives other hosts the files of volumes that go there.
type Files interface {
	// Open opens a volume's file for the host, if it is to go there and no guest here has it.
	// Companion is empty for the disk, or else one of imagestore.Companions. The file is nil if the volume has no such companion.
	Open(volume, companion, host string) (*os.File, error)
}

// streamVolume carries a volume's file: a response with its size, all of it, and its SHA-256. The
// hello has the number of the move for its epoch.
const streamVolume = "volume"

// streamCompanion carries one of a volume's other files in the same way. Older agents refuse it.
const streamCompanion = "companion"

// give sends a volume's file to the host that is to have it.
func (m *Mover) give(host string, h hello, c net.Conn) error {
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

// Take copies a volume's file from the host that has it. What read gets ends with an error unless
// it was the whole file, unchanged: until then nothing is to be made of it.
func (m *Mover) Take(ctx context.Context, host, address, volume string, move int64, read func(io.Reader) error) error {
	return m.take(ctx, host, address, hello{Volume: volume, Epoch: move, Stream: streamVolume}, read)
}

// TakeCompanion is Take for one of a volume's other files. If the volume has no such file, read gets nil.
func (m *Mover) TakeCompanion(ctx context.Context, host, address, volume, companion string, read func(io.Reader) error) error {
	return m.take(ctx, host, address, hello{Volume: volume, Companion: companion, Stream: streamCompanion}, read)
}

func (m *Mover) take(ctx context.Context, host, address string, h hello, read func(io.Reader) error) error {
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
	return read(&checked{from: c, left: out.Size, sum: sha256.New()})
}

// checked reads so many bytes and then their SHA-256. It ends well only if that is right.
type checked struct {
	from io.Reader
	left int64
	sum  hash.Hash
}

// Read implements io.Reader.
func (r *checked) Read(b []byte) (int, error) {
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
