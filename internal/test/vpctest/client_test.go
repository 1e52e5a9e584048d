package vpctest

import (
	"errors"
	"fmt"
	"net/netip"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel/netns"
)

// A cell is one question of the matrix.
type cell struct {
	from     *guest // nil is the outside
	to       *guest // nil is the outside
	src, dst netip.Addr
	service  service
}

func nameOf(g *guest) string {
	if g == nil {
		return "outside"
	}
	return g.name
}

func (c cell) String() string {
	return fmt.Sprintf("%s (%s) to %s (%s) %s/%d", nameOf(c.from), c.src, nameOf(c.to), c.dst, c.service.protocol, c.service.port)
}

// The outcomes of a question, besides the name of the server that answered.
const (
	silence = "silence"
	reset   = "a reset"
	echo    = "an echo reply"
)

// A client is the socket of a cell. Thousands wait at once, so they are plain descriptors under one poll.
type client struct {
	cell
	fd         int
	message    string // unique, so that a server's record of a datagram names the client
	connecting bool
	outcome    string
}

var clients atomic.Int64

// dial opens a socket for each cell. The caller closes them with hangUp.
func (s *site) dial(cells []cell) []*client {
	byGuest := map[*guest][]*client{}
	var all []*client
	for _, c := range cells {
		all = append(all, &client{cell: c, message: fmt.Sprint(clients.Add(1)), outcome: silence})
		byGuest[c.from] = append(byGuest[c.from], all[len(all)-1])
	}

	for g, list := range byGuest {
		require.NoError(s.t, netns.In(s.namespaceOf(g), func() error {
			for _, c := range list {
				if err := c.connect(); err != nil {
					return fmt.Errorf("%s: %w", c.cell, err)
				}
			}
			return nil
		}))
	}
	return all
}

func (c *client) connect() (err error) {
	family, kind, protocol := unix.AF_INET, unix.SOCK_DGRAM, 0
	if c.src.Is6() {
		family = unix.AF_INET6
	}
	switch {
	case c.service.protocol == "tcp":
		kind, c.connecting = unix.SOCK_STREAM, true
	case c.service == ping && c.src.Is4():
		protocol = unix.IPPROTO_ICMP
	case c.service == ping:
		protocol = unix.IPPROTO_ICMPV6
	}

	if c.fd, err = unix.Socket(family, kind|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, protocol); err != nil {
		return err
	}

	// A transparent socket can send from any address. Lingering would keep the guest's namespace alive.
	err = errors.Join(
		unix.SetsockoptInt(c.fd, unix.SOL_IP, unix.IP_TRANSPARENT, 1),
		unix.SetsockoptLinger(c.fd, unix.SOL_SOCKET, unix.SO_LINGER, &unix.Linger{Onoff: 1}),
		unix.Bind(c.fd, sockaddr(c.src, 0)))
	if err != nil {
		return err
	}

	if err := unix.Connect(c.fd, sockaddr(c.dst, c.service.port)); err != nil && err != unix.EINPROGRESS {
		return err
	}
	if !c.connecting {
		c.send()
	}
	return nil
}

func sockaddr(a netip.Addr, port int) unix.Sockaddr {
	if a.Is6() {
		return &unix.SockaddrInet6{Addr: a.As16(), Port: port}
	}
	return &unix.SockaddrInet4{Addr: a.As4(), Port: port}
}

// send asks the server for its name.
func (c *client) send() {
	message := []byte(c.message)
	if c.service == ping { // the kernel fills in the checksum and the ID
		message = []byte{8, 0, 0, 0, 0, 0, 0, 0}
		if c.src.Is6() {
			message[0] = 128
		}
	}

	c.outcome = silence
	if err := unix.Send(c.fd, message, unix.MSG_NOSIGNAL); err == unix.ECONNRESET || err == unix.EPIPE {
		c.outcome = reset
	}
}

// step handles an event of the socket, and reports whether the outcome is final.
func (c *client) step() (done bool) {
	buffer := make([]byte, 64)
	n, err := unix.Read(c.fd, buffer)

	switch {
	case err == unix.EAGAIN && c.connecting:
		c.connecting = false
		c.send()
		return false
	case err == unix.EAGAIN:
		return false
	case (err == unix.ECONNREFUSED || err == unix.ECONNRESET) && c.service.protocol == "tcp":
		c.outcome = reset
	case err != nil: // an ICMP error, such as that of a routing loop
	case c.service == ping:
		c.outcome = echo
	default:
		c.outcome = string(buffer[:n])
	}
	return true
}

// await collects outcomes until all clients have one, or until the time is up.
func await(all []*client, limit time.Duration) {
	var waiting []*client
	for _, c := range all {
		if c.outcome == silence {
			waiting = append(waiting, c)
		}
	}

	for end := time.Now().Add(limit); len(waiting) > 0 && time.Now().Before(end); {
		polled := make([]unix.PollFd, len(waiting))
		for n, c := range waiting {
			polled[n] = unix.PollFd{Fd: int32(c.fd), Events: unix.POLLIN}
			if c.connecting {
				polled[n].Events = unix.POLLOUT
			}
		}
		_, _ = unix.Poll(polled, 50) // an interrupted call reports no events

		var left []*client
		for n, c := range waiting {
			if polled[n].Revents == 0 || !c.step() {
				left = append(left, c)
			}
		}
		waiting = left
	}
}

func hangUp(all []*client) {
	for _, c := range all {
		unix.Close(c.fd)
	}
}

// arrived reports whether a client's datagram has reached any server.
func (s *site) arrived(c *client) bool {
	for _, v := range s.servers {
		if _, found := v.datagrams.Load(c.message); found {
			return true
		}
	}
	return false
}
