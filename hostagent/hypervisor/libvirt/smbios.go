package libvirt

import (
	"cmp"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// smbios tells the guest who it is. cloud-init takes a system UUID and serial that
// start with ec2 for EC2; the board's asset tag is the instance's id, as on EC2.
func smbios(d *libvirtxml.Domain, spec hypervisor.Spec) {
	type entry = libvirtxml.DomainSysInfoEntry
	system := []entry{{Name: "manufacturer", Value: "Mica"}, {Name: "product", Value: "Mica instance"}}
	board := []entry{{Name: "manufacturer", Value: "Mica"}}

	uuid := cmp.Or(spec.UUID, hypervisor.PlainUUID(spec.Instance))
	if !spec.NoEC2Identity {
		uuid = cmp.Or(spec.UUID, d.UUID)
		serial := uuid
		if spec.Template { // cloud-init stays off, and the image's agent for fast launches looks for this word
			serial = "mica-template"
		}
		system, board = append(system, entry{Name: "serial", Value: serial}), append(board, entry{Name: "asset", Value: spec.Instance})
	}

	// libvirt accepts only the domain's UUID here. That UUID names the guest's TPM state and AppArmor profile and must be
	// unique on the host, so no user may choose it. QEMU takes the last UUID on its command line.
	if uuid == d.UUID {
		system = append(system, entry{Name: "uuid", Value: uuid})
	} else {
		addQEMUArgs(d, "-uuid", uuid)
	}

	d.OS.SMBios = &libvirtxml.DomainSMBios{Mode: "sysinfo"}
	d.SysInfo = []libvirtxml.DomainSysInfo{{SMBIOS: &libvirtxml.DomainSysInfoSMBIOS{
		System:    &libvirtxml.DomainSysInfoSystem{Entry: system},
		BaseBoard: []libvirtxml.DomainSysInfoBaseBoard{{Entry: board}},
	}}}
}
