package vpc

import (
	"cmp"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

var dhcpOptionsListing = resource.DHCPOptions.Listing("DescribeDhcpOptions", wire.PageLimits{Min: 5, Max: 1000}, resource.Fields[*model.DHCPOptions]{
	"dhcp-options-id": func(d *model.DHCPOptions) []string { return resource.StringValue(d.ID) },
	"key":             func(d *model.DHCPOptions) []string { return slices.Collect(maps.Keys(d.Values)) },
	"owner-id":        func(d *model.DHCPOptions) []string { return resource.StringValue(d.Account) },
	"value":           func(d *model.DHCPOptions) []string { return slices.Concat(slices.Collect(maps.Values(d.Values))...) },
})

func (a *API) describeDhcpOptions(c *action.Call, in *gen.DescribeDhcpOptionsRequest) (*gen.DescribeDhcpOptionsResult, error) {
	rows, next, err := dhcpOptionsListing.Page(c, in.DhcpOptionsIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeDhcpOptionsResult{DhcpOptions: kit.Map(rows, toDHCPOptions), NextToken: next}, err
}

func toDHCPOptions(d *model.DHCPOptions) *gen.DhcpOptions {
	out := &gen.DhcpOptions{
		DhcpOptionsId:      &d.ID,
		OwnerId:            &d.Account,
		DhcpConfigurations: []*gen.DhcpConfiguration{},
		Tags:               resource.TagsOrEmpty(d.Tags),
	}
	for _, key := range slices.SortedStableFunc(slices.Values(slices.Sorted(maps.Keys(d.Values))), inOrderOf(dhcpOrder)) {
		values := kit.Map(d.Values[key], func(v string) *gen.AttributeValue { return &gen.AttributeValue{Value: &v} })
		out.DhcpConfigurations = append(out.DhcpConfigurations, &gen.DhcpConfiguration{Key: &key, Values: values})
	}

	slices.SortStableFunc(out.Tags, func(x, y *gen.Tag) int { return inOrderOf(d.TagOrder)(*x.Key, *y.Key) })
	return out
}

// dhcpOrder is the order in which AWS lists the options.
var dhcpOrder = []string{"domain-name", "domain-name-servers", "ntp-servers", "netbios-name-servers", "netbios-node-type"}

// inOrderOf compares keys by their positions in a list. Other keys come last.
func inOrderOf(order []string) func(x, y string) int {
	return func(x, y string) int { return cmp.Compare(uint(slices.Index(order, x)), uint(slices.Index(order, y))) }
}
