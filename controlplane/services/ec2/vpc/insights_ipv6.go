package vpc

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// parsePathAddress reads an address of a network insights path. Unlike in EC2, it can be an IPv6 address.
func parsePathAddress(s *string) (netip.Addr, error) {
	if s == nil {
		return netip.Addr{}, nil
	}
	a, err := netip.ParseAddr(*s)
	if err != nil || a.Is4In6() || a.Zone() != "" {
		return netip.Addr{}, apierr.New("InvalidParameterValue", "Value (%s) is invalid. It is not an IPv4 or IPv6 address.", apierr.Clip(*s))
	}
	return a, nil
}

// pathFamilies reports which address families a path names.
func pathFamilies(p *model.InsightsPath) (ipv4, ipv6 bool) {
	for _, a := range []netip.Addr{p.AtSource.Source, p.AtSource.Destination, p.AtDestination.Source, p.AtDestination.Destination} {
		ipv4, ipv6 = ipv4 || a.Is4(), ipv6 || a.Is6()
	}
	return ipv4, ipv6
}

func checkPathFamily(c *action.Call, p *model.InsightsPath) error {
	switch ipv4, ipv6 := pathFamilies(p); {
	case ipv4 && ipv6:
		return apierr.New("InvalidParameterCombination", "The addresses of a path must be all IPv4 or all IPv6.")
	case ipv6 && !c.Knows(schema.IPv6):
		return store.ErrUpgrading
	}
	return nil
}

// hostRoute returns the text of the range that has only one address, or nothing for the zero Addr.
func hostRoute(a netip.Addr) []string {
	if !a.IsValid() {
		return nil
	}
	return []string{netip.PrefixFrom(a, a.BitLen()).String()}
}
