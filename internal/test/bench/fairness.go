package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
)

const (
	fairMemory = 1 << 30
	// The ordinary account is measured for idleSpan before and after the greedy one, which goes on for fullSpan once its
	// quotas are full.
	idleSpan, fullSpan = 20 * time.Second, time.Minute
	// ordinaryPause keeps the ordinary account below its request rates.
	ordinaryPause = 50 * time.Millisecond
)

// fairnessRun has the figures measured while the greedy account runs, each with its baseline.
type fairnessRun struct {
	launch, describe, memory, kept [2]float64

	once sync.Once
	err  error
}

var fair fairnessRun

// fairness selects one of the comparisons that a single run measures. The run fails if any call of the ordinary account
// fails.
func fairness(which func(*fairnessRun) [2]float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (float64, float64, error) {
		fair.once.Do(func() {
			worst, err := worstRequests(ctx)
			fair.err = err
			if err == nil {
				fair.err = withSimulatedCloud(ctx, func(c *cloud) error { return fair.measure(ctx, c, worst) },
					"--throttle=true", "--pprof", "--server-memory", fmt.Sprint(fairMemory>>20, "M"))
			}
		})
		r := which(&fair)
		return r[0], r[1], fair.err
	}
}

func (f *fairnessRun) measure(ctx context.Context, c *cloud, worst []costly) error {
	operator, err := newLauncher(ctx, c, 0)
	if err != nil {
		return err
	}
	ordinary, err := c.newAccount(ctx, "ordinary")
	if err != nil {
		return err
	}
	greedy, err := c.newAccount(ctx, "greedy")
	if err != nil {
		return err
	}

	var idle, filling, full latencies
	measureIdle := func() error {
		span, cancel := context.WithTimeout(ctx, idleSpan)
		defer cancel()
		return idle.collect(ctx, span.Done(), ordinary, operator.image)
	}
	if err := measureIdle(); err != nil {
		return err
	}

	heapBefore, err := c.liveHeap(ctx)
	if err != nil {
		return err
	}

	load, stop := context.WithCancel(ctx)
	defer stop()
	both, load := errgroup.WithContext(load)
	filled, isFull := context.WithCancel(load)
	defer isFull()
	both.Go(func() error { return greedy.overload(load, worst, operator.image, isFull) })
	both.Go(func() error {
		if err := filling.collect(ctx, filled.Done(), ordinary, operator.image); err != nil {
			return err
		}
		time.AfterFunc(fullSpan, stop)
		return full.collect(ctx, load.Done(), ordinary, operator.image)
	})
	if err := both.Wait(); err != nil {
		return err
	}
	time.Sleep(2 * time.Second) // for the requests that the greedy account has abandoned
	if _, err := c.mica(ctx, "account", "delete", "greedy", "--yes"); err != nil {
		return fmt.Errorf("delete the greedy account: %w", err)
	}
	if err := measureIdle(); err != nil {
		return err
	}
	heapAfter, err := c.liveHeap(ctx)
	if err != nil {
		return err
	}
	f.kept = [2]float64{heapAfter - heapBefore, fairMemory / 16}

	fmt.Fprintf(os.Stderr, "  idle: %v\n  while the quotas fill: %v\n  with full quotas: %v\n", idle, filling, full)
	f.launch = [2]float64{max(percentile99(filling.launch), percentile99(full.launch)), percentile99(idle.launch)}
	f.describe = [2]float64{max(percentile99(filling.describe), percentile99(full.describe)), percentile99(idle.describe)}
	f.memory[1] = fairMemory
	f.memory[0], err = c.memory("VmHWM")
	return err
}

// newAccount returns the cloud as the root user of a new account with the default quotas.
func (c *cloud) newAccount(ctx context.Context, name string) (*cloud, error) {
	var keys struct {
		Access string `json:"access_key"`
		Secret string `json:"secret_key"`
	}
	text, err := c.mica(ctx, "account", "create", name, "--json")
	if err := cmp.Or(err, json.Unmarshal([]byte(text), &keys)); err != nil {
		return nil, fmt.Errorf("create an account: %w", err)
	}
	as := *c
	as.signer.AccessKey, as.signer.Secret = keys.Access, keys.Secret
	return &as, nil
}

type latencies struct{ launch, describe []time.Duration }

func (l latencies) String() string {
	return fmt.Sprintf("%d rounds, p99 %.2f ms to launch and %.2f ms to describe", len(l.launch), 1000*percentile99(l.launch), 1000*percentile99(l.describe))
}

// collect launches, describes and terminates an instance again and again, until done.
func (l *latencies) collect(ctx context.Context, done <-chan struct{}, c *cloud, image string) error {
	for {
		var i instance
		launch, err := timed(func() (err error) {
			i, err = c.run(ctx, "ImageId", image, "InstanceType", "t3.nano")
			return err
		})
		if err != nil {
			return err
		}
		time.Sleep(ordinaryPause / 2)
		describe, err := timed(func() error { return c.call(ctx, nil, "DescribeInstances", "InstanceId.1", i.ID) })
		if err := cmp.Or(err, c.call(ctx, nil, "TerminateInstances", "InstanceId.1", i.ID)); err != nil {
			return err
		}
		l.launch, l.describe = append(l.launch, launch), append(l.describe, describe)

		select {
		case <-done:
			return ctx.Err()
		case <-time.After(ordinaryPause / 2):
		}
	}
}

func percentile99(all []time.Duration) float64 {
	return slices.Sorted(slices.Values(all))[(len(all)*99+99)/100-1].Seconds()
}
