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

// Encrypted makes and changes volumes whose files are encrypted: LUKS within qcow2, by a passphrase of 256 random bits.
// What an image has that a volume rests on stays as it is: it is no secret of the volume's.
type Encrypted struct {
	*Store
	passphrase string
}

// Encrypted returns the store for volumes that have a passphrase.
func (s *Store) Encrypted(passphrase string) *Encrypted { return &Encrypted{s, passphrase} }

// secret names the passphrase to QEMU's programs. They read it from a pipe: it is in no file and no argument.
const secret = "secret,id=volume,file=/proc/self/fd/3"

// luksOptions are those of a new volume. The passphrase is random: to make it slow to guess would only make each start slow.
const luksOptions = "encrypt.format=luks,encrypt.key-secret=volume,encrypt.iter-time=10"

// Pipe gives a program a passphrase as its file descriptor 3.
func Pipe(c *exec.Cmd, passphrase string) (done func(), err error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	_, err = io.WriteString(w, passphrase) // far less than a pipe holds
	if err = errors.Join(err, w.Close()); err != nil {
		_ = r.Close()
		return nil, err
	}
	c.ExtraFiles = []*os.File{r}
	return func() { _ = r.Close() }, nil
}

// Opts describes an encrypted file to QEMU's programs, with Pipe's passphrase.
func Opts(path string) (object, image string) {
	return Location{Path: path}.EncryptedOpts()
}

func (e *Encrypted) qemuImg(ctx context.Context, args ...string) error {
	c := exec.CommandContext(ctx, e.qemu, args...)
	done, err := Pipe(c, e.passphrase)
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
		return fmt.Errorf("%w: %s", ErrNoSpace, brief(string(out)))
	}
	return fmt.Errorf("qemu-img %s: %w: %s", args[0], err, brief(string(out)))
}

// FormatLUKS runs create, which writes a LUKS header. QEMU first times the hash, and gives up if a fast processor
// is done within one tick of the kernel's accounting. That is chance, so it is tried again.
func FormatLUKS(create func() error) error {
	for try := 1; ; try++ {
		if err := create(); err == nil || try == 20 || !strings.Contains(err.Error(), "Unable to get accurate CPU usage") {
			return err
		}
	}
}

// Create makes a volume over an image, or an empty one without a digest. One that is there already stays.
func (e *Encrypted) Create(ctx context.Context, id, imageDigest string, sizeGiB int) (string, error) {
	return e.make(ctx, id, imageDigest, sizeGiB, func(File) error { return nil })
}

// Fill makes a volume as CreateFilled does.
func (e *Encrypted) Fill(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := e.make(ctx, id, "", sizeGiB, func(f File) error { return e.tools.Fill(ctx, f, url, sizeGiB) })
	return err
}

// CreateBacked makes a volume as the store's CreateBacked does. What comes to its file is encrypted there.
func (e *Encrypted) CreateBacked(ctx context.Context, id, url string, sizeGiB int) error {
	_, err := e.make(ctx, id, "", sizeGiB, func(f File) error { return e.tools.Rebase(ctx, f, url, FormatRaw) })
	return err
}

// Rejoin is the store's Rejoin.
func (e *Encrypted) Rejoin(ctx context.Context, id string) error {
	return e.rejoin(ctx, id, e.passphrase)
}

// Complete is the store's Complete.
func (e *Encrypted) Complete(ctx context.Context, id string) error {
	return e.complete(ctx, id, e.passphrase)
}

func (e *Encrypted) make(ctx context.Context, id, imageDigest string, sizeGiB int, fill func(File) error) (string, error) {
	e.shared.RLock()
	defer e.shared.RUnlock()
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

// Grow makes a volume that no guest has open at least sizeGiB large.
func (e *Encrypted) Grow(ctx context.Context, id string, sizeGiB int) error {
	defer e.lockVolume(id)()
	have, err := e.readVolume(id)
	if err != nil || have.VirtualSize >= int64(sizeGiB)<<30 {
		return err
	}
	return e.tools.Resize(ctx, File{have.Path, e.passphrase}, sizeGiB)
}

// Receive is the store's Receive.
func (e *Encrypted) Receive(ctx context.Context, volume, image string, move int64, in io.Reader) error {
	return e.arrive(ctx, volume, image, move, in, e.passphrase)
}
