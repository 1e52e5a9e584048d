package explain

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/netplane/plan"
)

func explainPathCommand() *cobra.Command {
	var protocol, port string
	var live, ipv6 bool
	c := &cobra.Command{
		Use: "path FROM TO", Short: "Trace a network path and show the rule that decides each hop",
		Args: cobra.ExactArgs(2),
		Long: "Show whether FROM can reach TO according to the VPC configuration (the model). FROM and TO are instances (by\n" +
			"ID or Name tag), network interfaces (eni-...) or internet gateways (igw-...). Either can also be an IP address.\n" +
			"TO can also be a DNS name in a hosted zone or of a load balancer, which is resolved as FROM would resolve it.\n" +
			"FROM can also be a Client VPN endpoint (cvpn-endpoint-...), which stands for its clients.\n" +
			"A VPN connection (vpn-...), or an address in one of its routes, stands for the other site.\n" +
			"Each hop is followed by the command that inspects it on the host.\n\n" +
			"With --live, Mica also sends one real packet on behalf of FROM and shows how the kernel handled it. TO may\n" +
			"reply to the packet. The command fails if the model and the kernel disagree.",
		Example: "  mica explain path web db --port 5432\n" +
			"  mica explain path web db --port 5432 --ipv6\n" +
			"  mica explain path web 203.0.113.10 --protocol icmp --live",
	}
	c.RunE = func(cmd *cobra.Command, args []string) error {
		query := url.Values{"from": {args[0]}, "to": {args[1]}, "protocol": {protocol}, "port": {port},
			"ipv6": {strconv.FormatBool(ipv6)}}
		method := cli.Either(live, http.MethodPost, http.MethodGet)
		p, err := cli.Send[adminapi.Path](cmd, method, "/v1/path?"+query.Encode(), nil)
		if err != nil {
			return err
		}

		prefix := "mica" // the default, because only a server knows its setting
		if here, err := cli.FindServer(cmd); err == nil {
			prefix = here.NamePrefix
		}
		printPath(cmd.OutOrStdout(), &p, prefix)
		return printLive(cmd.OutOrStdout(), &p, prefix)
	}
	c.Flags().StringVar(&protocol, "protocol", "tcp", "`protocol` to trace: tcp, udp or icmp")
	c.Flags().BoolVar(&ipv6, "ipv6", false, "trace the IPv6 path (the default if TO is an IPv6 address)")
	c.Flags().BoolVar(&live, "live", false, "also send a real packet and show how the kernel handles it")
	c.Flags().StringVar(&port, "port", "", "destination `port` (default: any port that a rule allows)")
	return c
}

// printPath prints a path with one line for each hop. Below each hop is the command that shows the hop on its host.
func printPath(w io.Writer, p *adminapi.Path, prefix string) {
	to := cmp.Or(p.Query.Destination, p.Query.Header.Destination.String())
	fmt.Fprintf(w, "%s -> %s, %s: %s\n", p.Query.Source, to, p.Query.Header.Protocol, pathVerdict(p))
	if o := p.Result.Obstacles; len(o) == 1 && o[0].Code == "NO_PATH" &&
		(p.Query.IPv6 || p.Query.Header.Destination.Is6()) {
		fmt.Fprintln(w, "\nBlocked: NO_PATH\n  the source or the destination has no IPv6 address")
		return
	}
	printResult(w, p, p.Result, prefix)
	printBalanced(w, p, prefix)
	if p.Encryption != "" {
		fmt.Fprintf(w, "\nThe path crosses a tunnel between hosts. Encryption: %s.\n", p.Encryption)
	}
	for _, s := range p.Mirrors {
		fmt.Fprintf(w, "\nSession %s mirrors the packets of %s that %s accepts to %s.\n",
			s.ID, s.Interface, s.Filter, s.Target)
	}
	cli.Lines(w, "\n%s", p.Notes)
}

func printObstacles(w io.Writer, p *adminapi.Path, obstacles []model.Obstacle, prefix string) {
	for _, o := range obstacles {
		fmt.Fprintf(w, "\n%s: %s\n  %s\n", cli.Either(o.Return, "Reply blocked", "Blocked"), o.Code, obstacleText(p, o))
		for _, g := range o.Groups {
			fmt.Fprintf(w, "     no matching rule in %s\n", g)
			look(w, onHost(p, o.Hop), groupCommand(prefix, o.Hop, g))
		}
		if len(o.Groups) == 0 {
			look(w, onHost(p, o.Hop), hopCommands(p, o.Hop, prefix)...)
		}
	}
}

// obstacleText says where a packet is blocked.
func obstacleText(p *adminapi.Path, o model.Obstacle) string {
	if len(o.Groups) == 0 {
		return hopText(p, o.Hop)
	}
	return fmt.Sprintf("%s %s %s, %s", cli.Either(len(o.Groups) == 1, "security group", "security groups"),
		strings.Join(o.Groups, ", "), direction(o.Hop.Egress), packetText(o.Hop.Header))
}

func printHops(w io.Writer, p *adminapi.Path, hops []model.Hop, prefix string) {
	for n, h := range hops {
		if n > 0 && h.Kind == model.HopInterface && hops[n-1].ID == h.ID { // a router receives, then sends
			fmt.Fprintf(w, "  %2d the instance forwards the packet through %s\n", n+1, h.ID)
			continue
		}
		fmt.Fprintf(w, "  %2d %s\n", n+1, hopText(p, h))
		look(w, onHost(p, h), hopCommands(p, h, prefix)...)
	}
}

func look(w io.Writer, host string, commands ...string) {
	for _, c := range commands {
		fmt.Fprintf(w, "     %s%s\n", host, c)
	}
}

// onHost returns a shell prompt with the host of an interface's hop. Other hops are inspected on the source's host.
func onHost(p *adminapi.Path, h model.Hop) string { return p.Hosts[h.ID] + "# " }

func direction(egress bool) string { return cli.Either(egress, "egress", "ingress") }

// packetText shows the addresses of a packet, with its ports if it has any.
func packetText(h model.Header) string {
	if !h.Source.IsValid() && !h.Destination.IsValid() { // the path failed before it had a packet
		return "no usable address"
	}
	if strings.HasPrefix(h.Protocol, "icmp") {
		return fmt.Sprintf("%s > %s", h.Source, h.Destination)
	}
	return fmt.Sprintf("%s > %s",
		netip.AddrPortFrom(h.Source, uint16(h.FromPort)), netip.AddrPortFrom(h.Destination, uint16(h.ToPort)))
}

// iptablesFor returns the command that shows the filters of a packet's address family.
func iptablesFor(h model.Header) string {
	return cli.Either(h.Destination.Is6(), "ip6tables", "iptables")
}

// hopText describes a hop and the rule or route that applied there.
func hopText(p *adminapi.Path, h model.Hop) string {
	packet := packetText(h.Header)
	what := strings.ReplaceAll(h.Kind, "-", " ")
	switch h.Kind {
	case model.HopGroup:
		if h.Rule.ID == "" {
			return fmt.Sprintf("%s %s of an interface in %s, %s", what, direction(h.Egress), h.Subnet, packet)
		}
		return fmt.Sprintf("%s %s %s: rule %s", what, h.ID, direction(h.Egress), ruleText(&h.Rule))
	case model.HopACL:
		verb := cli.Either(h.Entry.Allow, "allows", "denies")
		return fmt.Sprintf("%s %s %s of %s: entry %d %s protocol %s, %s",
			what, h.ID, direction(h.Egress), h.Subnet, h.Entry.Number, verb, h.Entry.Protocol,
			cmp.Or(h.Entry.CIDR, h.Entry.IPv6CIDR))
	case model.HopRouteTable:
		if h.Route.Target == "" {
			return fmt.Sprintf("%s %s of %s: no route to %s", what, h.ID, h.Subnet, h.Header.Destination)
		}
		to := cmp.Or(h.Route.PrefixList, cmp.Or(h.Route.Destination, h.Route.IPv6Destination).String())
		return fmt.Sprintf("%s %s of %s: %s to %s", what, h.ID, h.Subnet, to, h.Route.Target)
	case model.HopClientVPNRoute, model.HopClientVPNRule:
		return vpnHopText(h)
	case model.HopVPNGateway:
		return gatewayHopText(h)
	case model.HopVPN:
		return connectionHopText(h)
	case model.HopTransitTable:
		return transitTableText(h)
	case model.HopTransitAttachment:
		return attachmentText(h)
	case model.HopInterface:
		if h.ID == "" {
			return fmt.Sprintf("no network interface in %s has the address %s", h.VPC, h.Header.Destination)
		}
		if i := p.Interfaces[h.ID]; i != nil && i.Instance != "" {
			return fmt.Sprintf("%s %s of %s, %s", what, h.ID, i.Instance, packet)
		}
	}
	return strings.TrimSpace(fmt.Sprintf("%s %s, %s", what, h.ID, packet))
}

func groupCommand(prefix string, h model.Hop, group string) string {
	chain := group + cli.Either(h.Egress, "-out", "-in")
	return "ip netns exec " + plan.NamespaceName(prefix, h.VPC) + " " + iptablesFor(h.Header) + " -S " + chain
}

// hopCommands returns the shell commands that show a hop on a host. They use the names from the network plan.
func hopCommands(p *adminapi.Path, h model.Hop, prefix string) []string {
	ns, ipv6 := plan.NamespaceName(prefix, h.VPC), h.Header.Destination.Is6()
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
	case model.HopGroup, model.HopACL: // an ACL has the same form of chain, or none if it allows everything
		return []string{groupCommand(prefix, h, h.ID)}
	case model.HopRouteTable:
		return []string{fmt.Sprintf("ip -n %s%s route show table %d",
			ns, cli.Either(ipv6, " -6", ""), plan.RouteTable(h.Subnet))}
	case model.HopInternet, model.HopEgressOnly:
		return []string{"ip netns exec " + ns + cli.Either(ipv6, " ip6tables-save", " iptables -t nat -S")}
	case model.HopNAT:
		return []string{"ip netns exec " + plan.ServiceNamespaceName(prefix, p.NAT[h.ID]) + " iptables -t nat -S POSTROUTING"}
	case model.HopClientVPNRoute, model.HopClientVPNRule:
		return []string{"ip netns exec " + plan.ServiceNamespaceName(prefix, p.NAT[h.ID]) + " iptables -S authorized"}
	case model.HopVPNGateway, model.HopVPN, model.HopTransitTable:
		return boxCommands(p, h, prefix)
	case model.HopPeering:
		return []string{"ip -n " + ns + " -d link show dev " + plan.PeeringName(h.ID)}
	}
	return nil
}

// vpnHopText says which route or authorization rule of a Client VPN endpoint decides.
func vpnHopText(h model.Hop) string {
	what := cli.Either(h.Kind == model.HopClientVPNRoute, "route through "+h.Subnet+" to", "authorization rule for")
	if !h.Route.Destination.IsValid() {
		return fmt.Sprintf("Client VPN endpoint %s: no %s %s", h.ID, what, h.Header.Destination)
	}
	return fmt.Sprintf("Client VPN endpoint %s: %s %s", h.ID, what, h.Route.Destination)
}

// printBalanced prints the rest of a path that ends at a network load balancer or at a PrivateLink endpoint.
func printBalanced(w io.Writer, p *adminapi.Path, prefix string) {
	b := p.Balanced
	if b == nil {
		return
	}
	fmt.Fprintln(w)
	if b.Endpoint != "" {
		fmt.Fprintf(w, "PrivateLink endpoint %s of the service %s\n", b.Endpoint, b.Service)
	}
	fmt.Fprintf(w, "Load balancer %s\n", b.Balancer)
	printResult(w, p, b.Admission, prefix)
	if b.Blocked != "" {
		fmt.Fprintf(w, "\nBlocked: %s\n", b.Blocked)
	}
	for _, t := range b.Targets {
		sees := cli.Either(t.Why == "", "the client's address", "the node's address, because "+t.Why)
		fmt.Fprintf(w, "\nTarget %s (%s): %s\n  It sees %s, %s.\n",
			t.Target, t.Health, verdictOf(t.Result.Found), t.Source, sees)
		printResult(w, p, t.Result, prefix)
	}
}

// pathVerdict says whether a path leads to its destination and, behind a load balancer, to at least one target.
func pathVerdict(p *adminapi.Path) string {
	if p.Balanced == nil {
		return verdictOf(p.Result.Found)
	}
	for _, t := range p.Balanced.Targets {
		if t.Result.Found {
			return verdictOf(true)
		}
	}
	return "no target is reachable"
}

func verdictOf(found bool) string { return cli.Either(found, "reachable", "not reachable") }

// printResult prints the hops and obstacles of one part of a path.
func printResult(w io.Writer, p *adminapi.Path, r model.Reachability, prefix string) {
	printHops(w, p, r.Forward, prefix)
	if len(r.Return) > 0 {
		fmt.Fprintln(w, "\nReturn path (security groups allow replies)")
		printHops(w, p, r.Return, prefix)
	}
	printObstacles(w, p, r.Obstacles, prefix)
}

// errDisagree is returned by `mica explain path --live` when the kernel's behavior differs from the model.
var errDisagree = errors.New("the model and the kernel disagree")

// printLive prints what the kernel did with a path's packet, and returns an error if that differs from the model.
func printLive(w io.Writer, p *adminapi.Path, prefix string) error {
	l := p.Live
	if l == nil {
		return nil
	}
	h := l.Header
	packet := h.Protocol + " " + packetText(h)
	fmt.Fprintf(w, "\nLive, on %s: %s\n", l.Host, cli.Either(l.Unsent == "", "sent "+packet, "no packet was sent"))
	if l.Reached != "" && len(l.Passed) > 0 {
		fmt.Fprintf(w, "  went to %s\n", l.Reached)
	}
	printCounters(w, l.Host, l.Counters, prefix, h)
	printFar(w, l, prefix)
	fmt.Fprintf(w, "\n%s: %s\n", l.Verdict, l.Why)

	predicted := verdictOf(p.Result.Found)
	switch {
	case l.Disagrees:
		fmt.Fprintf(w, "\nMODEL AND KERNEL DISAGREE: the model says %s, the kernel's verdict is %s\n",
			predicted, l.Verdict)
		return fmt.Errorf("%w: the model says %s, the packet was %s", errDisagree, predicted, l.Verdict)
	case l.Router != "":
		fmt.Fprintf(w, "\nThe model says %s for an unchanged packet; the instance at %s may have translated it\n",
			predicted, l.Router)
	case l.Verdict == adminapi.VerdictUnknown:
		fmt.Fprintf(w, "\nThe model says %s; the probe is inconclusive but does not contradict it\n", predicted)
	default:
		fmt.Fprintln(w, "\nModel and kernel agree")
	}
	return nil
}

// printCounters prints the rules that counted packets on a host, and the commands that show those rules.
func printCounters(w io.Writer, host string, counters []adminapi.Counter, prefix string, h model.Header) {
	if len(counters) > 0 {
		fmt.Fprintln(w, "  counters that increased during the probe (other traffic also counts):")
	}
	var looked []string
	for _, c := range counters {
		fmt.Fprintf(w, "     %-6s %s\n", c.Table, c.Rule)
		command := fmt.Sprintf("ip netns exec %s %s -t %s -vnxL",
			plan.NamespaceName(prefix, c.VPC), iptablesFor(h), c.Table)
		if !slices.Contains(looked, command) {
			looked = append(looked, command)
		}
	}
	look(w, host+"# ", looked...)
}

// printFar prints what the host of the packet's first stop observed. See adminapi.Far.
func printFar(w io.Writer, l *adminapi.Live, prefix string) {
	f := l.Far
	switch {
	case f == nil:
		return
	case f.Unasked != "":
		fmt.Fprintf(w, "\nOn %s, at %s: not observed: %s\n", f.Host, f.Interface, f.Unasked)
		return
	case len(f.Seen) == 0:
		fmt.Fprintf(w, "\nOn %s, at %s: the packet did not arrive\n", f.Host, f.Interface)
	default:
		fmt.Fprintf(w, "\nOn %s, at %s:\n", f.Host, f.Interface)
	}
	for _, s := range f.Seen {
		fmt.Fprintf(w, "  %-6s %-15s %s > %s\n", cli.Either(s.Out, "out on", "in on"), s.Link, s.Source, s.Destination)
	}
	if f.Host != l.Host { // else they were printed above
		printCounters(w, f.Host, f.Counters, prefix, l.Header)
	}
}
