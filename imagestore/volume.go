package imagestore

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/aws/ids"
)

// volumeClusterBits is qcow2's default, 64 KiB: an L2 table of one cluster maps 512 MiB.
const volumeClusterBits = 16

// VolumeInfo describes a volume.
type VolumeInfo struct {
	ID string // vol-...
	Location
	Image       string // digest of the image that it overlays; empty: none
	Source      string // URL of the server that has what the file may still lack; empty: it has all
	Loose       bool   // the file does not say so: all of it was brought over, and may not be durable yet
	VirtualSize int64  // bytes that a guest sees
	Allocated   int64  // bytes that it takes on disk
}

// CreateRoot makes the root volume id (vol-...) as an overlay of the image, sizeGiB
// large (0: as large as the image), and returns its path. It is idempotent: a volume
// that is there already is left as it is, and that it is of another image is
// ErrConflict. ErrNotFound says that the image is not here, ErrTooSmall that the
// image is larger than sizeGiB.
func (s *Store) CreateRoot(ctx context.Context, id, imageDigest string, sizeGiB int) (string, error) {
	s.shared.RLock()
	defer s.shared.RUnlock()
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

// CreateEmpty makes a volume that rests on no image and has nothing in it. Like CreateRoot it
// leaves one that is there already as it is.
func (s *Store) CreateEmpty(ctx context.Context, id string, sizeGiB int) (string, error) {
	if sizeGiB <= 0 {
		return "", fmt.Errorf("volume %s: %w: %d GiB", id, ErrTooSmall, sizeGiB)
	}
	return s.createVolume(ctx, id, Info{}, int64(sizeGiB)<<30)
}

// createVolume makes a volume over an image, or over none.
func (s *Store) createVolume(ctx context.Context, id string, image Info, size int64) (string, error) {
	path, err := s.volumePath(id)
	if err != nil {
		return "", err
	}
	if err := ctx.Err(); err != nil {
		return "", context.Cause(ctx)
	}
	defer s.lockVolume(id)()
	err = s.overlays(id, image.Digest)
	if errors.Is(err, ErrNotFound) {
		err = s.writeOverlay(path, image.Path, FormatQcow2, size)
	}
	if errors.Is(err, fs.ErrExist) { // of a host that shares the folder, and was faster: a guest may have written to it
		err = s.overlays(id, image.Digest)
	}
	if err != nil {
		return "", err
	}
	return path, nil
}

// overlays is nil if the volume is there and of the image, else ErrNotFound or ErrConflict.
func (s *Store) overlays(id, imageDigest string) error {
	existing, err := s.readVolume(id)
	if err == nil && existing.Image != imageDigest {
		err = fmt.Errorf("volume %s: %w (%q, not %q)", id, ErrConflict, existing.Image, imageDigest)
	}
	return err
}

// writeOverlay makes the volume's file. Writing the header ourselves takes a tenth of
// starting qemu-img for it, and the path is stored as it is given: absolute.
func (s *Store) writeOverlay(path, backing string, format Format, size int64) error {
	content, err := EmptyQcow2(size, backing, format)
	if err != nil {
		return err
	}
	crashpoint("create")
	tmp, err := os.CreateTemp(s.volumeDir(), s.temp)
	if err != nil {
		return full(s.volumeDir(), err)
	}
	defer discard(tmp)
	crashpoint("write")
	if _, err := tmp.Write(content); err != nil {
		return full(s.volumeDir(), err)
	}
	return commitNew(tmp, path, 0o600)
}

// Volume describes the volume, or returns ErrNotFound.
func (s *Store) Volume(id string) (VolumeInfo, error) { return s.readVolume(id) }

// Volumes describes all volumes, in the order of their ids.
func (s *Store) Volumes() ([]VolumeInfo, error) {
	entries, err := os.ReadDir(s.volumeDir())
	if err != nil {
		return nil, err
	}
	var all []VolumeInfo
	for _, e := range entries {
		id, ok := strings.CutSuffix(e.Name(), extension)
		if !ok || !ids.Valid(ids.Volume, id) {
			continue
		}
		info, err := s.readVolume(id)
		if errors.Is(err, ErrNotFound) {
			continue // deleted meanwhile
		}
		if err != nil {
			return nil, err
		}
		all = append(all, info)
	}
	return all, nil
}

// Grow makes a volume that no guest has open at least sizeGiB large. QEMU's lock keeps it from
// one that has.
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

// DeleteVolume removes the volume and what is on it. That there is none is no error.
// The caller knows that no guest uses it.
func (s *Store) DeleteVolume(id string) error {
	path, err := s.volumePath(id)
	if err != nil {
		return err
	}
	defer s.lockVolume(id)()
	return removeVolume(path)
}

// DeleteEmpty removes the volume if nothing was ever written to it, and reports whether it
// is gone. The caller knows that no guest uses it.
func (s *Store) DeleteEmpty(id string) (gone bool, err error) {
	path, err := s.volumePath(id)
	if err != nil {
		return false, err
	}
	defer s.lockVolume(id)()
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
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
	if h.crypt != 0 {
		if untouched, err := h.untouched(f); err != nil || !untouched {
			return false, err
		}
	} else if stat, err := f.Stat(); err != nil || stat.Size() > h.emptyFile() {
		return false, err
	}
	return true, removeVolume(path)
}

func (s *Store) volumePath(id string) (string, error) {
	if !ids.Valid(ids.Volume, id) {
		return "", fmt.Errorf("volume %q: %w (an ID is vol- followed by hexadecimal digits)", id, ErrNotFound)
	}
	return filepath.Join(s.volumeDir(), id+extension), nil
}

func (s *Store) readVolume(id string) (VolumeInfo, error) {
	path, err := s.volumePath(id)
	if err != nil {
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
	// The guest writes inside the virtual disk, never the header: what it names is what we wrote.
	if strings.HasPrefix(h.backingFile, "nbd+unix:") {
		info.Source = h.backingFile
	} else if filepath.Dir(h.backingFile) == s.imageDir() {
		info.Image = strings.TrimSuffix(filepath.Base(h.backingFile), extension)
	} else if h.backingFile == "" {
		source, err := os.ReadFile(beside(path, sourceExtension))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return VolumeInfo{}, err
		}
		info.Source, info.Loose = string(source), len(source) > 0
	}
	return info, nil
}

// volumesOf returns the ids of the volumes that overlay the image.
func (s *Store) volumesOf(digest string) ([]string, error) {
	volumes, err := s.Volumes()
	if err != nil {
		return nil, err
	}
	var users []string
	for _, v := range volumes {
		if v.Image == digest {
			users = append(users, v.ID)
		}
	}
	return users, nil
}

// lockVolume waits until no other goroutine works on the volume, and returns how to
// let the next one.
func (s *Store) lockVolume(id string) (unlock func()) {
	mu := &s.locks[crc32.ChecksumIEEE([]byte(id))%uint32(len(s.locks))]
	mu.Lock()
	return mu.Unlock
}
