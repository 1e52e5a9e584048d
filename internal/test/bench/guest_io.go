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
)

const (
	// The speed of an emulated guest differs between its boots, so one pair of guests would decide the ratio by luck.
	ioPairs = 6
	// The rounds are many and short, because the speed of emulation also drifts.
	ioRoundsPerPair = 14
)

// ioComparison collects the rounds of one pattern of I/O.
type ioComparison struct {
	*cloud
	pattern string
	limited bool // whether the plain QEMU gets the volume's rate limits
	image   string
	program []byte

	ours, baseline []time.Duration // the median of each pair's rounds
}

// guestIO compares the disk of Mica's guest with that of a plain QEMU, with or without the volume's rate limits.
func guestIO(pattern string, limited bool) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (float64, float64, error) {
		run := &ioComparison{pattern: pattern, limited: limited}
		err := withCloud(ctx, func(c *cloud) error {
			run.cloud = c
			err := run.prepare(ctx)
			for n := 0; n < ioPairs && err == nil; n++ {
				err = run.measurePair(ctx)
			}
			return err
		})
		if err != nil {
			return 0, 0, err
		}

		noteRounds(run.ours, run.baseline)
		return 1 / median(run.ours), 1 / median(run.baseline), nil
	}
}

func (r *ioComparison) prepare(ctx context.Context) (err error) {
	if r.image, err = r.importGuest(ctx, "tiny"); err != nil {
		return err
	}
	path := filepath.Join(r.dir, "guestload")
	if err := buildGuestLoad(ctx, path); err != nil {
		return err
	}
	if r.program, err = os.ReadFile(path); err != nil {
		return err
	}
	return r.openShellPorts(ctx)
}

// measurePair boots a guest on each side, and lets them take turns.
func (r *ioComparison) measurePair(ctx context.Context) error {
	const root = "BlockDeviceMapping.1."
	g, err := r.launchShell(ctx, r.image,
		root+"DeviceName", "/dev/xvda", root+"Ebs.VolumeType", "io2", root+"Ebs.VolumeSize", "64", root+"Ebs.Iops", "64000")
	if err != nil {
		return err
	}
	plain := plainGuest{image: "tiny", memoryMiB: 512, diskGiB: 64, userData: shellData}
	if r.limited {
		if plain.diskOptions, err = diskLimits(ctx, prefix+"-"+g.ID); err != nil {
			return err
		}
	}

	_, err = r.rawQEMU(ctx, plain, func(ctx context.Context, raw string) error {
		for _, address := range []string{g.Public, raw} {
			if _, err := send(ctx, address+":2324", r.program); err != nil {
				return err
			}
			if _, err := diskLoad(ctx, address, "sequential")(); err != nil { // both files have their clusters now
				return err
			}
		}

		ours, baseline, err := turns(ioRoundsPerPair, diskLoad(ctx, g.Public, r.pattern), diskLoad(ctx, raw, r.pattern))
		r.ours = append(r.ours, time.Duration(ours*float64(time.Second)))
		r.baseline = append(r.baseline, time.Duration(baseline*float64(time.Second)))
		return err
	})
	return errors.Join(err, r.terminate(ctx, g.ID))
}

// diskLoad returns a round of I/O in the guest at an address.
func diskLoad(ctx context.Context, address, pattern string) func() (time.Duration, error) {
	return func() (time.Duration, error) {
		out, err := shell(ctx, address, "guestload "+pattern+" /dev/vda")
		if err != nil {
			return 0, err
		}
		return time.ParseDuration(out)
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
