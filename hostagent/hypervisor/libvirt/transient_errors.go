package libvirt

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// transientCodes are libvirt's error codes for a temporary problem of the host, such as a service that is busy or
// restarting.
var transientCodes = []golibvirt.ErrorNumber{
	golibvirt.ErrNoConnect, golibvirt.ErrInvalidConn, golibvirt.ErrRPC, golibvirt.ErrOperationTimeout, golibvirt.ErrOperationAborted,
	golibvirt.ErrResourceBusy, golibvirt.ErrDbusService, golibvirt.ErrAgentUnresponsive,
}

// transientMessages identify temporary problems for which libvirt uses a generic error code.
var transientMessages = []string{
	"Failed to connect socket",         // libvirt's log or lock daemon is restarting
	"Connection refused",               // libvirt's log or lock daemon is restarting
	"Connection reset by peer",         // libvirt's log or lock daemon is restarting
	"End of file while reading data",   // libvirt's log or lock daemon is restarting
	"Resource temporarily unavailable", // a process could not be created
	"Device or resource busy",          // a previous guest's resource is not free yet
	`Failed to get "write" lock`,       // an exiting QEMU still has the disk open
	"imed out",                         // "Timed out" or "timed out": QEMU started too slowly on a busy host
}

// markTransient wraps err in hypervisor.ErrTransient if it describes a temporary problem.
func markTransient(err error) error {
	e, ok := errors.AsType[golibvirt.Error](err)
	if !ok {
		return err
	}
	if slices.Contains(transientCodes, golibvirt.ErrorNumber(e.Code)) || slices.ContainsFunc(transientMessages, func(w string) bool { return strings.Contains(e.Message, w) }) {
		return fmt.Errorf("%w: %w", hypervisor.ErrTransient, err)
	}
	return err
}
