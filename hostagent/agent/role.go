package agent

import (
	"context"
	"errors"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

var errNoServer = errors.New("this host is not connected to a server")

// leader implements hostnet.Servers with the agent's session.
type leader struct{ *Agent }

// firstSession is how long after the agent's start a guest's request waits for a session. Later it fails at once, so that the
// metadata service can answer from its cache.
const firstSession = 5 * time.Second

// awaitControl returns the session's connection, or nil. Guests reach a restarted agent before it has a session.
func (a leader) awaitControl(ctx context.Context) *grpc.ClientConn {
	for {
		conn := a.control.Load()
		if conn != nil || time.Since(a.created) > firstSession || !backoff.Sleep(ctx, 20*time.Millisecond) {
			return conn
		}
	}
}

// Credentials asks the server for the credentials of an instance's instance profile.
func (a leader) Credentials(ctx context.Context, instance string) (*agentpb.RoleCredentials, error) {
	conn := a.awaitControl(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	return agentpb.NewControlClient(conn).Credentials(ctx, &agentpb.CredentialsRequest{HostId: a.cfg.HostID, InstanceId: instance})
}

// ConnectKeys asks the server for the SSH keys that were sent to an instance's guest.
func (a leader) ConnectKeys(ctx context.Context, instance string) (*agentpb.ConnectKeysReply, error) {
	conn := a.awaitControl(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	return agentpb.NewControlClient(conn).ConnectKeys(ctx, &agentpb.ConnectKeysRequest{HostId: a.cfg.HostID, InstanceId: instance})
}

// Visit opens a stream that forwards a guest's connection to the API. It sets the visitor's HostId.
func (a leader) Visit(ctx context.Context, who *agentpb.Visitor) (agentpb.Control_VisitClient, error) {
	client, err := a.bulkClient()
	if err != nil {
		return nil, err
	}
	stream, err := client.Visit(ctx)
	if err == nil {
		who.HostId = a.cfg.HostID
		err = stream.Send(&agentpb.Chunk{Visitor: who})
	}
	return stream, err
}

// Trust asks the server for the CA certificates that guests must trust when they call the API.
func (a leader) Trust(ctx context.Context) ([]byte, error) {
	conn := a.awaitControl(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	out, err := agentpb.NewControlClient(conn).Trust(ctx, &agentpb.TrustRequest{})
	return out.GetPem(), err
}
