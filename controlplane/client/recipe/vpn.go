package recipe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/vpnca"
)

const (
	// VPNParameters is the path in Parameter Store below which each managed endpoint has its CA and its clients.
	VPNParameters = "/mica/vpn"
	// VPNStartLimit is how long an endpoint's host has to apply a change.
	VPNStartLimit = 2 * time.Minute

	// vpnTag marks the managed endpoints.
	vpnTag = "mica:vpn"
	// vpnKeyAlias names the KMS key that encrypts the CAs of an account and region. Parameter Store's default key needs
	// no permission, so with that key ReadOnlyAccess would be enough to issue certificates.
	vpnKeyAlias = "alias/mica-vpn"
)

// VPNOptions describe a Client VPN endpoint with one target network.
type VPNOptions struct {
	Name        string   `json:"name"`
	VPC         string   `json:"vpc"`
	Subnet      string   `json:"subnet"`
	Groups      []string `json:"groups"` // empty for the VPC's default security group
	ClientCIDR  string   `json:"client_cidr"`
	Protocol    string   `json:"protocol"` // empty is udp
	Port        int64    `json:"port"`
	DNSServers  []string `json:"dns_servers"`
	SplitTunnel bool     `json:"split_tunnel"`
	Authorize   []string `json:"authorize"` // the blocks that all clients may reach

	// The ARNs of the server's certificate, and of a certificate from the clients' CA.
	ServerCertificate string `json:"server_certificate"`
	ClientCertificate string `json:"client_certificate"`
	// Managed creates the VPC's only endpoint for `mica vpn`, with a new CA instead of these certificates.
	// It also waits until the endpoint's server runs.
	Managed bool `json:"managed"`
}

// AuthorityParameter returns the name of the parameter with a managed endpoint's CA.
func AuthorityParameter(endpoint string) string { return VPNParameters + "/" + endpoint + "/authority" }

// ManagedVPNs returns the endpoints that were created with the option Managed.
func ManagedVPNs(ctx context.Context, api *client.Client) ([]*gen.ClientVpnEndpoint, error) {
	filters := []*gen.Filter{client.Filter("tag-key", vpnTag)}
	out, err := client.Do(ctx, api, &gen.DescribeClientVpnEndpointsRequest{Filters: filters})
	return out.ClientVpnEndpoints, err
}

// CreateVPN creates a Client VPN endpoint with its rules and its target network, and returns its ID.
func CreateVPN(ctx context.Context, api *client.Client, o VPNOptions, progress func(string)) (string, error) {
	return perform(ctx, api, progress, o.create)
}

func (o VPNOptions) create(r *run) string {
	var authority *vpnca.Authority
	if o.Managed {
		authority, o.ServerCertificate = createCertificates(r, o.VPC)
		o.ClientCertificate = o.ServerCertificate
	}

	id := step(r, o.request()).ClientVpnEndpointId
	undoWith(r, "Client VPN endpoint", id, &gen.DeleteClientVpnEndpointRequest{ClientVpnEndpointId: id})
	if o.Managed && r.proceeds() {
		storeAuthority(r, *id, authority)
	}

	for _, block := range o.Authorize {
		step(r, &gen.AuthorizeClientVpnIngressRequest{
			ClientVpnEndpointId: id, TargetNetworkCidr: &block, AuthorizeAllGroups: new(true),
		})
	}
	association := step(r, &gen.AssociateClientVpnTargetNetworkRequest{ClientVpnEndpointId: id, SubnetId: &o.Subnet})
	undoWith(r, "association", association.AssociationId, &gen.DisassociateClientVpnTargetNetworkRequest{
		ClientVpnEndpointId: id, AssociationId: association.AssociationId,
	})

	if o.Managed && r.proceeds() {
		r.part("wait for the VPN server", func() { r.err = awaitServer(r.ctx, r.api, o.VPC, *id) })
	}
	return ptr.Val(id)
}

func (o VPNOptions) request() *gen.CreateClientVpnEndpointRequest {
	request := &gen.CreateClientVpnEndpointRequest{
		VpcId: &o.VPC, SecurityGroupIds: o.Groups, ClientCidrBlock: &o.ClientCIDR, DnsServers: o.DNSServers,
		TransportProtocol: ptr.NonZero(o.Protocol), VpnPort: ptr.NonZero(o.Port), SplitTunnel: &o.SplitTunnel,
		ServerCertificateArn: &o.ServerCertificate,
		ConnectionLogOptions: &gen.ConnectionLogOptions{Enabled: new(false)},
		AuthenticationOptions: []*gen.ClientVpnAuthenticationRequest{{
			Type: new("certificate-authentication"),
			MutualAuthentication: &gen.CertificateAuthenticationRequest{
				ClientRootCertificateChainArn: &o.ClientCertificate,
			},
		}},
	}

	tags := map[string]string{"Name": o.Name}
	if o.Managed {
		tags[vpnTag] = "true"
		request.Description, request.DisconnectOnSessionTimeout = new("Created by mica vpn"), new(false)
	}
	request.TagSpecifications = client.TagSpecs("client-vpn-endpoint", tags)
	return request
}

// createCertificates creates a CA, and imports a server certificate from it. It returns that certificate's ARN.
func createCertificates(r *run, vpc string) (authority *vpnca.Authority, _ string) {
	var server vpnca.Certificate
	if authority, r.err = vpnca.New("Mica VPN CA of " + vpc); r.err == nil {
		server, r.err = authority.Server(vpc + ".vpn.internal")
	}
	if r.err != nil {
		return nil, ""
	}

	request := &acm.ImportCertificateRequest{
		Certificate: server.PEM, PrivateKey: server.Key, CertificateChain: authority.PEM,
	}
	arn := create(r, request).CertificateArn
	undoWith(r, "certificate", arn, &acm.DeleteCertificateRequest{CertificateArn: arn})
	return authority, ptr.Val(arn)
}

func storeAuthority(r *run, endpoint string, authority *vpnca.Authority) {
	// Other VPNs share the key as soon as it has its alias, so a later failure must not remove it.
	r.part("prepare the KMS key "+vpnKeyAlias, func() { _, r.err = perform(r.ctx, r.api, nil, ensureKey) })

	name := AuthorityParameter(endpoint)
	step(r, &ssm.PutParameterRequest{
		Name: &name, Type: new("SecureString"), KeyId: new(vpnKeyAlias), Value: new(authority.Text()),
		Overwrite: new(true),
	})
	undoWith(r, "parameter", &name, &ssm.DeleteParametersRequest{Names: []string{name}})
}

// ensureKey creates the key of vpnKeyAlias unless it exists, and reports whether it was missing.
func ensureKey(r *run) bool {
	step(r, &kms.DescribeKeyRequest{KeyId: new(vpnKeyAlias)})
	if !r.tolerate("NotFoundException") {
		return false
	}

	request := &kms.CreateKeyRequest{Description: new("Encrypts the certificate authorities of mica vpn")}
	key := ptr.Val(create(r, request).KeyMetadata).Arn
	undoWith(r, "KMS key", key, &kms.ScheduleKeyDeletionRequest{KeyId: key, PendingWindowInDays: new(int64(7))})
	step(r, &kms.CreateAliasRequest{AliasName: new(vpnKeyAlias), TargetKeyId: key})
	r.tolerate("AlreadyExistsException") // another command, or an earlier try of this call, has created the alias
	return true
}

func awaitServer(ctx context.Context, api *client.Client, vpc, id string) error {
	ctx, cancel := context.WithTimeout(ctx, VPNStartLimit)
	defer cancel()

	defer api.BeginWait("Waiting for the VPN server to start")()
	return backoff.Quick.Poll(ctx, func() (bool, error) {
		all, err := ManagedVPNs(ctx, api)
		first := slices.IndexFunc(all, func(e *gen.ClientVpnEndpoint) bool { return ptr.Val(e.VpcId) == vpc })
		if first < 0 {
			return false, cmp.Or(err, errors.New("the endpoint was deleted"))
		}

		switch other, status := *all[first].ClientVpnEndpointId, ptr.Val(all[first].Status); {
		case other != id:
			return false, fmt.Errorf("another command has just created the VPN %s; run this command again", other)
		case ptr.Val(status.Message) != "":
			return false, fmt.Errorf("the VPN server cannot start: %s", client.Printable(*status.Message))
		default:
			return ptr.Val(status.Code) == "available", nil
		}
	})
}
