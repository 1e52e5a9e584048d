package console

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// Instances that match the same rules share a line. An instance that a rule names gets its own line.
func TestWhoReachesWhom(t *testing.T) {
	db := store.NewMemory()
	own := model.Owned{Account: "000000000001", Region: "r"}
	block := netip.MustParsePrefix("10.0.0.0/24")
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		put := func(errs ...error) {
			for _, err := range errs {
				if err != nil {
					t.Error(err)
				}
			}
		}
		put(store.VPCs.Put(tx, &model.VPC{ID: "vpc-1", Owned: own, CIDR: netip.MustParsePrefix("10.0.0.0/16")}), store.Subnets.Put(tx, &model.Subnet{ID: "subnet-1", Owned: own, VPC: "vpc-1", CIDR: block}))
		for _, g := range []string{"web", "db"} {
			put(store.SecurityGroups.Put(tx, &model.SecurityGroup{ID: "sg-" + g, Owned: own, VPC: "vpc-1", Name: g}),
				store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-out-" + g, Owned: own, Group: "sg-" + g, Egress: true, Protocol: "-1", FromPort: -1, ToPort: -1, CIDR: netip.MustParsePrefix("0.0.0.0/0")}))
		}
		put(store.SecurityRules.Put(tx, &model.SecurityRule{ID: "sgr-1", Owned: own, Group: "sg-db", Protocol: "tcp", FromPort: 5432, ToPort: 5432, CIDR: netip.MustParsePrefix("10.0.0.7/32")}))
		for n, g := range map[string]string{"5": "web", "6": "web", "7": "web", "8": "db"} {
			put(store.Interfaces.Put(tx, &model.Interface{ID: "eni-" + n, Owned: own, VPC: "vpc-1", Subnet: "subnet-1", PrivateIP: netip.MustParseAddr("10.0.0." + n), MAC: n, Groups: []string{"sg-" + g}, Instance: "i-" + n, SourceDestCheck: true}),
				store.Instances.Put(tx, &model.Instance{ID: "i-" + n, Owned: own, Interfaces: []string{"eni-" + n}}))
		}
		return nil
	})
	require.NoError(t, err)
	got := reachesIn(db.Stale(), own.Account, own.Region, model.Header{Protocol: "tcp", ToPort: 5432})
	arrives := map[string]bool{}
	for n, from := range got.Ends {
		for m, to := range got.Ends {
			if got.Ways[n][m] == "" {
				arrives[strings.Join(from.Instances, ",")+" > "+strings.Join(to.Instances, ",")] = true
			}
		}
	}
	if len(got.Ends) != 4 || len(arrives) != 1 || !arrives["i-7 > i-8"] {
		t.Errorf("%+v\n%v", got, arrives)
	}
	if other := reachesIn(db.Stale(), "000000000002", own.Region, model.Header{Protocol: "tcp", ToPort: 5432}); len(other.Ends) > 0 {
		t.Errorf("another account sees %+v", other)
	}
}
