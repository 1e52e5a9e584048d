package agent

import (
	"context"
	"sync"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/hostagent/network/logspool"
	"github.com/micacloud/mica/proto/agentpb"
)

// bulkLink is a second gRPC connection to the server with which the agent has its control session. It carries guests'
// API connections, logs and images, so that the session's heartbeats never wait behind that data.
type bulkLink struct {
	dial func() (*grpc.ClientConn, error)

	mu     sync.Mutex
	conn   *grpc.ClientConn // nil until it is needed
	closed bool             // the session has ended, so conn must not be opened again
}

func (b *bulkLink) close() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closed = true
	if b.conn != nil {
		_ = b.conn.Close()
	}
}

// bulkClient returns a client that uses the current session's bulkLink, and connects if necessary.
func (a *Agent) bulkClient() (_ agentpb.ControlClient, err error) {
	b := a.bulk.Load()
	if b == nil {
		return nil, errNoServer
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed {
		return nil, errNoServer
	}

	if b.conn == nil {
		if b.conn, err = b.dial(); err != nil {
			return nil, err
		}
	}
	if b.conn.GetState() == connectivity.TransientFailure {
		b.conn.ResetConnectBackoff() // retry now: the control session is still open, so the server is up
	}
	return agentpb.NewControlClient(b.conn), nil
}

// putLog sends a batch of buffered log lines to the server. began is when the batch was started, in Unix nanoseconds,
// and identifies the batch.
func (a *Agent) putLog(ctx context.Context, to logspool.Destination, began int64, lines []byte) error {
	client, err := a.bulkClient()
	if err != nil {
		return err
	}

	_, err = client.PutLog(ctx, &agentpb.LogBatch{
		HostId: a.cfg.HostID, Source: to.Source, Token: to.Token, Address: to.Address, BeganUnixNano: began, Lines: lines,
	})
	if status.Code(err) == codes.NotFound { // the log was deleted, so the lines are dropped
		return nil
	}
	return err
}
