package hypervisor

import (
	"context"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

// GuestAgentProvider is a hypervisor that can talk to qemu-guest-agent, a daemon inside the guest that runs commands
// for the host.
type GuestAgentProvider interface {
	// GuestAgent returns the agent of a running guest, or guestexec.ErrNoAgent.
	GuestAgent(ctx context.Context, instance string, epoch int64) (guestexec.Agent, error)
}
