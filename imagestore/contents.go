package imagestore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
)

// probeSize is how many bytes at the start of a disk are inspected. It covers the offsets of all diskSignatures.
const probeSize = 256 << 10

// diskSignatures identify a disk that a guest may be able to boot: it has boot code, a partition table, or a file
// system that fills the disk. The values come from each format's documentation; file(1) and blkid(8) also use them.
var diskSignatures = []signature{
	{"boot code or a partition table", 510, "\x55\xaa"},
	{"GPT", 512, "EFI PART"},
	{"GPT", 4096, "EFI PART"},
	{"Apple partition map", 512, "PM"},
	{"BSD disklabel", 512, "\x57\x45\x56\x82"},
	{"ext2, ext3 or ext4", 1080, "\x53\xef"},
	{"XFS", 0, "XFSB"},
	{"Btrfs", 64<<10 + 64, "_BHRfS_M"},
	{"F2FS", 1024, "\x10\x20\xf5\xf2"},
	{"bcachefs", 4120, "\xc6\x85\x73\xf6\x4e\x1a\x45\xca\x82\x65\xf5\x7f\x48\xba\x6d\x81"},
	{"bcachefs", 4120, "\xc6\x85\x73\xf6\x66\xce\x90\xa9\xd9\x6a\x60\xcf\x80\x3d\xf7\xef"},
	{"ZFS", 128 << 10, "\x0c\xb1\xba\x00"},
	{"SquashFS", 0, "hsqs"},
	{"EROFS", 1024, "\xe2\xe1\xf5\xe0"},
	{"JFS", 32768, "JFS1"},
	{"ReiserFS", 64<<10 + 52, "ReIsEr"},
	{"LVM", 512, "LABELONE"},
	{"LUKS", 0, "LUKS\xba\xbe"},
}

// checkContents inspects the first bytes of a disk, and refuses content that cannot boot, such as a saved error page.
// It also refuses an ISO, unless it is a hybrid ISO, which boots as a disk.
func (o Options) checkContents(start []byte) error {
	if hasSignature(start, opticalSignatures) && !hasSignature(start, diskSignatures) {
		return refuse("contents", "the disk holds a CD or DVD, which cannot boot as a disk; import the .iso file itself, without a format")
	}
	if hasSignature(start, diskSignatures) || (o.AllowBlank && len(bytes.TrimRight(start, "\x00")) == 0) {
		return nil
	}
	if bytes.Contains(start, []byte("Envelope")) && bytes.Contains(start, []byte("/ovf/")) {
		return refuse("contents", "the file is an OVF descriptor without its disks: pack it and the disks with tar, and import that archive")
	}
	return refuse("contents", "the file is not a disk image: it has no partition table, boot code or file system, and %s", describeContent(start))
}

// hasSignature reports whether the start of a disk has one of the signatures.
func hasSignature(start []byte, signatures []signature) bool {
	for _, m := range signatures {
		if m.offset < int64(len(start)) && bytes.HasPrefix(start[m.offset:], []byte(m.magic)) {
			return true
		}
	}
	return false
}

// describeContent describes the first bytes of a file for an error message.
func describeContent(start []byte) string {
	start = bytes.TrimRight(start, "\x00") // conversion pads a file with zeros to whole sectors
	if len(start) == 0 {
		return "starts with only zeros"
	}
	kind := http.DetectContentType(start)
	if !strings.HasPrefix(kind, "text/") {
		return fmt.Sprintf("starts with the bytes % x (%s)", start[:min(16, len(start))], kind)
	}
	text := strings.Join(strings.Fields(strings.ToValidUTF8(string(start[:min(200, len(start))]), "")), " ")
	return fmt.Sprintf("looks like %s: %.80q", kind, text)
}

// readRawStart returns the first probeSize bytes of a raw image, or all of a shorter image.
func readRawStart(r io.ReaderAt) ([]byte, error) {
	b := make([]byte, probeSize)
	n, err := r.ReadAt(b, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return b[:n], nil
}

// readQcow2Start returns the first bytes of the virtual disk in a qcow2 file that has passed validation.
func (s *Store) readQcow2Start(ctx context.Context, f *os.File) ([]byte, error) {
	out, err := os.CreateTemp(s.imageDir(), s.tempNamePrefix)
	if err != nil {
		return nil, wrapNoSpace(s.imageDir(), err)
	}
	defer discard(out)

	if err := f.Chmod(0o444); err != nil { // qemu-img may run as the user "nobody", who must be able to read the file
		return nil, err
	}
	if os.Geteuid() == 0 {
		if err := out.Chown(nobody, nobody); err != nil {
			return nil, err
		}
	}

	b := checkLimits
	b.fileSize = 2 * probeSize
	said, err := s.qemuImg(ctx, b, []*os.File{f, out},
		"dd", "-f", "qcow2", "-O", "raw", fmt.Sprintf("bs=%d", probeSize), "count=1", "if=/proc/self/fd/3", "of=/proc/self/fd/4")
	if err != nil {
		return nil, fmt.Errorf("qemu-img dd: %w: %s", err, outputTail(said))
	}
	return readRawStart(out)
}
