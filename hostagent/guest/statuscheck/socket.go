package statuscheck

import (
	"encoding/binary"
	"errors"
	"fmt"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
)

// bufferBytes is the size of a socket's receive buffer, enough for a few frames. If a guest sends more between two
// reads, the kernel drops the excess.
const bufferBytes = 8 << 10

// socket is a packet socket (AF_PACKET), which sends and receives raw Ethernet frames. It is bound to a tap device, the
// host's end of a guest's network interface. Frames sent on it go straight to the guest, and it receives the guest's
// frames before the bridge and the firewall do. It never blocks, so it is not registered with Go's poller.
type socket int

// openSocket opens a socket on a link (a network device) in a named network namespace. It receives the guest's replies
// in ARP and IPv6 neighbour discovery and, with withRequests, also the guest's requests.
func openSocket(namespace, link string, withRequests bool) (socket, error) {
	// With protocol 0, the socket receives nothing until it has its filter and is bound.
	fd := -1
	err := netns.In(namespace, func() (err error) {
		fd, err = unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
		return err
	})
	if err != nil {
		return -1, err
	}

	s := socket(fd)
	if err := s.bind(link, withRequests); err != nil {
		s.close()
		return -1, fmt.Errorf("open a packet socket on %s: %w", link, err)
	}
	return s, nil
}

// bind binds the socket to a link, with a packet filter that passes only the frames that openSocket describes.
func (s socket) bind(link string, withRequests bool) error {
	// Get the link's index with an ioctl. net.InterfaceByName would list all links of the namespace on every call.
	request, err := unix.NewIfreq(link)
	if err != nil {
		return err
	}
	if err := unix.IoctlIfreq(int(s), unix.SIOCGIFINDEX, request); err != nil {
		return fmt.Errorf("look up the link's index: %w", err)
	}

	instructions, err := socketFilter(withRequests)
	if err != nil {
		return err
	}
	var program []unix.SockFilter
	for _, i := range instructions {
		program = append(program, unix.SockFilter{Code: i.Op, Jt: i.Jt, Jf: i.Jf, K: i.K})
	}

	err = errors.Join(
		unix.SetsockoptSockFprog(int(s), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &unix.SockFprog{Len: uint16(len(program)), Filter: &program[0]}),
		unix.SetsockoptInt(int(s), unix.SOL_SOCKET, unix.SO_RCVBUF, bufferBytes),
		// Ignore frames that are sent to the guest. Otherwise the kernel would clone each of them, and other machines'
		// frames would be mistaken for the guest's.
		unix.SetsockoptInt(int(s), unix.SOL_PACKET, unix.PACKET_IGNORE_OUTGOING, 1),
	)
	if err != nil {
		return fmt.Errorf("set the socket's options: %w", err)
	}

	// On a link that is part of a bridge, only a socket that is bound to all protocols receives anything. The protocol
	// is in network byte order.
	all := binary.NativeEndian.Uint16([]byte{0, unix.ETH_P_ALL})
	return unix.Bind(int(s), &unix.SockaddrLinklayer{Protocol: all, Ifindex: int(request.Uint32())})
}

// send sends a frame to the guest, and fails if the link is down or was deleted. A full queue is no error, because it
// is the guest's fault: the guest does not read its frames.
func (s socket) send(frame []byte) error {
	_, err := unix.Write(int(s), frame)
	if errors.Is(err, unix.ENOBUFS) || errors.Is(err, unix.EAGAIN) {
		return nil
	}
	return err
}

// receive reads the next frame into buffer and returns it, or returns nil if no frame is waiting.
func (s socket) receive(buffer []byte) []byte {
	n, err := unix.Read(int(s), buffer)
	if err != nil {
		return nil
	}
	return buffer[:n]
}

func (s socket) close() { _ = unix.Close(int(s)) }

// checkLink fails if the link was deleted, or has left the namespace.
func (s socket) checkLink() error {
	address, err := unix.Getsockname(int(s))
	if err != nil {
		return err
	}
	if link, ok := address.(*unix.SockaddrLinklayer); !ok || link.Ifindex <= 0 {
		return unix.ENXIO
	}
	return nil
}
