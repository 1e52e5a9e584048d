package ec2_test

import (
	"context"
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"math/big"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/clientvpn"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/vpnca"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	createVPN = `CreateClientVpnEndpoint {"ClientCidrBlock":"10.252.0.0/22","ServerCertificateArn":"$server","ConnectionLogOptions":{"Enabled":false},
		"Authentication":[{"Type":"certificate-authentication","MutualAuthentication":{"ClientRootCertificateChainArn":"$server"}}]%s}`
	modifyVPN    = `ModifyClientVpnEndpoint {"ClientVpnEndpointId":"$id",%s}`
	showVPN      = `DescribeClientVpnEndpoints {"ClientVpnEndpointId":["$id"]}`
	associateVPN = `AssociateClientVpnTargetNetwork {"ClientVpnEndpointId":"$id","SubnetId":"%s"}`
	authorizeVPN = `AuthorizeClientVpnIngress {"ClientVpnEndpointId":"$id","AuthorizeAllGroups":true,"TargetNetworkCidr":%q}`
	routeVPN     = `CreateClientVpnRoute {"ClientVpnEndpointId":"$id","DestinationCidrBlock":%q,"TargetVpcSubnetId":"%s"}`
)

func succeeds[T any](t *testing.T) func(T, error) T {
	return func(value T, err error) T {
		t.Helper()
		require.NoError(t, err)
		return value
	}
}

// newVPNCloud returns a caller with the variables vpc, subnet, second (in another zone), group, server (a certificate) and
// id (an endpoint), and the CA of that certificate.
func newVPNCloud(t *testing.T) (*servicetest.Caller, *vpnca.Authority) {
	c := servicetest.NewCaller(t, "ec2", func(cfg *services.Config) {
		cfg.EC2.Regions[0].Zones = append(cfg.EC2.Regions[0].Zones, ec2.Zone{Name: servicetest.Region + "z", ID: "euc1-az9"})
		cfg.EC2.Quotas = map[string]int{"rules-per-client-vpn-endpoint": 2, "routes-per-client-vpn-network": 2, "client-vpn-endpoints-per-region": 2}
	})
	v, ca := c.Vars, succeeds[*vpnca.Authority](t)(vpnca.New("test"))
	v["vpc"] = c.Do(`CreateVpc {"CidrBlock":"10.0.0.0/16"}`).Get("Vpc.VpcId")
	const subnet = `CreateSubnet {"VpcId":"$vpc","CidrBlock":%q,"AvailabilityZone":%q}`
	v["subnet"] = c.Do(subnet, "10.0.1.0/24", servicetest.Zone).Get("Subnet.SubnetId")
	v["second"] = c.Do(subnet, "10.0.2.0/24", servicetest.Region+"z").Get("Subnet.SubnetId")
	v["group"] = c.Do(`CreateSecurityGroup {"VpcId":"$vpc","GroupName":"vpn","GroupDescription":"vpn"}`).Get("GroupId")
	v["server"] = importVPNCertificate(c, succeeds[vpnca.Certificate](t)(ca.Server("vpn.example")), ca.PEM)
	v["id"] = c.Do(createVPN, "").Want("Status.Code", "pending-associate").Get("ClientVpnEndpointId")
	return c, ca
}

func importVPNCertificate(c *servicetest.Caller, certificate vpnca.Certificate, chain []byte) string {
	encode := base64.StdEncoding.EncodeToString
	return c.Do(`acm:ImportCertificate {"Certificate":%q,"PrivateKey":%q}`, encode(slices.Concat(certificate.PEM, chain)), encode(certificate.Key)).
		Get("CertificateArn")
}

// runVPNNodes gives the hosts OpenVPN, and lets them report that the servers run or are gone.
func runVPNNodes(tx *store.Tx) (err error) {
	for h := range store.Hosts.List(tx) {
		next := *h
		next.Features = slices.Compact(append(slices.Clone(h.Features), model.FeatureClientVPN))
		err = errors.Join(err, store.Hosts.Put(tx, &next))
	}
	for n := range store.ClientVPNNodes.List(tx) {
		if n.State == model.NATDeleting {
			err = errors.Join(err, lifecycle.ReportNetworkNode(tx, n.Host, n.ID, true))
			continue
		}
		err = errors.Join(err, lifecycle.ReconcileNetworkNode(tx, n.ID))
		if host := store.ClientVPNNodes.Get(tx, n.ID).Host; host != "" {
			err = errors.Join(err, lifecycle.ReportVPN(tx, host, n.ID, ""))
		}
	}
	return err
}

func TestClientVPNSettings(t *testing.T) {
	c, ca := newVPNCloud(t)
	client := succeeds[vpnca.Certificate](t)(ca.Client("client"))
	c.Vars["client"], c.Vars["bare"] = importVPNCertificate(c, client, ca.PEM), importVPNCertificate(c, client, nil)
	for change, want := range map[string]string{
		`"VpnPort":22`:                        "443 or 1194",
		`"SessionTimeoutHours":9`:             "8, 10, 12 or 24",
		`"SecurityGroupId":["$group"]`:        "without a VpcId",
		`"ServerCertificateArn":"$client"`:    "server authentication",
		`"ServerCertificateArn":"$bare"`:      "no root CA",
		`"ServerCertificateArn":"${server}x"`: "does not exist",

		`"DnsServers":{"CustomDnsServers":["10.0.0.2\"\nup /bin/sh"]}`:          "not an IPv4 address",
		`"ClientLoginBannerOptions":{"Enabled":true}`:                           "needs a text",
		`"ConnectionLogOptions":{"Enabled":true,"CloudwatchLogGroup":"absent"}`: "does not exist",
	} {
		c.Refused("InvalidParameterValue: "+want, modifyVPN, change)
	}
	c.Refused("Unsupported: federated-authentication", strings.Replace(createVPN, "certificate-auth", "federated-auth", 1), "")
	c.Refused("InvalidParameterValue: /12 to /22", strings.Replace(createVPN, "/22", "/24", 1), "")
	c.Refused("InvalidParameterValue: public addresses", strings.Replace(createVPN, "10.252.0.0", "100.127.0.0", 1), "")
	c.Root(servicetest.Operator, servicetest.Region).Refused("InvalidParameterValue: does not exist", createVPN, "")

	c.Do(modifyVPN, `"VpnPort":1194,"VpcId":"$vpc","SecurityGroupId":["$group"],"DnsServers":{"Enabled":true,"CustomDnsServers":["10.0.0.2"]}`)
	address := c.Do(showVPN).Want("ClientVpnEndpoints.0.DnsServers.0", "10.0.0.2").Get("ClientVpnEndpoints.0.DnsName")
	exported := c.Do(`ExportClientVpnClientConfiguration {"ClientVpnEndpointId":"$id"}`).Get("ClientConfiguration")
	for _, want := range []string{"remote " + address + " 1194\n", "remote-cert-tls server\n", `verify-x509-name "vpn.example" name`, string(ca.PEM)} {
		if !strings.Contains(exported, want) {
			t.Errorf("the configuration lacks %q:\n%s", want, exported)
		}
	}
	c.Refused("InvalidAddress.NotFound", `AllocateAddress {"Address":%q}`, address)
	c.Refused("DependencyViolation", `DeleteSecurityGroup {"GroupId":"$group"}`)
	c.Refused("ResourceInUseException: "+c.Vars["id"], `acm:DeleteCertificate {"CertificateArn":"$server"}`)
	second := c.Do(createVPN, "").Get("ClientVpnEndpointId")
	c.Refused("ClientVpnEndpointLimitExceeded", createVPN, "")
	for _, id := range []string{c.Vars["id"], second} {
		c.Do(`DeleteClientVpnEndpoint {"ClientVpnEndpointId":%q}`, id)
	}
	c.Do(`AllocateAddress {"Address":%q}`, address)
	c.Do(`acm:DeleteCertificate {"CertificateArn":"$server"}`)
}

func TestClientVPNRevocationList(t *testing.T) {
	c, ca := newVPNCloud(t)
	const load = `ImportClientVpnClientCertificateRevocationList {"ClientVpnEndpointId":"$id","CertificateRevocationList":%q}`
	list := succeeds[string](t)(ca.RevocationList("1f"))
	namesake := succeeds[*vpnca.Authority](t)(vpnca.New("test"))
	c.Refused("InvalidParameterValue: not signed", load, succeeds[string](t)(namesake.RevocationList("1f")))
	c.Refused("InvalidParameterValue: one X509 CRL", load, string(ca.PEM))
	pair := succeeds[tls.Certificate](t)(tls.X509KeyPair(ca.PEM, ca.Key))
	for want, from := range map[string]time.Time{"has expired": time.Now().AddDate(0, 0, -2), "not valid before": time.Now().Add(time.Hour)} {
		template := &x509.RevocationList{Number: big.NewInt(1), ThisUpdate: from, NextUpdate: from.AddDate(0, 0, 1)}
		der := succeeds[[]byte](t)(x509.CreateRevocationList(rand.Reader, template, pair.Leaf, pair.PrivateKey.(crypto.Signer)))
		c.Refused("InvalidParameterValue: "+want, load, pem.EncodeToMemory(&pem.Block{Type: "X509 CRL", Bytes: der}))
	}
	c.Do(load, "a comment\n"+list)
	c.Do(`ExportClientVpnClientCertificateRevocationList {"ClientVpnEndpointId":"$id"}`).Want("CertificateRevocationList", list)

	v := c.DB.Stale()
	problems := strings.Join(clientvpn.Problems(v, store.ClientVPNEndpoints.Get(v, c.Vars["id"]), time.Now().AddDate(20, 0, -7)), "\n")
	for _, want := range []string{"no target network", "no authorization rule", "server certificate is valid until", "revocation list is valid until"} {
		if !strings.Contains(problems, want) {
			t.Errorf("the problems lack %q:\n%s", want, problems)
		}
	}
}

func TestClientVPNTargetNetworks(t *testing.T) {
	c, _ := newVPNCloud(t)
	const (
		networks     = `DescribeClientVpnTargetNetworks {"ClientVpnEndpointId":"$id","AssociationIds":[%q]}`
		disassociate = `DisassociateClientVpnTargetNetwork {"ClientVpnEndpointId":"$id","AssociationId":%q}`
		eni          = `DescribeNetworkInterfaces {"Filter":[{"Name":"subnet-id","Value":["$subnet"]}]}`
		status       = "ClientVpnTargetNetworks.0.Status."
	)
	c.Refused("InvalidClientVpnActiveAssociationNotFound", routeVPN, "0.0.0.0/0", "$subnet")
	first := c.Do(associateVPN, "$subnet").Get("AssociationId")
	if got := c.Do(networks, first).Want(status+"Code", "associating").Get(status + "Message"); !strings.Contains(got, "Install openvpn") {
		t.Errorf("without a host that has OpenVPN: %q", got)
	}
	c.Refused("InvalidClientVpnSubnetId.DuplicateAz", associateVPN, "$subnet")
	second := c.Do(associateVPN, "$second").Get("AssociationId")
	c.Update(runVPNNodes)
	c.Do(networks, first).Want(status+"Code", "associated")
	c.Do(networks, second).Want(status+"Message", "Standby. Clients use "+c.Vars["subnet"]+".")
	if n := store.ClientVPNNodes.Get(c.DB.Stale(), second); n.Host != "" {
		t.Errorf("the standby is on %s", n.Host)
	}
	c.Do(`ApplySecurityGroupsToClientVpnTargetNetwork {"ClientVpnEndpointId":"$id","VpcId":"$vpc","SecurityGroupId":["$group"]}`)
	c.Do(eni).Want("NetworkInterfaces.0.Groups.0.GroupId", c.Vars["group"]).Want("NetworkInterfaces.0.RequesterManaged", "true")

	hasPublic := func() bool {
		v := c.DB.Stale()
		return store.Interfaces.Get(v, store.ClientVPNNodes.Get(v, first).Interface).PublicIP.IsValid()
	}
	const deleteRoute = `DeleteClientVpnRoute {"ClientVpnEndpointId":"$id","DestinationCidrBlock":%q,"TargetVpcSubnetId":"$subnet"}`
	c.Do(routeVPN, "0.0.0.0/0", "$subnet")
	if !hasPublic() {
		t.Error("a route to the internet gives the interface no public address")
	}
	c.Refused("InvalidClientVpnDuplicateRoute", routeVPN, "0.0.0.0/0", "$subnet")
	c.Refused("ClientVpnRouteLimitExceeded", routeVPN, "10.9.0.0/16", "$subnet")
	c.Refused("InvalidParameterValue: added with its target network", deleteRoute, "10.0.0.0/16")
	c.Do(deleteRoute, "0.0.0.0/0")
	if hasPublic() {
		t.Error("the interface keeps its public address")
	}

	c.Refused("InvalidParameterValue: has target networks", `DeleteClientVpnEndpoint {"ClientVpnEndpointId":"$id"}`)
	c.Do(disassociate, first)
	v := c.DB.Stale()
	if got := clientvpn.Problems(v, store.ClientVPNEndpoints.Get(v, c.Vars["id"]), time.Now()); !strings.Contains(strings.Join(got, " "), "not started") {
		t.Errorf("the problems before the standby's host has reported: %q", got)
	}
	c.Do(networks, first).Want(status+"Code", "disassociating")
	c.Refused("DependencyViolation", `DeleteSubnet {"SubnetId":"$subnet"}`)
	c.Update(runVPNNodes)
	c.Do(networks, first).Want("ClientVpnTargetNetworks.#", "0")
	c.Do(`DeleteSubnet {"SubnetId":"$subnet"}`)
	c.Do(showVPN).Want("ClientVpnEndpoints.0.Status.Code", "available")
	c.Do(`DescribeClientVpnRoutes {"ClientVpnEndpointId":"$id"}`).Want("Routes.#", "1").Want("Routes.0.TargetSubnet", c.Vars["second"])
}

func TestClientVPNRulesAndPaths(t *testing.T) {
	c, _ := newVPNCloud(t)
	c.Do(associateVPN, "$subnet")
	c.Do(`CreateNetworkInterface {"SubnetId":"$second","PrivateIpAddress":"10.0.2.9"}`)
	blockedBy := func(to, want string) {
		t.Helper()
		header := model.Header{Protocol: "tcp", Destination: netip.MustParseAddr(to), ToPort: 22}
		got := ""
		for _, o := range reach.Walk(c.DB.Stale(), reach.Query{Source: c.Vars["id"], Header: header}).Obstacles {
			got = o.Code
		}
		if got != want {
			t.Errorf("to %s: blocked by %q, want %q", to, got, want)
		}
	}
	blockedBy("10.0.2.9", "BAD_STATE")
	c.Update(runVPNNodes)
	blockedBy("10.0.2.9", "CLIENT_VPN_NO_AUTHORIZATION_RULE")
	c.Do(authorizeVPN, "10.0.2.0/24")
	blockedBy("10.0.2.9", "")
	blockedBy("10.1.0.1", "NO_ROUTE_TO_DESTINATION")
	blockedBy("10.252.0.3", "CLIENT_VPN_BLOCKED_DESTINATION")
	c.Do(`RevokeSecurityGroupEgress {"GroupId":"$group","IpPermissions":[{"IpProtocol":"-1","IpRanges":[{"CidrIp":"0.0.0.0/0"}]}]}`)
	c.Do(modifyVPN, `"VpcId":"$vpc","SecurityGroupId":["$group"]`)
	blockedBy("10.0.2.9", "SG_HAS_NO_RULES")

	c.Refused("InvalidClientVpnDuplicateAuthorizationRule", authorizeVPN, "10.0.2.0/24")
	c.Do(authorizeVPN, "10.0.3.0/24")
	c.Refused("ClientVpnAuthorizationRuleLimitExceeded", authorizeVPN, "10.0.4.0/24")
	const revoke = `RevokeClientVpnIngress {"ClientVpnEndpointId":"$id","RevokeAllGroups":true,"TargetNetworkCidr":"10.0.2.0/24"}`
	c.Do(revoke)
	c.Refused("InvalidClientVpnEndpointAuthorizationRuleNotFound", revoke)
	c.Do(`DescribeClientVpnAuthorizationRules {"ClientVpnEndpointId":"$id"}`).Want("AuthorizationRules.#", "1")
}

func TestClientVPNPolicyLimitsTheCertificate(t *testing.T) {
	c, ca := newVPNCloud(t)
	c.Vars["other"] = importVPNCertificate(c, succeeds[vpnca.Certificate](t)(ca.Server("other")), ca.PEM)
	user := c.User(`{"Effect":"Allow","Action":"ec2:*","Resource":"*","Condition":{"ArnEquals":{"ec2:ServerCertificateArn":"$server"}}}`)
	user.Do(modifyVPN, `"Description":"mine"`)
	user.Denied(modifyVPN, `"ServerCertificateArn":"$other"`)
	user.Denied(strings.Replace(createVPN, "$server", "$other", 1), "")
}

func TestClientVPNLogNeedsPermission(t *testing.T) {
	c, _ := newVPNCloud(t)
	c.Do(`logs:CreateLogGroup {"logGroupName":"audit"}`)
	c.Do(`logs:CreateLogGroup {"logGroupName":"vpn"}`)
	user := c.User(`{"Effect":"Allow","Action":"ec2:*","Resource":"*"}`,
		`{"Effect":"Allow","Action":"logs:*","Resource":"arn:aws:logs:*:*:log-group:vpn:*"}`)
	const options = `{"Enabled":true,"CloudwatchLogGroup":%q}`
	create := strings.NewReplacer(`{"Enabled":false}`, options, "%s", "").Replace(createVPN)
	modify := strings.Replace(modifyVPN, "%s", `"ConnectionLogOptions":`+options, 1)
	for _, request := range []string{create, modify} {
		user.Denied(request, "audit")
		user.Do(request, "vpn")
	}
}

func TestClientVPNOfAnotherAccount(t *testing.T) {
	c, _ := newVPNCloud(t)
	stranger, tried := c.Root(servicetest.Operator, servicetest.Region), 0
	for a := range c.Env.Registry.Actions() {
		minimal, _ := url.ParseQuery(a.Of.Minimal[a.Name])
		if !minimal.Has("ClientVpnEndpointId") {
			continue
		}
		members := map[string]any{}
		for name := range minimal {
			if list, ok := strings.CutSuffix(name, ".1"); ok {
				members[list] = []string{"x"}
			} else {
				members[name] = c.Vars["id"]
			}
		}
		stranger.Refused("InvalidClientVpnEndpointId.NotFound", "%s %s", a.Name, succeeds[[]byte](t)(json.Marshal(members)))
		tried++
	}
	if tried < 17 {
		t.Errorf("only %d actions were tried", tried)
	}
	stranger.Refused("InvalidClientVpnEndpointId.NotFound", showVPN)
	stranger.Do(`DescribeClientVpnEndpoints {}`).Want("ClientVpnEndpoints.#", "0")
}

// clientVPNValues prepares what testdata/cli.txt cannot create with EC2's actions: a certificate, a revocation list and
// an endpoint whose server runs. It returns the script's values.
func (c *cloud) clientVPNValues(t *testing.T) []string {
	ca, own := succeeds[*vpnca.Authority](t)(vpnca.New("test")), model.Owned{Account: c.account, Region: c.region}
	certificate := &model.Certificate{ID: own.ARNOf("acm", "certificate/vpn"), Owned: own, Leaf: string(ca.PEM)}
	e := &model.ClientVPNEndpoint{ID: ids.New(ids.ClientVPN), Owned: own}
	node := &model.NetworkNode{ID: ids.New(ids.ClientVPNAssoc), Owned: own, ClientVPN: e.ID, Host: "host-vpn", State: model.NATAvailable}
	c.update(func(tx *store.Tx) error {
		return errors.Join(store.Certificates.Put(tx, certificate), store.ClientVPNEndpoints.Put(tx, e), store.ClientVPNNodes.Put(tx, node))
	})
	list := filepath.Join(t.TempDir(), "crl.pem")
	require.NoError(t, os.WriteFile(list, []byte(succeeds[string](t)(ca.RevocationList("1f"))), 0o600))
	return []string{"vpn_certificate=" + certificate.ID, "running_vpn=" + e.ID, "crl_file=" + list}
}

// oneVPNConnection answers for a host whose VPN server has one client.
func oneVPNConnection(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) {
	data, err := proto.Marshal(&agentpb.VPNConnectionList{Connections: []*agentpb.VPNConnection{{Id: "cvpn-connection-1", CommonName: "laptop"}}})
	return &agentpb.Reply{Data: data}, err
}
