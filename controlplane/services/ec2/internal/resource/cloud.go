package resource

import (
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Cloud is the part of the operator's configuration that all EC2 actions use.
type Cloud struct {
	Regions []Region
	// Quotas replace the default values of quotas, by name.
	Quotas map[string]int
}

// Zone is an availability zone.
type Zone struct {
	Name string // eu-central-1a
	ID   string // euc1-az1
}

// Region is a region with its zones.
type Region struct {
	Name     string
	Endpoint string // host name, with the port if it is not the scheme's own
	Zones    []Zone
}

// Region returns the region with the given name, or nil if the cluster does not serve it.
func (cl *Cloud) Region(name string) *Region {
	for i := range cl.Regions {
		if cl.Regions[i].Name == name {
			return &cl.Regions[i]
		}
	}
	return nil
}

// ZoneName returns the name of the zone in the call's region that has the given name or id.
func (cl *Cloud) ZoneName(c *action.Call, name, id string) (string, error) {
	if region := cl.Region(c.Region); region != nil {
		for _, z := range region.Zones {
			if z.Name == name || (id != "" && z.ID == id) {
				return z.Name, nil
			}
		}
	}
	return "", apierr.New("InvalidParameterValue", "Invalid availability zone: [%s]", apierr.Clip(name+id))
}

// ZoneID returns a zone's id for a response, or nil if the zone is unknown. Unlike model.ZoneID it does not allocate,
// which matters for launches and for pages of instances.
func (cl *Cloud) ZoneID(region, name string) *string {
	zones := ptr.Val(cl.Region(region)).Zones
	if i := slices.IndexFunc(zones, func(z Zone) bool { return z.Name == name }); i >= 0 {
		return &zones[i].ID
	}
	return nil
}

// CheckOneZone returns an error if a request names its zone both by name and by id. EC2 refuses that even if they agree.
func CheckOneZone(name, id *string) error {
	if name != nil && id != nil {
		return apierr.New("InvalidParameterCombination", "Specify either an Availability Zone or an Availability Zone ID, not both.")
	}
	return nil
}

// RequireOneZone is like CheckOneZone, for a request that must name a zone.
func RequireOneZone(name, id *string) error {
	if name == nil && id == nil {
		return MissingParameter("AvailabilityZone")
	}
	return CheckOneZone(name, id)
}

// Limit returns the value of a quota for the caller.
func (cl *Cloud) Limit(c *action.Call, q quota.Quota) int {
	limits := quota.Limits{Cloud: cl.Quotas}
	return limits.Of(c, c.Account, c.Region, &q)
}

// CheckQuota returns the quota's error if have+more exceeds the caller's limit.
func (cl *Cloud) CheckQuota(c *action.Call, q quota.Quota, have, more int) error {
	if limit := cl.Limit(c, q); have+more > limit {
		return apierr.New(q.Error, "The maximum number of %s has been reached.", q.Noun)
	}
	return nil
}

// CheckRegionQuota returns the quota's error if the region has no room for one more resource of a type. Counting the
// account's resources in all regions is cheap, so it only counts those in the region if that count reaches the limit.
func CheckRegionQuota[P OwnedRow](c *action.Call, cl *Cloud, q quota.Quota, of *Type[P]) error {
	if err := cl.CheckQuota(c, q, of.byAccount.Count(c, c.Account), 1); err == nil || len(cl.Regions) < 2 {
		return err
	}
	return cl.CheckQuota(c, q, of.Count(c), 1)
}

// Count returns the number of rows that meet a condition. A nil condition counts all rows.
func Count[R any](rows iter.Seq[R], when func(R) bool) (n int) {
	for r := range rows {
		if when == nil || when(r) {
			n++
		}
	}
	return n
}
