package hypervisor

// UEFI is the firmware of a guest that boots with UEFI instead of a BIOS.
type UEFI struct {
	Code      string // the path of the firmware's code, which is read-only and shared by all guests
	Variables string // the path of this guest's UEFI variables, such as its boot order; the guest writes them
	SMM       bool   // the firmware needs System Management Mode, which protects Secure Boot's variables from the guest's kernel
	// TPM is the file that stores the state of the guest's emulated security chip (Trusted Platform Module) between
	// boots. It is empty if the guest has no TPM.
	TPM string
}

// TPM returns the file with the guest's TPM state, or "" if the guest has no TPM.
func (s *Spec) TPM() string {
	if s.UEFI == nil {
		return ""
	}
	return s.UEFI.TPM
}
