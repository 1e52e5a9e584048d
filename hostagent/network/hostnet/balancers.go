package hostnet

import (
	"context"
	"net/netip"
	"strings"

	"github.com/micacloud/mica/hostagent/network/balancer"
	"github.com/micacloud/mica/hostagent/network/flowlog"
	"github.com/micacloud/mica/hostagent/network/logspool"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// serveBalancer runs a load balancer node (its proxy and health checks for one subnet) until ctx ends. eni is the ID of
// the node's network interface.
func (n *Network) serveBalancer(ctx context.Context, vpc, eni string) error {
	node := n.cfg.Set.Item("nat/" + eni).GetNat()
	id := node.GetId()
	if works, _ := n.kernel.NATState(vpc, eni); !works || id == "" {
		return nil // the node's network namespace is not ready; the caller tries again shortly
	}

	defer n.cfg.ReportNode(eni, nil)
	return balancer.Run(ctx, balancer.Config{
		ID: id, Dir: balancer.Dir(n.cfg.RunDir, eni), Log: n.cfg.Log,
		Wanted:         func() *agentpb.Balancer { return n.cfg.Set.Item("nat/" + eni).GetNat().GetBalancer() },
		InNamespace:    func(fn func() error) error { return n.kernel.InServiceNamespace(eni, fn) },
		SetKernelRules: func(s plan.BalancerRules) error { return n.kernel.SetBalancerRules(ctx, eni, s) },
		KernelCounters: func() (plan.BalancerCounters, error) { return n.kernel.BalancerCounters(ctx, eni) },
		Report:         func(s *agentpb.NodeStatus) { n.cfg.ReportNode(eni, s) },
		Measured:       n.cfg.Measured,
		WriteLog: func(folder string, lines []string) error {
			// Refresh node, unless it has been removed from this host. The last log lines arrive after the removal, and
			// still need its settings.
			if now := n.cfg.Set.Item("nat/" + eni).GetNat(); now.GetBalancer() != nil {
				node = now
			}
			if token := node.GetBalancer().GetLogTokens()[strings.ReplaceAll(folder, "-", "_")]; token != "" {
				n.cfg.Spool.Add(logspool.Destination{Source: node.Balancer.Arn, Token: token, Address: node.GetInterface().GetPrivateIp()}, lines)
			}
			return flowlog.File{Folder: folder, Interface: eni, Lines: lines}.Write(n.cfg.DataDir)
		},
	})
}

// addAllowAllGroup puts an interface into a new security group that allows all traffic. It is for a network load
// balancer without security groups, whose interface would otherwise allow no traffic at all.
func addAllowAllGroup(v *plan.VPC, i *plan.Interface) {
	all := []plan.Rule{{ID: "open", Protocol: plan.ProtocolAll, CIDR: netip.PrefixFrom(netip.IPv4Unspecified(), 0), FromPort: -1, ToPort: -1, ICMPType: -1, ICMPCode: -1}}
	if len(i.IPv6) > 0 {
		all = append(all, all[0])
		all[1].CIDR = netip.PrefixFrom(netip.IPv6Unspecified(), 0)
	}
	i.Groups = []string{"sg-" + strings.TrimPrefix(i.ID, "eni-")}
	v.Groups = append(v.Groups, plan.Group{ID: i.Groups[0], Members: append([]netip.Addr{i.PrivateIP}, i.IPv6...), Ingress: all, Egress: all})
}
