package main

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"
)

// quadVCPUs is the size of the guests that are compared with a tuned QEMU. It is four, except on a machine with fewer
// processors: Mica places no guest with more than two vCPUs there. The names of the benches contain the number.
var quadVCPUs = pick(runtime.NumCPU() < 4, 2, 4)

const (
	quadMemoryMiB = 1024
	// The root volume has the highest limits that a volume can have, so that they hide as little as possible.
	quadDiskGiB, quadIOPS, quadMiBPerSecond = 256, 256_000, 4000
)

const quadRounds = 20

// loadGuest is a booted guest that has /disk/guestload.
type loadGuest struct {
	address string // where the other guests of its side reach it
	run     func(command string) (string, error)
}

// load runs guestload and returns the time that it reports.
func (g loadGuest) load(arguments string) (time.Duration, error) {
	out, err := g.run("/disk/guestload " + arguments)
	if err != nil {
		return 0, err
	}
	took, err := time.ParseDuration(out)
	if err != nil {
		return 0, fmt.Errorf("guestload %s printed: %s", arguments, out)
	}
	return took, nil
}

// quadTCP compares the throughput of one TCP connection per vCPU between two guests on the same host, in MiB/s.
func quadTCP(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	err = withQuadGuests(ctx, 2, func(mica, tuned []loadGuest) error {
		for _, receiver := range []loadGuest{mica[1], tuned[1]} {
			if _, err := receiver.run("(setsid /disk/guestload receive :5001 < /dev/null > /dev/null 2>&1 &)"); err != nil {
				return err
			}
		}
		send := func(side []loadGuest) func(int) (time.Duration, error) {
			return func(mib int) (time.Duration, error) {
				return side[0].load(fmt.Sprintf("send %s:5001 %d", side[1].address, mib))
			}
		}
		ours, baseline, err = compareRates(32, send(mica), send(tuned))
		return err
	})
	return ours, baseline, err
}

// quadDisk compares random 4 KiB writes and reads with 16 requests in flight, in operations per second.
func quadDisk(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	err = withQuadGuests(ctx, 1, func(mica, tuned []loadGuest) error {
		for _, g := range []loadGuest{mica[0], tuned[0]} {
			if _, err := g.load("sequential /dev/vda"); err != nil { // allocates the clusters of the qcow2 file
				return err
			}
		}
		operate := func(g loadGuest) func(int) (time.Duration, error) {
			return func(operations int) (time.Duration, error) { // half are writes, and half are reads
				return g.load(fmt.Sprintf("parallel /dev/vda %d", operations/2))
			}
		}
		ours, baseline, err = compareRates(2048, operate(mica[0]), operate(tuned[0]))
		return err
	})
	return ours, baseline, err
}

// compareRates returns the units of work per second of both sides. Hardware is much faster than emulation, so it
// first doubles the amount of work until a round takes half a second. That also warms up both sides.
func compareRates(amount int, ours, baseline func(amount int) (time.Duration, error)) (float64, float64, error) {
	for warm := false; ; warm = true {
		a, errA := ours(amount)
		b, errB := baseline(amount)
		if err := errors.Join(errA, errB); err != nil {
			return 0, 0, err
		}
		if min(a, b) < 500*time.Millisecond {
			amount *= 2
		} else if warm {
			break
		}
	}
	a, b, err := turns(quadRounds,
		func() (time.Duration, error) { return ours(amount) },
		func() (time.Duration, error) { return baseline(amount) })
	return float64(amount) / a, float64(amount) / b, err
}

// withQuadGuests runs fn with count guests of Mica and count guests of a tuned QEMU. The guests boot one after another.
func withQuadGuests(ctx context.Context, count int, fn func(mica, tuned []loadGuest) error) error {
	return scratch(func(dir string) error {
		image, err := quadImage(ctx, dir)
		if err != nil {
			return err
		}
		types := filepath.Join(dir, "types.yaml")
		text := fmt.Sprintf("types:\n  - name: bench.quad\n    vcpus: %d\n    memory_mib: %d\n", quadVCPUs, quadMemoryMiB)
		if err := os.WriteFile(types, []byte(text), 0o644); err != nil {
			return err
		}
		return withCloud(ctx, func(c *cloud) error {
			mica, err := c.quadGuests(ctx, image, count)
			if err != nil {
				return err
			}
			return withTunedGuests(ctx, image, count, func(tuned []loadGuest) error {
				for _, g := range append(tuned, mica...) {
					if vcpus, err := g.run("nproc"); err != nil || vcpus != strconv.Itoa(quadVCPUs) {
						return errors.Join(err, fmt.Errorf("the guest %s uses %q vCPUs, not %d", g.address, vcpus, quadVCPUs))
					}
				}
				return fn(mica, tuned)
			})
		}, "--instance-types", types, "--cpu-overcommit", "32", "--network-rates=false")
	})
}

// quadImage writes a copy of the tiny guest's image that contains guestload and uses all of its vCPUs.
// The offsets of the partitions are those of deploy/guests/build-tiny-guest.sh.
func quadImage(ctx context.Context, dir string) (string, error) {
	tiny, err := guestImage(ctx, "tiny")
	if err != nil {
		return "", err
	}
	if err := buildGuestLoad(ctx, filepath.Join(dir, "guestload")); err != nil {
		return "", err
	}
	edit := exec.CommandContext(ctx, "sh", "-ec", `
		qemu-img convert -f qcow2 -O raw "$1" quad.raw
		mtype -i quad.raw@@32M ::/syslinux.cfg | sed 's/ nr_cpus=1 / /' > syslinux.cfg
		mcopy -o -i quad.raw@@32M syslinux.cfg ::/
		debugfs -w -R 'write guestload guestload' 'quad.raw?offset=1048576'
		qemu-img convert -f raw -O qcow2 quad.raw quad.qcow2`, "sh", tiny)
	edit.Dir = dir
	if out, err := edit.CombinedOutput(); err != nil {
		return "", fmt.Errorf("adapting the tiny guest's image: %w: %s", err, strings.TrimSpace(string(out)))
	}
	return filepath.Join(dir, "quad.qcow2"), nil
}

// quadGuests launches guests into one subnet and the default security group, and waits until they have booted.
func (c *cloud) quadGuests(ctx context.Context, image string, count int) (guests []loadGuest, err error) {
	ami, err := c.mica(ctx, "image", "import", image, "--name", "quad")
	if err != nil {
		return nil, fmt.Errorf("importing %s: %w", image, err)
	}
	if err := c.openShellPorts(ctx); err != nil {
		return nil, err
	}
	const root = "BlockDeviceMapping.1."
	for range count {
		i, err := c.run(ctx, "ImageId", ami, "InstanceType", "bench.quad",
			"UserData", base64.StdEncoding.EncodeToString([]byte(shellData)),
			root+"DeviceName", "/dev/xvda", root+"Ebs.VolumeType", "io2",
			root+"Ebs.VolumeSize", strconv.Itoa(quadDiskGiB), root+"Ebs.Iops", strconv.Itoa(quadIOPS))
		if err != nil {
			return nil, err
		}
		if i, err = c.await(ctx, i.ID, "running"); err != nil {
			return nil, err
		}
		g := loadGuest{address: i.Private, run: func(command string) (string, error) { return shell(ctx, i.Public, command) }}
		if _, err := g.run("true"); err != nil {
			return nil, fmt.Errorf("%s did not boot: %w", i.ID, err)
		}
		guests = append(guests, g)
	}
	return guests, nil
}
