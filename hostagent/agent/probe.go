package agent

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// probeTimeout limits how long a probe (a test packet) may take, because all changes to the host's network wait while
// it runs.
const probeTimeout = 10 * time.Second

// probe sends one test packet as if an interface's guest had sent it, and replies with what the kernel did with the
// packet.
func (a *Agent) probe(ctx context.Context, in *agentpb.Probe) ([]byte, error) {
	p, err := parseProbe(in)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	r, err := a.net.Probe(ctx, p)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(probeResultToProto(r))
}

// parseProbe parses and validates a probe command. Even a server's command is checked, because the packet is injected
// into the network as if a guest had sent it.
func parseProbe(in *agentpb.Probe) (p probe.Packet, err error) {
	p = probe.Packet{VPC: in.VpcId, ENI: in.InterfaceId, Protocol: int(in.Protocol), SourcePort: int(in.SourcePort), Port: int(in.Port), Others: in.Others}
	if p.Source, err = parseProbeAddress(in.Source); err != nil {
		return p, err
	}
	if p.Destination, err = parseProbeAddress(in.Destination); err != nil {
		return p, err
	}
	if p.Source.Is4() != p.Destination.Is4() {
		return p, fmt.Errorf("a probe requires addresses of one IP version, but got %s and %s", p.Source, p.Destination)
	}
	return p, errors.Join(checkProbeProtocol(in.Protocol), checkProbePort(in.SourcePort), checkProbePort(in.Port))
}

func parseProbeAddress(text string) (netip.Addr, error) {
	a, err := netip.ParseAddr(text)
	if err != nil || a.Is4In6() || a.Zone() != "" || a.IsLoopback() || a.IsMulticast() || a.IsUnspecified() {
		return a, fmt.Errorf("a probe requires unicast IP addresses, but got %q", text)
	}
	return a, nil
}

func checkProbeProtocol(n int32) error {
	if !slices.Contains([]int{plan.ProtocolTCP, plan.ProtocolUDP, plan.ProtocolICMP, plan.ProtocolICMPv6}, int(n)) {
		return fmt.Errorf("a probe must use TCP, UDP, ICMP or ICMPv6, not protocol %d", n)
	}
	return nil
}

func checkProbePort(n int32) error {
	if n < 0 || n > 65535 {
		return fmt.Errorf("a probe's ports must be from 0 to 65535, but got %d", n)
	}
	return nil
}

func probeResultToProto(r probe.Result) *agentpb.ProbeResult {
	out := &agentpb.ProbeResult{Unsent: r.Unsent, SourcePort: int32(r.SourcePort), Passed: r.Passed, Answered: r.Answered}
	out.Reached, out.Moved = formatEndpoint(r.DestinationAfterNAT), countersToProto(r.Increased)
	return out
}

// formatEndpoint formats a packet's source or destination for display. It returns "" for an invalid address, and omits the port
// for ICMP, which has no ports.
func formatEndpoint(a netip.AddrPort) string {
	switch {
	case !a.IsValid():
		return ""
	case a.Port() == 0:
		return a.Addr().String()
	}
	return a.String()
}

func countersToProto(list []probe.Counter) (out []*agentpb.Counter) {
	for _, c := range list {
		out = append(out, &agentpb.Counter{VpcId: c.VPC, Table: c.Table, Rule: c.Rule})
	}
	return out
}
