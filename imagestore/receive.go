package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// moveExtension is the extension of the file that holds a move number, which identifies the transfer that brought the
// volume from another host.
const moveExtension = ".move"

// ReceivedMove returns the number of the move that brought a volume to this host, or 0 if the volume was not moved
// here.
func (s *Store) ReceivedMove(volume string) (int64, error) {
	path, err := s.volumePath(volume)
	if err != nil {
		return 0, err
	}
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) && !s.HasCeph() {
		return 0, nil
	}

	b, err := os.ReadFile(sidecarPath(path, moveExtension))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	return strconv.ParseInt(strings.TrimSpace(string(b)), 10, 64)
}

// Receive stores a volume file that another host sends, and replaces any copy from an earlier move. image is the digest
// of the image on which the volume is based, or empty. The existing copy is not touched until the whole file has
// arrived. The move number is written last, so after a crash its absence shows that the file must be sent again. The
// caller must first store the volume's other files with ReceiveCompanion.
func (s *Store) Receive(ctx context.Context, volume, image string, move int64, in io.Reader) error {
	return s.receiveVolume(ctx, volume, image, move, in, "")
}

func (s *Store) receiveVolume(ctx context.Context, volume, image string, move int64, in io.Reader, passphrase string) error {
	path, err := s.volumePath(volume)
	if err != nil {
		return err
	}
	d, err := s.createDisk(volume)
	if err != nil {
		return err
	}

	tmp := d.File
	defer discard(tmp)
	crashpoint("write")
	if _, err := io.Copy(tmp, &contextReader{ctx, in}); err != nil {
		return wrapNoSpace(d.dir, err)
	}

	h, err := parseHeader(tmp)
	if err != nil {
		return fmt.Errorf("volume %s: %w", volume, err)
	}
	if (h.backingFile == "") != (image == "") {
		return fmt.Errorf("volume %s: %w: the received file has the backing file %q", volume, ErrConflict, h.backingFile)
	}

	if image != "" { // the file's header names the image by its path on the sending host, so rewrite that path
		s.imagesMu.RLock()
		defer s.imagesMu.RUnlock()
		base, err := s.Get(image)
		if err != nil {
			return err
		}
		if err := s.tools.Rebase(ctx, File{tmp.Name(), passphrase}, base.Path, FormatQcow2); err != nil {
			return fmt.Errorf("volume %s: %w", volume, err)
		}
	}

	number := []byte(strconv.FormatInt(move, 10) + "\n")
	if c, ok := s.Driver(volume).(*cephDriver); ok {
		if err := c.receive(ctx, volume, File{tmp.Name(), passphrase}, h.size); err != nil {
			return err
		}
		return atomicfile.Write(sidecarPath(path, moveExtension), number, 0o600)
	}

	defer s.lockVolume(volume)()
	if err := errors.Join(remove(sidecarPath(path, moveExtension)), forgetSource(path)); err != nil {
		return err
	}
	if err := errors.Join(s.deleteMoveLeftovers(volume), s.removeDisk(volume, path)); err != nil {
		return err
	}
	if err := d.commit(); err != nil {
		return err
	}
	crashpoint("number")
	return atomicfile.Write(sidecarPath(path, moveExtension), number, 0o600)
}
