package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// setFirmware selects BIOS or UEFI. The file with the UEFI variables already exists, so libvirt needs no template for
// it.
func setFirmware(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.UEFI == nil {
		d.OS.BIOS = &libvirtxml.DomainBIOS{UseSerial: "yes"} // send the BIOS's output to the serial console, as UEFI does
		return
	}

	// UEFI uses two emulated flash chips (pflash): a read-only chip with the code, and a writable chip with the
	// variables.
	d.OS.Loader = &libvirtxml.DomainLoader{Path: spec.UEFI.Code, Readonly: "yes", Type: "pflash"}
	d.OS.NVRam = &libvirtxml.DomainNVRam{NVRam: spec.UEFI.Variables}

	// Secure Boot's keys are UEFI variables. With Secure, only firmware in System Management Mode (SMM) can write to
	// that chip, and the guest's kernel cannot.
	if spec.UEFI.SMM {
		d.OS.Loader.Secure = "yes"
		d.Features.SMM = &libvirtxml.DomainFeatureSMM{State: "on"}
	}
}

// hasSMM reports whether a guest has System Management Mode.
func hasSMM(d *libvirtxml.Domain) bool {
	return d.Features != nil && d.Features.SMM != nil && d.Features.SMM.State == "on"
}
