package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
)

// fromSnapshot measures the time until a guest has read the end of a new volume, created alternately from a 100 GiB and
// a 1 GiB snapshot. Both snapshots contain only one line, at the end.
func fromSnapshot(ctx context.Context, quick bool) (ours, baseline float64, err error) {
	err = withCloud(ctx, func(c *cloud) error {
		g, err := c.shellGuest(ctx)
		if err != nil {
			return err
		}
		large, err := g.snapshot(ctx, 100)
		if err != nil {
			return err
		}
		small, err := g.snapshot(ctx, 1)
		if err != nil {
			return err
		}
		ours, baseline, err = turns(pick(quick, 1, 8),
			func() (time.Duration, error) { return g.use(ctx, large, 100) },
			func() (time.Duration, error) { return g.use(ctx, small, 1) })
		return errors.Join(err, c.terminate(ctx, g.ID))
	})
	return ours, baseline, err
}

// snapshotGuest is the guest that reads and writes volumes.
type snapshotGuest struct {
	*cloud
	instance
}

// volume creates a volume and attaches it to the guest.
func (g snapshotGuest) volume(ctx context.Context, params ...string) (id string, err error) {
	id, err = g.get(ctx, "volumeId", "CreateVolume", append(params, "AvailabilityZone", g.signer.Region+"a")...)
	if err != nil {
		return "", err
	}
	return id, g.call(ctx, nil, "AttachVolume", "VolumeId", id, "InstanceId", g.ID, "Device", "/dev/sdf")
}

// drop detaches a volume and deletes it.
func (g snapshotGuest) drop(ctx context.Context, id string) error {
	if err := g.call(ctx, nil, "DetachVolume", "VolumeId", id); err != nil {
		return err
	}
	return g.until(ctx, "DescribeVolumes", "VolumeId.1", id, "<status>available</status>", func() error { return g.call(ctx, nil, "DeleteVolume", "VolumeId", id) })
}

// until polls until the response contains a word, and then calls the function then.
func (c *cloud) until(ctx context.Context, action, name, id, word string, then func() error) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	for {
		response, err := harness.Call(ctx, c.api(), action, name, id)
		if err != nil {
			return err
		}
		if strings.Contains(response, word) {
			return then()
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// snapshot creates a snapshot of a volume that has a line at its end.
func (g snapshotGuest) snapshot(ctx context.Context, gib int) (id string, err error) {
	v, err := g.volume(ctx, "Size", strconv.Itoa(gib))
	if err != nil {
		return "", err
	}
	if _, err := g.sh(ctx, v, fmt.Sprintf("echo end | dd of=$d bs=1M seek=%d conv=fsync 2>/dev/null", gib<<10-1)); err != nil {
		return "", err
	}
	if id, err = g.get(ctx, "snapshotId", "CreateSnapshot", "VolumeId", v); err != nil {
		return "", err
	}
	return id, g.until(ctx, "DescribeSnapshots", "SnapshotId.1", id, "<status>completed</status>", func() error { return g.drop(ctx, v) })
}

// use times a new volume of a snapshot until the guest has read its end.
func (g snapshotGuest) use(ctx context.Context, snapshot string, gib int) (took time.Duration, err error) {
	var v string
	took, err = timed(func() error {
		if v, err = g.volume(ctx, "SnapshotId", snapshot); err != nil {
			return err
		}
		out, err := g.sh(ctx, v, fmt.Sprintf("dd if=$d bs=1M skip=%d count=1 2>/dev/null | head -n 1", gib<<10-1))
		if err == nil && out != "end" {
			err = fmt.Errorf("the volume ends in %q", out)
		}
		return err
	})
	return took, errors.Join(err, g.drop(ctx, v))
}

// sh runs a command in the guest, where $d is a volume's disk.
func (g snapshotGuest) sh(ctx context.Context, volume, command string) (string, error) {
	serial := strings.ReplaceAll(volume, "-", "")
	find := "while :; do d=$(cd /sys/class/block && grep -l '^" + serial + "' */serial 2>/dev/null | cut -d/ -f1); [ -b \"/dev/$d\" ] && break; usleep 5000; done; d=/dev/$d; "
	return shell(ctx, g.Public, find+command)
}
