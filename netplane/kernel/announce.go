package kernel

import (
	"encoding/binary"
	"fmt"
	"net/netip"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// Announce tells the other machines in the network of the device named link that IPv4 addresses have moved to this
// host. For each address it broadcasts a gratuitous (unprompted) ARP request, which updates the MAC in their existing
// ARP cache entries but creates no entry.
func Announce(link string, addresses []netip.Addr) error {
	l, err := netlink.LinkByName(link)
	if err != nil {
		return fmt.Errorf("announce on %s: %w", link, err)
	}
	mac := l.Attrs().HardwareAddr
	if len(mac) != 6 {
		return nil // not an Ethernet link, so it does not use ARP
	}

	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return fmt.Errorf("announce on %s: %w", link, err)
	}
	defer unix.Close(fd)

	for _, a := range addresses {
		if err := unix.Sendto(fd, gratuitousARP(mac, a), 0, &unix.SockaddrLinklayer{Ifindex: l.Attrs().Index}); err != nil {
			return fmt.Errorf("announce %s on %s: %w", a, link, err)
		}
	}
	return nil
}

// gratuitousARP returns a broadcast frame with an ARP request whose sender and target are the same address.
func gratuitousARP(mac []byte, a netip.Addr) []byte {
	frame := []byte{0xff, 0xff, 0xff, 0xff, 0xff, 0xff}
	frame = append(frame, mac...)
	frame = binary.BigEndian.AppendUint16(frame, unix.ETH_P_ARP)
	// Hardware type Ethernet, protocol IPv4, their address lengths, operation "request".
	frame = append(frame, 0, 1, 8, 0, 6, 4, 0, 1)
	frame = append(append(frame, mac...), a.AsSlice()...)
	return append(append(frame, 0, 0, 0, 0, 0, 0), a.AsSlice()...)
}
