package dispatch

import (
	"errors"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestOnlyANodesHostReportsItsClients(t *testing.T) {
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(
			store.EndpointNodes.Put(tx, &model.NetworkNode{ID: "up", Endpoint: "vpce-1", VPC: "vpc-1", Host: hostA, State: model.NATAvailable}),
			store.EndpointNodes.Put(tx, &model.NetworkNode{ID: "ending", Endpoint: "vpce-1", VPC: "vpc-1", Host: hostA, State: model.NATDeleting}),
		)
	})
	require.NoError(t, err)
	for _, c := range []struct{ host, node, want string }{
		{hostA, "up", "10.0.0.5%vpc-1+vpce-1:1000"}, {"host-b", "up", ""}, {hostA, "ending", ""}, {hostA, "unknown", ""},
	} {
		got, err := endpointClient(db.Stale(), &agentpb.Visitor{HostId: c.host, EndpointNode: c.node}, netip.MustParseAddrPort("10.0.0.5:1000"))
		if string(got) != c.want || (err != nil) != (c.want == "") {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}

func TestIPv6PrefixListsDoNotReachHosts(t *testing.T) {
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(
			store.PrefixLists.Put(tx, &model.PrefixList{ID: "pl-6", IPv6: true, Entries: []model.PrefixEntry{{CIDR: netip.MustParsePrefix("::/0")}}}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-1", VPC: "vpc-1", Main: true, Routes: []model.Route{{PrefixList: "pl-6", Target: "eni-1"}}}),
		)
	})
	require.NoError(t, err)
	a := &assigner{r: db.Stale()}
	if cidrs, routes := a.prefixListItem("pl-6").GetPrefixList().GetCidrs(), a.routes(&model.Subnet{VPC: "vpc-1"}, nil, false); len(cidrs)+len(routes) > 0 {
		t.Errorf("a host gets the entries %v and the routes %v", cidrs, routes)
	}
}
