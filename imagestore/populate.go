package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// CreateFilled creates a volume by copying the whole raw disk at a URL that qemu-img can read, such as that of an NBD
// (network block device) server. The disk must not be larger than the volume. If the volume already exists, it is not
// changed.
func (s *Store) CreateFilled(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := s.create(id, "", func(d *newDisk) error {
		if err := s.tools.Fill(ctx, File{Path: d.Name()}, url, sizeGiB); err != nil {
			return fmt.Errorf("fill the volume %s: %w", id, err)
		}
		return nil
	})
	return err
}

// CreateBacked creates a volume that reads the blocks it lacks from a local NBD server, called its source. No data is
// copied, so it returns at once. The volume needs the server until Complete, or the QEMU of a running guest, has copied
// all data into the volume's file. If the volume already exists, it is not changed.
func (s *Store) CreateBacked(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := s.create(id, "", func(d *newDisk) error { return d.writeOverlay(url, FormatRaw, int64(sizeGiB)<<30) })
	return err
}

// sourceExtension is the extension of the file that records a volume's source URL until all copied data is durable. The
// volume's qcow2 header has the URL too, but when a copy ends, QEMU removes it there first, and only later writes the
// tables that locate the copied data. If QEMU were killed in between, the volume would read zeros instead of data, and
// nothing else would name the source.
const sourceExtension = ".source"

// RecordSource records a volume's source URL in a file until SyncAndForgetSource. Call it before QEMU starts copying from
// the source.
func (s *Store) RecordSource(id string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil || have.Source == "" {
		return err
	}
	if _, err := os.Lstat(s.volumeFile(id, sourceExtension)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return atomicfile.Write(s.volumeFile(id, sourceExtension), []byte(have.Source), 0o600)
}

// SyncAndForgetSource makes the copied data durable, and then removes the file that records the volume's source. QEMU
// must first have written everything that it caches to the volume's file.
func (s *Store) SyncAndForgetSource(id string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil {
		return err
	}
	if have.Source != "" && !have.SourceDetached {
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
	return forgetSource(s.volumeFile(id, extension))
}

// forgetSource removes the file that records the source of the volume whose disk is at path.
func forgetSource(path string) error { return removeSidecar(path, sourceExtension) }

// ReattachSource writes the source back into a volume's header, if QEMU removed it there before the copied data was
// durable. Data that was already copied is kept. No guest may be using the volume.
func (s *Store) ReattachSource(ctx context.Context, id string) error {
	return s.reattachSource(ctx, id, "")
}

func (s *Store) reattachSource(ctx context.Context, id, passphrase string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil || !have.SourceDetached {
		return err
	}
	if err := s.tools.Rebase(ctx, File{have.Path, passphrase}, have.Source, FormatRaw); err != nil {
		return fmt.Errorf("connect volume %s to the source of its remaining data: %w", id, err)
	}
	return nil
}

// Redirect makes an incomplete volume read the rest of its data from another URL. No guest may be using the volume. The
// passphrase is empty unless the volume is encrypted.
func (s *Store) Redirect(ctx context.Context, id, url, passphrase string) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil || have.Source == "" {
		return err
	}

	// Rebase writes the URL into the header, even if QEMU had removed the old one. The file that records the old URL is
	// then no longer needed.
	if err := s.tools.Rebase(ctx, File{have.Path, passphrase}, url, FormatRaw); err != nil {
		return fmt.Errorf("connect volume %s to the source of its remaining data: %w", id, err)
	}
	return forgetSource(s.volumeFile(id, extension))
}

// Complete copies the remaining data from a volume's source, after which the volume no longer needs the server. No
// guest may be using the volume. If ctx ends, the next call copies the rest.
func (s *Store) Complete(ctx context.Context, id string) error { return s.complete(ctx, id, "") }

func (s *Store) complete(ctx context.Context, id, passphrase string) error {
	have, err := s.readVolume(id)
	if err != nil || have.Source == "" {
		return err
	}

	if err = errors.Join(s.RecordSource(id), s.reattachSource(ctx, id, passphrase)); err == nil {
		err = s.tools.Flatten(ctx, File{have.Path, passphrase})
	}
	if err != nil {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return fmt.Errorf("complete the volume %s: %w", id, err)
	}
	return s.SyncAndForgetSource(id)
}
