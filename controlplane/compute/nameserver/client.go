package nameserver

import (
	"cmp"
	"net/netip"
	"strconv"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/geolocation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/proto/zone"
)

// Client is the sender of one question to the listener.
type Client struct {
	// Resolver is the address from which the question has come.
	Resolver netip.Addr
	// Subnet is the network of the resolver's own client, if the resolver has sent it (EDNS Client Subnet, RFC 7871).
	Subnet netip.Prefix

	// scope is the length of the prefix of Subnet for which the answer is valid. It stays 0, which means all clients,
	// unless the answer has needed the location.
	scope int
}

// Locate returns where the client is, or nil.
func (c *Client) Locate(r store.Reader) *zone.Place {
	table, _ := geolocation.Table(r) // a table that cannot be decoded knows no place, and `mica doctor` reports it
	atResolver, _ := table.Lookup(c.Resolver.Unmap())

	// A resolver sends a subnet of length 0 if its client does not want to be located.
	if c.Subnet.Bits() <= 0 {
		return placeOf(atResolver)
	}

	var place geo.Place
	place, c.scope = table.Lookup(c.Subnet.Addr())

	// A private network that the operator has not listed is wherever its resolver is (RFC 7871, section 11.3). Public
	// networks beside it can have the same gap in the table, but get another answer, so the scope must exclude them.
	if !place.Known() && atResolver.Known() && isLocal(c.Subnet.Addr()) {
		c.scope = max(c.scope, c.Subnet.Bits())
		return placeOf(atResolver)
	}
	return placeOf(place)
}

var sharedAddresses = netip.MustParsePrefix("100.64.0.0/10")

// isLocal reports whether an address is unique only within one site or provider.
func isLocal(a netip.Addr) bool {
	return a.IsPrivate() || !a.IsGlobalUnicast() || sharedAddresses.Contains(a)
}

// clientSubnet returns a question's Client Subnet option, or nil. The option is not valid if it occurs twice, has a
// scope, or has address bits beyond its length.
func clientSubnet(opt *dns.OPT) (found *dns.EDNS0_SUBNET, subnet netip.Prefix, valid bool) {
	if opt == nil {
		return nil, netip.Prefix{}, true
	}

	for _, option := range opt.Option {
		if next, ok := option.(*dns.EDNS0_SUBNET); ok && found == nil {
			found = next
		} else if ok {
			return nil, netip.Prefix{}, false
		}
	}
	if found == nil {
		return nil, netip.Prefix{}, true
	}

	// The library gives both families 16 bytes. dig sends the family 0 with the length 0.
	const familyIPv6 = 2
	address, _ := netip.AddrFromSlice(found.Address)
	if found.Family != familyIPv6 {
		address = address.Unmap()
	}

	subnet = netip.PrefixFrom(address, int(found.SourceNetmask))
	if found.SourceScope != 0 || subnet != subnet.Masked() {
		return nil, netip.Prefix{}, false
	}
	return found, subnet, true
}

// GuestPlace returns where the guests of a region are, or nil. It does not assume that a region with the name of an AWS
// region is in that region's country, because most clouds keep the default name.
func GuestPlace(r store.Reader, region string) *zone.Place {
	return placeOf(geolocation.Region(r, region))
}

// setPlace returns the area of a geolocation set, or where the endpoint of a latency or geoproximity set is. It returns
// nil for other sets, and for an unknown region.
func setPlace(r store.Reader, row *model.RecordSet) *zone.Place {
	l := row.Location
	switch {
	case l.Country == model.AnyCountry:
		return nil
	case l.Region != "":
		return placeOf(cmp.Or(geolocation.Region(r, l.Region), geo.AWSRegion(l.Region)))
	case l.LocalZoneGroup != "":
		return placeOf(geolocation.Region(r, l.LocalZoneGroup))
	}

	// The API has checked the coordinates. Those of other sets are empty, and become zeros.
	latitude, _ := strconv.ParseFloat(l.Latitude, 64)
	longitude, _ := strconv.ParseFloat(l.Longitude, 64)
	return placeOf(geo.Place{
		Continent: l.Continent, Country: l.Country, Subdivision: l.Subdivision,
		Latitude: latitude, Longitude: longitude,
	})
}

func placeOf(p geo.Place) *zone.Place {
	if !p.Known() {
		return nil
	}

	return &zone.Place{
		Continent: p.Continent, Country: p.Country, Subdivision: p.Subdivision,
		Latitude: p.Latitude, Longitude: p.Longitude,
	}
}
