package plan

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"testing"

	"golang.org/x/net/bpf"

	"github.com/micacloud/mica/internal/test/require"
)

// udpFrame is an Ethernet frame with an empty datagram.
func udpFrame(from, to string, tos byte) []byte {
	source, destination := netip.MustParseAddrPort(from), netip.MustParseAddrPort(to)
	header := []byte{0x08, 0x00, 0x45, tos, 0, 28, 0, 0, 0, 0, 64, 17, 0, 0}
	if source.Addr().Is6() {
		header = []byte{0x86, 0xdd, 0x60, 0, 0, 0, 0, 8, 17, 64}
	}
	frame := slices.Concat(make([]byte, 12), header, source.Addr().AsSlice(), destination.Addr().AsSlice())
	frame = binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16(frame, source.Port()), destination.Port())
	return append(frame, 0, 8, 0, 0)
}

func TestMirrorFilter(t *testing.T) {
	all4, all6 := netip.MustParsePrefix("0.0.0.0/0"), netip.MustParsePrefix("::/0")
	everything := []MirrorRule{{Egress: true, Accept: true, Source: all4, Destination: all4}, {Egress: true, Accept: true, Source: all6, Destination: all6}}
	except := MirrorRule{
		Egress: true, Protocol: ProtocolUDP, Source: all6, Destination: netip.MustParsePrefix("2001:db8:0:80::/57"), DestinationPorts: &[2]uint16{80, 81},
	}
	m := Mirror{Resolver: netip.MustParseAddr("10.0.0.2"), Copies: []MirrorCopy{
		{MirrorSession: MirrorSession{Target: netip.MustParseAddr("10.0.0.9"), Rules: append([]MirrorRule{except}, everything...)}},
		{MirrorSession: MirrorSession{DNS: true, Rules: everything}},
	}}
	const guest4, guest6 = "10.0.0.5:5000", "[2001:db8::5]:5000"
	for _, c := range []struct {
		reason string
		frame  []byte
		want   []int // the sessions that copy it
	}{
		{"the first matching session copies a packet", udpFrame(guest4, "10.0.0.6:80", 0), []int{0}},
		{"a rejected packet goes on to the next session", udpFrame(guest6, "[2001:db8:0:ff::1]:81", 0), []int{1}},
		{"another port is not rejected", udpFrame(guest6, "[2001:db8:0:ff::1]:82", 0), []int{0}},
		{"another network is not rejected", udpFrame(guest6, "[2001:db8:0:7f::1]:81", 0), []int{0}},
		{"the resolver needs amazon-dns", udpFrame(guest4, "10.0.0.2:53", 0), []int{1}},
		{"also over IPv6", udpFrame(guest6, "[fd00:ec2::253]:53", 0), []int{1}},
		{"metadata contains credentials", udpFrame(guest4, "169.254.169.254:80", 0), nil},
		{"also over IPv6", udpFrame(guest6, "[fd00:ec2::254]:80", 0), nil},
		{"a copy is not copied again", udpFrame(guest4, "10.0.0.9:4789", MirrorTOS), nil},
		{"an imitation of a copy hides nothing", udpFrame(guest4, "198.51.100.1:4789", MirrorTOS), []int{0}},
	} {
		var got []int
		for session := range m.Copies {
			vm, err := bpf.NewVM(m.Filter(session, true))
			require.NoError(t, err)
			if n, err := vm.Run(c.frame); err != nil {
				t.Fatal(err)
			} else if n != 0 {
				got = append(got, session)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the sessions %v copy the packet, want %v", c.reason, got, c.want)
		}
	}
}
