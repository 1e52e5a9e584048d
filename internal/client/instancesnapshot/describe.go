package instancesnapshot

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The states of instances that this package acts on.
const (
	running = "running"
	stopped = "stopped"
)

// instance is the part of DescribeInstances' response that this package uses.
type instance struct {
	ID    string `xml:"instanceId"`
	State string `xml:"instanceState>name"`
	Tags  tagSet `xml:"tagSet>item"`
}

func (i *instance) name() string { return cmp.Or(i.Tags.get("Name"), i.ID) }

func (i *instance) terminated() bool { return i.State == "terminated" || i.State == "shutting-down" }

func (c Client) instances(ctx context.Context, params ...string) ([]*instance, error) {
	var out struct {
		Instances []*instance `xml:"reservationSet>item>instancesSet>item"`
	}
	err := c.EC2(ctx, "DescribeInstances", &out, params...)
	return out.Instances, err
}

// instance returns an instance that is not terminated.
func (c Client) instance(ctx context.Context, id string) (*instance, error) {
	found, err := c.instances(ctx, "InstanceId.1", id)
	switch {
	case err != nil:
		return nil, err
	case len(found) != 1 || found[0].ID != id:
		return nil, fmt.Errorf("the instance %q does not exist", id)
	case found[0].terminated():
		return nil, fmt.Errorf("%s is terminated", found[0].name())
	}
	return found[0], nil
}

// settled waits until an instance is running or stopped.
func (c Client) settled(ctx context.Context, id string) (i *instance, err error) {
	err = wait(ctx, func() (bool, error) {
		i, err = c.instance(ctx, id)
		return err == nil && (i.State == running || i.State == stopped), err
	})
	return i, err
}

// volume is the part of DescribeVolumes' response that this package uses.
type volume struct {
	ID     string `xml:"volumeId"`
	Device string `xml:"attachmentSet>item>device"`
	Tags   tagSet `xml:"tagSet>item"`
}

// origin identifies a volume across rollbacks, which change its ID.
func (v *volume) origin() string { return cmp.Or(v.Tags.get(model.TagOrigin), v.ID) }

func (c Client) volumes(ctx context.Context, params ...string) ([]*volume, error) {
	var out struct {
		Volumes []*volume `xml:"volumeSet>item"`
	}
	err := c.EC2(ctx, "DescribeVolumes", &out, params...)
	return out.Volumes, err
}

func (c Client) attachedVolumes(ctx context.Context, instanceID string) ([]*volume, error) {
	all, err := c.volumes(ctx, filter("attachment.instance-id", instanceID)...)
	return slices.DeleteFunc(all, func(v *volume) bool { return strings.HasPrefix(v.Device, "/dev/sr") }), err // images leave CDs out
}
