package agent

import (
	"context"
	"errors"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/proto/agentpb"
)

// guestAgent returns a client for qemu-guest-agent, the program inside a guest that runs commands for the host.
func (a *Agent) guestAgent(ctx context.Context, c *agentpb.GuestExec) (guestexec.Agent, error) {
	h, ok := a.cfg.Hypervisor.(hypervisor.GuestAgentProvider)
	if !ok {
		return nil, errors.New("simulated guests cannot run commands")
	}
	return h.GuestAgent(ctx, c.GetInstanceId(), c.GetEpoch())
}

// guestExec runs a script in a guest and returns its output. Without a script, it returns the version of
// qemu-guest-agent. The host does not remember which scripts have run, because the server sends only scripts that are
// safe to repeat.
func (a *Agent) guestExec(ctx context.Context, c *agentpb.GuestExec) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, guestexec.Timeout)
	defer cancel()
	guest, err := a.guestAgent(ctx, c)
	if err != nil {
		return nil, err
	}

	if len(c.Script) == 0 {
		version, err := guest.Version(ctx)
		return []byte(version), err
	}

	defer failpoint.Hit("guestexec.ran")
	return guest.Run(ctx, string(c.Script))
}

// openGuestStream starts a script in a guest, and opens a tunnel between the script and the server.
func (a *Agent) openGuestStream(ctx context.Context, conn *grpc.ClientConn, c *agentpb.OpenGuestStream) error {
	guest, err := a.guestAgent(ctx, c.Exec)
	if err != nil {
		return err
	}
	stream, err := a.net.OpenStream(ctx, guest, c.Exec.GetInstanceId(), string(c.Exec.GetScript()))
	if err != nil {
		return err
	}
	return bridgeTunnel(ctx, conn, c.Tunnel, stream)
}
