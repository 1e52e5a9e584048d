package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/aws/ids"
)

// volumeClusterBits is the base-2 logarithm of a volume's cluster size, the unit in which a qcow2 file allocates space.
// 64 KiB is QEMU's default.
const volumeClusterBits = 16

// VolumeInfo describes a volume.
type VolumeInfo struct {
	ID string // vol-...
	Location
	Image string // digest of the image from which unwritten blocks are read (the backing image), or empty
	// URL of the NBD (network block device) server with data that the file may still lack; empty if it is complete.
	Source         string
	SourceDetached bool  // the file's header no longer names Source: all data was copied, but may not be durable yet
	VirtualSize    int64 // size in bytes of the disk that a guest sees
	Allocated      int64 // bytes used on the host's file system

	staleImagePath bool // the header has an outdated path of the image, because the store's directory has moved
}

// CreateRoot creates the root volume id (vol-...) as an overlay of an image, and returns its path. An overlay stores
// only the blocks that the guest writes, and reads the others from the image. A sizeGiB of 0 means the size of the
// image. An existing volume is not changed.
//
// It returns ErrConflict if the existing volume has another image, ErrNotFound if the image is not in the store, and
// ErrTooSmall if the image is larger than sizeGiB.
func (s *Store) CreateRoot(ctx context.Context, id, imageDigest string, sizeGiB int) (string, error) {
	s.imagesMu.RLock()
	defer s.imagesMu.RUnlock()
	image, err := s.Get(imageDigest)
	if err != nil {
		return "", err
	}

	size := int64(sizeGiB) << 30
	if sizeGiB == 0 {
		size = image.VirtualSize
	}
	if size < image.VirtualSize {
		return "", fmt.Errorf("%w: requested %d GiB, but the image has %d bytes", ErrTooSmall, sizeGiB, image.VirtualSize)
	}
	return s.createVolume(ctx, id, image, size)
}

// CreateEmpty creates an empty volume without a backing image. An existing volume is not changed.
func (s *Store) CreateEmpty(ctx context.Context, id string, sizeGiB int) (string, error) {
	if sizeGiB <= 0 {
		return "", fmt.Errorf("volume %s: %w: %d GiB", id, ErrTooSmall, sizeGiB)
	}
	return s.createVolume(ctx, id, Info{}, int64(sizeGiB)<<30)
}

// createVolume creates an overlay of an image, or an empty volume if image is the zero value.
func (s *Store) createVolume(ctx context.Context, id string, image Info, size int64) (string, error) {
	if err := ctx.Err(); err != nil {
		return "", context.Cause(ctx)
	}
	return s.create(id, image.Digest, func(d *newDisk) error { return d.writeOverlay(image.Path, FormatQcow2, size) })
}

// create calls write to fill the disk of a new volume, and returns the disk's path. If the volume exists, create only
// checks that it has the same backing image.
func (s *Store) create(id, imageDigest string, write func(*newDisk) error) (string, error) {
	if _, err := s.volumePath(id); err != nil {
		return "", err
	}
	defer s.lockVolume(id)()
	if path, err := s.existingPath(id, imageDigest); !errors.Is(err, ErrNotFound) {
		return path, err
	}

	d, err := s.createDisk(id)
	if err != nil {
		return "", err
	}
	defer discard(d.File)
	if err := write(d); err != nil {
		return "", err
	}
	// Another host that shares the directory may have created the volume first.
	if err := d.commit(); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", err
	}
	return s.existingPath(id, imageDigest)
}

// existingPath returns the path of a volume. It returns ErrNotFound if the volume does not exist, and ErrConflict if it
// has another backing image.
func (s *Store) existingPath(id, imageDigest string) (string, error) {
	existing, err := s.readVolume(id)
	if err == nil && existing.Image != imageDigest {
		return "", fmt.Errorf("volume %s: %w (%q, not %q)", id, ErrConflict, existing.Image, imageDigest)
	}
	return existing.Path, err
}

// writeOverlay writes a qcow2 disk without data, which reads from the file or URL backing, if that is set. backing is
// stored as given, so a path must be absolute. Writing the header directly takes a tenth of the time of running
// qemu-img.
func (d *newDisk) writeOverlay(backing string, format Format, size int64) error {
	content, err := EmptyQcow2(size, backing, format)
	if err != nil {
		return err
	}
	crashpoint("write")
	_, err = d.Write(content)
	return wrapNoSpace(d.dir, err)
}

// Volume describes the volume, or returns ErrNotFound.
func (s *Store) Volume(id string) (VolumeInfo, error) { return s.readVolume(id) }

// Volumes describes all volumes, in the order of their ids.
func (s *Store) Volumes() ([]VolumeInfo, error) {
	found, err := volumesIn(s.localVolumeDir())
	if err != nil {
		return nil, err
	}

	var all []VolumeInfo
	for _, id := range found {
		info, err := s.readVolume(id)
		if errors.Is(err, ErrNotFound) {
			continue // it was deleted meanwhile, or the storage pool with its disk is offline
		}
		if err != nil {
			return nil, err
		}
		all = append(all, info)
	}
	return all, nil
}

// Grow enlarges a volume to at least sizeGiB. No guest may be using the volume; QEMU's file lock enforces that.
func (s *Store) Grow(ctx context.Context, id string, sizeGiB int) error {
	defer s.lockVolume(id)()
	have, err := s.readVolume(id)
	if err != nil || have.VirtualSize >= int64(sizeGiB)<<30 {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	crashpoint("grow")
	if err := s.tools.Resize(ctx, File{Path: have.Path}, sizeGiB); err != nil {
		return fmt.Errorf("grow volume %s: %w", id, err)
	}
	return nil
}

// Relink corrects the path of a volume's image after the store's directory has moved. No guest may be using the volume.
func (s *Store) Relink(ctx context.Context, v Spec) error {
	defer s.lockVolume(v.ID)()
	have, err := s.readVolume(v.ID)
	if err != nil || !have.staleImagePath {
		return err
	}
	return s.tools.Rebase(ctx, File{have.Path, v.Passphrase}, s.imagePath(have.Image), FormatQcow2)
}

// DeleteVolume removes a volume and its data. A missing volume is not an error. The caller must ensure that no guest
// uses the volume.
func (s *Store) DeleteVolume(id string) error {
	if _, err := s.volumePath(id); err != nil {
		return err
	}
	defer s.lockVolume(id)()
	return s.removeVolume(id)
}

// DeleteEmpty removes a volume if nothing was ever written to it, and reports whether the volume no longer exists. The
// caller must ensure that no guest uses the volume.
func (s *Store) DeleteEmpty(id string) (gone bool, err error) {
	path, err := s.volumePath(id)
	if err != nil {
		return false, err
	}

	defer s.lockVolume(id)()
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) && linkedPool(path) != "" {
		return true, s.removeVolume(id) // path is a dangling link into a storage pool; this fails if the pool is offline
	} else if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	defer f.Close()

	h, err := parseHeader(f)
	if err != nil {
		return false, fmt.Errorf("volume %s: %w", id, err)
	}

	// An unencrypted file grows at its first write, so its size tells. An encrypted file is larger from the start,
	// because of its encryption header, so check that its table of allocated clusters is empty.
	if h.cryptMethod != 0 {
		if untouched, err := h.isUnwritten(f); err != nil || !untouched {
			return false, err
		}
	} else if stat, err := f.Stat(); err != nil || stat.Size() > h.emptyFileSize() {
		return false, err
	}
	return true, s.removeVolume(id)
}

// volumePath returns the path of a volume's qcow2 file. It fails if the id is malformed, or if the volumes' directory
// is not mounted.
func (s *Store) volumePath(id string) (string, error) {
	if !ids.Valid(ids.Volume, id) {
		return "", fmt.Errorf("volume %q: %w (an ID is vol- followed by hexadecimal digits)", id, ErrNotFound)
	}
	return s.volumeFile(id, extension), s.checkMounted()
}

// volumeFile returns the path of the volume's file with the given extension.
func (s *Store) volumeFile(id, extension string) string {
	return filepath.Join(s.volumeDir(), id+extension)
}

func (s *Store) readVolume(id string) (VolumeInfo, error) {
	path, err := s.volumePath(id)
	if err != nil {
		return VolumeInfo{}, err
	}
	if path, err = s.resolveDisk(id, path); errors.Is(err, ErrPoolOffline) || errors.Is(err, errNoPool) {
		return VolumeInfo{}, fmt.Errorf("volume %s: %w: %w", id, ErrNotFound, err)
	} else if err != nil {
		return VolumeInfo{}, err
	}

	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return VolumeInfo{}, fmt.Errorf("volume %s: %w", id, ErrNotFound)
	}
	if err != nil {
		return VolumeInfo{}, err
	}
	defer f.Close()

	h, err := parseHeader(f)
	if err != nil {
		return VolumeInfo{}, fmt.Errorf("volume %s: %w", id, err)
	}
	stat, err := f.Stat()
	if err != nil {
		return VolumeInfo{}, err
	}

	info := VolumeInfo{ID: id, Location: Location{Path: path}, VirtualSize: int64(h.size), Allocated: stat.Sys().(*syscall.Stat_t).Blocks * 512}
	// The header can be trusted: a guest writes only inside the virtual disk, so it cannot change the name of the
	// backing file.
	if strings.HasPrefix(h.backingFile, "nbd+unix:") {
		info.Source = h.backingFile
	} else if digest := strings.TrimSuffix(filepath.Base(h.backingFile), extension); validDigest(digest) {
		info.Image, info.staleImagePath = digest, h.backingFile != s.imagePath(digest)
	} else if h.backingFile == "" {
		source, err := os.ReadFile(s.volumeFile(id, sourceExtension))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return VolumeInfo{}, err
		}
		info.Source, info.SourceDetached = string(source), len(source) > 0
	}
	return info, nil
}

// volumesOf returns the ids of the volumes that overlay the image. It includes all volumes in offline storage pools,
// because their image cannot be determined.
func (s *Store) volumesOf(digest string) ([]string, error) {
	volumes, err := s.Volumes()
	if err != nil {
		return nil, err
	}
	pools, err := s.Pools()
	if err != nil {
		return nil, err
	}

	var users []string
	for _, p := range pools {
		if p.Err != nil {
			unread, err := s.PoolVolumes(p.Name)
			users = append(users, unread...)
			if err != nil {
				return nil, err
			}
		}
	}

	for _, v := range volumes {
		if v.Image == digest {
			users = append(users, v.ID)
		}
	}
	return users, nil
}

// lockVolume waits until no other goroutine is working on the volume, and returns the function that releases the lock.
func (s *Store) lockVolume(id string) (unlock func()) {
	return s.locks.Lock(id)
}
