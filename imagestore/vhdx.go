package imagestore

import (
	"encoding/binary"
	"fmt"
	"io"
)

// Constants from Microsoft's [MS-VHDX] specification. A VHDX file consists of regions, which a region table lists. The
// metadata region has a second table, which lists items such as the disk's size. Regions and items are identified by
// GUIDs. All numbers in the file are little-endian.
const (
	vhdxRegionTableOffset = 192 << 10                              // a copy of the table follows 64 KiB later
	vhdxTableSize         = 64 << 10                               // bytes in either kind of table
	vhdxMaxEntries        = 2047                                   // in either kind of table
	vhdxHasParent         = 1 << 1                                 // flag: the file has only the changes from a parent disk
	vhdxMetadataGUID      = "8b7ca206-4790-4b9a-b8fe-575f050f886e" // region: the metadata items
	vhdxBlockTableGUID    = "2dc27766-f623-4200-9d64-115e9bfd4a08" // region: where each block is in the file
	vhdxParametersGUID    = "caa16737-fa36-4d43-b3b6-33f0aa44e76b" // item: the block size and flags
	vhdxVirtualSizeGUID   = "2fa54224-cd1b-4876-b211-5dbed83bf4b8" // item: the disk's size
	vhdxSectorSizeGUID    = "8141bf1d-a96f-4709-ba47-f233a8faab5f" // item: the logical sector size
	vhdxParentGUID        = "a8d35f2d-b30b-454d-abf7-d3d84834ab0c" // item: where the parent disk is
	vhdxMaxBlock          = 256 << 20                              // the largest block size, in bytes
	vhdxRegionMagic       = "regi"                                 // begins the region table
	vhdxMetaMagic         = "metadata"                             // begins the metadata table
	vhdxEntrySize         = 32                                     // bytes in an entry of either table
	vhdxRegionHeaderSize  = 16                                     // bytes before the region table's first entry
)

// vhdxItem is the position of a region or a metadata item, in bytes.
type vhdxItem struct{ offset, length uint64 }

// checkVHDX validates a VHDX file, and returns the virtual size. The file has two copies of its region table. They must
// agree, so that QEMU uses the regions that were checked whichever copy it reads.
func checkVHDX(f io.ReaderAt, size int64) (uint64, error) {
	regions, err := vhdxRegionTable(f, size, vhdxRegionTableOffset)
	if err != nil {
		return 0, err
	}
	copied, err := vhdxRegionTable(f, size, vhdxRegionTableOffset+vhdxTableSize)
	if err != nil {
		return 0, err
	}
	meta, table := regions[vhdxMetadataGUID], regions[vhdxBlockTableGUID]
	if meta != copied[vhdxMetadataGUID] || table != copied[vhdxBlockTableGUID] || meta.length == 0 || table.length == 0 {
		return 0, refuse("corrupt", "the region tables of this VHDX are incomplete or inconsistent: download or copy it again")
	}

	items, err := vhdxItems(f, meta)
	if err != nil {
		return 0, err
	}
	if _, has := items[vhdxParentGUID]; has {
		return 0, refuseDifferencing(FormatVHDX)
	}

	read := func(id string, length int) (b []byte, err error) {
		if items[id].length < uint64(length) {
			return nil, refuse("corrupt", "the VHDX lacks metadata (%s)", id)
		}
		return readHeader(f, meta.offset+items[id].offset, length, FormatVHDX)
	}
	parameters, err := read(vhdxParametersGUID, 8)
	if err != nil {
		return 0, err
	}
	virtual, err := read(vhdxVirtualSizeGUID, 8)
	if err != nil {
		return 0, err
	}
	sectors, err := read(vhdxSectorSizeGUID, 4)
	if err != nil {
		return 0, err
	}

	le := binary.LittleEndian
	block := uint64(le.Uint32(parameters))
	switch {
	case le.Uint32(parameters[4:])&vhdxHasParent != 0:
		return 0, refuseDifferencing(FormatVHDX)
	case !isPowerOfTwo(block) || block < 1<<20 || block > vhdxMaxBlock:
		return 0, refuse("cluster size", "the VHDX has blocks of %d bytes, expected 1 to 256 MiB", block)
	case le.Uint32(sectors) != sector:
		return 0, refuse("sector size",
			"the disk has sectors of %d bytes, but Mica's guests use 512: the operating system would not find its partitions", le.Uint32(sectors))
	}
	return le.Uint64(virtual), nil
}

// vhdxRegionTable returns the position of each region, by GUID.
func vhdxRegionTable(f io.ReaderAt, size int64, at uint64) (map[string]vhdxItem, error) {
	b, err := readHeader(f, at, vhdxTableSize, FormatVHDX)
	if err != nil {
		return nil, err
	}
	le := binary.LittleEndian
	count := le.Uint32(b[8:])
	if string(b[:4]) != vhdxRegionMagic || count > vhdxMaxEntries {
		return nil, refuse("corrupt", "a region table of this VHDX is damaged: download or copy it again")
	}

	out := map[string]vhdxItem{}
	for i := range int(count) {
		e := b[vhdxRegionHeaderSize+i*vhdxEntrySize:]
		id, item := guid(e), vhdxItem{le.Uint64(e[16:]), uint64(le.Uint32(e[24:]))}
		if id != vhdxMetadataGUID && id != vhdxBlockTableGUID {
			return nil, refuse("unknown feature", "the VHDX has an unsupported region (%s)", id)
		}
		if err := checkInFile("VHDX's region "+id, item.offset, item.length, size); err != nil {
			return nil, err
		}
		out[id] = item
	}
	return out, nil
}

// vhdxItems returns the position of each metadata item within the metadata region, by GUID.
func vhdxItems(f io.ReaderAt, region vhdxItem) (map[string]vhdxItem, error) {
	b, err := readHeader(f, region.offset, vhdxTableSize, FormatVHDX)
	if err != nil {
		return nil, err
	}
	le := binary.LittleEndian
	count := le.Uint16(b[10:])
	if string(b[:8]) != vhdxMetaMagic || count > vhdxMaxEntries {
		return nil, refuse("corrupt", "the metadata of this VHDX is damaged: download or copy it again")
	}

	out := map[string]vhdxItem{}
	for i := range int(count) {
		e := b[vhdxEntrySize+i*vhdxEntrySize:]
		item := vhdxItem{uint64(le.Uint32(e[16:])), uint64(le.Uint32(e[20:]))}
		if item.offset > region.length || item.length > region.length-item.offset {
			return nil, refuse("corrupt", "the metadata of this VHDX lies outside its region")
		}
		if _, twice := out[guid(e)]; twice {
			return nil, refuse("corrupt", "the VHDX has a duplicate metadata item")
		}
		out[guid(e)] = item
	}
	return out, nil
}

// guid formats a binary GUID in its usual text form.
func guid(b []byte) string {
	le := binary.LittleEndian
	return fmt.Sprintf("%08x-%04x-%04x-%x-%x", le.Uint32(b), le.Uint16(b[4:]), le.Uint16(b[6:]), b[8:10], b[10:16])
}
