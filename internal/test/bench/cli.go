package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"time"
)

const listedInstances = 100

var listedID = regexp.MustCompile(`\bi-[0-9a-f]{17}\b`)

// listInstances compares whole runs of the two programs, from start to exit, with the same endpoint and keys.
func listInstances(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	if _, err := exec.LookPath("aws"); err != nil {
		return 0, 0, fmt.Errorf("%w: the AWS CLI is not installed", errLeftOut)
	}
	err = withSimulatedCloud(ctx, func(c *cloud) (err error) {
		if _, err := newLauncher(ctx, c, listedInstances); err != nil {
			return err
		}
		ours, baseline, err = turns(9, c.timeList(ctx, c.bin, "ls"), c.timeList(ctx, "aws", "ec2", "describe-instances"))
		return err
	})
	return ours, baseline, err
}

// timeList returns a function that times a command, and checks that the command printed every instance.
func (c *cloud) timeList(ctx context.Context, program string, args ...string) func() (time.Duration, error) {
	return func() (time.Duration, error) {
		var out bytes.Buffer
		cmd := exec.CommandContext(ctx, program, append(args, "--endpoint-url", "http://"+c.address)...)
		cmd.Stdout, cmd.Stderr = &out, &out
		cmd.Env = []string{
			"PATH=" + os.Getenv("PATH"), "HOME=" + c.dir, "AWS_PAGER=", "AWS_EC2_METADATA_DISABLED=true",
			"AWS_ACCESS_KEY_ID=" + c.signer.AccessKey, "AWS_SECRET_ACCESS_KEY=" + c.signer.Secret, "AWS_DEFAULT_REGION=" + c.signer.Region,
		}
		took, err := timed(cmd.Run)
		ids := map[string]bool{}
		for _, id := range listedID.FindAllString(out.String(), -1) {
			ids[id] = true
		}
		if err != nil || len(ids) != listedInstances {
			return 0, errors.Join(fmt.Errorf("%s listed %d instances: %.500s", program, len(ids), &out), err)
		}
		return took, nil
	}
}
