package ec2_test

import (
	"errors"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// beginSelfTest confines the cloud's account to a host, as the job of a self-test does.
func (c *cloud) beginSelfTest(host string) {
	c.update(func(tx *store.Tx) error {
		account := model.Account{ID: c.account}
		if stored := store.Accounts.Get(tx, c.account); stored != nil {
			account = *stored
		}
		account.TestedHost = host

		job := &model.Job{ID: "job-1", Owned: model.Owned{Account: c.account}, State: model.JobRunning, Locks: []string{model.LockMachines}}
		return errors.Join(store.Accounts.Put(tx, &account), store.Jobs.Put(tx, job))
	})
}

func TestSelfTestLaunchesOnlyOnItsHost(t *testing.T) {
	c := newCloud(t)
	c.host("host-small", zoneA, 2, 512)
	c.beginSelfTest("host-small")

	id := c.run("InstanceType", "t3.nano")

	v := c.db.Stale()
	if host := lifecycle.Boot(v, store.Instances.Get(v, id)).Host; host != "host-small" {
		t.Errorf("the instance is on %s", host)
	}
	c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch("InstanceType", "t3.nano")...)
}

func TestSelfTestInterruptsNoSpotInstance(t *testing.T) {
	inMarket(t, func(c *cloud) {
		const spot = "capacity-not-available:1 fulfilled:13"
		c.askSpot("InstanceCount", "14")
		c.wantRequests(time.Minute, spot)

		var host string
		for b := range store.Boots.List(c.db.Stale()) {
			host = b.Host
		}
		ok[gen.ModifyImageAttributeResult](c, "ModifyImageAttribute", "ImageId", c.image, "LaunchPermission.Add.1.UserId", other)
		owner := c.account
		c.account = other
		c.beginSelfTest(host)

		// The first launch takes the Spot reserve, and the second would need the room of a Spot instance.
		c.run("InstanceType", "t3.micro", "MinCount", "3", "MaxCount", "3")
		c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch("InstanceType", "t3.micro")...)

		c.account = owner
		c.wantRequests(time.Minute, spot)
	})
}
