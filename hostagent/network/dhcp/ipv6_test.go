package dhcp

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/insomniacslk/dhcp/dhcpv6"
	"github.com/insomniacslk/dhcp/iana"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

const first6, second6, foreign6 = "2001:db8:0:1::5", "2001:db8:0:1::6", "2001:db8:0:1::99"

var (
	segment6  = Segment6{Segment{testVPC, testSubnet, "br0"}, netip.MustParsePrefix("2001:db8:0:1::/64"), addr("fe80::1")}
	routerMAC = net.HardwareAddr{2, 0, 0, 0, 0, 1}
	ourID     = dhcpv6.OptServerID(&dhcpv6.DUIDLL{HWType: iana.HWTypeEthernet, LinkLayerAddr: routerMAC})
	otherID   = dhcpv6.OptServerID(&dhcpv6.DUIDLL{HWType: iana.HWTypeEthernet, LinkLayerAddr: net.HardwareAddr{2, 0, 0, 0, 0, 2}})
	clientID  = dhcpv6.OptClientID(&dhcpv6.DUIDUUID{UUID: [16]byte{1}})
	rapid6    = &dhcpv6.OptionGeneric{OptionCode: dhcpv6.OptionRapidCommit}
)

// assign6 replaces the IPv6 addresses of guest A.
func (f *fakeGuests) assign6(addresses ...string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	b := proto.CloneOf(f.boots[macA])
	b.Interfaces[0].Ipv6Addresses = addresses
	f.boots[macA] = b
}

func (f *fakeGuests) all(string) []*agentpb.Boot {
	f.mu.Lock()
	defer f.mu.Unlock()
	return []*agentpb.Boot{f.boots[macA], f.boots[macB]}
}

func newLink6(addresses ...string) router6 {
	g := newGuests()
	g.assign6(addresses...)
	return router6{New(Config{Guests: g, Boots: g.all, MTU: 1450}), segment6, routerMAC}
}

func association(id byte, addresses ...string) dhcpv6.Option {
	ia := &dhcpv6.OptIANA{IaId: [4]byte{id}}
	for _, a := range addresses {
		ia.Options.Add(&dhcpv6.OptIAAddress{IPv6Addr: net.ParseIP(a)})
	}
	return ia
}

func message6(kind dhcpv6.MessageType, options ...dhcpv6.Option) []byte {
	return (&dhcpv6.Message{MessageType: kind, TransactionID: [3]byte{1, 2, 3}, Options: dhcpv6.MessageOptions{Options: options}}).ToBytes()
}

func requestFrame6(t testing.TB, mac string, payload []byte) []byte {
	udp := replyDatagram6(payload)
	binary.BigEndian.PutUint32(udp, clientPort6<<16|serverPort6)
	return frame6{srcMAC: mustMAC(t, mac), src: addr("fe80::5"), dst: addr("ff02::1:2"), protocol: unix.IPPROTO_UDP, hops: 1, body: udp}.bytes()
}

func solicitation(t testing.TB, mac string, hops byte, options ...byte) []byte {
	body := append([]byte{routerSolicitation, 0, 0, 0, 0, 0, 0, 0}, options...)
	return frame6{srcMAC: mustMAC(t, mac), src: addr("fe80::5"), dst: addr("ff02::2"), protocol: unix.IPPROTO_ICMPV6, hops: hops, body: body}.bytes()
}

// summary6 returns the type, the statuses and the addresses with their lifetimes of a DHCPv6 answer.
func summary6(t testing.TB, f frame6, kind string) string {
	if kind == "" {
		return ""
	}
	m, err := dhcpv6.MessageFromBytes(f.body[udpHeaderLen:])
	require.NoError(t, err)
	out := []string{m.MessageType.String()}
	note := func(s *dhcpv6.OptStatusCode) {
		if s != nil {
			out = append(out, s.StatusCode.String())
		}
	}
	note(m.Options.Status())
	if m.GetOneOption(dhcpv6.OptionRapidCommit) != nil {
		out = append(out, "rapid")
	}
	for _, ia := range m.Options.IANA() {
		note(ia.Options.Status())
		for _, a := range ia.Options.Addresses() {
			out = append(out, fmt.Sprintf("%s=%vh", a.IPv6Addr, a.ValidLifetime.Hours()))
		}
	}
	for _, ia := range m.Options.IAPD() {
		note(ia.Options.Status())
	}
	return strings.Join(out, " ")
}

const both6 = first6 + "=168h " + second6 + "=168h"

var exchanges6 = []struct {
	name    string
	request []byte
	want    string
}{
	{"solicit", message6(dhcpv6.MessageTypeSolicit, clientID, association(1, foreign6)), "ADVERTISE " + both6},
	{"rapid commit", message6(dhcpv6.MessageTypeSolicit, clientID, rapid6, association(1)), "REPLY rapid " + both6},
	{"request", message6(dhcpv6.MessageTypeRequest, clientID, ourID, association(1, first6)), "REPLY " + both6},
	{"renew", message6(dhcpv6.MessageTypeRenew, clientID, ourID, association(1, first6, foreign6)), "REPLY " + both6 + " " + foreign6 + "=0h"},
	{"rebind", message6(dhcpv6.MessageTypeRebind, clientID, association(1, foreign6)), "REPLY " + both6 + " " + foreign6 + "=0h"},
	{"confirm", message6(dhcpv6.MessageTypeConfirm, clientID, association(1, first6)), "REPLY Success"},
	{"confirm another guest's lease", message6(dhcpv6.MessageTypeConfirm, clientID, association(1, foreign6)), "REPLY NotOnLink"},
	{"confirm nothing", message6(dhcpv6.MessageTypeConfirm, clientID, association(1)), ""},
	{"release", message6(dhcpv6.MessageTypeRelease, clientID, ourID, association(1, first6)), "REPLY Success"},
	{"information", message6(dhcpv6.MessageTypeInformationRequest), "REPLY"},
	{"further associations", message6(dhcpv6.MessageTypeSolicit, clientID, association(1), association(2), &dhcpv6.OptIAPD{}),
		"ADVERTISE " + both6 + " NoAddrsAvail NoPrefixAvail"},
	{"too many associations", message6(dhcpv6.MessageTypeSolicit, append(slices.Repeat([]dhcpv6.Option{association(1)}, 5), clientID)...), ""},
	{"to another server", message6(dhcpv6.MessageTypeRequest, clientID, otherID, association(1)), ""},
	{"a request to no server", message6(dhcpv6.MessageTypeRequest, clientID, association(1)), ""},
	{"without a client", message6(dhcpv6.MessageTypeSolicit, association(1)), ""},
	{"a server's message", message6(dhcpv6.MessageTypeReply, clientID, ourID, association(1)), ""},
	{"relayed", message6(dhcpv6.MessageTypeRelayForward, clientID), ""},
}

func TestDHCPv6Answers(t *testing.T) {
	check := func(name string, l router6, mac string, request []byte, want string) {
		t.Helper()
		f, kind := l.respond(requestFrame6(t, mac, request))
		if got := summary6(t, f, kind); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	for _, c := range exchanges6 {
		check(c.name, newLink6(first6, second6), macA, c.request, c.want)
	}
	solicit := message6(dhcpv6.MessageTypeSolicit, clientID, rapid6, association(1))
	check("no address", newLink6(), macA, solicit, "ADVERTISE NoAddrsAvail")
	check("another subnet's MAC", newLink6(first6), macB, solicit, "")
	check("an unknown MAC", newLink6(first6), "02:00:00:00:00:77", solicit, "")
	check("the last address was taken away", newLink6(), macA,
		message6(dhcpv6.MessageTypeRenew, clientID, ourID, association(1, first6)), "REPLY NoAddrsAvail "+first6+"=0h")

	var many []string
	for n := range 60 {
		many = append(many, fmt.Sprintf("2001:db8:0:1::1:%x", n))
	}
	l := newLink6(many...)
	if f, _ := l.respond(requestFrame6(t, macA, solicit)); ip6HeaderLen+len(f.body) > l.cfg.MTU || ip6HeaderLen+len(f.body) < l.cfg.MTU-28 {
		t.Errorf("the answer for 60 addresses has %d bytes, with an MTU of %d", ip6HeaderLen+len(f.body), l.cfg.MTU)
	}
}

func TestDHCPv6Options(t *testing.T) {
	for _, c := range []struct {
		servers []string
		want    string
	}{
		{[]string{"AmazonProvidedDNS"}, "[]"},
		{[]string{"2001:db8::53", "fd00:ec2::253"}, "[2001:db8::53 fd00:ec2::253]"},
		{[]string{"172.31.0.53", "AmazonProvidedDNS"}, "[]"},
		{nil, "[]"},
	} {
		var g guest6
		g.loadOptions(&agentpb.VPC{DnsSupport: true, Dhcp: &agentpb.DHCPOptions{
			DomainNameServers: c.servers, DomainName: "a.example. $(x) b..c d", NtpServers: []string{"172.31.0.9", "fd00:ec2::123"},
		}})
		if got, want := fmt.Sprint(g.dns, g.search, g.ntp), c.want+" [a.example d] [fd00:ec2::123]"; got != want {
			t.Errorf("%v: got %s, want %s", c.servers, got, want)
		}
	}
}

func TestRouterSolicitations(t *testing.T) {
	for name, c := range map[string]struct {
		frame    []byte
		answered bool
	}{
		"plain":                 {solicitation(t, macA, 255), true},
		"with its MAC":          {solicitation(t, macA, 255, 1, 1, 2, 0, 0, 0, 0, 5), true},
		"routed":                {solicitation(t, macA, 254), false},
		"an option of length 0": {solicitation(t, macA, 255, 1, 0, 2, 0, 0, 0, 0, 5), false},
		"a truncated option":    {solicitation(t, macA, 255, 1, 2, 2, 0, 0, 0, 0, 5), false},
		"another subnet's MAC":  {solicitation(t, macB, 255), false},
	} {
		if _, kind := newLink6(first6).respond(c.frame); (kind == kindAdvertisement) != c.answered {
			t.Errorf("%s: answered with %q", name, kind)
		}
	}
}

func TestUnsolicitedAdvertisements(t *testing.T) {
	l, start := newLink6(), time.Unix(1e9, 0)
	var s schedule
	var at []int
	for second := range 1400 {
		if second == 700 {
			l.cfg.Guests.(*fakeGuests).assign6(first6)
		}
		if second == 1390 { // as when tunnels become encrypted
			l.cfg.MaxMTU = func() int { return 1390 }
		}
		for range s.due(l.guests(), start.Add(time.Duration(second)*time.Second)) {
			at = append(at, second)
		}
	}
	if want := []int{0, 4, 20, 620, 700, 704, 720, 1320, 1390, 1394}; !slices.Equal(at, want) {
		t.Errorf("advertised at seconds %v, want %v", at, want)
	}
}

// checkAnswer6 feeds a frame to a new server. Any answer must pass the socket's filter, go only to its sender, fit the
// MTU and lease only the interface's own address.
func checkAnswer6(t *testing.T, b []byte) {
	l := newLink6(first6)
	f, kind := l.respond(b)
	if kind == "" {
		return
	}
	vm, err := bpf.NewVM(filter6)
	require.NoError(t, err)
	if n, err := vm.Run(b); n == 0 {
		t.Errorf("the filter drops a frame that gets an answer: %v", err)
	}
	if f.dstMAC.String() != macA || net.HardwareAddr(b[6:12]).String() != macA || len(f.bytes()) > etherHeaderLen+l.cfg.MTU {
		t.Errorf("an answer of %d bytes went to %s", len(f.bytes()), f.dstMAC)
	}
	if kind == kindAdvertisement {
		return
	}
	for word := range strings.FieldsSeq(summary6(t, f, kind)) {
		if a, lifetime, ok := strings.Cut(word, "="); ok && lifetime != "0h" && a != first6 {
			t.Errorf("%s was leased", word)
		}
	}
}

func FuzzDHCPv6(f *testing.F) {
	for _, c := range exchanges6 {
		f.Add(c.request)
		f.Add(c.request[:len(c.request)-1])
	}
	f.Fuzz(func(t *testing.T, payload []byte) {
		checkAnswer6(t, requestFrame6(t, macA, payload[:min(len(payload), 2000)]))
	})
}

func FuzzRouterSolicitation(f *testing.F) {
	for _, b := range [][]byte{
		solicitation(f, macA, 255), solicitation(f, macA, 255, 1, 1, 2, 0, 0, 0, 0, 5), solicitation(f, macA, 255, 1, 0),
		solicitation(f, macA, 255, 1), requestFrame6(f, macA, exchanges6[0].request),
	} {
		f.Add(b)
		f.Add(b[:len(b)-5])
	}
	f.Fuzz(checkAnswer6)
}

// RFC 4191, section 2.2: a router whose lifetime is zero must send the medium preference.
func TestRouterPreference(t *testing.T) {
	const preferenceBits = 0x18
	for _, c := range []struct {
		primary, routed bool
		want            byte
	}{{true, true, 0}, {false, true, preferenceLow}, {false, false, 0}} {
		g := guest6{primary: c.primary, getsDefaultRoute: c.routed, subnet: netip.MustParsePrefix("2001:db8::/64")}
		if got := advertisement(g, routerMAC)[5] & preferenceBits; got != c.want {
			t.Errorf("%+v: the preference is %#x", c, got)
		}
	}
}
