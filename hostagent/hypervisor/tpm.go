package hypervisor

// TPMSaver is a Hypervisor that can store the state of a running guest's TPM.
type TPMSaver interface {
	// SaveTPM writes the TPM's state to the file that UEFI.TPM names, unless that file has the state of a later epoch.
	SaveTPM(instance string, epoch int64, file string) error
}

// TPMReader is a Hypervisor that keeps the state of a running guest's TPM outside the volume's files.
type TPMReader interface {
	// TPMState returns the current state of a TPM, in the format of the file that UEFI.TPM names. instance is empty for
	// a volume that belongs to no instance. The result is nil if there is no state.
	TPMState(instance, file string) ([]byte, error)
}
