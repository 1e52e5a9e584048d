package libvirt

import (
	"cmp"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// setSMBIOS fills in the SMBIOS tables, in which firmware describes the machine to the operating system. cloud-init
// recognizes EC2 by a system UUID and serial number that start with "ec2". The board's asset tag is the instance's ID,
// as on EC2.
func setSMBIOS(d *libvirtxml.Domain, spec hypervisor.Spec) {
	type entry = libvirtxml.DomainSysInfoEntry
	vendor := "Mica"
	if spec.AmazonFirmware {
		vendor = amazon
	}
	system := []entry{{Name: "manufacturer", Value: vendor}, {Name: "product", Value: "Mica instance"}}
	board := []entry{{Name: "manufacturer", Value: vendor}}

	uuid := cmp.Or(spec.UUID, hypervisor.PlainUUID(spec.Instance))
	if !spec.NoEC2Identity {
		uuid = cmp.Or(spec.UUID, d.UUID)
		serial := uuid
		if spec.Template { // keeps cloud-init off; the image's fast-launch agent looks for this value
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

	// The mode "sysinfo" makes libvirt pass the entries below to QEMU.
	d.OS.SMBios = &libvirtxml.DomainSMBios{Mode: "sysinfo"}
	d.SysInfo = []libvirtxml.DomainSysInfo{{SMBIOS: &libvirtxml.DomainSysInfoSMBIOS{
		System:    &libvirtxml.DomainSysInfoSystem{Entry: system},
		BaseBoard: []libvirtxml.DomainSysInfoBaseBoard{{Entry: board}},
	}}}
	if spec.AmazonFirmware {
		amazonFirmware(d.SysInfo[0].SMBIOS)
	}
}

// amazon is the vendor that EC2's Nitro instances show.
const amazon = "Amazon EC2"

// amazonFirmware sets Amazon EC2 as the vendor of the BIOS and the chassis, because Ohai and Ansible recognize EC2 by
// it. QEMU then writes the BIOS table instead of the firmware, and sets its "virtual machine" bit, without which
// systemd would assume a bare-metal EC2 instance. The date is needed because Linux avoids some features on firmware of
// unknown age.
func amazonFirmware(s *libvirtxml.DomainSysInfoSMBIOS) {
	type entry = libvirtxml.DomainSysInfoEntry
	s.BIOS = &libvirtxml.DomainSysInfoBIOS{Entry: []entry{
		{Name: "vendor", Value: amazon},
		{Name: "version", Value: "1.0"},
		{Name: "date", Value: "10/16/2017"},
	}}
	s.Chassis = &libvirtxml.DomainSysInfoChassis{Entry: []entry{
		{Name: "manufacturer", Value: amazon},
		{Name: "asset", Value: amazon},
	}}
}
