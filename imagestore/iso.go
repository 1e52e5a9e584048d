package imagestore

import (
	"encoding/binary"
	"io"
)

// opticalSignatures identify the image of a CD or DVD. A hybrid ISO also has boot code and a partition table.
var opticalSignatures = []signature{{"ISO 9660", 32769, "CD001"}, {"UDF", 32769, "BEA01"}}

// isISO reports whether a file should be imported as a CD. A hybrid ISO, which can also boot as a disk, counts as a CD
// unless the caller expects a raw disk.
func isISO(file io.ReaderAt, format, expected Format) (bool, error) {
	if format != FormatRaw || (expected != "" && expected != FormatISO) {
		return false, nil
	}
	start, err := readRawStart(file)
	return hasSignature(start, opticalSignatures), err
}

// The layout of a bootable CD, from the El Torito specification 1.0 and section 13.3.2.1 of UEFI's.
const (
	cdSector      = 2048
	bootRecord    = 17 * cdSector
	bootRecordID  = "\x00CD001\x01EL TORITO SPECIFICATION"
	catalogSector = 0x47 // offset in the boot record
	catalogEntry  = 32

	validationEntry, sectionHeader, lastSectionHeader, bootableEntry = 0x01, 0x90, 0x91, 0x88
	platformBIOS, platformUEFI                                       = 0x00, 0xef
)

// isoBootMode returns the boot mode that a CD's boot catalog supports. It returns BootBIOS for a CD that is not
// bootable.
func isoBootMode(file io.ReaderAt) string {
	sector := make([]byte, cdSector)
	if _, err := file.ReadAt(sector, bootRecord); err != nil || string(sector[:len(bootRecordID)]) != bootRecordID {
		return BootBIOS
	}
	catalog := int64(binary.LittleEndian.Uint32(sector[catalogSector:])) * cdSector
	if _, err := file.ReadAt(sector, catalog); err != nil || sector[0] != validationEntry {
		return BootBIOS
	}

	boots, platform := map[byte]bool{}, byte(platformBIOS)
	for at := 0; at < len(sector); at += catalogEntry {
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
