package hostnet

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// arpTimeout is how long a guest may take to answer an ARP request.
const arpTimeout = time.Second

// Answers reports whether a guest answers an ARP request for an interface's primary address.
// Security groups and the guest's IP firewall do not affect the result.
func (n *Network) Answers(ctx context.Context, i *agentpb.Interface) (answers bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, arpTimeout)
	defer cancel()
	err = n.kernel.InNamespace(i.VpcId, func() (err error) {
		answers, err = sendARP(ctx, plan.BridgeName(i.SubnetId), plan.TapName(n.cfg.Prefix, i.Id), i)
		return err
	})
	return answers, err
}

// sendARP sends one ARP request through a guest's tap device (the host's end of its network card), with the subnet
// router's addresses as the sender. It reports whether the guest replies before ctx ends.
func sendARP(ctx context.Context, bridge, tap string, i *agentpb.Interface) (bool, error) {
	guestMAC, errMAC := net.ParseMAC(i.Mac)
	guestIP, errIP := netip.ParseAddr(i.PrivateIp)
	routerMAC, routerIP, errRouter := routerAddresses(bridge)
	if err := errors.Join(errMAC, errIP, errRouter); err != nil {
		return false, err
	}

	socket, err := packetSocket(tap)
	if err != nil {
		return false, fmt.Errorf("open a packet socket on %s: %w", tap, err)
	}
	defer socket.Close()
	defer context.AfterFunc(ctx, func() { _ = socket.SetReadDeadline(time.Now()) })()

	// header follows the two MAC addresses of a frame. It holds the EtherType for ARP and the fixed start of an ARP
	// packet for IPv4 over Ethernet (RFC 826). The next byte tells a request from a reply.
	header := []byte{0x08, 0x06, 0, 1, 0x08, 0, 6, 4, 0}
	const request, reply, macs = 1, 2, 12
	frame := slices.Concat[[]byte](guestMAC, routerMAC, header, []byte{request},
		routerMAC, routerIP, make([]byte, len(guestMAC)), guestIP.AsSlice())
	if _, err := socket.Write(frame); err != nil {
		return false, fmt.Errorf("send an ARP request through %s: %w", tap, err)
	}

	want := slices.Concat[[]byte](header, []byte{reply}, guestMAC, guestIP.AsSlice())
	for frame = make([]byte, macs+len(want)); ; {
		switch size, err := socket.Read(frame); {
		case errors.Is(err, os.ErrDeadlineExceeded):
			return false, nil
		case err != nil:
			return false, fmt.Errorf("wait for an ARP reply on %s: %w", tap, err)
		case size == len(frame) && bytes.Equal(frame[macs:], want):
			return true, nil
		}
	}
}

// routerAddresses returns the MAC and IPv4 address of a subnet's router, which are those of the subnet's bridge.
func routerAddresses(bridge string) (net.HardwareAddr, net.IP, error) {
	link, err := net.InterfaceByName(bridge)
	if err != nil {
		return nil, nil, fmt.Errorf("bridge %s: %w", bridge, err)
	}
	addresses, err := link.Addrs()
	if err != nil {
		return nil, nil, fmt.Errorf("bridge %s: %w", bridge, err)
	}

	for _, a := range addresses {
		if subnet, ok := a.(*net.IPNet); ok && subnet.IP.To4() != nil {
			return link.HardwareAddr, subnet.IP.To4(), nil
		}
	}
	return nil, nil, fmt.Errorf("bridge %s has no IPv4 address", bridge)
}

// packetSocket opens a raw socket that receives all frames of a network device. A socket for only ARP would receive
// nothing from a device that is attached to a bridge, because the kernel hands frames to the bridge before it delivers
// them to sockets for one protocol.
func packetSocket(name string) (*os.File, error) {
	link, err := net.InterfaceByName(name)
	if err != nil {
		return nil, err
	}
	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	all := binary.NativeEndian.Uint16([]byte{0, unix.ETH_P_ALL}) // in network byte order
	if err := unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: all, Ifindex: link.Index}); err != nil {
		return nil, errors.Join(err, unix.Close(fd))
	}
	return os.NewFile(uintptr(fd), name), nil
}
