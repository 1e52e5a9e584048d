package adminapi

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Live is what a kernel did with one packet of a path.
type Live struct {
	Host   string       // the source's host, which sent the packet; the following fields describe this host
	Header model.Header // of the packet
	Unsent string       // why the source could not send a packet
	Passed []string     // the VPCs whose filters let it pass
	// Reached is where it went after address translation, "" if it did not pass.
	Reached  string
	Answered bool
	Counters []Counter // those that increased during the probe, in the order that a packet traverses them
	Verdict  Verdict
	Why      string // the verdict, in words
	// Disagrees says that the result differs from the model.
	Disagrees bool
	// Router is set in place of Disagrees if a router instance may have caused the difference by translating the packet.
	// It is that instance's interface.
	Router string `json:",omitempty"`
	// Far is what the host of the packet's first stop observed, or nil if there is no such host. It may be the source's
	// host.
	Far *Far `json:",omitempty"`
}

// Counter is a rule, or a chain's policy, that counted packets. For a counter in a NAT gateway's namespace, VPC is the
// ID of the gateway's interface.
type Counter struct{ VPC, Table, Rule string }

// Verdict is how a probe ended.
type Verdict string

// The verdicts. VerdictUnknown means that the packet passed every filter that was checked but got no reply, and that
// its next stop was not observed.
const (
	VerdictReached Verdict = "reached"
	VerdictDropped Verdict = "dropped"
	VerdictUnknown Verdict = "unknown"
)

// probeTimeout is how long a host may take to respond, including the time that its agent waits.
const probeTimeout = 15 * time.Second

var protocolNumbers = map[string]int32{"icmp": 1, "tcp": 6, "udp": 17, reach.ICMPv6: 58}

// live answers POST /v1/path?... with the path, and with the result of a probe packet from the source's host.
func (a *API) live(r *http.Request) (any, error) {
	v, out, err := a.walk(r)
	if err != nil {
		return nil, err
	}
	if len(out.Result.Forward) == 0 || out.Result.Forward[0].Kind != model.HopInterface {
		return nil, apierr.New("InvalidParameterValue", "cannot send a probe from %s: the source must be a "+
			"network interface on a host", out.Query.Source)
	}
	first := out.Result.Forward[0]
	from := store.Interfaces.Get(v, first.ID)
	host := out.Hosts[first.ID]
	down := downInstance(v, out.Result)
	if host == "" && down != "" {
		return nil, apierr.New("IncorrectInstanceState", "cannot send a probe from interface %s: %s", first.ID, down)
	}
	if from == nil || host == "" {
		return nil, apierr.New("IncorrectInstanceState", "cannot send a probe from interface %s: it is not currently on any host", first.ID)
	}
	if down != "" {
		// A guest that is still shutting down could reply, which would look like a disagreement.
		out.Live = &Live{Host: host, Header: first.Header, Unsent: down, Verdict: VerdictUnknown, Why: down}
		return out, nil
	}

	to := destination(v, out, from)
	p := &agentpb.Probe{
		VpcId: from.VPC, InterfaceId: from.ID, Source: first.Header.Source.String(), Destination: first.Header.Destination.String(),
		Protocol: protocolNumbers[first.Header.Protocol], SourcePort: int32(first.Header.FromPort), Port: int32(first.Header.ToPort),
	}
	if to != nil && to.VPC != from.VPC {
		p.Others = []string{to.VPC}
	}
	next := stationOf(v, out, to, first.Header)
	did, far, err := a.probe(r.Context(), host, p, next)
	if err != nil {
		return nil, fmt.Errorf("probe on %s: %w", host, err)
	}
	out.Live = judge(out.Result, seen{from, to, host, first.Header, did, next, far})
	return out, nil
}

// destination returns the interface that a path's packet is addressed to, or nil if the packet leaves for the internet.
func destination(v store.Reader, p *Path, from *model.Interface) *model.Interface {
	if i := store.Interfaces.Get(v, p.Query.Destination); i != nil {
		return i
	}
	if i := store.Instances.Get(v, p.Query.Destination); i != nil && len(i.Interfaces) > 0 {
		return store.Interfaces.Get(v, i.Interfaces[0])
	}
	if p.Query.Destination != "" {
		return nil
	}
	address := p.Query.Header.Destination
	if i := store.InterfacesByPublic.First(v, address.String()); i != nil {
		return i
	}
	near := []string{from.VPC}
	for peering := range store.PeeringsByVPC.All(v, from.VPC) {
		near = append(near, peering.Other(from.VPC).VPC)
	}
	for _, vpc := range near {
		for s := range store.SubnetsByVPC.All(v, vpc) {
			if i := reach.InterfaceAt(v, s, address); i != nil {
				return i
			}
		}
	}
	return nil
}

// seen holds the observations on which a probe's verdict is based.
type seen struct {
	from, to *model.Interface // to is nil outside
	host     string
	header   model.Header
	did      *agentpb.ProbeResult
	next     *station
	far      *Far // nil without next, and if nothing was sent
}

// judge derives a verdict from what the kernels did, and compares it with the model's verdict.
func judge(m model.Reachability, s seen) *Live {
	out := &Live{Host: s.host, Header: s.header, Unsent: s.did.Unsent, Passed: s.did.Passed, Reached: s.did.Reached, Answered: s.did.Answered, Far: s.far}
	out.Header.FromPort = int(s.did.SourcePort)
	out.Counters = countersOf(s.did.Moved)
	out.Verdict, out.Why = verdict(m, s)
	forward := requestArrives(m)
	switch out.Verdict {
	case VerdictDropped:
		out.Disagrees = forward
	case VerdictReached:
		out.Disagrees = !forward || (out.Answered && !m.Found)
		if routers := requestRouters(m); out.Disagrees && len(routers) > 0 {
			out.Disagrees, out.Router = false, routers[0]
		}
	}
	return out
}

// requestArrives reports whether the model lets the request through. An unanswered probe shows nothing about the reply.
func requestArrives(m model.Reachability) bool {
	return m.Found || slices.ContainsFunc(m.Obstacles, func(o model.Obstacle) bool { return o.Return })
}

// reachesGateway reports whether the request is routed to a gateway with a router box. A probe cannot observe that box.
func reachesGateway(m model.Reachability) bool {
	return slices.ContainsFunc(m.Forward, func(h model.Hop) bool {
		return h.Kind == model.HopRouteTable && routerbox.IsGateway(h.Route.Target)
	})
}

func verdict(m model.Reachability, s seen) (Verdict, string) {
	translated := slices.ContainsFunc(m.Forward, func(h model.Hop) bool { return h.Kind == model.HopNAT })
	routed := len(requestRouters(m)) > 0 || (s.next != nil && !s.next.destiny) || reachesGateway(m)
	switch {
	case s.did.Unsent != "":
		return VerdictDropped, s.did.Unsent
	case !slices.Contains(s.did.Passed, s.from.VPC):
		return VerdictDropped, fmt.Sprintf("the packet entered %s on %s and %s", s.from.VPC, s.host, droppedBy(countersOf(s.did.Moved), s.from.VPC))
	case s.did.Answered:
		return VerdictReached, "the packet was delivered and a reply was received"
	case reachesGateway(m) && (s.far == nil || s.far.Arrived == ""):
		return VerdictUnknown, "the packet passed the filters on the source host, and was routed to a gateway; " +
			"no reply arrived in time, and a probe cannot observe that gateway"
	case s.far != nil && s.far.Delivered && !requestArrives(m) && droppedAfterRouter(s.next, s.far):
		// Other traffic moves the counter too, so it counts only if the model also blocks the request.
		return VerdictDropped, fmt.Sprintf("%s on %s received the packet for forwarding, and no outbound rule of its "+
			"security groups allows it", s.next.eni.ID, s.far.Host)
	case s.far != nil && s.far.Unasked == "":
		return farVerdict(s.next, s.far, s.host, s.to == nil)
	case s.to == nil && !translated && !routed:
		return VerdictReached, fmt.Sprintf("the packet left %s through its gateway; "+
			"no reply arrived in time, and later hops were not checked", s.from.VPC)
	case s.far != nil && s.far.Host == s.host && s.next.destiny && !s.next.public:
		return nearVerdict(s)
	case s.far != nil:
		return VerdictUnknown, fmt.Sprintf("the packet passed the filters on the source host; "+
			"no reply arrived in time, and the next host, %s, did not report: %s", s.far.Host, s.far.Unasked)
	}
	return VerdictUnknown, "the packet passed the filters on the source host; no reply arrived in time, and later hops were not checked"
}

// nearVerdict returns the verdict for a destination on the source's own host. That host does not capture packets, so it
// is only known which VPCs' filters passed the packet.
func nearVerdict(s seen) (Verdict, string) {
	if !slices.Contains(s.did.Passed, s.to.VPC) {
		return VerdictDropped, fmt.Sprintf("the packet passed %s and was dropped by a filter of %s", s.from.VPC, s.to.VPC)
	}
	return VerdictReached, "the packet passed all filters; the guest did not reply in time"
}
