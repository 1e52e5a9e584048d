package main

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// hostInUse has one running tiny guest, so the default VPC already exists on the host.
type hostInUse struct {
	*cloud
	image string
}

func withHostInUse(ctx context.Context, fn func(hostInUse) error, settings ...string) error {
	return withCloud(ctx, func(c *cloud) error {
		image, err := c.importGuest(ctx, "tiny")
		if err != nil {
			return err
		}
		first, err := c.run(ctx, "ImageId", image, "InstanceType", "t3.nano")
		if err != nil {
			return err
		}
		if _, err := c.await(ctx, first.ID, "running"); err != nil {
			return err
		}
		return fn(hostInUse{c, image})
	}, settings...)
}

// cleanupPause lets the host delete a terminated guest's tap, which would otherwise delay the next round of either side.
const cleanupPause = 200 * time.Millisecond

// launch times one request for some guests until all of them run, and then terminates them.
func (h hostInUse) launch(ctx context.Context, count int, params ...string) (time.Duration, error) {
	var out struct {
		Instances []instance `xml:"instancesSet>item"`
	}
	awaitAll := func(state string) error {
		for _, i := range out.Instances {
			if _, err := h.poll(ctx, i.ID, state, time.Duration(count)*pollPause); err != nil {
				return err
			}
		}
		return nil
	}

	params = append(params, "ImageId", h.image, "InstanceType", "t3.nano", "MinCount", fmt.Sprint(count), "MaxCount", fmt.Sprint(count))
	took, err := timed(func() error { return errors.Join(h.call(ctx, &out, "RunInstances", params...), awaitAll("running")) })
	for _, i := range out.Instances {
		err = errors.Join(err, h.call(ctx, nil, "TerminateInstances", "InstanceId.1", i.ID, "SkipOsShutdown", "true"))
	}
	err = errors.Join(err, awaitAll("terminated"))
	time.Sleep(time.Duration(count) * cleanupPause)
	return took, err
}

// againstVirsh launches tiny guests through Mica. By turns, virsh defines and starts as many plain domains.
func againstVirsh(ctx context.Context, count, rounds int, settings ...string) (ours, baseline float64, err error) {
	err = withHostInUse(ctx, func(h hostInUse) (err error) {
		ours, baseline, err = turns(rounds,
			func() (time.Duration, error) { return h.launch(ctx, count) },
			func() (time.Duration, error) { return startWithVirsh(ctx, h.dir, count) })
		return err
	}, settings...)
	return ours, baseline, err
}

func domainRunning(ctx context.Context, _ bool) (float64, float64, error) {
	return againstVirsh(ctx, 1, 24)
}

func manyAtOnce(ctx context.Context, _ bool) (float64, float64, error) {
	return againstVirsh(ctx, 30, 2, "--cpu-overcommit", "64")
}

// intoNewVPC compares the first launch into a VPC with a launch into a VPC that the host already has. Both get a public address.
func intoNewVPC(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	err = withHostInUse(ctx, func(h hostInUse) (err error) {
		accounts := 0
		first := func() (time.Duration, error) {
			accounts++
			newcomer, err := h.newAccount(ctx, fmt.Sprint("new", accounts)) // it has its own default VPC
			if err != nil {
				return 0, err
			}
			return hostInUse{cloud: newcomer, image: h.image}.launch(ctx, 1)
		}
		ours, baseline, err = turns(12, first, func() (time.Duration, error) { return h.launch(ctx, 1) })
		return err
	})
	return ours, baseline, err
}
