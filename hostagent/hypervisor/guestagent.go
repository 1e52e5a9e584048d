package hypervisor

import (
	"context"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

// GuestAgents is a hypervisor that can reach qemu-guest-agent in its guests.
type GuestAgents interface {
	// GuestAgent returns the agent of a running guest, or guestexec.ErrNoAgent.
	GuestAgent(ctx context.Context, instance string, epoch int64) (guestexec.Agent, error)
}
