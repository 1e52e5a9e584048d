package conformance

import (
	"fmt"
	"net/url"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/vpnca"
)

const (
	anyTemplate  = "TemplateBody=Resources:%0A Queue:%0A  Type: AWS::SQS::Queue"
	newChangeSet = "StackName=planned&ChangeSetName=first&ChangeSetType=CREATE&" + anyTemplate
)

// preparedEffects are the requests with a client token that need other resources first.
var preparedEffects = map[string]func(Setup) string{
	"CreateTrafficMirrorFilter":     func(Setup) string { return "" },
	"CreateTrafficMirrorTarget":     Setup.mirrorTarget,
	"CreateTrafficMirrorFilterRule": func(s Setup) string { return s.mirrorFilter() + "&" + anyMirrorRule },
	"CreateTrafficMirrorSession": func(s Setup) string {
		source := plausible(s.DB.Stale())["NetworkInterfaceId"]
		target := s.create("tmt", "CreateTrafficMirrorTarget", s.mirrorTarget())
		return fmt.Sprintf("NetworkInterfaceId=%s&TrafficMirrorTargetId=%s&SessionNumber=1&%s", source, target, s.mirrorFilter())
	},

	"CreateChangeSet": func(Setup) string { return newChangeSet },

	"CreateClientVpnEndpoint":         Setup.newVPN,
	"AssociateClientVpnTargetNetwork": func(s Setup) string { return s.vpn() + "&SubnetId=" + s.subnet() },
	"AuthorizeClientVpnIngress":       func(s Setup) string { return s.vpn() + "&TargetNetworkCidr=10.0.0.0/8&AuthorizeAllGroups=true" },
	"CreateClientVpnRoute": func(s Setup) string {
		vpn := s.vpn()
		s.create("cvpn-assoc", "AssociateClientVpnTargetNetwork", vpn+"&SubnetId="+s.subnet())
		return vpn + "&DestinationCidrBlock=10.0.0.0/8&TargetVpcSubnetId=" + s.subnet()
	},
}

// create returns the ID of the resource that a request creates.
func (s Setup) create(prefix, action, query string) string {
	s.T.Helper()
	return idIn(s.T, prefix, s.Call(action, parseQuery(s.T, query)))
}

func (s Setup) subnet() string { return plausible(s.DB.Stale())["SubnetId"] }

func (s Setup) mirrorTarget() string {
	return "NetworkInterfaceId=" + s.create("eni", "CreateNetworkInterface", "SubnetId="+s.subnet())
}

func (s Setup) mirrorFilter() string {
	return "TrafficMirrorFilterId=" + s.create("tmf", "CreateTrafficMirrorFilter", "")
}

func (s Setup) vpn() string {
	return "ClientVpnEndpointId=" + s.create("cvpn-endpoint", "CreateClientVpnEndpoint", s.newVPN())
}

// newVPN stores a certificate, and returns the parameters of an endpoint that uses it.
func (s Setup) newVPN() string {
	ca, err := vpnca.New("test")
	if err != nil {
		s.T.Fatal(err)
	}
	own := model.Owned{Account: account, Region: region}
	certificate := &model.Certificate{ID: own.ARNOf("acm", "certificate/vpn"), Owned: own, Leaf: string(ca.PEM)}
	if err := s.DB.Update(s.T.Context(), store.Meta{}, func(tx *store.Tx) error { return store.Certificates.Put(tx, certificate) }); err != nil {
		s.T.Fatal(err)
	}
	return url.Values{
		"ClientCidrBlock": {"10.252.0.0/22"}, "ServerCertificateArn": {certificate.ID}, "ConnectionLogOptions.Enabled": {"false"},
		"Authentication.1.Type": {"certificate-authentication"}, "Authentication.1.MutualAuthentication.ClientRootCertificateChainArn": {certificate.ID},
	}.Encode()
}
