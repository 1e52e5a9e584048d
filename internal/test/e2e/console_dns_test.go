package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleDNS creates a health check and a private zone by clicking, changes the zone's records, and deletes everything.
//
//testrun:covers controlplane/services/route53
func TestConsoleDNS(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.open("DNS")
	o.Click("Create health check…")
	o.Submit("IP address or domain name", "127.0.0.1", "Path", "up") // the checker refuses loopback addresses
	o.Sees("http://127.0.0.1:80/up")
	o.ClickInRow("127.0.0.1", "Disable")
	o.Sees("The health check is disabled")
	o.Click("Create hosted zone…")
	o.Submit("Domain name", "corp.example", "VPC", "default", "Description", "<b> & co")
	o.Sees("<b> & co")
	o.Inspect("hosted zones")

	o.Click("corp.example")
	o.Click("Create record…")
	o.Submit("Name", "*", "Values", "10.0.0.1", "Routing policy", "Weighted", "Record ID", "blue", "Health check", "http://127.0.0.1")
	o.Sees("Weighted, 100, blue")
	o.ClickInRow("*.corp.example", "Edit…")
	o.Submit("Values", "10.0.0.2")
	o.Sees("10.0.0.2")
	o.Click("Create record…")
	o.Submit("Name", "www", "Answer with", "Another record", "Record name", "*.corp.example")
	o.Sees("Alias to *.corp.example")
	o.Inspect("hosted zone")

	for _, row := range []string{"www.corp.example", "10.0.0.2"} {
		o.ClickInRow(row, "Delete")
		o.Submit()
	}
	o.open("DNS")
	for _, row := range []string{"corp.example", "127.0.0.1"} {
		o.ClickInRow(row, "Delete")
		o.Submit()
	}
	o.Sees("No hosted zones.")
	o.Sees("No health checks.")
}

// TestConsoleRoutesByLocation creates, tests, changes and deletes a record of each policy that has a place.
//
//testrun:covers controlplane/services/route53 controlplane/compute/geolocation
func TestConsoleRoutesByLocation(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)
	o.open("DNS")
	o.Click("Create hosted zone…")
	o.Submit("Domain name", "shop.example", "Type", "Public")
	o.Click("shop.example")

	create := func(name, address, policy string, place ...string) {
		t.Helper()
		o.Click("Create record…")
		o.Submit(append([]string{"Name", name, "Values", address, "Routing policy", policy, "Record ID", "to-" + address}, place...)...)
	}
	create("www", "10.0.0.1", "Geolocation", "Country code", "us", "Subdivision code", "wa")
	create("www", "10.0.0.2", "Geolocation", "Clients in", "All other places")
	create("near", "10.0.0.3", "Geoproximity", "Latitude", "48.10", "Longitude", "11.6", "Bias", "-5")
	create("fast", "10.0.0.4", "Latency", "Region of the endpoint", "office-1")
	for _, policy := range []string{"Geolocation, US-WA", "Geolocation, All other places", "Geoproximity, 48.10 11.6 (bias -5)", "Latency, office-1"} {
		o.Sees(policy)
	}
	o.Sees("this cloud has no geolocation data")
	o.Inspect("hosted zone with locations")

	list := filepath.Join(t.TempDir(), "networks.csv")
	require.NoError(t, os.WriteFile(list, []byte("10.1.0.0/16,US,WA\n10.2.0.0/16,DE\n"), 0o644))
	m.CLI("geolocation", "import", list)

	answers := func(client, want string) {
		t.Helper()
		o.ClickInRow("to-10.0.0.1", "Test…")
		o.Fill("Client's IP address", client)
		o.Click("Test record")
		o.Sees("The answer is " + want)
		o.Click("Done")
	}
	answers("10.1.0.1", "10.0.0.1")
	answers("10.2.0.1", "10.0.0.2")

	o.ClickInRow("to-10.0.0.1", "Edit…")
	o.Submit("Clients in", "Europe")
	o.Sees("Geolocation, Europe")
	answers("10.2.0.1", "10.0.0.1")
	o.ClickInRow("to-10.0.0.3", "Edit…")
	o.Submit("Bias", "10")
	o.Sees("Geoproximity, 48.10 11.6 (bias 10)")

	for _, address := range []string{"10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4"} {
		o.ClickInRow("to-"+address, "Delete")
		o.Submit()
	}
	o.open("DNS")
	o.ClickInRow("shop.example", "Delete")
	o.Submit()
	o.Sees("No hosted zones.")
}
