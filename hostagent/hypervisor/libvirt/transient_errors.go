package libvirt

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// passingCodes are libvirt's errors that say nothing of the guest: something is busy, or is
// being restarted.
var passingCodes = []golibvirt.ErrorNumber{
	golibvirt.ErrNoConnect, golibvirt.ErrInvalidConn, golibvirt.ErrRPC, golibvirt.ErrOperationTimeout, golibvirt.ErrOperationAborted,
	golibvirt.ErrResourceBusy, golibvirt.ErrDbusService, golibvirt.ErrAgentUnresponsive,
}

// passingWords are in errors of the codes that libvirt uses for everything else.
var passingWords = []string{
	"Failed to connect socket",         // of virtlogd or virtlockd, that is being restarted
	"Connection refused",               // the same
	"Connection reset by peer",         //
	"End of file while reading data",   //
	"Resource temporarily unavailable", // no process could be made
	"Device or resource busy",          // what a guest before had is not free yet
	`Failed to get "write" lock`,       // a QEMU that is ending still has the disk
	"imed out",                         // QEMU was not up in time on a busy host
}

// passing marks an error that goes by itself with hypervisor.ErrPassing.
func passing(err error) error {
	e, ok := errors.AsType[golibvirt.Error](err)
	if !ok {
		return err
	}
	if slices.Contains(passingCodes, golibvirt.ErrorNumber(e.Code)) || slices.ContainsFunc(passingWords, func(w string) bool { return strings.Contains(e.Message, w) }) {
		return fmt.Errorf("%w: %w", hypervisor.ErrPassing, err)
	}
	return err
}
