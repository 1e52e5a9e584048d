package rebalance

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts sends commands to the hosts' agents.
type Hosts interface {
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
}

// Rebalancer connects Decide to the hosts and the state.
type Rebalancer struct {
	Hosts     Hosts
	Placement scheduler.Policy
}

// by is the requester in the timeline of a migration.
const by = "rebalancing"

const (
	readersAtOnce = 64
	readLimit     = 5 * time.Second // for one host
)

// Plan reads the load of all hosts, and returns what a round with some settings would do now. It changes nothing.
func (r *Rebalancer) Plan(ctx context.Context, v store.View, s model.RebalanceSettings, now time.Time) Plan {
	in := Input{Now: now, Settings: s, Moves: Moves(v, now), Refusal: func(instance, to string) string {
		_, err := store.Rehearse(v, func(tx *store.Tx) error {
			_, err := lifecycle.Migrate(tx, instance, to, by, r.Placement)
			return err
		})
		return refusalText(err)
	}}
	rows := slices.Collect(store.Hosts.List(v))
	slices.SortFunc(rows, func(a, b *model.Host) int { return strings.Compare(a.Zone+" "+a.Name, b.Zone+" "+b.Name) })
	in.Hosts = make([]Host, len(rows))
	guests := make([][]*agentpb.HostLoad_Guest, len(rows))
	var readers sync.WaitGroup
	slots := make(chan struct{}, readersAtOnce)
	for i, row := range rows {
		slots <- struct{}{}
		readers.Go(func() {
			defer func() { <-slots }()
			in.Hosts[i], guests[i] = r.read(ctx, row, s.Period)
		})
	}
	readers.Wait()
	migrating := migratingHosts(v)
	for i := range in.Hosts {
		h := &in.Hosts[i]
		h.Migrating = migrating[h.ID]
		if u := usageOf(h, s); u.cpu || u.memory { // no other host's guests are needed
			h.Guests = guestsOf(v, h.ID, guests[i])
		}
	}
	return Decide(in)
}

func refusalText(err error) string {
	if refusal, ok := errors.AsType[*apierr.Error](err); ok {
		return refusal.Message
	} else if err != nil {
		return err.Error()
	}
	return ""
}

// migratingHosts returns the sources and destinations of all migrations in progress.
func migratingHosts(r store.Reader) map[string]bool {
	hosts := map[string]bool{}
	for b := range store.BootsByWaiting.All(r, "incoming") {
		hosts[b.Host], hosts[b.Move.From] = true, true
	}
	return hosts
}

// read asks a host for its load.
func (r *Rebalancer) read(ctx context.Context, row *model.Host, period time.Duration) (Host, []*agentpb.HostLoad_Guest) {
	h := Host{ID: row.ID, Name: row.Name, Zone: row.Zone, Arch: row.Arch, Closed: row.Cordoned}
	switch {
	case !row.Up:
		h.Unusable = "down"
	case row.Draining:
		h.Unusable = "draining"
	case !slices.Contains(row.Features, model.FeatureLoad):
		h.Unusable = "runs an older release, which does not report its load"
	}
	if h.Unusable != "" {
		return h, nil
	}
	ctx, cancel := context.WithTimeout(ctx, readLimit)
	defer cancel()
	var load agentpb.HostLoad
	reply, err := r.Hosts.Command(ctx, row.ID, &agentpb.Command{Kind: &agentpb.Command_ReadLoad{ReadLoad: &agentpb.ReadLoad{PeriodMs: period.Milliseconds()}}})
	if err == nil {
		err = proto.Unmarshal(reply.Data, &load)
	}
	if err != nil {
		h.Unusable = "did not report its load: " + err.Error()
		return h, nil
	}
	h.CPUs, h.MemoryMiB = int(load.Cpus), int(load.MemoryMib)
	for _, s := range load.Samples {
		h.Samples = append(h.Samples, Sample{
			Length: time.Duration(min(max(s.LengthMs, 0), time.Hour.Milliseconds())) * time.Millisecond,
			Load:   Load{within(s.CpuPercent, 100), within(s.MemoryPercent, 100)},
		})
	}
	return h, load.Guests
}

// within limits a host's figure to the range from 0 to most. NaN becomes 0.
func within(x, most float64) float64 {
	if x > 0 {
		return min(x, most)
	}
	return 0
}

// guestsOf returns the measured guests that the state has on a host.
func guestsOf(r store.Reader, host string, measured []*agentpb.HostLoad_Guest) (out []Guest) {
	for _, m := range measured {
		i := store.Instances.Get(r, m.InstanceId)
		if i == nil {
			continue
		}
		b := lifecycle.Boot(r, i)
		if b == nil || b.Host != host || b.Phase != model.PhaseRunning {
			continue
		}
		vcpus := float64(b.GuestVCPUs())
		g := Guest{
			Instance: i.ID, CPUs: within(m.Cpus, 2*vcpus+1), // QEMU has other threads too
			MemoryMiB: int(within(float64(m.MemoryMib), 2*float64(b.MemoryMiB))), Since: b.Created, Stays: stays(i, b),
		}
		g.Demand = max(g.CPUs, min(g.CPUs+within(m.WaitingCpus, vcpus), vcpus))
		out = append(out, g)
	}
	return out
}

// stays says why rebalancing leaves an instance in place although an operator could migrate it, or returns "".
func stays(i *model.Instance, b *model.Boot) string {
	switch value, tagged := i.Tags[model.RebalanceTag]; {
	case tagged && !strings.EqualFold(value, "on"): // a misspelled "off" must not move the instance
		return "it opts out with the tag " + model.RebalanceTag
	case b.Reservation != "":
		return "it uses a Capacity Reservation, whose capacity is on this host"
	case b.Pinning.IsSet():
		return "it has dedicated cores, so moving it would not free shared capacity"
	case i.Placement.Tenancy == "host":
		return "it runs on a Dedicated Host"
	}
	return ""
}
