package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/clustertest"
	"github.com/micacloud/mica/internal/test/harness"
)

const leaderKills = 100

// failoverTime is measured once in a run.
var failoverTime float64

// failover repeatedly kills the leader of three servers, and returns the 99th percentile of the time until a write is
// acknowledged. The servers are complete server processes on this machine, and the clients call both survivors.
func failover(ctx context.Context, quick bool) (p99 float64, err error) {
	if failoverTime > 0 {
		return failoverTime, nil
	}

	var took []time.Duration
	err = withTesting(func(t testing.TB) {
		c := clustertest.Start(t, 3, 0)
		for i := 0; i < pick(quick, 2, leaderKills) && ctx.Err() == nil; i++ {
			leader, _ := c.Leader()
			firstWrite(t, c, leader, fmt.Sprint("before-", i))
			killed := time.Now()
			leader.Kill()
			took = append(took, firstWrite(t, c, leader, fmt.Sprint("after-", i)).Sub(killed))
			leader.Up()
			leader.Ready()
			c.Settled()
		}
	})
	if err = errors.Join(err, ctx.Err()); err != nil {
		return 0, err
	}
	failoverTime = p99OfKills(took)
	return failoverTime, nil
}

func p99OfKills(took []time.Duration) float64 {
	slices.Sort(took)
	fmt.Fprintf(os.Stderr, "  %d times: median %v, longest %v\n", len(took), took[len(took)/2], took[len(took)-1])
	return percentile99(took)
}

// firstWrite returns the time at which any server except without first acknowledged a write.
func firstWrite(t testing.TB, c *clustertest.Cluster, without *clustertest.Process, name string) time.Time {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	done := make(chan error, len(c.Servers))
	n := 0
	for _, s := range c.Servers {
		if s == without {
			continue
		}
		n++
		go func() {
			for ctx.Err() == nil {
				call, end := context.WithTimeout(ctx, 5*time.Second)
				_, f := s.Call(call, "CreateKeyPair", "KeyName", name+"-"+s.Name, "KeyType", "ed25519")
				end()
				// A duplicate means that an earlier write with an unknown outcome succeeded.
				if f == nil || harness.Code(f) == "InvalidKeyPair.Duplicate" {
					done <- nil
					return
				}
				time.Sleep(5 * time.Millisecond)
			}
			done <- ctx.Err()
		}()
	}
	err := <-done
	at := time.Now()
	cancel()
	for range n - 1 { // they do not outlive the round
		<-done
	}
	if err != nil {
		t.Fatalf("no write was acknowledged for a minute: %v", err)
	}
	return at
}

// withTesting runs fn with a testing.TB for clustertest, and returns the failures that were reported to it.
func withTesting(fn func(testing.TB)) (err error) {
	r := &reports{}
	defer func() {
		if p := recover(); p != nil && p != any(r) {
			panic(p)
		}
		err = errors.Join(r.said...)
		for _, clean := range slices.Backward(r.cleanups) {
			clean()
		}
	}()
	fn(r)
	return nil
}

// reports is a testing.TB for use outside tests. A failure ends the benchmark. It implements only the methods that
// clustertest calls.
type reports struct {
	testing.TB
	said     []error
	cleanups []func()
}

func (r *reports) Helper()                   {}
func (r *reports) Failed() bool              { return len(r.said) > 0 }
func (r *reports) Cleanup(fn func())         { r.cleanups = append(r.cleanups, fn) }
func (r *reports) Logf(f string, a ...any)   { fmt.Fprintf(os.Stderr, "  "+f+"\n", a...) }
func (r *reports) Errorf(f string, a ...any) { r.said = append(r.said, fmt.Errorf(f, a...)) }
func (r *reports) Fatalf(f string, a ...any) { r.Errorf(f, a...); panic(r) }
func (r *reports) Fatal(a ...any)            { r.Fatalf("%s", fmt.Sprint(a...)) }
