package vpc

import (
	"encoding/pem"
	"net/netip"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/clientvpn"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// EC2's limits on an endpoint's settings.
const (
	maxVPNDescription = 255
	maxVPNBanner      = 1400
	maxVPNDNSServers  = 2
)

// revocationClockSkew is how far the clock of a revocation list's issuer may be ahead.
const revocationClockSkew = time.Minute

var (
	// plainCommonName matches the names that need no escaping in a client's configuration.
	plainCommonName = lazy.Regexp(`^[\w *.@-]{1,64}$`)
	logStreamName   = lazy.Regexp(`^[^:*]{1,512}$`)
)

// applyVPNSettings changes an endpoint by the members that a request has. Creating an endpoint uses it too.
func (a *API) applyVPNSettings(c *action.Call, e *model.ClientVPNEndpoint, in *gen.ModifyClientVpnEndpointRequest) (err error) {
	e.Description, e.SplitTunnel = ptr.Or(in.Description, e.Description), ptr.Or(in.SplitTunnel, e.SplitTunnel)
	e.Port, e.SessionHours = int(ptr.Or(in.VpnPort, int64(e.Port))), int(ptr.Or(in.SessionTimeoutHours, int64(e.SessionHours)))
	e.DisconnectOnTimeout = ptr.Or(in.DisconnectOnSessionTimeout, e.DisconnectOnTimeout)
	switch {
	case e.Port != 443 && e.Port != 1194:
		return invalidVPNValue("The VPN port must be 443 or 1194.")
	case !slices.Contains([]int{8, 10, 12, 24}, e.SessionHours):
		return invalidVPNValue("The session timeout must be 8, 10, 12 or 24 hours.")
	}
	if err := checkVPNDescription(e.Description); err != nil {
		return err
	}
	if err := setVPNBanner(e, in.ClientLoginBannerOptions); err != nil {
		return err
	}
	if err := setVPNDNSServers(e, in.DnsServers); err != nil {
		return err
	}
	if err := setVPNLog(c, e, in.ConnectionLogOptions); err != nil {
		return err
	}
	if err := a.setVPNNetwork(c, e, in.VpcId, in.SecurityGroupIds); err != nil || in.ServerCertificateArn == nil {
		return err
	}
	e.ServerCertificate = *in.ServerCertificateArn
	return checkVPNCertificate(c, e.ServerCertificate, clientvpn.CheckServer)
}

func checkVPNDescription(text string) error {
	if utf8.RuneCountInString(text) > maxVPNDescription {
		return invalidVPNValue("A description can have at most %d characters.", maxVPNDescription)
	}
	return nil
}

// checkVPNCertificate checks one of the caller's certificates in ACM.
func checkVPNCertificate(c *action.Call, arn string, check func(*model.Certificate) error) error {
	certificate := store.Certificates.Get(c, arn)
	if certificate == nil || !certificate.OwnedBy(c.Account, c.Region) {
		return invalidVPNValue("The certificate %.200s does not exist. Import it into ACM in this region.", arn)
	}
	if err := check(certificate); err != nil {
		return invalidVPNValue("The certificate %s cannot be used: %v.", arn, err)
	}
	return nil
}

func setVPNBanner(e *model.ClientVPNEndpoint, in *gen.ClientLoginBannerOptions) error {
	if in == nil {
		return nil
	}
	if !ptr.Or(in.Enabled, in.BannerText != nil) {
		e.Banner = ""
		return nil
	}
	if e.Banner = ptr.Or(in.BannerText, e.Banner); e.Banner == "" || utf8.RuneCountInString(e.Banner) > maxVPNBanner {
		return invalidVPNValue("An enabled banner needs a text of 1 to %d characters.", maxVPNBanner)
	}
	return nil
}

func setVPNDNSServers(e *model.ClientVPNEndpoint, in *gen.DnsServersOptionsModifyStructure) error {
	if in == nil {
		return nil
	}
	e.DNSServers = nil
	if !ptr.Or(in.Enabled, true) {
		return nil
	}
	if len(in.CustomDnsServers) > maxVPNDNSServers {
		return invalidVPNValue("An endpoint can have at most %d DNS servers.", maxVPNDNSServers)
	}
	for _, text := range in.CustomDnsServers {
		server, err := netip.ParseAddr(text)
		if err != nil || !server.Is4() {
			return invalidVPNValue("The DNS server '%s' is not an IPv4 address.", apierr.Clip(text))
		}
		e.DNSServers = append(e.DNSServers, server)
	}
	return nil
}

func setVPNLog(c *action.Call, e *model.ClientVPNEndpoint, in *gen.ConnectionLogOptions) error {
	if in == nil {
		return nil
	}
	e.LogGroup, e.LogStream = "", ""
	if !ptr.Val(in.Enabled) {
		return nil
	}
	e.LogGroup, e.LogStream = ptr.Val(in.CloudwatchLogGroup), ptr.Or(in.CloudwatchLogStream, e.ID)
	switch {
	case e.LogGroup == "":
		return resource.MissingParameter("ConnectionLogOptions.CloudwatchLogGroup")
	case !store.LogGroupsByName.Has(c, store.Key(c.Account, c.Region, e.LogGroup)):
		return invalidVPNValue("The log group '%s' does not exist. Create it first.", apierr.Clip(e.LogGroup))
	case !logStreamName.MatchString(e.LogStream):
		return invalidVPNValue("The name of a log stream can have at most 512 characters, without ':' and '*'.")
	}
	return nil
}

// setVPNNetwork sets an endpoint's VPC and security groups. An endpoint that gets another VPC without groups gets the
// VPC's default group.
func (a *API) setVPNNetwork(c *action.Call, e *model.ClientVPNEndpoint, vpc *string, groups []string) error {
	if vpc == nil {
		if len(groups) > 0 {
			return invalidVPNValue("Security groups cannot be set without a VpcId.")
		}
		return nil
	}
	v, err := resource.VPCs.Require(c, *vpc)
	switch {
	case err != nil:
		return err
	case v.ID == e.VPC && len(groups) == 0:
		return nil
	case v.ID != e.VPC && lifecycle.VPNServer(c, e.ID) != nil:
		return invalidVPNValue("The endpoint has target networks in %s. Disassociate them before you use another VPC.", e.VPC)
	}
	e.VPC = v.ID
	e.Groups, err = a.ResolveGroups(c, v.ID, groups, nil)
	return err
}

func importRevocations(c *action.Call, in *gen.ImportClientVpnClientCertificateRevocationListRequest) (
	*gen.ImportClientVpnClientCertificateRevocationListResult, error,
) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	list, err := clientvpn.ParseRevocations(*in.CertificateRevocationList)
	switch {
	case err != nil:
		return nil, invalidVPNValue("Cannot read the certificate revocation list: %v.", err)
	case !clientvpn.Signs(store.Certificates.Get(c, e.ClientAuthority), list):
		return nil, invalidVPNValue("The certificate revocation list is not signed by the CA of the endpoint's clients.")
	case !list.NextUpdate.IsZero() && list.NextUpdate.Before(c.Now()):
		return nil, invalidVPNValue("The certificate revocation list has expired, and would keep all clients out. Generate a new list.")
	case list.ThisUpdate.After(c.Now().Add(revocationClockSkew)):
		return nil, invalidVPNValue("The certificate revocation list is not valid before %s, and would keep all clients out until then. "+
			"Check the clock of the machine that generated it.", list.ThisUpdate.Format(time.RFC3339))
	}
	e.Revocations = string(pem.EncodeToMemory(&pem.Block{Type: "X509 CRL", Bytes: list.Raw})) // hosts never read the user's own bytes
	return &gen.ImportClientVpnClientCertificateRevocationListResult{Return: new(true)}, store.ClientVPNEndpoints.Put(c.Tx, e)
}

func exportRevocations(c *action.Call, in *gen.ExportClientVpnClientCertificateRevocationListRequest) (
	*gen.ExportClientVpnClientCertificateRevocationListResult, error,
) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	out := new(gen.ExportClientVpnClientCertificateRevocationListResult)
	if e.Revocations != "" {
		out.CertificateRevocationList, out.Status = &e.Revocations, &gen.ClientCertificateRevocationListStatus{Code: new("active")}
	}
	return out, nil
}
