package dispatch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// GuestListener is a net.Listener for guests' connections to the API. Each guest's host forwards the connection over
// gRPC.
type GuestListener struct {
	conns  chan net.Conn      // passes new connections from Visit to Accept
	closed context.Context    // done once the listener is closed
	close  context.CancelFunc // cancels closed
}

// NewGuestListener returns a listener without connections.
func NewGuestListener() *GuestListener {
	v := &GuestListener{conns: make(chan net.Conn)}
	v.closed, v.close = context.WithCancel(context.Background())
	return v
}

// Accept implements net.Listener.
func (v *GuestListener) Accept() (net.Conn, error) {
	select {
	case c := <-v.conns:
		return c, nil
	case <-v.closed.Done():
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (v *GuestListener) Close() error { v.close(); return nil }

// Addr implements net.Listener.
func (v *GuestListener) Addr() net.Addr { return guestAddress("guests") }

// guestAddress is a guest's address and port, in the form IP%VPC:PORT. It includes the VPC, because different VPCs may
// use the same addresses. If the guest connected through a VPC endpoint, the form is IP%VPC+ENDPOINT:PORT.
type guestAddress string

func (guestAddress) Network() string  { return "guest" }
func (a guestAddress) String() string { return string(a) }

// guestConn is one connection from a guest to the API.
type guestConn struct {
	net.Conn
	from guestAddress
}

// RemoteAddr implements net.Conn.
func (v guestConn) RemoteAddr() net.Addr { return v.from }

// errNoGuest refuses a host's request on behalf of a guest that the host does not run.
var errNoGuest = status.Error(codes.PermissionDenied, "no guest with that address is running on this host")

// Visit implements agentpb.ControlServer. It relays one connection from a guest to the API server.
func (s *Server) Visit(stream agentpb.Control_VisitServer) error {
	ctx := stream.Context()
	first, err := stream.Recv()
	if err != nil {
		return err
	}

	if s.GuestListener == nil {
		return status.Error(codes.Unimplemented, "this server does not accept connections from guests")
	}
	from, err := s.verifyGuest(ctx, first.Visitor)
	if err != nil {
		return err
	}

	ours, theirs := net.Pipe()
	defer ours.Close()
	select {
	case s.GuestListener.conns <- guestConn{theirs, from}:
	case <-s.GuestListener.closed.Done():
		return status.Error(codes.Unavailable, "this server is shutting down")
	case <-ctx.Done():
		return ctx.Err()
	}

	// Copy the guest's data to the API server. When the guest has finished sending (EOF), the pipe stays open, because
	// the guest still waits for the response.
	go func() {
		for {
			c, err := stream.Recv()
			if err == nil {
				_, err = ours.Write(c.Data)
			}
			if err != nil {
				if !errors.Is(err, io.EOF) {
					_ = ours.Close()
				}
				return
			}
		}
	}()
	defer context.AfterFunc(ctx, func() { _ = ours.Close() })()

	// Copy the API server's data to the guest.
	buf := make([]byte, 16<<10)
	for {
		n, err := ours.Read(buf)
		if n > 0 {
			if err := stream.Send(&agentpb.Chunk{Data: buf[:n]}); err != nil {
				return err
			}
		}
		if err != nil {
			return nil
		}
	}
}

// verifyGuest returns the address of a guest that connects to the API, after checking in the database that the calling
// host runs a guest with that address.
func (s *Server) verifyGuest(ctx context.Context, in *agentpb.Visitor) (guestAddress, error) {
	if err := s.authenticateHost(ctx, in.GetHostId()); err != nil {
		return "", err
	}
	at, err := netip.ParseAddrPort(in.GetAddress())
	if err != nil {
		return "", errNoGuest
	}

	v := s.DB.Stale()
	if in.GetEndpointNode() != "" {
		return endpointClient(v, in, at)
	}

	i := store.Instances.Get(v, in.GetInstanceId())
	if i == nil || !runsOn(lifecycle.Boot(v, i), in.GetHostId()) {
		return "", errNoGuest
	}
	for n := range store.InterfacesByInstance.All(v, i.ID) {
		for _, a := range n.GuestIPs() {
			if a == at.Addr() {
				return guestAddress(fmt.Sprintf("%s%%%s:%d", a, n.VPC, at.Port())), nil
			}
		}
	}
	return "", errNoGuest
}

// Trust implements agentpb.ControlServer. It returns the CA certificates that guests need to verify the API's
// certificate.
func (s *Server) Trust(context.Context, *agentpb.TrustRequest) (*agentpb.TrustReply, error) {
	if s.GuestListener == nil {
		return nil, status.Error(codes.Unimplemented, "this server does not accept connections from guests")
	}
	return &agentpb.TrustReply{Pem: s.Authorities()}, nil
}
