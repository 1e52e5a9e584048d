package main

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/base/backoff"
)

// replicationRun has the results of one lab, in which two guests on h2 are replicated to h1 every minute.
type replicationRun struct {
	once sync.Once
	err  error

	sent, scattered, round, writes, failover [2]float64
}

var replicated replicationRun

func replication(which func(*replicationRun) [2]float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (float64, float64, error) {
		replicated.once.Do(func() {
			replicated.err = withLab(ctx, func(l *lab.Lab) error { return replicated.measure(ctx, l) })
		})
		r := which(&replicated)
		return r[0], r[1], replicated.err
	}
}

const (
	changedMiB      = 20 // 1% of the small guest's volume
	scatteredWrites = 200
)

// replicaGuest has a data volume, with 1 MiB of data in every 64 MiB.
type replicaGuest struct {
	snapshotGuest
	l    *lab.Lab
	disk string
}

func (r *replicationRun) measure(ctx context.Context, l *lab.Lab) error {
	guests, err := launchReplicaGuests(ctx, l, 2, 20)
	if err != nil {
		return err
	}
	small, large := guests[0], guests[1]
	if r.writes[1], err = small.writeRate(ctx); err != nil {
		return err
	}

	// The guests' replicas are half a minute apart.
	if err := small.replicate(ctx); err != nil {
		return err
	}
	backoff.Sleep(ctx, 25*time.Second)
	if err := large.replicate(ctx); err != nil {
		return err
	}
	var took [2][]time.Duration
	change := fmt.Sprintf("for n in $(seq %d); do dd if=/dev/urandom of=$d bs=1M count=1 seek=$((n*100)) conv=fsync 2>/dev/null; done", changedMiB)
	for range 3 {
		for n, g := range guests {
			d, sent, err := g.roundAfter(ctx, change)
			if err != nil {
				return err
			}
			took[n], r.sent = append(took[n], d), [2]float64{max(r.sent[0], sent), changedMiB << 20}
		}
	}
	fmt.Fprintf(os.Stderr, "  2 GiB   %s\n  20 GiB  %s\n", spread(took[0]), spread(took[1]))
	r.round = [2]float64{median(took[1]), median(took[0])}

	// Each write falls into another block that is full of data.
	change = fmt.Sprintf("for n in $(seq %d); do dd if=/dev/urandom of=$d bs=4096 count=1 seek=$((n*16384+1)) conv=fsync 2>/dev/null; done", scatteredWrites)
	r.scattered[1] = scatteredWrites * 4096
	if _, r.scattered[0], err = large.roundAfter(ctx, change); err != nil {
		return err
	}
	if r.writes[0], err = small.writeRate(ctx); err != nil {
		return err
	}
	return r.measureFailover(ctx, l, guests)
}

// measureFailover compares the time until both guests run after a failover with that after StartInstances.
func (r *replicationRun) measureFailover(ctx context.Context, l *lab.Lab, guests []replicaGuest) error {
	c, ids := guests[0].cloud, []string{"InstanceId.1", guests[0].ID, "InstanceId.2", guests[1].ID}
	untilRunning := func(boot int, begin func() error) (float64, error) {
		d, err := timed(func() error {
			if err := begin(); err != nil {
				return err
			}
			return errors.Join(guests[0].awaitBoot(ctx, boot), guests[1].awaitBoot(ctx, boot))
		})
		return d.Seconds(), err
	}

	err := c.call(ctx, nil, "StopInstances", append(ids, "Force", "true")...)
	for _, g := range guests {
		if err == nil {
			_, err = c.await(ctx, g.ID, "stopped")
		}
	}
	if err != nil {
		return err
	}
	if r.failover[1], err = untilRunning(2, func() error { return c.call(ctx, nil, "StartInstances", ids...) }); err != nil {
		return err
	}

	if err := l.PowerOff(ctx, "h2"); err != nil {
		return err
	}
	if err := poll(ctx, time.Second, "h2 to be down", func() bool {
		_, err := l.Mica(ctx, "s1", "host", "failover", "h2", "--dry-run")
		return err == nil
	}); err != nil {
		return err
	}
	r.failover[0], err = untilRunning(3, func() error {
		_, err := l.Mica(ctx, "s1", "host", "failover", "h2", "--host-is-off", "--yes")
		return err
	})
	return err
}

func launchReplicaGuests(ctx context.Context, l *lab.Lab, sizesGiB ...int) (guests []replicaGuest, _ error) {
	c, ami, err := importInto(ctx, l)
	if err != nil {
		return nil, err
	}
	if _, err := l.Mica(ctx, "s1", "host", "cordon", "h1"); err != nil {
		return nil, err
	}
	if err := c.openShellPorts(ctx); err != nil {
		return nil, err
	}

	for _, gib := range sizesGiB {
		i, err := c.run(ctx, "ImageId", ami, "InstanceType", "bench.small", "UserData", base64.StdEncoding.EncodeToString([]byte(shellData)))
		if err == nil {
			i, err = c.await(ctx, i.ID, "running")
		}
		g := replicaGuest{snapshotGuest: snapshotGuest{c, i}, l: l}
		if err == nil {
			g.disk, err = g.volume(ctx, "Size", strconv.Itoa(gib))
		}
		if err == nil {
			_, err = g.sh(ctx, g.disk, fmt.Sprintf("dd if=/dev/urandom of=/tmp/data bs=1M count=1; "+
				"for n in $(seq 0 %d); do dd if=/tmp/data of=$d bs=1M seek=$((n*64)); done; sync", gib*16-1))
		}
		if err != nil {
			return nil, err
		}
		guests = append(guests, g)
	}
	_, err = l.Mica(ctx, "s1", "host", "uncordon", "h1")
	return guests, err
}

// poll waits up to five minutes for a condition.
func poll(ctx context.Context, pause time.Duration, what string, done func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	for !done() {
		if !backoff.Sleep(ctx, pause) {
			return fmt.Errorf("waiting for %s: %w", what, ctx.Err())
		}
	}
	return nil
}

func (g replicaGuest) replicate(ctx context.Context) error {
	began := time.Now()
	if err := g.call(ctx, nil, "CreateTags", "ResourceId.1", g.ID, "Tag.1.Key", "mica:replicate", "Tag.1.Value", "1m"); err != nil {
		return err
	}
	_, err := g.awaitReplica(ctx, began)
	return err
}

// awaitReplica returns how long the first replica that begins after a time has taken.
func (g replicaGuest) awaitReplica(ctx context.Context, after time.Time) (took time.Duration, _ error) {
	err := poll(ctx, 100*time.Millisecond, "a replica of "+g.ID, func() bool {
		var view adminapi.ReplicationView
		text, _ := g.l.Mica(ctx, "s1", "replication", "status", "--json")
		_ = json.Unmarshal([]byte(text), &view) // an error leaves it empty
		for _, s := range view.Instances {
			if s.Instance == g.ID && s.At.After(after) {
				took = time.Since(s.At)
			}
		}
		return took > 0
	})
	return took, err
}

// roundAfter runs a command, and returns the time of the next replica and all bytes that the peer received meanwhile.
func (g replicaGuest) roundAfter(ctx context.Context, command string) (time.Duration, float64, error) {
	before, err := g.received(ctx)
	if err != nil {
		return 0, 0, err
	}
	began := time.Now()
	if _, err := g.sh(ctx, g.disk, command); err != nil {
		return 0, 0, err
	}
	written := time.Now()
	took, err := g.awaitReplica(ctx, began)
	if err == nil && time.Since(written) < took {
		err = errors.New("the replica began before the guest had finished writing")
	}
	after, readErr := g.received(ctx)
	return took, after - before, errors.Join(err, readErr)
}

func (g replicaGuest) received(ctx context.Context) (float64, error) {
	cmd, err := g.l.Command(ctx, "h1", "awk", `$1 == "eth0:" { print $2 }`, "/proc/net/dev")
	if err != nil {
		return 0, err
	}
	out, err := cmd.Output()
	if err != nil {
		return 0, err
	}
	return strconv.ParseFloat(strings.TrimSpace(string(out)), 64)
}

// writeRate returns the MiB a second that the guest flushes during one interval. It overwrites 256 MiB, again and again.
func (g replicaGuest) writeRate(ctx context.Context) (float64, error) {
	out, err := g.sh(ctx, g.disk, "dd if=/dev/urandom of=/tmp/load bs=1M count=4 2>/dev/null; end=$(($(date +%s)+60)); n=0; "+
		"while [ $(date +%s) -lt $end ]; do dd if=/tmp/load of=$d bs=1M seek=$((n%256)) conv=fsync 2>/dev/null; n=$((n+4)); done; echo $n")
	if err != nil {
		return 0, err
	}
	mib, err := strconv.ParseFloat(out, 64)
	return mib / 60, err
}

func (g replicaGuest) awaitBoot(ctx context.Context, boot int) error {
	return poll(ctx, 50*time.Millisecond, g.ID+" to run", func() bool {
		text, _ := g.l.Mica(ctx, "s1", "explain", "instance", g.ID)
		_, steps, _ := strings.Cut(text, fmt.Sprintf("Boot %d on ", boot))
		steps, _, _ = strings.Cut(steps, "\n\n")
		return strings.Contains(steps, " resumed")
	})
}
