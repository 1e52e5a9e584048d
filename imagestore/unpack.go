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

// How files are packed, as sniff names it.
const (
	packedGzip  = "gzip"
	packedXZ    = "xz"
	packedZstd  = "zstd"
	packedBzip2 = "bzip2"
	packedZip   = "zip"
	packedTar   = "tar"
)

// What unpacking may take. A file that needs more is refused.
const (
	maxLayers  = 4         // such as .vmdk.gz in an OVA in .gz
	maxMembers = 1000      // of an archive; one with more is a system's files, and no disk
	maxWindow  = 256 << 20 // bytes that an xz or zstd stream has its decoder remember; xz -9 takes 64 MiB, zstd --ultra -22 128
	unpackTime = time.Hour
)

// An unpacker finds the disk in a packed file.
type unpacker struct {
	s     *Store
	ctx   context.Context
	opt   Options
	disks []archiveDisk
	seen  []string // the archive's other members
	all   int      // how many members were looked at

	ovf    *descriptor // of an OVA
	ovfErr error       // why its descriptor cannot be used

	chunks  map[string]map[int]*received // by the name of their file, and their number
	joining bool                         // the archive has ended, and its chunks are being read
}

// unpack returns the disks that are packed in a file, or nil if the file is not packed.
func (s *Store) unpack(ctx context.Context, f *received, opt Options) (*unpacked, error) {
	start, err := rawStart(f)
	if err != nil || packing(start) == "" {
		return nil, err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, unpackTime,
		refuse("time", "unpacking took more than %v: unpack it first, and import the disk", unpackTime))
	defer cancel()
	u := &unpacker{s: s, ctx: ctx, opt: opt, chunks: map[string]map[int]*received{}}
	defer func() {
		for _, d := range u.disks {
			d.discard()
		}
		for file := range u.chunks {
			u.discardChunks(file)
		}
	}()
	if packing(start) == packedZip { // its directory is at the end
		err = u.zip(f, f.size)
	} else {
		err = u.open(io.NewSectionReader(f, 0, f.size), "", 0)
	}
	if err == nil {
		err = u.joinChunks()
	}
	if err == nil && len(u.disks) == 0 {
		err = refuse("contents", "the archive contains no disk image; it has %s", u.others())
	}
	if err != nil {
		return nil, err
	}
	return u.arrange()
}

// packing names how a file that begins so is packed, or "".
func packing(start []byte) string {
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

// open looks at a stream, which is name in an archive, or "" if it is in none.
func (u *unpacker) open(r io.Reader, name string, layer int) error {
	in := bufio.NewReaderSize(&contextReader{u.ctx, r}, contentSize)
	start, err := in.Peek(contentSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return u.broken(err, name)
	}
	packed := packing(start)
	switch {
	case packed == "":
		return u.found(in, start, name)
	case layer == maxLayers:
		return refuse("packed", "the file has more than %d layers of compression or archiving: unpack it first", maxLayers)
	case packed == packedTar && u.joining:
		return refuse("packed", "the chunks of %.80q contain another archive: join them with cat, and import the result", name)
	case packed == packedTar:
		return u.tar(tar.NewReader(in), layer)
	case packed == packedZip:
		return refuse("packed", "a zip file inside another archive or compressed file is not supported: unpack the outer file first")
	}
	out, done, err := decompress(packed, in)
	if err != nil {
		return u.broken(err, name)
	}
	defer done()
	return u.open(out, name, layer+1)
}

// decompress returns what is in a compressed stream. done frees what the decoder has.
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

func (u *unpacker) tar(r *tar.Reader, layer int) error {
	for {
		h, err := r.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return u.broken(err, "")
		case h.Typeflag != tar.TypeReg && h.Typeflag != tar.TypeGNUSparse:
			continue // links and devices name other things
		}
		if err := u.member(r, h.Name, layer+1); err != nil {
			return err
		}
	}
}

func (u *unpacker) zip(f io.ReaderAt, size int64) error {
	r, err := zip.NewReader(f, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // no member's name is ever used as a path
		return u.broken(err, "")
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
			return u.broken(err, m.Name)
		}
		err = u.member(in, m.Name, 1)
		in.Close()
		if err != nil {
			return err
		}
	}
	return nil
}

// member looks at one file of an archive.
func (u *unpacker) member(r io.Reader, name string, layer int) error {
	u.all++
	if u.all > maxMembers {
		return refuse("contents", "the archive has more than %d files, so it looks like a file system tree rather than a disk image", maxMembers)
	}
	if isChunk, err := u.keepChunk(r, path.Base(name)); isChunk {
		return err
	}
	return u.open(r, path.Base(name), layer)
}

// found takes what in has for the disk, if it is one.
func (u *unpacker) found(in io.Reader, start []byte, name string) error {
	if u.hasRoot() && !u.describes(name) && hasMark(start, opticalMarks) { // a CD of the machine
		u.seen = append(u.seen, name)
		return nil
	}
	if !isDisk(start) && !u.describes(name) {
		u.describe(in, name)
		if name == "" && u.opt.Bootable { // so that gigabytes of nothing are not unpacked first
			if err := u.opt.checkContents(start); err != nil {
				return err
			}
		}
		if name != "" {
			u.seen = append(u.seen, name)
			return nil
		}
	}
	return u.add(in, name)
}

// isDisk says whether a file that begins so is a disk of some format.
func isDisk(start []byte) bool {
	const kernel = 0x202 // Linux' own mark, in a file that has a boot sector's too
	if len(start) > kernel+4 && string(start[kernel:kernel+4]) == "HdrS" {
		return false
	}
	for _, s := range signatures {
		if s.offset >= 0 && int64(len(start)) > s.offset && bytes.HasPrefix(start[s.offset:], []byte(s.magic)) {
			return true
		}
	}
	return hasMark(start, marks) || hasMark(start, opticalMarks)
}

// broken says what is wrong with a packed file that cannot be read to its end.
func (u *unpacker) broken(err error, name string) error {
	if cause := context.Cause(u.ctx); cause != nil {
		return cause
	}
	if _, ok := errors.AsType[*RefusedError](err); ok || errors.Is(err, ErrNoSpace) {
		return err
	}
	if _, ok := errors.AsType[*fs.PathError](err); ok { // of our own files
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

// others names some of what an archive has.
func (u *unpacker) others() string {
	if len(u.seen) == 0 {
		return "no files"
	}
	some := fmt.Sprintf("%.200q", strings.Join(u.seen[:min(4, len(u.seen))], ", "))
	if more := len(u.seen) - 4; more > 0 {
		some += fmt.Sprintf(" and %d more", more)
	}
	return some
}
