package main

import (
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/imagestore"
)

// guestIO compares the disk of Mica's guest with that of a plain QEMU, with or without the volume's rate limits.
func guestIO(pattern string, limited bool) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (ours, baseline float64, err error) {
		err = withCloud(ctx, func(c *cloud) error {
			const root = "BlockDeviceMapping.1."
			g, err := c.shellGuest(ctx, root+"DeviceName", "/dev/xvda", root+"Ebs.VolumeType", "io2", root+"Ebs.VolumeSize", "64", root+"Ebs.Iops", "64000")
			if err != nil {
				return err
			}
			plain := plainGuest{image: "tiny", memoryMiB: 512, diskGiB: 64, userData: shellData}
			if limited {
				plain.diskOptions, err = diskLimits(ctx, prefix+"-"+g.ID)
			}
			path := filepath.Join(c.dir, "guestload")
			if err := errors.Join(err, buildGuestLoad(ctx, path)); err != nil {
				return err
			}
			program, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			side := func(address, pattern string) func() (time.Duration, error) {
				return func() (time.Duration, error) {
					out, err := shell(ctx, address, "guestload "+pattern+" /dev/vda")
					if err != nil {
						return 0, err
					}
					return time.ParseDuration(out)
				}
			}
			_, err = c.rawQEMU(ctx, plain, func(ctx context.Context, raw string) (err error) {
				for _, address := range []string{g.Public, raw} {
					if _, err := send(ctx, address+":2324", program); err != nil {
						return err
					}
					if _, err := side(address, "sequential")(); err != nil { // both files have their clusters now
						return err
					}
				}
				ours, baseline, err = turns(80, side(g.Public, pattern), side(raw, pattern)) // many and short: the speed of emulation drifts
				return err
			})
			return err
		})
		return 1 / ours, 1 / baseline, err
	}
}

// diskLimits returns the rate limits of a domain's disk as options of -drive.
func diskLimits(ctx context.Context, domain string) (string, error) {
	out, err := exec.CommandContext(ctx, "virsh", "-c", "qemu:///system", "dumpxml", domain).Output()
	var d struct {
		Bytes int `xml:"devices>disk>iotune>total_bytes_sec"`
		IOPS  int `xml:"devices>disk>iotune>total_iops_sec"`
		Size  int `xml:"devices>disk>iotune>size_iops_sec"`
	}
	err = errors.Join(err, xml.Unmarshal(out, &d))
	fmt.Fprintf(os.Stderr, "  limits of both disks: %+v\n", d)
	return fmt.Sprintf(",throttling.bps-total=%d,throttling.iops-total=%d,throttling.iops-size=%d", d.Bytes, d.IOPS, d.Size), err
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
