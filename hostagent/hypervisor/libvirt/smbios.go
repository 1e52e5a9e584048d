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
		vendor = amazonVendor
	}
	system := []entry{{Name: "manufacturer", Value: vendor}, {Name: "product", Value: "Mica instance"}}
	board := []entry{{Name: "manufacturer", Value: vendor}}

	uuid := cmp.Or(spec.UUID, hypervisor.PlainUUID(spec.Instance))
	if !spec.NoEC2Identity {
		uuid = cmp.Or(spec.UUID, d.UUID)
		serial := uuid
		// The guest boots only to be saved for fast launches, and this value keeps cloud-init from configuring it.
		if spec.Template {
			serial = "mica-template"
		}
		system, board = append(system, entry{Name: "serial", Value: serial}), append(board, entry{Name: "asset", Value: spec.Instance})
	}

	// In the SMBIOS entries, libvirt accepts only the domain's own UUID. That UUID names the guest's TPM state and
	// AppArmor profile and must be unique on the host, so no user may choose it. Any other UUID therefore goes directly
	// on QEMU's command line, where the last -uuid option wins.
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
		setAmazonFirmware(d.SysInfo[0].SMBIOS)
	}
}

// amazonVendor is the vendor name in the SMBIOS tables of current EC2 instances.
const amazonVendor = "Amazon EC2"

// setAmazonFirmware sets Amazon EC2 as the vendor of the BIOS and the chassis, because tools such as Chef's Ohai and
// Ansible recognize EC2 by that name. The BIOS table then comes from QEMU, and not from the firmware. QEMU sets the
// table's "virtual machine" bit, without which systemd would assume a bare-metal EC2 instance. The date is needed
// because Linux avoids some features on firmware of unknown age.
func setAmazonFirmware(s *libvirtxml.DomainSysInfoSMBIOS) {
	type entry = libvirtxml.DomainSysInfoEntry
	s.BIOS = &libvirtxml.DomainSysInfoBIOS{Entry: []entry{
		{Name: "vendor", Value: amazonVendor},
		{Name: "version", Value: "1.0"},
		{Name: "date", Value: "10/16/2017"},
	}}
	s.Chassis = &libvirtxml.DomainSysInfoChassis{Entry: []entry{
		{Name: "manufacturer", Value: amazonVendor},
		{Name: "asset", Value: amazonVendor},
	}}
}
