package vpc

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var errTransitIPv6 = apierr.New("Unsupported", "Transit gateways route only IPv4. For IPv6, peer the VPCs.")

func parseTransitDestination(text string) (netip.Prefix, error) {
	if strings.Contains(text, ":") {
		return netip.Prefix{}, errTransitIPv6
	}
	return parseBlock("destinationCidrBlock", text)
}

func ofRouteAttachments(field func(*model.TransitAttachment) []string) func(routerbox.TransitRoute) []string {
	return resource.Each(func(x routerbox.TransitRoute) []*model.TransitAttachment { return x.Attachments }, field)
}

var transitRouteFilters = resource.Fields[routerbox.TransitRoute]{
	"attachment.resource-id":                   ofRouteAttachments(attachedResource),
	"attachment.resource-type":                 ofRouteAttachments(attachedResourceType),
	"attachment.transit-gateway-attachment-id": ofRouteAttachments(attachmentID),

	"prefix-list-id": func(x routerbox.TransitRoute) []string { return resource.StringValue(x.PrefixList) },
	"state":          func(x routerbox.TransitRoute) []string { return resource.StringValue(*toTransitRoute(x).State) },
	"type":           func(x routerbox.TransitRoute) []string { return resource.StringValue(*toTransitRoute(x).Type) },
}

// A blockSearch reports whether a filter with a block selects the route to a destination. all are the table's routes.
type blockSearch func(all []routerbox.TransitRoute, block, destination netip.Prefix) bool

// blockSearches are the filters that compare blocks, instead of texts.
var blockSearches = map[string]blockSearch{
	"route-search.exact-match": func(_ []routerbox.TransitRoute, block, destination netip.Prefix) bool { return block == destination },
	"route-search.subnet-of-match": func(_ []routerbox.TransitRoute, block, destination netip.Prefix) bool {
		return encloses(block, destination)
	},
	"route-search.supernet-of-match": func(_ []routerbox.TransitRoute, block, destination netip.Prefix) bool {
		return encloses(destination, block)
	},

	"route-search.longest-prefix-match": func(all []routerbox.TransitRoute, block, destination netip.Prefix) bool {
		longer := func(x routerbox.TransitRoute) bool {
			return x.Destination.Bits() > destination.Bits() && encloses(x.Destination, block)
		}
		return encloses(destination, block) && !slices.ContainsFunc(all, longer)
	},
}

// searchBlocks applies the blockSearches among some filters. It returns the routes that remain, and the other filters.
func searchBlocks(all []routerbox.TransitRoute, filters []*gen.Filter) (found []routerbox.TransitRoute, others []*gen.Filter, err error) {
	found = slices.Clone(all)
	for _, f := range filters {
		name := ptr.Val(ptr.Val(f).Name)
		search := blockSearches[name]
		if search == nil {
			others = append(others, f)
			continue
		}

		var blocks []netip.Prefix
		for _, text := range f.Values {
			block, err := netip.ParsePrefix(text)
			if err != nil {
				return nil, nil, apierr.New("InvalidParameterValue", "The filter %s takes CIDR blocks, but has %s.", name, apierr.Clip(text))
			}
			blocks = append(blocks, block.Masked())
		}

		found = slices.DeleteFunc(found, func(x routerbox.TransitRoute) bool {
			return !slices.ContainsFunc(blocks, func(block netip.Prefix) bool { return search(all, block, x.Destination) })
		})
	}
	return found, others, nil
}

func searchTransitRoutes(c *action.Call, in *gen.SearchTransitGatewayRoutesRequest) (*gen.SearchTransitGatewayRoutesResult, error) {
	t, err := transitTables.Require(c, *in.TransitGatewayRouteTableId)
	if err != nil {
		return nil, err
	}
	found, filters, err := searchBlocks(routerbox.TransitRoutes(c, t), in.Filters)
	if err != nil {
		return nil, err
	}

	key := func(x routerbox.TransitRoute) string { return x.Destination.String() }
	rows, next, err := partListing("SearchTransitGatewayRoutes", t.ID, found, key, transitRouteFilters).Page(c, nil, filters, in.MaxResults, in.NextToken)
	return &gen.SearchTransitGatewayRoutesResult{Routes: kit.Map(rows, toTransitRoute), AdditionalRoutesAvailable: new(next != nil), NextToken: next}, err
}

func toTransitRoute(x routerbox.TransitRoute) *gen.TransitGatewayRoute {
	out := &gen.TransitGatewayRoute{
		DestinationCidrBlock: prefixText(x.Destination), PrefixListId: ptr.NonZero(x.PrefixList), Type: new("static"), State: new("blackhole"),
	}
	if x.Propagated {
		out.Type = new("propagated")
	}

	for _, a := range x.Attachments {
		out.State = new("active")
		out.TransitGatewayAttachments = append(out.TransitGatewayAttachments, &gen.TransitGatewayRouteAttachment{
			TransitGatewayAttachmentId: &a.ID, ResourceId: &a.Resource, ResourceType: new(attachmentType(a)),
		})
	}
	return out
}
