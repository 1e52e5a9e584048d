package vpc

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The sizes of VPCs' blocks and subnets (Amazon VPC user guide, "VPC CIDR blocks").
const (
	largestBlock  = 16
	smallestBlock = 28
)

// parseBlock parses an IPv4 CIDR block. Like EC2, it accepts a block whose host bits are set.
func parseBlock(parameter, s string) (netip.Prefix, error) {
	p, err := netip.ParsePrefix(s)
	if err != nil || !p.Addr().Is4() {
		return netip.Prefix{}, apierr.New("InvalidParameterValue", "Value (%s) for parameter %s is invalid. This is not a valid CIDR block.", apierr.Clip(s), parameter)
	}
	return p.Masked(), nil
}

// sized reports whether a block has a size that VPCs and subnets may have.
func sized(p netip.Prefix) bool { return p.Bits() >= largestBlock && p.Bits() <= smallestBlock }

func prefixes(all ...string) []netip.Prefix { return kit.Map(all, netip.MustParsePrefix) }

var (
	// noVPC are the ranges that a VPC cannot use, because they have a special meaning on every host.
	noVPC = prefixes("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/4", "240.0.0.0/4")
	// families are the private address ranges. A VPC's blocks are all in the same range, or in none (Amazon VPC user
	// guide, "CIDR block association restrictions").
	families = prefixes("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")
	// neverAdded are the ranges that cannot contain a VPC's secondary CIDR block.
	neverAdded     = prefixes("198.19.0.0/16")
	defaultNetwork = netip.MustParsePrefix("172.31.0.0/16")
	lowTens        = netip.MustParsePrefix("10.0.0.0/15")
	lowestTens     = netip.MustParsePrefix("10.0.0.0/16")
)

func overlapsAny(all []netip.Prefix, p netip.Prefix) bool {
	return slices.ContainsFunc(all, p.Overlaps)
}

// parseVPCBlock reads the first block of a VPC.
func parseVPCBlock(s string) (netip.Prefix, error) {
	p, err := parseBlock("cidrBlock", s)
	if err != nil {
		return p, err
	}
	if !sized(p) || overlapsAny(noVPC, p) {
		return p, apierr.New("InvalidVpc.Range", "The CIDR '%s' is invalid.", p)
	}
	return p, nil
}

// family returns the index of the private range that contains a block, or -1.
func family(p netip.Prefix) int { return slices.IndexFunc(families, p.Overlaps) }

// checkAddedBlock rejects a block that cannot be combined with a VPC's existing blocks.
func checkAddedBlock(have []netip.Prefix, p netip.Prefix) error {
	restricted := func() error {
		return apierr.New("InvalidVpc.Range", "The CIDR '%s' is restricted. Use a CIDR from the same private address range as the current VPC CIDR, or use a publicly-routable CIDR.", p)
	}
	is := family(p)
	switch {
	case !sized(p) || overlapsAny(noVPC, p):
		return apierr.New("InvalidVpc.Range", "The CIDR '%s' is invalid.", p)
	case overlapsAny(neverAdded, p):
		return restricted()
	case overlapsAny(have, p):
		return apierr.New("InvalidVpc.Range", "The CIDR '%s' overlaps with a CIDR of the VPC.", p)
	case p.Overlaps(defaultNetwork) && is == family(have[0]):
		return restricted()
	case is >= 0 && is != family(have[0]):
		return restricted()
	case p.Overlaps(lowestTens) && overlapsAny(have, lowTens):
		return restricted()
	}
	return nil
}

// checkBlockRoutes rejects a block that conflicts with the VPC's routes or peering connections.
func checkBlockRoutes(c *action.Call, v *model.VPC, p netip.Prefix) error {
	for t := range store.RouteTablesByVPC.All(c, v.ID) {
		for _, r := range t.Routes {
			// A smaller block than the route's is fine: the local route is more specific.
			if r.Target != localTarget && r.Destination.IsValid() && p.Contains(r.Destination.Addr()) && p.Bits() <= r.Destination.Bits() {
				return apierr.New("InvalidVpc.Range", "The CIDR '%s' is the same as or larger than the destination %s of a route in %s.", p, r.Destination, t.ID)
			}
		}
	}
	if g := store.VPNGatewaysByVPC.First(c, v.ID); g != nil {
		if err := checkGatewayRoutes(c, g.ID, v.ID, []netip.Prefix{p}); err != nil {
			return err
		}
	}
	for x := range store.PeeringsByVPC.All(c, v.ID) {
		other := store.VPCs.Get(c, x.Other(v.ID).VPC)
		if x.State == model.PeeringActive && other != nil && overlapsAny(other.CIDRs(), p) {
			return apierr.New("InvalidVpc.Range", "The CIDR '%s' overlaps with a CIDR of the peer VPC of %s.", p, x.ID)
		}
	}
	return nil
}
