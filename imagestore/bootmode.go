package imagestore

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// Boot modes: the firmware that a guest needs in order to boot from a disk. The values are EC2's.
const (
	BootBIOS = "legacy-bios"
	BootUEFI = "uefi"
	// BootEither means that both kinds of firmware work. Mica detects this mode only for CD images (ISO files).
	BootEither = "uefi-preferred"
)

// bootMode detects the boot mode from the first bytes of a disk. It returns BootUEFI if the disk has an EFI system
// partition (where UEFI firmware finds boot loaders) and nothing that a BIOS could boot. For any other disk it returns
// BootBIOS.
func bootMode(start []byte) string {
	if len(start) < 512 || string(start[510:512]) != "\x55\xaa" {
		return BootBIOS
	}

	// The first 440 bytes of the master boot record (MBR) hold the code that a BIOS runs.
	code := start[:440]
	blank := len(bytes.Trim(code, "\x00")) == 0
	if entries, ok := parseGPT(start); ok {
		if slices.ContainsFunc(entries, gptEntry.isEFISystem) && (blank || !slices.ContainsFunc(entries, gptEntry.isBIOSBootable)) {
			return BootUEFI
		}
		return BootBIOS
	}

	// The disk has no GUID partition table, so read the MBR's four partition entries. The type 0xef is an EFI system
	// partition, and the flag 0x80 marks the active partition, which a BIOS boots.
	efi, active := false, false
	for at := 446; at < 510; at += 16 {
		system := start[at+4] == 0xef
		efi = efi || system
		active = active || (!system && start[at] == 0x80)
	}

	// Boot code in the MBR does not prove that a BIOS can boot the disk. Partitioning tools write generic code that
	// only starts the active partition. If no partition is active, the code is useful only if it belongs to the boot
	// loader GRUB.
	if efi && (blank || (!active && !bytes.Contains(code, []byte("GRUB")))) {
		return BootUEFI
	}
	return BootBIOS
}

// gptEntry is a partition in a GUID partition table (GPT).
type gptEntry struct {
	typeGUID   string // says what the partition is for
	name       string // decoded correctly only if it is ASCII
	flags      uint64 // the partition's attribute bits
	start, end uint64 // offsets on the disk, in bytes
}

// Partition type GUIDs, from the UEFI specification and the boot loaders' manuals.
const (
	efiSystem    = "c12a7328-f81f-11d2-ba4b-00a0c93ec93b" // holds the boot loaders for UEFI firmware
	biosBoot     = "21686148-6449-6e6f-744e-656564454649" // holds GRUB's code for booting with a BIOS
	freebsdBoot  = "83bd6b9d-7f41-11dc-be0b-001560b84f0f" // holds FreeBSD's code for booting with a BIOS
	freebsdSlice = "516e7cb4-6ecf-11d6-8ff8-00022d09712b" // a general FreeBSD partition
)

func (e gptEntry) isEFISystem() bool { return e.typeGUID == efiSystem }

// isBIOSBootable reports whether boot code in the MBR can continue booting from this partition.
func (e gptEntry) isBIOSBootable() bool {
	const legacyBootable = 1 << 2 // the attribute bit that marks a partition as bootable by a BIOS
	return e.typeGUID == biosBoot || e.typeGUID == freebsdBoot || e.flags&legacyBootable != 0
}

// parseGPT returns the GPT entries that lie within start, the first bytes of a disk. It returns false if the disk has
// no GPT. The GPT header is in the second sector, so both common sector sizes are tried.
func parseGPT(start []byte) ([]gptEntry, bool) {
	for _, sector := range []uint64{512, 4096} {
		if uint64(len(start)) < sector+92 || string(start[sector:sector+8]) != "EFI PART" {
			continue
		}

		h := start[sector:]
		at := binary.LittleEndian.Uint64(h[72:])
		n, size := binary.LittleEndian.Uint32(h[80:]), uint64(binary.LittleEndian.Uint32(h[84:]))
		if at > uint64(len(start))/sector || size < 128 || size > 4096 {
			return nil, true
		}

		var out []gptEntry
		for i := range min(uint64(n), 1024) {
			from := at*sector + i*size
			if from+128 > uint64(len(start)) {
				break
			}
			e := start[from:]
			out = append(out, gptEntry{
				typeGUID: guid(e[:16]), name: string(bytes.ReplaceAll(e[56:128], []byte{0}, nil)), flags: binary.LittleEndian.Uint64(e[48:]),
				start: binary.LittleEndian.Uint64(e[32:]) * sector, end: (binary.LittleEndian.Uint64(e[40:]) + 1) * sector,
			})
		}
		return out, true
	}
	return nil, false
}
