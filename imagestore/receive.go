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

// moveExtension is what the name of the file ends in that has the number of the move by which a
// volume came from another host.
const moveExtension = ".move"

// Arrived returns the number of the move by which a volume's file came to this host, 0 if it did
// not come by one.
func (s *Store) Arrived(volume string) (int64, error) {
	path, err := s.volumePath(volume)
	if err != nil {
		return 0, err
	}
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) && !s.HasCeph() {
		return 0, nil
	}
	b, err := os.ReadFile(beside(path, moveExtension))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	return strconv.ParseInt(strings.TrimSpace(string(b)), 10, 64)
}

// Receive makes a volume's file of what another host sends, in place of one that is here: that is
// of an older move. image is the digest of the image that it overlays, empty for none. Nothing is
// changed before all is there and durable. The number of the move is written last: without it, the
// file is sent again. The caller first replaces the volume's Companions.
func (s *Store) Receive(ctx context.Context, volume, image string, move int64, in io.Reader) error {
	return s.arrive(ctx, volume, image, move, in, "")
}

func (s *Store) arrive(ctx context.Context, volume, image string, move int64, in io.Reader, passphrase string) error {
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
		return full(d.dir, err)
	}
	h, err := parseHeader(tmp)
	if err != nil {
		return fmt.Errorf("volume %s: %w", volume, err)
	}
	if (h.backingFile == "") != (image == "") {
		return fmt.Errorf("volume %s: %w: the received file has the backing file %q", volume, ErrConflict, h.backingFile)
	}
	if image != "" { // it has the other host's path
		s.shared.RLock()
		defer s.shared.RUnlock()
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
		return atomicfile.Write(beside(path, moveExtension), number, 0o600)
	}

	defer s.lockVolume(volume)()
	if err := errors.Join(remove(beside(path, moveExtension)), forgetSource(path)); err != nil {
		return err
	}
	if err := errors.Join(s.dropSpares(volume), s.removeDisk(volume, path)); err != nil {
		return err
	}
	if err := d.commit(); err != nil {
		return err
	}
	crashpoint("number")
	return atomicfile.Write(beside(path, moveExtension), number, 0o600)
}
