package ec2

import (
	"github.com/micacloud/mica/controlplane/services/ec2/internal/ec2test"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/services/kit"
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
	w := &world{World: ec2test.NewWorld(t), api: newAPI(Deps{Regions: ec2test.Regions()}, new(kit.Env))}
	w.ensureNetwork("eu-central-1a", "eu-central-1b")
	return w
}

func (w *world) ensureNetwork(zones ...string) {
	w.Helper()
	w.Update(func(tx *store.Tx) error { return EnsureAccountNetwork(tx, w.Account, w.Region, zones) })
}

// as returns the same world seen by another account, or in another region.
func (w *world) as(account, region string) *world {
	v := *w
	v.Account, v.Region = account, region
	return &v
}

// eni creates an interface in a subnet of the default VPC.
func (w *world) eni(subnet *model.Subnet) (eni *model.Interface) {
	w.Helper()
	spec := vpc.InterfaceSpec{Subnet: subnet, Groups: []string{w.DefaultGroup().ID}, Tags: model.Tags{"Name": "eni"}}
	w.Update(func(tx *store.Tx) (err error) {
		eni, err = vpc.CreateInterface(tx, subnet.Owned, spec)
		return err
	})
	return eni
}
