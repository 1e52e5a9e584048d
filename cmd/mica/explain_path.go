package main

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/netplane/plan"
)

func explainPathCommand() *cobra.Command {
	var protocol, port string
	var live, ipv6 bool
	c := &cobra.Command{
		Use: "path FROM TO", Short: "Trace a network path and show the rule that decides each hop", Args: cobra.ExactArgs(2),
		Long: "Show whether FROM can reach TO according to the VPC configuration (the model). FROM and TO are instances (by\n" +
			"ID or Name tag), network interfaces (eni-...) or internet gateways (igw-...). Either can also be an IP address.\n" +
			"TO can also be a DNS name in a hosted zone or of a load balancer, which is resolved as FROM would resolve it.\n" +
			"FROM can also be a Client VPN endpoint (cvpn-endpoint-...), which stands for its clients.\n" +
			"Each hop is followed by the command that inspects it on the host.\n\n" +
			"With --live, Mica also sends one real packet on behalf of FROM and shows how the kernel handled it. TO may\n" +
			"reply to the packet. The command fails if the model and the kernel disagree.",
		Example: "  mica explain path web db --port 5432\n" +
			"  mica explain path web db --port 5432 --ipv6\n" +
			"  mica explain path web 192.0.2.10 --protocol icmp --live",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			var p adminapi.Path
			query := url.Values{"from": {args[0]}, "to": {args[1]}, "protocol": {protocol}, "port": {port}, "ipv6": {strconv.FormatBool(ipv6)}}
			method := http.MethodGet
			if live {
				method = http.MethodPost
			}
			if err := c.do(cmd.Context(), method, "/v1/path?"+query.Encode(), nil, &p); err != nil {
				return err
			}
			printPath(cmd.OutOrStdout(), &p, cfg.NamePrefix)
			return printLive(cmd.OutOrStdout(), &p, cfg.NamePrefix)
		},
	}
	c.Flags().StringVar(&protocol, "protocol", "tcp", "`protocol` to trace: tcp, udp or icmp")
	c.Flags().BoolVar(&ipv6, "ipv6", false, "trace the IPv6 path (the default if TO is an IPv6 address)")
	c.Flags().BoolVar(&live, "live", false, "also send a real packet and show how the kernel handles it")
	c.Flags().StringVar(&port, "port", "", "destination `port` (default: any port that a rule allows)")
	return c
}

// printPath prints a walk: a line a hop, and under it the command that shows the same on
// the host.
func printPath(w io.Writer, p *adminapi.Path, prefix string) {
	to := p.Query.Destination
	if to == "" {
		to = p.Query.Header.Destination.String()
	}
	fmt.Fprintf(w, "%s -> %s, %s: %s\n", p.Query.Source, to, p.Query.Header.Protocol, pathVerdict(p))
	if o := p.Result.Obstacles; len(o) == 1 && o[0].Code == "NO_PATH" && (p.Query.IPv6 || p.Query.Header.Destination.Is6()) {
		fmt.Fprintln(w, "\nBlocked: NO_PATH\n  the source or the destination has no IPv6 address")
		return
	}
	printResult(w, p, p.Result, prefix)
	printBalanced(w, p, prefix)
	if p.Encryption != "" {
		fmt.Fprintf(w, "\nThe path crosses a tunnel between hosts. Encryption: %s.\n", p.Encryption)
	}
	for _, s := range p.Mirrors {
		fmt.Fprintf(w, "\nSession %s mirrors the packets of %s that %s accepts to %s.\n", s.ID, s.Interface, s.Filter, s.Target)
	}
	for _, note := range p.Notes {
		fmt.Fprintf(w, "\n%s\n", note)
	}
}

func printObstacles(w io.Writer, p *adminapi.Path, obstacles []model.Obstacle, prefix string) {
	for _, o := range obstacles {
		where := "Blocked"
		if o.Return {
			where = "Reply blocked"
		}
		fmt.Fprintf(w, "\n%s: %s\n  %s\n", where, o.Code, hopText(p, o.Hop))
		for _, g := range o.Groups {
			fmt.Fprintf(w, "     no matching rule in %s\n", g)
			look(w, onHost(p, o.Hop), groupCommand(prefix, o.Hop, g))
		}
		if len(o.Groups) == 0 {
			look(w, onHost(p, o.Hop), hopCommands(p, o.Hop, prefix)...)
		}
	}
}

func printHops(w io.Writer, p *adminapi.Path, hops []model.Hop, prefix string) {
	for n, h := range hops {
		fmt.Fprintf(w, "  %2d %s\n", n+1, hopText(p, h))
		look(w, onHost(p, h), hopCommands(p, h, prefix)...)
	}
}

func look(w io.Writer, host string, commands ...string) {
	for _, c := range commands {
		if c != "" {
			fmt.Fprintf(w, "     %s%s\n", host, c)
		}
	}
}

// onHost names the host of an interface's hop; other hops are looked at on the source's.
func onHost(p *adminapi.Path, h model.Hop) string {
	if host := p.Hosts[h.ID]; host != "" {
		return host + "# "
	}
	return "# "
}

func direction(egress bool) string {
	if egress {
		return "egress"
	}
	return "ingress"
}

// packetText shows the addresses of a packet, with its ports if it has any.
func packetText(h model.Header) string {
	if !h.Source.IsValid() && !h.Destination.IsValid() { // the path failed before it had a packet
		return "no usable address"
	}
	if strings.HasPrefix(h.Protocol, "icmp") {
		return fmt.Sprintf("%s > %s", h.Source, h.Destination)
	}
	return fmt.Sprintf("%s > %s", netip.AddrPortFrom(h.Source, uint16(h.FromPort)), netip.AddrPortFrom(h.Destination, uint16(h.ToPort)))
}

// iptablesFor returns the command that shows the filters of a packet's address family.
func iptablesFor(h model.Header) string {
	if h.Destination.Is6() {
		return "ip6tables"
	}
	return "iptables"
}

// hopText says what a hop is and what decided there.
func hopText(p *adminapi.Path, h model.Hop) string {
	packet := packetText(h.Header)
	what := strings.ReplaceAll(h.Kind, "-", " ")
	switch h.Kind {
	case model.HopGroup:
		if h.Rule.ID == "" {
			return fmt.Sprintf("%s %s of %s, %s", what, direction(h.Egress), h.Subnet, packet)
		}
		return fmt.Sprintf("%s %s %s: rule %s", what, h.ID, direction(h.Egress), ruleText(&h.Rule))
	case model.HopACL:
		verb := "denies"
		if h.Entry.Allow {
			verb = "allows"
		}
		return fmt.Sprintf("%s %s %s of %s: entry %d %s protocol %s, %s",
			what, h.ID, direction(h.Egress), h.Subnet, h.Entry.Number, verb, h.Entry.Protocol, cmp.Or(h.Entry.CIDR, h.Entry.IPv6CIDR))
	case model.HopRouteTable:
		if h.Route.Target == "" {
			return fmt.Sprintf("%s %s of %s: no route to %s", what, h.ID, h.Subnet, h.Header.Destination)
		}
		to := h.Route.PrefixList
		if to == "" {
			to = cmp.Or(h.Route.Destination, h.Route.IPv6Destination).String()
		}
		return fmt.Sprintf("%s %s of %s: %s to %s", what, h.ID, h.Subnet, to, h.Route.Target)
	case model.HopClientVPNRoute, model.HopClientVPNRule:
		return vpnHopText(h)
	case model.HopVPNGateway:
		return fmt.Sprintf("virtual private gateway %s has no VPN connection and drops %s", h.ID, packet)
	case model.HopInterface:
		if i := p.Interfaces[h.ID]; i != nil && i.Instance != "" {
			return fmt.Sprintf("%s %s of %s, %s", what, h.ID, i.Instance, packet)
		}
	}
	return strings.TrimRight(fmt.Sprintf("%s %s, %s", what, h.ID, packet), " ")
}

func groupCommand(prefix string, h model.Hop, group string) string {
	chain := group + "-in"
	if h.Egress {
		chain = group + "-out"
	}
	return "ip netns exec " + plan.NamespaceName(prefix, h.VPC) + " " + iptablesFor(h.Header) + " -S " + chain
}

// hopCommands are what a sysadmin types to see a hop on a host, by the names that the
// network plan gives.
func hopCommands(p *adminapi.Path, h model.Hop, prefix string) []string {
	ns := plan.NamespaceName(prefix, h.VPC)
	switch h.Kind {
	case model.HopInterface:
		i := p.Interfaces[h.ID]
		if i == nil || i.Instance == "" || p.Hosts[h.ID] == "" {
			return nil
		}
		return []string{
			"ip -n " + ns + " -d link show dev " + plan.TapName(prefix, i.ID),
			"ip netns exec " + ns + " bridge fdb get " + i.MAC + " br " + plan.BridgeName(i.Subnet),
		}
	case model.HopGroup:
		return []string{groupCommand(prefix, h, h.ID)}
	case model.HopACL: // the same form of chain; one that allows all has none
		return []string{groupCommand(prefix, h, h.ID)}
	case model.HopRouteTable:
		if h.Header.Destination.Is6() {
			return []string{fmt.Sprintf("ip -n %s -6 route show table %d", ns, plan.RouteTable(h.Subnet))}
		}
		return []string{fmt.Sprintf("ip -n %s route show table %d", ns, plan.RouteTable(h.Subnet))}
	case model.HopInternet, model.HopEgressOnly:
		if h.Header.Destination.Is6() {
			return []string{"ip netns exec " + ns + " ip6tables-save"}
		}
		return []string{"ip netns exec " + ns + " iptables -t nat -S"}
	case model.HopNAT:
		return []string{"ip netns exec " + plan.NATName(prefix, p.NAT[h.ID]) + " iptables -t nat -S POSTROUTING"}
	case model.HopClientVPNRoute, model.HopClientVPNRule:
		return []string{"ip netns exec " + plan.NATName(prefix, p.NAT[h.ID]) + " iptables -S authorized"}
	case model.HopPeering:
		return []string{"ip -n " + ns + " -d link show dev " + plan.PeeringName(h.ID)}
	}
	return nil
}
