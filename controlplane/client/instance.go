package client

import (
	"context"
	"fmt"
	"strings"
	"unicode"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Live returns the filter that leaves out the instances that are terminated or shutting down.
func Live() *gen.Filter {
	return Filter("instance-state-name", "pending", "running", "stopping", "stopped")
}

// Name returns an instance's Name tag, or "".
func Name(i *gen.Instance) string { return Tag(i.Tags, "Name") }

// State returns the name of an instance's state, such as running.
func State(i *gen.Instance) string { return ptr.Val(ptr.Val(i.State).Name) }

// Label names an instance in a message.
func Label(i *gen.Instance) string {
	if Name(i) == "" {
		return *i.InstanceId
	}
	return fmt.Sprintf("%s (%s)", Printable(Name(i)), *i.InstanceId)
}

// Printable replaces control characters, with which another user's text could change what a terminal shows.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cc, unicode.Bidi_Control) {
			return '?'
		}
		return r
	}, text)
}

// Await polls until an instance is in the state want. It fails, with the instance's reason, if the instance reaches
// a state other than want and passing.
func (c *Client) Await(ctx context.Context, i *gen.Instance, want, passing string) (*gen.Instance, error) {
	defer c.BeginWait("Waiting for " + Label(i) + " to be " + want)()

	var found []*gen.Instance
	err := backoff.Quick.Poll(ctx, func() (_ bool, err error) {
		found, err = c.Instances(ctx, Filter("instance-id", *i.InstanceId))
		return len(found) == 0 || State(found[0]) != passing, err
	})

	switch {
	case err != nil && ctx.Err() != nil:
		return nil, fmt.Errorf("stopped waiting for %s to be %s: %w", Label(i), want, context.Cause(ctx))
	case err != nil:
		return nil, fmt.Errorf("wait for %s to be %s: %w", Label(i), want, err)
	case len(found) == 0:
		return nil, fmt.Errorf("%s does not exist anymore", Label(i))
	case State(found[0]) != want:
		state := State(found[0]) + ": " + ptr.Val(ptr.Val(found[0].StateReason).Message)
		return nil, fmt.Errorf("%s is not %s, but %s", Label(i), want, strings.TrimSuffix(state, ": "))
	}
	return found[0], nil
}

// Terminate terminates an instance and waits until it has released its resources.
func (c *Client) Terminate(ctx context.Context, i *gen.Instance) error {
	if err := Call(ctx, c, &gen.TerminateInstancesRequest{InstanceIds: []string{*i.InstanceId}}); err != nil {
		return fmt.Errorf("cannot delete %s: %w", Label(i), err)
	}
	_, err := c.Await(ctx, i, "terminated", "shutting-down")
	return err
}

// HardwareSet returns the hardware set that an instance has now, or else at its next start. EC2's description of an instance
// has no member for the disks' bus, so a filter tells SCSI from virtio.
func HardwareSet(ctx context.Context, c *Client, i *gen.Instance) (string, error) {
	if !ptr.Val(i.EnaSupport) {
		return model.HardwareCompatible, nil
	}

	filters := []*gen.Filter{Filter(model.TagHardware, model.HardwareSCSI)}
	out, err := Do(ctx, c, &gen.DescribeInstancesRequest{InstanceIds: []string{*i.InstanceId}, Filters: filters})
	switch {
	case apierr.Is(err, "InvalidParameterValue"): // an older server has neither the filter nor SCSI disks
	case err != nil:
		return "", err
	case len(out.Reservations) > 0:
		return model.HardwareSCSI, nil
	}
	return model.HardwareVirtio, nil
}
