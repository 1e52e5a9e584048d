package agent

import (
	"context"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/balancer"
	"github.com/micacloud/mica/hostagent/flowlog"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// balance runs a load balancer's node until ctx ends.
func (n *hostNetwork) balance(ctx context.Context, vpc, eni string) error {
	a := n.a
	id := a.set.item("nat/" + eni).GetNat().GetId()
	if works, _ := n.kernel.NATState(vpc, eni); !works || id == "" {
		return nil // it is started again in a moment
	}
	defer a.reports.node(eni, nil)
	return balancer.Run(ctx, balancer.Config{
		ID: id, Dir: balancer.Dir(a.cfg.RunDir, eni), Log: a.cfg.Log,
		Wanted:      func() *agentpb.Balancer { return a.set.item("nat/" + eni).GetNat().GetBalancer() },
		InNamespace: func(fn func() error) error { return n.kernel.AtEndpoint(eni, fn) },
		SpreadUDP:   func(targets map[uint16][]netip.AddrPort) error { return n.kernel.SpreadUDP(ctx, eni, targets) },
		Report:      func(s *agentpb.NodeStatus) { a.reports.node(eni, s) },
		Measured: func(m *agentpb.Measurement) {
			if a.cfg.GuestMetrics {
				a.measured.put(m)
			}
		},
		AccessLog: func(lines []string) error {
			return flowlog.File{Folder: "access-logs", Interface: eni, Lines: lines}.Write(a.cfg.DataDir)
		},
	})
}

// openToAll puts an interface into a group that allows everything. A network load balancer need not have security groups.
func openToAll(v *plan.VPC, i *plan.Interface) {
	all := []plan.Rule{{ID: "open", Protocol: plan.ProtocolAll, CIDR: netip.PrefixFrom(netip.IPv4Unspecified(), 0), FromPort: -1, ToPort: -1, ICMPType: -1, ICMPCode: -1}}
	i.Groups = []string{"sg-" + strings.TrimPrefix(i.ID, "eni-")}
	v.Groups = append(v.Groups, plan.Group{ID: i.Groups[0], Members: []netip.Addr{i.PrivateIP}, Ingress: all, Egress: all})
}

// tellNodes reports for simulated nodes, to which every target that runs is healthy.
func (n *simNetwork) tellNodes() {
	var now []string
	for _, node := range n.a.set.nats() {
		if node.Balancer == nil {
			continue
		}
		s := &agentpb.NodeStatus{Id: node.Id, Targets: map[string]*agentpb.NodeStatus_Health{}}
		for _, g := range node.Balancer.Groups {
			for _, t := range g.Targets {
				s.Targets[t.Id] = &agentpb.NodeStatus_Health{State: "healthy"}
			}
		}
		now = append(now, node.Interface.GetId())
		n.a.reports.node(node.Interface.GetId(), s)
	}
	for _, eni := range n.nodes {
		if !slices.Contains(now, eni) {
			n.a.reports.node(eni, nil)
		}
	}
	n.nodes = now
}
