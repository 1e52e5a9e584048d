package autoscaling

import (
	"slices"
	"strings"
	"unicode"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// namesLocation reports whether a request names zones or subnets.
func namesLocation(in *settings) bool {
	return len(in.AvailabilityZones)+len(in.AvailabilityZoneIds) > 0 || ptr.Val(in.VPCZoneIdentifier) != ""
}

// splitSubnets returns the ids in a VPCZoneIdentifier.
func splitSubnets(identifier string) []string {
	return strings.FieldsFunc(identifier, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
}

// locationOf returns the subnets and zones that a request gives a group.
func locationOf(c *action.Call, in *settings) (subnets, zones []string, err error) {
	named, err := requestedZones(c, in)
	if err != nil {
		return nil, nil, err
	}
	for _, id := range splitSubnets(ptr.Val(in.VPCZoneIdentifier)) {
		s := store.Subnets.Get(c, id)
		if s == nil || !s.OwnedBy(c.Account, c.Region) {
			return nil, nil, invalid("The subnet ID '%s' does not exist", apierr.Clip(id))
		}
		if len(subnets) > 0 && store.Subnets.Get(c, subnets[0]).VPC != s.VPC {
			return nil, nil, invalid("All subnets must belong to the same VPC.")
		}
		if !slices.Contains(subnets, id) {
			subnets, zones = append(subnets, id), append(zones, s.Zone)
		}
	}
	if len(subnets) == 0 {
		return nil, sortedSet(named), nil
	}
	if len(named) > 0 && !slices.Equal(sortedSet(zones), sortedSet(named)) {
		return nil, nil, invalid("The availability zones of the specified subnets and the Auto Scaling group do not match")
	}
	return subnets, sortedSet(zones), nil
}

// requestedZones returns the names of the zones that a request lists by name or by id. A group can only use zones in
// which its account has a subnet, so the subnets translate the ids.
func requestedZones(c *action.Call, in *settings) (zones []string, err error) {
	if len(in.AvailabilityZoneIds) == 0 {
		return in.AvailabilityZones, nil
	}
	if len(in.AvailabilityZones) > 0 {
		return nil, invalid("Specify either AvailabilityZones or AvailabilityZoneIds, not both.")
	}
	names := map[string]string{}
	for s := range store.SubnetsByAccount.All(c, c.Account) {
		if s.Region == c.Region {
			names[model.ZoneID(s.Zone)] = s.Zone
		}
	}
	for _, id := range in.AvailabilityZoneIds {
		if names[id] == "" {
			return nil, invalid("The Availability Zone ID %s does not exist, or you have no subnet in that zone.", apierr.Clip(id))
		}
		zones = append(zones, names[id])
	}
	return zones, nil
}
