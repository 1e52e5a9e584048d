package e2e

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// relayedClient returns a function that calls the API from inside a tiny guest. That guest has no TLS client, so it relays
// the connections from one of its ports to port 443 of target. The function returns the response or the error as text.
// An action of S3 is a method, a path and an optional body, with spaces between them.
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
		if service != "s3" {
			return fmt.Sprint(harness.Call(t.Context(), api, service+":"+action))
		}
		words := append(strings.Fields(action), "")
		request, err := http.NewRequestWithContext(t.Context(), words[0], words[1], nil)
		require.NoError(t, err)
		response, err := api.Send(request, service, []byte(words[2]))
		if err != nil {
			return err.Error()
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		return fmt.Sprint(response.Status, " ", string(body), " ", err)
	}
}

// TestVPCEndpoints sends a real guest's requests through an interface endpoint and a gateway endpoint.
//
//testrun:covers hostagent/network/api hostagent/network/dns controlplane/client/operator
func TestVPCEndpoints(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m := real(t, "--guest-resolvers", testkit.FreeAddress(t)) // an unknown name must not resolve to AWS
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

	m.MustAWS(nil, "s3api", "create-bucket", "--bucket", "files", "--create-bucket-configuration", "LocationConstraint="+Region)
	forS3 := member(m.must("CreateVpcEndpoint", "VpcId", vpc, "VpcEndpointType", "Interface", "ServiceName", "com.amazonaws."+Region+".s3",
		"SubnetId.1", subnet, "SecurityGroupId.1", group, "PolicyDocument",
		`{"Statement":{"Effect":"Allow","Principal":"*","Action":["s3:GetObject","s3:PutObject"],"Resource":"*"}}`), "vpcEndpointId")
	s3Name := "s3." + Region + ".amazonaws.com"
	s3Address := member(m.must("DescribeNetworkInterfaces", "Filter.1.Name", "description", "Filter.1.Value.1", "*"+forS3), "privateIpAddress")
	testkit.Wait(t, patience, "the address of "+s3Name, func() bool { return strings.Contains(m.sh(t, id, "nslookup "+s3Name), s3Address) })
	s3 := m.relayedClient(t, id, 2445, s3Address)
	testkit.Wait(t, patience, "an upload", func() bool { return strings.HasPrefix(s3(s3Name, "s3", "PUT /files/a stored"), "200") })
	expect(s3(s3Name, "s3", "GET /files/a"), "200 OK stored")
	expect(s3(s3Name, "s3", "DELETE /files/a"), "403")
	expect(direct("api.mica.internal", "s3", "DELETE /files/a"), "204")

	gateway := member(m.must("CreateVpcEndpoint", "VpcId", vpc, "ServiceName", "com.amazonaws."+Region+".ec2", "PolicyDocument", policy,
		"RouteTableId.1", member(m.must("DescribeRouteTables"), "routeTableId")), "vpcEndpointId")
	expect(direct("api.mica.internal", "ec2", "DescribeVpcs"), vpc)
	expect(direct("api.mica.internal", "ec2", "DescribeSubnets"), "no VPC endpoint policy allows")
	expect(direct("api.mica.internal", "sts", "GetCallerIdentity"), ":root")

	m.must("DeleteVpcEndpoints", "VpcEndpointId.1", endpoint, "VpcEndpointId.2", gateway, "VpcEndpointId.3", forS3)
	m.until("<state>deleted<", "DescribeVpcEndpoints", "VpcEndpointId.1", endpoint)
	expect(direct("api.mica.internal", "ec2", "DescribeSubnets"), subnet)
	expect(m.sh(t, id, connect), "closed")
}
