package libvirt

import (
	"errors"
	"testing"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// The messages are those of libvirt 9 and QEMU 7.2.
func TestPassingErrorsAreToldFromLastingOnes(t *testing.T) {
	for _, c := range []struct {
		code    golibvirt.ErrorNumber
		message string
		passing bool
	}{
		{golibvirt.ErrOperationTimeout, "Timed out during operation: cannot acquire state change lock (held by monitor=remoteDispatchDomainReset)", true},
		{golibvirt.ErrSystemError, "Failed to connect socket to '/var/run/libvirt/virtlogd-sock': No such file or directory", true},
		{golibvirt.ErrSystemError, "cannot fork child process: Resource temporarily unavailable", true},
		{golibvirt.ErrInternalError, "internal error: process exited while connecting to monitor: qemu-system-x86_64: -blockdev {}: Failed to get \"write\" lock\nIs another process using the image?", true},
		{golibvirt.ErrSystemError, "Cannot access storage file '/var/lib/mica/volumes/vol-1.qcow2': No such file or directory", false},
		{golibvirt.ErrInternalError, "internal error: process exited while connecting to monitor: qemu-system-x86_64: unsupported machine type", false},
		{golibvirt.ErrConfigUnsupported, "unsupported configuration: Emulator does not support virt type 'kvm'", false},
	} {
		err := markTransient(golibvirt.Error{Code: uint32(c.code), Message: c.message})
		if errors.Is(err, hypervisor.ErrTransient) != c.passing || !hasCode(err, c.code) {
			t.Errorf("%s: passing must be %v: %v", c.message, c.passing, err)
		}
	}
}
