package libvirt

import (
	"fmt"
	"strings"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// A configurator adds one device or feature to a guest's definition, which libvirt calls a domain.
type configurator func(d *libvirtxml.Domain, spec hypervisor.Spec)

// configurators build a guest's hardware. Devices get their PCI slots in this order. addRootPorts is last, because it
// counts the other devices to add enough PCIe ports for them.
var configurators = []configurator{
	setSMBIOS, setFirmware, setCPU, addHyperV, addDisks, moveDisksToSCSI, addCDDrives, addNICs, addConsole, addDisplay, addTablet, addRNG, addBalloon, addPanicDevice, addWatchdog, addTPM, addGuestAgentChannel,
	setTuning, setMemorySharing, addHostDevices, addRootPorts,
}

// DomainXML returns libvirt's definition of a guest. prefix begins the domain's name. The definition states every
// disk's format and backing files, so libvirt and QEMU never have to inspect a file that a guest has written.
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
		// On power-off, QEMU exits ("destroy"). The domain stays defined, and libvirt remembers why it ended. A reboot
		// resets the machine within the same QEMU.
		OnPoweroff: "destroy",
		OnReboot:   "restart",
		Devices: &libvirtxml.DomainDeviceList{
			Emulator: spec.Host.Emulator,
			// Without this element, libvirt would add a USB controller to every guest.
			Controllers: []libvirtxml.DomainController{{Type: "usb", Model: "none"}},
		},
	}

	setBoard(d, spec)
	for _, add := range configurators {
		add(d, spec)
	}
	if err := addVFIODevices(d, spec); err != nil {
		return "", fmt.Errorf("domain of %s: %w", spec.Instance, err)
	}

	xml, err := d.Marshal()
	if err != nil {
		return "", fmt.Errorf("domain of %s: %w", spec.Instance, err)
	}
	return xml + "\n", nil
}

// virtType returns libvirt's name for an accelerator: "kvm", or "qemu" for emulation in software.
func virtType(a hypervisor.Accel) string {
	if a == hypervisor.KVM {
		return "kvm"
	}
	return "qemu"
}

// DomainName returns libvirt's name for an instance's guest. The name also appears on QEMU's command line.
func DomainName(prefix, instance string) string { return prefix + "-" + instance }

// addQEMUArgs appends arguments to QEMU's command line. It is for options that libvirt has no XML element for.
func addQEMUArgs(d *libvirtxml.Domain, args ...string) {
	if d.QEMUCommandline == nil {
		d.QEMUCommandline = &libvirtxml.DomainQEMUCommandline{}
	}
	for _, arg := range args {
		d.QEMUCommandline.Args = append(d.QEMUCommandline.Args, libvirtxml.DomainQEMUCommandlineArg{Value: arg})
	}
}
