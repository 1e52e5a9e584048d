package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleClientVPN creates an endpoint with the certificate of `mica vpn`, changes each of its parts, and deletes it.
func TestConsoleClientVPN(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.CLI("vpn", "add", "laptop", "--output", filepath.Join(t.TempDir(), "laptop.ovpn"))
	o := newOwner(t, m)
	o.open("Client VPN")
	o.Click("Create endpoint…")
	o.Submit("Name", "office", "Protocol", "tcp")
	id := o.describedOne("DescribeClientVpnEndpoints", "clientVpnEndpointId", "tag:Name", "office", "transport-protocol", "tcp")
	o.Sees("office")
	o.Inspect("network client VPN endpoints")

	o.Click("office")
	o.Sees("associated")
	o.Click("Add rule…")
	o.Submit("Destination", "10.77.0.0/16", "Description", "the peer")
	o.Click("Add route…")
	o.Submit("Destination", "10.78.0.0/16")
	o.Sees("10.78.0.0/16")
	o.Inspect("network client VPN endpoint")
	o.ClickInRow("the peer", "Revoke…")
	o.Submit()
	if rules := m.must("DescribeClientVpnAuthorizationRules", "ClientVpnEndpointId", id); strings.Count(rules, "<destinationCidr>") != 1 {
		t.Errorf("want only the rule for the VPC: %s", rules)
	}
	o.Click("Edit endpoint…")
	o.Submit("Port", "1194", "DNS servers", "172.31.0.2")
	o.Sees(":1194 (tcp)")

	saved := o.Saves()
	o.Click("Download configuration")
	testkit.Wait(t, time.Minute, "the configuration", func() bool {
		text, _ := os.ReadFile(filepath.Join(saved, id+".ovpn")) // it may not be there yet
		return strings.Contains(string(text), " 1194\n")
	})

	o.open("Client VPN")
	o.ClickInRow("office", "Delete…")
	o.Submit()
	if left := o.described("DescribeClientVpnEndpoints", "clientVpnEndpointId", "endpoint-id", id); len(left) != 0 {
		t.Errorf("%v was not deleted", left)
	}
}
