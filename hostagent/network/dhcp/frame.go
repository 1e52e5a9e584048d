package dhcp

import (
	"encoding/binary"
	"net"
	"net/netip"
)

// Header lengths in bytes.
const (
	etherHeaderLen = 14
	ipHeaderLen    = 20
	udpHeaderLen   = 8
)

// frame is a DHCP message on Ethernet.
type frame struct {
	srcMAC, dstMAC net.HardwareAddr // a reply's srcMAC is that of the subnet's bridge (virtual switch)
	src, dst       netip.Addr
	payload        []byte
}

// parseFrame parses an Ethernet frame that holds a UDP datagram for the DHCP server's port. It does not verify
// checksums, because guests often leave them to the network card (checksum offload), and a virtual card never fills
// them in for traffic within the host.
func parseFrame(b []byte) (frame, bool) {
	if len(b) < etherHeaderLen+ipHeaderLen+udpHeaderLen || binary.BigEndian.Uint16(b[12:]) != 0x0800 {
		return frame{}, false
	}

	f := frame{dstMAC: net.HardwareAddr(b[0:6:6]), srcMAC: net.HardwareAddr(b[6:12:12])}
	ip := b[etherHeaderLen:]
	head, total := int(ip[0]&15)*4, int(binary.BigEndian.Uint16(ip[2:]))
	fragment := binary.BigEndian.Uint16(ip[6:])&0x3fff != 0
	if ip[0]>>4 != 4 || head < ipHeaderLen || total < head+udpHeaderLen || total > len(ip) || ip[9] != 17 || fragment {
		return frame{}, false
	}

	f.src, f.dst = netip.AddrFrom4([4]byte(ip[12:16])), netip.AddrFrom4([4]byte(ip[16:20]))
	udp := ip[head:total]
	n := int(binary.BigEndian.Uint16(udp[4:]))
	if n < udpHeaderLen || n > len(udp) || binary.BigEndian.Uint16(udp[2:]) != serverPort {
		return frame{}, false
	}
	f.payload = udp[udpHeaderLen:n]
	return f, true
}

// bytes encodes the frame as a UDP datagram from the DHCP server's port to the client's port, including the checksums.
func (f frame) bytes() []byte {
	b := make([]byte, etherHeaderLen+ipHeaderLen+udpHeaderLen+len(f.payload))
	copy(b[0:6], f.dstMAC)
	copy(b[6:12], f.srcMAC)
	binary.BigEndian.PutUint16(b[12:], 0x0800)

	ip := b[etherHeaderLen:]
	ip[0] = 0x45 // IPv4, with a header of five 32-bit words
	ip[1] = 0x10 // type of service "low delay", as other DHCP servers send
	binary.BigEndian.PutUint16(ip[2:], uint16(len(ip)))
	ip[8], ip[9] = 64, 17 // the TTL, and the protocol number of UDP
	src, dst := f.src.As4(), f.dst.As4()
	copy(ip[12:16], src[:])
	copy(ip[16:20], dst[:])
	binary.BigEndian.PutUint16(ip[10:], ^checksum(0, ip[:ipHeaderLen]))

	udp := ip[ipHeaderLen:]
	binary.BigEndian.PutUint16(udp[0:], serverPort)
	binary.BigEndian.PutUint16(udp[2:], clientPort)
	binary.BigEndian.PutUint16(udp[4:], uint16(len(udp)))
	copy(udp[udpHeaderLen:], f.payload)

	// The UDP checksum also covers a pseudo-header with the addresses, the protocol and the length.
	pseudo := checksum(checksum(0, ip[12:20]), []byte{0, 17, udp[4], udp[5]})
	check := ^checksum(pseudo, udp)
	if check == 0 {
		check = 0xffff // zero would mean "no checksum"
	}
	binary.BigEndian.PutUint16(udp[6:], check)
	return b
}

// checksum adds b to the partial sum from, with the one's complement addition of the Internet checksum (RFC 1071).
func checksum(from uint16, b []byte) uint16 {
	s := uint32(from)
	for ; len(b) >= 2; b = b[2:] {
		s += uint32(binary.BigEndian.Uint16(b))
	}
	if len(b) == 1 {
		s += uint32(b[0]) << 8
	}
	for s > 0xffff {
		s = s>>16 + s&0xffff
	}
	return uint16(s)
}
