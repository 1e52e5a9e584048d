package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleSiteVPN creates a connection, changes its key and its routes, and deletes it with its gateways.
func TestConsoleSiteVPN(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)

	o.open("Site-to-site VPN")
	o.Click("Create connection…")
	o.Submit("Name", "office", "Networks at the other site", "192.168.10.0/24")
	id := o.describedOne("DescribeVpnConnections", "vpnConnectionId", "tag:Name", "office")
	o.Sees("The peer's public key is missing")
	o.Inspect("network VPN connections")

	key, err := vpnconfig.PublicKey(vpnconfig.NewPrivateKey())
	require.NoError(t, err)
	o.Click("office")
	o.Click("Set public key…")
	o.Submit("Router's public key", key)
	o.Sees("The host is simulated")

	o.Click("Add route…")
	o.Submit("Network at the other site", "192.168.20.0/24")
	o.Sees("192.168.20.0/24")
	o.Inspect("network VPN connection")

	saved := o.Saves()
	o.Click("Download configuration")
	testkit.Wait(t, time.Minute, "the configuration", func() bool {
		text, _ := os.ReadFile(filepath.Join(saved, id+".conf")) // it may not be there yet
		return strings.Contains(string(text), "172.31.0.0/16")
	})

	o.open("Route tables")
	o.Click("main")
	o.Sees("192.168.20.0/24")
	o.Sees("(propagated)")
	o.Click("Set propagation…")
	o.Submit("Add routes to the networks of the gateway's VPN connections", "off")
	if table := m.must("DescribeRouteTables"); strings.Contains(table, "192.168.20.0/24") {
		t.Errorf("the routes still propagate: %s", table)
	}

	o.open("Site-to-site VPN")
	o.ClickInRow("office", "Delete…")
	o.Submit()
	if left := o.described("DescribeVpnGateways", "vpnGatewayId", "state", "available"); len(left) != 0 {
		t.Errorf("%v was not deleted", left)
	}
}
