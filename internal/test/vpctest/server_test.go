package vpctest

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/netip"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel/netns"
)

// server answers every message on the open ports of one namespace with its name.
type server struct {
	name      string
	addresses []netip.Addr
	ctx       context.Context
	cancel    func()
	running   sync.WaitGroup
	// datagrams has the content of each datagram that arrived, whether or not the answer got back.
	datagrams   sync.Map
	connections sync.Map // the open ones, as keys
}

// serve starts a server. UDP needs a socket for each address, so that an answer comes from the address that was asked.
func (s *site) serve(namespace, name string, addresses ...netip.Addr) *server {
	v := &server{name: name, addresses: addresses}
	v.ctx, v.cancel = context.WithCancel(context.Background())
	s.t.Cleanup(v.close)

	// Keep-alive segments would repair a connection's tracking behind the test's back.
	config := net.ListenConfig{Control: freeBind, KeepAlive: -1}
	config.SetMultipathTCP(false)

	require.NoError(s.t, netns.In(namespace, func() error {
		for _, port := range []int{ssh.port, web.port} {
			for _, network := range []string{"tcp4", "tcp6"} {
				listener, err := config.Listen(v.ctx, network, fmt.Sprint(":", port))
				if err != nil {
					return err
				}
				v.start(listener, func() { v.accept(listener) })
			}
		}

		for _, a := range addresses {
			socket, err := config.ListenPacket(v.ctx, "udp", netip.AddrPortFrom(a, uint16(dns.port)).String())
			if err != nil {
				return err
			}
			v.start(socket, func() { v.receive(socket) })
		}
		return nil
	}))
	return v
}

// freeBind lets a socket bind to an address that the guest does not have yet.
func freeBind(_, _ string, raw syscall.RawConn) (err error) {
	controlErr := raw.Control(func(fd uintptr) { err = unix.SetsockoptInt(int(fd), unix.SOL_IP, unix.IP_FREEBIND, 1) })
	if controlErr != nil {
		return controlErr
	}
	return err
}

// start runs a function that returns when its socket is closed.
func (v *server) start(socket io.Closer, run func()) {
	v.running.Go(func() {
		defer socket.Close()
		defer context.AfterFunc(v.ctx, func() { socket.Close() })()
		run()
	})
}

func (v *server) close() {
	v.cancel()
	v.running.Wait()
}

func (v *server) accept(listener net.Listener) {
	for {
		connection, err := listener.Accept()
		if err != nil {
			return
		}

		// A socket that is closed by a reset does not keep its namespace alive.
		_ = connection.(*net.TCPConn).SetLinger(0)
		v.start(connection, func() { v.answer(connection) })
	}
}

// greet sends the server's name on all open connections, without being asked.
func (v *server) greet() {
	for connection := range v.connections.Range {
		_, _ = connection.(net.Conn).Write([]byte(v.name)) // the client notices a missing greeting
	}
}

func (v *server) answer(connection net.Conn) {
	v.connections.Store(connection, true)
	defer v.connections.Delete(connection)

	buffer := make([]byte, 64)
	for {
		if _, err := connection.Read(buffer); err != nil {
			return
		}
		_, _ = connection.Write([]byte(v.name)) // the client notices a missing answer
	}
}

func (v *server) receive(socket net.PacketConn) {
	buffer := make([]byte, 64)
	for {
		n, from, err := socket.ReadFrom(buffer)
		if err != nil {
			return
		}
		v.datagrams.Store(string(buffer[:n]), true)
		_, _ = socket.WriteTo([]byte(v.name), from)
	}
}

// settle returns when every server has read the datagrams that were waiting for it. It sends a datagram to each socket,
// from within the namespace, and waits for the answer.
func (s *site) settle() {
	var cells []cell
	for g, v := range s.servers {
		for _, a := range v.addresses {
			if g == nil || a == g.pod || reach.Owns(s.interfaceOf(g), a) {
				cells = append(cells, cell{from: g, to: g, src: a, dst: a, service: dns})
			}
		}
	}

	all := s.dial(cells)
	defer hangUp(all)
	await(all, patience)
}
