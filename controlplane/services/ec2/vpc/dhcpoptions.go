package vpc

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var dhcpOptionsListing = &resource.Listing[*model.DHCPOptions]{
	Action: "DescribeDhcpOptions",
	Kind:   resource.DHCPOptionsKind,
	Rows:   resource.OwnedRows(store.DHCPOptions),
	Get:    resource.OwnedByID(store.DHCPOptions),
	ID:     func(d *model.DHCPOptions) string { return d.ID },
	Limits: wire.PageLimits{Min: 5, Max: 1000},
	Filters: wire.FilterTable[*model.DHCPOptions]{
		Tags: func(d *model.DHCPOptions) map[string]string { return d.Tags },
		Fields: map[string]func(*model.DHCPOptions) []string{
			"dhcp-options-id": func(d *model.DHCPOptions) []string { return resource.StringValue(d.ID) },
			"key":             func(d *model.DHCPOptions) []string { return slices.Collect(maps.Keys(d.Values)) },
			"owner-id":        func(d *model.DHCPOptions) []string { return resource.StringValue(d.Account) },
			"value":           func(d *model.DHCPOptions) []string { return slices.Concat(slices.Collect(maps.Values(d.Values))...) },
		},
	},
}

func (a *API) describeDhcpOptions(c *action.Call, in *gen.DescribeDhcpOptionsRequest) (*gen.DescribeDhcpOptionsResult, error) {
	rows, next, err := dhcpOptionsListing.Page(c, resource.Selection{IDs: in.DhcpOptionsIds, Filters: in.Filters, MaxResults: in.MaxResults, NextToken: in.NextToken})
	if err != nil {
		return nil, err
	}
	return &gen.DescribeDhcpOptionsResult{DhcpOptions: resource.Convert(rows, toDHCPOptions), NextToken: next}, nil
}

func toDHCPOptions(d *model.DHCPOptions) *gen.DhcpOptions {
	out := &gen.DhcpOptions{
		DhcpOptionsId:      &d.ID,
		OwnerId:            &d.Account,
		DhcpConfigurations: []*gen.DhcpConfiguration{},
		Tags:               resource.TagsOrEmpty(d.Tags),
	}
	for _, key := range slices.Sorted(maps.Keys(d.Values)) {
		conf := &gen.DhcpConfiguration{Key: &key, Values: []*gen.AttributeValue{}}
		for _, v := range d.Values[key] {
			conf.Values = append(conf.Values, &gen.AttributeValue{Value: &v})
		}
		out.DhcpConfigurations = append(out.DhcpConfigurations, conf)
	}
	return out
}
