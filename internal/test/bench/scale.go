package main

import (
	"context"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/internal/test/bench/ec2bench"
	"github.com/micacloud/mica/internal/test/bench/placebench"
)

const seed = 7

// placements alternately measures the placements per second in clouds of two sizes. Both start equally full, and get
// the same calls.
func placements(quick bool, hosts, others int) (ours, baseline float64, err error) {
	clouds := make([]*placebench.Cloud, 2)
	for i, n := range []int{hosts, others} {
		if clouds[i], err = placebench.NewCloud(pick(quick, n/50, n), seed, scheduler.Policy{}); err != nil {
			return 0, 0, err
		}
	}
	n := pick(quick, 100, 1500) // five rounds leave room in the smaller one
	side := func(c *placebench.Cloud) func() (time.Duration, error) {
		return func() (time.Duration, error) { return timed(func() error { _, err := c.Place(n); return err }) }
	}
	o, b, err := turns(pick(quick, 1, 5), side(clouds[0]), side(clouds[1]))
	return float64(n) / o, float64(n) / b, err
}

func placementRate(hosts int) func(context.Context, bool) (float64, error) {
	return func(_ context.Context, quick bool) (float64, error) {
		rate, _, err := placements(quick, hosts, 1000)
		return rate, err
	}
}

func placementScale(_ context.Context, quick bool) (float64, float64, error) {
	return placements(quick, 100_000, 1000)
}

func packing(_ context.Context, quick bool) (float64, float64, error) {
	return placebench.Packing(pick(quick, 1000, 20_000), seed)
}

// fleet is what a large number of instances costs.
type fleet struct {
	each          float64 // bytes of heap an instance
	page, few     float64 // seconds per page, in this fleet and in a small fleet
	restore, read float64
	err           error
}

// instances measures a large fleet, once in a run of the program.
var instances = func() func(quick bool) fleet {
	var once sync.Once
	var f fleet
	return func(quick bool) fleet {
		once.Do(func() { f, f.err = measureInstances(pick(quick, 2000, 10_000), pick(quick, 4000, 1_000_000)) })
		return f
	}
}()

func measureInstances(few, many int) (f fleet, err error) {
	small, err := ec2bench.NewCloud(few)
	if err != nil {
		return f, err
	}
	before := ec2bench.Heap()
	large, err := ec2bench.NewCloud(many)
	if err != nil {
		return f, err
	}
	f.each = float64(ec2bench.Heap()-before) / float64(many)
	if f.page, f.few, err = pages(large, many, small, few); err != nil {
		return f, err
	}
	return f, scratch(func(dir string) error {
		ours, read, bytes, err := large.Restore(dir)
		f.restore, f.read = ours.Seconds(), read.Seconds()
		fmt.Fprintf(os.Stderr, "  %d instances: %.2f KiB each, a snapshot of %d MiB read in %v\n", many, f.each/1024, bytes>>20, ours)
		return err
	})
}

// pages requests pages from a large and a small fleet alternately, so that other load on the machine affects both. It
// requests many pages, because one page takes no longer than a scheduler time slice.
//
// No page of the large fleet is requested twice. The small fleet's pages repeat and hit the row cache, as they would on
// a server of that size. Both fleets share one heap, so garbage collections are rare and can hit either side. In its
// own heap, the small fleet would be collected more often and be slower, so this comparison is the stricter one.
func pages(large *ec2bench.Cloud, many int, small *ec2bench.Cloud, few int) (page, fewer float64, err error) {
	rounds := min(300, many/1000-1)
	a, err := large.Pager(rounds)
	if err != nil {
		return 0, 0, err
	}
	b, err := small.Pager(few/1000 - 1)
	if err != nil {
		return 0, 0, err
	}
	return turns(rounds, a, b)
}

func describeScale(_ context.Context, quick bool) (float64, float64, error) {
	f := instances(quick)
	return f.page, f.few, f.err
}

// instanceMemory is the peak resident memory that each instance adds to a process with the state and the EC2 service.
func instanceMemory(ctx context.Context, _ bool) (float64, error) {
	const many, few = 1_000_000, 10_000
	large, small, err := memoryJob{Kind: "instances"}.peaks(ctx, many, few)
	return (large - small) / (many - few), err
}

func instanceHeap(_ context.Context, quick bool) (float64, error) {
	f := instances(quick)
	return f.each, f.err
}

func restore(_ context.Context, quick bool) (float64, float64, error) {
	f := instances(quick)
	return f.restore, f.read, f.err
}
