// Package instancesnapshot takes named snapshots of whole instances, rolls instances back to them, and clones instances.
//
// It is the client that the mica command and the web console share. A snapshot is an image with the tag mica:snapshot-of
// (docs/adr/0183-instance-snapshots-are-images.md). Rollbacks and clones are jobs on the server.
package instancesnapshot

import (
	"cmp"
	"context"
	"fmt"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Client works on the instances of one account and region.
type Client struct {
	API *client.Client
	// Progress receives the description of each step that can take time. It may be nil.
	Progress func(step string)
}

func (c Client) step(format string, args ...any) {
	if c.Progress != nil {
		c.Progress(fmt.Sprintf(format, args...))
	}
}

// settled waits until an instance is running or stopped.
func (c Client) settled(ctx context.Context, id string) (i *gen.Instance, err error) {
	defer c.API.BeginWait("Waiting for " + id + " to be running or stopped")()

	err = backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := client.Do(ctx, c.API, &gen.DescribeInstancesRequest{InstanceIds: []string{id}})
		if err != nil {
			return false, err
		}
		if len(out.Reservations) != 1 || *out.Reservations[0].Instances[0].InstanceId != id {
			return false, fmt.Errorf("the instance %q does not exist", id)
		}

		i = out.Reservations[0].Instances[0]
		state := client.State(i)
		if state == "terminated" || state == "shutting-down" {
			return false, fmt.Errorf("%s is terminated", cmp.Or(client.Name(i), id))
		}
		return state == "running" || state == "stopped", nil
	})
	return i, err
}
