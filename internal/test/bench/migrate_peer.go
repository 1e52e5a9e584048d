package main

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"sync"
	"time"

	"github.com/micacloud/mica/deploy/lab"
)

// peerMoveRun has the results of one lab, in which two guests migrate from h2 to h1, which has their replicas.
type peerMoveRun struct {
	once sync.Once
	err  error

	sent, took [2]float64
}

var movedToPeer peerMoveRun

// smallMemoryMiB is the memory of the type bench.small.
const smallMemoryMiB = 256

func toPeer(which func(*peerMoveRun) [2]float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (float64, float64, error) {
		movedToPeer.once.Do(func() {
			movedToPeer.err = withLab(ctx, func(l *lab.Lab) error { return movedToPeer.measure(ctx, l) })
		})
		r := which(&movedToPeer)
		return r[0], r[1], movedToPeer.err
	}
}

// measure gives both guests the same changes, so that only the size of their disks differs.
func (r *peerMoveRun) measure(ctx context.Context, l *lab.Lab) error {
	sizesGiB := []int{2, 20}
	guests, err := launchReplicaGuests(ctx, l, sizesGiB...)
	if err != nil {
		return err
	}

	r.sent[1] = (changedMiB + smallMemoryMiB) << 20
	for n, g := range guests {
		took, sent, err := g.moveToPeer(ctx)
		if err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "  %2d GiB  %v, %.0f MiB\n", sizesGiB[n], took.Round(time.Millisecond), sent/(1<<20))
		r.sent[0], r.took[1-n] = max(r.sent[0], sent), took.Seconds()

		// Loading its volumes would slow the next guest's migration down.
		if err := g.call(ctx, nil, "TerminateInstances", "InstanceId.1", g.ID); err != nil {
			return err
		}
		if _, err := g.await(ctx, g.ID, "terminated"); err != nil {
			return err
		}
	}
	return nil
}

// resumedAfter matches the last step of a migration. The command's own duration would be rounded up to its polling interval.
var resumedAfter = regexp.MustCompile(`\+([0-9.]+s) +resumed`)

// moveToPeer replicates the guest once, changes its disk, and returns the time of its migration and the bytes that the peer received.
func (g replicaGuest) moveToPeer(ctx context.Context) (took time.Duration, sent float64, err error) {
	began := time.Now()
	if err := g.call(ctx, nil, "CreateTags", "ResourceId.1", g.ID, "Tag.1.Key", "mica:replicate", "Tag.1.Value", "24h"); err != nil {
		return 0, 0, err
	}
	if _, err := g.awaitReplica(ctx, began); err != nil {
		return 0, 0, err
	}
	change := fmt.Sprintf("for n in $(seq %d); do dd if=/dev/urandom of=$d bs=1M count=1 seek=$((n*100)) conv=fsync 2>/dev/null; done", changedMiB)
	if _, err := g.sh(ctx, g.disk, change); err != nil {
		return 0, 0, err
	}

	before, err := g.received(ctx)
	if err != nil {
		return 0, 0, err
	}
	timeline, err := g.l.Mica(ctx, "s1", "instance", "migrate", g.ID, "--to", "h1")
	if err != nil {
		return 0, 0, err
	}
	resumed := resumedAfter.FindStringSubmatch(timeline)
	if resumed == nil {
		return 0, 0, fmt.Errorf("the migration's timeline lacks its end: %s", timeline)
	}
	if took, err = time.ParseDuration(resumed[1]); err != nil {
		return 0, 0, err
	}

	after, err := g.received(ctx)
	return took, after - before, err
}
