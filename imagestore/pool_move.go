package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// A disk moves to another pool (a directory for disks, usually on another drive) in three steps. First, the symbolic
// link vol-ID.next points to the copy while it is filled. Second, that link is renamed to vol-ID.qcow2, which makes the
// copy the volume's disk. Third, the former disk, to which the link vol-ID.old points, is deleted.
//
// Only links are renamed, because QEMU must open the copy under its final path. A disk that moves to the default pool
// is therefore stored in pools/default, and gets a link like any other.
const (
	nextExtension = ".next" // of the link to the unfinished copy
	oldExtension  = ".old"  // of the link to the former disk
)

// moveMargin is how many bytes a move must leave free in its destination, so that guests with disks there can keep
// writing.
const moveMargin = 256 << 20

// ErrChanged says that a disk was modified while Move was copying it.
var ErrChanged = errors.New("the volume was used while it was copied")

// BeginMove creates an empty disk in a pool, into which the QEMU of a running guest can copy the volume. It returns the
// disk's path.
func (s *Store) BeginMove(ctx context.Context, v Spec, pool string) (string, error) {
	defer s.lockVolume(v.ID)()
	have, d, err := s.prepareMove(v.ID, pool)
	if err != nil {
		return "", err
	}
	defer discard(d.File)

	image := ""
	if have.Image != "" {
		image = s.imagePath(have.Image)
	}
	if v.Encrypted {
		err = s.tools.Encrypt(ctx, File{d.Name(), v.Passphrase}, image, int(have.VirtualSize>>30))
	} else {
		err = d.writeOverlay(image, FormatQcow2, have.VirtualSize)
	}
	if err != nil {
		return "", err
	}
	return filepath.Join(d.dir, v.ID+extension), d.commit()
}

// prepareMove checks that a move is possible. It returns the volume's current description and a temporary file for the
// copy. The caller must hold the volume's lock.
func (s *Store) prepareMove(id, pool string) (have VolumeInfo, d *newDisk, err error) {
	if have, err = s.readVolume(id); err != nil {
		return have, nil, err
	}
	if s.PoolOf(id) == pool {
		return have, nil, fmt.Errorf("volume %s is already in the pool %s", id, pool)
	}
	if err := s.deleteMoveLeftovers(id); err != nil {
		return have, nil, err
	}
	if d, err = s.createDiskInPool(pool, id, s.volumeFile(id, nextExtension)); err != nil {
		return have, nil, err
	}

	var fs syscall.Statfs_t
	err = syscall.Statfs(d.dir, &fs)
	if free := int64(fs.Bavail) * fs.Bsize; err == nil && free < have.Allocated+min(moveMargin, int64(fs.Blocks)*fs.Bsize/20) {
		err = fmt.Errorf("%w in the pool %s: the volume has %d MiB of data, and %d MiB are free", ErrNoSpace, pool, have.Allocated>>20, free>>20)
	}
	if err != nil {
		discard(d.File)
	}
	return have, d, err
}

// MoveTarget returns the path and the pool of the copy that BeginMove created. The path is empty if there is no copy.
func (s *Store) MoveTarget(id string) (path, pool string) {
	link := s.volumeFile(id, nextExtension)
	if pool = linkedPool(link); pool != "" {
		path, _ = s.resolveDisk(id, link) // return the path even if the pool is unreachable, because QEMU may have the file open
	}
	return path, pool
}

// HasMoveLeftovers reports whether a move has left an unfinished copy or a former disk.
func (s *Store) HasMoveLeftovers(id string) bool {
	return linkedPool(s.volumeFile(id, nextExtension)) != "" || linkedPool(s.volumeFile(id, oldExtension)) != ""
}

// FinishMove makes the copy the volume's disk. The copy must be complete and durable. DeleteMoveLeftovers then deletes
// the former disk.
func (s *Store) FinishMove(id string) error {
	defer s.lockVolume(id)()
	return s.finishMove(id)
}

func (s *Store) finishMove(id string) error {
	entry, old := s.volumeFile(id, extension), s.volumeFile(id, oldExtension)
	if pool := linkedPool(entry); pool != "" {
		if err := s.setLink(old, poolLinkTarget(pool, id)); err != nil {
			return err
		}
	}
	crashpoint("rename")
	if err := os.Rename(s.volumeFile(id, nextExtension), entry); err != nil {
		return err
	}
	crashpoint("fsync dir")
	return atomicfile.SyncDir(s.volumeDir())
}

// DeleteMoveLeftovers deletes a volume's unfinished copy and its former disk. No guest may have them open.
func (s *Store) DeleteMoveLeftovers(id string) error {
	defer s.lockVolume(id)()
	return s.deleteMoveLeftovers(id)
}

func (s *Store) deleteMoveLeftovers(id string) (err error) {
	for _, link := range []string{s.volumeFile(id, nextExtension), s.volumeFile(id, oldExtension)} {
		switch linkedPool(link) {
		case "":
		case linkedPool(s.volumeFile(id, extension)): // the link points to the volume's current disk, so remove only the link
			err = errors.Join(err, remove(link))
		default:
			err = errors.Join(err, s.removeDisk(id, link))
		}
	}
	return err
}

// Move moves a volume's disk to another pool. No guest may be using the volume. Move calls proceed repeatedly with its
// progress, and stops if proceed returns an error. Move holds the volume's lock during the first and the last of those
// calls.
func (s *Store) Move(id, pool string, proceed func(percent int) error) error {
	unlock := s.lockVolume(id)
	if err := proceed(0); err != nil {
		unlock()
		return err
	}
	have, d, err := s.prepareMove(id, pool)
	unlock()
	if err != nil {
		return err
	}
	defer discard(d.File)

	from, err := os.Open(have.Path)
	if err != nil {
		return err
	}
	defer from.Close()
	before, err := from.Stat()
	if err == nil {
		err = copyData(d.File, from, before.Size(), proceed)
	}
	if err == nil {
		err = d.Sync() // sync before taking the lock, because it can take a long time
	}
	if err != nil {
		return wrapNoSpace(d.dir, err)
	}

	defer s.lockVolume(id)()
	now, err := os.Stat(s.volumeFile(id, extension))
	if err != nil || !os.SameFile(before, now) || !now.ModTime().Equal(before.ModTime()) || s.HasMoveLeftovers(id) {
		return ErrChanged
	}
	if err := proceed(99); err != nil {
		return err
	}
	if err := d.commit(); err != nil {
		return err
	}
	return s.finishMove(id)
}

// copyData copies a file of size bytes and keeps its holes. It reports its progress to proceed, and stops if proceed
// returns an error.
func copyData(to, from *os.File, size int64, proceed func(percent int) error) error {
	const chunk = 16 << 20
	for at := int64(0); at < size; {
		if err := proceed(int(at * 100 / size)); err != nil {
			return err
		}
		start, err := from.Seek(at, unix.SEEK_DATA)
		if errors.Is(err, unix.ENXIO) { // the rest is a hole
			break
		} else if err != nil {
			return err
		}
		end, err := from.Seek(start, unix.SEEK_HOLE)
		if err != nil {
			return err
		}

		at = min(end, start+chunk)
		crashpoint("write")
		if _, err := io.CopyBuffer(io.NewOffsetWriter(to, start), io.NewSectionReader(from, start, at-start), make([]byte, 1<<20)); err != nil {
			return err
		}
	}
	return to.Truncate(size)
}
