package imagestore

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// Scratch returns the path of a volume's scratch file. During a backup, QEMU saves old data there before the guest
// overwrites it, so that the backup sees a single point in time. The name has the prefix of temporary files, so a file
// that a crash leaves behind is removed when the store is next opened.
func (s *Store) Scratch(volume string) string {
	disk, _ := s.resolveDisk(volume, s.volumeFile(volume, extension)) // if this fails, the backup cannot read the volume either
	if s.sharedDir() != "" {
		disk = filepath.Join(s.localVolumeDir(), volume)
	}
	return filepath.Join(filepath.Dir(disk), s.tempNamePrefix+"backup-"+volume+extension)
}

// CreateScratch creates an empty qcow2 file of a size in bytes. With a passphrase, it is encrypted like a volume.
func CreateScratch(ctx context.Context, path string, size int64, passphrase string) error {
	if err := os.WriteFile(path, nil, 0o600); err != nil { // qemu-img would create the file readable by all users
		return err
	}

	args, e := []string{"create", "-q", "-f", "qcow2", path, fmt.Sprint(size)}, (&Store{qemu: "qemu-img"}).Encrypted(passphrase)
	if passphrase != "" {
		args = slices.Insert(args, 1, "--object", secretObject, "-o", luksOptions)
	}
	return FormatLUKS(func() error { return e.qemuImg(ctx, args...) })
}
