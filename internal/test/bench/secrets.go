package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/internal/test/harness"
)

const secretSize = 64 << 10

// withSimulatedCloud runs fn with a cloud of simulated hosts. settings are further flags of mica up.
func withSimulatedCloud(ctx context.Context, fn func(*cloud) error, settings ...string) error {
	built, err := harness.Shared()
	if err != nil {
		return err
	}
	return withSimulatedCloudOf(ctx, built, fn, settings...)
}

// withSimulatedCloudOf is withSimulatedCloud with another program, such as an earlier release.
func withSimulatedCloudOf(ctx context.Context, program string, fn func(*cloud) error, settings ...string) error {
	return scratch(func(dir string) (err error) {
		c := &cloud{dir: dir, bin: filepath.Join(dir, "mica"), signer: signer, settings: settings, sim: []string{
			"--hypervisor", "sim", "--sim-hosts", "4", "--log-level", "warn",
		}}
		if err := command(ctx, "cp", program, c.bin); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, c.down()) }()
		if err := c.up(); err != nil {
			return err
		}
		return fn(c)
	})
}

// callJSON calls an action of a JSON protocol, such as secretsmanager.CreateSecret.
func (c *cloud) callJSON(ctx context.Context, service, target, body string) error {
	_, err := harness.JSON(service, target, body).Call(ctx, c.api())
	return err
}

// putSecret stores the nth version of secretSize, as one of 50 of a secret.
func (c *cloud) putSecret(ctx context.Context, n int) error {
	target, member := "secretsmanager.PutSecretValue", "SecretId"
	if n%50 == 0 {
		target, member = "secretsmanager.CreateSecret", "Name"
	}
	value := strings.Repeat(rand.Text(), secretSize/20)[:secretSize] // it is stored encrypted, so repetition saves nothing
	return c.callJSON(ctx, "secretsmanager", target,
		fmt.Sprintf(`{%q:"s%d","SecretString":"%s","ClientRequestToken":"%032d"}`, member, n/50, value, n))
}

// memory returns the sum of a field of /proc/PID/status, such as VmRSS, over the server and its children, in bytes.
func (c *cloud) memory(field string) (bytes float64, err error) {
	server := strconv.Itoa(c.process.Pid())
	files, _ := filepath.Glob("/proc/[0-9]*/status") // the pattern is valid
	for _, file := range files {
		status, _ := os.ReadFile(file) // the process may have ended
		if strings.Contains(string(status), "Pid:\t"+server+"\n") {
			bytes += statusBytes(filepath.Dir(file), field)
		}
	}
	if bytes == 0 {
		return 0, errors.New("the server has ended")
	}
	return bytes, nil
}

// secretsMemory compares the server's highest resident memory while it stores and reads secrets with what it had before.
func secretsMemory(mib int) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (added, stored float64, err error) {
		err = withSimulatedCloud(ctx, func(c *cloud) error {
			before, err := c.memory("VmRSS")
			if err != nil {
				return err
			}

			var clients errgroup.Group
			clients.SetLimit(4)
			for secret := range mib << 20 / secretSize / 50 {
				clients.Go(func() (err error) {
					for n := 50 * secret; n < 50*(secret+1) && err == nil; n++ {
						err = c.putSecret(ctx, n)
						if err == nil {
							err = c.callJSON(ctx, "secretsmanager", "secretsmanager.GetSecretValue", fmt.Sprintf(`{"SecretId":"s%d"}`, secret))
						}
					}
					return err
				})
			}
			if err := clients.Wait(); err != nil {
				return err
			}
			peak, err := c.memory("VmHWM")
			added = peak - before
			return err
		})
		return added, float64(mib << 20), err
	}
}
