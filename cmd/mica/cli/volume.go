package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/units"
)

// Volumes returns the volumes that match the filters.
func (c *API) Volumes(ctx context.Context, filters ...*gen.Filter) ([]*gen.Volume, error) {
	return client.All(ctx, c.Client, &gen.DescribeVolumesRequest{Filters: filters},
		func(page *gen.DescribeVolumesResult) []*gen.Volume { return page.Volumes })
}

// AwaitVolume polls a volume until done returns true.
func (c *API) AwaitVolume(ctx context.Context, id string, done func(*gen.Volume) bool) error {
	defer BeginActivity("Waiting for the volume " + id)()
	err := backoff.Quick.Poll(ctx, func() (bool, error) {
		found, err := c.Volumes(ctx, client.Filter("volume-id", id))
		if len(found) == 0 || *found[0].State == "error" {
			return false, cmp.Or(err, errors.New("it failed or was deleted"))
		}
		return done(found[0]), nil
	})
	if err != nil {
		return fmt.Errorf("wait for the volume %s: %w", id, err)
	}
	return nil
}

// GrowVolume enlarges a volume, and waits until a guest can see the new size.
func (c *API) GrowVolume(ctx context.Context, id string, gib int64) error {
	if err := client.Call(ctx, c.Client, &gen.ModifyVolumeRequest{VolumeId: &id, Size: &gib}); err != nil {
		return err
	}

	defer BeginActivity("Enlarging the volume " + id)()
	return backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := client.Do(ctx, c.Client, &gen.DescribeVolumesModificationsRequest{VolumeIds: []string{id}})
		if err != nil || len(out.VolumesModifications) == 0 {
			return true, err
		}
		m := out.VolumesModifications[0]
		if *m.ModificationState == "failed" {
			return true, errors.New(WithReason("the volume "+id+" was not enlarged", ptr.Val(m.StatusMessage)))
		}
		return *m.ModificationState != "modifying", nil
	})
}

// ParseGiB reads the size of a volume, and rounds it up to whole GiB. As in EC2, a number without a unit means GiB.
func ParseGiB(text string) (int, error) {
	if n, err := strconv.Atoi(strings.TrimSpace(text)); err == nil && n > 0 {
		return n, nil
	}
	mib, err := units.ParseMiB(text)
	return int((mib + 1023) >> 10), err
}
