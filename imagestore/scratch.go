package imagestore

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// Scratch returns the path for a file of what a guest overwrites of a volume while that is read as it
// was. It has a temporary name: a file that is left is swept when the store is opened.
func (s *Store) Scratch(volume string) string {
	disk, _ := s.follow(volume, s.beside(volume, extension)) // the volume cannot be read either
	if s.sharedDir() != "" {
		disk = filepath.Join(s.ownVolumeDir(), volume)
	}
	return filepath.Join(filepath.Dir(disk), s.temp+"backup-"+volume+extension)
}

// CreateScratch creates an empty qcow2 file of a size in bytes. With a passphrase, it is encrypted like a volume.
func CreateScratch(ctx context.Context, path string, size int64, passphrase string) error {
	if err := os.WriteFile(path, nil, 0o600); err != nil { // qemu-img would let everybody read it
		return err
	}

	args, e := []string{"create", "-q", "-f", "qcow2", path, fmt.Sprint(size)}, (&Store{qemu: "qemu-img"}).Encrypted(passphrase)
	if passphrase != "" {
		args = slices.Insert(args, 1, "--object", secret, "-o", luksOptions)
	}
	return FormatLUKS(func() error { return e.qemuImg(ctx, args...) })
}
