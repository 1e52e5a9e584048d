package imagestore

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// How a guest starts from a disk, in EC2's words.
const (
	BootBIOS = "legacy-bios"
	BootUEFI = "uefi"
	// BootEither is found only for an ISO.
	BootEither = "uefi-preferred"
)

// bootMode says how guests start from a disk that begins so: BootUEFI if it has an EFI system
// partition and nothing for a BIOS, else BootBIOS.
func bootMode(start []byte) string {
	if len(start) < 512 || string(start[510:512]) != "\x55\xaa" {
		return BootBIOS
	}
	code := start[:440]
	blank := len(bytes.Trim(code, "\x00")) == 0
	if entries, ok := gpt(start); ok {
		if slices.ContainsFunc(entries, gptEntry.efi) && (blank || !slices.ContainsFunc(entries, gptEntry.bios)) {
			return BootUEFI
		}
		return BootBIOS
	}
	efi, active := false, false
	for at := 446; at < 510; at += 16 {
		system := start[at+4] == 0xef
		efi = efi || system
		active = active || (!system && start[at] == 0x80)
	}
	// Programs that make partitions write code that starts the active one: without such a one
	// only a boot loader's own is of use.
	if efi && (blank || (!active && !bytes.Contains(code, []byte("GRUB")))) {
		return BootUEFI
	}
	return BootBIOS
}

// gptEntry is a partition.
type gptEntry struct {
	kind       string
	name       string // only an ASCII name is exact
	flags      uint64
	start, end uint64 // in bytes
}

// Types of partitions, from the UEFI specification and the boot loaders' manuals.
const (
	efiSystem    = "c12a7328-f81f-11d2-ba4b-00a0c93ec93b"
	biosBoot     = "21686148-6449-6e6f-744e-656564454649" // GRUB's
	freebsdBoot  = "83bd6b9d-7f41-11dc-be0b-001560b84f0f"
	freebsdSlice = "516e7cb4-6ecf-11d6-8ff8-00022d09712b"
)

func (e gptEntry) efi() bool { return e.kind == efiSystem }

// bios reports whether code in the first sector would go on with the partition.
func (e gptEntry) bios() bool {
	const legacyBootable = 1 << 2
	return e.kind == biosBoot || e.kind == freebsdBoot || e.flags&legacyBootable != 0
}

// gpt returns the partitions of a GUID partition table, as far as the beginning has them.
func gpt(start []byte) ([]gptEntry, bool) {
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
				kind: guid(e[:16]), name: string(bytes.ReplaceAll(e[56:128], []byte{0}, nil)), flags: binary.LittleEndian.Uint64(e[48:]),
				start: binary.LittleEndian.Uint64(e[32:]) * sector, end: (binary.LittleEndian.Uint64(e[40:]) + 1) * sector,
			})
		}
		return out, true
	}
	return nil, false
}
