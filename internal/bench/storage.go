package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/imagestore"
)

// guestIO compares the disk of Mica's guest with that of a QEMU that is started by hand with the same arguments. The volume is
// of a type whose limits are out of reach, and QEMU still counts against them.
func guestIO(pattern string) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (ours, baseline float64, err error) {
		err = withCloud(ctx, func(c *cloud) error {
			const root = "BlockDeviceMapping.1."
			g, err := c.shellGuest(ctx, root+"DeviceName", "/dev/xvda", root+"Ebs.VolumeType", "io2", root+"Ebs.VolumeSize", "64", root+"Ebs.Iops", "64000")
			if err != nil {
				return err
			}
			args, err := qemuArgs(prefix + "-" + g.ID)
			path := filepath.Join(c.dir, "diskload")
			if err := errors.Join(err, command(ctx, "go", "build", "-ldflags=-s", "-o", path, "github.com/micacloud/mica/internal/bench/diskload")); err != nil {
				return err
			}
			program, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			side := func(address, pattern string) func() (time.Duration, error) {
				return func() (time.Duration, error) {
					out, err := shell(ctx, address, "diskload /dev/vda "+pattern)
					if err != nil {
						return 0, err
					}
					return time.ParseDuration(out)
				}
			}
			_, err = c.rawQEMU(ctx, &args, shellData, func(ctx context.Context, raw string) (err error) {
				for _, address := range []string{g.Public, raw} {
					if _, err := send(ctx, address+":2324", program); err != nil {
						return err
					}
					if _, err := side(address, "sequential")(); err != nil { // both files have their clusters now
						return err
					}
				}
				ours, baseline, err = turns(20, side(g.Public, pattern), side(raw, pattern))
				return err
			})
			return err
		})
		return 1 / ours, 1 / baseline, err
	}
}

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

// fastLaunch times RunInstances of Debian until sshd speaks: of the type that has a template, and of one as large that boots.
func fastLaunch(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	err = withCloud(ctx, func(c *cloud) error {
		ami, err := c.importGuest(ctx, "debian")
		if err != nil {
			return err
		}
		group, err := c.openGroup(ctx)
		if err := errors.Join(err, c.call(ctx, nil, "EnableFastLaunch", "ImageId", ami)); err != nil {
			return err
		}
		side := func(instanceType string) func() (time.Duration, error) {
			return func() (time.Duration, error) {
				began := time.Now()
				i, err := c.run(ctx, "ImageId", ami, "InstanceType", instanceType, "SecurityGroupId.1", group)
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
			ours, baseline, err = turns(2, side("t3.micro"), side("t3a.micro"))
			return err
		})
	})
	return ours, baseline, err
}
