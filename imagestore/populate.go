package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// CreateFilled makes a volume of a raw disk that qemu-img reads at a URL, such as one of NBD, and that
// is no larger than the volume. It needs nothing of it later. A volume that is there stays.
func (s *Store) CreateFilled(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := s.create(id, "", func(d *newDisk) error {
		if err := s.tools.Fill(ctx, File{Path: d.Name()}, url, sizeGiB); err != nil {
			return fmt.Errorf("fill the volume %s: %w", id, err)
		}
		return nil
	})
	return err
}

// CreateBacked makes a volume that has what a server of NBD on this host has, and needs that server until Complete, or QEMU's
// own pull, has brought all of it to the volume's file. It takes no time. A volume that is there stays.
func (s *Store) CreateBacked(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := s.create(id, "", func(d *newDisk) error { return d.writeOverlay(url, FormatRaw, int64(sizeGiB)<<30) })
	return err
}

// sourceExtension is what the name of the file ends in that says where the rest of a volume is. It is there from before
// something can take that from the volume's header until all is durable. QEMU writes the header first and what it knows of
// where the data is later: a volume whose QEMU was killed in between would have zeros in the place of data.
const sourceExtension = ".source"

// KeepSource has a volume's source remembered until Settle. Call it before QEMU brings the rest over.
func (s *Store) KeepSource(id string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil || have.Source == "" {
		return err
	}
	if _, err := os.Lstat(s.beside(id, sourceExtension)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return atomicfile.Write(s.beside(id, sourceExtension), []byte(have.Source), 0o600)
}

// Settle makes durable what was brought to a volume's file, and forgets its source. QEMU has written down all that it knows.
func (s *Store) Settle(id string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil {
		return err
	}
	if have.Source != "" && !have.Loose {
		return fmt.Errorf("volume %s: some of its data has not been copied from %s yet", id, have.Source)
	}
	f, err := os.Open(have.Path)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := f.Sync(); err != nil || have.Source == "" {
		return err
	}
	return forgetSource(s.beside(id, extension))
}

func forgetSource(path string) error { return removeBeside(path, sourceExtension) }

// Rejoin gives a Loose volume its source again. What is in its file stays. No guest may have it.
func (s *Store) Rejoin(ctx context.Context, id string) error { return s.rejoin(ctx, id, "") }

func (s *Store) rejoin(ctx context.Context, id, passphrase string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil || !have.Loose {
		return err
	}
	if err := s.tools.Rebase(ctx, File{have.Path, passphrase}, have.Source, FormatRaw); err != nil {
		return fmt.Errorf("connect volume %s to the source of its remaining data: %w", id, err)
	}
	return nil
}

// Redirect makes an incomplete volume read the rest of its data from another URL. No guest may have it. The passphrase is empty unless
// the volume is encrypted.
func (s *Store) Redirect(ctx context.Context, id, url, passphrase string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil || have.Source == "" {
		return err
	}

	// This also rejoins a Loose volume, so the header is all that says where the rest is.
	if err := s.tools.Rebase(ctx, File{have.Path, passphrase}, url, FormatRaw); err != nil {
		return fmt.Errorf("connect volume %s to the source of its remaining data: %w", id, err)
	}
	return forgetSource(s.beside(id, extension))
}

// Complete brings what a volume still lacks to its file, which then needs no server. No guest may have it. Ending ctx
// leaves the rest for the next time.
func (s *Store) Complete(ctx context.Context, id string) error { return s.complete(ctx, id, "") }

func (s *Store) complete(ctx context.Context, id, passphrase string) error {
	have, err := s.readVolume(id)
	if err != nil || have.Source == "" {
		return err
	}
	if err = errors.Join(s.KeepSource(id), s.rejoin(ctx, id, passphrase)); err == nil {
		err = s.tools.Flatten(ctx, File{have.Path, passphrase})
	}
	if err != nil {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return fmt.Errorf("complete the volume %s: %w", id, err)
	}
	return s.Settle(id)
}
