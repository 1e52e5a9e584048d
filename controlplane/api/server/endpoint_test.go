package server

import (
	"errors"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestResolveEndpoint(t *testing.T) {
	db, owner := store.NewMemory(), model.Owned{Account: "123456789012", Region: "here"}
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(
			store.VPCEndpoints.Put(tx, &model.VPCEndpoint{ID: "vpce-i", Owned: owner, VPC: "vpc-1", Service: "ec2messages"}),
			store.VPCEndpoints.Put(tx, &model.VPCEndpoint{ID: "vpce-g", Owned: owner, VPC: "vpc-1", Service: "kms", Gateway: true}),
			store.Subnets.Put(tx, &model.Subnet{ID: "subnet-a", VPC: "vpc-1", VNI: 1}),
			store.Subnets.Put(tx, &model.Subnet{ID: "subnet-b", VPC: "vpc-1", VNI: 2}),
			store.Interfaces.Put(tx, &model.Interface{ID: "eni-a", VPC: "vpc-1", Subnet: "subnet-a", MAC: "a", PrivateIP: netip.MustParseAddr("10.0.1.5")}),
			store.Interfaces.Put(tx, &model.Interface{ID: "eni-b", VPC: "vpc-1", Subnet: "subnet-b", MAC: "b", PrivateIP: netip.MustParseAddr("10.0.2.5")}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-a", VPC: "vpc-1", Main: true, Routes: []model.Route{{Target: "vpce-g"}}}),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-b", VPC: "vpc-1", Subnets: map[string]string{"subnet-b": "rtbassoc-b"}}),
		)
	})
	require.NoError(t, err)
	for _, c := range []struct{ remote, service, region, want string }{
		{"10.0.1.5:1", "kms", "here", ""},
		{"10.0.1.5%vpc-1:1", "kms", "here", "vpce-g"},
		{"10.0.1.5%vpc-1:1", "kms", "there", "vpce-g"},
		{"10.0.1.5%vpc-1:1", "ssm", "here", ""},
		{"10.0.2.5%vpc-1:1", "kms", "here", ""},
		{"10.0.1.5%vpc-2:1", "kms", "here", ""},
		{"10.0.1.5%vpc-1+vpce-i:1", "ssm", "here", "vpce-i"},
		{"10.0.1.5%vpc-1+vpce-i:1", "ssm", "there", "refused"},
		{"10.0.1.5%vpc-1+vpce-i:1", "kms", "here", "refused"},
		{"10.0.1.5%vpc-1+vpce-deleted:1", "ssm", "here", "refused"},
	} {
		who := action.Identity{Account: owner.Account, Service: c.service, Region: c.region}
		who.From, who.VPC, who.Endpoint = splitRemote(c.remote)
		if err := resolveEndpoint(db.Stale(), &who); err != nil {
			who.Endpoint = "refused"
		}
		if who.Endpoint != c.want {
			t.Errorf("%+v: got %q", c, who.Endpoint)
		}
	}
}
