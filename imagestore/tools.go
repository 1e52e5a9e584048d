package imagestore

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
)

// Tools reads and changes the contents of files in qcow2, QEMU's disk format. Such a file may name a backing file, from
// which QEMU reads all data that the file itself lacks. The store decides which files exist, and makes them durable.
// The real implementation runs qemu-img; tests can use the fake in internal/test/simqemu.
type Tools interface {
	// Check verifies the tables that map an image's virtual disk to its file. The header must already be validated.
	Check(ctx context.Context, image *os.File) error
	// Encrypt turns an empty file into an encrypted volume. image is the path of its backing file, or empty for none.
	Encrypt(ctx context.Context, f File, image string, sizeGiB int) error
	// Fill copies the raw disk at an NBD (network block device) URL into an empty file, or into a volume that Encrypt
	// has just created.
	Fill(ctx context.Context, f File, url string, sizeGiB int) error
	// Rebase changes the name of a volume's backing file, and copies nothing.
	Rebase(ctx context.Context, f File, backing string, format Format) error
	// Flatten makes a volume independent of its backing file: it copies the data that the volume lacks, and removes the
	// reference.
	Flatten(ctx context.Context, f File) error
	// Resize enlarges a volume.
	Resize(ctx context.Context, f File, sizeGiB int) error
}

// File is a qcow2 file that no guest has open. Its Passphrase is empty if it is not encrypted.
type File struct{ Path, Passphrase string }

// UseTools makes the store use t instead of qemu-img. Call it before any other method.
func (s *Store) UseTools(t Tools) { s.tools = t }

// EmptyQcow2 returns the bytes of a qcow2 file without data. backing names its backing file, and may be empty.
func EmptyQcow2(size int64, backing string, format Format) ([]byte, error) {
	h := &header{clusterBits: volumeClusterBits, size: uint64(size), backingFile: backing}
	if backing != "" {
		h.backingFormat = string(format)
	}
	return h.marshal()
}

// qemuTools implements Tools with qemu-img.
type qemuTools struct{ s *Store }

// Check implements Tools.
func (q qemuTools) Check(ctx context.Context, image *os.File) error {
	return q.s.checkQcow2(ctx, image)
}

// Encrypt implements Tools.
func (q qemuTools) Encrypt(ctx context.Context, f File, image string, sizeGiB int) error {
	args := []string{"create", "-q", "-f", "qcow2", "--object", secretObject, "-o", luksOptions}
	if image != "" {
		args = append(args, "-b", image, "-F", "qcow2")
	}
	args = append(args, f.Path, fmt.Sprintf("%dG", sizeGiB))
	return FormatLUKS(func() error { return q.run(ctx, f, args...) })
}

// Fill implements Tools.
func (q qemuTools) Fill(ctx context.Context, f File, url string, sizeGiB int) error {
	if f.Passphrase != "" {
		object, image := EncryptedFileOpts(f.Path)
		return q.run(ctx, f, "convert", "--object", object, "-f", "raw", "-n", "--target-is-zero", "--target-image-opts", url, image)
	}

	// -W allows out-of-order writes, and -m sets how many are in flight.
	if err := q.run(ctx, f, "convert", "-W", "-m", "16", "-t", fillCacheMode(f.Path), "-f", "raw", "-O", "qcow2", url, f.Path); err != nil {
		return err
	}
	return q.run(ctx, f, "resize", "-q", "-f", "qcow2", f.Path, fmt.Sprintf("%dG", sizeGiB))
}

// fillCacheMode returns the cache mode with which qemu-img fills a file. It prefers "none" (O_DIRECT): direct writes use
// less processor time, do not evict guests' data from the page cache, and do not pile up for the final fsync. If the
// file system refuses O_DIRECT, it returns "unsafe", which never flushes; the store syncs the file afterwards.
func fillCacheMode(path string) string {
	f, err := os.OpenFile(path, os.O_RDONLY|syscall.O_DIRECT, 0)
	if err != nil {
		return "unsafe"
	}
	_ = f.Close()
	return "none"
}

// Rebase implements Tools.
func (q qemuTools) Rebase(ctx context.Context, f File, backing string, format Format) error {
	return q.run(ctx, f, append([]string{"rebase", "-q", "-u", "-F", string(format), "-b", backing}, f.arguments()...)...)
}

// Flatten implements Tools.
func (q qemuTools) Flatten(ctx context.Context, f File) error {
	return q.run(ctx, f, append([]string{"rebase", "-q", "-b", ""}, f.arguments()...)...)
}

// Resize implements Tools.
func (q qemuTools) Resize(ctx context.Context, f File, sizeGiB int) error {
	return q.s.resize(ctx, Location{Path: f.Path}, f.Passphrase, sizeGiB)
}

// arguments returns the arguments with which qemu-img opens the file.
func (f File) arguments() []string {
	if f.Passphrase == "" {
		return []string{"-f", "qcow2", f.Path}
	}
	object, image := EncryptedFileOpts(f.Path)
	return []string{"--object", object, "--image-opts", image}
}

// run runs qemu-img with the file's passphrase.
func (q qemuTools) run(ctx context.Context, f File, args ...string) error {
	return q.s.Encrypted(f.Passphrase).qemuImg(ctx, args...)
}

// run runs a command, and adds the end of its output to any error. A full disk returns ErrNoSpace.
func (s *Store) run(c *exec.Cmd) error {
	out, err := c.CombinedOutput()
	if err != nil && strings.Contains(string(out), "No space left") {
		return fmt.Errorf("%w: %s", ErrNoSpace, outputTail(string(out)))
	}
	if err != nil {
		return fmt.Errorf("%w: %s", err, outputTail(string(out)))
	}
	return nil
}
