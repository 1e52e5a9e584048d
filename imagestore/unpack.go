package imagestore

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"compress/bzip2"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"
	"time"

	"github.com/klauspost/compress/zstd"
	"github.com/therootcompany/xz"
)

// The names of the archive and compression formats that can be unpacked.
const (
	packedGzip  = "gzip"
	packedXZ    = "xz"
	packedZstd  = "zstd"
	packedBzip2 = "bzip2"
	packedZip   = "zip"
	packedTar   = "tar"
)

// Limits on unpacking. A file that exceeds them is refused.
const (
	maxLayers  = 4    // nested archives and compression, such as a .vmdk.gz in a tar file in a .gz
	maxMembers = 1000 // files in an archive; an archive with more is a file system tree rather than a disk
	// maxWindow is the bytes of history that an xz or zstd decoder may keep; xz -9 needs 64 MiB, zstd --ultra -22 needs
	// 128 MiB.
	maxWindow     = 256 << 20
	unpackTimeout = time.Hour
)

// An unpacker extracts the disks from an archive or a compressed file. One kind of archive is an OVA, a tar file with
// an exported virtual machine: its disks, which may be split into numbered chunks, and an XML descriptor in OVF format.
type unpacker struct {
	s           *Store
	ctx         context.Context
	opt         Options
	disks       []archiveDisk // the disks extracted so far
	skipped     []string      // names of the members that are not disks
	memberCount int           // number of members read so far

	ovf    *descriptor // the OVA's descriptor, or nil
	ovfErr error       // why the descriptor cannot be used

	chunks  map[string]map[int]*tempFile // parts of split files, by file name and chunk number
	joining bool                         // the archive has ended, and its chunks are being read
}

// unpack returns the disks that are packed in a file, or nil if the file is not packed.
func (s *Store) unpack(ctx context.Context, f *tempFile, opt Options) (*unpacked, error) {
	start, err := readRawStart(f)
	if err != nil || detectPacking(start) == "" {
		return nil, err
	}

	ctx, cancel := context.WithTimeoutCause(ctx, unpackTimeout,
		refuse("time", "unpacking took more than %v: unpack it first, and import the disk", unpackTimeout))
	defer cancel()

	u := &unpacker{s: s, ctx: ctx, opt: opt, chunks: map[string]map[int]*tempFile{}}
	defer func() {
		for _, d := range u.disks {
			d.discard()
		}
		for file := range u.chunks {
			u.discardChunks(file)
		}
	}()

	if detectPacking(start) == packedZip { // zip needs random access, because its directory is at the end
		err = u.unpackZip(f, f.size)
	} else {
		err = u.unpackStream(io.NewSectionReader(f, 0, f.size), "", 0)
	}
	if err == nil {
		err = u.joinChunks()
	}
	if err == nil && len(u.disks) == 0 {
		err = refuse("contents", "the archive contains no disk image; it has %s", u.skippedNames())
	}
	if err != nil {
		return nil, err
	}
	return u.takeDisks()
}

// detectPacking returns the archive or compression format of a file from its first bytes, or "".
func detectPacking(start []byte) string {
	for _, s := range signatures {
		switch s.name {
		case packedGzip, packedXZ, packedZstd, packedBzip2, packedZip, packedTar:
			if int64(len(start)) >= s.offset && bytes.HasPrefix(start[s.offset:], []byte(s.magic)) {
				return s.name
			}
		}
	}
	return ""
}

// unpackStream removes layers of compression and archiving from a stream recursively. name is the stream's name in its
// archive, or "" outside an archive. layer is the number of layers already removed.
func (u *unpacker) unpackStream(r io.Reader, name string, layer int) error {
	in := bufio.NewReaderSize(&contextReader{u.ctx, r}, probeSize)
	start, err := in.Peek(probeSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return u.explainError(err, name)
	}

	packed := detectPacking(start)
	switch {
	case packed == "":
		return u.handleContent(in, start, name)
	case layer == maxLayers:
		return refuse("packed", "the file has more than %d layers of compression or archiving: unpack it first", maxLayers)
	case packed == packedTar && u.joining:
		return refuse("packed", "the chunks of %.80q contain another archive: join them with cat, and import the result", name)
	case packed == packedTar:
		return u.unpackTar(tar.NewReader(in), layer)
	case packed == packedZip:
		return refuse("packed", "a zip file inside another archive or compressed file is not supported: unpack the outer file first")
	}

	out, done, err := decompress(packed, in)
	if err != nil {
		return u.explainError(err, name)
	}
	defer done()
	return u.unpackStream(out, name, layer+1)
}

// decompress returns a reader of the decompressed stream. done releases the decoder's resources.
func decompress(packed string, in io.Reader) (out io.Reader, done func(), err error) {
	done = func() {}
	switch packed {
	case packedGzip:
		out, err = gzip.NewReader(in)
	case packedBzip2:
		out = bzip2.NewReader(in)
	case packedXZ:
		out, err = xz.NewReader(in, maxWindow)
	case packedZstd:
		var d *zstd.Decoder
		d, err = zstd.NewReader(in, zstd.WithDecoderConcurrency(1), zstd.WithDecoderLowmem(true), zstd.WithDecoderMaxWindow(maxWindow))
		if err == nil {
			out, done = d, d.Close
		}
	}
	return out, done, err
}

// unpackTar processes each file of a tar archive. layer is the number of layers around the archive.
func (u *unpacker) unpackTar(r *tar.Reader, layer int) error {
	for {
		h, err := r.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return u.explainError(err, "")
		case h.Typeflag != tar.TypeReg && h.Typeflag != tar.TypeGNUSparse:
			continue // skip directories, links and devices, which have no content
		}
		if err := u.unpackMember(r, h.Name, layer+1); err != nil {
			return err
		}
	}
}

func (u *unpacker) unpackZip(f io.ReaderAt, size int64) error {
	r, err := zip.NewReader(f, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // no member's name is ever used as a path
		return u.explainError(err, "")
	}
	for _, m := range r.File {
		if !m.Mode().IsRegular() {
			continue
		}
		if m.Flags&1 != 0 {
			return refuse("encryption", "%q in this zip file is encrypted: unpack it first", path.Base(m.Name))
		}

		in, err := m.Open()
		if err != nil {
			return u.explainError(err, m.Name)
		}
		err = u.unpackMember(in, m.Name, 1)
		in.Close()
		if err != nil {
			return err
		}
	}
	return nil
}

// unpackMember processes one file of an archive.
func (u *unpacker) unpackMember(r io.Reader, name string, layer int) error {
	u.memberCount++
	if u.memberCount > maxMembers {
		return refuse("contents", "the archive has more than %d files, so it looks like a file system tree rather than a disk image", maxMembers)
	}
	if isChunk, err := u.keepChunk(r, path.Base(name)); isChunk {
		return err
	}
	return u.unpackStream(r, path.Base(name), layer)
}

// handleContent processes a stream that has no more layers of packing; start is its first bytes. A disk is saved, an
// OVF descriptor is parsed, and any other member of an archive is skipped.
func (u *unpacker) handleContent(in io.Reader, start []byte, name string) error {
	if u.hasRoot() && !u.isInDescriptor(name) && hasSignature(start, opticalSignatures) { // a CD that was attached to the exported machine
		u.skipped = append(u.skipped, name)
		return nil
	}

	if !isDisk(start) && !u.isInDescriptor(name) {
		u.readDescriptor(in, name)
		if name == "" && u.opt.Bootable { // fail early, before unpacking gigabytes that are not a disk
			if err := u.opt.checkContents(start); err != nil {
				return err
			}
		}
		if name != "" {
			u.skipped = append(u.skipped, name)
			return nil
		}
	}
	return u.addDisk(in, name)
}

// isDisk reports whether the first bytes of a file look like a disk in any format.
func isDisk(start []byte) bool {
	const kernel = 0x202 // offset of the Linux kernel's signature; a kernel also has a boot sector's signature, but is not a disk
	if len(start) > kernel+4 && string(start[kernel:kernel+4]) == "HdrS" {
		return false
	}
	for _, s := range signatures {
		if s.offset >= 0 && int64(len(start)) > s.offset && bytes.HasPrefix(start[s.offset:], []byte(s.magic)) {
			return true
		}
	}
	return hasSignature(start, diskSignatures) || hasSignature(start, opticalSignatures)
}

// explainError converts an error from reading a packed file into an error that tells the user what to do.
func (u *unpacker) explainError(err error, name string) error {
	if cause := context.Cause(u.ctx); cause != nil {
		return cause
	}
	if _, ok := errors.AsType[*RefusedError](err); ok || errors.Is(err, ErrNoSpace) {
		return err
	}
	if _, ok := errors.AsType[*fs.PathError](err); ok { // an error from the store's own files, not from the content
		return err
	}
	if errors.Is(err, xz.ErrMemlimit) || errors.Is(err, zstd.ErrWindowSizeExceeded) || errors.Is(err, zstd.ErrDecoderSizeExceeded) {
		return refuse("packed",
			"decompressing the file needs more than %d MiB of memory: compress it with a smaller window, for example without --long", maxWindow>>20)
	}
	if errors.Is(err, zip.ErrAlgorithm) {
		return refuse("packed", "%q in this zip file uses an unsupported compression method: unpack it first", name)
	}
	if name != "" {
		name = fmt.Sprintf(" (%.80q)", name)
	}
	return refuse("truncated", "the compressed file%s is damaged or truncated: download or copy it again (%v)", name, err)
}

// skippedNames lists the first few skipped members for an error message.
func (u *unpacker) skippedNames() string {
	if len(u.skipped) == 0 {
		return "no files"
	}
	some := fmt.Sprintf("%.200q", strings.Join(u.skipped[:min(4, len(u.skipped))], ", "))
	if more := len(u.skipped) - 4; more > 0 {
		some += fmt.Sprintf(" and %d more", more)
	}
	return some
}
