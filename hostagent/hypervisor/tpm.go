package hypervisor

// TPMReader is a Hypervisor that keeps the state of a running guest's TPM outside the volume's files.
type TPMReader interface {
	// TPMState returns the current state of a TPM, in the format of the file that UEFI.TPM names. Instance is empty for
	// a volume without one. The result is nil if there is no state.
	TPMState(instance, file string) ([]byte, error)
}
