package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/vpnca"
)

// vpnTag marks the endpoints that `mica vpn` has created.
const vpnTag = "mica:vpn"

// vpnStartLimit is how long a new endpoint has to become available.
const vpnStartLimit = 2 * time.Minute

// vpnClientBlocks are unlikely to be a home's network. The second is for a VPC that overlaps the first.
var vpnClientBlocks = []string{"10.252.0.0/22", "172.29.252.0/22"}

var errNoVPN = errors.New("the VPC has no VPN; create it with `mica vpn add NAME`")

// vpn is a Client VPN endpoint that `mica vpn` manages.
type vpn struct {
	ID      string `xml:"clientVpnEndpointId"`
	VPC     string `xml:"vpcId"`
	Status  string `xml:"status>code"`
	Problem string `xml:"status>message"`
	// Certificate is the ARN of the certificate that `mica vpn` has imported. It is read from the authentication options,
	// which never change. The owner may have replaced the server certificate.
	Certificate string `xml:"authenticationOptions>item>mutualAuthentication>clientRootCertificateChain"`

	api *awsClient
}

// unavailable says why the endpoint accepts no clients, or returns "".
func (v *vpn) unavailable() string {
	if v.Problem == "" && v.Status != "available" {
		return "It has no target network, or its server is still starting."
	}
	return printable(v.Problem)
}

// vpnOptions are the flags for a new endpoint.
type vpnOptions struct{ subnet, group, clients, protocol string }

// ec2 calls an action on the endpoint.
func (v *vpn) ec2(ctx context.Context, action string, out any, params ...string) error {
	return v.api.ec2(ctx, action, out, append(params, "ClientVpnEndpointId", v.ID)...)
}

func (c *awsClient) vpns(ctx context.Context) ([]*vpn, error) {
	var out struct {
		All []*vpn `xml:"clientVpnEndpoint>item"`
	}
	err := c.ec2(ctx, "DescribeClientVpnEndpoints", &out, "Filter.1.Name", "tag-key", "Filter.1.Value.1", vpnTag)
	for _, v := range out.All {
		v.api = c
	}
	return out.All, err
}

// vpnOf returns the VPN of a VPC. Without a VPC, it returns the only VPN, or else that of the default VPC.
func (c *awsClient) vpnOf(ctx context.Context, vpc string) (*vpn, error) {
	all, err := c.vpns(ctx)
	switch {
	case err != nil:
		return nil, err
	case vpc == "" && len(all) == 1:
		return all[0], nil
	case vpc == "" && len(all) > 1:
		network, err := c.vpnNetwork(ctx, "")
		if err != nil {
			return nil, err
		}
		vpc = network.ID
	}
	if at := slices.IndexFunc(all, func(v *vpn) bool { return v.VPC == vpc }); at >= 0 {
		return all[at], nil
	}
	return nil, errNoVPN
}

func findVPN(cmd *cobra.Command) (*vpn, error) {
	c, err := newAWSClient(cmd)
	if err != nil {
		return nil, err
	}
	return c.vpnOf(cmd.Context(), flagValue(cmd, "vpc"))
}

type vpnSubnet struct {
	ID  string `xml:"subnetId"`
	VPC string `xml:"vpcId"`
}

// firstSubnet returns the first subnet that matches a filter.
func (c *awsClient) firstSubnet(ctx context.Context, filter, value string) (vpnSubnet, error) {
	var out struct {
		All []vpnSubnet `xml:"subnetSet>item"`
	}
	if err := c.ec2(ctx, "DescribeSubnets", &out, "Filter.1.Name", filter, "Filter.1.Value.1", value); err != nil {
		return vpnSubnet{}, err
	}
	if len(out.All) == 0 {
		return vpnSubnet{}, fmt.Errorf("no subnet has the %s %s", filter, value)
	}
	return out.All[0], nil
}

func findOrCreateVPN(cmd *cobra.Command, o vpnOptions) (*vpn, error) {
	ctx, vpc := cmd.Context(), flagValue(cmd, "vpc")
	c, err := newAWSClient(cmd)
	if err != nil {
		return nil, err
	}
	if vpc == "" && o.subnet != "" {
		subnet, err := c.firstSubnet(ctx, "subnet-id", o.subnet)
		if err != nil {
			return nil, err
		}
		vpc = subnet.VPC
	}
	v, err := c.vpnOf(ctx, vpc)
	if err == nil && o != (vpnOptions{}) {
		return nil, fmt.Errorf("%s already has the VPN %s; leave out the flags for a new endpoint, or run `mica vpn rm` first", v.VPC, v.ID)
	} else if !errors.Is(err, errNoVPN) {
		return v, err
	}
	network, err := c.vpnNetwork(ctx, vpc)
	if err != nil {
		return nil, err
	}
	v = &vpn{VPC: network.ID, api: c}
	if err := v.create(ctx, network, o); err != nil {
		return nil, errors.Join(err, v.remove(context.WithoutCancel(ctx)))
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "Created the Client VPN endpoint %s in %s.\n", v.ID, v.VPC)
	return v, nil
}

// vpnNetwork is a VPC as a new endpoint needs it.
type vpnNetwork struct {
	ID      string         `xml:"vpcId"`
	Primary netip.Prefix   `xml:"cidrBlock"`
	Blocks  []netip.Prefix `xml:"cidrBlockAssociationSet>item>cidrBlock"`
}

// vpnNetwork returns a VPC, or the default VPC if the ID is empty.
func (c *awsClient) vpnNetwork(ctx context.Context, id string) (vpnNetwork, error) {
	params := []string{"VpcId.1", id}
	if id == "" {
		params = []string{"Filter.1.Name", "is-default", "Filter.1.Value.1", "true"}
	}
	var out struct {
		All []vpnNetwork `xml:"vpcSet>item"`
	}
	if err := c.ec2(ctx, "DescribeVpcs", &out, params...); err != nil {
		return vpnNetwork{}, err
	}
	if len(out.All) == 0 {
		return vpnNetwork{}, errors.New("the account has no default VPC; name a VPC with --vpc")
	}
	return out.All[0], nil
}

// settings returns the parameters of CreateClientVpnEndpoint that depend on the VPC and the flags.
func (v *vpn) settings(ctx context.Context, network vpnNetwork, o vpnOptions) ([]string, error) {
	clients := vpnClientBlocks[0]
	if slices.ContainsFunc(network.Blocks, netip.MustParsePrefix(clients).Overlaps) {
		clients = vpnClientBlocks[1]
	}
	port := "1194"
	if o.protocol == "tcp" {
		port = "443"
	}
	params := []string{
		"VpcId", v.VPC, "SecurityGroupId.1", o.group, "ClientCidrBlock", cmp.Or(o.clients, clients), "TransportProtocol", o.protocol, "VpnPort", port,
	}
	var resolver struct {
		Enabled bool `xml:"enableDnsSupport>value"`
	}
	err := v.api.ec2(ctx, "DescribeVpcAttribute", &resolver, "VpcId", v.VPC, "Attribute", "enableDnsSupport")
	if resolver.Enabled {
		params = append(params, "DnsServers.1", network.Primary.Addr().Next().Next().String())
	}
	return params, err
}

// create makes the CA, the server's certificate and the endpoint. After a failure, v names what has to be removed.
func (v *vpn) create(ctx context.Context, network vpnNetwork, o vpnOptions) error {
	params, err := v.settings(ctx, network, o)
	if err != nil {
		return err
	}
	authority, err := v.createCertificates(ctx)
	if err != nil {
		return err
	}
	// Ctrl-C does not interrupt this call, so that the endpoint's ID is known.
	err = v.api.ec2(context.WithoutCancel(ctx), "CreateClientVpnEndpoint", v, append(params,
		"ClientToken", ids.UUID(), "Description", "Created by mica vpn", "ServerCertificateArn", v.Certificate,
		"Authentication.1.Type", "certificate-authentication", "Authentication.1.MutualAuthentication.ClientRootCertificateChainArn", v.Certificate,
		"ConnectionLogOptions.Enabled", "false", "SplitTunnel", "true", "DisconnectOnSessionTimeout", "false",
		"TagSpecification.1.ResourceType", "client-vpn-endpoint", "TagSpecification.1.Tag.1.Key", vpnTag, "TagSpecification.1.Tag.1.Value", "true")...)
	if err != nil {
		return err
	}
	if err := v.putAuthority(ctx, authority); err != nil {
		return err
	}
	for _, block := range network.Blocks {
		err := v.ec2(ctx, "AuthorizeClientVpnIngress", nil, "TargetNetworkCidr", block.String(), "AuthorizeAllGroups", "true", "ClientToken", ids.UUID())
		if err != nil {
			return err
		}
	}
	return v.associate(ctx, o.subnet)
}

func (v *vpn) createCertificates(ctx context.Context) (*vpnca.Authority, error) {
	authority, err := vpnca.New("Mica VPN CA of " + v.VPC)
	if err != nil {
		return nil, err
	}
	server, err := authority.Server(v.VPC + ".vpn.internal")
	if err != nil {
		return nil, err
	}
	var out struct{ CertificateArn string }
	in := map[string]any{"Certificate": server.PEM, "PrivateKey": server.Key, "CertificateChain": authority.PEM}
	err = v.api.callJSON(context.WithoutCancel(ctx), "acm", "CertificateManager.ImportCertificate", in, &out)
	v.Certificate = out.CertificateArn
	return authority, err
}

// associate adds the target network, and waits until the server runs.
func (v *vpn) associate(ctx context.Context, subnet string) error {
	if subnet == "" {
		first, err := v.api.firstSubnet(ctx, "vpc-id", v.VPC)
		if err != nil {
			return err
		}
		subnet = first.ID
	}
	if err := v.ec2(ctx, "AssociateClientVpnTargetNetwork", nil, "SubnetId", subnet, "ClientToken", ids.UUID()); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, vpnStartLimit)
	defer cancel()
	for pause := 50 * time.Millisecond; ; pause = min(2*pause, time.Second) {
		now, err := v.api.vpnOf(ctx, v.VPC)
		switch {
		case err != nil:
			return fmt.Errorf("wait for the VPN server: %w", err)
		case now.ID != v.ID:
			return fmt.Errorf("another command has just created the VPN %s; run this command again", now.ID)
		case now.Problem != "":
			return fmt.Errorf("the VPN server cannot start: %s", printable(now.Problem))
		case now.Status == "available":
			v.Status, v.Problem = now.Status, now.Problem
			return nil
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

// remove deletes what exists of a VPN. The parameters go before the endpoint, because only the endpoint leads to them.
func (v *vpn) remove(ctx context.Context) error {
	if v.ID != "" {
		if err := v.disassociate(ctx); err != nil {
			return err
		}
		clients, err := v.clients(ctx)
		for _, c := range clients {
			err = errors.Join(err, v.deleteParameter(ctx, v.clientParameter(c.Serial)))
		}
		// A user who may not use Parameter Store must still be able to undo a failed creation.
		err = errors.Join(err, v.deleteParameter(ctx, v.authorityParameter()))
		if failed := v.ec2(ctx, "DeleteClientVpnEndpoint", nil); failed != nil {
			return errors.Join(err, failed)
		}
		return errors.Join(err, v.deleteCertificate(ctx))
	}
	return v.deleteCertificate(ctx)
}

func (v *vpn) deleteCertificate(ctx context.Context) error {
	if v.Certificate == "" {
		return nil
	}
	return v.api.callJSON(ctx, "acm", "CertificateManager.DeleteCertificate", map[string]any{"CertificateArn": v.Certificate}, nil)
}

func (v *vpn) disassociate(ctx context.Context) error {
	var out struct {
		IDs []string `xml:"clientVpnTargetNetworks>item>associationId"`
	}
	err := v.ec2(ctx, "DescribeClientVpnTargetNetworks", &out)
	for _, id := range out.IDs {
		err = errors.Join(err, v.ec2(ctx, "DisassociateClientVpnTargetNetwork", nil, "AssociationId", id))
	}
	return err
}
