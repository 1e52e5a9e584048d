package labtest

import (
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/test/geotest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	sitesZone = "example.test"
	dnsPort   = "5353"
	webPort   = "8080"
	// allLabs contains every range that lab.Spec.Reserve gives.
	allLabs = "10.128.0.0/9"
)

// TestNamesSurviveTheLossOfASite has one zone in two clouds. The office is the primary site, because the home can check
// its health through NAT, but not the reverse.
//
// The office first loses its host and two of its three servers. That is worse than losing everything, because the last
// server still answers, and its stored result says that the office is healthy.
//
//testrun:takes 3m
//testrun:covers controlplane/compute/nameserver controlplane/compute/healthcheck controlplane/compute/geolocation proto/zone
func TestNamesSurviveTheLossOfASite(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	testkit.NeedProgram(t, "dig", "unbound-host", "python3")

	servers := []int{1, 3}
	home, office := twoSites(t, func(s *lab.Spec) {
		s.Servers, servers = servers[0], servers[1:]
		s.Flags = append(s.Flags, "--listen-dns", ":"+dnsPort, "--health-check-reach", allLabs)
	})
	primary, secondary := office.addressOf(t, "h1").String(), home.addressOf(t, "h1").String()
	atHome, atOffice := home.addressOf(t, "s1"), office.addressOf(t, "s1")

	office.serveWeb(t, "h1")
	home.createSitesZone(t, primary, secondary)
	office.createSitesZone(t, primary, secondary)
	office.importCountries(t)

	resolve := newResolver(t, atOffice, atHome)
	if got := resolve("www"); got != primary {
		t.Fatalf("while both sites work, the resolver finds %s, want %s", got, primary)
	}

	// The servers go first. With a majority, the office would notice that its host is gone.
	for _, node := range []string{"s2", "s3", "h1"} {
		require.NoError(t, office.PowerOff(t.Context(), node))
	}

	testkit.Wait(t, deadline, "the home to notice the failure", func() bool { return dig(atHome, "www", "+short") == secondary })
	testkit.Wait(t, nameserver.Grace+deadline, "the office's last server to give up", func() bool {
		answer := dig(atOffice, "www")
		return strings.Contains(answer, "status: SERVFAIL") && strings.Contains(answer, "no leader")
	})

	// The resolver chooses a name server at random, so several attempts make it meet the failing one.
	for range 10 {
		if got := resolve("www"); got != secondary {
			t.Fatalf("while the office has no leader, the resolver finds %s, want %s", got, secondary)
		}
	}
	office.answersWithoutALeader(t)

	require.NoError(t, office.PowerOff(t.Context(), "s1"))
	if got := resolve("www"); got != secondary {
		t.Errorf("while the office has no power, the resolver finds %s, want %s", got, secondary)
	}

	// A server that starts without a leader has only its last snapshot, so it must not deny that a name exists.
	require.NoError(t, office.PowerOn(t.Context(), "s1"))
	testkit.Wait(t, deadline, "the restarted server to answer", func() bool { return strings.Contains(dig(atOffice, "mail"), "status:") })
	if got := dig(atOffice, "unknown"); !strings.Contains(got, "no leader since the start") {
		t.Errorf("the restarted server answers:\n%s", got)
	}
	if got := resolve("www"); got != secondary {
		t.Errorf("after the restart of one server, the resolver finds %s, want %s", got, secondary)
	}

	for _, node := range []string{"s2", "h1"} {
		require.NoError(t, office.PowerOn(t.Context(), node))
	}
	office.serveWeb(t, "h1")
	testkit.Wait(t, deadline, "both sites to answer with the office again", func() bool {
		return dig(atOffice, "www", "+short") == primary && dig(atHome, "www", "+short") == primary
	})
	if got := dig(atOffice, "shop", "+short", "+subnet=203.0.113.0/24"); got != "10.0.0.49" {
		t.Errorf("after the restart, a geolocation record gives %q", got)
	}
}

// answersWithoutALeader checks the first server, which must refuse only what a health check decides.
func (c *cluster) answersWithoutALeader(t *testing.T) {
	t.Helper()
	server := c.addressOf(t, "s1")

	if got := dig(server, "www"); !strings.Contains(got, "status: SERVFAIL") {
		t.Errorf("the failover record is answered:\n%s", got)
	}
	if got := dig(server, "mail", "+short"); got != "10.0.0.25" {
		t.Errorf("a record without a health check gives %q", got)
	}
	if got := dig(server, "shop", "+short", "+subnet=203.0.113.0/24"); got != "10.0.0.49" {
		t.Errorf("a geolocation record gives %q", got)
	}

	// With a route out of the lab, doctor would ask the machine's resolver for the zone. It fails for the missing quorum.
	c.shell(t, "s1", "ip route flush exact 0.0.0.0/0")
	if report, _ := c.Mica(t.Context(), "s1", "doctor"); !strings.Contains(report, "answers SERVFAIL") {
		t.Errorf("doctor does not explain the failures:\n%s", report)
	}
}

func (c *cluster) addressOf(t *testing.T, name string) netip.Addr {
	t.Helper()
	nodes := c.Spec.Nodes()
	i := slices.IndexFunc(nodes, func(n lab.Node) bool { return n.Name == name })
	if i < 0 {
		t.Fatalf("the lab has no node %s", name)
	}
	return nodes[i].Address
}

// serveWeb runs a web server on a node, until that loses power or the test ends.
func (c *cluster) serveWeb(t *testing.T, node string) {
	t.Helper()
	address := c.addressOf(t, node).String()
	c.shell(t, node, fmt.Sprintf("python3 -m http.server --bind %s --directory %s %s >/dev/null 2>&1 &", address, t.TempDir(), webPort))

	testkit.Wait(t, deadline, "the web server to listen", func() bool {
		connection, err := net.DialTimeout("tcp", net.JoinHostPort(address, webPort), time.Second)
		return err == nil && connection.Close() == nil
	})
}

// route53 calls the lab's Route 53 with the AWS CLI, and returns a value of the response.
func (c *cluster) route53(t *testing.T, query string, args ...string) string {
	t.Helper()
	env := []string{
		"AWS_ACCESS_KEY_ID=" + accessKey, "AWS_SECRET_ACCESS_KEY=" + secretKey, "AWS_DEFAULT_REGION=" + region,
		"AWS_ENDPOINT_URL=" + c.Spec.Endpoint(c.Spec.Nodes()[0]), "AWS_EC2_METADATA_DISABLED=true", "AWS_PAGER=",
	}
	global := []string{"--endpoint-url", c.Spec.Endpoint(c.Spec.Nodes()[0]), "--output", "text", "--query", query, "route53"}

	out, err := testkit.DebianAWS(env, append(global, args...)...)
	require.NoError(t, err)
	return strings.TrimSpace(out)
}

// createSitesZone creates the zone, and this cloud's own health check of the primary address.
func (c *cluster) createSitesZone(t *testing.T, primary, secondary string) {
	t.Helper()
	zone := c.route53(t, "HostedZone.Id", "create-hosted-zone", "--name", sitesZone, "--caller-reference", "zone")
	check := c.route53(t, "HealthCheck.Id", "create-health-check", "--caller-reference", "check", "--health-check-config",
		fmt.Sprintf("Type=HTTP,IPAddress=%s,Port=%s,RequestInterval=10,FailureThreshold=2", primary, webPort))

	record := func(label, address, policy string) string {
		const change = `{"Action": "CREATE", "ResourceRecordSet": {"Name": "%s.%s", "Type": "A", "TTL": 10, "ResourceRecords": [{"Value": %q}] %s}}`
		return fmt.Sprintf(change, label, sitesZone, address, policy)
	}
	changes := strings.Join([]string{
		record("www", primary, fmt.Sprintf(`, "SetIdentifier": "office", "Failover": "PRIMARY", "HealthCheckId": %q`, check)),
		record("www", secondary, `, "SetIdentifier": "home", "Failover": "SECONDARY"`),
		record("mail", "10.0.0.25", ""),
		record("shop", "10.0.0.49", `, "SetIdentifier": "germany", "GeoLocation": {"CountryCode": "DE"}`),
		record("shop", "10.0.0.1", `, "SetIdentifier": "others", "GeoLocation": {"CountryCode": "*"}`),
	}, ",")
	c.route53(t, "ChangeInfo.Id", "change-resource-record-sets", "--hosted-zone-id", zone, "--change-batch", `{"Changes": [`+changes+`]}`)

	// A new check counts as healthy, so only its report shows that the server reaches the endpoint.
	testkit.Wait(t, deadline, "the first health check", func() bool {
		report := c.route53(t, "HealthCheckObservations[0].StatusReport.Status", "get-health-check-status", "--health-check-id", check)
		return strings.Contains(report, "Status Code 200")
	})
}

// importCountries gives a database to one server, and expects all servers to answer from it.
func (c *cluster) importCountries(t *testing.T) {
	t.Helper()
	file := filepath.Join(c.tmp, "countries.mmdb")
	germany := geotest.City(geo.Place{Continent: "EU", Country: "DE"})
	require.NoError(t, os.WriteFile(file, geotest.Database(t, map[string]geotest.Record{"203.0.113.0/24": germany}), 0o644))

	_, err := c.Mica(t.Context(), c.follower(t), "geolocation", "import", file)
	require.NoError(t, err)
	require.NoError(t, os.Remove(file))

	for _, server := range c.servers() {
		testkit.Wait(t, deadline, server+" to answer by country", func() bool {
			return dig(c.addressOf(t, server), "shop", "+short", "+subnet=203.0.113.0/24") == "10.0.0.49"
		})
	}
}

// dig asks one name server for the address of a name in the zone, and returns what it prints.
func dig(server netip.Addr, label string, options ...string) string {
	args := []string{"-r", "@" + server.String(), "-p", dnsPort, "+norecurse", "+time=5", label + "." + sitesZone, "A"}
	out, _ := exec.Command("dig", append(args, options...)...).CombinedOutput() // the output also tells of a failure
	return strings.TrimSpace(string(out))
}

// newResolver returns a function that resolves a name in the zone with Unbound, which starts with an empty cache each time.
// The name servers are also its root servers, so it asks nobody else.
func newResolver(t *testing.T, servers ...netip.Addr) func(label string) string {
	config := "server:\n module-config: iterator\n local-zone: test. nodefault\n"
	for _, zone := range []string{".", sitesZone} {
		config += "stub-zone:\n name: " + zone + "\n"
		for _, server := range servers {
			config += fmt.Sprintf(" stub-addr: %s@%s\n", server, dnsPort)
		}
	}
	file := filepath.Join(t.TempDir(), "unbound.conf")
	require.NoError(t, os.WriteFile(file, []byte(config), 0o644))

	return func(label string) string {
		name := label + "." + sitesZone
		out, _ := exec.CommandContext(t.Context(), "unbound-host", "-C", file, "-t", "A", name).CombinedOutput()
		return strings.TrimPrefix(strings.TrimSpace(string(out)), name+" has address ")
	}
}
