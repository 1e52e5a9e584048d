// Package nlmsg has helpers for netlink, the socket protocol that configures Linux networking. They cover what the
// netlink library lacks and several packages need.
package nlmsg

import (
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"os"
	"time"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"
)

// typeMask removes the flag bits from an attribute's type.
const typeMask = 0x3fff

// Retry calls dump, which lists kernel objects, and repeats it if the kernel reports that a concurrent change
// interrupted the listing.
func Retry[T any](dump func() (T, error)) (T, error) {
	for range 10 {
		if v, err := dump(); !errors.Is(err, netlink.ErrDumpInterrupted) {
			return v, err
		}
	}
	return dump()
}

// NetfilterSocket opens a netlink socket to netfilter, the kernel's firewall and connection tracker, in the calling
// thread's network namespace. groups is a bit mask of the event groups to subscribe to.
func NetfilterSocket(groups uint32) (*os.File, error) {
	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, unix.NETLINK_NETFILTER)
	if err != nil {
		return nil, fmt.Errorf("open a netfilter socket: %w", err)
	}
	f := os.NewFile(uintptr(fd), "netfilter")

	// A large buffer loses fewer events in a burst. The socket also works without it.
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, 4<<20)
	if err := unix.Bind(fd, &unix.SockaddrNetlink{Family: unix.AF_NETLINK, Groups: groups}); err != nil {
		f.Close()
		return nil, fmt.Errorf("bind a netfilter socket: %w", err)
	}
	return f, nil
}

// EachMessage calls fn with the type and body of each netlink message in a datagram.
func EachMessage(b []byte, fn func(kind uint16, body []byte)) {
	for len(b) >= unix.NLMSG_HDRLEN {
		n := int(binary.NativeEndian.Uint32(b))
		if n < unix.NLMSG_HDRLEN || n > len(b) {
			return
		}
		fn(binary.NativeEndian.Uint16(b[4:]), b[unix.NLMSG_HDRLEN:n])
		b = b[min((n+3)&^3, len(b)):] // messages are padded to a multiple of 4 bytes
	}
}

// Attributes yields the type and value of each attribute in all. Attributes are the type-length-value fields of a
// netlink message. It stops at the first malformed attribute.
func Attributes(all []byte) iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		for b := all; len(b) >= unix.SizeofNlAttr; {
			n := int(binary.NativeEndian.Uint16(b))
			if n < unix.SizeofNlAttr || n > len(b) || !yield(int(binary.NativeEndian.Uint16(b[2:])&typeMask), b[unix.SizeofNlAttr:n]) {
				return
			}
			b = b[min((n+3)&^3, len(b)):]
		}
	}
}

// Find returns the value of a nested attribute in b, or nil. path has the attribute's type at each level, outermost
// first.
func Find(b []byte, path ...int) []byte {
	if len(path) == 0 {
		return b
	}
	for kind, value := range Attributes(b) {
		if kind == path[0] {
			return Find(value, path[1:]...)
		}
	}
	return nil
}

// Interrupt aborts a blocked read on the socket, and makes all later reads fail.
func Interrupt(socket *os.File) { _ = socket.SetReadDeadline(time.Unix(1, 0)) }

// PortFlag is one on/off setting of a bridge port, which is a network device attached to a virtual switch.
type PortFlag struct {
	Attr int  // the netlink attribute, one of IFLA_BRPORT_*
	On   byte // 1 for on, 0 for off
}

// SetPortFlags sets the given flags, in one message, on the bridge port whose device index is index.
func SetPortFlags(index int, flags []PortFlag) error {
	req := nl.NewNetlinkRequest(unix.RTM_SETLINK, unix.NLM_F_ACK)
	msg := nl.NewIfInfomsg(unix.AF_BRIDGE)
	msg.Index = int32(index)
	req.AddData(msg)
	info := nl.NewRtAttr(unix.IFLA_PROTINFO|unix.NLA_F_NESTED, nil)
	for _, f := range flags {
		info.AddRtAttr(f.Attr, []byte{f.On})
	}
	req.AddData(info)
	_, err := req.Execute(unix.NETLINK_ROUTE, 0)
	return err
}
