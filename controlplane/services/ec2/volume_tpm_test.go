package ec2_test

import (
	"context"
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// stoppedWithTPM returns a stopped instance that has a TPM, on a host with some features.
func (c *cloud) stoppedWithTPM(features ...string) (instance, root, device string) {
	i := *c.row(c.stopped())
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-a1")
		i.Firmware = []string{model.FirmwareUEFI, model.FirmwareTPM}
		h.Firmware, h.Features = i.Firmware, features
		return errors.Join(store.Instances.Put(tx, &i), store.Hosts.Put(tx, &h))
	})
	return i.ID, i.RootVolume, i.RootDevice
}

func (c *cloud) hostAnswers(data string, err error) {
	c.command = func(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) {
		return &agentpb.Reply{Data: []byte(data)}, err
	}
}

func TestTheTPMStaysWhenTheRootIsDetached(t *testing.T) {
	c := newCloud(t)
	i, root, device := c.stoppedWithTPM(model.FeatureTPMTransfer)
	c.hostAnswers("", errors.New("the host is not connected"))
	c.fails("IncorrectState", "the host is not connected", "DetachVolume", "VolumeId", root)
	c.hostAnswers("keys", nil)
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", root)

	c.hostAnswers("the keys of another instance", nil)
	first, second := c.volume(), c.volume()
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", first, "InstanceId", i, "Device", device)
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", first)
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", root, "InstanceId", i, "Device", "/dev/sdf")
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", second, "InstanceId", i, "Device", device)
	given := func(volume string) string {
		return string(lifecycle.InheritedTPM(c.db.Stale(), store.Volumes.Get(c.db.Stale(), volume)))
	}
	if given(second) != "keys" || given(root) != "" {
		t.Errorf("the new root gets the TPM %q, and the old one %q", given(second), given(root))
	}

	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", i)
	c.told(i)
	if left := store.Inheritances.Get(c.db.Stale(), i); left != nil {
		t.Errorf("after the start, the state still has %+v", left)
	}
}

func TestARootIsDetachedWithoutItsHost(t *testing.T) {
	for force, features := range map[string][]string{"true": {model.FeatureTPMTransfer}, "false": nil} {
		c := newCloud(t)
		_, root, _ := c.stoppedWithTPM(features...)
		c.hostAnswers("", errors.New("the host is not connected"))
		ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", root, "Force", force)
		c.wantVolume(root, "available")
	}
}

func TestARootThatIsBeingRestoredStaysUntilItsHostHasTheTPM(t *testing.T) {
	c := newCloud(t)
	_, root, _ := c.stoppedWithTPM(model.FeatureTPMTransfer)
	c.update(func(tx *store.Tx) error {
		v := *store.Volumes.Get(tx, root)
		v.Restore = model.RestoreFetching
		return store.Volumes.Put(tx, &v)
	})

	c.hostAnswers("", nil)
	c.fails("IncorrectState", "is being restored", "DetachVolume", "VolumeId", root)
	c.hostAnswers("keys", nil)
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", root)
}
