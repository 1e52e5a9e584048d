// Package placebench measures placement for `make bench`. It runs the real scheduler in the leader's transactions, on
// clouds of any size, without disk or network I/O.
package placebench

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const region = "bench-1"

var zones = []string{region + "a", region + "b", region + "c"}

// Cloud is a leader's state with hosts.
type Cloud struct {
	line   *store.Line
	rand   *rand.Rand
	policy scheduler.Policy
	boots  int
}

// batch is how many updates share an entry of the log.
const batch = 64

func (c *Cloud) update(n int, fn func(*store.Tx) error) error {
	_, err := c.line.Exec(time.Now(), store.Meta{Action: "bench"}, fn)
	if n%batch == batch-1 {
		c.line.Cut()
	}
	return err
}

// NewCloud makes hosts of a few sizes in three zones, between a fifth and four fifths
// full. The same seed makes the same cloud.
func NewCloud(hosts int, seed uint64, policy scheduler.Policy) (*Cloud, error) {
	c := &Cloud{line: store.NewReplica().NewLine(), rand: rand.New(rand.NewPCG(seed, seed)), policy: policy}
	if err := c.update(0, func(tx *store.Tx) error { return tx.Raise(store.Schema) }); err != nil {
		return nil, err
	}
	for i := range hosts {
		vcpus := []int{32, 64, 96}[c.rand.IntN(3)]
		h := &model.Host{
			ID: fmt.Sprintf("host-%08x%09x", c.rand.Uint32(), i), Name: fmt.Sprint("bench-", i), Region: region, Zone: zones[i%len(zones)],
			Rack: fmt.Sprint("rack-", i/40), Arch: "x86_64", Hypervisor: "libvirt", Accel: "kvm", Up: true, VCPUs: vcpus, MemoryMiB: vcpus * 4096,
		}
		part := 0.2 + 0.6*c.rand.Float64()
		u := &model.HostUsage{ID: h.ID, Boots: int(part * 20), VCPUs: int(part * float64(vcpus*2)), MemoryMiB: int(part * float64(h.MemoryMiB))}
		err := c.update(i, func(tx *store.Tx) error {
			return errors.Join(store.Hosts.Put(tx, h), store.HostUsage.Put(tx, u), lifecycle.UpdateIndex(tx, policy, h.ID))
		})
		if err != nil {
			return nil, err
		}
	}
	c.line.Cut()
	return c, nil
}

// sizes come from the t3, m5, c5 and r5 families. Small sizes appear more often.
var sizes = []lifecycle.Size{{VCPUs: 2, MemoryMiB: 512}, {VCPUs: 2, MemoryMiB: 1024}, {VCPUs: 2, MemoryMiB: 2048}, {VCPUs: 2, MemoryMiB: 4096}, {VCPUs: 2, MemoryMiB: 8192}, {VCPUs: 4, MemoryMiB: 16384}, {VCPUs: 4, MemoryMiB: 8192}, {VCPUs: 8, MemoryMiB: 32768}}

// Place starts n instances, one per update, and returns the placements per second. Half of the instances name a zone.
// It writes only the scheduler's rows: the boot, the host's capacity and the index.
func (c *Cloud) Place(n int) (float64, error) {
	began := time.Now()
	for i := range n {
		if _, err := c.placeOne(i, nil); err != nil {
			return 0, err
		}
	}
	return float64(n) / time.Since(began).Seconds(), nil
}

// placeOne starts the nth instance of a series.
func (c *Cloud) placeOne(n int, devices []model.DeviceNeed) (*model.Instance, error) {
	const account = "123456789012"
	size := sizes[c.rand.IntN(len(sizes))]
	c.boots++
	i := &model.Instance{ID: fmt.Sprintf("i-%017x", c.boots), Owned: model.Owned{Account: account}, Desired: model.WantRunning, Epoch: 1, Devices: devices}
	r := scheduler.Request{
		Account: account, Zones: zones, Arch: "x86_64", VCPUs: size.VCPUs, MemoryMiB: size.MemoryMiB, Min: 1, Max: 1,
		Devices: devices, Features: i.Needs(),
	}
	if c.rand.IntN(2) == 0 {
		r.Zones = zones[n%len(zones) : n%len(zones)+1]
	}
	return i, c.update(n, func(tx *store.Tx) error {
		place, why := scheduler.Place(lifecycle.View(tx, region, c.policy), r)
		if len(place.Assignments) != 1 {
			return fmt.Errorf("no room for %+v: %v", size, why)
		}
		return lifecycle.BeginIn(tx, i, size, place.Assignments[0])
	})
}

// The trace's hosts are identical. Their ratio of vCPUs to memory matches the instances' average, so that both
// resources run out.
const (
	packVCPUs  = 32
	packRatio  = 1
	packMemory = 90112
)

// Packing places a seeded trace of instances on empty hosts, in arrival order, with the strategy pack. After one launch
// in five, another instance ends. It returns the number of hosts in use, and the lower bound for a packing without
// waste. Even offline best-fit decreasing needs at least that many hosts.
func Packing(instances int, seed uint64) (ours, bound float64, err error) {
	c := &Cloud{line: store.NewReplica().NewLine(), rand: rand.New(rand.NewPCG(seed, seed)), policy: scheduler.Policy{Strategy: scheduler.Pack, VCPURatio: packRatio}}
	for i := range instances/3 + 100 {
		h := &model.Host{ID: fmt.Sprintf("host-%017x", i), Name: fmt.Sprint(i), Region: region, Zone: zones[0], Arch: "x86_64", Up: true, VCPUs: packVCPUs, MemoryMiB: packMemory}
		if err := c.update(i, func(tx *store.Tx) error {
			return errors.Join(store.Hosts.Put(tx, h), lifecycle.UpdateIndex(tx, c.policy, h.ID))
		}); err != nil {
			return 0, 0, err
		}
	}
	var live []trace
	for i := range instances {
		g := trace{fmt.Sprintf("i-%017x", i), sizes[c.rand.IntN(len(sizes))], ""}
		if err := c.update(i, func(tx *store.Tx) error { return c.begin(tx, &g) }); err != nil {
			return 0, 0, err
		}
		live = append(live, g)
		if c.rand.IntN(5) > 0 {
			continue
		}
		k := c.rand.IntN(len(live))
		if err := c.update(i, func(tx *store.Tx) error { return end(tx, live[k]) }); err != nil {
			return 0, 0, err
		}
		live = slices.Delete(live, k, k+1)
	}
	used, all := map[string]bool{}, []lifecycle.Size{}
	for _, g := range live {
		used[g.host], all = true, append(all, g.size)
	}
	return float64(len(used)), float64(leastHosts(all)), nil
}

// trace is an instance of the trace.
type trace struct {
	id   string
	size lifecycle.Size
	host string
}

func (c *Cloud) begin(tx *store.Tx, g *trace) error {
	place, why := scheduler.Place(lifecycle.View(tx, region, c.policy), scheduler.Request{
		Zones: zones[:1], Arch: "x86_64", VCPUs: g.size.VCPUs, MemoryMiB: g.size.MemoryMiB, Min: 1, Max: 1,
	})
	if len(place.Assignments) != 1 {
		return fmt.Errorf("no room for %+v: %v", g.size, why)
	}
	g.host = place.Assignments[0].Host
	i := &model.Instance{ID: g.id, Epoch: 1, Desired: model.WantRunning, DesiredAt: tx.Now(), LaunchTime: tx.Now()}
	return errors.Join(store.Instances.Put(tx, i), lifecycle.BeginIn(tx, i, g.size, place.Assignments[0]))
}

func end(tx *store.Tx, g trace) error {
	return lifecycle.ReportBoot(tx, g.host, lifecycle.BootReport{Instance: g.id, Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndPoweroff})
}

// leastHosts returns a lower bound on the hosts that any packing of the sizes needs, based on vCPUs or memory,
// whichever is scarcer.
func leastHosts(all []lifecycle.Size) int {
	vcpus, mib := 0, 0
	for _, s := range all {
		vcpus, mib = vcpus+s.VCPUs, mib+s.MemoryMiB
	}
	return max((vcpus+packVCPUs*packRatio-1)/(packVCPUs*packRatio), (mib+packMemory-1)/packMemory)
}
