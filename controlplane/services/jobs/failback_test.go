package jobs_test

import (
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const keptVolume = "vol-0000000000000000a"

// keepRoot tags the instance's root volume, and adds the volume that a failover would have kept of it.
func (c *cloud) keepRoot(tags model.Tags) (root string) {
	c.Update(func(tx *store.Tx) error {
		v := *store.Volumes.Get(tx, store.Instances.Get(tx, c.instance).RootVolume)
		root, v.Tags = v.ID, tags
		if err := store.Volumes.Put(tx, &v); err != nil {
			return err
		}
		return store.Volumes.Put(tx, &model.Volume{
			ID: keptVolume, Owned: v.Owned, Zone: v.Zone, Host: v.Host, State: model.VolumeAvailable, Made: true,
			SizeGiB: v.SizeGiB, Type: v.Type, ImageDigest: v.ImageDigest, Created: tx.Now(),
			Tags: model.Tags{"Name": "before the failover", model.TagKeptFrom: v.ID},
		})
	})
	return root
}

func (c *cloud) failback(action string) string {
	return fmt.Sprintf(`jobs:%s {"InstanceId": %q, "KeptDisks": true}`, action, c.instance)
}

func TestFailbackMovesOnlyUserTags(t *testing.T) {
	const stack = "aws:cloudformation:stack-name"
	c := newCloud(t)
	root := c.keepRoot(model.Tags{"team": "blue", stack: "web"})

	c.finish(c.Do("%s", c.failback("StartRollback")).Get("Job.JobId"), "", "running t3.small")

	v := c.DB.Stale()
	inUse, kept := store.Volumes.Get(v, keptVolume), store.Volumes.Get(v, root)
	if inUse.Instance != c.instance || !maps.Equal(inUse.Tags, model.Tags{"team": "blue", model.TagOrigin: root}) {
		t.Errorf("the kept disk is attached to %q, and has the tags %v", inUse.Instance, inUse.Tags)
	}
	if kept.Tags[stack] != "web" || kept.Tags["team"] != "" || kept.Tags[model.TagKeptFrom] != keptVolume {
		t.Errorf("the detached volume has the tags %v", kept.Tags)
	}
}

// A policy can protect a volume by a tag. A user who may not remove that tag must not get rid of it by a failback.
func TestFailbackNeedsEveryPermission(t *testing.T) {
	c := newCloud(t)
	root := c.keepRoot(model.Tags{"protected": "true"})

	for denial, want := range map[string]string{
		servicetest.DenyOn("ec2:StopInstances", "*"):                               "ec2:StopInstances",
		servicetest.DenyOn("ec2:DetachVolume", "*"):                                "ec2:DetachVolume",
		servicetest.DenyOn("ec2:AttachVolume", "*"):                                "ec2:AttachVolume",
		servicetest.DenyOn("ec2:CreateTags", "arn:*:*:*:*:*/"+keptVolume):          "ec2:CreateTags",
		servicetest.DenyOn("ec2:DeleteTags", "arn:*:*:*:*:*/"+root):                "ec2:DeleteTags",
		servicetest.DenyIf("ForAnyValue:StringEquals", "aws:TagKeys", "protected"): "Tags",
	} {
		user := c.User(`{"Effect": "Allow", "Action": "ec2:*", "Resource": "*"}`, denial)
		for _, action := range []string{"PlanRollback", "StartRollback"} {
			before := c.DB.Stale().Version()
			_, err := user.Try(c.failback(action))
			if err == nil || !strings.Contains(err.Error(), want) || c.DB.Stale().Version() != before {
				t.Errorf("%s with %s: %v, want %q and no change", action, denial, err, want)
			}
		}
	}

	_, err := c.User(`{"Effect": "Allow", "Action": "ec2:*", "Resource": "*"}`).Try(c.failback("PlanRollback"))
	require.NoError(t, err)
}

func TestFailbackFindsTheKeptDiskOfAReplacedVolume(t *testing.T) {
	c := newCloud(t)
	root := c.keepRoot(nil)
	c.Update(func(tx *store.Tx) error {
		now, kept := *store.Volumes.Get(tx, root), *store.Volumes.Get(tx, keptVolume)
		now.Ancestors = []string{"vol-before-a-rollback"}
		kept.Tags = model.Tags{model.TagKeptFrom: now.Ancestors[0]}
		return errors.Join(store.Volumes.Put(tx, &now), store.Volumes.Put(tx, &kept))
	})

	c.finish(c.Do("%s", c.failback("StartRollback")).Get("Job.JobId"), "", "running t3.small")
	if got := store.Instances.Get(c.DB.Stale(), c.instance).RootVolume; got != keptVolume {
		t.Errorf("the root volume is %s", got)
	}
}
