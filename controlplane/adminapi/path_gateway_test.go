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

// twoPublicGuests returns an API whose guests i-a and i-b have public addresses and open security groups.
func twoPublicGuests(t *testing.T, gateway string) *API {
	addr, everywhere := netip.MustParseAddr, netip.MustParsePrefix("0.0.0.0/0")
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		guest := func(name, last string, sessions ...model.BGPSession) error {
			return errors.Join(
				store.Hosts.Put(tx, &model.Host{ID: "host-" + name, Name: name, Edge: model.HostEdge{BGP: sessions}}),
				store.Interfaces.Put(tx, &model.Interface{
					ID: "eni-" + name, VPC: "vpc-1", Subnet: "subnet-1", MAC: "02:" + name, PrivateIP: addr("10.0.0." + last), PublicIP: addr("203.0.113." + last),
					Groups: []string{"sg-1"}, Instance: "i-" + name, SourceDestCheck: true,
				}),
				store.Instances.Put(tx, &model.Instance{ID: "i-" + name, VPCID: "vpc-1", Interfaces: []string{"eni-" + name}, Epoch: 1}),
				store.Boots.Put(tx, &model.Boot{ID: model.BootID("i-"+name, 1), Instance: "i-" + name, Epoch: 1, Host: "host-" + name}))
		}
		return errors.Join(
			store.VPCs.Put(tx, &model.VPC{ID: "vpc-1", CIDR: netip.MustParsePrefix("10.0.0.0/16")}),
			store.Subnets.Put(tx, &model.Subnet{ID: "subnet-1", VPC: "vpc-1", CIDR: netip.MustParsePrefix("10.0.0.0/24")}),
			store.InternetGateways.Put(tx, &model.InternetGateway{ID: gateway, VPC: "vpc-1"}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-1", VPC: "vpc-1", Main: true, Routes: []model.Route{{Destination: everywhere, Target: gateway}}}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-1", Group: "sg-1", Egress: true, Protocol: "-1", CIDR: everywhere}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-2", Group: "sg-1", Protocol: "-1", CIDR: everywhere}),
			guest("a", "4", model.BGPSession{Peer: "192.168.1.1", State: model.BGPEstablished}, model.BGPSession{Peer: "2001:db8::1", State: "Down"}),
			guest("b", "5", model.BGPSession{Peer: "192.168.1.1", State: "Down"}))
	})
	require.NoError(t, err)
	return &API{DB: db}
}

func TestPathsBetweenGuestsAndALAN(t *testing.T) {
	api := twoPublicGuests(t, "igw-0123456789abcdef0")
	for _, c := range []struct {
		from, to     string
		found, noted bool
	}{
		{"192.168.1.20", "i-a", true, false},
		{"192.168.1.20", "203.0.113.4", true, false},
		{"10.0.7.7", "i-a", false, false}, // a gateway drops the VPC's own addresses
		{"i-a", "192.168.1.20", true, true},
		{"i-a", "10.0.0.5", true, false},
	} {
		_, p, err := api.walk(httptest.NewRequest(http.MethodGet, "/v1/path?protocol=tcp&port=443&from="+c.from+"&to="+c.to, nil))
		if err != nil || p.Result.Found != c.found || strings.Contains(strings.Join(p.Notes, " "), "--guest-reach") != c.noted {
			t.Errorf("%+v: got %+v, %v", c, p, err)
		}
	}
}

func TestPathsThroughAGatewayNameTheBGPSessions(t *testing.T) {
	const gateway = "igw-0123456789abcdef0"
	api := twoPublicGuests(t, gateway)
	for _, c := range []struct{ from, to, want string }{
		{"i-a", "198.51.100.7", "Host a announces its public addresses to 192.168.1.1 by BGP."},
		{gateway, "i-b", "The BGP session of host b with 192.168.1.1 is down, so that router learns no route to the host."},
		{"i-a", "i-b", ""},
	} {
		_, p, err := api.walk(httptest.NewRequest(http.MethodGet, "/v1/path?protocol=tcp&port=443&from="+c.from+"&to="+c.to, nil))
		if err != nil || !p.Result.Found || strings.Join(p.Notes, "\n") != c.want {
			t.Errorf("%+v: got %+v, %v", c, p, err)
		}
	}
}
