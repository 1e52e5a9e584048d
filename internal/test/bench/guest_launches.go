package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
)

// hostInUse has one running tiny guest, so the default VPC already exists on the host.
type hostInUse struct {
	*cloud
	image   string
	pattern string // that guest's domain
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

		pattern, err := exec.CommandContext(ctx, "virsh", "-c", "qemu:///system", "dumpxml", "--inactive", prefix+"-"+first.ID).Output()
		if err != nil {
			return err
		}
		return fn(hostInUse{c, image, string(pattern)})
	}, settings...)
}

// launch times one request for some guests until all of them run, and then terminates them.
func (h hostInUse) launch(ctx context.Context, count int, params ...string) (time.Duration, error) {
	var out struct {
		Instances []instance `xml:"instancesSet>item"`
	}
	awaitAll := func(state string) error {
		for _, i := range out.Instances {
			if _, err := h.await(ctx, i.ID, state); err != nil {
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
	return took, errors.Join(err, awaitAll("terminated"))
}

// againstVirsh launches tiny guests through Mica. By turns, virsh defines and starts copies of the same domain.
func againstVirsh(ctx context.Context, count, rounds int, settings ...string) (ours, baseline float64, err error) {
	err = withHostInUse(ctx, func(h hostInUse) (err error) {
		ours, baseline, err = turns(rounds,
			func() (time.Duration, error) { return h.launch(ctx, count) },
			func() (time.Duration, error) { return h.virsh(ctx, count) })
		return err
	}, settings...)
	return ours, baseline, err
}

func domainRunning(ctx context.Context, _ bool) (float64, float64, error) {
	return againstVirsh(ctx, 1, 12)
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

// virsh times the parallel definition and start of some domains, whose disks and taps already exist.
func (h hostInUse) virsh(ctx context.Context, count int) (time.Duration, error) {
	files := map[string]string{}
	for n := range count {
		name, tap := fmt.Sprintf("mbench-virsh-%d", n), fmt.Sprintf("mbv%d", n)
		h.clearVirsh(ctx, name, tap) // a killed run may have left them
		defer h.clearVirsh(ctx, name, tap)
		var err error
		if files[name], err = h.copyDomain(ctx, h.pattern, name, tap, n); err != nil {
			return 0, err
		}
	}

	return timed(func() error {
		var all errgroup.Group
		for name, file := range files {
			all.Go(func() error {
				if err := command(ctx, "virsh", "-c", "qemu:///system", "define", file); err != nil {
					return err
				}
				return command(ctx, "virsh", "-c", "qemu:///system", "start", name)
			})
		}
		return all.Wait()
	})
}

var (
	nameTag   = regexp.MustCompile(`<name>[^<]*</name>`)
	uuids     = regexp.MustCompile(`ec2[0-9a-f]{5}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}`)
	tapTag    = regexp.MustCompile(`dev='[a-z0-9]+' managed='no'`)
	overlay   = regexp.MustCompile(`[^']*/volumes/vol-[0-9a-f]+\.qcow2`)
	socketTag = regexp.MustCompile(`path='[^']*\.sock'`)
	logTag    = regexp.MustCompile(`<log file='[^']*'`)
	macTag    = regexp.MustCompile(`<mac address='[^']*'`)
)

// copyDomain creates a disk and a tap for a copy of a domain, and returns the file with its definition.
func (c *cloud) copyDomain(ctx context.Context, pattern, name, tap string, n int) (string, error) {
	disk := filepath.Join(c.dir, name+".qcow2")
	backing := regexp.MustCompile(`[^']*/images/[0-9a-f]+\.qcow2`).FindString(pattern)
	x := nameTag.ReplaceAllString(pattern, "<name>"+name+"</name>")
	x = uuids.ReplaceAllString(x, fmt.Sprintf("ec2bbbbb-0000-4000-8000-%012x", n))
	x = tapTag.ReplaceAllString(x, "dev='"+tap+"' managed='no'")
	x = overlay.ReplaceAllString(x, disk)
	x = socketTag.ReplaceAllString(x, "path='"+filepath.Join(c.dir, name+".sock")+"'")
	x = logTag.ReplaceAllString(x, "<log file='"+filepath.Join(c.dir, name+".log")+"'")
	x = macTag.ReplaceAllString(x, fmt.Sprintf("<mac address='02:bb:00:00:00:%02x'", n))
	file := filepath.Join(c.dir, name+".xml")
	if err := os.WriteFile(file, []byte(x), 0o644); err != nil {
		return "", err
	}
	addTap := []string{"tuntap", "add", tap, "mode", "tap", "vnet_hdr"}
	if strings.Contains(pattern, "<driver queues=") {
		addTap = append(addTap, "multi_queue")
	}
	return file, errors.Join(
		command(ctx, "qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", backing, disk, "1G"),
		command(ctx, "ip", addTap...),
	)
}

// clearVirsh removes what virsh may have made, however far it came.
func (c *cloud) clearVirsh(ctx context.Context, name, tap string) {
	ctx = context.WithoutCancel(ctx)
	for _, args := range [][]string{{"destroy", name}, {"undefine", name}} {
		_ = command(ctx, "virsh", append([]string{"-c", "qemu:///system"}, args...)...)
	}
	_ = command(ctx, "ip", "link", "del", tap)
}
