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
