package adminapi

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// Far is what a host observed at a packet's first stop: its destination, or a router or NAT gateway on the way.
type Far struct {
	Host      string
	Interface string // the interface at whose port the packet was expected
	Unasked   string // why this host was not observed; the remaining fields are then empty
	Arrived   string // the link on which the packet arrived; "" if it did not arrive
	Passed    bool   // the VPC's filters let it pass to the interface
	Delivered bool   // it came out at the interface's port
	// Translated and Left are set for a NAT gateway: the source after translation, and the link on which the packet
	// then left.
	Translated, Left string
	Seen             []Sighting // in order
	Counters         []Counter  // those that increased during the probe, in the order that a packet traverses them
}

// Sighting is a packet on a link of a VPC's namespace.
type Sighting struct {
	Link, Source, Destination string
	Out                       bool
}

// station is a packet's first stop.
type station struct {
	eni     *model.Interface
	host    string
	nat     bool
	destiny bool // it is the packet's destination
	public  bool // the packet gets there through the external network
}

// How long a host may take to begin and to end a watch, including the time that its agent waits.
const (
	watchBegins = 5 * time.Second
	watchEnds   = 12 * time.Second
)

// stationOf returns the first stop of a path's packet, or nil if that is not on a host. If the model says that the
// packet does not get there, it returns the router that a route leads to, or else the destination.
func stationOf(v store.Reader, p *Path, to *model.Interface, packet model.Header) *station {
	for n, h := range p.Result.Forward {
		router := store.Interfaces.Get(v, h.Route.Target)
		switch {
		case router != nil && router.ID != p.Result.Forward[0].ID && (to == nil || router.ID != to.ID):
			return placed(v, &station{eni: router})
		case h.Kind == model.HopNAT:
			return placed(v, &station{eni: store.Interfaces.Get(v, p.NAT[h.ID]), nat: true})
		case n > 0 && h.Kind == model.HopInterface && (to == nil || h.ID != to.ID):
			return placed(v, &station{eni: store.Interfaces.Get(v, h.ID)})
		}
	}
	return placed(v, &station{eni: to, destiny: true, public: to != nil && !reach.Owns(to, packet.Destination)})
}

func placed(v store.Reader, s *station) *station {
	if s.eni == nil {
		return nil
	}
	if s.host = hostOf(v, s.eni); s.host == "" {
		return nil
	}
	return s
}

// watch describes the packets that the station's host should capture.
func (s *station) watch(p *agentpb.Probe) *agentpb.Watch {
	w := &agentpb.Watch{
		Name: rand.Text(), VpcId: s.eni.VPC, InterfaceId: s.eni.ID, Protocol: p.Protocol, Port: p.Port,
		Sources: []string{p.Source}, Destinations: []string{p.Destination},
	}
	if s.public { // NAT on the way changes both the source and the destination address
		w.Sources = nil
		for _, a := range s.eni.PrivateIPs() {
			w.Destinations = append(w.Destinations, a.String())
		}
	}
	return w
}

// probe sends a packet from a host, while the station's host watches for it. If the station's host does not respond,
// probe returns only the sender's result, without an error.
func (a *API) probe(ctx context.Context, host string, p *agentpb.Probe, s *station) (*agentpb.ProbeResult, *Far, error) {
	send := func() (*agentpb.ProbeResult, error) {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		return a.Hosts.Probe(ctx, host, p)
	}
	if s == nil {
		did, err := send()
		return did, nil, err
	}
	far, w := &Far{Host: s.host, Interface: s.eni.ID}, s.watch(p)
	if err := within(ctx, watchBegins, func(ctx context.Context) error { return a.Hosts.BeginWatch(ctx, s.host, w) }); err != nil {
		far.Unasked = err.Error()
		did, err := send()
		return did, far, err
	}
	did, err := send()
	var saw *agentpb.WatchResult
	ended := within(ctx, watchEnds, func(ctx context.Context) (err error) {
		saw, err = a.Hosts.EndWatch(ctx, s.host, &agentpb.EndWatch{Name: w.Name, SourcePort: did.GetSourcePort()})
		return err
	})
	switch {
	case err != nil || did.Unsent != "":
		return did, nil, err
	case ended != nil:
		far.Unasked = ended.Error()
	default:
		far.record(saw)
	}
	return did, far, nil
}

// within calls a host with a timeout, and turns a timeout into a readable error.
func within(ctx context.Context, d time.Duration, ask func(context.Context) error) error {
	short, cancel := context.WithTimeout(ctx, d)
	defer cancel()
	err := ask(short)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return fmt.Errorf("its agent did not respond within %v", d)
	}
	return err
}

func (f *Far) record(saw *agentpb.WatchResult) {
	f.Arrived, f.Passed, f.Delivered, f.Translated, f.Left = saw.Arrived, saw.Passed, saw.Delivered, saw.Translated, saw.Left
	for _, s := range saw.Seen {
		f.Seen = append(f.Seen, Sighting{s.Link, s.Source, s.Destination, s.Out})
	}
	f.Counters = countersOf(saw.Moved)
}

func countersOf(list []*agentpb.Counter) (out []Counter) {
	for _, c := range list {
		out = append(out, Counter{c.VpcId, c.Table, c.Rule})
	}
	return out
}

// farVerdict returns the verdict for a packet that left its source's host but got no reply, from the observations at
// its station.
func farVerdict(s *station, f *Far, source string, outside bool) (Verdict, string) {
	away := f.Host != source
	switch {
	case f.Arrived == "" && s.public:
		return VerdictUnknown, fmt.Sprintf("the packet left %s but did not reach %s on %s; "+
			"the network between them was not checked", source, s.eni.VPC, f.Host)
	case f.Arrived == "" && away:
		return VerdictDropped, fmt.Sprintf("the packet left %s but did not reach %s; check the tunnel's forwarding entry on the source, the "+
			"destination's underlay address, and UDP port 4789 (--tunnel-port) between the hosts, or `mica encryption status` if tunnels are encrypted", source, f.Host)
	case f.Arrived == "":
		return VerdictDropped, fmt.Sprintf("the packet did not reach %s, which is on the same host", s.eni.VPC)
	case !f.Passed:
		return VerdictDropped, fmt.Sprintf("the packet reached %s through %s and %s", f.Host, f.Arrived, droppedBy(f.Counters, s.eni.VPC))
	case !f.Delivered:
		return VerdictDropped, fmt.Sprintf("the packet passed the filters on %s but did not reach the port of %s", f.Host, s.eni.ID)
	case s.nat && f.Translated == "":
		return VerdictDropped, fmt.Sprintf("the packet reached the NAT gateway on %s and %s", f.Host, droppedBy(f.Counters, s.eni.ID))
	case s.nat && f.Left == "":
		return VerdictDropped, fmt.Sprintf("the packet was translated by the NAT gateway on %s to "+
			"source %s and then %s", f.Host, f.Translated, droppedBy(f.Counters, s.eni.VPC))
	case s.nat && outside:
		return VerdictReached, fmt.Sprintf("the packet was translated by the NAT gateway on %s to source %s and left through %s; "+
			"no reply arrived in time, and the external network was not checked", f.Host, f.Translated, f.Left)
	case s.nat:
		return VerdictUnknown, fmt.Sprintf("the packet was translated by the NAT gateway on %s to source %s and left through %s; "+
			"no reply arrived in time, and later hops were not checked", f.Host, f.Translated, f.Left)
	case !s.destiny:
		return VerdictUnknown, fmt.Sprintf("%s on %s received the packet for forwarding; no reply arrived in time, and Mica did not check whether "+
			"that guest forwards it", s.eni.ID, f.Host)
	}
	return VerdictReached, fmt.Sprintf("the packet reached the port of %s on %s; the guest did not reply in time", s.eni.ID, f.Host)
}

// droppedAfterRouter reports whether the last rule of a router's outbound chain counted a packet. The network plan
// names that chain after the end of the interface's ID.
func droppedAfterRouter(s *station, f *Far) bool {
	if s.nat || s.destiny {
		return false
	}
	return slices.ContainsFunc(f.Counters, func(c Counter) bool {
		rest, fromRouter := strings.CutPrefix(c.Rule, "-A from-")
		idEnd, isLast := strings.CutSuffix(rest, " -j DROP")
		return fromRouter && isLast && c.Table == "filter" && strings.HasSuffix(s.eni.ID, idEnd)
	})
}

// last describes the final rules of the network plan's chains.
var last = map[string]string{
	"-A egress -j DROP":  "no outbound rule of the source's security groups allows it",
	"-A ingress -j DROP": "no inbound rule of the destination's security groups allows it",
}

// droppedBy names the rule that dropped a packet, from the counters that increased. Other traffic increases them too,
// so it cannot choose among several.
func droppedBy(moved []Counter, vpc string) string {
	var named []string
	for _, c := range moved {
		if c.VPC != vpc || !drops(c.Rule) {
			continue
		}
		what := fmt.Sprintf("%s: %s", c.Table, c.Rule)
		if words := last[c.Rule]; words != "" {
			what = fmt.Sprintf("%s (%s)", words, what)
		}
		named = append(named, what)
	}
	switch len(named) {
	case 0:
		return "was lost there, but no filter counted a drop; check the bridge's forwarding entries and ports, and the routes"
	case 1:
		return "was dropped there: " + named[0]
	}
	return "was dropped there by one of these rules: " + strings.Join(named, "; ")
}

// drops reports whether a rule, or a chain's policy, drops a packet.
func drops(rule string) bool {
	words := strings.Fields(rule)
	if len(words) == 3 && words[0] == "-P" {
		return words[2] == "DROP"
	}
	n := slices.Index(words, "-j")
	return n >= 0 && n+1 < len(words) && (words[n+1] == "DROP" || words[n+1] == "REJECT")
}
