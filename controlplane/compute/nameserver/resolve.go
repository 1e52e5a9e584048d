package nameserver

import (
	"net/netip"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/zone"
)

// Addresses resolves a name for a VPC, from the zones of ZonesOf and from the names of instances and load balancers. A VPC
// that has only an account sees that account's public zones. If the name, or the end of its CNAME chain, is outside the
// cloud, Addresses returns that name instead.
func Addresses(r store.Reader, v *model.VPC, name string, qtype uint16) (addresses []netip.Addr, outside string) {
	zones, m := ZonesOf(r, v), new(dns.Msg)
	outside = zone.Follow(dns.Question{Name: dns.CanonicalName(name), Qtype: qtype}, m, func(name string) (zone.Result, bool) {
		name = dns.CanonicalName(name)
		if addresses, exists := cloudAddresses(r, name); exists {
			for i, a := range addresses { // within its VPC, a public name leads to the private address
				addresses[i] = privateIn(r, v.ID, a)
			}
			return zone.Result{Answer: addressRecords(name, addresses, qtype)}, true
		}
		z, found := zone.Choose(zones, name, func(z *model.HostedZone) (string, bool) { return z.Name, z.Private })
		if !found {
			return zone.Result{}, false
		}
		hosted := Open(r, z)
		hosted.Region = v.Region
		hosted.Locate = func() *zone.Place { return GuestPlace(r, v.Region) }
		result := hosted.Lookup(name, qtype)
		return result, !result.Referral
	})
	for _, rr := range m.Answer {
		switch rr := rr.(type) {
		case *dns.A:
			addresses = append(addresses, netip.AddrFrom4([4]byte(rr.A.To4())))
		case *dns.AAAA:
			addresses = append(addresses, netip.AddrFrom16([16]byte(rr.AAAA)))
		}
	}
	return addresses, outside
}

// privateIn returns the private address behind a public address if that is in the VPC, and else the address itself.
func privateIn(r store.Reader, vpc string, public netip.Addr) netip.Addr {
	eni := store.InterfacesByPublic.First(r, public.String())
	if eni == nil || eni.VPC != vpc {
		return public
	}
	for _, secondary := range eni.Secondary {
		if secondary.Public == public {
			return secondary.IP
		}
	}
	return eni.PrivateIP
}
