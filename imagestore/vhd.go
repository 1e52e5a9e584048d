package imagestore

import (
	"encoding/binary"
	"io"
)

// Constants from Microsoft's "Virtual Hard Disk Image Format Specification" 1.0. All numbers in the file are
// big-endian.
const (
	vhdMagic        = "conectix" // begins the footer, which describes the disk
	vhdDynamicMagic = "cxsparse" // begins the additional header of a dynamic disk
	vhdFixed        = 2          // disk type: all data is preallocated
	vhdDynamic      = 3          // disk type: blocks are allocated on first write
	vhdDifferencing = 4          // disk type: only the changes from a parent disk
	vhdFooterSize   = 512        // bytes
	vhdHeaderSize   = 1024       // bytes in a dynamic disk's header
)

// checkVHD validates a VHD file, and returns the virtual size. A fixed VHD is a raw disk with a footer, and a dynamic
// VHD allocates blocks on demand.
func checkVHD(f io.ReaderAt, size int64) (uint64, error) {
	b, err := readHeader(f, 0, vhdFooterSize, FormatVHD)
	if err != nil {
		return 0, err
	}

	be := binary.BigEndian
	dynamic := string(b[:8]) == vhdMagic // a dynamic VHD begins with a copy of its footer
	if !dynamic {
		if b, err = readHeader(f, uint64(size-vhdFooterSize), vhdFooterSize, FormatVHD); err != nil {
			return 0, err
		}
		if string(b[:8]) != vhdMagic {
			return 0, refuse("version", "this VHD has the short footer of Virtual PC before 2004; convert it to qcow2 with qemu-img convert")
		}
	}

	virtual, kind := be.Uint64(b[48:]), be.Uint32(b[60:])
	switch {
	case kind == vhdDifferencing:
		return 0, refuseDifferencing(FormatVHD)
	case dynamic && kind != vhdDynamic, !dynamic && kind != vhdFixed:
		return 0, refuse("corrupt", "the VHD's footer has disk type %d, which does not match the file's layout", kind)
	case be.Uint32(b[64:]) != vhdChecksum(b, 64):
		return 0, refuse("corrupt", "the checksum of the VHD's footer is wrong: download or copy it again")
	case virtual%sector != 0:
		return 0, refuse("size", "the VHD's size, %d bytes, is not a whole number of sectors", virtual)
	}

	if !dynamic {
		return virtual, checkInFile("VHD's disk", 0, virtual, size-vhdFooterSize)
	}
	return virtual, checkDynamicVHD(f, size, virtual, be.Uint64(b[16:]))
}

// checkDynamicVHD validates a dynamic VHD's header, which is at the offset at. size is the file's size, and virtual the
// disk's.
func checkDynamicVHD(f io.ReaderAt, size int64, virtual, at uint64) error {
	b, err := readHeader(f, at, vhdHeaderSize, FormatVHD)
	if err != nil {
		return err
	}

	be := binary.BigEndian
	table, entries, block := be.Uint64(b[16:]), uint64(be.Uint32(b[28:])), uint64(be.Uint32(b[32:]))
	switch {
	case string(b[:8]) != vhdDynamicMagic:
		return refuse("corrupt", "the VHD's dynamic disk header is missing")
	case be.Uint32(b[36:]) != vhdChecksum(b, 36):
		return refuse("corrupt", "the checksum of the VHD's dynamic disk header is wrong: download or copy it again")
	case anyNonzero(b[40:56]) || anyNonzero(b[64:64+512]) || anyNonzero(b[576:576+8*24]):
		return refuseDifferencing(FormatVHD) // the parent's ID, name or locators are set
	case !isPowerOfTwo(block) || block < sector || block > 256<<20:
		return refuse("cluster size", "the VHD has an unsupported block size of %d bytes", block)
	case entries < blockCount(virtual, block):
		return refuse("tables", "the VHD's block table has %d entries, but its size requires %d", entries, blockCount(virtual, block))
	}
	return checkInFile("VHD's table of blocks", table, entries*4, size)
}

// vhdChecksum returns the complement of the sum of all bytes, except the four bytes of the checksum field at
// checksumAt.
func vhdChecksum(b []byte, checksumAt int) uint32 {
	var sum uint32
	for i, c := range b {
		if i < checksumAt || i >= checksumAt+4 {
			sum += uint32(c)
		}
	}
	return ^sum
}

func anyNonzero(b []byte) bool {
	for _, c := range b {
		if c != 0 {
			return true
		}
	}
	return false
}
