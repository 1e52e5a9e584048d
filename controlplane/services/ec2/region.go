package ec2

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerRegions(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeRegions"}, a.describeRegions)
	wire.Handle(r, wire.Spec{Name: "DescribeAvailabilityZones"}, a.describeAvailabilityZones)
	wire.Handle(r, wire.Spec{Name: "DescribeAccountAttributes"}, a.describeAccountAttributes)
}

// notOptIn is the opt-in status of all regions and zones.
const notOptIn = "opt-in-not-required"

var regionFilters = wire.FilterTable[Region]{
	Fields: map[string]func(Region) []string{
		"endpoint":      func(r Region) []string { return resource.StringValue(r.Endpoint) },
		"opt-in-status": resource.ConstantValue[Region](notOptIn),
		"region-name":   func(r Region) []string { return resource.StringValue(r.Name) },
	},
}

func (a *API) describeRegions(_ *action.Call, in *gen.DescribeRegionsRequest) (*gen.DescribeRegionsResult, error) {
	match, err := regionFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	for _, name := range in.RegionNames {
		if a.cloud.Region(name) == nil {
			return nil, apierr.New("InvalidParameterValue", "Invalid region ( %s ) provided.", apierr.Clip(name))
		}
	}
	out := &gen.DescribeRegionsResult{Regions: []*gen.Region{}}
	for _, r := range a.deps.Regions {
		if match(r) && (len(in.RegionNames) == 0 || slices.Contains(in.RegionNames, r.Name)) {
			out.Regions = append(out.Regions, &gen.Region{RegionName: &r.Name, Endpoint: ptr.NonZero(r.Endpoint), OptInStatus: new(notOptIn)})
		}
	}
	return out, nil
}

// zoneRow is a zone with its region.
type zoneRow struct {
	Zone
	region string
}

var zoneFilters = wire.FilterTable[zoneRow]{
	Fields: map[string]func(zoneRow) []string{
		"group-long-name":      resource.NoValue[zoneRow],
		"group-name":           func(z zoneRow) []string { return resource.StringValue(z.region) },
		"message":              resource.NoValue[zoneRow],
		"network-border-group": func(z zoneRow) []string { return resource.StringValue(z.region) },
		"opt-in-status":        resource.ConstantValue[zoneRow](notOptIn),
		"parent-zone-id":       resource.NoValue[zoneRow],
		"parent-zone-name":     resource.NoValue[zoneRow],
		"parentZoneId":         resource.NoValue[zoneRow],
		"parentZoneName":       resource.NoValue[zoneRow],
		"region-name":          func(z zoneRow) []string { return resource.StringValue(z.region) },
		"state":                resource.ConstantValue[zoneRow]("available"),
		"zone-id":              func(z zoneRow) []string { return resource.StringValue(z.ID) },
		"zone-name":            func(z zoneRow) []string { return resource.StringValue(z.Name) },
		"zone-type":            resource.ConstantValue[zoneRow]("availability-zone"),
	},
}

func (a *API) describeAvailabilityZones(c *action.Call, in *gen.DescribeAvailabilityZonesRequest) (*gen.DescribeAvailabilityZonesResult, error) {
	match, err := zoneFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	zones := ptr.Val(a.cloud.Region(c.Region)).Zones
	if err := unknownZones(in.ZoneNames, zones, func(z Zone) string { return z.Name }); err != nil {
		return nil, err
	}
	if err := unknownZones(in.ZoneIds, zones, func(z Zone) string { return z.ID }); err != nil {
		return nil, err
	}
	out := &gen.DescribeAvailabilityZonesResult{AvailabilityZones: []*gen.AvailabilityZone{}}
	for _, z := range zones {
		named := len(in.ZoneNames)+len(in.ZoneIds) == 0 || slices.Contains(in.ZoneNames, z.Name) || slices.Contains(in.ZoneIds, z.ID)
		if named && match(zoneRow{z, c.Region}) {
			out.AvailabilityZones = append(out.AvailabilityZones, toZone(z, c.Region))
		}
	}
	return out, nil
}

func unknownZones(wanted []string, zones []Zone, name func(Zone) string) error {
	var unknown []string
	for _, w := range wanted {
		if !slices.ContainsFunc(zones, func(z Zone) bool { return name(z) == w }) {
			unknown = append(unknown, apierr.Clip(w))
		}
	}
	if unknown == nil {
		return nil
	}
	return apierr.New("InvalidParameterValue", "Invalid availability zone: [%s]", strings.Join(unknown, ", "))
}

func toZone(z Zone, region string) *gen.AvailabilityZone {
	return &gen.AvailabilityZone{
		ZoneName:           &z.Name,
		ZoneId:             &z.ID,
		ZoneType:           new("availability-zone"),
		RegionName:         &region,
		GroupName:          &region,
		NetworkBorderGroup: &region,
		OptInStatus:        new(notOptIn),
		State:              new("available"),
		Messages:           []*gen.AvailabilityZoneMessage{},
	}
}
