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

// serverClient forwards to a server the requests of the services that this host offers its guests, such as instance
// metadata. It uses the connection of the agent's session, the long-lived gRPC stream to one server. It implements
// hostnet.Servers.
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

// Credentials asks the server for temporary API credentials for the IAM role that is attached to an instance.
func (a serverClient) Credentials(ctx context.Context, instance string) (*agentpb.RoleCredentials, error) {
	conn := a.awaitConn(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	return agentpb.NewControlClient(conn).Credentials(ctx, &agentpb.CredentialsRequest{HostId: a.cfg.HostID, InstanceId: instance})
}

// ConnectKeys asks the server for the short-lived SSH public keys that users have sent through the API (EC2 Instance
// Connect) to log in to an instance.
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

// CACertificates asks the server for the CA certificates that guests must trust when they call the API.
func (a serverClient) CACertificates(ctx context.Context) ([]byte, error) {
	conn := a.awaitConn(ctx)
	if conn == nil {
		return nil, errNoServer
	}
	out, err := agentpb.NewControlClient(conn).Trust(ctx, &agentpb.TrustRequest{})
	return out.GetPem(), err
}
