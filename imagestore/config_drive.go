package imagestore

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/binary"
	"os"
	"slices"
)

// FreeBSD's cloud images cannot read EC2's metadata service. At first boot they read a NoCloud volume instead (a small
// file system with cloud-init settings), and they have an empty partition for it. An import fills that partition with a
// script that gets the instance's SSH key from the metadata service.

// configDriveUserData is the script that gets the SSH key, as cloud-init user data.
//
//go:embed config_drive.yaml
var configDriveUserData string

// maxConfigDriveDisk is the size in bytes of the largest disk whose config drive is filled, because filling needs a
// temporary raw copy of the whole disk. FreeBSD's image has 6 GiB.
const maxConfigDriveDisk = 32 << 30

func (e gptEntry) isConfigDrive() bool { return e.typeGUID == freebsdSlice && e.name == "config-drive" }

// fillConfigDrive fills the disk's config-drive partition, if that partition exists and is empty. It edits a raw copy
// of the disk, and converts the copy back to qcow2.
func (d *Disk) fillConfigDrive(ctx context.Context, opt Options) error {
	entries, _ := parseGPT(d.start)
	at := slices.IndexFunc(entries, gptEntry.isConfigDrive)
	if at < 0 || d.VirtualSize > maxConfigDriveDisk {
		return nil
	}
	drive, volume := entries[at], noCloudVolume()
	if drive.end > uint64(d.VirtualSize) || drive.start > drive.end || drive.end-drive.start < uint64(len(volume)) {
		return nil
	}

	if err := d.store.checkFreeSpace(d.VirtualSize); err != nil {
		return err
	}
	raw, err := d.store.Export(ctx, d.Path, FormatQcow2, FormatRaw)
	if err != nil {
		return err
	}
	defer raw.Close()

	old := make([]byte, len(volume))
	if _, err := raw.ReadAt(old, int64(drive.start)); err != nil || len(bytes.Trim(old, "\x00")) > 0 {
		return err
	}

	writable, err := os.OpenFile(raw.Name(), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer writable.Close()
	if _, err := writable.WriteAt(volume, int64(drive.start)); err != nil {
		return wrapNoSpace(d.store.imageDir(), err)
	}

	converted, err := d.store.convert(ctx, raw.File, FormatRaw)
	if err != nil {
		return err
	}
	filled, err := d.store.validateQcow2(ctx, converted, opt)
	if err != nil {
		converted.discard()
		return err
	}

	d.Close()
	*d = *filled
	return nil
}

// noCloudVolume returns the contents of the config drive: an ISO 9660 file system with the label cidata, by which
// cloud-init finds it. The layout is that of ECMA-119, sections 8.4 and 9.
func noCloudVolume() []byte {
	const descriptor, terminator, littlePaths, bigPaths, root, metaData, userData, sectors = 16, 17, 18, 19, 20, 21, 22, 32
	le, be := binary.LittleEndian, binary.BigEndian
	both16 := func(n uint16) []byte { return be.AppendUint16(le.AppendUint16(nil, n), n) }
	both32 := func(n int) []byte { return be.AppendUint32(le.AppendUint32(nil, uint32(n)), uint32(n)) }
	const file, directory = 0, 2
	// A directory record; only names of even length would need padding.
	record := func(name string, flags byte, sector, size int) []byte {
		return slices.Concat([]byte{byte(33 + len(name)), 0}, both32(sector), both32(size),
			[]byte{70, 1, 1, 0, 0, 0, 0, flags, 0, 0}, both16(1), []byte{byte(len(name))}, []byte(name))
	}

	out := make([]byte, sectors*cdSectorSize)
	put := func(sector, offset int, parts ...[]byte) {
		copy(out[sector*cdSectorSize+offset:], slices.Concat(parts...))
	}

	const identity = "instance-id: mica\n"
	const pathTableSize = 10
	self := record("\x00", directory, root, cdSectorSize)
	put(descriptor, 0, []byte("\x01CD001\x01\x00"), bytes.Repeat([]byte(" "), 64))
	put(descriptor, 40, []byte("cidata"))
	put(descriptor, 80, both32(sectors))
	put(descriptor, 120, both16(1), both16(1), both16(cdSectorSize), both32(pathTableSize),
		le.AppendUint64(nil, littlePaths), be.AppendUint64(nil, bigPaths<<32), self)
	put(descriptor, 881, []byte{1})
	put(terminator, 0, []byte("\xffCD001\x01"))
	put(littlePaths, 0, []byte{1, 0}, le.AppendUint32(nil, root), le.AppendUint16(nil, 1))
	put(bigPaths, 0, []byte{1, 0}, be.AppendUint32(nil, root), be.AppendUint16(nil, 1))
	put(root, 0, self, record("\x01", directory, root, cdSectorSize),
		record("META-DATA;1", file, metaData, len(identity)), record("USER-DATA;1", file, userData, len(configDriveUserData)))
	put(metaData, 0, []byte(identity))
	put(userData, 0, []byte(configDriveUserData))
	return out
}
