package vpc

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/ec2test"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// world is the API over a store in memory, called as one account in one region.
type world struct {
	ec2test.World
	api *API
}

// newWorld returns a world with the account's default network in two zones.
func newWorld(t ec2test.Tester) *world {
	t.Helper()
	w := &world{World: ec2test.NewWorld(t), api: New(&resource.Cloud{Regions: ec2test.Regions()}, Deps{})}
	w.ensureNetwork("eu-central-1a", "eu-central-1b")
	return w
}

// as returns the same world seen by another account, or in another region.
func (w *world) as(account, region string) *world {
	v := *w
	v.Account, v.Region = account, region
	return &v
}

func (w *world) ensureNetwork(zones ...string) {
	w.Helper()
	w.Update(func(tx *store.Tx) error { return EnsureAccountNetwork(tx, w.Account, w.Region, zones) })
}

// group makes a security group.
func (w *world) group(name string) string {
	w.Helper()
	out := ec2test.Must(w, ec2test.Do, w.api.createSecurityGroup, &gen.CreateSecurityGroupRequest{GroupName: &name, Description: new("for tests")})
	return *out.GroupId
}

// otherVPC makes a VPC that is not the default one, with a default group.
func (w *world) otherVPC() (vpc, group string) {
	w.Helper()
	w.Update(func(tx *store.Tx) error {
		n := accountNetwork{tx: tx, owner: model.Owned{Account: w.Account, Region: w.Region}}
		if err := n.makeVPC(netip.MustParsePrefix("10.0.0.0/16"), resource.TenancyDefault, nil); err != nil {
			return err
		}
		vpc = n.vpc.ID
		return n.makeGroup()
	})
	return vpc, store.SecurityGroupsByName.First(w.DB.Stale(), store.Key(vpc, "default")).ID
}

// eni makes an interface in a subnet, with an instance if it is to be attached.
func (w *world) eni(subnet *model.Subnet, instance string, groups ...string) *model.Interface {
	w.Helper()
	var made *model.Interface
	w.Update(func(tx *store.Tx) error {
		c := w.Call(tx)
		ids, err := w.api.ResolveGroups(c, subnet.VPC, groups, nil)
		if err != nil {
			return err
		}
		made, err = CreateInterface(tx, model.Owned{Account: w.Account, Region: w.Region}, InterfaceSpec{
			Subnet: subnet, Groups: ids, Description: "for tests", SourceDestCheck: true,
			Instance: instance, DeleteOnTermination: true, Tags: model.Tags{"Name": "eni"},
		})
		return err
	})
	return made
}
