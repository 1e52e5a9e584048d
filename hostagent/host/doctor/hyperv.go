package doctor

import "strings"

// withHyperV adds to a passed acceleration check the enlightenments that KVM lacks. The agent then accepts no Windows guests.
func withHyperV(c Check, missing []string) Check {
	if len(missing) > 0 {
		c.Status = Warn
		c.Detail += "; KVM lacks the Hyper-V enlightenments " + strings.Join(missing, ", ") + ", so this host gets no Windows instances"
		c.Fix = "to run Windows, boot a kernel that was built with CONFIG_KVM_HYPERV, and restart Mica"
	}
	return c
}
