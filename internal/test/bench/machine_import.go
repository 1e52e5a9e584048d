package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/test/testkit"
)

// importRun has the figures of importing a disk with this machine's files, each with its baseline.
type importRun struct {
	durable, cached, cpu, large, remote [2]float64
	client, server                      [2]float64 // peak resident bytes at ten times the size, and at one time
}

var imported struct {
	once sync.Once
	run  importRun
	err  error
}

func machineImport(which func(*importRun) [2]float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (float64, float64, error) {
		imported.once.Do(func() {
			port, err := testkit.FindPort()
			imported.err = err
			if err == nil {
				imported.err = withCloud(ctx, func(c *cloud) error { return imported.run.measure(ctx, c) },
					"--listen", fmt.Sprint("127.0.0.1:", port), "--throttle=true")
			}
		})
		r := which(&imported.run)
		return r[0], r[1], imported.err
	}
}

func (r *importRun) measure(ctx context.Context, c *cloud) error {
	v, err := makeRealVolume(ctx, c.dir)
	if err != nil {
		return err
	}
	small := &importRounds{cloud: c, disk: v.qcow2(stateBefore)}
	if r.durable, err = small.run(ctx, 5); err != nil {
		return err
	}
	r.cached, r.cpu = [2]float64{r.durable[0], median(small.cached)}, [2]float64{median(small.ourCPU), median(small.theirCPU)}

	large := &importRounds{cloud: c, disk: filepath.Join(c.dir, "large.qcow2")}
	join := slices.Concat([]string{"convert", "-O", "qcow2"}, slices.Repeat([]string{small.disk}, 10), []string{large.disk})
	if err := command(ctx, "qemu-img", join...); err != nil {
		return err
	}
	if r.large, err = large.run(ctx, 3); err != nil {
		return err
	}

	// With a profile, the blocks go over HTTPS, as they do from another machine.
	if err := small.command(ctx, "aws-config").Run(); err != nil {
		return err
	}
	small.profile, large.profile = "mica", "mica"
	if r.remote, err = small.run(ctx, 3); err == nil {
		_, err = large.run(ctx, 1)
	}
	r.client, r.server = [2]float64{large.client, small.client}, [2]float64{large.server, small.server}
	return err
}

// importRounds imports and converts one qcow2 file by turns.
type importRounds struct {
	*cloud
	disk, profile            string
	cached, ourCPU, theirCPU []time.Duration
	client, server           float64
}

func (r *importRounds) run(ctx context.Context, rounds int) (seconds [2]float64, err error) {
	definition := `<domain><name>bench</name><memory>262144</memory><devices><disk><driver type="qcow2"/>` +
		`<source file="` + r.disk + `"/><target dev="vda"/></disk></devices></domain>`
	if err := os.WriteFile(r.disk+".xml", []byte(definition), 0o600); err != nil {
		return seconds, err
	}
	prepared := func(round func(context.Context) (time.Duration, error)) func() (time.Duration, error) {
		return func() (time.Duration, error) {
			if err := errors.Join(warm(r.disk), command(ctx, "sync", "-f", r.disk)); err != nil {
				return 0, err
			}
			return round(ctx)
		}
	}
	if seconds[0], seconds[1], err = turns(rounds, prepared(r.importDisk), prepared(r.convert)); err == nil {
		r.server, err = r.memory("VmHWM")
	}
	return seconds, err
}

func (r *importRounds) command(ctx context.Context, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, r.bin, append(args, r.flags()...)...)
	c.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + r.dir}
	return c
}

// importDisk times the whole command. Afterwards, the data is durable and the instance can start.
func (r *importRounds) importDisk(ctx context.Context) (time.Duration, error) {
	var out, said bytes.Buffer
	c := r.command(ctx, "import", r.disk+".xml", "--json", "--profile", r.profile)
	c.Stdout, c.Stderr = &out, &said
	before := r.serverCPU()
	var peak float64
	took, err := timed(func() (err error) {
		peak, err = runForPeak(c)
		return err
	})
	if err != nil {
		return 0, fmt.Errorf("mica import: %w: %s", err, &said)
	}
	r.ourCPU = append(r.ourCPU, c.ProcessState.UserTime()+c.ProcessState.SystemTime()+r.serverCPU()-before)
	r.client = max(r.client, peak)

	if err := r.terminate(ctx, listedID.FindString(out.String())); err != nil {
		return 0, err
	}
	return took, backoff.Quick.Poll(ctx, func() (bool, error) { // the deletion must not slow the baseline down
		left, err := filepath.Glob(r.dir + "/data/snapshots/snap-*")
		return len(left) == 0, err
	})
}

// convert uses qemu-img's defaults, which leave the result in the page cache, and then syncs that file.
func (r *importRounds) convert(ctx context.Context) (time.Duration, error) {
	out, began := r.disk+".out", time.Now()
	defer os.Remove(out)
	c := exec.CommandContext(ctx, "qemu-img", "convert", "-f", "qcow2", "-O", "qcow2", r.disk, out)
	if err := c.Run(); err != nil {
		return 0, err
	}
	r.cached, r.theirCPU = append(r.cached, time.Since(began)), append(r.theirCPU, c.ProcessState.UserTime()+c.ProcessState.SystemTime())
	err := command(ctx, "sync", out)
	return time.Since(began), err
}

// serverCPU returns the processor time of mica up. If that has ended, the import reports it.
func (r *importRounds) serverCPU() time.Duration {
	var user, system time.Duration
	if stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", r.process.Pid())); err == nil {
		_, _ = fmt.Sscan(strings.Join(strings.Fields(string(stat))[13:15], " "), &user, &system)
	}
	return (user + system) * 10 * time.Millisecond
}
