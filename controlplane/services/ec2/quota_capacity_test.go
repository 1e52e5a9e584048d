package ec2_test

import (
	"math/rand/v2"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// Usage computed from indexes matches a scan of all rows.
func TestUsageIsWhatThereIs(t *testing.T) {
	db, r, types := store.NewMemory(), rand.New(rand.NewPCG(1, 2)), ec2.StandardTypes()
	kinds := []string{"t3.nano", "t3.micro", "m5.large", "m5.24xlarge", "home.big"}
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for n := range 300 {
			owned := model.Owned{Account: []string{me, other}[r.IntN(2)], Region: []string{region, "us-east-1"}[r.IntN(2)]}
			id := string(rune('a' + n))
			i := &model.Instance{ID: "i-" + id, Owned: owned, Type: kinds[r.IntN(len(kinds))], Epoch: 1, Desired: []model.Desired{model.WantRunning, model.WantStopped, model.WantTerminated}[r.IntN(3)]}
			if r.IntN(5) == 0 {
				i.Outcome = model.Outcome{Epoch: 1, Desired: model.WantStopped}
			}
			v := &model.Volume{ID: "vol-" + id, Owned: owned, Type: []string{"gp2", "gp3"}[r.IntN(2)], SizeGiB: 1 + r.IntN(16384), State: []model.VolumeState{model.VolumeInUse, model.VolumeDeleting}[r.IntN(2)]}
			for _, err := range []error{store.Instances.Put(tx, i), store.Boots.Put(tx, &model.Boot{ID: model.BootID(i.ID, 1), Instance: i.ID, Epoch: 1, VCPUs: 3}), store.Volumes.Put(tx, v)} {
				if err != nil {
					return err
				}
			}
		}
		return nil
	})
	require.NoError(t, err)
	v := db.Stale()
	vcpus, gib := 0, 0
	for i := range store.Instances.List(v) {
		if i.Effective() == model.WantRunning && i.OwnedBy(me, region) {
			if instanceType := types.Get(i.Type); instanceType != nil {
				vcpus += instanceType.VCPUs
			} else {
				vcpus += 3 // from its boot, because the type is not offered
			}
		}
	}
	for x := range store.Volumes.List(v) {
		if x.OwnedBy(me, region) && x.Type == "gp3" && x.State != model.VolumeDeleting {
			gib += x.SizeGiB
		}
	}
	for name, want := range map[string]int{"vcpus-standard": vcpus, "vcpus-g": 0, "gib-gp3": gib} {
		if got, ok := ec2.Usage(v, types, me, region, &quota.Quota{Name: name}); !ok || got != want {
			t.Errorf("%s: %d %v, and there are %d", name, got, ok, want)
		}
	}
}

// An account created before capacity quotas existed is limited only once the operator says so. Its running instances
// then continue, but no more can start.
func TestOldAccountsAreLimitedByWord(t *testing.T) {
	c := newCloud(t)
	id := c.reserve("InstanceType", "t3.nano", "MinCount", "20", "MaxCount", "20").Instances[0].InstanceId
	c.update(func(tx *store.Tx) error {
		return quota.Grant(tx, me, region, &quota.Quota{Name: "vcpus-standard"}, 10)
	})
	c.fails("VcpuLimitExceeded", "limit of 10", "RunInstances", c.launch("InstanceType", "t3.nano")...)
	if got := c.ids(); len(got) != 20 {
		t.Errorf("%d instances are left of 20", len(got))
	}
	c.update(func(tx *store.Tx) error {
		i := *store.Instances.Get(tx, *id)
		i.Desired = model.WantStopped
		b := *store.Boots.Get(tx, model.BootID(*id, 1))
		b.Phase = model.PhaseReleased
		if err := store.Boots.Put(tx, &b); err != nil {
			return err
		}
		return store.Instances.Put(tx, &i)
	})
	c.fails("VcpuLimitExceeded", "limit of 10", "StartInstances", "InstanceId.1", *id)
}
