package model

// What guests can have beside a BIOS, by the names that hosts give it: proto/agent.proto has
// them in Boot and HostStatus.
const (
	FirmwareUEFI       = "uefi"
	FirmwareSecureBoot = "secure-boot"
	FirmwareTPM        = "tpm-2.0"
	// FirmwareVariables is UEFI whose variables begin as an image says.
	FirmwareVariables = "uefi-variables"
)
