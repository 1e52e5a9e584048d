package imagestore

import (
	"encoding/binary"
	"io"
)

// opticalSignatures identify the image of a CD or DVD, by the magic bytes of its file system.
var opticalSignatures = []signature{{"ISO 9660", 32769, "CD001"}, {"UDF", 32769, "BEA01"}}

// isISO reports whether a file should be imported as a CD. format is the detected format, and expected is the one that
// the user named, or empty. A hybrid ISO, which can also boot as a disk, counts as a CD unless a raw disk is expected.
func isISO(file io.ReaderAt, format, expected Format) (bool, error) {
	if format != FormatRaw || (expected != "" && expected != FormatISO) {
		return false, nil
	}
	start, err := readRawStart(file)
	return hasSignature(start, opticalSignatures), err
}

// The layout of a bootable CD, from the El Torito specification 1.0 and section 13.3.2.1 of the UEFI specification. The
// boot record points to the boot catalog, which lists the CD's boot loaders in one section per kind of firmware.
const (
	cdSectorSize         = 2048                                   // bytes
	bootRecordOffset     = 17 * cdSectorSize                      // from the start of the CD
	bootRecordID         = "\x00CD001\x01EL TORITO SPECIFICATION" // the first bytes of the boot record
	catalogPointerOffset = 0x47                                   // where the boot record holds the catalog's sector number
	catalogEntrySize     = 32                                     // bytes

	// The first byte of a catalog entry gives its kind. The first three kinds begin a section; the last is a boot
	// loader.
	validationEntry, sectionHeader, lastSectionHeader, bootableEntry = 0x01, 0x90, 0x91, 0x88

	// The second byte of an entry that begins a section names the firmware.
	platformBIOS, platformUEFI = 0x00, 0xef
)

// isoBootMode returns the firmware that can boot a CD: BootBIOS, BootUEFI or BootEither. It returns BootBIOS for a CD
// that is not bootable.
func isoBootMode(file io.ReaderAt) string {
	sector := make([]byte, cdSectorSize)
	if _, err := file.ReadAt(sector, bootRecordOffset); err != nil || string(sector[:len(bootRecordID)]) != bootRecordID {
		return BootBIOS
	}
	catalog := int64(binary.LittleEndian.Uint32(sector[catalogPointerOffset:])) * cdSectorSize
	if _, err := file.ReadAt(sector, catalog); err != nil || sector[0] != validationEntry {
		return BootBIOS
	}

	boots, platform := map[byte]bool{}, byte(platformBIOS)
	for at := 0; at < len(sector); at += catalogEntrySize {
		switch sector[at] {
		case validationEntry, sectionHeader, lastSectionHeader:
			platform = sector[at+1]
		case bootableEntry:
			boots[platform] = true
		}
	}

	switch {
	case boots[platformUEFI] && boots[platformBIOS]:
		return BootEither
	case boots[platformUEFI]:
		return BootUEFI
	}
	return BootBIOS
}
