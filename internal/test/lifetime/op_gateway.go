package lifetime

import (
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
)

// gateway is a transit gateway with the default VPC and a VPN connection.
type gateway struct {
	table, connection string
	// configuration is what the other site has copied: the tunnels' addresses and keys.
	configuration string
}

const siteNetwork = "192.168.10.0/24"

// linkNetworks creates the gateway. Only simulated hosts have every program that its tunnels need.
func (o *Owner) linkNetworks([]string) func() {
	_, simulated := o.w.(FileClients)
	skipUnless(simulated && o.gateway == nil)

	return func() {
		hub, err := client.Do(o.ctx, o.api, &gen.CreateTransitGatewayRequest{})
		o.must(err)
		id := hub.TransitGateway.TransitGatewayId

		subnets, err := client.Do(o.ctx, o.api, &gen.DescribeSubnetsRequest{})
		o.must(err)
		subnet := subnets.Subnets[0]
		_, err = client.Do(o.ctx, o.api,
			&gen.CreateTransitGatewayVpcAttachmentRequest{TransitGatewayId: id, VpcId: subnet.VpcId, SubnetIds: []string{*subnet.SubnetId}})
		o.must(err)

		peer, err := client.Do(o.ctx, o.api, &gen.CreateCustomerGatewayRequest{Type: new("ipsec.1")})
		o.must(err)
		made, err := client.Do(o.ctx, o.api,
			&gen.CreateVpnConnectionRequest{Type: new("ipsec.1"), TransitGatewayId: id, CustomerGatewayId: peer.CustomerGateway.CustomerGatewayId})
		o.must(err)

		o.gateway = &gateway{
			table:         *hub.TransitGateway.Options.AssociationDefaultRouteTableId,
			connection:    *made.VpnConnection.VpnConnectionId,
			configuration: *made.VpnConnection.CustomerGatewayConfiguration,
		}
		o.routeToSite()
		o.swapped = time.Now() // only the state has the keys
	}
}

func (o *Owner) routeToSite() {
	ofConnection := []*gen.Filter{{Name: new("resource-id"), Values: []string{o.gateway.connection}}}
	found, err := client.Do(o.ctx, o.api, &gen.DescribeTransitGatewayAttachmentsRequest{Filters: ofConnection})
	o.must(err)

	_, err = client.Do(o.ctx, o.api, &gen.CreateTransitGatewayRouteRequest{
		TransitGatewayRouteTableId: &o.gateway.table,
		DestinationCidrBlock:       new(siteNetwork),
		TransitGatewayAttachmentId: found.TransitGatewayAttachments[0].TransitGatewayAttachmentId,
	})
	o.must(err)
}

// checkGateway requires that a host runs the gateway, with the same routes, addresses and keys.
func (o *Owner) checkGateway() {
	if o.gateway == nil {
		return
	}

	active := []*gen.Filter{{Name: new("state"), Values: []string{"active"}}}
	found, err := client.Do(o.ctx, o.api, &gen.SearchTransitGatewayRoutesRequest{TransitGatewayRouteTableId: &o.gateway.table, Filters: active})
	o.must(err)
	if len(found.Routes) != 2 {
		o.fail(KeepsData, "the transit gateway has %d routes instead of those to its VPC and its site", len(found.Routes))
	}

	o.await(func() string {
		out, err := client.Do(o.ctx, o.api, &gen.DescribeVpnConnectionsRequest{VpnConnectionIds: []string{o.gateway.connection}})
		o.must(err)
		c := out.VpnConnections[0]
		if *c.CustomerGatewayConfiguration != o.gateway.configuration {
			o.fail(KeepsData, "the addresses or keys of %s have changed", o.gateway.connection)
		}

		// Only a host that runs the tunnel says that it is simulated.
		if status := *c.VgwTelemetry[0].StatusMessage; len(o.absent) == 0 && !strings.Contains(status, "simulated") {
			return fmt.Sprintf("no host runs %s: %s", o.gateway.connection, status)
		}
		return ""
	})
}
