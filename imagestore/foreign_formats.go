package imagestore

import (
	"errors"
	"io"
	"math/bits"
)

// foreignFormat is a disk format other than qcow2. An import converts it to qcow2.
type foreignFormat struct {
	// check validates the file's header before any other program reads it, and returns the virtual size in bytes. It
	// refuses anything that would make QEMU open another file.
	check func(f io.ReaderAt, size int64) (virtual uint64, err error)
	// driver holds the JSON options that select QEMU's block driver for the format.
	driver string
}

// foreignFormats lists the formats that an import converts.
var foreignFormats = map[Format]foreignFormat{
	FormatRaw:  {checkRaw, `"driver":"raw"`},
	FormatVMDK: {checkVMDK, `"driver":"vmdk"`},
	// By default QEMU computes the size of some VHDs from their cylinder count, which cuts off the end of the disk.
	FormatVHD:  {checkVHD, `"driver":"vpc","force_size_calc":"current_size"`},
	FormatVHDX: {checkVHDX, `"driver":"vhdx"`},
	FormatVDI:  {checkVDI, `"driver":"vdi"`},
}

// checkRaw accepts every file, because a raw disk has no header. Its virtual size is the size of the file.
func checkRaw(_ io.ReaderAt, size int64) (uint64, error) { return uint64(size), nil }

// checkForeign validates the header of a disk in one of the foreignFormats. size is the length of the file, and
// maxVirtual limits the size of the disk that a guest would see; both are in bytes.
func checkForeign(f io.ReaderAt, size int64, format Format, maxVirtual int64) error {
	virtual, err := foreignFormats[format].check(f, size)
	switch {
	case err != nil:
		return err
	case virtual == 0:
		return refuse("size", "the disk in this %s file has a size of zero", format)
	case virtual > uint64(maxVirtual):
		return refuse("size", "the image size of %d bytes exceeds the limit of %d", virtual, maxVirtual)
	}
	return nil
}

// readHeader reads length bytes at the offset at, and refuses a file that is too short. format is used only in error
// messages.
func readHeader(f io.ReaderAt, at uint64, length int, format Format) ([]byte, error) {
	b := make([]byte, length)
	if at > 1<<62 {
		return nil, refuse("truncated", "the %s header refers to offset %d, which is outside the file", format, at)
	}
	n, err := f.ReadAt(b, int64(at))
	if n == length {
		return b, nil
	}
	if errors.Is(err, io.EOF) {
		return nil, refuse("truncated", "the file ends inside the %s header: download or copy it again", format)
	}
	return nil, err
}

// checkInFile refuses a table that extends past the end of a file of size bytes. what names the table in the error.
func checkInFile(what string, offset, length uint64, size int64) error {
	if offset > uint64(size) || length > uint64(size)-offset {
		return refuse("truncated", "the %s (offset %d, %d bytes) lies outside the file of %d bytes: download or copy it again",
			what, offset, length, size)
	}
	return nil
}

func isPowerOfTwo(n uint64) bool { return bits.OnesCount64(n) == 1 }

// blockCount returns how many blocks of block bytes a disk of virtual bytes needs, rounded up.
func blockCount(virtual, block uint64) uint64 {
	n := virtual / block
	if virtual%block != 0 {
		n++
	}
	return n
}

// refuseDifferencing returns the error for a differencing disk, which stores only its changes to a parent disk.
func refuseDifferencing(format Format) error {
	return refuse("backing file",
		"this %s file is a differencing disk that depends on a parent; merge the two with qemu-img convert on the source machine", format)
}
