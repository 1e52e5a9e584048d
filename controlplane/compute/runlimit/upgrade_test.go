package runlimit_test

import (
	"errors"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestLimitsWaitForTheUpgrade(t *testing.T) {
	c := servicetest.NewCaller(t, "ec2")
	c.DB = store.NewMemoryAt(schema.RunLimits.Number() - 1)
	i := &model.Instance{
		ID: "i-0123456789abcdef0", Owned: model.Owned{Account: servicetest.Account, Region: servicetest.Region},
		Desired: model.WantRunning, Tags: model.Tags{model.TagExpiresAt: "2001-01-01", model.TagExpiryAction: "terminate"},
	}
	c.Update(func(tx *store.Tx) error { return store.Instances.Put(tx, i) })
	before := c.DB.Stale().Version()
	if _, err := runlimit.Loop(nil).Do(t.Context(), c.DB, i.ID, time.Now()); err != nil || c.DB.Stale().Version() != before {
		t.Errorf("the loop acted during an upgrade: %v", err)
	}
	for name, change := range map[string]func(*store.Tx) error{
		"the operator's limit": func(tx *store.Tx) error { return runlimit.SetAccount(tx, i.Account, time.Hour, 0) },
		"a tag": func(tx *store.Tx) error {
			root, _ := c.Env.ActFor(t.Context(), tx, i.Owned, model.Delegation{}, "") // a zero delegation cannot fail
			_, err := c.Env.Run(root, "ec2:CreateTags", &gen.CreateTagsRequest{
				Resources: []string{i.ID}, Tags: []*gen.Tag{{Key: new(model.TagIdleStop), Value: new("1h")}},
			})
			return err
		},
	} {
		if err := c.DB.Update(t.Context(), store.Meta{}, change); !errors.Is(err, store.ErrUpgrading) {
			t.Errorf("%s: %v, want ErrUpgrading", name, err)
		}
	}
}
