package imagestore

import (
	"encoding/binary"
	"io"
)

// Constants of VirtualBox's VDI 1.1 format, from QEMU's block/vdi.c. All numbers in the file are little-endian.
const (
	vdiVersion   = 1<<16 | 1 // 1.1: the major version is in the upper 16 bits
	vdiDynamic   = 1         // image type: blocks are allocated on first write
	vdiStatic    = 2         // image type: all blocks are preallocated
	vdiBlockSize = 1 << 20   // bytes
)

// checkVDI validates the header of a VDI file, and returns the size of the disk that a guest sees.
func checkVDI(f io.ReaderAt, size int64) (uint64, error) {
	b, err := readHeader(f, 0, sector, FormatVDI)
	if err != nil {
		return 0, err
	}

	le := binary.LittleEndian
	version, kind := le.Uint32(b[68:]), le.Uint32(b[76:])
	table, data := uint64(le.Uint32(b[340:])), uint64(le.Uint32(b[344:]))
	virtual, block, count := le.Uint64(b[368:]), le.Uint32(b[376:]), uint64(le.Uint32(b[384:]))
	switch {
	case version != vdiVersion:
		return 0, refuse("version", "VDI version %d.%d is not supported, expected 1.1", version>>16, version&0xffff)
	case anyNonzero(b[424:456]): // UUIDs of a parent disk, of which this file would hold only the changes
		return 0, refuseDifferencing(FormatVDI)
	case kind != vdiDynamic && kind != vdiStatic:
		return 0, refuse("backing file", "VDI type %d is not a standalone disk; clone it with VBoxManage clonemedium on the source machine", kind)
	case le.Uint32(b[360:]) != sector:
		return 0, refuse("sector size", "the VDI has sectors of %d bytes, expected 512", le.Uint32(b[360:]))
	case block != vdiBlockSize:
		return 0, refuse("cluster size", "the VDI has blocks of %d bytes, expected 1 MiB", block)
	case count < blockCount(virtual, vdiBlockSize):
		return 0, refuse("tables", "the VDI's block table has %d entries, but its size requires %d", count, blockCount(virtual, vdiBlockSize))
	}

	if err := checkInFile("VDI's table of blocks", table, count*4, size); err != nil {
		return 0, err
	}
	return virtual, checkInFile("VDI's data", data, 0, size)
}
