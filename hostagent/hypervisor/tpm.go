package hypervisor

// TPMSaver is a Hypervisor that can store the state of a running guest's TPM, the emulated chip that holds its keys.
type TPMSaver interface {
	// SaveTPM writes the TPM's state to file. epoch is the number of the guest's boot; the state of a later boot is
	// never overwritten.
	SaveTPM(instance string, epoch int64, file string) error
}

// TPMReader is a Hypervisor that can return the state of a guest's TPM. While the guest runs, the current state is in
// the hypervisor, and the file that is stored with its root volume may be out of date.
type TPMReader interface {
	// TPMState returns the current state of the instance's TPM, in the format that SaveTPM writes. If instance is empty
	// or has no TPM state on this host, it returns the state that is saved in file, or nil if there is none.
	TPMState(instance, file string) ([]byte, error)
}
