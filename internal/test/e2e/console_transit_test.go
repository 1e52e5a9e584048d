package e2e

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleTransitGateways connects a VPC and a site, gives the VPC its own table, and deletes everything.
func TestConsoleTransitGateways(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	o := newOwner(t, m)

	o.open("Transit gateways")
	o.Click("Create transit gateway…")
	o.Submit("Name", "hub")
	o.Inspect("network transit gateways")
	id := o.describedOne("DescribeTransitGateways", "transitGatewayId", "tag:Name", "hub")

	o.Click("hub")
	o.Click("Attach VPC…")
	o.Submit("172.31.0.0/20", "on", "Route to the gateway", "10.0.0.0/8")
	if tables := m.must("DescribeRouteTables"); !strings.Contains(tables, id) {
		t.Errorf("no route leads to the gateway: %s", tables)
	}
	o.Click("Connect site…")
	o.Submit("Name", "office", "Networks at the other site", "10.8.0.0/16")
	o.Click("Create route table…")
	o.Submit("Name", "isolated")

	o.ClickInRow("office", "Choose route tables…")
	o.Submit("Route table for its packets", "isolated")
	o.Sees("1 attachment")
	o.Inspect("network transit gateway")

	o.Click("isolated")
	o.Click("Add route…")
	o.Submit("Destination", "172.31.0.0/16", "Target", "default")
	o.Click("Add route…")
	o.Submit("Destination", "172.31.5.0/24", "Target", "Drop the packets")
	o.Sees("172.31.5.0/24")
	o.Inspect("network transit route table")
	o.ClickInRow("172.31.5.0/24", "Delete…")
	o.Submit()

	o.open("Site-to-site VPN")
	o.Sees("Routed by a transit gateway")
	o.ClickInRow("office", "Delete…")
	o.Submit()
	if left := o.described("DescribeCustomerGateways", "customerGatewayId", "state", "available"); len(left) != 0 {
		t.Errorf("%v was not deleted", left)
	}

	o.open("Transit gateways")
	o.Click("hub")
	o.ClickInRow("tgw-attach-", "Detach…")
	o.Submit()
	o.ClickInRow("isolated", "Delete…")
	o.Submit()

	o.open("Transit gateways")
	o.ClickInRow("hub", "Delete…")
	o.Submit()
	o.Sees("No transit gateways")
}
