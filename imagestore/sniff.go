package imagestore

import (
	"bytes"
	"errors"
	"io"
)

// Format is how a disk is laid out in a file.
type Format string

// The formats that can be imported: QEMU's qcow2, a plain copy of a disk, and the formats of other hypervisors.
const (
	FormatQcow2 Format = "qcow2"
	FormatRaw   Format = "raw"
	FormatVMDK  Format = "vmdk" // VMware; only disks that consist of one file
	FormatVHD   Format = "vhd"  // Virtual PC and early Hyper-V
	FormatVHDX  Format = "vhdx" // Hyper-V
	FormatVDI   Format = "vdi"  // VirtualBox
	FormatISO   Format = "iso"  // a raw file with the content of a CD or DVD
)

// Formats lists the formats that can be imported.
var Formats = []Format{FormatQcow2, FormatRaw, FormatVMDK, FormatVHD, FormatVHDX, FormatVDI, FormatISO}

// A signature identifies a format by the bytes at an offset. A negative offset counts from the end of the file.
type signature struct {
	name   string // the format's name
	offset int64
	magic  string // the bytes expected at offset
}

// signatures identify the disk formats that QEMU can detect (the *_probe functions in its block/*.c), and common
// archive and compression formats.
var signatures = []signature{
	{string(FormatQcow2), 0, qcow2Magic}, // also matches the older qcow format, which has another version number
	{"qed", 0, "QED\x00"},
	{string(FormatVMDK), 0, "KDMV"},
	{"vmdk of an ESX host's datastore", 0, "COWD"},
	{"vmdk descriptor", 0, "# Disk DescriptorFile"},
	{string(FormatVHD), 0, "conectix"},
	{string(FormatVHD), -512, "conectix"},
	{string(FormatVHD), -511, "conectix"}, // old Virtual PC wrote a footer of 511 bytes
	{string(FormatVHDX), 0, "vhdxfile"},
	{string(FormatVDI), 64, "\x7f\x10\xda\xbe"},
	{"luks", 0, "LUKS\xba\xbe"},
	{"parallels", 0, "WithoutFreeSpace"},
	{"parallels", 0, "WithouFreSpacExt"},
	{"bochs", 0, "Bochs Virtual HD Image"},
	{"cloop", 0, "#!/bin/sh\n#V2.0 Format\nmodprobe cloop"},
	{"dmg", -512, "koly"},
	{packedGzip, 0, "\x1f\x8b\x08"},
	{packedXZ, 0, "\xfd7zXZ\x00"},
	{packedZstd, 0, "\x28\xb5\x2f\xfd"},
	{packedBzip2, 0, "BZh"},
	{packedZip, 0, "PK\x03\x04"},
	{packedZip, 0, "PK\x05\x06"}, // an empty zip file
	{packedTar, 257, "ustar"},
	{"7z", 0, "7z\xbc\xaf\x27\x1c"},
	{"rar", 0, "Rar!\x1a\x07"},
	{"lz4", 0, "\x04\x22\x4d\x18"},
}

// sniff returns the name of the first signature that the file matches, or "".
func sniff(r io.ReaderAt, size int64) (string, error) {
	buf := make([]byte, 64)
	for _, s := range signatures {
		at := s.offset
		if at < 0 {
			at += size
		}
		if at < 0 || at+int64(len(s.magic)) > size {
			continue
		}
		b := buf[:len(s.magic)]
		if _, err := r.ReadAt(b, at); err != nil && !errors.Is(err, io.EOF) {
			return "", err
		}
		if bytes.Equal(b, []byte(s.magic)) {
			return s.name, nil
		}
	}
	return "", nil
}

// formatOf detects a disk's format from its content, not its file name. A file that matches a signature is never
// accepted as raw. If it were, QEMU might later detect the other format, whose header can name any file on the host for
// QEMU to open.
func formatOf(r io.ReaderAt, size int64) (Format, error) {
	name, err := sniff(r, size)
	switch {
	case err != nil:
		return "", err
	case name == "":
		return FormatRaw, nil
	case name == string(FormatQcow2) || foreignFormats[Format(name)].check != nil:
		return Format(name), nil
	case name == "vmdk descriptor":
		return "", refuse("format", "this vmdk is only a descriptor, and the disk's data is in other files: "+
			"import its -flat.vmdk file, or merge the files with: qemu-img convert -O qcow2 THIS.vmdk disk.qcow2")
	}
	return "", refuse("format", "the file is %s, which cannot be imported; convert it to qcow2 with qemu-img convert, or unpack it", name)
}
