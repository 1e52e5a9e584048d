package adminapi

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// Two guests on a home's LAN have delegated prefixes. Only the first also has an address.
func TestPathsOfDelegatedPrefixesOnALAN(t *testing.T) {
	const gateway = "igw-0123456789abcdef0"
	addr, prefix := netip.MustParseAddr, netip.MustParsePrefix
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		guest := func(name, private, delegated string, addresses ...model.IPv6Address) error {
			return errors.Join(
				store.Interfaces.Put(tx, &model.Interface{
					ID: "eni-" + name, VPC: "vpc-1", Subnet: "subnet-1", MAC: "02:" + name, PrivateIP: addr(private), Groups: []string{"sg-1"},
					Instance: "i-" + name, SourceDestCheck: true, IPv6: addresses, IPv6Prefixes: []netip.Prefix{prefix(delegated)},
				}),
				store.Instances.Put(tx, &model.Instance{ID: "i-" + name, VPCID: "vpc-1", Interfaces: []string{"eni-" + name}, Epoch: 1}),
				store.Boots.Put(tx, &model.Boot{ID: model.BootID("i-"+name, 1), Instance: "i-" + name, Epoch: 1, Host: "host-1"}))
		}
		subnet := &model.Subnet{ID: "subnet-1", VPC: "vpc-1", CIDR: prefix("10.0.0.0/24")}
		subnet.IPv6.CIDR = prefix("fd12::/64")
		edge := model.HostEdge{IPv6: model.HostIPv6{Mode: model.IPv6OutsideLAN, LANPrefix: prefix("2001:db8:1::/64")}}
		return errors.Join(
			store.Hosts.Put(tx, &model.Host{ID: "host-1", Name: "h", Edge: edge}),
			store.Servers.Put(tx, &model.Server{ID: "server-1", Name: "s", Address: "s:1", IPv6: []netip.Addr{addr("2001:db8:1::9")}}),
			store.Subnets.Put(tx, subnet),
			store.InternetGateways.Put(tx, &model.InternetGateway{ID: gateway, VPC: "vpc-1"}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-1", VPC: "vpc-1", Main: true, Routes: []model.Route{{IPv6Destination: prefix("::/0"), Target: gateway}}}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-1", Group: "sg-1", Egress: true, Protocol: "-1", IPv6CIDR: prefix("::/0")}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-2", Group: "sg-1", Protocol: "-1", IPv6CIDR: prefix("::/0")}),
			guest("a", "10.0.0.4", "fd12::a:0:0:0/80", model.IPv6Address{IP: addr("fd12::a1")}), guest("b", "10.0.0.5", "fd12::b:0:0:0/80"))
	})
	require.NoError(t, err)
	for _, c := range []struct {
		from, to string
		found    bool
		note     string
	}{
		{"fd12::a:0:0:5", "2001:db8:ff::2", true, "appears as 2001:db8:1::a1"},
		{"fd12::b:0:0:5", "2001:db8:ff::2", false, "eni-b has none"},
		{"2001:db8:ff::2", "fd12::a:0:0:5", false, "accept no connections from outside"},
		{"2001:db8:ff::2", "2001:db8:1::a1", true, "fd12::a1 appears as"},
		{"i-a", "2001:db8:1::9", true, "belongs to server s"},
	} {
		r := httptest.NewRequest(http.MethodGet, "/v1/path?protocol=tcp&port=443&from="+c.from+"&to="+c.to, nil)
		_, p, err := (&API{DB: db}).walk(r)
		if err != nil {
			t.Fatalf("%+v: %v", c, err)
		}
		if p.Result.Found != c.found || !strings.Contains(strings.Join(p.Notes, "\n"), c.note) {
			t.Errorf("%+v: got %+v and %q", c, p.Result, p.Notes)
		}
	}
}
