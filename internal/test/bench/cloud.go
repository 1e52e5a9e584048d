package main

import (
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// prefix of this program's names on the host.
const prefix = "mbench"

var signer = auth.Signer{AccessKey: "AKIABENCHBENCHBENCH0", Secret: "bench", Region: "eu-central-1", Service: "ec2"}

// cloud is a private `mica up` for the benchmarks.
type cloud struct {
	dir, bin, address string
	process           *harness.Process
	sim               []string // flags of simulated hosts; nil: guests are real
	settings          []string // further flags of mica up
	signer            auth.Signer
}

// lockFile ensures that only one benchmark run on the machine boots guests. The guests have fixed names, so that the
// next run can find the leftovers of a killed run.
var lockFile = filepath.Join(os.TempDir(), "mica-bench.lock")

func lock() (unlock func(), err error) {
	held, err := filelock.Try(lockFile, filelock.Create)
	if err != nil {
		return nil, fmt.Errorf("only one bench at a time can run guests on this machine: %w", err)
	}
	return func() { held.Close() }, nil
}

// withCloud runs fn with a cloud, and removes all of it. settings are further flags of mica up.
func withCloud(ctx context.Context, fn func(*cloud) error, settings ...string) error {
	mode, err := acceleration()
	if err != nil {
		return err
	}
	unlock, err := lock()
	if err != nil {
		return err
	}
	defer unlock()
	return scratch(func(dir string) error {
		if err := os.Chmod(dir, 0o711); err != nil { // QEMU's user has to get in
			return err
		}
		c := &cloud{dir: dir, bin: filepath.Join(dir, "mica"), signer: signer}
		c.settings = append([]string{"--accel", string(mode)}, settings...)
		if err := installMica(ctx, c.bin); err != nil {
			return err
		}
		// Leftovers of a killed run have the same names, but another directory.
		if err := command(ctx, c.bin, append([]string{"down", "--other-clouds"}, c.flags()...)...); err != nil {
			return err
		}
		err := c.up()
		if err == nil {
			err = c.process.HostsReady(time.Minute)
		}
		if err == nil {
			err = fn(c)
		}
		return errors.Join(err, c.down())
	})
}

// installMica copies the program, which is built once in a run, to a path.
func installMica(ctx context.Context, path string) error {
	built, err := harness.Shared()
	if err != nil {
		return err
	}
	return command(ctx, "cp", built, path)
}

func command(ctx context.Context, name string, args ...string) error {
	out, err := exec.CommandContext(ctx, name, args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s %s: %w: %s", name, strings.Join(args, " "), err, strings.TrimSpace(string(out)))
	}
	return nil
}

func (c *cloud) flags() []string {
	return []string{"--data-dir", c.dir + "/data", "--run-dir", c.dir + "/run", "--name-prefix", prefix}
}

func (c *cloud) up() (err error) {
	port, err := testkit.FindPort()
	if err != nil {
		return err
	}
	c.address = fmt.Sprint("127.0.0.1:", port)
	args := append([]string{"up", "--region", c.signer.Region, "--zones", "a", "--listen", "", "--listen-http", c.address,
		"--root-access-key", c.signer.AccessKey, "--root-secret-key", c.signer.Secret, "--throttle=false", "--public-pool", "100.126.255.0/24"}, c.flags()...)
	if c.process, err = harness.Start(exec.Command(c.bin, slices.Concat(args, c.sim, c.settings)...), c.dir+"/mica.log"); err != nil {
		return err
	}
	return c.process.Ready(c.address, time.Minute)
}

// stop ends the process, by force if it takes long. Guests go on.
func (c *cloud) stop() {
	if c.process != nil {
		_ = c.process.End(syscall.SIGINT, 20*time.Second) // it has ended in either case
	}
}

// down removes the cloud, its guests and its networks, even if the context was cancelled.
func (c *cloud) down() error {
	c.stop()
	if c.sim != nil { // nothing of it is on the host
		return nil
	}
	return command(context.Background(), c.bin, append([]string{"down"}, c.flags()...)...)
}

// mica runs a subcommand and returns what it printed.
func (c *cloud) mica(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, c.bin, append(args, c.flags()...)...).Output()
	return strings.TrimSpace(string(out)), err
}

func (c *cloud) api() *client.Client {
	return harness.Client(http.DefaultClient, "http://"+c.address, c.signer.Region, c.signer.AccessKey, c.signer.Secret)
}

// call calls an action as harness.Call does, and decodes the response unless out is nil.
func (c *cloud) call(ctx context.Context, out any, action string, params ...string) error {
	response, err := harness.Call(ctx, c.api(), action, params...)
	if err != nil || out == nil {
		return err
	}
	return xml.Unmarshal([]byte(response), out)
}

// get calls an action, and returns one element of the response.
func (c *cloud) get(ctx context.Context, element, action string, params ...string) (string, error) {
	response, err := harness.Call(ctx, c.api(), action, params...)
	return harness.Member(response, element), err
}

// instance has only what the benchmarks read. Decoding all of a generated type would add to the times that they measure.
type instance struct {
	ID      string `xml:"instanceId"`
	State   string `xml:"instanceState>name"`
	Public  string `xml:"ipAddress"`
	Private string `xml:"privateIpAddress"`
}

// run launches an instance.
func (c *cloud) run(ctx context.Context, params ...string) (instance, error) {
	var out struct {
		Instances []instance `xml:"instancesSet>item"`
	}
	if err := c.call(ctx, &out, "RunInstances", append([]string{"MinCount", "1", "MaxCount", "1"}, params...)...); err != nil {
		return instance{}, err
	}
	return out.Instances[0], nil
}

// await polls until an instance is in a state.
func (c *cloud) await(ctx context.Context, id, state string) (instance, error) {
	return c.poll(ctx, id, state, pollPause)
}

// pollPause adds half its length to a measured time. With 2 ms, the polling took a quarter of two cores from the launch.
const pollPause = 10 * time.Millisecond

func (c *cloud) poll(ctx context.Context, id, state string, pause time.Duration) (instance, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()
	for {
		var out struct {
			Instances []instance `xml:"reservationSet>item>instancesSet>item"`
		}
		if err := c.call(ctx, &out, "DescribeInstances", "InstanceId.1", id); err != nil {
			return instance{}, err
		}
		if i := out.Instances[0]; i.State == state {
			return i, nil
		} else if i.State == "terminated" {
			return i, fmt.Errorf("%s is terminated, not %s", id, state)
		}
		if !backoff.Sleep(ctx, pause) {
			return instance{}, fmt.Errorf("%s is not %s: %w", id, state, ctx.Err())
		}
	}
}

func (c *cloud) terminate(ctx context.Context, id string) error {
	if err := c.call(ctx, nil, "TerminateInstances", "InstanceId.1", id); err != nil {
		return err
	}
	_, err := c.await(ctx, id, "terminated")
	return err
}
