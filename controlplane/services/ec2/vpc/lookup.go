package vpc

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// noDefaultVPC is what requests get that name no network where there is no default one.
func noDefaultVPC() error {
	return apierr.New("VPCIdNotSpecified", "No default VPC for this user. Specify a VPC or a subnet.")
}

// FindDefaultVPC returns an account's default VPC in a region, or nil.
func FindDefaultVPC(r store.Reader, account, region string) *model.VPC {
	for v := range store.VPCsByAccount.All(r, account) {
		if v.Default && v.Region == region {
			return v
		}
	}
	return nil
}

// defaultVPC returns the caller's default VPC.
func defaultVPC(c *action.Call) (*model.VPC, error) {
	if v := FindDefaultVPC(c, c.Account, c.Region); v != nil {
		return v, nil
	}
	return nil, noDefaultVPC()
}

// DefaultSubnet returns the caller's default subnet in a zone. If zone is empty, it uses the first zone that has a
// default subnet.
func DefaultSubnet(c *action.Call, zone string) (*model.Subnet, error) {
	vpc, err := defaultVPC(c)
	if err != nil {
		return nil, err
	}
	var found []*model.Subnet
	for s := range store.SubnetsByVPC.All(c, vpc.ID) {
		if s.Default && (zone == "" || s.Zone == zone) {
			found = append(found, s)
		}
	}
	if len(found) == 0 {
		if zone == "" {
			return nil, apierr.New("MissingInput", "No subnets found for the default VPC '%s'. Please specify a subnet.", vpc.ID)
		}
		return nil, apierr.New("MissingInput", "No default subnet for availability zone: '%s'.", apierr.Clip(zone))
	}
	return slices.MinFunc(found, func(x, y *model.Subnet) int { return cmp.Compare(x.Zone, y.Zone) }), nil
}

// instanceRow is an instance with its current state.
type instanceRow struct {
	*model.Instance
	state model.State
}

func newInstanceRow(r store.Reader, i *model.Instance) *instanceRow {
	return &instanceRow{Instance: i, state: model.StateOf(i, lifecycle.Boot(r, i))}
}

func getInstance(c *action.Call, id *string) (*instanceRow, error) {
	i, err := resource.Instances.Require(c, ptr.Val(id))
	if err != nil {
		return nil, err
	}
	return newInstanceRow(c, i), nil
}

// countTrue returns how many of the conditions hold.
func countTrue(conditions ...bool) int {
	return resource.Count(slices.Values(conditions), func(holds bool) bool { return holds })
}
