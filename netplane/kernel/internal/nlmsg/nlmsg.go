// Package nlmsg has the parts of netlink that the library lacks and that several packages need.
package nlmsg

import (
	"encoding/binary"
	"errors"
	"iter"
	"os"
	"time"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"
)

// typeMask takes the flags off an attribute's type.
const typeMask = 0x3fff

// Retry repeats a dump that the kernel says was interrupted by a change.
func Retry[T any](dump func() (T, error)) (T, error) {
	for range 10 {
		if v, err := dump(); !errors.Is(err, netlink.ErrDumpInterrupted) {
			return v, err
		}
	}
	return dump()
}

// NetfilterSocket opens a netlink socket in the calling thread's namespace.
func NetfilterSocket(groups uint32) (*os.File, error) {
	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, unix.NETLINK_NETFILTER)
	if err != nil {
		return nil, err
	}
	f := os.NewFile(uintptr(fd), "netfilter")
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, 4<<20)
	if err := unix.Bind(fd, &unix.SockaddrNetlink{Family: unix.AF_NETLINK, Groups: groups}); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// EachMessage walks the messages of a datagram.
func EachMessage(b []byte, fn func(kind uint16, body []byte)) {
	for len(b) >= unix.NLMSG_HDRLEN {
		n := int(binary.NativeEndian.Uint32(b))
		if n < unix.NLMSG_HDRLEN || n > len(b) {
			return
		}
		fn(binary.NativeEndian.Uint16(b[4:]), b[unix.NLMSG_HDRLEN:n])
		b = b[min((n+3)&^3, len(b)):]
	}
}

// Attributes walks netlink attributes, with their types. It stops at one that is damaged.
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

// Find returns the value of the attribute at a path of nested types, or nil.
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

// Interrupt ends a read of the socket that is under way, and fails all later ones.
func Interrupt(socket *os.File) { _ = socket.SetReadDeadline(time.Unix(1, 0)) }

// PortFlag is one setting of a bridge's port.
type PortFlag struct {
	Attr int
	On   byte
}

// SetPortFlags sets all flags of a bridge's port in one message.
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
