package imagestore

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"
)

// MaxDisks is the number of disks that an imported OVA can have. A guest has at most as many volumes.
const MaxDisks = 16

// archiveDisk is a disk that was unpacked into a temporary file.
type archiveDisk struct {
	name string // in its archive
	*received
}

// unpacked is the content of a packed file. The caller discards all files.
type unpacked struct {
	root      *received
	data      []*received // only with Options.AllDisks
	appliance *Appliance  // nil without a usable descriptor
}

func (u *unpacked) discard() {
	for _, f := range append(u.data, u.root) {
		f.discard()
	}
}

// describe reads a member if it is the archive's first OVF descriptor. A descriptor that cannot be used matters only
// if the archive has several disks.
func (u *unpacker) describe(in io.Reader, name string) {
	// macOS adds a ._NAME file for each member.
	if u.ovf == nil && u.ovfErr == nil && strings.HasSuffix(strings.ToLower(name), ".ovf") && !strings.HasPrefix(name, "._") {
		u.ovf, u.ovfErr = parseDescriptor(in)
	}
}

// describes reports whether the descriptor names a member as a disk.
func (u *unpacker) describes(name string) bool {
	return u.ovf != nil && slices.ContainsFunc(u.ovf.disks, func(d describedDisk) bool { return d.is(name) })
}

// add unpacks one more disk. All disks together have the limit of one file.
func (u *unpacker) add(in io.Reader, name string) error {
	switch {
	case len(u.disks) > 0 && !u.opt.AllDisks:
		return severalDisks(u.disks[0].name, name, "")
	case len(u.disks) == MaxDisks:
		return tooManyDisks()
	}
	limit := u.opt.MaxFile
	for _, d := range u.disks {
		limit -= d.size
	}
	disk, err := u.s.receive(u.ctx, in, limit)
	if err != nil {
		return u.broken(err, name)
	}
	u.disks = append(u.disks, archiveDisk{name, disk})
	return nil
}

func severalDisks(first, second, reason string) error {
	return refuse("contents", "the archive contains several disks (including %.80q and %.80q)%s: unpack it, and import the boot disk",
		first, second, reason)
}

func tooManyDisks() error {
	return refuse("contents", "the archive has more than %d disks, which is the limit of an instance", MaxDisks)
}

// arrange takes the disks from the unpacker, in the descriptor's order. It leaves the disks that the machine does not have.
func (u *unpacker) arrange() (_ *unpacked, err error) {
	out := &unpacked{}
	switch {
	case u.ovf != nil:
		out.appliance = &u.ovf.Appliance
	case len(u.disks) > 1 && u.ovfErr != nil:
		return nil, severalDisks(u.disks[0].name, u.disks[1].name, ", and its OVF descriptor cannot be used because "+u.ovfErr.Error())
	case len(u.disks) > 1:
		return nil, severalDisks(u.disks[0].name, u.disks[1].name, " but no OVF descriptor")
	}
	if len(u.disks) == 1 && (u.ovf == nil || len(u.ovf.disks) == 1 || !u.opt.AllDisks) { // whatever its name is
		out.root, u.disks = u.disks[0].received, nil
		return out, nil
	}
	if len(u.ovf.disks) > MaxDisks {
		return nil, tooManyDisks()
	}
	for _, d := range u.ovf.disks {
		file, err := u.take(d)
		if err != nil {
			out.discard()
			return nil, err
		}
		out.data = append(out.data, file)
	}
	out.root, out.data = out.data[0], out.data[1:]
	return out, nil
}

// take returns the file of a disk. An empty disk gets a sparse raw file.
func (u *unpacker) take(d describedDisk) (*received, error) {
	if d.file != "" {
		at := slices.IndexFunc(u.disks, func(a archiveDisk) bool { return d.is(a.name) })
		if at < 0 {
			return nil, refuse("contents", "the OVF descriptor names the disk %.80q, which is not in the archive: export the machine again", d.file)
		}
		file := u.disks[at].received
		u.disks = slices.Delete(u.disks, at, at+1)
		return file, nil
	}
	if d.capacity > u.opt.MaxVirtual {
		return nil, refuse("size", "an empty disk in the OVF descriptor exceeds the limit of %d GiB", u.opt.MaxVirtual>>30)
	}
	file, err := u.s.receive(u.ctx, strings.NewReader(""), 0)
	if err != nil {
		return nil, err
	}
	file.size = (d.capacity + 511) &^ 511
	if err := file.Truncate(file.size); err != nil {
		file.discard()
		return nil, full(u.s.imageDir(), err)
	}
	return file, nil
}

// acceptAppliance adds an OVA's other disks and its description to its root disk. Each disk is checked like the root,
// but need not be bootable.
func (s *Store) acceptAppliance(ctx context.Context, root *Disk, from *unpacked, opt Options) error {
	if root.Appliance = from.appliance; from.appliance == nil {
		return nil
	}
	root.BootMode = cmp.Or(from.appliance.BootMode, root.BootMode)
	for n, file := range from.data {
		disk, err := s.accept(ctx, file, Options{MaxFile: opt.MaxFile, MaxVirtual: opt.MaxVirtual})
		if err != nil {
			return err
		}
		if disk.file != file {
			file.discard() // the next disk needs the room
		}
		from.data[n] = nil
		root.Data, root.Appliance.Data = append(root.Data, disk), append(root.Appliance.Data, disk.Info)
	}
	return nil
}

// keepData makes images of an OVA's other disks.
func (d *Disk) keepData() (err error) {
	for n, disk := range d.Data {
		if d.Appliance.Data[n], err = disk.keep(); err != nil {
			return err
		}
	}
	return nil
}
