package kernel

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
)

// A floating address is an IPv4 address that moves between machines. It is added as a /32, so the machine never picks
// it as the source of its own connections. It has a short lifetime, so the kernel removes it when nobody renews it.

// maxFloatingLifetime is the longest lifetime of a floating address, in seconds. It distinguishes floating addresses
// from the host's other addresses, which are permanent or have much longer DHCP leases.
const maxFloatingLifetime = 30

// FloatingLink returns the Ethernet device whose network contains an address.
func FloatingLink(ip netip.Addr) (string, error) {
	links, err := HostLinks()
	if err != nil {
		return "", err
	}

	for _, l := range links {
		for _, a := range l.Addresses {
			if !l.Ethernet || !l.Carrier || a.IsSingleIP() || !a.Contains(ip) {
				continue
			}
			if ip == a.Masked().Addr() || !a.Contains(ip.Next()) {
				return "", fmt.Errorf("%s is the first or last address of the network %s", ip, a.Masked())
			}
			return l.Name, nil
		}
	}
	return "", fmt.Errorf("no connected Ethernet interface of this machine is in the network of %s", ip)
}

// HasFixedAddress reports whether ip is one of this machine's addresses, other than a floating address.
func HasFixedAddress(ip netip.Addr) (bool, error) {
	all, err := nlmsg.Retry(func() ([]netlink.Addr, error) { return netlink.AddrList(nil, netlink.FAMILY_V4) })
	for _, a := range all {
		if p := prefixOf(a.IPNet); p.Addr() == ip && (!p.IsSingleIP() || a.Flags&unix.IFA_F_PERMANENT != 0 || a.ValidLft > maxFloatingLifetime) {
			return true, nil
		}
	}
	return false, err
}

// RenewFloating adds a floating address to a device, or restarts its lifetime.
func RenewFloating(link string, ip netip.Addr, lifetime time.Duration) error {
	l, err := netlink.LinkByName(link)
	if err == nil {
		a := floatingAddr(ip)
		a.ValidLft = min(int(lifetime.Seconds()), maxFloatingLifetime)
		a.PreferedLft = a.ValidLft
		err = netlink.AddrReplace(l, a)
	}
	if err != nil {
		return fmt.Errorf("add %s to %s: %w", ip, link, err)
	}
	return nil
}

// RemoveFloating removes a floating address from a device, unless it has already expired.
func RemoveFloating(link string, ip netip.Addr) error {
	l, err := netlink.LinkByName(link)
	if err == nil {
		err = netlink.AddrDel(l, floatingAddr(ip))
	}
	if err != nil && !errors.Is(err, unix.EADDRNOTAVAIL) {
		return fmt.Errorf("remove %s from %s: %w", ip, link, err)
	}
	return nil
}

func floatingAddr(ip netip.Addr) *netlink.Addr {
	return &netlink.Addr{IPNet: &net.IPNet{IP: ip.AsSlice(), Mask: net.CIDRMask(32, 32)}}
}

const (
	arpProbes     = 3                      // how many requests ProbeARP sends
	arpProbePause = 150 * time.Millisecond // how long it waits for an answer to each
	// The offsets of the sender's addresses in an ARP frame.
	arpSenderMAC, arpSenderIP = 22, 28
)

// ProbeARP checks whether another machine uses ip in the network of the device named link. It returns that machine's
// MAC address, or nil if none answers.
func ProbeARP(ctx context.Context, link string, ip netip.Addr) (net.HardwareAddr, error) {
	l, err := net.InterfaceByName(link)
	if err != nil {
		return nil, err
	}
	socket, err := arpSocket(l.Index)
	if err != nil {
		return nil, fmt.Errorf("open an ARP socket on %s: %w", link, err)
	}
	defer socket.Close()

	// Clear the sender's IP address, so that the request changes no other machine's ARP cache (RFC 5227).
	probe := gratuitousARP(l.HardwareAddr, ip)
	clear(probe[arpSenderIP:][:4])

	frame := make([]byte, len(probe))
	for range arpProbes {
		_, err := socket.Write(probe)
		err = errors.Join(err, ctx.Err(), socket.SetReadDeadline(time.Now().Add(arpProbePause)))
		for err == nil {
			var size int
			size, err = socket.Read(frame)
			mac := frame[arpSenderMAC:][:6]
			if size == len(frame) && bytes.Equal(frame[arpSenderIP:][:4], ip.AsSlice()) && !bytes.Equal(mac, l.HardwareAddr) {
				return mac, nil
			}
		}
		if !errors.Is(err, os.ErrDeadlineExceeded) {
			return nil, fmt.Errorf("probe %s on %s: %w", ip, link, err)
		}
	}
	return nil, nil
}

// arpSocket opens a raw socket that sends and receives ARP frames on the device with the given index.
func arpSocket(link int) (*os.File, error) {
	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	// The protocol number must be in network byte order.
	arp := binary.NativeEndian.Uint16(binary.BigEndian.AppendUint16(nil, unix.ETH_P_ARP))
	if err := unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: arp, Ifindex: link}); err != nil {
		return nil, errors.Join(err, unix.Close(fd))
	}
	return os.NewFile(uintptr(fd), "arp"), nil
}
