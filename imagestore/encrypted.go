package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
)

// Encrypted creates and modifies encrypted volumes. It uses qcow2's built-in encryption in the format of LUKS (Linux's
// disk encryption), with a passphrase of 256 random bits. Only the volume's own data is encrypted, not the shared image
// from which it reads unchanged blocks.
type Encrypted struct {
	*Store
	passphrase string
}

// Encrypted returns a view of the store for volumes that are encrypted with the passphrase.
func (s *Store) Encrypted(passphrase string) *Encrypted { return &Encrypted{s, passphrase} }

// secretObject is the QEMU object that holds the passphrase. QEMU's tools read the passphrase from a pipe, so it never
// appears in a file or on a command line.
const secretObject = "secret,id=volume,file=/proc/self/fd/3"

// luksOptions are the encryption options of a new volume. Key derivation takes only 10 ms: a random passphrase cannot
// be guessed, so a slower derivation would only delay each start.
const luksOptions = "encrypt.format=luks,encrypt.key-secret=volume,encrypt.iter-time=10"

// PipePassphrase passes a passphrase to a command on file descriptor 3. Call done after the command has ended.
func PipePassphrase(c *exec.Cmd, passphrase string) (done func(), err error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	_, err = io.WriteString(w, passphrase) // does not block, because the passphrase fits in the pipe's buffer
	if err = errors.Join(err, w.Close()); err != nil {
		_ = r.Close()
		return nil, err
	}
	c.ExtraFiles = []*os.File{r}
	return func() { _ = r.Close() }, nil
}

// EncryptedFileOpts returns the values of --object and --image-opts with which QEMU's tools open an encrypted file.
// PipePassphrase must supply the passphrase.
func EncryptedFileOpts(path string) (object, image string) {
	return Location{Path: path}.EncryptedOpts()
}

// qemuImg runs qemu-img with the passphrase on file descriptor 3.
func (e *Encrypted) qemuImg(ctx context.Context, args ...string) error {
	c := exec.CommandContext(ctx, e.qemu, args...)
	done, err := PipePassphrase(c, e.passphrase)
	if err != nil {
		return err
	}
	defer done()

	out, err := c.CombinedOutput()
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case strings.Contains(string(out), "No space left"):
		return fmt.Errorf("%w: %s", ErrNoSpace, outputTail(string(out)))
	}
	return fmt.Errorf("qemu-img %s: %w: %s", args[0], err, outputTail(string(out)))
}

// FormatLUKS runs create, which must make QEMU write a LUKS header, and tries up to 20 times if it fails for one
// harmless reason: QEMU first times the key derivation, and gives up if a fast processor finishes before the kernel has
// counted any CPU time.
func FormatLUKS(create func() error) error {
	for try := 1; ; try++ {
		if err := create(); err == nil || try == 20 || !strings.Contains(err.Error(), "Unable to get accurate CPU usage") {
			return err
		}
	}
}

// Create creates an encrypted volume that starts with the image's contents, or empty if imageDigest is empty. It
// returns the volume's path. If the volume already exists, it is not changed.
func (e *Encrypted) Create(ctx context.Context, id, imageDigest string, sizeGiB int) (string, error) {
	return e.createEncrypted(ctx, id, imageDigest, sizeGiB, func(File) error { return nil })
}

// Fill creates an encrypted volume by copying the whole raw disk at url, which qemu-img must be able to read.
func (e *Encrypted) Fill(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := e.createEncrypted(ctx, id, "", sizeGiB, func(f File) error { return e.tools.Fill(ctx, f, url, sizeGiB) })
	return err
}

// CreateBacked creates an encrypted volume without copying any data. The volume reads the blocks that it lacks from its
// source, the NBD (network block device) server at url. Data is encrypted when it is later copied into the volume's
// file.
func (e *Encrypted) CreateBacked(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := e.createEncrypted(ctx, id, "", sizeGiB, func(f File) error { return e.tools.Rebase(ctx, f, url, FormatRaw) })
	return err
}

// ReattachSource writes the source's URL (see CreateBacked) back into the volume's header, if QEMU removed it there
// before the copied data was durable.
func (e *Encrypted) ReattachSource(ctx context.Context, id string) error {
	return e.reattachSource(ctx, id, e.passphrase)
}

// Complete copies the remaining data from the volume's source (see CreateBacked), so that the volume no longer needs
// it.
func (e *Encrypted) Complete(ctx context.Context, id string) error {
	return e.complete(ctx, id, e.passphrase)
}

// createEncrypted creates an encrypted volume, and calls fill before the file gets its final name.
func (e *Encrypted) createEncrypted(ctx context.Context, id, imageDigest string, sizeGiB int, fill func(File) error) (string, error) {
	e.imagesMu.RLock()
	defer e.imagesMu.RUnlock()

	var image Info
	if imageDigest != "" {
		var err error
		if image, err = e.Get(imageDigest); err != nil {
			return "", err
		}
	}
	if size := int64(sizeGiB) << 30; size <= 0 || size < image.VirtualSize {
		return "", fmt.Errorf("volume %s: %w: %d GiB", id, ErrTooSmall, sizeGiB)
	}

	return e.create(id, imageDigest, func(d *newDisk) error {
		file := File{d.Name(), e.passphrase}
		if err := e.tools.Encrypt(ctx, file, image.Path, sizeGiB); err != nil {
			return err
		}
		return fill(file)
	})
}

// Grow enlarges a volume to at least sizeGiB. No guest may be using the volume.
func (e *Encrypted) Grow(ctx context.Context, id string, sizeGiB int) error {
	defer e.lockVolume(id)()
	have, err := e.readVolume(id)
	if err != nil || have.VirtualSize >= int64(sizeGiB)<<30 {
		return err
	}
	return e.tools.Resize(ctx, File{have.Path, e.passphrase}, sizeGiB)
}

// Receive stores an encrypted volume file that another host sends through in, and replaces any earlier copy. image is
// the digest of the volume's backing image, or empty. move is a number that identifies this transfer.
func (e *Encrypted) Receive(ctx context.Context, volume, image string, move int64, in io.Reader) error {
	return e.receiveVolume(ctx, volume, image, move, in, e.passphrase)
}
