package imagestore

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
)

// MaxDisks is the maximum number of disks in an imported OVA (an archive with a VM's disks and settings). It equals the
// maximum number of volumes of a guest.
const MaxDisks = 16

// archiveDisk is a disk that was unpacked into a temporary file.
type archiveDisk struct {
	name string // the file's name in the archive
	*tempFile
}

// unpacked holds the disks of an archive or a compressed file. The caller must discard all files.
type unpacked struct {
	root      *tempFile   // the disk to boot from
	data      []*tempFile // the other disks; only with Options.AllDisks
	appliance *Appliance  // the VM's settings; nil without an OVF descriptor
}

func (u *unpacked) discard() {
	for _, f := range append(u.data, u.root) {
		f.discard()
	}
}

// isAppleDouble reports whether a file is one of the ._NAME files that macOS adds for each file.
func isAppleDouble(name string) bool { return strings.HasPrefix(name, "._") }

// isDescriptor reports whether a file name is that of an OVF descriptor, the XML file with a VM's settings.
func isDescriptor(name string) bool {
	return strings.HasSuffix(strings.ToLower(name), ".ovf") && !isAppleDouble(name)
}

// readDescriptor parses an archive member if it is an OVF descriptor, and ignores other members.
func (u *unpacker) readDescriptor(in io.Reader, name string) {
	switch {
	case !isDescriptor(name):
	case u.ovf != nil || u.ovfErr != nil:
		u.ovf, u.ovfErr = nil, errors.New("the archive has several descriptors; one of them can be imported with the disks beside it")
	default:
		u.ovf, u.ovfErr = parseDescriptor(in)
	}
}

// refuseDescriptor returns the error for an OVF descriptor that cannot be used.
func refuseDescriptor(reason error) error {
	return refuse("contents", "the OVF descriptor cannot be used, because %v. To import a disk without the machine's settings, "+
		"unpack the archive if there is one, and import the disk's file", reason)
}

// describedDiskOf returns the descriptor's entry for the disk in the named archive member, or nil.
func (u *unpacker) describedDiskOf(name string) *describedDisk {
	if u.ovf != nil {
		if at := slices.IndexFunc(u.ovf.disks, func(d describedDisk) bool { return d.hasFile(name) }); at >= 0 {
			return &u.ovf.disks[at]
		}
	}
	return nil
}

// isInDescriptor reports whether the descriptor names an archive member as a disk.
func (u *unpacker) isInDescriptor(name string) bool { return u.describedDiskOf(name) != nil }

// hasRoot reports whether the descriptor names a file for its machine to boot from.
func (u *unpacker) hasRoot() bool {
	return u.ovf != nil && len(u.ovf.disks) > 0 && u.ovf.disks[0].file != ""
}

// remainingBytes returns how many more bytes may be unpacked. Options.MaxFile limits all disks together.
func (u *unpacker) remainingBytes() int64 {
	limit := u.opt.MaxFile
	for _, d := range u.disks {
		limit -= d.size
	}
	return limit
}

// addDisk copies a disk from in to a temporary file, and adds it to u.disks. name is its name in the archive.
func (u *unpacker) addDisk(in io.Reader, name string) error {
	switch {
	case len(u.disks) > 0 && !u.opt.AllDisks:
		return refuseSeveralDisks(u.disks[0].name, name, "")
	case len(u.disks) == MaxDisks:
		return refuseTooManyDisks()
	}

	disk, err := u.s.copyToTemp(u.ctx, in, u.remainingBytes())
	if err != nil {
		return u.explainError(err, name)
	}
	u.disks = append(u.disks, archiveDisk{name, disk})
	return nil
}

// refuseSeveralDisks returns the error for an archive in which only one disk was expected. reason is appended to the
// names of two of its disks.
func refuseSeveralDisks(first, second, reason string) error {
	return refuse("contents", "the archive contains several disks (including %.80q and %.80q)%s: unpack it, and import the boot disk",
		first, second, reason)
}

func refuseTooManyDisks() error {
	return refuse("contents", "the archive has more than %d disks, which is the limit of an instance", MaxDisks)
}

// takeDisks removes the machine's disks from the unpacker and returns them in the descriptor's order. Disks that the
// machine does not use stay in the unpacker.
func (u *unpacker) takeDisks() (_ *unpacked, err error) {
	out := &unpacked{}
	switch {
	case u.ovfErr != nil && u.opt.AllDisks: // without AllDisks, only a disk is wanted, so a bad descriptor is ignored
		return nil, refuseDescriptor(u.ovfErr)
	case u.ovf == nil && len(u.disks) > 1:
		return nil, refuseSeveralDisks(u.disks[0].name, u.disks[1].name, " but no OVF descriptor")
	case u.ovf != nil && len(u.disks) > 1 && !u.hasRoot():
		return nil, refuseSeveralDisks(u.disks[0].name, u.disks[1].name, ", and its OVF descriptor names none of them")
	case u.ovf != nil:
		out.appliance = &u.ovf.Appliance
	}

	// Boot from the archive's only disk, even if the descriptor gives it another name.
	if len(u.disks) == 1 && (!u.hasRoot() || len(u.ovf.disks) == 1 || !u.opt.AllDisks) {
		out.root, u.disks = u.disks[0].tempFile, nil
		return out, nil
	}

	if len(u.ovf.disks) > MaxDisks {
		return nil, refuseTooManyDisks()
	}
	for _, d := range u.ovf.disks {
		file, err := u.takeDisk(d)
		if err != nil {
			out.discard()
			return nil, err
		}
		out.data = append(out.data, file)
	}
	out.root, out.data = out.data[0], out.data[1:]
	return out, nil
}

// takeDisk removes a disk's file from the unpacker and returns it. For an empty disk, it creates a sparse raw file.
func (u *unpacker) takeDisk(d describedDisk) (*tempFile, error) {
	if d.file != "" {
		at := slices.IndexFunc(u.disks, func(a archiveDisk) bool { return d.hasFile(a.name) })
		if at < 0 {
			return nil, refuse("contents", "the OVF descriptor names the disk %.80q, which is not in the archive: export the machine again", d.file)
		}
		file := u.disks[at].tempFile
		u.disks = slices.Delete(u.disks, at, at+1)
		return file, nil
	}

	if d.capacity > u.opt.MaxVirtual {
		return nil, refuse("size", "an empty disk in the OVF descriptor exceeds the limit of %d GiB", u.opt.MaxVirtual>>30)
	}
	file, err := u.s.copyToTemp(u.ctx, strings.NewReader(""), 0)
	if err != nil {
		return nil, err
	}
	file.size = (d.capacity + 511) &^ 511
	if err := file.Truncate(file.size); err != nil {
		file.discard()
		return nil, wrapNoSpace(u.s.imageDir(), err)
	}
	return file, nil
}

// validateAppliance adds an OVA's data disks and machine settings to root, its boot disk. Each data disk is validated
// like the boot disk, but need not be bootable.
func (s *Store) validateAppliance(ctx context.Context, root *Disk, from *unpacked, opt Options) error {
	root.Appliance = from.appliance
	if from.appliance == nil {
		return nil
	}

	root.BootMode = cmp.Or(from.appliance.BootMode, root.BootMode)
	for n, file := range from.data {
		disk, err := s.validateDisk(ctx, file, Options{MaxFile: opt.MaxFile, MaxVirtual: opt.MaxVirtual})
		if err != nil {
			return err
		}
		if disk.file != file {
			file.discard() // free the space for the next disk
		}
		from.data[n] = nil
		root.Data, root.Appliance.Data = append(root.Data, disk), append(root.Appliance.Data, disk.Info)
	}
	return nil
}

// saveDataDisks adds d.Data, the disks that came with d in an OVA, to the store as images.
func (d *Disk) saveDataDisks() (err error) {
	for n, disk := range d.Data {
		if d.Appliance.Data[n], err = disk.saveAsImage(); err != nil {
			return err
		}
	}
	return nil
}
