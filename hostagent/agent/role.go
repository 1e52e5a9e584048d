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

// serverClient implements hostnet.Servers. It forwards the requests of guests' services, such as instance metadata, to
// the server of the agent's session.
type serverClient struct{ *Agent }

// firstSessionWait is the period after the agent's start in which a guest's request waits for a session. After that
// period, a request without a session fails at once, so that the metadata service can answer from its cache.
const firstSessionWait = 5 * time.Second

// awaitConn returns the session's connection, or nil. It waits briefly after a restart, because guests can reach the
// agent before it has a session.
func (a serverClient) awaitConn(ctx context.Context) *grpc.ClientConn {
	for {
		conn := a.controlConn.Load()
		if conn != nil || time.Since(a.created) > firstSessionWait || !backoff.Sleep(ctx, 20*time.Millisecond) {
			return conn
		}
	}
}

// Credentials asks the server for the credentials of an instance's instance profile.
func (a serverClient) Credentials(ctx context.Context, instance string) (*agentpb.RoleCredentials, error) {
	conn := a.awaitConn(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	return agentpb.NewControlClient(conn).Credentials(ctx, &agentpb.CredentialsRequest{HostId: a.cfg.HostID, InstanceId: instance})
}

// ConnectKeys asks the server for the SSH keys that users have sent to an instance with EC2 Instance Connect.
func (a serverClient) ConnectKeys(ctx context.Context, instance string) (*agentpb.ConnectKeysReply, error) {
	conn := a.awaitConn(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	return agentpb.NewControlClient(conn).ConnectKeys(ctx, &agentpb.ConnectKeysRequest{HostId: a.cfg.HostID, InstanceId: instance})
}

// Visit opens a stream that forwards a guest's connection to the cloud's API. who identifies the guest, and Visit sets
// its HostId.
func (a serverClient) Visit(ctx context.Context, who *agentpb.Visitor) (agentpb.Control_VisitClient, error) {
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
func (a serverClient) Trust(ctx context.Context) ([]byte, error) {
	conn := a.awaitConn(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	out, err := agentpb.NewControlClient(conn).Trust(ctx, &agentpb.TrustRequest{})
	return out.GetPem(), err
}
