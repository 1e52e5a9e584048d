package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// guestImage returns the path of a test guest's image, building it if need be.
func guestImage(ctx context.Context, name string) (string, error) {
	if filepath.IsAbs(name) {
		return name, nil
	}
	mod, err := exec.CommandContext(ctx, "go", "env", "GOMOD").Output()
	if err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, filepath.Join(filepath.Dir(strings.TrimSpace(string(mod))), "deploy", "guests", "cached-guest.sh"), name)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	return strings.TrimSpace(string(out)), err
}

// buildGuestLoad builds the program that generates load in guests. It is static, because the tiny guest has no C library.
func buildGuestLoad(ctx context.Context, path string) error {
	return command(ctx, "env", "CGO_ENABLED=0", "go", "build", "-ldflags=-s", "-o", path,
		"github.com/micacloud/mica/internal/test/bench/guestload")
}

func (c *cloud) importGuest(ctx context.Context, name string) (string, error) {
	path, err := guestImage(ctx, name)
	if err != nil {
		return "", err
	}
	return c.mica(ctx, "image", "import", path, "--name", filepath.Base(name)+"-guest", "--root-size", "1")
}

// banner waits for an SSH server's banner. It retries connections quickly, because TCP retransmits a SYN only after a
// second, which is longer than the differences being measured.
func banner(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	for ctx.Err() == nil {
		conn, err := net.DialTimeout("tcp", net.JoinHostPort(address, "22"), 100*time.Millisecond)
		if err == nil {
			_ = conn.SetDeadline(time.Now().Add(5 * time.Second))
			b := make([]byte, 4)
			_, err = io.ReadFull(conn, b)
			conn.Close()
			if err == nil && string(b) == "SSH-" {
				return nil
			}
		}
		backoff.Sleep(ctx, 20*time.Millisecond)
	}
	return fmt.Errorf("no SSH banner from %s: %w", address, ctx.Err())
}

// sshBanner boots Debian through Mica and, by turns, in plain QEMU.
func sshBanner(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	err = withCloud(ctx, func(c *cloud) error {
		ami, err := c.importGuest(ctx, "debian")
		if err != nil {
			return err
		}
		group, err := c.openGroup(ctx)
		if err != nil {
			return err
		}
		plain := plainGuest{image: "debian", memoryMiB: 2048, diskGiB: 2}
		ours, baseline, err = turns(4,
			func() (time.Duration, error) {
				began := time.Now()
				i, err := c.run(ctx, "ImageId", ami, "InstanceType", "t3.small", "SecurityGroupId.1", group)
				if err != nil {
					return 0, err
				}
				up, err := c.await(ctx, i.ID, "running")
				if err != nil {
					return 0, err
				}
				if err := banner(ctx, up.Public); err != nil {
					return 0, err
				}
				took := time.Since(began)
				return took, c.terminate(ctx, i.ID)
			},
			func() (time.Duration, error) { return c.rawQEMU(ctx, plain, banner) })
		return err
	})
	return ours, baseline, err
}

// openGroup makes a group that lets SSH in.
func (c *cloud) openGroup(ctx context.Context) (string, error) {
	id, err := c.get(ctx, "groupId", "CreateSecurityGroup", "GroupName", "ssh", "GroupDescription", "bench")
	if err != nil {
		return "", err
	}
	return id, c.call(ctx, nil, "AuthorizeSecurityGroupIngress", "GroupId", id, "IpPermissions.1.IpProtocol", "tcp",
		"IpPermissions.1.FromPort", "22", "IpPermissions.1.ToPort", "22", "IpPermissions.1.IpRanges.1.CidrIp", "0.0.0.0/0")
}
