package dhcp

import (
	"fmt"
	"net/netip"
	"testing"

	"github.com/insomniacslk/dhcp/dhcpv4"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestIPv6OnlyLeases(t *testing.T) {
	for index, want := range []string{
		"169.254.64.9 mask ffff0000 routers [] dns [169.254.169.253] [fd00:ec2::253] ntp [169.254.169.123]",
		"169.254.64.9 mask ffffffff routers [] dns [169.254.169.253] [] ntp [169.254.169.123]",
	} {
		f := newGuests()
		f.vpc.Subnets, f.vpc.Ipv6OnlySubnets = nil, []*agentpb.Subnet{{Id: testSubnet, Cidr: "169.254.64.0/18"}}
		f.vpc.Dhcp = &agentpb.DHCPOptions{DomainNameServers: []string{"10.0.0.9", providedDNS}, NtpServers: []string{"10.0.0.9", "169.254.169.123"}}
		n := f.boots[macA].Interfaces[0]
		n.PrivateIp, n.DeviceIndex = "169.254.64.9", int32(index)
		s, segment := New(Config{Guests: f}), Segment{testVPC, testSubnet, "br0"}
		g, ok := s.lookup(segment, mustMAC(t, macA))
		g6, ok6 := s.lookup6(Segment6{Segment: segment, CIDR: netip.MustParsePrefix("2001:db8::/64")}, mustMAC(t, macA))
		if !ok || !ok6 {
			t.Fatal("the interface is unknown")
		}
		g6.loadOptions(f.vpc)
		r := answer(request(t, dhcpv4.MessageTypeDiscover), g)
		got := fmt.Sprintf("%v mask %v routers %v dns %v %v ntp %v", r.YourIPAddr, r.SubnetMask(), r.Router(), r.DNS(), g6.dns, r.NTPServers())
		if got != want {
			t.Errorf("interface %d gets %s, want %s", index, got, want)
		}
	}
}
