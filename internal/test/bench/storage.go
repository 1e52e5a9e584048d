package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/imagestore"
)

// importTime imports Debian as a VMDK and, by turns, converts and hashes the same file by hand.
func importTime(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	err = scratch(func(dir string) error {
		debian, err := guestImage(ctx, "debian")
		if err != nil {
			return err
		}
		disk, out := filepath.Join(dir, "disk.vmdk"), filepath.Join(dir, "out.qcow2")
		if err := command(ctx, "qemu-img", "convert", "-t", "writeback", "-O", "vmdk", debian, disk); err != nil {
			return err
		}
		s, err := imagestore.Open(filepath.Join(dir, "store"))
		if err != nil {
			return err
		}
		defer s.Close()
		ours, baseline, err = turns(4, func() (time.Duration, error) {
			began := time.Now()
			image, err := s.ImportFile(ctx, disk, imagestore.Options{Bootable: true})
			return time.Since(began), errors.Join(err, s.Delete(image.Digest))
		}, func() (time.Duration, error) {
			defer os.Remove(out)
			return timed(func() error {
				return errors.Join(command(ctx, "qemu-img", "convert", "-f", "vmdk", "-O", "qcow2", disk, out), command(ctx, "sha256sum", out))
			})
		})
		return err
	})
	return ours, baseline, err
}

// fastLaunch measures the time from RunInstances of Debian to the SSH banner, with a template, and with the untuned image
// that boots normally.
func fastLaunch(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	err = withCloud(ctx, func(c *cloud) error {
		ami, err := c.importGuest(ctx, "debian")
		if err != nil {
			return err
		}
		untuned, err := untunedDebian(ctx)
		if err == nil {
			untuned, err = c.importGuest(ctx, untuned)
		}
		if err != nil {
			return err
		}
		group, err := c.openGroup(ctx)
		if err := errors.Join(err, c.call(ctx, nil, "EnableFastLaunch", "ImageId", ami)); err != nil {
			return err
		}
		side := func(ami string) func() (time.Duration, error) {
			return func() (time.Duration, error) {
				began := time.Now()
				i, err := c.run(ctx, "ImageId", ami, "InstanceType", "t3.micro", "SecurityGroupId.1", group)
				if err == nil {
					i, err = c.await(ctx, i.ID, "running")
				}
				if err == nil {
					err = banner(ctx, i.Public)
				}
				return time.Since(began), errors.Join(err, c.terminate(ctx, i.ID))
			}
		}
		return c.until(ctx, "DescribeFastLaunchImages", "ImageId.1", ami, "<state>enabled<", func() (err error) {
			ours, baseline, err = turns(4, side(ami), side(untuned))
			return err
		})
	})
	return ours, baseline, err
}
