package vpc

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var gatewayListing = &resource.Listing[*model.InternetGateway]{
	Action: "DescribeInternetGateways",
	Kind:   resource.InternetGatewayKind,
	Rows:   resource.OwnedRows(store.InternetGateways),
	Get:    resource.OwnedByID(store.InternetGateways),
	ID:     func(g *model.InternetGateway) string { return g.ID },
	Limits: wire.PageLimits{Min: 5, Max: 1000},
	Filters: wire.FilterTable[*model.InternetGateway]{
		Tags: func(g *model.InternetGateway) map[string]string { return g.Tags },
		Fields: map[string]func(*model.InternetGateway) []string{
			"attachment.state":    gatewayAttached,
			"attachment.vpc-id":   func(g *model.InternetGateway) []string { return resource.StringValue(g.VPC) },
			"internet-gateway-id": func(g *model.InternetGateway) []string { return resource.StringValue(g.ID) },
			"owner-id":            func(g *model.InternetGateway) []string { return resource.StringValue(g.Account) },
		},
	},
}

func gatewayAttached(g *model.InternetGateway) []string {
	if g.VPC == "" {
		return nil
	}
	return []string{"available"}
}

func (a *API) describeInternetGateways(c *action.Call, in *gen.DescribeInternetGatewaysRequest) (*gen.DescribeInternetGatewaysResult, error) {
	rows, next, err := gatewayListing.Page(c, resource.Selection{IDs: in.InternetGatewayIds, Filters: in.Filters, MaxResults: in.MaxResults, NextToken: in.NextToken})
	if err != nil {
		return nil, err
	}
	return &gen.DescribeInternetGatewaysResult{InternetGateways: resource.Convert(rows, toGateway), NextToken: next}, nil
}

func toGateway(g *model.InternetGateway) *gen.InternetGateway {
	out := &gen.InternetGateway{
		InternetGatewayId: &g.ID,
		OwnerId:           &g.Account,
		Attachments:       []*gen.InternetGatewayAttachment{},
		Tags:              resource.TagsOrEmpty(g.Tags),
	}
	if g.VPC != "" {
		out.Attachments = append(out.Attachments, &gen.InternetGatewayAttachment{State: new("available"), VpcId: &g.VPC})
	}
	return out
}
