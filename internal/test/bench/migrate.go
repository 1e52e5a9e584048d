package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/base/backoff"
)

// migrationPause migrates an idle 256 MiB guest back and forth between two lab hosts with local disks. It returns the
// median of each migration's longest pause. The guest is pinged from outside every five milliseconds.
func migrationPause(ctx context.Context, _ bool) (seconds float64, err error) {
	var pauses []time.Duration
	err = withLab(ctx, func(l *lab.Lab) error {
		g, err := launchIn(ctx, l)
		for n := 0; n < 6 && err == nil; n++ {
			var worst time.Duration
			worst, err = g.pause(ctx, []string{"h1", "h2"}, n)
			pauses = append(pauses, worst)
		}
		return err
	})
	if err != nil {
		return 0, err
	}
	fmt.Fprintf(os.Stderr, "  pauses   %s\n", spread(pauses))
	return median(pauses), nil
}

// withLab calls use with a lab of one server and two hosts.
func withLab(ctx context.Context, use func(*lab.Lab) error) (err error) {
	dir, err := os.MkdirTemp("", "mbench")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	var spec lab.Spec
	reservation, err := spec.Reserve()
	if err != nil {
		return err
	}
	defer reservation.Close()
	l, err := moveLab(ctx, dir, spec)
	if l != nil {
		defer func() { err = errors.Join(err, l.Down(context.WithoutCancel(ctx))) }()
	}
	if err != nil {
		return err
	}
	return use(l)
}

// moveLab makes a lab of a server and two hosts, with a reserved name and range.
func moveLab(ctx context.Context, dir string, reserved lab.Spec) (*lab.Lab, error) {
	if err := os.Chmod(dir, 0o711); err != nil { // QEMU's user must traverse it
		return nil, err
	}
	types := filepath.Join(dir, "types.yaml")
	if err := os.WriteFile(types, []byte("types:\n  - name: bench.small\n    vcpus: 1\n    memory_mib: 256\n"), 0o644); err != nil {
		return nil, err
	}
	mode, err := acceleration()
	if err != nil {
		return nil, err
	}
	s := lab.Spec{
		Name: reserved.Name, Range: reserved.Range,
		Binary: filepath.Join(dir, "mica"), Servers: 1, Hosts: 2, Region: "eu-central-1", Lease: time.Minute, Accel: string(mode),
		Flags: []string{"--root-access-key", signer.AccessKey, "--root-secret-key", signer.Secret, "--throttle=false", "--instance-types", types, "--cpu-overcommit", "32"},
	}
	if err := installMica(ctx, s.Binary); err != nil {
		return nil, err
	}
	l, err := lab.Create(filepath.Join(dir, "lab"), s, nil)
	if err != nil {
		return nil, err
	}
	return l, l.Up(ctx)
}

// moving is a guest in a lab.
type moving struct {
	l           *lab.Lab
	id, address string
}

// importInto imports the tiny guest into a lab, and returns a client of the lab.
func importInto(ctx context.Context, l *lab.Lab) (c *cloud, ami string, err error) {
	path, err := guestImage(ctx, "tiny")
	if err != nil {
		return nil, "", err
	}
	ami, err = l.Mica(ctx, "s1", "image", "import", path, "--name", "tiny", "--root-size", "1")
	return &cloud{address: strings.TrimPrefix(l.Spec.Endpoint(l.Spec.Nodes()[0]), "http://"), signer: signer}, strings.TrimSpace(ami), err
}

// launchIn runs one guest and waits until it answers.
func launchIn(ctx context.Context, l *lab.Lab) (*moving, error) {
	c, ami, err := importInto(ctx, l)
	if err != nil {
		return nil, err
	}
	group, err := c.openGroup(ctx)
	if err != nil {
		return nil, err
	}
	if err := c.call(ctx, nil, "AuthorizeSecurityGroupIngress", "GroupId", group, "IpPermissions.1.IpProtocol", "icmp",
		"IpPermissions.1.FromPort", "-1", "IpPermissions.1.ToPort", "-1", "IpPermissions.1.IpRanges.1.CidrIp", "0.0.0.0/0"); err != nil {
		return nil, err
	}
	i, err := c.run(ctx, "ImageId", ami, "InstanceType", "bench.small", "SecurityGroupId.1", group)
	if err != nil {
		return nil, err
	}
	if i, err = c.await(ctx, i.ID, "running"); err != nil {
		return nil, err
	}
	g := &moving{l: l, id: i.ID, address: i.Public}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	for {
		if gap, err := g.listen(ctx, 300*time.Millisecond); err == nil && gap > 0 {
			return g, nil
		}
		if ctx.Err() != nil {
			return nil, fmt.Errorf("%s does not answer: %w", g.address, ctx.Err())
		}
	}
}

// pause migrates the guest to the other host, and returns the longest gap between two ping replies.
func (g *moving) pause(ctx context.Context, hosts []string, n int) (time.Duration, error) {
	type heard struct {
		gap time.Duration
		err error
	}
	done := make(chan heard, 1)
	ask, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		gap, err := g.listen(ask, time.Hour)
		done <- heard{gap, err}
	}()
	rest := func() { // the measurement includes replies before and after the migration
		backoff.Sleep(ctx, time.Second)
	}
	rest()
	err := g.move(ctx, hosts)
	rest()
	cancel()
	h := <-done
	if err = errors.Join(err, h.err); err == nil && h.gap == 0 {
		err = fmt.Errorf("move %d: the guest was not heard", n)
	}
	return h.gap, err
}

// listen pings the guest every five milliseconds. It returns the longest gap between two replies, or zero if there were
// fewer than two.
func (g *moving) listen(ctx context.Context, limit time.Duration) (worst time.Duration, err error) {
	c, err := net.Dial("ip4:icmp", g.address)
	if err != nil {
		return 0, err
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	stop := context.AfterFunc(ctx, func() { c.Close() })
	defer stop()
	go func() {
		tick := time.NewTicker(5 * time.Millisecond)
		defer tick.Stop()
		for ctx.Err() == nil {
			_, _ = c.Write(echoRequest) // lost packets are what this measures
			<-tick.C
		}
	}()
	var last time.Time
	buf := make([]byte, 1500)
	for {
		n, err := c.Read(buf)
		if ctx.Err() != nil {
			return worst, nil
		}
		if err != nil {
			continue // for example, a host unreachable error
		}
		if head := int(buf[0]&15) * 4; n <= head || buf[head] != 0 {
			continue // no answer
		}
		now := time.Now()
		if !last.IsZero() {
			worst = max(worst, now.Sub(last))
		}
		last = now
	}
}

// echoRequest is an ICMP echo request, with its checksum.
var echoRequest = []byte{8, 0, 0xaa, 0xa9, 'M', 'V', 0, 0}

// move has the guest moved to the other host.
func (g *moving) move(ctx context.Context, hosts []string) error {
	text, err := g.l.Mica(ctx, "s1", "explain", "instance", g.id, "--json")
	if err != nil {
		return err
	}
	var e struct{ Host struct{ Name string } }
	if err := json.Unmarshal([]byte(text), &e); err != nil {
		return err
	}
	to := hosts[0]
	if e.Host.Name == to {
		to = hosts[1]
	}
	_, err = g.l.Mica(ctx, "s1", "instance", "migrate", g.id, "--to", to)
	return err
}
