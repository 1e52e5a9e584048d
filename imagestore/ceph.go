package imagestore

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/longlock"
)

// Ceph identifies a pool (a named storage area) in a Ceph storage cluster, and says how to connect to it. Each volume
// is stored in the pool as an "image", a virtual disk of Ceph's block device layer RBD.
type Ceph struct {
	Pool   string
	Prefix string // begins every image name, so that several stores can share a pool
	User   string // the Ceph user's name, without the prefix "client."
	Config string // path of ceph.conf, which names Ceph's servers and the file with the user's secret (the keyring)
}

// cephPoolFile is the file in the store's directory that records which Ceph pool holds the volumes.
const cephPoolFile = "ceph-pool"

// validCephName matches the pool names, prefixes and user names that are safe in the arguments of rbd and QEMU.
var validCephName = regexp.MustCompile(`^\w[\w.-]*$`)

// UseCeph makes the store create new volumes in a Ceph pool. An empty pool name means that Ceph is not used. Once a
// store has used a pool, UseCeph refuses a different pool or prefix, or none, because the existing volumes would appear
// to be lost. Call it before the store is used.
func (s *Store) UseCeph(c Ceph) error {
	mark, want := filepath.Join(s.Dir(), cephPoolFile), c.Pool+"/"+c.Prefix
	had, err := os.ReadFile(mark)
	switch {
	case err == nil && strings.TrimSpace(string(had)) != want:
		return fmt.Errorf("the volumes of %s are stored in Ceph as %s: specify that pool and storage name, or delete %s if no volumes remain",
			s.Dir(), bytes.TrimSpace(had), mark)
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return err
	case c.Pool == "":
		return nil
	case !validCephName.MatchString(c.Pool) || !validCephName.MatchString(c.Prefix) || !validCephName.MatchString(c.User) || !filepath.IsAbs(c.Config) || strings.Contains(c.Config, ":"):
		return errors.New("the Ceph pool, Ceph user and storage names can only contain letters, digits and _ . " +
			"-, and the path of ceph.conf must be absolute and contain no colon")
	}

	if _, err := c.Key(context.Background()); err != nil { // check only the local key, because the cluster may be down
		return err
	}

	s.ceph.Store(&cephDriver{Ceph: c, s: s, baseLocks: new(longlock.Keyed), host: strings.TrimSuffix(strings.TrimPrefix(s.tempNamePrefix, tempPrefix), "-")})
	if had != nil {
		return nil
	}
	return atomicfile.Write(mark, []byte(want+"\n"), 0o644)
}

// HasCeph reports whether new volumes are created in Ceph.
func (s *Store) HasCeph() bool { return s.ceph.Load() != nil }

// Key reads the Ceph user's secret from its keyring file. A guest's QEMU may not read that file, so the caller passes
// the secret to QEMU through libvirt.
func (c *Ceph) Key(ctx context.Context) ([]byte, error) {
	name := "client." + c.User
	keyrings, err := runCommand(ctx, "ceph-conf", "--conf", c.Config, "--name", name, "--show-config-value", "keyring")
	if err != nil {
		return nil, fmt.Errorf("read %s (on Debian, this requires ceph-common and qemu-block-extra): %w", c.Config, err)
	}

	for path := range strings.SplitSeq(string(keyrings), ",") {
		if key, err := runCommand(ctx, "ceph-authtool", "--print-key", "--name", name, path); err == nil {
			return base64.StdEncoding.DecodeString(string(key))
		}
	}
	return nil, fmt.Errorf("no Ceph key for %s found in %s: get one with `ceph auth get-or-create %s mon 'profile rbd' osd 'profile rbd pool=%s'`",
		name, keyrings, name, c.Pool)
}

// runCommand runs a program and returns its standard output. If the program fails, the error includes the end of its
// standard error.
func runCommand(ctx context.Context, name string, args ...string) ([]byte, error) {
	out, err := exec.CommandContext(ctx, name, args...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		if !exit.Exited() && errors.Is(ctx.Err(), context.DeadlineExceeded) {
			name += " timed out"
		}
		err = fmt.Errorf("%s: %w: %s", name, err, outputTail(string(exit.Stderr)))
	}
	return bytes.TrimSpace(out), err
}

// cephDriver is the Driver that stores each volume in an RBD image.
type cephDriver struct {
	Ceph
	s           *Store
	host        string          // the ID of this host
	sharedDir   string          // holds files such as UEFI variables on Ceph's shared file system; set only by SwitchToCeph
	baseLocks   *longlock.Keyed // locks each base image (the read-only original that volumes are cloned from) by name
	volumeCache sync.Map        // VolumeInfo by volume ID; it saves starting an rbd process for each of the agent's frequent queries
}

// rbd runs Ceph's rbd command, and returns its output. The exit status is an errno, of which ENOENT becomes ErrNotFound
// and EEXIST becomes fs.ErrExist. The option for clone format 2 lets a snapshot be cloned without the extra step of
// protecting it from deletion.
func (c *cephDriver) rbd(ctx context.Context, args ...string) ([]byte, error) {
	out, err := runCommand(ctx, "rbd", append([]string{"--conf", c.Config, "--id", c.User, "--rbd-default-clone-format=2"}, args...)...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		switch syscall.Errno(exit.ExitCode()) {
		case syscall.ENOENT:
			// rbd also exits with ENOENT if it cannot open the pool or reach the cluster. The image may still exist
			// then.
			if said := string(exit.Stderr); !strings.Contains(said, "opening pool") && !strings.Contains(said, "connect") {
				err = fmt.Errorf("%w: %w", ErrNotFound, err)
			}
		case syscall.EEXIST:
			err = fmt.Errorf("%w: %w", fs.ErrExist, err)
		}
	}
	return out, err
}

// rbdIgnoring runs rbd and ignores the error done, which means that the work was already done.
func (c *cephDriver) rbdIgnoring(ctx context.Context, done error, args ...string) error {
	if _, err := c.rbd(ctx, args...); !errors.Is(err, done) {
		return err
	}
	return nil
}

// imageName returns the full name of an image, "pool/prefix-name". name is usually a volume's ID.
func (c *cephDriver) imageName(name string) string { return c.Pool + "/" + c.Prefix + "-" + name }

// tempImageName returns the name that an image has while this host is still filling it.
func (c *cephDriver) tempImageName(image string) string { return image + tempPrefix + c.host + "-new" }

// rbdInfo is the output of "rbd info".
type rbdInfo struct {
	Size       int64                  // in bytes
	ObjectSize int64                  `json:"object_size"` // the size of the pieces in which Ceph stores the image
	Parent     struct{ Image string } // the image from which this one was cloned; empty if it is no clone
}

// info returns the output of "rbd info" for an image or one of its snapshots.
func (c *cephDriver) info(ctx context.Context, image string) (i rbdInfo, err error) {
	err = c.query(ctx, &i, "info", image)
	return i, err
}

// Describe returns a volume's location and size. It answers from the cache, unless the cached size is less than
// v.SizeGiB: the volume may have grown since then.
func (c *cephDriver) Describe(ctx context.Context, v Spec) (VolumeInfo, error) {
	if have, ok := c.volumeCache.Load(v.ID); ok && have.(VolumeInfo).VirtualSize >= int64(v.SizeGiB)<<30 {
		return have.(VolumeInfo), nil
	}
	have := VolumeInfo{ID: v.ID, Location: Location{Path: c.imageName(v.ID), Ceph: &c.Ceph, Raw: !v.Encrypted}}
	image, err := c.info(ctx, have.Path)
	if err != nil {
		return VolumeInfo{}, err
	}
	have.VirtualSize = image.Size
	if v.Encrypted {
		qcow2, err := c.s.inspect(ctx, have.Location)
		if err != nil {
			return VolumeInfo{}, err
		}
		have.VirtualSize = qcow2.Size
	}
	c.volumeCache.Store(v.ID, have)
	return have, nil
}

// ForgetImage drops the cached description of a volume's RBD image, which another host may have deleted or replaced.
func (s *Store) ForgetImage(volume string) {
	if c := s.ceph.Load(); c != nil {
		c.volumeCache.Delete(volume)
	}
}

// Create creates a volume's image unless it exists. The volume is empty, or has the data of a snapshot or machine
// image.
func (c *cephDriver) Create(ctx context.Context, v Spec) error {
	if err := c.s.checkMounted(); err != nil {
		return err
	}
	defer c.s.lockVolume(v.ID)()
	if _, err := c.Describe(ctx, v); !errors.Is(err, ErrNotFound) {
		return err
	}

	var from []string // the source arguments of qemu-img convert; nil for an empty volume
	if v.URL != "" {
		from = []string{"-f", "raw", v.URL}
	} else if v.Image != "" {
		image, err := c.s.Get(v.Image)
		if err != nil {
			return err
		}
		if image.VirtualSize > int64(v.SizeGiB)<<30 {
			return fmt.Errorf("volume %s: %w: %d GiB", v.ID, ErrTooSmall, v.SizeGiB)
		}
		from = []string{"-f", "qcow2", image.Path}
	}

	size := fmt.Sprintf("%dG", v.SizeGiB)
	return c.build(ctx, c.imageName(v.ID), func(image string) (err error) {
		switch {
		case v.Encrypted:
			return c.createEncrypted(ctx, image, size, v.Passphrase, from)
		case from != nil:
			return c.clone(ctx, image, v.SizeGiB, c.imageName("base-"+cmp.Or(v.Image, v.Snapshot)), from)
		}
		_, err = c.rbd(ctx, "create", "--size", size, image)
		return err
	})
}

// build creates an image so that nobody sees it half written: fill writes it under this host's temporary name, and
// build then renames it. If another host has created the image meanwhile, the other host's image is kept.
func (c *cephDriver) build(ctx context.Context, image string, fill func(image string) error) error {
	tmp := c.tempImageName(image)
	if err := c.rbdIgnoring(ctx, ErrNotFound, "rm", "--no-progress", tmp); err != nil {
		return err
	}

	err := fill(tmp)
	if err == nil { // remove tmp even after a successful rename, because a rename that loses a race can report success
		if err := c.rbdIgnoring(ctx, fs.ErrExist, "rename", tmp, image); err != nil {
			return err // the image may have both names now, so removing the temporary name is not safe
		}
	}
	return errors.Join(err, c.rbdIgnoring(ctx, ErrNotFound, "rm", "--no-progress", tmp))
}

// qemuFilename returns an image's name in the form that qemu-img needs to create it.
func (c *cephDriver) qemuFilename(image string) string {
	return "rbd:" + image + ":id=" + c.User + ":conf=" + c.Config
}

// createEncrypted creates an RBD image that holds an encrypted disk in QEMU's qcow2 format. Unless from is nil, it has
// qemu-img's arguments for a source, which is copied into the disk.
func (c *cephDriver) createEncrypted(ctx context.Context, image, size, passphrase string, from []string) error {
	e := c.s.Encrypted(passphrase)
	if err := FormatLUKS(func() error {
		if err := e.qemuImg(ctx, "create", "-q", "-f", "qcow2", "--object", secretObject, "-o", luksOptions, c.qemuFilename(image), size); err != nil {
			return errors.Join(err, c.rbdIgnoring(ctx, ErrNotFound, "rm", "--no-progress", image))
		}
		return nil
	}); err != nil {
		return err
	}
	// Give the RBD image its full size now. Otherwise QEMU enlarges it for each write past its end, which is slow.
	if _, err := c.rbd(ctx, "resize", "--no-progress", "--size", size, image); err != nil || from == nil {
		return err
	}

	object, opts := Location{Path: image, Ceph: &c.Ceph}.EncryptedOpts()
	return e.qemuImg(ctx, append(append([]string{"convert", "-t", "writeback", "--object", object, "-n", "--target-is-zero", "--target-image-opts"}, from...), opts)...)
}

// clone creates image as a copy-on-write clone of the image base, and grows it to sizeGiB. If base does not exist yet,
// clone first copies it into Ceph; from has qemu-img's arguments for the source of that copy.
func (c *cephDriver) clone(ctx context.Context, image string, sizeGiB int, base string, from []string) error {
	defer c.baseLocks.Lock(base)()
	_, err := c.rbd(ctx, "clone", base+"@base", image)
	if errors.Is(err, ErrNotFound) {
		if _, err = c.info(ctx, base); errors.Is(err, ErrNotFound) {
			err = c.build(ctx, base, func(tmp string) error {
				_, err := runCommand(ctx, c.s.qemu, append(append([]string{"convert", "-t", "writeback", "-W", "-O", "raw"}, from...), c.qemuFilename(tmp))...)
				return err
			})
		}
		if err == nil {
			err = c.rbdIgnoring(ctx, fs.ErrExist, "snap", "create", base+"@base")
		}
		if err == nil {
			_, err = c.rbd(ctx, "clone", base+"@base", image)
		}
	}

	if err != nil {
		return err
	}
	return c.s.resize(ctx, Location{Path: image, Ceph: &c.Ceph, Raw: true}, "", sizeGiB)
}

// Grow enlarges a volume to v.SizeGiB, unless it is already that large.
func (c *cephDriver) Grow(ctx context.Context, v Spec) error {
	have, err := c.Describe(ctx, v)
	if err != nil || have.VirtualSize >= int64(v.SizeGiB)<<30 {
		return err
	}
	defer c.s.lockVolume(v.ID)()
	defer c.volumeCache.Delete(v.ID)
	return c.s.resize(ctx, have.Location, v.Passphrase, v.SizeGiB)
}

// Delete removes a volume's image and its other files. Ceph refuses to delete an image that a client has open, and
// keeps refusing for 30 seconds after that client was killed.
func (c *cephDriver) Delete(ctx context.Context, id string) error {
	unlock := c.s.lockVolume(id)
	c.volumeCache.Delete(id)
	err := errors.Join(c.remove(ctx, c.imageName(id)), c.remove(ctx, c.tempImageName(c.imageName(id))))
	unlock()
	if err != nil {
		return err
	}

	c.s.removeStaleSharedFiles()
	return c.s.DeleteVolume(id)
}

// remove deletes an image. If it was the last clone of a base image, remove deletes the base too. Ceph keeps the base
// if another host clones it meanwhile.
func (c *cephDriver) remove(ctx context.Context, image string) error {
	have, err := c.info(ctx, image)
	if err != nil && !errors.Is(err, ErrNotFound) { // a partly removed image also reports ErrNotFound, so continue
		return err
	}

	if err := (&Marks{c, image}).KeepOnly(ctx, ""); err != nil {
		return err
	}
	if err := c.rbdIgnoring(ctx, ErrNotFound, "rm", "--no-progress", image); err != nil || have.Parent.Image == "" {
		return err
	}

	base := c.Pool + "/" + have.Parent.Image
	defer c.baseLocks.Lock(base)()
	if clones, err := c.rbd(ctx, "children", base); err != nil || len(clones) > 0 {
		return err
	}
	if err := c.rbdIgnoring(ctx, ErrNotFound, "snap", "purge", "--no-progress", base); err != nil {
		return err
	}
	return c.rbdIgnoring(ctx, ErrNotFound, "rm", "--no-progress", base)
}
