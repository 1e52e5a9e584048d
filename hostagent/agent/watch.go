package agent

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	watchLifetime     = 30 * time.Second // how long a watch lasts if the server does not end it
	watchTimeout      = 10 * time.Second // the timeout for starting or ending a watch
	maxWatches        = 16               // the most watches that can be active on a host at a time
	maxWatchAddresses = 16               // the most source addresses, and the most destination addresses, that a watch can match
)

// watches holds a host's active watches, by the names that the server gave them. A watch observes what happens on this
// host to a test packet (a probe) that another host sends.
type watches struct {
	mu     sync.Mutex
	byName map[string]*activeWatch
}

// activeWatch is an entry in watches. ProbeWatch is nil while the watch is being created.
type activeWatch struct {
	hostnet.ProbeWatch
	stopExpiry []func() bool // functions that cancel the watch's expiry
}

// begin starts a watch. The watch expires after watchLifetime, or when ctx, the connection to the requesting server,
// ends.
func (w *watches) begin(ctx context.Context, net network, in *agentpb.Watch) error {
	of, err := parseWatch(in)
	if err != nil {
		return err
	}
	held, err := w.reserve(in.Name)
	if err != nil {
		return err
	}

	short, cancel := context.WithTimeout(ctx, watchTimeout)
	defer cancel()
	made, err := net.Watch(short, of)
	w.mu.Lock()
	defer w.mu.Unlock()
	if err != nil {
		delete(w.byName, in.Name)
		return err
	}

	forget := func() {
		if made := w.take(in.Name); made != nil {
			made.Close()
		}
	}
	held.ProbeWatch = made
	held.stopExpiry = []func() bool{time.AfterFunc(watchLifetime, forget).Stop, context.AfterFunc(ctx, forget)}
	return nil
}

// reserve reserves a watch's name before the watch is created, so that the limit maxWatches is never exceeded.
func (w *watches) reserve(name string) (*activeWatch, error) {
	w.mu.Lock()
	defer w.mu.Unlock()

	if w.byName[name] != nil {
		return nil, fmt.Errorf("watch %q already exists", name)
	}
	if len(w.byName) >= maxWatches {
		return nil, fmt.Errorf("this host is already watching for %d probes: try again in a minute", maxWatches)
	}

	if w.byName == nil {
		w.byName = map[string]*activeWatch{}
	}
	held := &activeWatch{}
	w.byName[name] = held
	return held, nil
}

// take removes and returns a watch. It returns nil if the watch does not exist or is still being created.
func (w *watches) take(name string) hostnet.ProbeWatch {
	w.mu.Lock()
	defer w.mu.Unlock()

	held := w.byName[name]
	if held == nil || held.ProbeWatch == nil {
		return nil
	}

	delete(w.byName, name)
	for _, stop := range held.stopExpiry {
		stop()
	}
	return held.ProbeWatch
}

// end ends a watch and replies with what it saw.
func (w *watches) end(ctx context.Context, in *agentpb.EndWatch) ([]byte, error) {
	made := w.take(in.Name)
	if made == nil {
		return nil, fmt.Errorf("watch %q not found: it was stopped, or expired after %v", in.Name, watchLifetime)
	}

	ctx, cancel := context.WithTimeout(ctx, watchTimeout)
	defer cancel()
	r, err := made.End(ctx, int(in.SourcePort))
	if err != nil {
		return nil, err
	}
	return proto.Marshal(watchResult(r))
}

// parseWatch parses and validates a watch command.
func parseWatch(in *agentpb.Watch) (w probe.Watch, err error) {
	w = probe.Watch{VPC: in.VpcId, ENI: in.InterfaceId, Protocol: int(in.Protocol), Port: int(in.Port)}
	if len(in.Destinations) == 0 || max(len(in.Destinations), len(in.Sources)) > maxWatchAddresses {
		return w, fmt.Errorf("a watch requires 1 to %d destinations and at most %d sources, but got %d and %d",
			maxWatchAddresses, maxWatchAddresses, len(in.Destinations), len(in.Sources))
	}

	for _, f := range []struct {
		text []string
		to   *[]netip.Addr
	}{{in.Sources, &w.Sources}, {in.Destinations, &w.Destinations}} {
		for _, text := range f.text {
			a, err := parseProbeAddress(text)
			if err != nil {
				return w, err
			}
			*f.to = append(*f.to, a)
		}
	}
	return w, errors.Join(checkProbeProtocol(in.Protocol), checkProbePort(in.Port))
}

// watchResult converts what a watch saw to its protobuf message.
func watchResult(r probe.WatchResult) *agentpb.WatchResult {
	out := &agentpb.WatchResult{
		Arrived: r.Arrived, Passed: r.Passed, Delivered: r.Delivered, Translated: formatEndpoint(r.Translated), Left: r.Left, Moved: countersToProto(r.Increased),
	}
	for _, s := range r.Seen {
		out.Seen = append(out.Seen, &agentpb.Sighting{Link: s.Link, Out: s.Out, Source: formatEndpoint(s.Source), Destination: formatEndpoint(s.Destination)})
	}
	return out
}
