package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/controlplane/services/servicetest/fixtures"
	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// declaredPage is a page of the console's registry.
type declaredPage struct {
	Title     string
	Addresses []string
	Command   any
}

func declaredPages(t *testing.T) (pages []declaredPage) {
	text, err := os.ReadFile("../../../controlplane/console/dist/pages.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &pages))
	return pages
}

// needRealGuests are the pages for which a simulated cloud has no resource. The named tests inspect them.
var needRealGuests = map[string]string{"Backup": "TestConsoleWithARealGuest", "Site": "TestConsoleConnectsSites"}

// TestConsoleIsAccessible visits every address of the registry. It checks each page with axe in both themes, and at the
// widths of a laptop and a phone. A page about a resource must be linked from the search results or from another page.
// `make console-shots` keeps a picture of each page.
//
//testrun:takes 9m
func TestConsoleIsAccessible(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "3"}})
	b := m.Browser()
	b.Do(countRequests, chromedp.Reload())
	b.Sees("Access key")
	b.Inspect("page sign-in")
	b.SignIn()
	b.Sees("No instances yet")
	b.Inspect("page empty Home")

	instance := m.createOneOfEverything()
	b.load("/find?q=demo")
	links := append(b.links(), "/commands/"+Region+"/"+instance) // a simulated guest is not managed, so no page links to this
	for _, page := range declaredPages(t) {
		for n, address := range page.Addresses {
			if needRealGuests[page.Title] != "" {
				continue
			}
			if !b.visit(address, links) {
				t.Errorf("no link leads to %s: create such a resource in createOneOfEverything", address)
				continue
			}
			if page.Title != "Managed instance" { // it shows that the guest is not managed
				b.hasLoaded(page, n == 0)
			}
			b.fitsLaptop(address)
			b.Inspect("page " + page.Title + " " + strings.Repeat(path.Base(address), min(n, 1)))
			links = append(links, b.links()...)
		}
	}
	for _, s := range b.Trouble {
		t.Error(s)
	}
}

// hasLoaded fails if the page shows an error, or lacks the command that it declares for its first address.
func (b *Browser) hasLoaded(page declaredPage, first bool) {
	b.m.t.Helper()
	var errors []string
	b.Do(browserkit.Evaluate(`[...document.querySelectorAll("#page [role=alert]")].map((e) => e.textContent)`, &errors))
	if len(errors) > 0 {
		b.m.t.Errorf("%s shows %q", page.Title, errors)
	}
	if page.Command != nil && first {
		b.until("the command of "+page.Title, `() => /^(aws|mica) /.test(document.querySelector("footer code")?.textContent)`)
	}
}

var addressVariable = regexp.MustCompile(`\\\{\w+:?(.*?)\\\}`)

// visit opens an address of the registry. If the address has variables, it takes the first of the links that fits.
func (b *Browser) visit(address string, links []string) bool {
	b.m.t.Helper()
	if !strings.Contains(address, "{") {
		b.load(strings.Replace(address, "/find", "/find?q=demo", 1))
		return true
	}

	fits := regexp.MustCompile("^" + addressVariable.ReplaceAllString(regexp.QuoteMeta(address), "$1[^/?]*") + "$")
	return slices.ContainsFunc(links, func(link string) bool {
		if !fits.MatchString(link) {
			return false
		}
		var shown string
		b.load(link)
		b.Do(browserkit.Evaluate(`document.querySelector("#page").dataset.address`, &shown))
		return shown == address
	})
}

// countRequests makes every later page count its open requests.
var countRequests = browserkit.OnEachPage(`{
	const send = fetch;
	window.openRequests = window.lastAnswer = 0;
	window.fetch = (...request) => (openRequests++, send(...request).finally(() => (openRequests--, lastAnswer = performance.now())));
}`)

// load opens a page, and waits until it has a heading and all its requests have been answered.
func (b *Browser) load(address string) {
	b.m.t.Helper()
	b.Do(chromedp.Navigate(b.At(address)))
	b.until("the page "+address, `() => document.querySelector("h1") !== null && openRequests === 0 && performance.now() > lastAnswer + 300`)
}

func (b *Browser) links() (links []string) {
	b.m.t.Helper()
	b.Do(browserkit.Evaluate(`[...document.querySelectorAll("main a[href^='/']")].map((a) => a.getAttribute("href"))`, &links))
	return links
}

// fitsLaptop fails if the page scrolls sideways in a window of a usual size.
func (b *Browser) fitsLaptop(name string) {
	b.m.t.Helper()
	for _, width := range []int64{1024, 1280, 1366} {
		var content int64
		b.Do(browserkit.Screen(width, 625, 1, false), browserkit.Evaluate(`document.documentElement.scrollWidth`, &content))
		if content > width {
			b.m.t.Errorf("%s needs %d pixels in a window of %d", name, content, width)
		}
	}
	b.Do(browserkit.ResetScreen())
}

// createOneOfEverything creates a resource for each page, mostly with "demo" in its name. It returns an instance's ID.
// The services' own scripts can use of, instance, image and role.
func (m *Mica) createOneOfEverything() string {
	m.t.Helper()
	image := m.ImportTiny()
	launch := func(name string, more ...string) string {
		return m.Run(append(more, "--image-id", image, "--instance-type", "t3.nano", "--tag-specifications", "ResourceType=instance,Tags=[{Key=Name,Value="+name+"}]")...)
	}
	instance := launch("demo")
	launch("worker", "--count", "5") // so that lists have their tools
	launch(strings.Repeat("long", 60))
	stopped := launch("staging")
	m.WaitState(stopped, "running")
	m.must("StopInstances", "InstanceId.1", stopped)
	m.elastic(image)

	dir := m.t.TempDir()
	require.NoError(m.t, os.WriteFile(dir+"/roster.csv", []byte("Name,Email\nDemo Student,demo@example.edu\nAda Lovelace,ada@example.edu\n"), 0o600))
	m.CLI("class", "create", "demo", "--budget", "20")
	m.CLI("class", "import", "demo", dir+"/roster.csv", "--yes")
	m.CLI("vpn", "add", "demo", "--output", filepath.Join(dir, "demo.ovpn"))
	m.CLI("vpn", "link", "demo", "--network", "192.168.10.0/24")
	m.CLI("snapshot", instance, "demo")
	m.CLI("clone", instance, "copy")

	m.Python(fmt.Sprintf(`
instance, image = %q, %q
of = lambda service: boto3.client(service, endpoint_url=os.environ["MICA_ENDPOINT"])
named = lambda kind: [{"ResourceType": kind, "Tags": [{"Key": "Name", "Value": "demo"}]}]
ec2.create_key_pair(KeyName="demo")
hub = ec2.create_transit_gateway(TagSpecifications=named("transit-gateway"))["TransitGateway"]["TransitGatewayId"]
ec2.create_transit_gateway_route_table(TransitGatewayId=hub, TagSpecifications=named("transit-gateway-route-table"))
subnet = ec2.describe_subnets()["Subnets"][0]
ec2.create_transit_gateway_vpc_attachment(TransitGatewayId=hub, VpcId=subnet["VpcId"], SubnetIds=[subnet["SubnetId"]])
ec2.allocate_address(TagSpecifications=named("elastic-ip"))
of("s3").create_bucket(Bucket="demo", CreateBucketConfiguration={"LocationConstraint": ec2.meta.region_name})
for key, size in (("small.txt", 900), ("large.bin", 3 << 20), ("photos/cat.jpg", 40 << 10)):
    of("s3").put_object(Bucket="demo", Key=key, Body=bytes(size))
of("iam").create_user(UserName="demo")
trust = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "fis.amazonaws.com"}}]}
role = of("iam").create_role(RoleName="demo", AssumeRolePolicyDocument=json.dumps(trust))["Role"]["Arn"]
`, instance, image) + fixtures.Text("console"))
	return instance
}

// TestConsoleSearch finds resources of the newer services, a student and a page. A student finds nothing of the operator's.
func TestConsoleSearch(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.createOneOfEverything()
	kinds := func(b *Browser, text string) (found []string) {
		t.Helper()
		b.Do(chromedp.SendKeys(".find", text+"\r"))
		b.until("the results", `(text) => document.querySelector("h1")?.innerText.includes(text) && !document.body.innerText.includes("Searching…")`, text)
		b.lacks("incomplete")
		b.Do(browserkit.Evaluate(`[...document.querySelectorAll("tbody td:nth-child(2)")].map((td) => td.textContent)`, &found))
		return found
	}

	o := newOwner(t, m)
	found := kinds(o.Browser, "dem")
	core := []string{"instance", "instance snapshot", "key pair", "Elastic IP", "bucket", "user", "role", "class", "student", "account",
		"VPN connection", "transit gateway"}
	for _, kind := range append(core, fixtures.Lines("search")...) {
		if !slices.Contains(found, kind) {
			t.Errorf("search finds no %s, only %q", kind, found)
		}
	}
	kinds(o.Browser, "ada@example.edu")
	o.Click("Ada Lovelace (demo)")
	o.Sees("1 match")
	kinds(o.Browser, "vpn")
	o.ClickInRow("page", "Client VPN")
	o.Sees("Create endpoint")

	student := m.NewAccount("amy").Browser()
	student.SignIn()
	student.Sees("root · amy")
	student.lacks("Hosts", "Classes")
	if found := append(kinds(student, "dem"), kinds(student, "drain")...); len(found) > 0 {
		t.Errorf("another account finds %q", found)
	}
	student.Do(chromedp.Navigate(student.At("/hosts")))
	student.Sees("Only the root user of the operator account")
}

// TestConsoleNavigation reaches the last page of the navigation on a small laptop and on a phone, and by keyboard.
func TestConsoleNavigation(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	entry := func(name string) browserkit.Step { // this scrolls, and clicks at a position, so a covered entry is missed
		return chromedp.Click(fmt.Sprintf(`//nav[@aria-label="Main"]//*[self::a or self::button][.=%q]`, name))
	}

	o.Do(browserkit.Screen(1366, 625, 1, false), chromedp.Navigate(o.At("/launch")))
	o.Do(entry("Network"), entry("More"))
	o.Click("Password and MFA")
	o.Do(entry("Sessions"))
	o.Sees("Current session")

	o.Keys("gs")
	o.Sees("Create security group")
	o.Sees("Inbound rules")
	o.Keys("j\r")
	o.Sees("Outbound rules")
	o.Keys("/")
	o.Tab("Launch")
	o.Tab("Backups")
	o.Keys("\r")
	o.Tab("Volume snapshots")
	o.Keys("\r")
	o.Sees("No volume snapshots")
	o.holds(`document.activeElement.id === "page"`)

	o.Do(browserkit.Screen(390, 664, 1, true))
	o.Click("Menu")
	o.Do(entry("Network"), entry("Gateways"))
	o.Sees("Internet gateways")
	o.holds(`!document.querySelector("nav[aria-label=Main]").checkVisibility()`)
	o.Click("Menu")
	o.Inspect("phone menu")
}
