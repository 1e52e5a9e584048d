package imagestore

import (
	"bytes"
	"encoding/binary"
	"io"
	"regexp"
	"strings"
)

// Constants and limits of VMDK, from VMware's "Virtual Disk Format 5.0" and QEMU's block/vmdk.c. VMDK allocates space
// in blocks called grains. Grain tables list the grains, and a grain directory lists those tables. A text descriptor in
// the file names the disk's data files, and its parent if the file has only the changes from another disk.
const (
	sector                 = 512         // bytes
	vmdkMagic              = "KDMV"      // begins the header
	vmdkAtEnd              = ^uint64(0)  // as the grain directory's offset: the real offset is in a second header, at the end
	vmdkDescriptorBytes    = 20 * sector // bytes of the descriptor that QEMU reads
	maxVMDKDescriptorBytes = 1 << 20
	maxVMDKTables          = 8 << 20 // entries of a grain directory; 16 TiB in grains of 64 KiB take 2^19
)

// vmdkHeader has the fields of a VMDK file's header that are validated.
type vmdkHeader struct {
	version, tableEntries uint32 // tableEntries: grains per grain table
	// The disk's size, a grain's size, the descriptor's offset and size, and the grain directory's offset, all in
	// sectors.
	capacity, grain, descriptorAt, descriptorSize, dirAt uint64
}

func parseVMDKHeader(b []byte) vmdkHeader {
	le := binary.LittleEndian
	return vmdkHeader{
		version: le.Uint32(b[4:]), capacity: le.Uint64(b[12:]), grain: le.Uint64(b[20:]),
		descriptorAt: le.Uint64(b[28:]), descriptorSize: le.Uint64(b[36:]), tableEntries: le.Uint32(b[44:]), dirAt: le.Uint64(b[56:]),
	}
}

// checkVMDK validates a VMDK that consists of one file, and returns the size of the disk that a guest sees. It must
// check what QEMU will really read. If the header gives the size 0, QEMU opens the files that the descriptor names. In
// a stream-optimized file (one written in a single pass), QEMU uses a second header at the end. And QEMU looks for a
// parent's name from the second sector on, wherever the header puts the descriptor.
func checkVMDK(f io.ReaderAt, size int64) (uint64, error) {
	b, err := readHeader(f, 0, sector, FormatVMDK)
	if err != nil {
		return 0, err
	}
	first := parseVMDKHeader(b)
	if err := first.check(size); err != nil {
		return 0, err
	}
	if first.descriptorAt == 0 || first.descriptorSize == 0 {
		return 0, refuse("backing file", "this vmdk is one part of a multi-file disk; merge the parts with qemu-img convert on the source machine")
	}

	last := first
	if first.dirAt == vmdkAtEnd {
		end := int64(blockCount(uint64(size), sector)) * sector
		if b, err = readHeader(f, uint64(max(0, end-2*sector)), sector, FormatVMDK); err != nil {
			return 0, err
		}
		if string(b[:4]) != vmdkMagic {
			return 0, refuse("truncated", "this stream-optimized vmdk is truncated: download or copy it again")
		}
		last = parseVMDKHeader(b)
		if err := last.check(size); err != nil {
			return 0, err
		}
		if last.capacity != first.capacity || last.dirAt == vmdkAtEnd {
			return 0, refuse("corrupt", "the two headers of this vmdk do not match")
		}
	}

	directory := blockCount(last.capacity, last.grain*uint64(last.tableEntries)) * 4
	if last.dirAt > uint64(size)/sector {
		return 0, refuse("truncated", "the vmdk's grain directory lies outside the file: download or copy it again")
	}
	if err := checkInFile("vmdk's grain directory", last.dirAt*sector, directory, size); err != nil {
		return 0, err
	}
	return last.capacity * sector, first.checkDescriptor(f, size)
}

// check refuses a header with invalid or unsupported values. size is the file's size.
func (h vmdkHeader) check(size int64) error {
	switch {
	case h.version < 1 || h.version > 3:
		return refuse("version", "vmdk version %d is not supported, expected 1 to 3", h.version)
	case h.capacity == 0 || h.capacity > 1<<50:
		return refuse("size", "the vmdk's header has an invalid size (%d sectors)", h.capacity)
	case !isPowerOfTwo(h.grain) || h.grain < 8 || h.grain > 4096:
		return refuse("cluster size", "the vmdk has grains of %d sectors, expected 8 to 4096", h.grain)
	case h.tableEntries == 0 || h.tableEntries > 512:
		return refuse("tables", "the vmdk has grain tables of %d entries, expected 512", h.tableEntries)
	case blockCount(h.capacity, h.grain*uint64(h.tableEntries)) > maxVMDKTables:
		return refuse("tables", "the vmdk has too many grain tables")
	case h.descriptorAt > uint64(size)/sector || h.descriptorSize > maxVMDKDescriptorBytes/sector:
		return refuse("truncated", "the vmdk's descriptor lies outside the file: download or copy it again")
	}
	return nil
}

var (
	// vmdkExtent matches a descriptor's line that names a data file, and captures the file's type.
	vmdkExtent = regexp.MustCompile(`(?im)^[ \t]*(?:rw|rdonly|noaccess)[ \t]+\d+[ \t]+(\w+)`)
	// vmdkParent matches the line with the parent disk's ID, and captures the ID; ffffffff means no parent.
	vmdkParent = regexp.MustCompile(`(?im)^[ \t]*parentCID[ \t]*=[ \t]*"?([0-9a-f]+)`)
)

// checkDescriptor refuses a descriptor that names a parent or additional files.
func (h vmdkHeader) checkDescriptor(f io.ReaderAt, size int64) error {
	text := make([]byte, h.descriptorSize*sector)
	n, err := f.ReadAt(text, int64(h.descriptorAt)*sector)
	if err != nil && err != io.EOF {
		return err
	}
	text = bytes.ReplaceAll(text[:n], []byte{0}, []byte{'\n'}) // the descriptor is padded with zeros
	seen := make([]byte, vmdkDescriptorBytes)                  // the range in which QEMU looks for a parent
	if n, err = f.ReadAt(seen, sector); err != nil && err != io.EOF {
		return err
	}

	hint := []byte("parentfilenamehint")
	if bytes.Contains(bytes.ToLower(text), hint) || bytes.Contains(bytes.ToLower(seen[:n]), hint) {
		return refuseDifferencing(FormatVMDK)
	}
	for _, parent := range vmdkParent.FindAllSubmatch(text, -1) {
		if !strings.EqualFold(string(parent[1]), "ffffffff") {
			return refuseDifferencing(FormatVMDK)
		}
	}

	extents := vmdkExtent.FindAllSubmatch(text, -1)
	if len(extents) != 1 || !strings.EqualFold(string(extents[0][1]), "sparse") {
		return refuse("external data file",
			"this vmdk stores its data in other files (%d extents); merge them with qemu-img convert on the source machine", len(extents))
	}
	return nil
}
