package libvirt

import (
	"fmt"
	"strings"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// A device adds its part to a domain. There is one small file a device.
type device func(d *libvirtxml.Domain, spec hypervisor.Spec)

// devices are all that a guest has, in the order of their PCI slots. Ports come last: they count the others.
var devices = []device{
	smbios, loader, cpu, hyperV, disks, scsi, cdDrives, nics, console, display, tablet, rng, balloon, panics, watchdog, tpm, guestAgent,
	tuning, memorySharing, hostDevices, ports,
}

// DomainXML returns the definition of a guest. Nothing in it is left for libvirt or
// QEMU to find out by looking into a file that a guest has written.
func DomainXML(prefix string, spec hypervisor.Spec) (string, error) {
	if spec.ARM64() && spec.UEFI == nil {
		return "", fmt.Errorf("domain of %s: an arm64 guest can only boot with UEFI", spec.Instance)
	}
	meta, err := metadataXML(bootElement{
		Instance: spec.Instance,
		Epoch:    spec.Epoch,
		TPM:      spec.TPM(),
		Devices:  strings.Join(deviceIDs(spec), " "),
		HostID:   spec.Host.Owner.HostID,
		DataDir:  spec.Host.Owner.DataDir,
	})
	if err != nil {
		return "", fmt.Errorf("domain of %s: %w", spec.Instance, err)
	}
	d := &libvirtxml.Domain{
		Type:     virtType(spec.Accel),
		Name:     DomainName(prefix, spec.Instance),
		UUID:     hypervisor.UUID(spec.Instance),
		Metadata: &libvirtxml.DomainMetadata{XML: meta},
		Memory:   &libvirtxml.DomainMemory{Value: uint(spec.MemoryMiB), Unit: "MiB"},
		VCPU:     &libvirtxml.DomainVCPU{Placement: "static", Value: uint(spec.VCPUs)},
		// A guest that ends stays defined and off, and libvirt remembers why.
		OnPoweroff: "destroy",
		OnReboot:   "restart",
		Devices: &libvirtxml.DomainDeviceList{
			Emulator:    spec.Host.Emulator,
			Controllers: []libvirtxml.DomainController{{Type: "usb", Model: "none"}},
		},
	}
	board(d, spec)
	for _, add := range devices {
		add(d, spec)
	}
	if err := vfio(d, spec); err != nil {
		return "", fmt.Errorf("domain of %s: %w", spec.Instance, err)
	}
	xml, err := d.Marshal()
	if err != nil {
		return "", fmt.Errorf("domain of %s: %w", spec.Instance, err)
	}
	return xml + "\n", nil
}

func virtType(a hypervisor.Accel) string {
	if a == hypervisor.KVM {
		return "kvm"
	}
	return "qemu"
}

// DomainName is libvirt's name of an instance's guest; QEMU has it on its command line.
func DomainName(prefix, instance string) string { return prefix + "-" + instance }

// addQEMUArgs appends arguments that libvirt has no element for to QEMU's command line.
func addQEMUArgs(d *libvirtxml.Domain, args ...string) {
	if d.QEMUCommandline == nil {
		d.QEMUCommandline = &libvirtxml.DomainQEMUCommandline{}
	}
	for _, arg := range args {
		d.QEMUCommandline.Args = append(d.QEMUCommandline.Args, libvirtxml.DomainQEMUCommandlineArg{Value: arg})
	}
}
