package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// filled is how many instances the full VPC has.
var filled = 20_000

const launchHosts = 50

// launchRates are launches a second in the full VPC and in the empty one.
type launchRates struct {
	one, many [2]float64 // by one client, and by 32
	err       error
}

// launches selects one of the comparisons that a single run measures.
func launches(which func(launchRates) [2]float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, quick bool) (float64, float64, error) {
		f := launched(ctx, quick)
		r := which(f)
		return r[0], r[1], f.err
	}
}

// launched measures both, once in a run of the program.
var launched = func() func(context.Context, bool) launchRates {
	var once sync.Once
	var f launchRates
	return func(ctx context.Context, quick bool) launchRates {
		once.Do(func() {
			f.err = scratch(func(dir string) error { return f.measure(ctx, dir, quick) })
		})
		return f
	}
}()

// measure launches alternately in two clouds with simulated hosts, each in its own process.
func (f *launchRates) measure(ctx context.Context, dir string, quick bool) (err error) {
	bin := filepath.Join(dir, "mica")
	if err := installMica(ctx, bin); err != nil {
		return err
	}
	var clouds [2]*launcher
	for i, n := range []int{pick(quick, min(filled, 100), filled), 0} {
		c := &cloud{dir: filepath.Join(dir, strconv.Itoa(i)), bin: bin, signer: signer, sim: []string{
			"--hypervisor", "sim", "--sim-hosts", strconv.Itoa(pick(quick, 4, launchHosts)), "--sim-vcpus", "1024", "--sim-memory", "2048G", "--pprof", "--log-level", "warn",
		}}
		if err := os.Mkdir(c.dir, 0o700); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, c.down()) }()
		if err := c.up(); err != nil {
			return err
		}
		if clouds[i], err = newLauncher(ctx, c, n); err != nil {
			return err
		}
	}
	span, rounds := pick(quick, 200*time.Millisecond, 5*time.Second), pick(quick, 1, 8)
	for _, m := range []struct {
		clients int
		into    *[2]float64
	}{{1, &f.one}, {32, &f.many}} {
		side := func(l *launcher) func() (time.Duration, error) {
			return func() (time.Duration, error) { return l.round(ctx, m.clients, span) }
		}
		path := os.Getenv("MICA_PROFILE") // a profile of the full cloud's server, for manual analysis
		if m.clients == 1 {
			path = ""
		}
		profiled := make(chan error, 1)
		if path != "" {
			go func() { profiled <- clouds[0].profile(ctx, path) }()
		}
		full, empty, err := turns(rounds, side(clouds[0]), side(clouds[1]))
		if err != nil {
			return err
		}
		*m.into = [2]float64{1 / full, 1 / empty}
		fmt.Fprintf(os.Stderr, "  processor time a launch, with %d clients: full %s, empty %s\n", m.clients, clouds[0].spent(), clouds[1].spent())
		if path != "" {
			if err := errors.Join(<-profiled, account(ctx, bin, path, os.Stderr)); err != nil {
				return err
			}
		}
	}
	return nil
}

// launcher launches in the subnets of one VPC.
type launcher struct {
	*cloud
	image   string
	subnets []string
	next    atomic.Int64

	worked   time.Duration // the server's CPU time during launches
	asked    time.Duration // the CPU time of this process, which runs the clients
	launched int
}

// spent formats the CPU time per launch since the last call.
func (l *launcher) spent() string {
	defer func() { l.worked, l.asked, l.launched = 0, 0, 0 }()
	each := func(d time.Duration) time.Duration {
		return (d / time.Duration(max(l.launched, 1))).Round(time.Microsecond)
	}
	return fmt.Sprintf("%v of server and hosts, %v of the clients", each(l.worked), each(l.asked))
}

// ownTime is the processor time of this process.
func ownTime() time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		return 0
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

// processorTime is what the cloud's process has used so far.
func (c *cloud) processorTime() time.Duration {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", c.process.Pid()))
	if err != nil {
		return 0
	}
	_, rest, _ := strings.Cut(string(b), ") ")
	f := strings.Fields(rest)
	if len(f) < 13 {
		return 0
	}
	user, _ := strconv.Atoi(f[11])
	system, _ := strconv.Atoi(f[12])
	return time.Duration(user+system) * time.Second / 100 // USER_HZ, which is 100 for all programs
}

// newLauncher makes a VPC with four subnets and n instances.
func newLauncher(ctx context.Context, c *cloud, n int) (*launcher, error) {
	l := &launcher{cloud: c}
	disk := filepath.Join(c.dir, "image.qcow2")
	if err := command(ctx, "qemu-img", "create", "-q", "-f", "qcow2", disk, "1G"); err != nil {
		return nil, err
	}
	var err error
	if l.image, err = c.mica(ctx, "image", "import", disk, "--name", "bench", "--root-size", "1"); err != nil {
		return nil, fmt.Errorf("import an image: %w", err)
	}
	vpc, err := c.get(ctx, "vpcId", "CreateVpc", "CidrBlock", "10.0.0.0/16")
	if err != nil {
		return nil, err
	}
	for i := range 4 {
		subnet, err := c.get(ctx, "subnetId", "CreateSubnet", "VpcId", vpc, "CidrBlock", fmt.Sprintf("10.0.%d.0/18", 64*i))
		if err != nil {
			return nil, err
		}
		l.subnets = append(l.subnets, subnet)
	}
	for n > 0 {
		k := min(n, 250)
		if _, err := l.launch(ctx, k); err != nil {
			return nil, err
		}
		n -= k
	}
	return l, l.settle(ctx, "Filter.1.Name", "instance-state-name", "Filter.1.Value.1", "pending", "MaxResults", "5")
}

// launch runs n instances by one call.
func (l *launcher) launch(ctx context.Context, n int) ([]string, error) {
	var out struct {
		Instances []instance `xml:"instancesSet>item"`
	}
	subnet := l.subnets[l.next.Add(1)%int64(len(l.subnets))]
	err := l.call(ctx, &out, "RunInstances", "MinCount", strconv.Itoa(n), "MaxCount", strconv.Itoa(n), "ImageId", l.image, "InstanceType", "t3.nano", "SubnetId", subnet)
	var ids []string
	for _, i := range out.Instances {
		ids = append(ids, i.ID)
	}
	return ids, err
}

// settle waits until none of the instances that params select is in a transitional state.
func (l *launcher) settle(ctx context.Context, params ...string) error {
	for {
		var out struct {
			Some []instance `xml:"reservationSet>item>instancesSet>item"`
		}
		if err := l.call(ctx, &out, "DescribeInstances", params...); err != nil {
			return err
		}
		if !slices.ContainsFunc(out.Some, func(i instance) bool { return i.State == "pending" || i.State == "shutting-down" }) {
			return nil
		}
		if !backoff.Sleep(ctx, 100*time.Millisecond) {
			return ctx.Err()
		}
	}
}

// inParts calls call with the instance IDs, in batches of a few hundred.
func inParts(ids []string, call func(params ...string) error) error {
	for some := range slices.Chunk(ids, 500) {
		var params []string
		for i, id := range some {
			params = append(params, fmt.Sprintf("InstanceId.%d", i+1), id)
		}
		if err := call(params...); err != nil {
			return err
		}
	}
	return nil
}

// round has each client launch instances sequentially for a span, and returns the elapsed time per launch. It
// terminates the instances before it returns.
func (l *launcher) round(ctx context.Context, clients int, span time.Duration) (time.Duration, error) {
	var wg sync.WaitGroup
	var mu sync.Mutex
	var all []string
	var failed error
	began, before, own := time.Now(), l.processorTime(), ownTime()
	for n := range clients {
		wg.Go(func() {
			ids, err := l.launchFor(began.Add(span), l.subnets[n%len(l.subnets)])
			mu.Lock()
			defer mu.Unlock()
			all, failed = append(all, ids...), errors.Join(failed, err)
		})
	}
	wg.Wait()
	took := time.Since(began)
	l.asked += ownTime() - own
	if failed != nil {
		return 0, failed
	}
	settled := func(params ...string) error { return l.settle(ctx, params...) }
	if err := inParts(all, settled); err != nil { // the hosts' work counts as part of a launch
		return 0, err
	}
	l.worked, l.launched = l.worked+l.processorTime()-before, l.launched+len(all)
	err := inParts(all, func(params ...string) error { return l.call(ctx, nil, "TerminateInstances", params...) })
	return took / time.Duration(max(len(all), 1)), errors.Join(err, inParts(all, settled))
}

// launchFor launches instances sequentially, one per call, until end.
func (l *launcher) launchFor(end time.Time, subnet string) (ids []string, err error) {
	p, err := l.prepare("RunInstances", "MinCount", "1", "MaxCount", "1", "ImageId", l.image, "InstanceType", "t3.nano", "SubnetId", subnet)
	if err != nil {
		return nil, err
	}
	defer p.conn.Close()
	for time.Now().Before(end) {
		answer, err := p.call()
		if err != nil {
			return ids, err
		}
		id, err := instanceOf(answer)
		if err != nil {
			return ids, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// profile writes a CPU profile of the cloud's server while it is measured.
func (l *launcher) profile(ctx context.Context, path string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+l.address+"/debug/pprof/profile?seconds=30", nil)
	if err != nil {
		return err
	}
	b, err := answerTo(req)
	if err != nil {
		return err
	}
	return os.WriteFile(path, b, 0o600)
}
