package adminapi

import (
	"net/netip"
	"slices"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// pathAddress resolves a DNS name as the source of a path would. Without ipv6, it prefers IPv4. It takes the lowest
// address of the answer.
func pathAddress(v store.Reader, source, name string, ipv6 bool) (netip.Addr, error) {
	var vpc *model.VPC
	if i := store.Instances.Get(v, source); i != nil {
		vpc = store.VPCs.Get(v, i.VPCID)
	} else if eni := store.Interfaces.Get(v, source); eni != nil {
		vpc = store.VPCs.Get(v, eni.VPC)
	}
	if vpc == nil || !vpc.DNSSupport {
		return netip.Addr{}, apierr.New("InvalidParameterValue", "cannot resolve %q, because the source is not in a VPC with DNS support", name)
	}
	qtypes := []uint16{dns.TypeA, dns.TypeAAAA}
	if ipv6 {
		qtypes = qtypes[1:]
	}
	for _, qtype := range qtypes {
		addresses, outside := nameserver.Addresses(v, vpc, name, qtype)
		if len(addresses) > 0 {
			return slices.MinFunc(addresses, netip.Addr.Compare), nil
		}
		if outside != "" {
			return netip.Addr{}, apierr.New("InvalidParameterValue",
				"%q is not the name of an instance, and no hosted zone of %s contains %s; use an IP address", name, vpc.ID, outside)
		}
	}
	return netip.Addr{}, apierr.New("InvalidParameterValue", "%q has no address in the hosted zones of %s", name, vpc.ID)
}
