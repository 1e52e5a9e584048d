package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/test/harness"
)

// untunedImage is the commit whose Debian image is the baseline of boots.
const untunedImage = "a8b884d0"

// untunedDebian returns the path of that image. The commit's own scripts build it, once.
func untunedDebian(ctx context.Context) (string, error) {
	cache, err := harness.CacheDir()
	if err != nil {
		return "", err
	}

	const script = `mkdir -p "$MICA_CACHE"
		git -C "$(git rev-parse --show-toplevel)" archive "$COMMIT" deploy | tar -x -C "$MICA_CACHE"
		"$MICA_CACHE/deploy/cached-guest.sh" debian`
	build := exec.CommandContext(ctx, "sh", "-ec", script)
	build.Env = append(os.Environ(), "COMMIT="+untunedImage, "MICA_CACHE="+filepath.Join(cache, "guests-"+untunedImage))
	build.Stderr = os.Stderr
	path, err := build.Output()
	if err != nil {
		return "", fmt.Errorf("build the Debian image of %s: %w", untunedImage, err)
	}
	return strings.TrimSpace(string(path)), nil
}

// firstBootInstructions counts the instructions of both images from the kernel's start until cloud-init has finished.
// Unlike the time of an emulated boot, that number does not depend on the machine's other work. The firmware and GRUB are
// left out, because they poll the disk, so their count would depend on it.
func firstBootInstructions(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	tuned, err := guestImage(ctx, "debian")
	if err != nil {
		return 0, 0, err
	}
	untuned, err := untunedDebian(ctx)
	if err != nil {
		return 0, 0, err
	}

	// One instruction takes a nanosecond of the guest's time, so the medians are in billions.
	err = withCloud(ctx, func(c *cloud) (err error) {
		ours, baseline, err = turns(3,
			func() (time.Duration, error) { return c.countBoot(ctx, tuned) },
			func() (time.Duration, error) { return c.countBoot(ctx, untuned) })
		return err
	})
	return ours, baseline, err
}

var cloudInitFinished = regexp.MustCompile(`Cloud-init v\. \S+ finished`)

func (c *cloud) countBoot(ctx context.Context, image string) (instructions time.Duration, err error) {
	g := plainGuest{image: image, memoryMiB: 1024, diskGiB: 8}
	if g.kernel, err = directBoot(ctx, image, c.dir); err != nil {
		return 0, err
	}
	g.counted = func(qmp net.Conn) (err error) {
		instructions, err = executedInstructions(qmp)
		return err
	}

	_, err = c.rawQEMU(ctx, g, func(ctx context.Context, address string) error {
		ctx, cancel := context.WithTimeout(ctx, 15*time.Minute)
		defer cancel()
		for backoff.Sleep(ctx, 100*time.Millisecond) {
			if console, _ := os.ReadFile(plainConsoleLog(c.dir)); cloudInitFinished.Match(console) {
				return banner(ctx, address)
			}
		}
		return fmt.Errorf("cloud-init has not finished: %w", ctx.Err())
	})
	return instructions, err
}

var grubEntry = regexp.MustCompile(`linux (\S+) (.*)\n\s*initrd (\S+)`)

// directBoot copies an image's kernel and initramfs into dir, and returns the arguments with which QEMU boots them as GRUB would.
func directBoot(ctx context.Context, image, dir string) ([]string, error) {
	raw := filepath.Join(dir, "image.raw")
	if err := command(ctx, "qemu-img", "convert", "-O", "raw", image, raw); err != nil {
		return nil, err
	}
	defer os.Remove(raw)
	root := fmt.Sprint(raw, "?offset=", 128<<20)

	config, err := exec.CommandContext(ctx, "debugfs", "-R", "cat /boot/grub/grub.cfg", root).Output()
	entry := grubEntry.FindStringSubmatch(string(config))
	if entry == nil {
		return nil, errors.Join(fmt.Errorf("%s has no entry for GRUB", image), err)
	}

	kernel, initramfs := filepath.Join(dir, "vmlinuz"), filepath.Join(dir, "initrd")
	err = errors.Join(
		command(ctx, "debugfs", "-R", "dump "+entry[1]+" "+kernel, root),
		command(ctx, "debugfs", "-R", "dump "+entry[3]+" "+initramfs, root))
	return []string{"-kernel", kernel, "-initrd", initramfs, "-append", entry[2]}, err
}

// executedInstructions asks a QEMU that runs with -icount.
func executedInstructions(qmp net.Conn) (time.Duration, error) {
	if _, err := fmt.Fprintln(qmp, `{"execute":"query-replay"}`); err != nil {
		return 0, err
	}

	// Events and earlier answers come first.
	for in := json.NewDecoder(qmp); ; {
		var answer struct {
			Return struct{ Icount int64 }
			Error  *struct{ Desc string }
		}
		switch err := in.Decode(&answer); {
		case err != nil:
			return 0, err
		case answer.Error != nil:
			return 0, fmt.Errorf("QEMU: %s", answer.Error.Desc)
		case answer.Return.Icount > 0:
			return time.Duration(answer.Return.Icount), nil
		}
	}
}
