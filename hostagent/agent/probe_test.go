package agent

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/proto/agentpb"
)

// probed is a fake host network that records what it was asked to send.
type probed struct {
	*hostnet.Simulated
	asked probe.Packet
	did   probe.Result
	err   error
}

func (p *probed) Probe(_ context.Context, in probe.Packet) (probe.Result, error) {
	p.asked = in
	return p.did, p.err
}

func TestProbeCommand(t *testing.T) {
	net := &probed{Simulated: hostnet.NewSimulated(hostnet.Config{})}
	a := &Agent{cfg: Config{Log: slog.New(slog.DiscardHandler)}, net: net, replies: make(chan *agentpb.Reply, 1)}
	ask := func(p *agentpb.Probe) *agentpb.Reply {
		a.runCommand(t.Context(), nil, &agentpb.Command{Id: 3, Kind: &agentpb.Command_Probe{Probe: p}})
		return <-a.replies
	}
	good := func() *agentpb.Probe {
		return &agentpb.Probe{VpcId: "vpc-1", InterfaceId: "eni-1", Source: "10.0.0.4", Destination: "10.0.0.5", Protocol: 6, SourcePort: 49152, Port: 443, Others: []string{"vpc-2"}}
	}
	net.did = probe.Result{SourcePort: 49153, Passed: []string{"vpc-1"}, DestinationAfterNAT: netip.MustParseAddrPort("10.0.0.5:443"), Answered: true, Increased: []probe.Counter{{VPC: "vpc-1", Table: "filter", Rule: "-A egress -j x"}}}
	r := ask(good())
	got := new(agentpb.ProbeResult)
	if err := proto.Unmarshal(r.Data, got); err != nil || r.Id != 3 || r.Error != "" {
		t.Fatalf("%v %v", r, err)
	}
	want := &agentpb.ProbeResult{SourcePort: 49153, Passed: []string{"vpc-1"}, Reached: "10.0.0.5:443", Answered: true, Moved: []*agentpb.Counter{{VpcId: "vpc-1", Table: "filter", Rule: "-A egress -j x"}}}
	if !proto.Equal(got, want) {
		t.Errorf("the reply is %v", got)
	}
	asked := probe.Packet{VPC: "vpc-1", ENI: "eni-1", Source: netip.MustParseAddr("10.0.0.4"), Destination: netip.MustParseAddr("10.0.0.5"), Protocol: 6, SourcePort: 49152, Port: 443, Others: []string{"vpc-2"}}
	if !reflect.DeepEqual(net.asked, asked) {
		t.Errorf("the kernel was asked for %+v", net.asked)
	}
	for what, spoil := range map[string]func(*agentpb.Probe){
		"an address that is none": func(p *agentpb.Probe) { p.Destination = "db" },
		"a group of hosts":        func(p *agentpb.Probe) { p.Destination = "224.0.0.1" },
		"two IP versions":         func(p *agentpb.Probe) { p.Source = "2001:db8::5" },
		"a protocol of no use":    func(p *agentpb.Probe) { p.Protocol = 47 },
		"a port that is none":     func(p *agentpb.Probe) { p.Port = 65536 },
	} {
		net.asked = probe.Packet{}
		p := good()
		spoil(p)
		if r := ask(p); r.Error == "" || net.asked.VPC != "" {
			t.Errorf("%s: %v, and the kernel was asked for %+v", what, r, net.asked)
		}
	}
	net.err = errors.New("no such link")
	if r := ask(good()); r.Error != "no such link" {
		t.Errorf("a probe that failed: %v", r)
	}
	a.net = net.Simulated
	if r := ask(good()); !strings.Contains(r.Error, "simulated") {
		t.Errorf("a simulated host: %v", r)
	}
}

// looked is a fake watch that records how it ended.
type looked struct {
	of     probe.Watch
	did    probe.WatchResult
	port   int
	closed atomic.Bool
}

func (l *looked) End(_ context.Context, port int) (probe.WatchResult, error) {
	l.port = port
	l.closed.Store(true)
	return l.did, nil
}

func (l *looked) Close() { l.closed.Store(true) }

// looker is a host's network whose watches see what the test sets.
type looker struct {
	*hostnet.Simulated
	did  probe.WatchResult
	made []*looked
	err  error
}

func (l *looker) Watch(_ context.Context, of probe.Watch) (hostnet.ProbeWatch, error) {
	if l.err != nil {
		return nil, l.err
	}
	l.made = append(l.made, &looked{of: of, did: l.did})
	return l.made[len(l.made)-1], nil
}

func TestWatchCommands(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net := &looker{Simulated: hostnet.NewSimulated(hostnet.Config{})}
		a := &Agent{cfg: Config{Log: slog.New(slog.DiscardHandler)}, net: net, replies: make(chan *agentpb.Reply, 1)}
		session, lost := context.WithCancel(t.Context())
		begin := func(name string, change ...func(*agentpb.Watch)) *agentpb.Reply {
			w := &agentpb.Watch{Name: name, VpcId: "vpc-1", InterfaceId: "eni-1", Sources: []string{"10.0.0.4"}, Destinations: []string{"198.18.0.5", "10.0.0.5"}, Protocol: 6, Port: 443}
			for _, c := range change {
				c(w)
			}
			a.runCommand(session, nil, &agentpb.Command{Id: 3, Kind: &agentpb.Command_Watch{Watch: w}})
			return <-a.replies
		}
		end := func(name string) *agentpb.Reply {
			a.runCommand(session, nil, &agentpb.Command{Id: 4, Kind: &agentpb.Command_EndWatch{EndWatch: &agentpb.EndWatch{Name: name, SourcePort: 49153}}})
			return <-a.replies
		}
		net.did = probe.WatchResult{
			Arrived: "vx-1", Passed: true, Delivered: true, Translated: netip.MustParseAddrPort("10.0.0.9:1024"), Left: "gw",
			Seen:      []probe.Sighting{{Link: "vx-1", Source: netip.MustParseAddrPort("10.0.0.4:49153"), Destination: netip.MustParseAddrPort("10.0.0.5:443")}, {Link: "micat1", Out: true}},
			Increased: []probe.Counter{{VPC: "vpc-1", Table: "filter", Rule: "-A ingress -j DROP"}},
		}
		if r := begin("one"); r.Error != "" {
			t.Fatalf("begin: %v", r)
		}
		of := probe.Watch{VPC: "vpc-1", ENI: "eni-1", Sources: []netip.Addr{netip.MustParseAddr("10.0.0.4")}, Destinations: []netip.Addr{netip.MustParseAddr("198.18.0.5"), netip.MustParseAddr("10.0.0.5")}, Protocol: 6, Port: 443}
		if !reflect.DeepEqual(net.made[0].of, of) {
			t.Errorf("the kernel was asked to watch for %+v", net.made[0].of)
		}
		if r := begin("one"); r.Error == "" {
			t.Error("two watches have one name")
		}
		r, got := end("one"), new(agentpb.WatchResult)
		want := &agentpb.WatchResult{
			Arrived: "vx-1", Passed: true, Delivered: true, Translated: "10.0.0.9:1024", Left: "gw",
			Seen:  []*agentpb.Sighting{{Link: "vx-1", Source: "10.0.0.4:49153", Destination: "10.0.0.5:443"}, {Link: "micat1", Out: true}},
			Moved: []*agentpb.Counter{{VpcId: "vpc-1", Table: "filter", Rule: "-A ingress -j DROP"}},
		}
		if err := proto.Unmarshal(r.Data, got); err != nil || r.Error != "" || !proto.Equal(got, want) || net.made[0].port != 49153 {
			t.Errorf("the reply is %v %v %v", got, r.Error, err)
		}
		if r := end("one"); !strings.Contains(r.Error, `watch "one" not found`) {
			t.Errorf("ended again: %v", r)
		}
		for what, change := range map[string]func(*agentpb.Watch){
			"no destination":          func(w *agentpb.Watch) { w.Destinations = nil },
			"an address that is none": func(w *agentpb.Watch) { w.Sources = []string{"::1"} },
			"too many addresses":      func(w *agentpb.Watch) { w.Sources = slices.Repeat(w.Sources, maxWatchAddresses+1) },
			"a protocol of no use":    func(w *agentpb.Watch) { w.Protocol = 47 },
			"a port that is none":     func(w *agentpb.Watch) { w.Port = -1 },
		} {
			if r := begin("bad", change); r.Error == "" || len(net.made) > 1 {
				t.Errorf("%s: %v", what, r)
			}
		}
		net.err = errors.New("not planned")
		if r := begin("two"); r.Error != "not planned" {
			t.Errorf("a watch that failed: %v", r)
		}
		net.err = nil
		for n := range maxWatches {
			if r := begin(fmt.Sprint(n)); r.Error != "" {
				t.Fatalf("watch %d: %v", n, r)
			}
		}
		if r := begin("too many"); !strings.Contains(r.Error, "try again") {
			t.Errorf("one too many: %v", r)
		}
		time.Sleep(watchLifetime + time.Second) // simulated
		for n, l := range net.made {
			if !l.closed.Load() {
				t.Errorf("watch %d was not forgotten", n)
			}
		}
		if r := begin("last"); r.Error != "" {
			t.Errorf("after they were forgotten: %v", r)
		}
		lost()
		synctest.Wait()
		if !net.made[len(net.made)-1].closed.Load() {
			t.Error("a watch outlives its session")
		}
	})
	a := &Agent{cfg: Config{Log: slog.New(slog.DiscardHandler)}, net: hostnet.NewSimulated(hostnet.Config{}), replies: make(chan *agentpb.Reply, 1)}
	a.runCommand(t.Context(), nil, &agentpb.Command{Kind: &agentpb.Command_Watch{Watch: &agentpb.Watch{Destinations: []string{"10.0.0.5"}, Protocol: 6}}})
	if r := <-a.replies; !strings.Contains(r.Error, "simulated") {
		t.Errorf("a simulated host: %v", r)
	}
}

// An unknown command from a newer server is refused with a message that the server can pass on.
func TestUnknownCommand(t *testing.T) {
	a := &Agent{cfg: Config{Log: slog.New(slog.DiscardHandler)}, net: hostnet.NewSimulated(hostnet.Config{}), replies: make(chan *agentpb.Reply, 1)}
	newer := protowire.AppendVarint(protowire.AppendTag(nil, 1, protowire.VarintType), 7)
	newer = protowire.AppendBytes(protowire.AppendTag(newer, 1000, protowire.BytesType), nil)
	c := new(agentpb.Command)
	require.NoError(t, proto.Unmarshal(newer, c))
	a.runCommand(t.Context(), nil, c)
	if r := <-a.replies; r.Id != 7 || !strings.Contains(r.Error, "older than the server") {
		t.Errorf("the reply is %v", r)
	}
}
