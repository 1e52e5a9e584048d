package imds

import (
	"cmp"
	_ "embed"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/proto/agentpb"
)

// These metadata paths exist only in Mica. A guest uses them to learn the device names, such as /dev/sdf, under which
// its disks were attached. On EC2, the disks report those names themselves.
const (
	devicesPath   = "mica/devices"         // serves deviceTable
	installerPath = "mica/device-names.sh" // serves the script in installer
)

// installer is the script that sets up symbolic links with those device names in a guest. deploy/guests/debian-guest
// has a copy, which the image builder runs.
//
//go:embed device-names.sh
var installer []byte

//go:generate cp device-names.sh ../../../deploy/guests/debian-guest/

// rootDevice returns the device name of the disk from which a guest boots. In this file, a Boot describes one run of a
// guest.
func rootDevice(b *agentpb.Boot) string {
	return cmp.Or(b.GetMetadata().GetRootDevice(), b.GetRootDevice(), "/dev/xvda")
}

func isCD(d *agentpb.Disk) bool { return strings.HasPrefix(d.GetDevice(), "/dev/sr") }

// addBlockDevices adds block-device-mapping/, which lists the volumes that the instance had when it started. The
// control plane normally sends these entries ready-made, in Metadata.Notices. If an older control plane does not,
// addBlockDevices lists the volumes that were not attached while the guest was running.
func (t *tree) addBlockDevices(m *agentpb.Metadata) {
	const at = "block-device-mapping/"
	t.set(at+"ami", rootDevice(t.boot))
	t.set(at+"root", rootDevice(t.boot))
	if m.GetNotices()[at+"root"] != "" {
		return
	}

	n := 0
	for _, d := range t.boot.GetDisks() {
		if !d.GetHotplugged() && !isCD(d) {
			n++
			t.set(at+"ebs"+strconv.Itoa(n), strings.TrimPrefix(d.GetDevice(), "/dev/"))
		}
	}
}

// namedDisk is a disk's serial number and its device name without /dev/.
type namedDisk struct{ serial, name string }

// safeDeviceName matches the names that are safe to hand to udev, which creates the links in a guest's /dev.
var safeDeviceName = lazy.Regexp(`^[a-z][a-z0-9]*$`)

// namedDisks returns a guest's disks that have a device name, starting with the root disk.
func namedDisks(b *agentpb.Boot) (out []namedDisk) {
	add := func(id, device string) {
		if name := strings.TrimPrefix(device, "/dev/"); id != "" && safeDeviceName.MatchString(name) {
			out = append(out, namedDisk{serial: strings.ReplaceAll(id, "-", ""), name: name})
		}
	}

	// EC2's root device name /dev/sda1 means a whole disk, but in Linux sda1 is a partition. Name the disk sda.
	add(b.GetRootVolume(), withoutNumber(rootDevice(b)))
	for _, d := range b.GetDisks() {
		if !isCD(d) {
			add(d.GetVolumeId(), d.GetDevice())
		}
	}

	// Instance store disks, which are temporary disks on the host.
	for n, device := range b.GetStoreDevices() {
		// A volume that was attached later under the same name takes precedence.
		taken := slices.ContainsFunc(out, func(d namedDisk) bool { return "/dev/"+d.name == device || "/dev/"+alias(d.name) == device })
		if n < int(b.GetStoreDisks()) && !taken {
			add("ephemeral"+strconv.Itoa(n), device)
		}
	}
	return out
}

// deviceTable returns a line for each disk: its serial number, its device name, and the name's alias (xvdf for sdf)
// unless another disk uses the alias.
func deviceTable(b *agentpb.Boot) []byte {
	disks := namedDisks(b)

	var out strings.Builder
	for _, d := range disks {
		out.WriteString(d.serial + " " + d.name)

		other := alias(d.name)
		taken := slices.ContainsFunc(disks, func(o namedDisk) bool { return withoutNumber(o.name) == withoutNumber(other) })
		if other != "" && !taken {
			out.WriteString(" " + other)
		}
		out.WriteString("\n")
	}
	return []byte(out.String())
}

// alias returns xvdf for sdf and the reverse, because EC2 treats both as one name. It is empty for other names.
func alias(name string) string {
	if rest, ok := strings.CutPrefix(name, "sd"); ok {
		return "xvd" + rest
	}
	if rest, ok := strings.CutPrefix(name, "xvd"); ok {
		return "sd" + rest
	}
	return ""
}

// withoutNumber removes the partition number from a device name: sda1 becomes sda.
func withoutNumber(name string) string { return strings.TrimRight(name, "0123456789") }
