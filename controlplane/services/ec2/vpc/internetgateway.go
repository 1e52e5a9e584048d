package vpc

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

var gatewayListing = resource.InternetGateways.Listing("DescribeInternetGateways", wire.PageLimits{Min: 5, Max: 1000},
	resource.Fields[*model.InternetGateway]{
		"attachment.state":    gatewayAttached,
		"attachment.vpc-id":   func(g *model.InternetGateway) []string { return resource.StringValue(g.VPC) },
		"internet-gateway-id": func(g *model.InternetGateway) []string { return resource.StringValue(g.ID) },
		"owner-id":            func(g *model.InternetGateway) []string { return resource.StringValue(g.Account) },
	})

var gatewayAttached = resource.When(func(g *model.InternetGateway) bool { return g.VPC != "" },
	resource.ConstantValue[*model.InternetGateway]("available"))

func (a *API) describeInternetGateways(c *action.Call, in *gen.DescribeInternetGatewaysRequest) (*gen.DescribeInternetGatewaysResult, error) {
	rows, next, err := gatewayListing.Page(c, in.InternetGatewayIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeInternetGatewaysResult{InternetGateways: kit.Map(rows, toGateway), NextToken: next}, err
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
