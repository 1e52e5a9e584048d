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

// Encrypted creates and modifies encrypted volumes. It uses qcow2's built-in LUKS encryption, with a passphrase of 256
// random bits. Only the volume's own data is encrypted; its backing image is not.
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

// FormatLUKS runs create, which writes a LUKS header, and retries one spurious failure. QEMU first benchmarks the key
// derivation, and fails if a fast processor finishes within one tick of the kernel's CPU accounting.
func FormatLUKS(create func() error) error {
	for try := 1; ; try++ {
		if err := create(); err == nil || try == 20 || !strings.Contains(err.Error(), "Unable to get accurate CPU usage") {
			return err
		}
	}
}

// Create creates an encrypted overlay of an image, or an empty volume if imageDigest is empty. An existing volume is
// not changed.
func (e *Encrypted) Create(ctx context.Context, id, imageDigest string, sizeGiB int) (string, error) {
	return e.createEncrypted(ctx, id, imageDigest, sizeGiB, func(File) error { return nil })
}

// Fill is Store.CreateFilled for an encrypted volume.
func (e *Encrypted) Fill(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := e.createEncrypted(ctx, id, "", sizeGiB, func(f File) error { return e.tools.Fill(ctx, f, url, sizeGiB) })
	return err
}

// CreateBacked is Store.CreateBacked for an encrypted volume. Data is encrypted as it is copied into the volume's file.
func (e *Encrypted) CreateBacked(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := e.createEncrypted(ctx, id, "", sizeGiB, func(f File) error { return e.tools.Rebase(ctx, f, url, FormatRaw) })
	return err
}

// ReattachSource is Store.ReattachSource for an encrypted volume.
func (e *Encrypted) ReattachSource(ctx context.Context, id string) error {
	return e.reattachSource(ctx, id, e.passphrase)
}

// Complete is Store.Complete for an encrypted volume.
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

// Receive is Store.Receive for an encrypted volume.
func (e *Encrypted) Receive(ctx context.Context, volume, image string, move int64, in io.Reader) error {
	return e.receiveVolume(ctx, volume, image, move, in, e.passphrase)
}
