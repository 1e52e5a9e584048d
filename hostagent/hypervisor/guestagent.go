package hypervisor

import (
	"context"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

// GuestAgentProvider is a hypervisor that can talk to qemu-guest-agent, a daemon inside the guest that runs commands
// for the host.
type GuestAgentProvider interface {
	// GuestAgent returns a function that sends requests to that daemon in a running guest, or guestexec.ErrNoAgent if
	// the daemon is not running. epoch is the guest's boot number.
	GuestAgent(ctx context.Context, instance string, epoch int64) (guestexec.Agent, error)
}
