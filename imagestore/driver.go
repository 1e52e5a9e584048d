package imagestore

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"strings"

	"github.com/micacloud/mica/internal/aws/ids"
)

// Driver keeps the data of volumes: in files of the store, or in Ceph. Every method may be called again after a crash.
// driver_test.go holds both to the same behaviour.
type Driver interface {
	// Create makes a volume, which appears whole or not at all. One that is there stays as it is.
	Create(ctx context.Context, v Spec) error
	// Describe returns a volume, or ErrNotFound. It needs no passphrase, and a guest may have the volume.
	Describe(ctx context.Context, v Spec) (VolumeInfo, error)
	// Grow makes a volume that no guest has at least SizeGiB large.
	Grow(ctx context.Context, v Spec) error
	// Delete removes a volume and the files that belong to it. That there is none is no error.
	Delete(ctx context.Context, id string) error
}

// Spec is what a volume is to be. It begins as an image, as a snapshot, or empty.
type Spec struct {
	ID       string
	SizeGiB  int
	Image    string // digest of an image in the store
	Snapshot string // id of a snapshot, which qemu-img reads as a raw disk at URL during Create
	URL      string

	Encrypted  bool
	Passphrase string
}

// Driver returns the one that has a volume, or is to make it. Volumes from before a store had Ceph stay files.
func (s *Store) Driver(id string) Driver {
	if c := s.ceph.Load(); c != nil && s.InCeph(id) {
		return c
	}
	return s.Files()
}

// InCeph reports whether a volume is in Ceph, or is to be made there.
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

// Files returns the driver of the store's own qcow2 files.
func (s *Store) Files() Driver { return fileDriver{s} }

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
	Path string // of a qcow2 file, absolute; with Ceph, POOL/IMAGE
	Ceph *Ceph  // nil for a file
	Raw  bool   // it is no qcow2, and has no place for bitmaps of what changed
}

// Format is QEMU's name of what the volume is stored as.
func (l Location) Format() Format {
	if l.Raw {
		return FormatRaw
	}
	return FormatQcow2
}

// Opts describes the volume to QEMU's programs, for their --image-opts.
func (l Location) Opts() string {
	escape := strings.NewReplacer(",", ",,").Replace
	opts := "driver=" + string(l.Format())
	if l.Ceph == nil {
		return opts + ",file.driver=file,file.filename=" + escape(l.Path)
	}
	pool, image, _ := strings.Cut(l.Path, "/")
	return opts + ",file.driver=rbd,file.pool=" + pool + ",file.image=" + image + ",file.user=" + l.Ceph.User + ",file.conf=" + escape(l.Ceph.Config)
}

// EncryptedOpts is Opts for an encrypted volume, with the --object that reads Pipe's passphrase.
func (l Location) EncryptedOpts() (object, image string) {
	return secret, l.Opts() + ",encrypt.key-secret=volume"
}
