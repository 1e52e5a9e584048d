package model

// The firmware features that guests can have in addition to a BIOS. Hosts use the same names in the Boot and HostStatus
// messages of proto/agent.proto.
const (
	FirmwareUEFI       = "uefi"
	FirmwareSecureBoot = "secure-boot"
	FirmwareTPM        = "tpm-2.0"
	// FirmwareVariables is UEFI with initial variables from the image.
	FirmwareVariables = "uefi-variables"
)

// EC2's API cannot say whether an image has Secure Boot, so these tags do.
const (
	// TagSecureBoot with the value true makes RegisterImage turn Secure Boot on.
	TagSecureBoot = "mica:secure-boot"
	// TagFirmware is not stored. It shows Mica's own clients the Firmware of an image, separated by spaces.
	TagFirmware = "mica:firmware"
)
