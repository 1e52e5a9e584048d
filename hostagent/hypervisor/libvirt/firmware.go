package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// setFirmware selects BIOS or UEFI. Mica has already created the guest's file of UEFI variables, so libvirt is given no
// initial file to copy it from.
func setFirmware(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.UEFI == nil {
		d.OS.BIOS = &libvirtxml.DomainBIOS{UseSerial: "yes"} // send the BIOS's output to the serial console, as UEFI does
		return
	}

	// UEFI uses two emulated flash chips (pflash): a read-only chip with the code, and a writable chip with the
	// variables.
	d.OS.Loader = &libvirtxml.DomainLoader{Path: spec.UEFI.Code, Readonly: "yes", Type: "pflash"}
	d.OS.NVRam = &libvirtxml.DomainNVRam{NVRam: spec.UEFI.Variables}

	// Secure Boot's keys are UEFI variables. With Loader.Secure, only firmware in the processor's System Management
	// Mode (SMM) can write to the variables' chip, and the guest's kernel cannot.
	if spec.UEFI.SMM {
		d.OS.Loader.Secure = "yes"
		d.Features.SMM = &libvirtxml.DomainFeatureSMM{State: "on"}
	}
}

// hasSMM reports whether a guest has System Management Mode, which Secure Boot needs.
func hasSMM(d *libvirtxml.Domain) bool {
	return d.Features != nil && d.Features.SMM != nil && d.Features.SMM.State == "on"
}
