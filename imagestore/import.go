package imagestore

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// The limits of an import that names none.
const (
	DefaultMaxFile    = 256 << 30 // bytes
	DefaultMaxVirtual = 16 << 40  // bytes, the largest volume that EC2 has
)

// Options says what is expected of an image.
type Options struct {
	SHA256     string // hexadecimal digest that the source bytes must have; "" takes any
	Format     Format // that the disk must have; "" takes any of Formats
	MaxFile    int64  // bytes of source that are read at most, and of what is packed in it; 0 is DefaultMaxFile
	MaxVirtual int64  // bytes of virtual disk at most; 0 is DefaultMaxVirtual
	Size       int64  // bytes of source that are to come, if known: without room for them nothing is read
	Bootable   bool   // refuse a disk without a partition table, boot code and a file system
	AllDisks   bool   // accept an OVA with several disks; without it, an OVA must have one disk file
	Blank      bool   // with Bootable: take a disk of zeros all the same, for guests that are only simulated
}

// ImportFile imports the image in a file, or the machine in a folder with an OVF descriptor.
func (s *Store) ImportFile(ctx context.Context, path string, opt Options) (Info, error) {
	src, size, err := OpenSource(path)
	if err != nil {
		return Info{}, err
	}
	defer src.Close()
	if _, isFile := src.(*os.File); !isFile && opt.SHA256 != "" {
		return Info{}, refuse("format", "an OVF machine has several files, so one checksum cannot verify it: omit the checksum")
	}

	opt.Size = cmp.Or(opt.Size, size)
	return s.Import(ctx, src, opt)
}

// Import copies an image from src into the store, after checking that it is harmless
// and sound. A packed one is unpacked, and one that is not qcow2 is converted. Importing what is there already
// changes nothing and returns the same Info. When it fails nothing is left behind;
// *RefusedError, ErrDigest and ErrNoSpace tell the failures apart that have a remedy.
func (s *Store) Import(ctx context.Context, src io.Reader, opt Options) (Info, error) {
	disk, err := s.Examine(ctx, src, opt)
	if err != nil {
		return Info{}, err
	}
	defer disk.Close()
	return disk.keep()
}

// Examine is Import for a disk that is not to be an image of the store: its file is there until Close.
func (s *Store) Examine(ctx context.Context, src io.Reader, opt Options) (*Disk, error) {
	want := strings.ToLower(opt.SHA256)
	if want != "" && !validDigest(want) {
		return nil, fmt.Errorf("%w: %q is not a SHA-256 digest (64 hexadecimal digits)", ErrDigest, opt.SHA256)
	}
	if opt.Format != "" && !slices.Contains(Formats, opt.Format) {
		return nil, refuse("format", "unknown format %q: expected one of %v", string(opt.Format), Formats)
	}
	if opt.MaxFile == 0 {
		opt.MaxFile = DefaultMaxFile
	}
	if opt.MaxVirtual == 0 {
		opt.MaxVirtual = DefaultMaxVirtual
	}
	if err := s.room(opt.Size); err != nil {
		return nil, err
	}
	crashpoint("create")
	source, err := s.receive(ctx, src, opt.MaxFile)
	if err != nil {
		return nil, err
	}
	defer func() { source.discard() }()
	if want != "" && source.digest != want {
		return nil, fmt.Errorf("%w: the source has %s, expected %s; download it again", ErrDigest, source.digest, want)
	}
	digest := source.digest
	archive, err := s.unpack(ctx, source, opt)
	if err != nil {
		return nil, err
	}
	if archive != nil {
		defer archive.discard()
		source.discard() // what comes needs the room
		source, archive.root = archive.root, nil
	}
	disk, err := s.accept(ctx, source, opt)
	if err != nil {
		return nil, err
	}
	if disk.file == source {
		source = nil // it is the caller's now
	}
	if err := disk.fillConfigDrive(ctx, opt); err != nil {
		disk.Close()
		return nil, err
	}
	disk.Source = digest
	if archive != nil {
		if err := s.acceptAppliance(ctx, disk, archive, opt); err != nil {
			disk.Close()
			return nil, err
		}
	}
	return disk, nil
}

// Disk is one that was found harmless and sound, in a qcow2 file of its own. Its Digest is that of the file.
type Disk struct {
	Info
	Data  []*Disk // the other disks of an OVA; Close closes them too
	store *Store
	file  *received
	start []byte // what a guest reads at the beginning, if the disk had to be bootable
	there *Info  // the image of the store that has the same digest, if there is one
}

// Close removes the disk's file, unless it has become an image.
func (d *Disk) Close() {
	d.file.discard()
	for _, other := range d.Data {
		other.Close()
	}
}

// Raw converts the disk to a raw file, and removes the qcow2 file.
func (d *Disk) Raw(ctx context.Context) (*Exported, error) {
	defer d.file.discard()
	return d.store.Export(ctx, d.Path, FormatQcow2, FormatRaw)
}

// keep makes an image of the disk.
func (d *Disk) keep() (Info, error) {
	info := d.there
	if info == nil {
		if err := commit(d.file.File, d.store.imagePath(d.Digest), 0o444); err != nil {
			return Info{}, err
		}
		made, err := d.store.Get(d.Digest)
		if err != nil {
			return Info{}, err
		}
		info = &made
	}
	out := *info
	out.Source, out.BootMode, out.ISO = d.Source, d.BootMode, d.ISO
	out.Appliance = d.Appliance
	return out, d.keepData()
}

// room returns ErrNoSpace when the store's file system has less than size bytes free.
func (s *Store) room(size int64) error {
	free, err := s.free()
	if err == nil && size > free {
		err = full(s.imageDir(), fmt.Errorf("%w: the image needs %d MiB, but only %d MiB are free", unix.ENOSPC, size>>20, free>>20))
	}
	return err
}

// free is how many bytes the store's file system has left.
func (s *Store) free() (int64, error) {
	var fs unix.Statfs_t
	if err := unix.Statfs(s.imageDir(), &fs); err != nil {
		return 0, fmt.Errorf("%s: %w", s.imageDir(), err)
	}
	return int64(fs.Bavail) * fs.Bsize, nil
}

// accept judges a disk, and converts it where it is no qcow2. The file that it returns is the one that it was called with, or
// another one; the caller discards both.
func (s *Store) accept(ctx context.Context, disk *received, opt Options) (*Disk, error) {
	if disk.size == 0 {
		return nil, refuse("size", "the file is empty")
	}
	format, err := formatOf(disk, disk.size)
	if err != nil {
		return nil, err
	}
	iso, err := isISO(disk, format, opt.Format)
	if err != nil {
		return nil, err
	}
	if opt.Format != "" && opt.Format != format && !iso {
		return nil, refuse("format", "expected a %s image, but the file is %s; omit the format to detect it automatically", opt.Format, format)
	}
	if format == FormatQcow2 {
		return s.acceptQcow2(ctx, disk, opt)
	}
	if err := checkForeign(disk, disk.size, format, opt.MaxVirtual); err != nil {
		return nil, err
	}
	mode := ""
	var start []byte
	if iso { // it need not boot: it can hold drivers
		opt.Bootable, mode = false, isoBootMode(disk)
	}
	if format == FormatRaw && opt.Bootable {
		if start, err = rawStart(disk); err != nil {
			return nil, err
		}
		if err := opt.checkContents(start); err != nil {
			return nil, err
		}
		opt.Bootable, mode = false, bootMode(start) // it is no other disk as qcow2
	}
	converted, err := s.convert(ctx, disk.File, format)
	if err != nil {
		return nil, err
	}
	out, err := s.acceptQcow2(ctx, converted, opt)
	if err != nil {
		converted.discard()
		return nil, err
	}
	out.BootMode, out.ISO = cmp.Or(out.BootMode, mode), iso
	if start != nil {
		out.start = start
	}
	return out, nil
}

// acceptQcow2 judges a qcow2 file. Our own parser comes first: qemu-img only sees files that refer to nothing else.
func (s *Store) acceptQcow2(ctx context.Context, disk *received, opt Options) (*Disk, error) {
	h, err := parseHeader(disk)
	if err != nil {
		return nil, err
	}
	if err := h.checkImport(limits{fileSize: disk.size, maxVirtual: opt.MaxVirtual}); err != nil {
		return nil, err
	}
	out := &Disk{Info: Info{Digest: disk.digest, Path: disk.Name(), VirtualSize: int64(h.size), FileSize: disk.size}, store: s, file: disk}
	existing, missing := s.Get(disk.digest)
	if missing != nil {
		crashpoint("check")
		if err := s.tools.Check(ctx, disk.File); err != nil {
			return nil, err
		}
	} else {
		out.there = &existing
	}
	if opt.Bootable {
		start, err := s.qcow2Start(ctx, disk.File)
		if err != nil {
			return nil, err
		}
		if err := opt.checkContents(start); err != nil {
			return nil, err
		}
		out.BootMode, out.start = bootMode(start), start
	}
	return out, nil
}

// discard removes a temporary file, unless commit gave it its name.
func discard(f *os.File) {
	f.Close()
	os.Remove(f.Name())
}

// received is a temporary file of ours, whole.
type received struct {
	*os.File
	size   int64
	digest string // sha256
}

func (r *received) discard() {
	if r != nil {
		discard(r.File)
	}
}

// errEndsEarly says that a source ended before its end.
var errEndsEarly = errors.New("the data is truncated")

// stride is after how many bytes a copy looks whether the disk still has as much room
// again: guests write to it too, and stand still when it is full.
const stride = 256 << 20

// receive copies src to a temporary file, leaving holes where it is zero. The caller
// discards the file.
func (s *Store) receive(ctx context.Context, src io.Reader, limit int64) (_ *received, err error) {
	f, err := os.CreateTemp(s.imageDir(), s.temp)
	if err != nil {
		return nil, full(s.imageDir(), err)
	}
	defer func() {
		if err != nil {
			discard(f)
		}
	}()
	crashpoint("copy")
	hash, size, written := sha256.New(), int64(0), int64(0)
	buf, zero := make([]byte, 64<<10), make([]byte, 64<<10)
	in := &contextReader{ctx, src}
	for {
		n, err := readBlock(in, buf)
		if size += int64(n); size > limit {
			return nil, refuse("size", "the file exceeds the limit of %d bytes", limit)
		}
		hash.Write(buf[:n])
		if !bytes.Equal(buf[:n], zero[:n]) {
			if _, err := f.WriteAt(buf[:n], size-int64(n)); err != nil {
				return nil, full(s.imageDir(), err)
			}
			if written += int64(n); written%stride == 0 {
				if err := s.room(stride); err != nil {
					return nil, err
				}
			}
		}
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, fmt.Errorf("reading the image: %w", err)
		}
	}
	return &received{f, size, hex.EncodeToString(hash.Sum(nil))}, full(s.imageDir(), f.Truncate(size))
}

// readBlock fills b, or returns io.EOF with what is left. Unlike io.ReadFull it tells the
// end from a source that broke.
func readBlock(r io.Reader, b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		var more int
		more, err = r.Read(b[n:])
		n += more
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = errEndsEarly
	}
	return n, err
}
