package e2e

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const zoned = balanced + `
r53 = boto3.client("route53", endpoint_url=os.environ["MICA_ENDPOINT"])
def zone(name, **more):
    for z in r53.list_hosted_zones()["HostedZones"]:
        if z["Name"] == name + ".": return z["Id"]
    return r53.create_hosted_zone(Name=name, CallerReference=name, **more)["HostedZone"]["Id"]
def record(zone, name, kind, value=None, **more):
    if value: more.update(TTL=1, ResourceRecords=[{"Value": value}])
    r53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch={"Changes": [{"Action": "UPSERT", "ResourceRecordSet": dict(Name=name, Type=kind, **more)}]})
`

// nameFlags starts Pebble, and returns the settings of a cloud that gets certificates from it, and the DNS listener's address.
// The listener is also the only resolver of Pebble, of the guests and of `mica doctor`.
func nameFlags(t *testing.T) (flags []string, listener string, ca *testkit.Pebble) {
	listener = testkit.FreeAddress(t)
	ca = testkit.StartPebble(t, listener)
	return []string{
		"--listen-dns", listener, "--guest-resolvers", listener, "--dns-domain", "cloud.test",
		"--acme-directory", ca.Directory, "--acme-ca", ca.CAFile, "--acme-accept-terms",
	}, listener, ca
}

// TestHostedZonesAndCertificates: a real guest resolves private and public zones, a health check of it steers a failover
// record, and a real HAProxy serves a certificate from Pebble and then its renewal.
//
//testrun:covers controlplane/compute/healthcheck controlplane/compute/nameserver controlplane/services/acm
//testrun:covers controlplane/services/route53 hostagent/network/dns proto/zone
func TestHostedZonesAndCertificates(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedProgram(t, "haproxy", "dig")
	flags, listener, ca := nameFlags(t)
	m := real(t, flags...)
	dig := func(name string) string {
		host, port, _ := net.SplitHostPort(listener)
		out, _ := exec.Command("dig", "-r", "@"+host, "-p", port, "+short", name).CombinedOutput()
		return strings.TrimSpace(string(out))
	}
	group := m.Group("web", TCP(80), TCP(443))
	id := m.launch(t, m.ImportTiny(), m.withShell()...)
	facts := strings.Fields(m.Python(zoned + fmt.Sprintf("i, group = %q, %q", id, group) + `
guest = ec2.describe_instances(InstanceIds=[i])["Reservations"][0]["Instances"][0]
private, public = zone("corp.test", VPC={"VPCRegion": ec2.meta.region_name, "VPCId": guest["VpcId"]}), zone("example.test")
record(private, "db.corp.test", "A", guest["PrivateIpAddress"])
arn = acm.request_certificate(DomainName="example.test", SubjectAlternativeNames=["*.example.test"], ValidationMethod="DNS")["CertificateArn"]
app, web = balancer("app", SecurityGroups=[group]), targets("HTTP", 80, i)
fails("UnsupportedCertificate", lambda: listen(app, "HTTPS", 443, web, Certificates=[{"CertificateArn": arn}]))
r = acm.describe_certificate(CertificateArn=arn)["Certificate"]["DomainValidationOptions"][0]["ResourceRecord"]
record(public, r["Name"], r["Type"], r["Value"])
until("the certificate", lambda: acm.describe_certificate(CertificateArn=arn)["Certificate"]["Status"] == "ISSUED")
listen(app, "HTTPS", 443, web, Certificates=[{"CertificateArn": arn}])
record(public, "example.test", "A", AliasTarget=dict(HostedZoneId=app["CanonicalHostedZoneId"], DNSName=app["DNSName"], EvaluateTargetHealth=False))
check = r53.create_health_check(CallerReference="web", HealthCheckConfig=dict(
    Type="HTTP_STR_MATCH", IPAddress=guest["PublicIpAddress"], SearchString=i, RequestInterval=10, FailureThreshold=1))["HealthCheck"]["Id"]
record(public, "www.example.test", "A", guest["PublicIpAddress"], SetIdentifier="1", Failover="PRIMARY", HealthCheckId=check)
record(public, "www.example.test", "A", "10.9.9.9", SetIdentifier="2", Failover="SECONDARY")
record(public, "w.example.test", "A", "10.7.7.1", SetIdentifier="1", Weight=1, HealthCheckId=check)
record(public, "w.example.test", "A", "10.7.7.2", SetIdentifier="2", Weight=0)
print(arn, check, app["DNSName"], guest["PublicDnsName"], guest["PublicIpAddress"], guest["PrivateIpAddress"])`))
	arn, check, balancer, publicName, publicIP, privateIP := facts[0], facts[1], facts[2], facts[3], facts[4], facts[5]
	resolves := func(name, want string) {
		t.Helper()
		testkit.Wait(t, patience, name+" to be "+want+" in the guest", func() bool { return strings.Contains(m.sh(t, id, "nslookup "+name), want) })
	}
	resolves("db.corp.test", privateIP)
	resolves(publicName, privateIP)
	if !strings.HasSuffix(publicName, ".cloud.test") || !strings.HasSuffix(balancer, ".cloud.test") || dig(publicName) != publicIP || dig("db.corp.test") != "" {
		t.Errorf("outside, %s is %q and the private name is %q; the load balancer is %s", publicName, dig(publicName), dig("db.corp.test"), balancer)
	}
	if out := m.CLI("explain", "path", id, "db.corp.test", "--port", "80"); !strings.Contains(out, privateIP) {
		t.Errorf("mica explain path does not resolve the name:\n%s", out)
	}

	resolves("www.example.test", "10.9.9.9") // the guest's group stops the check
	resolves("w.example.test", "10.7.7.2")
	outside := func() string { return dig("www.example.test") + " " + dig("w.example.test") }
	if got := outside(); got != "10.9.9.9 10.7.7.2" {
		t.Errorf("while the check fails, the listener answers %s", got)
	}
	m.Python(zoned + fmt.Sprintf("check = %q", check) + `
ec2.authorize_security_group_ingress(GroupName="default", IpProtocol="tcp", FromPort=80, ToPort=80, CidrIp="0.0.0.0/0")
until("health", lambda: "was found" in r53.get_health_check_status(HealthCheckId=check)["HealthCheckObservations"][0]["StatusReport"]["Status"])
record(zone("corp.test"), "db.corp.test", "A", "10.8.8.8")`)
	resolves("www.example.test", publicIP)
	resolves("w.example.test", "10.7.7.1")
	if got := outside(); got != publicIP+" 10.7.7.1" {
		t.Errorf("while the check passes, the listener answers %s", got)
	}
	resolves("db.corp.test", "10.8.8.8")

	served := func() *x509.Certificate {
		address, _, _ := strings.Cut(dig("example.test"), "\n")
		if !strings.Contains(dig(balancer), address) || net.ParseIP(address) == nil {
			return nil
		}
		conn, err := tls.DialWithDialer(&net.Dialer{Timeout: 10 * time.Second}, "tcp", address+":443", &tls.Config{RootCAs: ca.Roots, ServerName: "www.example.test"})
		if err != nil {
			return nil
		}
		defer conn.Close()
		return conn.ConnectionState().PeerCertificates[0]
	}
	var first *x509.Certificate
	testkit.Wait(t, patience, "the load balancer to serve the certificate", func() bool { first = served(); return first != nil })
	m.Python(zoned + fmt.Sprintf("acm.renew_certificate(CertificateArn=%q)", arn))
	testkit.Wait(t, patience, "the load balancer to serve the renewed certificate", func() bool { now := served(); return now != nil && !now.Equal(first) })
	if out, _ := exec.Command("grep", "-rlF", "-D", "skip", "BEGIN PRIVATE KEY", filepath.Join(m.Dir, "data", "raft")).Output(); len(out) > 0 {
		t.Errorf("a private key can be read in %s", out)
	}
	checks, err := m.Admin(adminapi.PathNameChecks)
	for _, want := range []string{"over UDP and TCP", "gets example.test. from this cloud", "gets cloud.test. from this cloud", "/dir answers"} {
		if !strings.Contains(string(checks), want) {
			t.Errorf("mica doctor does not say %q: %s, %v", want, checks, err)
		}
	}

	m.Kill()
	m.Up()
	resolves("db.corp.test", "10.8.8.8")
	answer, err := dns.Exchange(new(dns.Msg).SetQuestion("www.example.test.", dns.TypeA), listener)
	if err != nil || len(answer.Answer) != 1 {
		t.Errorf("after a restart: %v, %v", answer, err)
	}
	m.Python(zoned + `
for b in elb.describe_load_balancers()["LoadBalancers"]: elb.delete_load_balancer(LoadBalancerArn=b["LoadBalancerArn"])
until("their interfaces to go", lambda: len(ec2.describe_network_interfaces()["NetworkInterfaces"]) == 1)`)
}

const requestedCertificate = `
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}
provider "aws" {
  endpoints {
    acm     = "%[1]s"
    route53 = "%[1]s"
    sts     = "%[1]s"
    iam     = "%[1]s"
  }
}
resource "aws_route53_zone" "site" {
  name = "example.test"
}
resource "aws_acm_certificate" "site" {
  domain_name               = "example.test"
  subject_alternative_names = ["*.example.test", "app.sub.example.test"]
  validation_method         = "DNS"
  tags                      = { Name = "site" }
  options {
    certificate_transparency_logging_preference = "ENABLED"
  }
}
resource "aws_route53_record" "validation" {
  for_each = { for o in aws_acm_certificate.site.domain_validation_options : o.domain_name => o if o.domain_name != "*.example.test" }
  zone_id  = aws_route53_zone.site.zone_id
  name     = each.value.resource_record_name
  type     = each.value.resource_record_type
  records  = [each.value.resource_record_value]
  ttl      = 60
}
resource "aws_acm_certificate_validation" "site" {
  certificate_arn         = aws_acm_certificate.site.arn
  validation_record_fqdns = [for r in aws_route53_record.validation : r.fqdn]
  timeouts {
    create = "3m"
  }
}
`

//testrun:takes 3m
//testrun:covers controlplane/services/acm
func TestTerraformRequestsCertificate(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	flags, _, _ := nameFlags(t)
	m, dir := Start(t, Options{Sim: true, Flags: flags}), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "main.tf"), fmt.Appendf(nil, requestedCertificate, "http://"+m.HTTP), 0o600))
	tf := testkit.NewTerraform(t, dir, m.Env())
	for _, command := range []string{"apply -auto-approve", "plan -detailed-exitcode", "destroy -auto-approve"} {
		if out, err := tf.Run(strings.Fields(command)...); err != nil {
			t.Fatalf("terraform %s: %v\n%s", command, err, out)
		}
	}
}

// TestConsoleCertificates requests a certificate by clicking, sees why it waits, and creates its validation record.
//
//testrun:covers controlplane/services/acm
func TestConsoleCertificates(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	flags, _, _ := nameFlags(t)
	o := newOwner(t, Start(t, Options{Sim: true, Flags: flags}))
	o.open("Certificates")
	o.Click("Request certificate…")
	o.Submit("Domain names", "example.test\n*.example.test")
	o.Sees("No public hosted zone has the validation record of example.test")
	o.ClickInRow("example.test", "Validation…")
	o.Sees("_acme-challenge.example.test.")
	o.Inspect("validation of a certificate")
	o.Refused("Create a public hosted zone")
	o.m.Python(zoned + `zone("example.test")`)
	o.ClickInRow("example.test", "Validation…")
	o.Submit()
	o.Sees("Issued")
	o.Inspect("certificates")
}
