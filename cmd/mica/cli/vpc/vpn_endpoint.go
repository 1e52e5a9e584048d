package vpc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/base/ptr"
)

// vpnClientBlocks are unlikely to be a home's network. The second is for a VPC that overlaps the first.
var vpnClientBlocks = []string{"10.252.0.0/22", "172.29.252.0/22"}

var errNoVPN = errors.New("the VPC has no VPN; create it with `mica vpn add NAME`")

// vpn is a Client VPN endpoint that `mica vpn` manages.
type vpn struct {
	*gen.ClientVpnEndpoint
	api *client.Client
}

// unavailable says why the endpoint accepts no clients, or returns "".
func (v *vpn) unavailable() string {
	if ptr.Val(v.Status.Message) == "" && *v.Status.Code != "available" {
		return "It has no target network, or its server is still starting."
	}
	return cli.Printable(ptr.Val(v.Status.Message))
}

// vpnOptions are the flags for a new endpoint.
type vpnOptions struct{ subnet, group, clients, protocol string }

// vpnOf returns the VPN of a VPC. Without a VPC, it returns the only VPN, or else that of the default VPC.
func vpnOf(ctx context.Context, c *cli.API, vpc string) (*vpn, error) {
	all, err := recipe.ManagedVPNs(ctx, c.Client)
	if err != nil {
		return nil, err
	}
	if vpc, err = c.VPCID(ctx, vpc); err != nil {
		return nil, err
	}
	if vpc == "" && len(all) > 1 {
		network, err := c.FindVPC(ctx, "", nameVPC)
		if err != nil {
			return nil, err
		}
		vpc = *network.VpcId
	}

	for _, e := range all {
		if vpc == "" || ptr.Val(e.VpcId) == vpc {
			return &vpn{e, c.Client}, nil
		}
	}
	return nil, errNoVPN
}

const nameVPC = "name a VPC with --vpc"

// firstSubnet returns the first subnet that matches a filter.
func firstSubnet(ctx context.Context, c *cli.API, filter, value string) (*gen.Subnet, error) {
	all, err := c.Subnets(ctx, filter, value)
	if len(all) == 0 {
		return nil, cmp.Or(err, fmt.Errorf("no subnet has the %s %s", filter, value))
	}
	return all[0], nil
}

func findOrCreateVPN(cmd *cobra.Command, c *cli.API, o vpnOptions) (_ *vpn, err error) {
	ctx, vpc := cmd.Context(), cli.String(cmd, "vpc")
	if o.subnet, err = c.SubnetID(ctx, o.subnet); err != nil {
		return nil, err
	}
	if vpc == "" && o.subnet != "" {
		subnet, err := firstSubnet(ctx, c, "subnet-id", o.subnet)
		if err != nil {
			return nil, err
		}
		vpc = *subnet.VpcId
	}
	v, err := vpnOf(ctx, c, vpc)
	if err == nil && o != (vpnOptions{}) {
		return nil,
			fmt.Errorf("%s already has the VPN %s; leave out the flags for a new endpoint, or run `mica vpn rm` first",
				*v.VpcId, *v.ClientVpnEndpointId)
	} else if !errors.Is(err, errNoVPN) {
		return v, err
	}

	settings, err := vpnSettings(ctx, c, vpc, o)
	if err != nil {
		return nil, err
	}
	id, err := recipe.CreateVPN(ctx, c.Client, settings, cli.Steps(cmd))
	if err != nil {
		return nil, err
	}
	cmd.PrintErrf("Created the Client VPN endpoint %s in %s.\n", id, settings.VPC)
	return vpnOf(ctx, c, settings.VPC)
}

// vpnSettings completes the flags for a new endpoint with defaults that suit its VPC.
func vpnSettings(ctx context.Context, c *cli.API, vpcID string, flags vpnOptions) (o recipe.VPNOptions, _ error) {
	vpc, err := c.FindVPC(ctx, vpcID, nameVPC)
	if err != nil {
		return o, err
	}
	if flags.group, err = c.GroupID(ctx, *vpc.VpcId, flags.group); err != nil {
		return o, err
	}
	o = recipe.VPNOptions{
		Managed: true, VPC: *vpc.VpcId, Subnet: flags.subnet, Groups: strings.Fields(flags.group), SplitTunnel: true,
		ClientCIDR: cmp.Or(flags.clients, vpnClientBlocks[0]), Protocol: flags.protocol, Port: 1194,
	}
	if o.Protocol == "tcp" {
		o.Port = 443
	}
	for _, block := range cli.BlocksOf(vpc) {
		o.Authorize = append(o.Authorize, block.String())
		if block.Overlaps(netip.MustParsePrefix(vpnClientBlocks[0])) {
			o.ClientCIDR = cmp.Or(flags.clients, vpnClientBlocks[1])
		}
	}

	if o.Subnet == "" {
		first, err := firstSubnet(ctx, c, "vpc-id", o.VPC)
		if err != nil {
			return o, err
		}
		o.Subnet = *first.SubnetId
	}

	dns, err := client.Do(ctx, c.Client, &gen.DescribeVpcAttributeRequest{
		VpcId: vpc.VpcId, Attribute: new("enableDnsSupport"),
	})
	primary, _ := netip.ParsePrefix(*vpc.CidrBlock)
	if ptr.Val(ptr.Val(dns.EnableDnsSupport).Value) {
		o.DNSServers = []string{primary.Addr().Next().Next().String()}
	}
	return o, err
}

// remove deletes a VPN. The parameters go before the endpoint, because only the endpoint leads to them.
func (v *vpn) remove(ctx context.Context) error {
	if err := v.disassociate(ctx); err != nil {
		return err
	}
	clients, err := v.clients(ctx)
	for _, c := range clients {
		err = errors.Join(err, v.deleteParameter(ctx, v.clientParameter(c.Serial)))
	}
	err = errors.Join(err, v.deleteParameter(ctx, recipe.AuthorityParameter(*v.ClientVpnEndpointId)))
	failed := client.Call(ctx, v.api, &gen.DeleteClientVpnEndpointRequest{ClientVpnEndpointId: v.ClientVpnEndpointId})
	if failed != nil {
		return errors.Join(err, failed)
	}

	// The owner may have replaced the server certificate, but the authentication options never change.
	for _, a := range v.AuthenticationOptions {
		imported := ptr.Val(a.MutualAuthentication).ClientRootCertificateChain
		err = errors.Join(err, client.Call(ctx, v.api, &acm.DeleteCertificateRequest{CertificateArn: imported}))
	}
	return err
}

func (v *vpn) disassociate(ctx context.Context) error {
	out, err := client.Do(ctx, v.api, &gen.DescribeClientVpnTargetNetworksRequest{
		ClientVpnEndpointId: v.ClientVpnEndpointId,
	})
	for _, n := range out.ClientVpnTargetNetworks {
		err = errors.Join(err, client.Call(ctx, v.api, &gen.DisassociateClientVpnTargetNetworkRequest{
			ClientVpnEndpointId: v.ClientVpnEndpointId, AssociationId: n.AssociationId,
		}))
	}
	return err
}
