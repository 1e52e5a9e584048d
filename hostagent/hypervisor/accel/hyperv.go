package accel

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// kvmCheckExtension is the ioctl KVM_CHECK_EXTENSION, which asks /dev/kvm whether KVM has a capability.
const kvmCheckExtension = 0xAE03

// hyperVCapabilities are the KVM_CAP_HYPERV* constants of linux/kvm.h that Windows guests need. Each enables an
// "enlightenment": an interface of Microsoft's hypervisor that KVM imitates, and that makes Windows faster.
var hyperVCapabilities = []struct {
	name   string  // libvirt's name of the enlightenment
	number uintptr // the value of its KVM_CAP_HYPERV* constant
}{{"relaxed", 44}, {"vapic", 45}, {"spinlocks", 46}, {"time", 96}, {"synic", 148}, {"vpindex", 149}, {"tlbflush", 155}, {"ipi", 161}}

// MissingHyperV returns the Hyper-V enlightenments that this host's KVM cannot provide. A kernel without CONFIG_KVM_HYPERV
// provides none.
func MissingHyperV() (missing []string, err error) {
	kvm, err := os.OpenFile("/dev/kvm", os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	defer kvm.Close()

	for _, c := range hyperVCapabilities {
		has, _, errno := unix.Syscall(unix.SYS_IOCTL, kvm.Fd(), kvmCheckExtension, c.number)
		if errno != 0 {
			return nil, fmt.Errorf("query KVM for the enlightenment %s: %w", c.name, errno)
		}
		if has == 0 {
			missing = append(missing, c.name)
		}
	}
	return missing, nil
}
