package hostnet

import (
	"context"
	"errors"
	"io"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

// OpenStream runs a script in an instance through its guest agent. The script connects back to the metadata service,
// and OpenStream returns that connection as a two-way channel to the guest.
func (n *Network) OpenStream(ctx context.Context, agent guestexec.Agent, instance, script string) (io.ReadWriteCloser, error) {
	return n.imds.OpenStream(ctx, agent, instance, script)
}

// OpenStream fails, because simulated guests have no network.
func (n *Simulated) OpenStream(context.Context, guestexec.Agent, string, string) (io.ReadWriteCloser, error) {
	return nil, errors.New("cannot connect: this host's guests have no network")
}
