package hostnet

import (
	"context"
	"errors"
	"io"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

// OpenStream starts a script in a guest, and returns the connection that the script opens to the metadata service.
func (n *Network) OpenStream(ctx context.Context, agent guestexec.Agent, instance, script string) (io.ReadWriteCloser, error) {
	return n.imds.OpenStream(ctx, agent, instance, script)
}

// OpenStream fails, because simulated guests have no network.
func (n *Simulated) OpenStream(context.Context, guestexec.Agent, string, string) (io.ReadWriteCloser, error) {
	return nil, errors.New("cannot connect: this host's guests have no network")
}
