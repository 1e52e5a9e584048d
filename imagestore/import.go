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

// The default limits of an import.
const (
	DefaultMaxFile    = 256 << 30 // bytes of the imported file
	DefaultMaxVirtual = 16 << 40  // bytes of the virtual disk; AWS's largest volume of most types
)

// Options holds the requirements and limits of an import.
type Options struct {
	SHA256     string // required digest of the source, in hexadecimal; "" accepts any
	Format     Format // required disk format; "" accepts any of Formats
	MaxFile    int64  // limit in bytes for the source, and for its unpacked content; 0 means DefaultMaxFile
	MaxVirtual int64  // limit in bytes for the virtual disk; 0 means DefaultMaxVirtual
	Size       int64  // expected bytes of the source, or 0; the import fails at once if less space is free
	Bootable   bool   // refuse a disk that has no partition table, boot code or file system
	AllDisks   bool   // accept an OVA (an archive of a whole VM) with several disk files
	AllowBlank bool   // with Bootable, still accept a disk of zeros; for simulated guests
}

// ImportFile imports the image in a file. path can also be a folder with a VM's disks and its OVF descriptor (the VM's
// settings in XML).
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

// Import validates an image from src and copies it into the store. It unpacks archives and compressed files, and
// converts other formats to qcow2. Importing an existing image changes nothing and returns the same Info.
//
// A failed import leaves no files behind. *RefusedError, ErrDigest and ErrNoSpace identify the failures that a user can
// fix.
func (s *Store) Import(ctx context.Context, src io.Reader, opt Options) (Info, error) {
	disk, err := s.PrepareDisk(ctx, src, opt)
	if err != nil {
		return Info{}, err
	}
	defer disk.Close()
	return disk.saveAsImage()
}

// PrepareDisk validates and converts a disk as Import does, but does not add it to the store. The disk's temporary file
// exists until Close.
func (s *Store) PrepareDisk(ctx context.Context, src io.Reader, opt Options) (*Disk, error) {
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

	if err := s.checkFreeSpace(opt.Size); err != nil {
		return nil, err
	}
	crashpoint("create")
	source, err := s.copyToTemp(ctx, src, opt.MaxFile)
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
		source.discard() // free the space for the next steps
		source, archive.root = archive.root, nil
	}

	disk, err := s.validateDisk(ctx, source, opt)
	if err != nil {
		return nil, err
	}
	if disk.file == source {
		source = nil // the returned Disk owns the file now
	}
	if err := disk.fillConfigDrive(ctx, opt); err != nil {
		disk.Close()
		return nil, err
	}
	disk.Source = digest

	if archive != nil {
		if err := s.validateAppliance(ctx, disk, archive, opt); err != nil {
			disk.Close()
			return nil, err
		}
	}
	return disk, nil
}

// Disk is a validated disk in a temporary qcow2 file. Its Digest is the digest of that file.
type Disk struct {
	Info
	Data     []*Disk // the data disks that came with this boot disk in an OVA
	store    *Store
	file     *tempFile
	start    []byte // the first bytes of the virtual disk; set only with Options.Bootable
	existing *Info  // the stored image with the same digest, or nil
}

// Close removes the temporary files of the disk and its data disks. Files that have become images are kept.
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

// saveAsImage adds the disk to the store as an image, together with the other disks of its OVA.
func (d *Disk) saveAsImage() (Info, error) {
	info := d.existing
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
	return out, d.saveDataDisks()
}

// checkFreeSpace returns ErrNoSpace if the store's file system has less than size bytes free.
func (s *Store) checkFreeSpace(size int64) error {
	free, err := s.freeBytes()
	if err == nil && size > free {
		err = wrapNoSpace(s.imageDir(), fmt.Errorf("%w: the image needs %d MiB, but only %d MiB are free", unix.ENOSPC, size>>20, free>>20))
	}
	return err
}

// freeBytes returns the free space of the store's file system.
func (s *Store) freeBytes() (int64, error) {
	var fs unix.Statfs_t
	if err := unix.Statfs(s.imageDir(), &fs); err != nil {
		return 0, fmt.Errorf("%s: %w", s.imageDir(), err)
	}
	return int64(fs.Bavail) * fs.Bsize, nil
}

// validateDisk validates a disk, and converts it to qcow2 if necessary. The result uses either the given file or a
// converted copy. The caller must close the result, and also discard the given file.
func (s *Store) validateDisk(ctx context.Context, disk *tempFile, opt Options) (*Disk, error) {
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
		return s.validateQcow2(ctx, disk, opt)
	}
	if err := checkForeign(disk, disk.size, format, opt.MaxVirtual); err != nil {
		return nil, err
	}

	mode := ""
	var start []byte
	if iso { // an ISO need not be bootable, because it may hold only drivers
		opt.Bootable, mode = false, isoBootMode(disk)
	}
	if format == FormatRaw && opt.Bootable {
		if start, err = readRawStart(disk); err != nil {
			return nil, err
		}
		if err := opt.checkContents(start); err != nil {
			return nil, err
		}
		opt.Bootable, mode = false, bootMode(start) // conversion does not change the content, so do not check it again
	}

	converted, err := s.convert(ctx, disk.File, format)
	if err != nil {
		return nil, err
	}
	out, err := s.validateQcow2(ctx, converted, opt)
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

// validateQcow2 validates a qcow2 file. This package parses the header first, so that qemu-img never opens a file that
// refers to other files.
func (s *Store) validateQcow2(ctx context.Context, disk *tempFile, opt Options) (*Disk, error) {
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
		out.existing = &existing
	}

	if opt.Bootable {
		start, err := s.readQcow2Start(ctx, disk.File)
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

// discard closes and removes a temporary file. If the file has been renamed to its final name, it is only closed.
func discard(f *os.File) {
	f.Close()
	os.Remove(f.Name())
}

// tempFile is a completely written temporary file.
type tempFile struct {
	*os.File
	size   int64
	digest string // SHA-256 of the content, in hexadecimal
}

func (r *tempFile) discard() {
	if r != nil {
		discard(r.File)
	}
}

// errTruncated says that a source ended unexpectedly.
var errTruncated = errors.New("the data is truncated")

// spaceCheckBytes is how many bytes a copy writes between checks of the free space, and how much free space each check
// requires. A copy must not fill the file system, because guests write to it too, and are paused when it is full.
const spaceCheckBytes = 256 << 20

// copyToTemp copies src to a temporary file, and leaves holes for blocks of zeros. It refuses more than limit bytes.
// The caller must discard the file.
func (s *Store) copyToTemp(ctx context.Context, src io.Reader, limit int64) (_ *tempFile, err error) {
	f, err := os.CreateTemp(s.imageDir(), s.tempNamePrefix)
	if err != nil {
		return nil, wrapNoSpace(s.imageDir(), err)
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
				return nil, wrapNoSpace(s.imageDir(), err)
			}
			if written += int64(n); written%spaceCheckBytes == 0 {
				if err := s.checkFreeSpace(spaceCheckBytes); err != nil {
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
	return &tempFile{f, size, hex.EncodeToString(hash.Sum(nil))}, wrapNoSpace(s.imageDir(), f.Truncate(size))
}

// readBlock fills b, or returns the remaining bytes with io.EOF. Unlike io.ReadFull, it distinguishes a normal end from
// a truncated source.
func readBlock(r io.Reader, b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		var more int
		more, err = r.Read(b[n:])
		n += more
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = errTruncated
	}
	return n, err
}
