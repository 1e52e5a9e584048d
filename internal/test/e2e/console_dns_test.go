package e2e

import (
	"testing"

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
