package dispatch

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// AgentVersions returns the versions of the connected agents, by host ID.
func (s *Server) AgentVersions() map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := map[string]string{}
	for host, ses := range s.sessions {
		out[host] = ses.agentVersion
	}
	return out
}

// Connected reports whether a host has a session with this server.
func (s *Server) Connected(host string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sessions[host] != nil
}

// Command sends a one-time request to a host, and waits for the reply. A command is not stored for later delivery, so
// it fails with ErrNoHost if the host is not connected.
func (s *Server) Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error) {
	s.mu.Lock()
	ses := s.sessions[host]
	s.mu.Unlock()
	if ses == nil {
		return nil, fmt.Errorf("%s: %w", host, ErrNoHost)
	}

	reply := make(chan *agentpb.Reply, 1)
	ses.mu.Lock()
	ses.lastCommandID++
	c.Id = ses.lastCommandID
	ses.pendingReplies[c.Id] = reply
	ses.mu.Unlock()
	defer func() {
		ses.mu.Lock()
		delete(ses.pendingReplies, c.Id)
		ses.mu.Unlock()
	}()

	select {
	case ses.outbox <- &agentpb.ToAgent{Kind: &agentpb.ToAgent_Command{Command: c}}:
	case <-ses.done:
		return nil, fmt.Errorf("%s: %w", host, ErrNoHost)
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	select {
	case r := <-reply:
		if r.Error != "" {
			return nil, &agentpb.Error{Code: r.Code, Message: r.Error}
		}
		return r, nil
	case <-ses.done:
		return nil, fmt.Errorf("%s: %w", host, ErrNoHost)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// deliverReply passes a host's reply to the call of Command that waits for it.
func (s *session) deliverReply(r *agentpb.Reply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if ch := s.pendingReplies[r.Id]; ch != nil {
		delete(s.pendingReplies, r.Id)
		ch <- r
	}
}

// Console returns a guest's serial console output and its timestamp. It returns the last saved output or, if latest is
// set, the current output.
func (s *Server) Console(ctx context.Context, host, instance string, latest bool) ([]byte, time.Time, error) {
	r, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_ConsoleOutput{ConsoleOutput: &agentpb.ConsoleOutput{InstanceId: instance, Latest: latest}}})
	if err != nil {
		return nil, time.Time{}, err
	}
	return r.Data, time.Unix(0, r.AtUnixNano).UTC(), nil
}

// Variables returns a guest's UEFI variables, which are firmware settings such as the boot order, in EC2's format.
func (s *Server) Variables(ctx context.Context, host, instance string) ([]byte, error) {
	r, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_ReadVariables{ReadVariables: &agentpb.ReadVariables{InstanceId: instance}}})
	if err != nil {
		return nil, err
	}
	return r.Data, nil
}

// Screenshot returns a JPEG of a guest's screen.
func (s *Server) Screenshot(ctx context.Context, host, instance string) ([]byte, error) {
	r, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_Screenshot{Screenshot: &agentpb.Screenshot{InstanceId: instance}}})
	return r.GetData(), err
}

// Explain returns a host's details about an instance as JSON: libvirt's XML definition of the guest, its network
// devices and firewall rules, and the commands that show them.
func (s *Server) Explain(ctx context.Context, host, instance string) ([]byte, error) {
	r, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_Explain{Explain: &agentpb.ExplainBoot{InstanceId: instance}}})
	if err != nil {
		return nil, err
	}
	return r.Data, nil
}

// Probe has a host send one test packet as if it came from a guest's network interface, and returns what the host's
// kernel did with the packet.
func (s *Server) Probe(ctx context.Context, host string, p *agentpb.Probe) (*agentpb.ProbeResult, error) {
	r, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_Probe{Probe: p}})
	if err != nil {
		return nil, err
	}
	out := new(agentpb.ProbeResult)
	if err := proto.Unmarshal(r.Data, out); err != nil {
		return nil, fmt.Errorf("%s: cannot decode the host's response: %w", host, err)
	}
	return out, nil
}

// BeginWatch has a host start watching for the test packet that Probe will send. After BeginWatch returns, the host
// cannot miss that packet.
func (s *Server) BeginWatch(ctx context.Context, host string, w *agentpb.Watch) error {
	_, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_Watch{Watch: w}})
	return err
}

// EndWatch ends the watch that BeginWatch started, and returns what happened to the test packet on that host.
func (s *Server) EndWatch(ctx context.Context, host string, w *agentpb.EndWatch) (*agentpb.WatchResult, error) {
	r, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_EndWatch{EndWatch: w}})
	if err != nil {
		return nil, err
	}
	out := new(agentpb.WatchResult)
	if err := proto.Unmarshal(r.Data, out); err != nil {
		return nil, fmt.Errorf("%s: cannot decode the host's response: %w", host, err)
	}
	return out, nil
}

// Tunnel is a byte stream to a guest's console or screen, or a connection into a VPC. Read returns data from the guest,
// and Write sends data to the guest.
type Tunnel struct {
	stream agentpb.Control_TunnelServer
	unread []byte        // received data that Read has not returned yet
	done   chan struct{} // closed by Close
	once   sync.Once     // closes done only once
}

// OpenConsole returns a connection to a guest's serial port.
func (s *Server) OpenConsole(ctx context.Context, host, instance string) (io.ReadWriteCloser, error) {
	return s.requestTunnel(ctx, host, func(tunnel string) *agentpb.Command {
		return &agentpb.Command{Kind: &agentpb.Command_OpenConsole{OpenConsole: &agentpb.OpenConsole{InstanceId: instance, Tunnel: tunnel}}}
	})
}

// OpenScreen returns a connection to a guest's screen.
func (s *Server) OpenScreen(ctx context.Context, host, instance string) (io.ReadWriteCloser, error) {
	return s.requestTunnel(ctx, host, func(tunnel string) *agentpb.Command {
		return &agentpb.Command{Kind: &agentpb.Command_OpenScreen{OpenScreen: &agentpb.OpenScreen{InstanceId: instance, Tunnel: tunnel}}}
	})
}

// OpenTunnel returns a connection to an address in a VPC. The host connects from eni, the ID of the network interface
// of an EC2 Instance Connect Endpoint, which is a proxy for reaching instances that have no public address.
func (s *Server) OpenTunnel(ctx context.Context, host, eni string, to netip.AddrPort) (io.ReadWriteCloser, error) {
	return s.requestTunnel(ctx, host, func(tunnel string) *agentpb.Command {
		return &agentpb.Command{Kind: &agentpb.Command_OpenTunnel{OpenTunnel: &agentpb.OpenTunnel{Tunnel: tunnel, InterfaceId: eni, Address: to.Addr().String(), Port: int32(to.Port())}}}
	})
}

// OpenGuestStream starts a script in a guest, and returns a connection that the script reads and writes as its file
// descriptor 3.
func (s *Server) OpenGuestStream(ctx context.Context, host string, script *agentpb.GuestExec) (io.ReadWriteCloser, error) {
	return s.requestTunnel(ctx, host, func(tunnel string) *agentpb.Command {
		return &agentpb.Command{Kind: &agentpb.Command_OpenGuestStream{OpenGuestStream: &agentpb.OpenGuestStream{Exec: script, Tunnel: tunnel}}}
	})
}

// requestTunnel asks a host to open a tunnel to this server, and waits for it. The host makes the connection, so it
// needs no open port. newCommand builds the request, given the random name that identifies the tunnel.
func (s *Server) requestTunnel(ctx context.Context, host string, newCommand func(tunnel string) *agentpb.Command) (io.ReadWriteCloser, error) {
	name, ch := rand.Text(), make(chan *Tunnel, 1)
	s.mu.Lock()
	if s.tunnels == nil {
		s.mu.Unlock()
		return nil, fmt.Errorf("%s: %w", host, ErrNoHost)
	}
	s.tunnels[name] = ch
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		delete(s.tunnels, name)
		s.mu.Unlock()
	}()

	if _, err := s.Command(ctx, host, newCommand(name)); err != nil {
		return nil, err
	}
	select {
	case t := <-ch:
		return t, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Tunnel implements agentpb.ControlServer. It accepts a tunnel that this server has requested from a host, and blocks
// until the tunnel is closed.
func (s *Server) Tunnel(stream agentpb.Control_TunnelServer) error {
	first, err := stream.Recv()
	if err != nil {
		return err
	}

	s.mu.Lock()
	ch := s.tunnels[first.Tunnel] // the random name is the credential: only one host knows it
	delete(s.tunnels, first.Tunnel)
	s.mu.Unlock()
	if ch == nil {
		return status.Error(codes.NotFound, "this tunnel was not requested")
	}

	t := &Tunnel{stream: stream, done: make(chan struct{})}
	ch <- t
	select {
	case <-t.done:
	case <-stream.Context().Done():
	}
	return nil
}

// Read implements io.Reader.
func (t *Tunnel) Read(p []byte) (int, error) {
	for len(t.unread) == 0 {
		c, err := t.stream.Recv()
		if err != nil {
			return 0, err
		}
		if c.Error != "" {
			return 0, errors.New(c.Error)
		}
		if c.End {
			return 0, io.EOF
		}
		t.unread = c.Data
	}

	n := copy(p, t.unread)
	t.unread = t.unread[n:]
	return n, nil
}

// Write implements io.Writer.
func (t *Tunnel) Write(p []byte) (int, error) {
	if err := t.stream.Send(&agentpb.Chunk{Data: p}); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Close ends the tunnel.
func (t *Tunnel) Close() error {
	t.once.Do(func() { close(t.done) })
	return nil
}
