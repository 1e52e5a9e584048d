package route53

import (
	"net/netip"
	"strconv"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/zone"
)

// testAnswer looks a name up as the name servers do, in one zone. Unlike Route 53, it also accepts a private zone, and
// then answers as the resolver of the zone's first VPC does.
// It asks no other server, so it shows the target's name for an alias to a name outside the cloud.
func (a *API) testAnswer(c *action.Call, in *route53.TestDNSAnswerRequest) (*route53.TestDNSAnswerResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	name, err := parseName(*in.RecordName)
	if err != nil {
		return nil, invalid("%s", fatal(err, *in.RecordName))
	}
	if !model.NameWithin(name, z.Name) {
		return nil, invalid("The name %s is not in the zone %s", showName(name), showName(z.Name))
	}
	client, err := readClient(in)
	if err != nil {
		return nil, err
	}

	hosted := nameserver.Open(c, z)
	hosted.Region = a.regions[0]
	hosted.Locate = func() *zone.Place { return client.Locate(c) }
	if z.Private {
		if len(z.VPCs) > 0 {
			hosted.Region = z.VPCs[0].Region
		}
		hosted.Locate = func() *zone.Place { return nameserver.GuestPlace(c, hosted.Region) }
	}

	result := hosted.Lookup(name, dns.StringToType[*in.RecordType])
	return &route53.TestDNSAnswerResponse{
		Nameserver: &a.NameServers[0], RecordName: new(strings.TrimSuffix(showName(name), ".")), RecordType: in.RecordType,
		RecordData: kit.Map(result.Answer, dataOf), ResponseCode: new(dns.RcodeToString[result.Rcode]), Protocol: new("UDP"),
	}, nil
}

// readClient returns the resolver and the subnet that a test simulates. Without either, the location is unknown.
func readClient(in *route53.TestDNSAnswerRequest) (*nameserver.Client, error) {
	resolver, err := optionalAddress("ResolverIP", in.ResolverIP)
	if err != nil {
		return nil, err
	}
	address, err := optionalAddress("EDNS0ClientSubnetIP", in.EDNS0ClientSubnetIP)
	if err != nil {
		return nil, err
	}

	mask := ptr.Val(in.EDNS0ClientSubnetMask)
	if !address.IsValid() {
		if mask != "" {
			return nil, invalid("EDNS0ClientSubnetMask requires EDNS0ClientSubnetIP.")
		}
		return &nameserver.Client{Resolver: resolver}, nil
	}

	// These are Route 53's defaults.
	length := 24
	if address.Is6() {
		length = 64
	}
	if mask != "" {
		length, err = strconv.Atoi(mask)
	}
	if err != nil || length < 0 || length > address.BitLen() {
		return nil, invalid("EDNS0ClientSubnetMask must be a number from 0 to %d.", address.BitLen())
	}

	return &nameserver.Client{Resolver: resolver, Subnet: netip.PrefixFrom(address, length).Masked()}, nil
}

func optionalAddress(member string, text *string) (netip.Addr, error) {
	if ptr.Val(text) == "" {
		return netip.Addr{}, nil
	}

	address, err := netip.ParseAddr(*text)
	if err != nil {
		return netip.Addr{}, invalid("The %s %q is not an IP address.", member, apierr.Clip(*text))
	}
	return address, nil
}
