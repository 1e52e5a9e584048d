package ec2

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// The boot modes of images. Instances have one of the first two.
const (
	bootBIOS       = "legacy-bios"
	bootUEFI       = "uefi"
	bootPreferUEFI = "uefi-preferred"

	tpm20 = "v2.0"
)

// firmwareOf returns the firmware that hosts must provide to boot an image on an instance type.
func firmwareOf(image *model.Image, instanceType *InstanceType) ([]string, error) {
	supported := slices.Contains(bootModes(instanceType), bootUEFI)
	switch {
	case image.Arch == archARM: // always UEFI, also for an image that an earlier release registered with legacy-bios
	case image.BootMode == bootUEFI && !supported:
		return nil, apierr.New("InvalidParameterValue", "The %s instance type does not support an AMI with a boot mode of UEFI. Only instance types built on the Nitro System support UEFI. Specify an instance type that supports UEFI, and try again.", instanceType.Name)
	case image.BootMode != bootUEFI && (image.BootMode != bootPreferUEFI || !supported):
		return nil, nil
	}
	return uefiFirmware(image), nil
}

// uefiFirmware returns the firmware of an image's guests that boot with UEFI.
func uefiFirmware(image *model.Image) (out []string) {
	if image.SecureBoot {
		out = append(out, model.FirmwareSecureBoot)
	}
	if image.TPM != "" {
		out = append(out, model.FirmwareTPM)
	}
	out = append(out, model.FirmwareUEFI)
	if len(image.UefiData) > 0 {
		out = append(out, model.FirmwareVariables)
	}
	return out
}

// registeredSecureBoot reports whether the tags of a RegisterImage request ask for Secure Boot.
func registeredSecureBoot(tags model.Tags) (bool, error) {
	value, has := tags[model.TagSecureBoot]
	on, valid := userdoc.ParseBool(value)
	if has && !valid {
		return false, invalidTag(model.TagSecureBoot, value, "Expecting true or false.")
	}
	return on, nil
}

// checkBootMode validates an image's boot mode, TPM and Secure Boot settings.
func checkBootMode(mode, tpm string, secure bool) error {
	invalid := func(value, parameter, expected string) error {
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter %s is invalid. Expecting %s.", apierr.Clip(value), parameter, expected)
	}
	switch {
	case !slices.Contains([]string{"", bootBIOS, bootUEFI, bootPreferUEFI}, mode):
		return invalid(mode, "bootMode", "legacy-bios, uefi or uefi-preferred")
	case tpm != "" && tpm != tpm20:
		return invalid(tpm, "tpmSupport", tpm20)
	case (tpm != "" || secure) && mode != bootUEFI:
		return apierr.New("InvalidParameterCombination",
			"A TPM and Secure Boot require the boot mode 'uefi', but the boot mode is '%s'.", cmp.Or(mode, bootBIOS))
	}
	return nil
}

// placeByFirmware places a launch on hosts that have the firmware for its image. If UEFI is only preferred, and no host
// with UEFI has capacity, the instances boot with BIOS.
func (a *API) placeByFirmware(c *action.Call, l *launch, r scheduler.Request) (scheduler.Placement, scheduler.Explanation) {
	view := lifecycle.View(c, c.Region, a.deps.Placement)
	r.Firmware = l.firmware
	place, why := scheduler.Place(view, r)
	if len(place.Assignments) == 0 && len(l.firmware) > 0 && l.image.BootMode == bootPreferUEFI && l.image.Arch != archARM {
		l.firmware, r.Firmware = nil, nil
		place, why = scheduler.Place(view, r)
	}
	return place, why
}

// noFirmware returns the error for a request whose firmware no host has.
func noFirmware(zones []string) error {
	return apierr.New("Unsupported",
		"The requested configuration is currently not supported: the image requires UEFI, "+
			"and no host in the Availability Zone (%s) has the required firmware. Install the ovmf package on the hosts "+
			"(qemu-efi-aarch64 for arm64). "+
			"For a TPM, also install swtpm and swtpm-tools.", strings.Join(zones, ", "))
}

// currentBootMode returns the boot mode that an instance uses.
func currentBootMode(i *model.Instance) string {
	if slices.Contains(i.Firmware, model.FirmwareUEFI) {
		return bootUEFI
	}
	return bootBIOS
}

// tpmSupport returns an instance's TpmSupport value.
func tpmSupport(i *model.Instance) *string {
	if slices.Contains(i.Firmware, model.FirmwareTPM) {
		return new(tpm20)
	}
	return nil
}
