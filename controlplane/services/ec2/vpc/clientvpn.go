package vpc

import (
	"fmt"
	"net/netip"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/clientvpn"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The quotas of Client VPN: AWS Client VPN administrator guide, "AWS Client VPN quotas".
var (
	quotaClientVPNs = resource.NewQuota(quota.Quota{
		Name: "client-vpn-endpoints-per-region", Default: 5, Error: "ClientVpnEndpointLimitExceeded",
		Noun: "Client VPN endpoints", AWS: "ec2", Title: "Client VPN endpoints per Region",
	}, resource.Total(store.ClientVPNEndpointsByAccount, nil))
	quotaClientVPNRules = resource.NewQuota(quota.Quota{
		Name: "rules-per-client-vpn-endpoint", Default: 200, Error: "ClientVpnAuthorizationRuleLimitExceeded",
		Noun: "authorization rules", AWS: "ec2", Title: "Authorization rules per Client VPN endpoint",
	}, resource.Highest(store.ClientVPNEndpointsByAccount, func(_ store.Reader, e *model.ClientVPNEndpoint) int { return len(e.Rules) }))
	quotaClientVPNRoutes = resource.NewQuota(quota.Quota{
		Name: "routes-per-client-vpn-network", Default: 100, Error: "ClientVpnRouteLimitExceeded",
		Noun: "routes of the target network", AWS: "ec2", Title: "Routes per Client VPN target network association",
	}, resource.Highest(store.ClientVPNEndpointsByAccount, vpnRoutesUsed))
)

const certificateAuthentication = "certificate-authentication"

func (a *API) registerClientVPN(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateClientVpnEndpoint", Resource: "+client-vpn-endpoint security-group vpc", Mutates: true}
	connections := wire.Spec{Name: "DescribeClientVpnConnections", Resource: "client-vpn-endpoint"}
	create.Partial = "only certificate authentication and IPv4"
	connections.Hosts, connections.Partial = true, "packets are not counted"

	wire.Handle(r, create, a.createClientVPN)
	wire.Check(r, create.Name, checkCreateClientVPN)
	wire.Handle(r, wire.Spec{Name: "DescribeClientVpnEndpoints"}, a.describeClientVPNs)
	wire.Handle(r, wire.Spec{Name: "ModifyClientVpnEndpoint", Resource: "client-vpn-endpoint security-group vpc", Mutates: true}, a.modifyClientVPN)
	wire.Handle(r, wire.Spec{Name: "DeleteClientVpnEndpoint", Resource: "client-vpn-endpoint", Mutates: true}, a.deleteClientVPN)

	wire.Handle(r, wire.Spec{Name: "AssociateClientVpnTargetNetwork", Resource: "client-vpn-endpoint subnet", Mutates: true}, a.associateTargetNetwork)
	wire.Handle(r, wire.Spec{Name: "DescribeClientVpnTargetNetworks", Resource: "client-vpn-endpoint"}, a.describeTargetNetworks)
	wire.Handle(r, wire.Spec{Name: "DisassociateClientVpnTargetNetwork", Resource: "client-vpn-endpoint", Mutates: true}, a.disassociateTargetNetwork)
	wire.Handle(r, wire.Spec{Name: "ApplySecurityGroupsToClientVpnTargetNetwork", Resource: "client-vpn-endpoint security-group vpc", Mutates: true}, a.applyClientVPNGroups)

	wire.Handle(r, wire.Spec{Name: "AuthorizeClientVpnIngress", Resource: "client-vpn-endpoint", Mutates: true}, a.authorizeClientVPN)
	wire.Handle(r, wire.Spec{Name: "DescribeClientVpnAuthorizationRules", Resource: "client-vpn-endpoint"}, a.describeClientVPNRules)
	wire.Handle(r, wire.Spec{Name: "RevokeClientVpnIngress", Resource: "client-vpn-endpoint", Mutates: true}, a.revokeClientVPN)
	wire.Handle(r, wire.Spec{Name: "CreateClientVpnRoute", Resource: "client-vpn-endpoint subnet", Mutates: true}, a.createClientVPNRoute)
	wire.Handle(r, wire.Spec{Name: "DescribeClientVpnRoutes", Resource: "client-vpn-endpoint"}, a.describeClientVPNRoutes)
	wire.Handle(r, wire.Spec{Name: "DeleteClientVpnRoute", Resource: "client-vpn-endpoint subnet", Mutates: true}, a.deleteClientVPNRoute)

	wire.Handle(r, connections, a.describeClientVPNConnections)
	wire.HandlePrepared(r, wire.Spec{Name: "TerminateClientVpnConnections", Resource: "client-vpn-endpoint", Mutates: true}, a.endVPNConnections, terminateVPNConnections)
	wire.Handle(r, wire.Spec{Name: "ExportClientVpnClientConfiguration", Resource: "client-vpn-endpoint"}, exportClientConfiguration)
	wire.Handle(r, wire.Spec{Name: "ImportClientVpnClientCertificateRevocationList", Resource: "client-vpn-endpoint", Mutates: true}, importRevocations)
	wire.Handle(r, wire.Spec{Name: "ExportClientVpnClientCertificateRevocationList", Resource: "client-vpn-endpoint"}, exportRevocations)
}

// clientVPN returns a copy of one of the caller's endpoints. Its slices are still the row's.
func clientVPN(c *action.Call, id *string) (*model.ClientVPNEndpoint, error) {
	e, err := resource.ClientVPNEndpoints.Require(c, *id)
	if err != nil {
		return nil, err
	}
	return new(*e), nil
}

func invalidVPNValue(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}

func checkCreateClientVPN(in *gen.CreateClientVpnEndpointRequest) error {
	for _, o := range in.AuthenticationOptions {
		if kind := ptr.Or(o.Type, certificateAuthentication); kind != certificateAuthentication {
			return apierr.New("Unsupported", "The authentication type %s is not supported. Use %s.", kind, certificateAuthentication)
		}
	}
	if len(in.AuthenticationOptions) != 1 || ClientAuthorityOf(in) == "" {
		return invalidVPNValue("Specify one authentication option, with the type %s and a ClientRootCertificateChainArn.", certificateAuthentication)
	}
	if _, err := parseClientBlock(*in.ClientCidrBlock); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, resource.ClientVPNEndpoints.Name)
}

// ClientAuthorityOf returns the ARN of the certificate that a request authenticates clients with, or "".
func ClientAuthorityOf(in *gen.CreateClientVpnEndpointRequest) string {
	if len(in.AuthenticationOptions) == 0 {
		return ""
	}
	return ptr.Val(ptr.Val(ptr.Val(in.AuthenticationOptions[0]).MutualAuthentication).ClientRootCertificateChainArn)
}

// parseClientBlock accepts the sizes that EC2 accepts.
func parseClientBlock(text string) (netip.Prefix, error) {
	block, err := parseBlock("ClientCidrBlock", text)
	if err != nil {
		return block, err
	}
	if block.Bits() < 12 || block.Bits() > 22 {
		return block, invalidVPNValue("The client CIDR block must have a size from /12 to /22.")
	}
	for _, reserved := range noVPC {
		if reserved.Overlaps(block) {
			return block, invalidVPNValue("The client CIDR block must not overlap %s.", reserved)
		}
	}
	return block, nil
}

func (a *API) createClientVPN(c *action.Call, in *gen.CreateClientVpnEndpointRequest) (*gen.CreateClientVpnEndpointResult, error) {
	if !c.Knows(schema.ClientVPN) {
		return nil, store.ErrUpgrading
	}
	if err := checkCreateClientVPN(in); err != nil {
		return nil, err
	}
	if err := resource.CheckRegionQuota(c, a.cloud, quotaClientVPNs, resource.ClientVPNEndpoints); err != nil {
		return nil, err
	}
	e := &model.ClientVPNEndpoint{
		ID: ids.New(ids.ClientVPN), Owned: c.Owner(), Protocol: ptr.Or(in.TransportProtocol, "udp"), Port: 443,
		ClientAuthority: ClientAuthorityOf(in), SessionHours: 24, DisconnectOnTimeout: true,
		Created: c.Now(), Tags: resource.NewTags(in.TagSpecifications, resource.ClientVPNEndpoints.Name),
	}
	if e.Clients, _ = parseClientBlock(*in.ClientCidrBlock); e.Clients.Overlaps(a.deps.PublicPool) {
		return nil, invalidVPNValue("The client CIDR block must not overlap the public addresses, %s.", a.deps.PublicPool)
	}
	err := a.applyVPNSettings(c, e, &gen.ModifyClientVpnEndpointRequest{
		ServerCertificateArn: in.ServerCertificateArn, ConnectionLogOptions: in.ConnectionLogOptions, VpnPort: in.VpnPort,
		DnsServers:  &gen.DnsServersOptionsModifyStructure{CustomDnsServers: in.DnsServers},
		Description: in.Description, SplitTunnel: in.SplitTunnel, SecurityGroupIds: in.SecurityGroupIds, VpcId: in.VpcId,
		SessionTimeoutHours: in.SessionTimeoutHours, DisconnectOnSessionTimeout: in.DisconnectOnSessionTimeout,
		ClientLoginBannerOptions: in.ClientLoginBannerOptions,
	})
	if err != nil {
		return nil, err
	}
	if err := checkVPNCertificate(c, e.ClientAuthority, clientvpn.CheckAuthority); err != nil {
		return nil, err
	}
	if e.Address, err = lifecycle.PickPublicAddress(c.Tx, a.deps.PublicPool); err != nil {
		return nil, apierr.New("InsufficientAddressCapacity", "Cannot allocate the endpoint's address: %v.", err)
	}
	c.Made = e.ID
	out := &gen.CreateClientVpnEndpointResult{ClientVpnEndpointId: &e.ID, Status: clientVPNStatus(c, e), DnsName: addr(e.Address)}
	return out, store.ClientVPNEndpoints.Put(c.Tx, e)
}

func (a *API) modifyClientVPN(c *action.Call, in *gen.ModifyClientVpnEndpointRequest) (*gen.ModifyClientVpnEndpointResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	if err := a.applyVPNSettings(c, e, in); err != nil {
		return nil, err
	}
	return &gen.ModifyClientVpnEndpointResult{Return: new(true)}, a.putClientVPN(c, e)
}

func (a *API) deleteClientVPN(c *action.Call, in *gen.DeleteClientVpnEndpointRequest) (*gen.DeleteClientVpnEndpointResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	if lifecycle.VPNServer(c, e.ID) != nil {
		return nil, invalidVPNValue("The endpoint %s has target networks. Disassociate them first.", e.ID)
	}

	gone := *e
	gone.Revocations, gone.Rules, gone.Routes = "", nil, nil // they can be large, and are not listed
	out := &gen.DeleteClientVpnEndpointResult{Status: &gen.ClientVpnEndpointStatus{Code: new("deleting")}}
	return out, resource.ClientVPNEndpoints.Delete(c, &gone)
}

var clientVPNPages = wire.PageLimits{Min: 5, Max: 1000}

var clientVPNListing = resource.ClientVPNEndpoints.Listing("DescribeClientVpnEndpoints", clientVPNPages, resource.Fields[*model.ClientVPNEndpoint]{
	"endpoint-id":        func(e *model.ClientVPNEndpoint) []string { return resource.StringValue(e.ID) },
	"transport-protocol": func(e *model.ClientVPNEndpoint) []string { return resource.StringValue(e.Protocol) },
})

func (a *API) describeClientVPNs(c *action.Call, in *gen.DescribeClientVpnEndpointsRequest) (*gen.DescribeClientVpnEndpointsResult, error) {
	listing := clientVPNListing.WithDeleted(c, resource.Deleted[*model.ClientVPNEndpoint]{
		Row: resource.ClientVPNEndpoints.DeletedRow, OnlyByID: true,
	})
	to := func(row *model.ClientVPNEndpoint) *gen.ClientVpnEndpoint {
		out := toClientVPN(c, row)
		if resource.ClientVPNEndpoints.IsDeleted(c, row) {
			out.Status.Code = new(stateDeleted)
		}
		return out
	}

	rows, next, err := listing.Page(c, in.ClientVpnEndpointIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeClientVpnEndpointsResult{ClientVpnEndpoints: kit.Map(rows, to), NextToken: next}, err
}

func clientVPNStatus(r store.Reader, e *model.ClientVPNEndpoint) *gen.ClientVpnEndpointStatus {
	out, server := &gen.ClientVpnEndpointStatus{Code: new("pending-associate")}, lifecycle.VPNServer(r, e.ID)
	if server != nil {
		out.Message = ptr.NonZero(clientvpn.ServerProblem(server))
		if server.State == model.NATAvailable {
			out.Code = new("available")
		}
	}
	return out
}

// toClientVPN gives the endpoint's address as its DnsName. Templates that use that member then work without any DNS setup.
func toClientVPN(r store.Reader, e *model.ClientVPNEndpoint) *gen.ClientVpnEndpoint {
	out := &gen.ClientVpnEndpoint{
		ClientVpnEndpointId: &e.ID, Description: &e.Description, Status: clientVPNStatus(r, e),
		CreationTime: new(e.Created.UTC().Format("2006-01-02T15:04:05")), DnsName: addr(e.Address),
		ClientCidrBlock: new(e.Clients.String()), SplitTunnel: &e.SplitTunnel,
		VpnProtocol: new("openvpn"), TransportProtocol: &e.Protocol, VpnPort: new(int64(e.Port)),
		ServerCertificateArn: &e.ServerCertificate,
		AuthenticationOptions: []*gen.ClientVpnAuthentication{{
			Type: new(certificateAuthentication), MutualAuthentication: &gen.CertificateAuthentication{ClientRootCertificateChain: &e.ClientAuthority},
		}},
		ConnectionLogOptions: &gen.ConnectionLogResponseOptions{
			Enabled: new(e.LogGroup != ""), CloudwatchLogGroup: ptr.NonZero(e.LogGroup), CloudwatchLogStream: ptr.NonZero(e.LogStream),
		},
		ClientConnectOptions: &gen.ClientConnectResponseOptions{
			Enabled: new(false), Status: &gen.ClientVpnEndpointAttributeStatus{Code: new("applied")},
		},
		ClientLoginBannerOptions:      &gen.ClientLoginBannerResponseOptions{Enabled: new(e.Banner != ""), BannerText: ptr.NonZero(e.Banner)},
		ClientRouteEnforcementOptions: &gen.ClientRouteEnforcementResponseOptions{Enforced: new(false)},
		SessionTimeoutHours:           new(int64(e.SessionHours)), DisconnectOnSessionTimeout: &e.DisconnectOnTimeout,
		EndpointIpAddressType: new("ipv4"), TrafficIpAddressType: new("ipv4"),
		VpcId: ptr.NonZero(e.VPC), SecurityGroupIds: e.Groups, Tags: resource.TagsOrEmpty(e.Tags),
	}
	for _, server := range e.DNSServers {
		out.DnsServers = append(out.DnsServers, server.String())
	}
	return out
}

// exportClientConfiguration returns an OpenVPN configuration that lacks only the client's certificate and key.
func exportClientConfiguration(c *action.Call, in *gen.ExportClientVpnClientConfigurationRequest) (*gen.ExportClientVpnClientConfigurationResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	if err := checkVPNCertificate(c, e.ServerCertificate, clientvpn.CheckServer); err != nil { // it may have been imported again
		return nil, err
	}
	certificate := store.Certificates.Get(c, e.ServerCertificate)
	lines := []string{
		"client", "dev tun", "proto " + e.Protocol, fmt.Sprint("remote ", e.Address, " ", e.Port),
		"resolv-retry infinite", "nobind", "cipher AES-256-GCM", "verb 3", "reneg-sec 0",
	}
	// These two keep another client of the same CA from posing as the server.
	leaf := clientvpn.Chain(certificate)[0]
	if leaf.KeyUsage != 0 && len(leaf.ExtKeyUsage) > 0 {
		lines = append(lines, "remote-cert-tls server")
	}
	if name := leaf.Subject.CommonName; plainCommonName.MatchString(name) {
		lines = append(lines, `verify-x509-name "`+name+`" name`)
	}
	lines = append(lines, "<ca>", string(clientvpn.PEM(clientvpn.Authorities(certificate)))+"</ca>", "")
	return &gen.ExportClientVpnClientConfigurationResult{ClientConfiguration: new(strings.Join(lines, "\n"))}, nil
}
