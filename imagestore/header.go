package imagestore

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
)

// Constants and limits of the qcow2 format, from QEMU's docs/interop/qcow2.txt and, for the maxima, block/qcow2.h.
//
// A qcow2 file is divided into clusters. Two levels of tables, L1 and L2, map offsets of the virtual disk to clusters.
// Reference counts (refcounts) record which clusters are in use.
const (
	qcow2Magic     = "QFI\xfb" // the first bytes of every qcow2 file
	headerV2Length = 72        // bytes in a header of version 2
	headerV3Length = 104       // minimum bytes in a header of version 3
	headerMax      = 4096      // largest accepted header, in bytes; QEMU writes 104 or 112

	minClusterBits   = 9        // log2 of the smallest cluster size, 512 bytes
	maxClusterBits   = 21       // log2 of the largest cluster size, 2 MiB
	maxL1Bytes       = 32 << 20 // size of the largest L1 table
	maxRefcountBytes = 8 << 20  // size of the largest refcount table

	// Incompatible feature bits. A reader must not open a file that has a bit it does not know.
	incompatDirty       = 1 << 0 // the file was not closed properly, so refcounts may be wrong
	incompatCorrupt     = 1 << 1 // QEMU has found damage in the file
	incompatDataFile    = 1 << 2 // the data is in a separate file
	incompatCompression = 1 << 3 // compressed clusters use another method than zlib
	incompatExtendedL2  = 1 << 4 // L2 entries have 16 bytes, and divide clusters into subclusters
	incompatKnown       = incompatDirty | incompatCorrupt | incompatDataFile | incompatCompression | incompatExtendedL2

	autoclearRawData = 1 << 1 // bit in header.autoclear: the external data file is a valid raw image

	// Types of header extensions, the optional records that follow the header.
	extEnd           = 0x00000000 // ends the list
	extBackingFormat = 0xe2792aca // names the format of the backing file
	extFeatureNames  = 0x6803f857 // names the feature bits, for error messages
	extBitmaps       = 0x23852875 // locates bitmaps of changed blocks
	extEncryption    = 0x0537be77 // locates the encryption header
	extDataFile      = 0x44415441 // names an external data file
)

// header holds the fields of a qcow2 header that determine whether and how a file can be used.
type header struct {
	version          uint32
	backingFile      string   // the file from which unwritten clusters are read, or empty
	backingFormat    string   // the format of backingFile, such as "qcow2"
	clusterBits      uint32   // log2 of the cluster size
	size             uint64   // virtual size in bytes
	cryptMethod      uint32   // 0 if the file is not encrypted
	l1Size           uint32   // number of entries in the L1 table
	l1Offset         uint64   // position of the L1 table in the file, in bytes
	refcountOffset   uint64   // position of the refcount table in the file, in bytes
	refcountClusters uint32   // size of the refcount table, in clusters
	snapshots        uint32   // number of snapshots stored inside the file
	incompatible     uint64   // features that a reader must know; see incompatKnown
	autoclear        uint64   // feature bits that a writer clears if it does not know them
	refcountOrder    uint32   // log2 of a refcount's width in bits
	length           uint32   // of the header in bytes, without extensions
	compressionType  byte     // 0 for zlib, 1 for zstd
	extensions       []uint32 // types of the header extensions, in the file's order
}

func (h *header) clusterSize() int64 { return 1 << h.clusterBits }

// l1Needed returns the number of L1 entries for a virtual disk of size bytes. Each L1 entry points to an L2 table,
// which is one cluster of 8-byte entries, or of 16-byte entries if extended is true.
func l1Needed(size uint64, clusterBits uint32, extended bool) uint64 {
	perL2 := clusterBits - 3
	if extended {
		perL2--
	}
	return ceilShift(size, clusterBits+perL2)
}

// ceilShift is n / 2^bits, rounded up, without overflow.
func ceilShift(n uint64, bits uint32) uint64 {
	q := n >> bits
	if n&(1<<bits-1) != 0 {
		q++
	}
	return q
}

// parseHeader reads a qcow2 header and its extensions. It checks only what parsing needs, mainly that every length is
// bounded. checkImport validates the values.
func parseHeader(r io.ReaderAt) (*header, error) {
	var fixed [headerMax]byte
	n, err := r.ReadAt(fixed[:], 0)
	if err != nil && err != io.EOF {
		return nil, fmt.Errorf("reading the qcow2 header: %w", err)
	}

	b := fixed[:n]
	if len(b) < headerV2Length {
		return nil, refuse("truncated", "the file ends inside the qcow2 header (%d bytes)", len(b))
	}
	if string(b[:4]) != qcow2Magic {
		return nil, refuse("not qcow2", "the file does not start with the qcow2 magic number")
	}

	be := binary.BigEndian
	h := &header{
		version: be.Uint32(b[4:]), clusterBits: be.Uint32(b[20:]), size: be.Uint64(b[24:]), cryptMethod: be.Uint32(b[32:]),
		l1Size: be.Uint32(b[36:]), l1Offset: be.Uint64(b[40:]), refcountOffset: be.Uint64(b[48:]),
		refcountClusters: be.Uint32(b[56:]), snapshots: be.Uint32(b[60:]), refcountOrder: 4, length: headerV2Length,
	}
	backingOffset, backingLength := be.Uint64(b[8:]), be.Uint32(b[16:])

	switch h.version {
	case 2:
	case 3:
		if err := h.parseV3(b); err != nil {
			return nil, err
		}
	default:
		return nil, refuse("version", "qcow2 version %d is not supported; convert the image to version 2 or 3 with qemu-img convert", h.version)
	}

	if h.clusterBits < minClusterBits || h.clusterBits > maxClusterBits {
		return nil, refuse("cluster size", "cluster_bits is %d, expected %d to %d", h.clusterBits, minClusterBits, maxClusterBits)
	}
	if int64(h.length) > h.clusterSize() {
		return nil, refuse("header length", "the header (%d bytes) does not fit in a cluster", h.length)
	}

	if backingOffset != 0 || backingLength != 0 {
		if h.backingFile, err = readBackingName(r, backingOffset, backingLength, h.clusterSize()); err != nil {
			return nil, err
		}
	}

	end := h.clusterSize()
	if backingOffset != 0 {
		end = int64(backingOffset) // the backing file's name follows the extensions, within the first cluster
	}
	return h, h.parseExtensions(r, end)
}

// parseV3 reads the fields that version 3 adds, from b, the start of the file.
func (h *header) parseV3(b []byte) error {
	if len(b) < headerV3Length {
		return refuse("truncated", "the file ends inside the qcow2 header (%d bytes)", len(b))
	}

	be := binary.BigEndian
	h.incompatible, h.autoclear = be.Uint64(b[72:]), be.Uint64(b[88:])
	h.refcountOrder, h.length = be.Uint32(b[96:]), be.Uint32(b[100:])
	if h.length < headerV3Length || h.length > headerMax || h.length%8 != 0 {
		return refuse("header length", "header_length is %d", h.length)
	}
	if len(b) < int(h.length) {
		return refuse("truncated", "the file ends inside the qcow2 header (%d of %d bytes)", len(b), h.length)
	}
	if h.length > headerV3Length {
		h.compressionType = b[104]
	}
	return nil
}

// readBackingName returns the name of the backing file. The format requires the name to be in the first cluster and at most
// 1023 bytes long.
func readBackingName(r io.ReaderAt, offset uint64, length uint32, cluster int64) (string, error) {
	if offset < headerV2Length || offset > uint64(cluster) || length == 0 || length > 1023 || int64(offset)+int64(length) > cluster {
		return "", refuse("backing file", "the header refers to a backing file (offset %d, length %d)", offset, length)
	}
	name := make([]byte, length)
	if _, err := r.ReadAt(name, int64(offset)); err != nil {
		return "", refuse("backing file", "the backing file's name lies outside the file")
	}
	return string(name), nil
}

// parseExtensions reads the extensions that lie between the header and the offset end.
func (h *header) parseExtensions(r io.ReaderAt, end int64) error {
	for at := int64(h.length); at+8 <= end; {
		var head [8]byte
		if _, err := r.ReadAt(head[:], at); err != nil {
			if err == io.EOF {
				return refuse("truncated", "the file ends inside the header extensions")
			}
			return fmt.Errorf("reading the qcow2 header: %w", err)
		}

		kind, length := binary.BigEndian.Uint32(head[:]), int64(binary.BigEndian.Uint32(head[4:]))
		if kind == extEnd {
			return nil
		}
		if length > end-at-8 {
			return refuse("header extension", "extension %#08x is longer than the header's cluster", kind)
		}

		if kind == extBackingFormat {
			name := make([]byte, min(length, 64))
			if _, err := r.ReadAt(name, at+8); err != nil {
				return refuse("truncated", "the file ends inside the header extensions")
			}
			h.backingFormat = string(name)
		}

		h.extensions = append(h.extensions, kind)
		at += 8 + (length+7)&^7 // extensions are padded to a multiple of 8 bytes
	}
	return nil
}

// limits holds the bounds against which an imported header is checked.
type limits struct {
	fileSize   int64 // actual size of the file, in bytes
	maxVirtual int64 // largest accepted size of the virtual disk, in bytes
}

// checkImport returns an error if an imported image must not be used. It accepts only known features, so a feature that
// QEMU adds later is refused until it has been reviewed.
func (h *header) checkImport(lim limits) error {
	checks := []func(limits) error{h.checkReferences, h.checkFeatures, h.checkSize, h.checkTables}
	for _, check := range checks {
		if err := check(lim); err != nil {
			return err
		}
	}
	return nil
}

// checkReferences refuses an image that would make QEMU open another file, and an encrypted image.
func (h *header) checkReferences(limits) error {
	switch {
	case h.backingFile != "":
		return refuse("backing file", "the image refers to a backing file; flatten it with qemu-img convert on the source machine")
	case h.backingFormat != "" || slices.Contains(h.extensions, extBackingFormat):
		return refuse("backing file", "the image names a backing format")
	case h.incompatible&incompatDataFile != 0 || slices.Contains(h.extensions, extDataFile) || h.autoclear&autoclearRawData != 0:
		return refuse("external data file", "the image stores its data in an external file; flatten it with qemu-img convert on the source machine")
	case h.cryptMethod != 0 || slices.Contains(h.extensions, extEncryption):
		return refuse("encryption", "the image is encrypted")
	}
	return nil
}

// checkFeatures refuses unsupported features, and an image that is marked as corrupt or not closed properly.
func (h *header) checkFeatures(limits) error {
	switch {
	case h.incompatible&^incompatKnown != 0:
		return refuse("unknown feature", "the image requires unsupported features (incompatible bits %#x)", h.incompatible&^incompatKnown)
	case h.incompatible&incompatCorrupt != 0:
		return refuse("corrupt", "the image is marked corrupt; repair it with qemu-img check -r all on the source machine")
	case h.incompatible&incompatDirty != 0:
		return refuse("dirty", "the image was not closed properly; repair it with qemu-img check -r all on the source machine")
	case h.snapshots != 0:
		return refuse("snapshots", "the image contains %d internal snapshots; flatten it with qemu-img convert", h.snapshots)
	case h.compressionType > 1 || (h.compressionType != 0) != (h.incompatible&incompatCompression != 0):
		return refuse("compression", "compression type %d does not match the feature bits", h.compressionType)
	case h.refcountOrder > 6:
		return refuse("refcount width", "refcount_order is %d, expected 0 to 6", h.refcountOrder)
	case h.incompatible&incompatExtendedL2 != 0 && h.clusterBits < 14:
		return refuse("cluster size", "extended L2 entries need clusters of 16 KiB or more")
	}

	for _, kind := range h.extensions {
		if kind == extBitmaps {
			return refuse("bitmaps", "the image contains dirty bitmaps; flatten it with qemu-img convert")
		}
		if kind != extFeatureNames {
			return refuse("unknown feature", "header extension %#08x is not supported", kind)
		}
	}
	return nil
}

func (h *header) checkSize(lim limits) error {
	switch {
	case h.size == 0:
		return refuse("size", "the virtual size is zero")
	case h.size%512 != 0:
		return refuse("size", "the virtual size, %d bytes, is not a multiple of 512", h.size)
	case h.size > uint64(lim.maxVirtual):
		return refuse("size", "the virtual size, %d bytes, exceeds the limit of %d", h.size, lim.maxVirtual)
	}
	return nil
}

// checkTables requires the L1 and refcount tables to be aligned, to lie inside the file, and to overlap neither each
// other nor the header.
func (h *header) checkTables(lim limits) error {
	needed := l1Needed(h.size, h.clusterBits, h.incompatible&incompatExtendedL2 != 0)
	l1Bytes := uint64(h.l1Size) * 8
	refBytes := uint64(h.refcountClusters) << h.clusterBits
	switch {
	case uint64(h.l1Size) < needed:
		return refuse("L1 table", "the L1 table has %d entries, but the virtual size requires %d", h.l1Size, needed)
	case l1Bytes > maxL1Bytes:
		return refuse("L1 table", "the L1 table has %d entries, more than QEMU supports", h.l1Size)
	case h.refcountClusters == 0 || refBytes > maxRefcountBytes:
		return refuse("refcount table", "the refcount table has %d clusters", h.refcountClusters)
	}

	if err := h.checkTable("L1 table", h.l1Offset, l1Bytes, lim.fileSize); err != nil {
		return err
	}
	if err := h.checkTable("refcount table", h.refcountOffset, refBytes, lim.fileSize); err != nil {
		return err
	}
	if h.l1Offset < h.refcountOffset+refBytes && h.refcountOffset < h.l1Offset+l1Bytes {
		return refuse("tables", "the L1 and refcount tables overlap")
	}
	return nil
}

// checkTable requires a table to start at a cluster boundary after the header, and to end inside the file. what names
// the table in the error.
func (h *header) checkTable(what string, offset, length uint64, fileSize int64) error {
	cluster := uint64(h.clusterSize())
	switch {
	case offset < cluster || offset%cluster != 0:
		return refuse(what, "the %s is at offset %d, which is not a cluster boundary after the header", what, offset)
	case offset > uint64(fileSize) || length > uint64(fileSize)-offset:
		return refuse("truncated", "the %s (offset %d, %d bytes) lies outside the file of %d bytes", what, offset, length, fileSize)
	}
	return nil
}

// marshal builds an empty qcow2 version 3 file with h's backing file and virtual size. The file consists of the header,
// the refcount table, one block of refcounts and the L1 table. The L1 table is all zeros, so every read goes to the
// backing file.
func (h *header) marshal() ([]byte, error) {
	cluster := h.clusterSize()
	l1Entries := l1Needed(h.size, h.clusterBits, false)
	l1Clusters := h.l1Clusters()
	if l1Entries*8 > maxL1Bytes {
		return nil, fmt.Errorf("a volume of %d bytes needs a larger L1 table than qcow2 allows", h.size)
	}

	b := make([]byte, h.emptyFileSize())
	be := binary.BigEndian
	copy(b, qcow2Magic)
	be.PutUint32(b[4:], 3)
	be.PutUint32(b[20:], h.clusterBits)
	be.PutUint64(b[24:], h.size)
	be.PutUint32(b[36:], uint32(l1Entries))
	be.PutUint64(b[40:], uint64(3*cluster))
	be.PutUint64(b[48:], uint64(cluster))
	be.PutUint32(b[56:], 1)
	be.PutUint32(b[96:], 4) // refcounts of 16 bits
	be.PutUint32(b[100:], headerV3Length)

	if h.backingFile != "" {
		ext := h.backingFormatExtension()
		if len(h.backingFile) > 1023 || headerV3Length+len(ext)+len(h.backingFile) > int(cluster) {
			return nil, fmt.Errorf("the path of the image is longer than qcow2 allows: %q", h.backingFile)
		}
		copy(b[headerV3Length:], ext)
		at := headerV3Length + len(ext)
		copy(b[at:], h.backingFile)
		be.PutUint64(b[8:], uint64(at))
		be.PutUint32(b[16:], uint32(len(h.backingFile)))
	}

	be.PutUint64(b[cluster:], uint64(2*cluster)) // the refcount table's only entry points to the refcount block
	// Mark the clusters of the header, the refcount table, the refcount block and the L1 table as used.
	for i := range 3 + l1Clusters {
		be.PutUint16(b[2*cluster+2*i:], 1)
	}
	return b, nil
}

// l1Clusters returns the number of clusters in the L1 table that marshal writes.
func (h *header) l1Clusters() int64 {
	return max(1, int64(ceilShift(l1Needed(h.size, h.clusterBits, false)*8, h.clusterBits)))
}

// emptyFileSize returns the size in bytes of the file that marshal builds, which holds no guest data yet.
func (h *header) emptyFileSize() int64 { return (3 + h.l1Clusters()) * int64(h.clusterSize()) }

// backingFormatExtension encodes the header extension that names the backing file's format, followed by the end marker.
func (h *header) backingFormatExtension() []byte {
	var b bytes.Buffer
	_ = binary.Write(&b, binary.BigEndian, []uint32{extBackingFormat, uint32(len(h.backingFormat))})
	b.WriteString(h.backingFormat)
	b.Write(make([]byte, -b.Len()&7+8))
	return b.Bytes()
}

// isUnwritten reports whether the file holds no data, which means that its L1 table is all zeros.
func (h *header) isUnwritten(r io.ReaderAt) (bool, error) {
	if uint64(h.l1Size)*8 > maxL1Bytes {
		return false, refuse("L1 table", "the L1 table has %d entries, more than QEMU supports", h.l1Size)
	}
	table := make([]byte, int(h.l1Size)*8)
	if _, err := r.ReadAt(table, int64(h.l1Offset)); err != nil {
		return false, err
	}
	return !slices.ContainsFunc(table, func(b byte) bool { return b != 0 }), nil
}
