package ec2

import (
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// accountAttribute is an EC2 attribute of an account in a region.
type accountAttribute struct {
	name  string
	value func(*API, *action.Call) string
}

func fixed(v string) func(*API, *action.Call) string {
	return func(*API, *action.Call) string { return v }
}

func limitOf(q quota.Quota) func(*API, *action.Call) string {
	return func(a *API, c *action.Call) string { return strconv.Itoa(a.cloud.Limit(c, q)) }
}

// accountAttributes lists all of EC2's account attributes. max-instances is from EC2-Classic, and does not reflect the
// cluster's capacity.
var accountAttributes = []accountAttribute{
	{"supported-platforms", fixed("VPC")},
	{"default-vpc", func(_ *API, c *action.Call) string {
		if v := vpc.FindDefaultVPC(c, c.Account, c.Region); v != nil {
			return v.ID
		}
		return "none"
	}},
	{"max-instances", fixed("20")},
	{"vpc-max-security-groups-per-interface", limitOf(vpc.InterfaceGroupsQuota)},
	{"max-elastic-ips", limitOf(vpc.AddressesQuota)},
	{"vpc-max-elastic-ips", limitOf(vpc.AddressesQuota)},
}

func (a *API) describeAccountAttributes(c *action.Call, in *gen.DescribeAccountAttributesRequest) (*gen.DescribeAccountAttributesResult, error) {
	for _, name := range in.AttributeNames {
		own := name == model.TagDevices || name == model.TagMaxRunTime || name == model.TagIdleStop
		if !own && !slices.ContainsFunc(accountAttributes, func(at accountAttribute) bool { return at.name == name }) {
			return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter attributeName is invalid. Unknown attribute.", apierr.Clip(name))
		}
	}
	out := &gen.DescribeAccountAttributesResult{AccountAttributes: []*gen.AccountAttribute{}}
	for _, at := range accountAttributes {
		if len(in.AttributeNames) == 0 || slices.Contains(in.AttributeNames, at.name) {
			out.AccountAttributes = append(out.AccountAttributes, &gen.AccountAttribute{
				AttributeName:   &at.name,
				AttributeValues: []*gen.AccountAttributeValue{{AttributeValue: new(at.value(a, c))}},
			})
		}
	}
	if slices.Contains(in.AttributeNames, model.TagDevices) { // only on request, because EC2 lacks it
		out.AccountAttributes = append(out.AccountAttributes, grantedDevices(c))
	}
	out.AccountAttributes = append(out.AccountAttributes, runLimitAttributes(c, in.AttributeNames)...)
	return out, nil
}

// withRegion returns a copy of an account's settings by region, with the setting of one region replaced. It does not
// store a zero setting.
func withRegion[S comparable](all map[string]S, region string, setting S) map[string]S {
	out := map[string]S{}
	maps.Copy(out, all)
	out[region] = setting
	if setting == *new(S) {
		delete(out, region)
	}
	return out
}
