package dispatch

import (
	"errors"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A host would misread a rule, entry or route without an IPv4 range.
func TestHostsGetNothingOfIPv6(t *testing.T) {
	v4, v6 := netip.MustParsePrefix("0.0.0.0/0"), netip.MustParsePrefix("::/0")
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return errors.Join(
			store.SecurityGroups.Put(tx, &model.SecurityGroup{ID: "sg-1", VPC: "vpc-1"}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-1", Group: "sg-1", Protocol: "-1", IPv6CIDR: v6}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-2", Group: "sg-1", Protocol: "icmpv6", Source: "sg-2"}),
			store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-3", Group: "sg-1", Protocol: "50", CIDR: v4}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-1", VPC: "vpc-1", Main: true, Routes: []model.Route{
				{IPv6Destination: v6, Target: "igw-1"}, {Destination: v4, Target: "eni-1"},
			}}),
		)
	})
	if err != nil {
		t.Fatal(err)
	}
	a := &assigner{r: db.Stale()}
	item, needs, _ := a.group("sg-1", true)
	if rules := item.GetGroup().Rules; len(rules) != 1 || rules[0].Id != "sgr-3" || len(needs) != 0 {
		t.Errorf("the host gets the rules %v and %v", rules, needs)
	}
	if routes := a.routes(&model.Subnet{ID: "subnet-1", VPC: "vpc-1"}, nil, false); len(routes) != 1 || routes[0].Target != "eni-1" {
		t.Errorf("the host gets the routes %v", routes)
	}
	acl := toACL(&model.NetworkACL{Entries: []model.ACLEntry{
		{Number: 1, Protocol: "-1", IPv6CIDR: v6}, {Number: 2, Protocol: "58", CIDR: v4}, {Number: 3, Protocol: "50", CIDR: v4},
	}}, false)
	if len(acl.Entries) != 1 || acl.Entries[0].Protocol != 50 {
		t.Errorf("the host gets the entries %v", acl.Entries)
	}
}
