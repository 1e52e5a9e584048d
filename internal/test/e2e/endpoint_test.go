package e2e

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// relayedClient returns a function that calls the API from inside a tiny guest. That guest has no TLS client, so it relays
// the connections from one of its ports to port 443 of target. The function returns the response or the error as text.
func (m *Mica) relayedClient(t *testing.T, id string, port int, target string) func(host, service, action string) string {
	t.Helper()
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM([]byte(m.sh(t, id, "wget -q -O - http://169.254.169.254/mica/ca.pem"))) {
		t.Fatal("the guest did not get the CA's certificate")
	}
	m.must("AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "tcp", "FromPort", fmt.Sprint(port), "ToPort", fmt.Sprint(port),
		"CidrIp", "0.0.0.0/0")
	m.sh(t, id, fmt.Sprintf("(setsid nc -ll -p %d -e nc %s 443 </dev/null >/dev/null 2>&1 &)", port, target))
	relay := fmt.Sprintf("%s:%d", m.describe(t, id)[0].Public, port)
	client := &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12},
		DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, relay)
		},
	}}
	return func(host, service, action string) string {
		api := harness.Client(client, "https://"+host, Region, m.Keys.Access, m.Keys.Secret)
		response, err := harness.Call(t.Context(), api, service+":"+action)
		return fmt.Sprint(response, err)
	}
}

// TestVPCEndpoints sends a real guest's requests through an interface endpoint and a gateway endpoint.
func TestVPCEndpoints(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m := real(t, "vpce", "--guest-resolvers", testkit.FreeAddress(t)) // an unknown name must not resolve to AWS
	id := member(m.must("RunInstances", m.withShell("ImageId", m.ImportTiny(), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
		"MetadataOptions.HttpTokens", "optional")...), "instanceId")
	described := m.must("DescribeInstances")
	vpc, subnet := member(described, "vpcId"), member(described, "subnetId")
	group := member(m.must("CreateSecurityGroup", "GroupName", "endpoint", "GroupDescription", "endpoint"), "groupId")
	const policy = `{"Statement":{"Effect":"Allow","Principal":"*","Action":"ec2:DescribeVpcs","Resource":"*",
		"Condition":{"StringLike":{"aws:SourceVpce":"vpce-*"}}}}`
	created := m.must("CreateVpcEndpoint", "VpcId", vpc, "VpcEndpointType", "Interface", "ServiceName", "com.amazonaws."+Region+".ec2",
		"SubnetId.1", subnet, "SecurityGroupId.1", group, "PolicyDocument", policy)
	endpoint, own, private := member(created, "vpcEndpointId"), member(created, "dnsName"), "ec2."+Region+".amazonaws.com"
	m.until("<state>available<", "DescribeVpcEndpoints")
	address := member(m.must("DescribeNetworkInterfaces", "Filter.1.Name", "interface-type", "Filter.1.Value.1", "vpc_endpoint"), "privateIpAddress")
	for _, name := range []string{private, own} {
		testkit.Wait(t, patience, "the address of "+name, func() bool { return strings.Contains(m.sh(t, id, "nslookup "+name), address) })
	}

	connect := "timeout 3 nc " + address + " 443 -e echo >/dev/null && echo open || echo closed"
	if got := m.sh(t, id, connect); got != "closed" {
		t.Errorf("without a rule in the security group, the port is %q", got)
	}
	m.must("AuthorizeSecurityGroupIngress", "GroupId", group, "IpProtocol", "tcp", "FromPort", "443", "ToPort", "443", "CidrIp", "172.31.0.0/16")
	testkit.Wait(t, patience, "the rule to apply", func() bool { return m.sh(t, id, connect) == "open" })

	expect := func(got, want string) {
		t.Helper()
		if !strings.Contains(got, want) {
			t.Errorf("want %q in %s", want, got)
		}
	}
	call, direct := m.relayedClient(t, id, 2443, address), m.relayedClient(t, id, 2444, "169.254.169.254")
	testkit.Wait(t, patience, "the relay", func() bool { return strings.Contains(direct("api.mica.internal", "ec2", "DescribeSubnets"), subnet) })
	expect(call(private, "ec2", "DescribeVpcs"), vpc)
	expect(call(own, "ec2", "DescribeVpcs"), vpc)
	expect(call(private, "ec2", "CreateInternetGateway"), "no VPC endpoint policy allows")
	expect(call(private, "sts", "GetCallerIdentity"), "serves only")
	expect(direct(private, "ec2", "DescribeVpcs"), "certificate")
	testkit.Wait(t, patience, "the audit record", func() bool {
		return strings.Contains(m.MustAWS(nil, "cloudtrail", "lookup-events", "--lookup-attributes",
			"AttributeKey=EventName,AttributeValue=CreateInternetGateway"), `\"vpcEndpointId\":\"`+endpoint)
	})

	gateway := member(m.must("CreateVpcEndpoint", "VpcId", vpc, "ServiceName", "com.amazonaws."+Region+".ec2", "PolicyDocument", policy,
		"RouteTableId.1", member(m.must("DescribeRouteTables"), "routeTableId")), "vpcEndpointId")
	expect(direct("api.mica.internal", "ec2", "DescribeVpcs"), vpc)
	expect(direct("api.mica.internal", "ec2", "DescribeSubnets"), "no VPC endpoint policy allows")
	expect(direct("api.mica.internal", "sts", "GetCallerIdentity"), ":root")

	m.must("DeleteVpcEndpoints", "VpcEndpointId.1", endpoint, "VpcEndpointId.2", gateway)
	testkit.Wait(t, patience, "the deletion", func() bool { return !strings.Contains(m.must("DescribeVpcEndpoints"), endpoint) })
	expect(direct("api.mica.internal", "ec2", "DescribeSubnets"), subnet)
	expect(m.sh(t, id, connect), "closed")
}
