package e2e

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const balanced = watching + `
elb, acm = (boto3.client(s, endpoint_url=os.environ["MICA_ENDPOINT"]) for s in ("elbv2", "acm"))
subnets = ec2.describe_subnets()["Subnets"]
def balancer(name, **more):
    return elb.create_load_balancer(Name=name, Subnets=[s["SubnetId"] for s in subnets], **more)["LoadBalancers"][0]
def targets(protocol, port, instance, **more):
    arn = elb.create_target_group(Name=protocol, Protocol=protocol, Port=port, VpcId=subnets[0]["VpcId"], HealthCheckIntervalSeconds=5, HealthyThresholdCount=2, **more)["TargetGroups"][0]["TargetGroupArn"]
    elb.register_targets(TargetGroupArn=arn, Targets=[{"Id": instance}])
    return arn
def listen(b, protocol, port, group, **more):
    elb.create_listener(LoadBalancerArn=b["LoadBalancerArn"], Protocol=protocol, Port=port, DefaultActions=[{"Type": "forward", "TargetGroupArn": group}], **more)
def health(group):
    return elb.describe_target_health(TargetGroupArn=group)["TargetHealthDescriptions"][0]["TargetHealth"]
`

// TestLoadBalancers checks that requests and connections reach a real guest, from outside and from the guest itself, as
// security groups allow. They also work while Mica is stopped.
func TestLoadBalancers(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	testkit.NeedProgram(t, "haproxy")
	nameServer := testkit.FreeAddress(t)
	m, pem := real(t, "--listen-dns", nameServer), testkit.Certificate(t, "web.test")
	id := m.launch(t, m.ImportTiny(), m.withShell("InstanceMarketOptions.MarketType", "spot")...)
	names := strings.Fields(m.Python(balanced + fmt.Sprintf("i, pem, front = %q, %q, %q", id, pem, m.Group("front", TCP(80), TCP(443), strings.Replace(TCP(5300), "tcp", "udp", 1))) + `
secure = [{"CertificateArn": acm.import_certificate(Certificate=pem, PrivateKey=pem)["CertificateArn"]}]
app, net = balancer("app", SecurityGroups=[front]), balancer("net", Type="network")
node = ec2.describe_network_interfaces(Filters=[{"Name": "description", "Values": ["ELB app/*"]}])["NetworkInterfaces"][0]
web, tcp, udp = targets("HTTP", 80, i), targets("TCP", 80, i), targets("UDP", 5300, node["PrivateIpAddress"], TargetType="ip", HealthCheckPort="80")
listen(app, "HTTP", 80, web); listen(app, "HTTP", 81, web); listen(app, "HTTPS", 443, web, Certificates=secure)
listen(net, "TCP", 80, tcp); listen(net, "TLS", 443, tcp, Certificates=secure); listen(net, "UDP", 53, udp)
until("the guest's group to stop the checks", lambda: health(web).get("Reason") == "Target.Timeout")
ec2.authorize_security_group_ingress(GroupName="default", IpProtocol="-1", CidrIp="172.31.0.0/16")
ec2.authorize_security_group_ingress(GroupName="default", IpProtocol="tcp", FromPort=80, ToPort=80, CidrIp="0.0.0.0/0") # net keeps client addresses
until("health", lambda: all(health(g)["State"] == "healthy" for g in (web, tcp, udp)))
assert [b["State"] for b in elb.describe_load_balancers()["LoadBalancers"]] == [{"Code": "active"}] * 2
print(app["DNSName"], net["DNSName"], node["NetworkInterfaceId"])`))
	var addresses []string
	for _, name := range names[:2] {
		if got := m.sh(t, id, "wget -q -O- http://"+name); got != id {
			t.Errorf("the guest gets %q from %s", got, name)
		}
		answer, err := dns.Exchange(new(dns.Msg).SetQuestion(name+".", dns.TypeA), nameServer)
		if err != nil || len(answer.Answer) != 2 {
			t.Fatalf("%s: %v, %v", name, answer, err)
		}
		for _, a := range answer.Answer {
			addresses = append(addresses, a.(*dns.A).A.String())
		}
	}
	if Reachable(addresses[0], 81) {
		t.Error("a listener is reached that its security group does not open")
	}
	const metadata = `wget -q -O- http://169.254.169.254/latest/meta-data/instance-life-cycle`
	if got := m.sh(t, id, metadata); got != "spot" {
		t.Errorf("its metadata says %q", got)
	}
	m.Python(balanced + `
arn = elb.describe_load_balancers(Names=["app"])["LoadBalancers"][0]["LoadBalancerArn"]
until("the request is counted", lambda: stat("AWS/ApplicationELB", "RequestCount", "Sum", LoadBalancer=arn.split("/", 1)[1]) == [1])`)

	m.Kill()
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	client := &http.Client{Timeout: patience, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: "web.test"}, ForceAttemptHTTP2: true}}
	for _, address := range addresses {
		for _, scheme := range []string{"http://", "https://"} {
			answer, err := client.Get(scheme + address)
			require.NoError(t, err)
			if body, _ := io.ReadAll(answer.Body); strings.TrimSpace(string(body)) != id {
				t.Errorf("%s%s answers %q", scheme, address, body)
			}
			answer.Body.Close()
		}
	}
	datagramsReturn(t, m.Prefix+"-"+names[2], addresses[3]+":53")
	key := strings.Fields(string(pem[bytes.Index(pem, []byte("PRIVATE KEY")):]))[3]
	if out, _ := exec.Command("grep", "-rlF", "-D", "skip", "--", key, filepath.Join(m.Dir, "data")).Output(); len(out) > 0 {
		t.Errorf("the private key can be read in %s", out)
	}

	m.Up()
	m.Python(balanced + `
for b in elb.describe_load_balancers()["LoadBalancers"]: elb.delete_load_balancer(LoadBalancerArn=b["LoadBalancerArn"])
until("their interfaces to go", lambda: len(ec2.describe_network_interfaces()["NetworkInterfaces"]) == 1)`)
	testkit.Wait(t, patience, "HAProxy to end", func() bool {
		all, _ := filepath.Glob("/proc/*/cwd")
		return !slices.ContainsFunc(all, func(link string) bool {
			dir, _ := os.Readlink(link)
			return strings.HasPrefix(dir, m.Dir) && strings.Contains(dir, "balancers")
		})
	})
}

// datagramsReturn sends a datagram to an address, and answers it from a namespace of the VPC, because the tiny guest
// has no program for that.
func datagramsReturn(t *testing.T, namespace, address string) {
	echo := exec.CommandContext(t.Context(), "ip", "netns", "exec", namespace, "/usr/bin/python3", "-c",
		`import socket; s = socket.socket(type=socket.SOCK_DGRAM); s.bind(("", 5300)); s.sendto(*s.recvfrom(9))`)
	conn, err := net.Dial("udp", address)
	require.NoError(t, errors.Join(err, echo.Start()))
	t.Cleanup(func() { conn.Close(); _ = echo.Wait() })
	testkit.Wait(t, time.Minute, "a datagram to return", func() bool {
		_ = conn.SetDeadline(time.Now().Add(time.Second))
		fmt.Fprint(conn, "ping")
		n, _ := conn.Read(make([]byte, 9))
		return n == 4
	})
}
