package imagestore

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"strings"

	"github.com/micacloud/mica/internal/aws/ids"
)

// Driver stores the data of volumes, either in files or in Ceph. Every method can be repeated after a crash.
// driver_test.go runs the same tests on both implementations.
type Driver interface {
	// Create creates a volume atomically. If the volume already exists, it is not changed.
	Create(ctx context.Context, v Spec) error
	// Describe returns a volume's description, or ErrNotFound. It needs no passphrase, and works while a guest uses the
	// volume.
	Describe(ctx context.Context, v Spec) (VolumeInfo, error)
	// Grow enlarges a volume to at least v.SizeGiB. No guest may be using the volume.
	Grow(ctx context.Context, v Spec) error
	// Delete removes a volume and the files that belong to it. A missing volume is not an error.
	Delete(ctx context.Context, id string) error
}

// Spec specifies a volume. The volume starts as a copy of an image or a snapshot, or empty.
type Spec struct {
	ID       string
	SizeGiB  int
	Image    string // digest of an image in the store
	Snapshot string // ID of the snapshot to copy
	URL      string // where qemu-img reads the snapshot's data, as a raw disk, during Create

	Encrypted  bool
	Passphrase string // unlocks the volume if it is encrypted
}

// Driver returns the driver that stores a volume, or that would create it. Volumes created before the store began to
// use Ceph remain files.
func (s *Store) Driver(id string) Driver {
	if c := s.ceph.Load(); c != nil && s.InCeph(id) {
		return c
	}
	return s.Files()
}

// InCeph reports whether a volume is in Ceph, or would be created there.
func (s *Store) InCeph(id string) bool {
	if s.sharedDir() != "" {
		return ids.Valid(ids.Volume, id)
	}
	path, err := s.volumePath(id)
	if !s.HasCeph() || err != nil {
		return false
	}
	_, err = os.Lstat(path)
	return errors.Is(err, fs.ErrNotExist)
}

// Files returns the driver that stores volumes as qcow2 files.
func (s *Store) Files() Driver { return fileDriver{s} }

// fileDriver is the Driver that stores volumes as qcow2 files.
type fileDriver struct{ s *Store }

// Create implements Driver.
func (f fileDriver) Create(ctx context.Context, v Spec) (err error) {
	switch {
	case v.URL != "" && v.Encrypted:
		err = f.s.Encrypted(v.Passphrase).Fill(ctx, v.ID, v.URL, v.SizeGiB)
	case v.URL != "":
		err = f.s.CreateFilled(ctx, v.ID, v.URL, v.SizeGiB)
	case v.Encrypted:
		_, err = f.s.Encrypted(v.Passphrase).Create(ctx, v.ID, v.Image, v.SizeGiB)
	case v.Image != "":
		_, err = f.s.CreateRoot(ctx, v.ID, v.Image, v.SizeGiB)
	default:
		_, err = f.s.CreateEmpty(ctx, v.ID, v.SizeGiB)
	}
	return err
}

// Describe implements Driver.
func (f fileDriver) Describe(_ context.Context, v Spec) (VolumeInfo, error) { return f.s.Volume(v.ID) }

// Grow implements Driver.
func (f fileDriver) Grow(ctx context.Context, v Spec) error {
	if err := f.s.Relink(ctx, v); err != nil {
		return err
	}
	if v.Encrypted {
		return f.s.Encrypted(v.Passphrase).Grow(ctx, v.ID, v.SizeGiB)
	}
	return f.s.Grow(ctx, v.ID, v.SizeGiB)
}

// Delete implements Driver.
func (f fileDriver) Delete(_ context.Context, id string) error { return f.s.DeleteVolume(id) }

// Location says where QEMU finds a volume.
type Location struct {
	Path string // absolute path of a qcow2 file, or POOL/IMAGE in Ceph
	Ceph *Ceph  // how to connect to the Ceph cluster; nil for a file
	Raw  bool   // the format is raw, which unlike qcow2 cannot store QEMU's bitmaps of changed blocks
}

// Format returns the volume's disk format.
func (l Location) Format() Format {
	if l.Raw {
		return FormatRaw
	}
	return FormatQcow2
}

// Opts returns the value of --image-opts with which QEMU's tools open the volume.
func (l Location) Opts() string {
	escape := strings.NewReplacer(",", ",,").Replace
	opts := "driver=" + string(l.Format())
	if l.Ceph == nil {
		return opts + ",file.driver=file,file.filename=" + escape(l.Path)
	}
	pool, image, _ := strings.Cut(l.Path, "/")
	return opts + ",file.driver=rbd,file.pool=" + pool + ",file.image=" + image + ",file.user=" + l.Ceph.User + ",file.conf=" + escape(l.Ceph.Config)
}

// EncryptedOpts returns the values of --object and --image-opts with which QEMU's tools open an encrypted volume. The
// object reads the passphrase from file descriptor 3, where PipePassphrase supplies it.
func (l Location) EncryptedOpts() (object, image string) {
	return secretObject, l.Opts() + ",encrypt.key-secret=volume"
}
