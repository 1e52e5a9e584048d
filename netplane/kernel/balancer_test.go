package kernel_test

import (
	"bufio"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/hostagent/network/balancer"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// balancedSite has a network load balancer's node, with the real HAProxy, in a public subnet on host 0. Its targets are in a
// private subnet without routes. A TCP and UDP listener on port 80 and a TLS listener on port 443 lead to the far target, on
// host 1, and port 81 leads to the near target.
type balancedSite struct {
	*site
	t        *testing.T
	runDir   string
	stopNode func()
	edit     func(*agentpb.Balancer) // changes the description for runNode
	measured func(*agentpb.Measurement)
}

// The interfaces and groups of a balancedSite. An interface's number is the last byte of its address.
const (
	theNode, nearClient, farClient, nearTarget, farTarget, neighbour = 5, 10, 11, 20, 21, 22
	ofNode, ofTargets, ofClients                                     = 0, 1, 2
	nodeIP, farTargetIP                                              = "10.7.0.5", "10.7.1.21"
)

func newBalancedSite(t *testing.T) *balancedSite {
	testkit.NeedProgram(t, "haproxy")
	s := &balancedSite{site: newSite(t), t: t, runDir: t.TempDir()}
	s.edit, s.measured = func(*agentpb.Balancer) {}, func(*agentpb.Measurement) {}
	out := []plan.Rule{allowAll()}
	s.vpcs = []plan.VPC{{
		ID: vpcID(7), CIDRs: []netip.Prefix{prefix("10.7.0.0/16")}, InternetGateway: true,
		Subnets: []plan.Subnet{
			{ID: subnetID(0x70), CIDR: prefix("10.7.0.0/24"), VNI: 7000, Routes: []plan.SubnetRoute{plan.ToInternet()}},
			{ID: subnetID(0x71), CIDR: prefix("10.7.1.0/24"), VNI: 7001},
		},
		Groups: []plan.Group{
			{ID: sgID(ofNode), Ingress: out, Egress: out},
			{ID: sgID(ofTargets), Ingress: []plan.Rule{{ID: "sgr-node", Protocol: plan.ProtocolAll, Group: sgID(ofNode)}}, Egress: out},
			{ID: sgID(ofClients), Egress: out},
		},
		Forwarders: []plan.Forwarder{{ID: eniID(theNode), SubnetID: subnetID(0x70), PrivateIP: addr(nodeIP), Groups: []string{sgID(ofNode)}}},
	}}
	node := s.add(0, 0, theNode, 0, ofNode)
	node.Connect, node.Balancer, node.PublicIP = true, true, s.public(1)
	s.add(0, 0, nearClient, 0, ofClients)
	s.add(0, 1, farClient, 0, ofClients)
	s.add(0, 0, nearTarget, 1, ofTargets)
	s.add(0, 1, farTarget, 1, ofTargets)
	s.add(0, 1, neighbour, 1, ofClients)
	return s
}

// add puts an interface into a VPC and on a host.
func (s *balancedSite) add(vpc, host, n, subnet, group int) *plan.Interface {
	v := &s.vpcs[vpc]
	s.at[eniID(n)] = host
	v.Interfaces = append(v.Interfaces, plan.Interface{
		ID: eniID(n), SubnetID: v.Subnets[subnet].ID, MAC: mac(n), PrivateIP: addr(fmt.Sprintf("10.7.%d.%d", subnet, n%100)),
		Groups: []string{sgID(group)}, SourceDestCheck: true,
	})
	return &v.Interfaces[len(v.Interfaces)-1]
}

func (s *balancedSite) guest(n int) *guest { return s.guests[eniID(n)] }

// start creates the guests, and runs the node.
func (s *balancedSite) start() {
	s.apply()
	for _, v := range s.vpcs {
		for _, i := range v.Interfaces {
			if !i.HasServiceNamespace() {
				w := s.hosts[s.at[i.ID]]
				w.onHost(func() { s.guests[i.ID] = w.addGuest(v.ID, i) })
				s.guests[i.ID].useMTU(w.host.MTU)
				s.guests[i.ID].tellPeers()
			}
		}
	}
	s.t.Cleanup(func() {
		s.stopNode()
		require.NoError(s.t, balancer.Sweep(s.runDir, func(string) bool { return false }))
	})
	s.runNode(true)
}

// runNode does the agent's part for the node, until stopNode.
func (s *balancedSite) runNode(farSeesClient bool) {
	b := &agentpb.Balancer{Arn: "arn:aws:elasticloadbalancing:::loadbalancer/net/test/1", PrivateIp: nodeIP, DualStack: s.dual}
	for name, address := range map[string]string{"far": farTargetIP, "near": "10.7.1.20"} {
		b.Groups = append(b.Groups, &agentpb.Balancer_TargetGroup{Arn: name, Protocol: "TCP_UDP", KeepsClient: true,
			Targets: []*agentpb.Balancer_Target{{Id: name, Address: address + ":7", SeesClient: name == "near" || farSeesClient}}})
	}
	to := func(group string) []*agentpb.Balancer_Route {
		return []*agentpb.Balancer_Route{{Forward: []*agentpb.Balancer_Share{{Group: group}}}}
	}
	b.Listeners = []*agentpb.Balancer_Listener{
		{Protocol: "TCP_UDP", Port: 80, Routes: to("far")}, {Protocol: "TCP_UDP", Port: 81, Routes: to("near")},
		{Protocol: "TLS", Port: 443, Routes: to("far"), Certificates: [][]byte{testkit.Certificate(s.t, "web.test")}},
	}
	s.edit(b)
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	s.stopNode = func() { cancel(); done.Wait() }
	k, eni, reports := s.hosts[0].k, eniID(theNode), make(chan string, 100)
	done.Go(func() {
		reports <- fmt.Sprint(balancer.Run(ctx, balancer.Config{
			Dir: balancer.Dir(s.runDir, eni), Log: slog.New(slog.DiscardHandler), Wanted: func() *agentpb.Balancer { return b },
			InNamespace:    func(fn func() error) error { return k.InServiceNamespace(eni, fn) },
			SetKernelRules: func(spread plan.BalancerRules) error { return k.SetBalancerRules(ctx, eni, spread) },
			Report:         func(status *agentpb.NodeStatus) { reports <- status.Failure }, Measured: s.measured,
			KernelCounters: func() (plan.BalancerCounters, error) { return k.BalancerCounters(ctx, eni) },
		}))
	})
	if failure := <-reports; failure != "" {
		s.t.Fatal(failure)
	}
}

// tellPeers answers each line or datagram on port 7 with the address that it came from, followed by the line.
func (g *guest) tellPeers() {
	var l net.Listener
	var u net.PacketConn
	g.in(func() {
		var err error
		l, err = net.Listen("tcp4", ":7")
		require.NoError(g.w.t, err)
		u, err = net.ListenPacket("udp4", ":7")
		require.NoError(g.w.t, err)
	})
	g.w.t.Cleanup(func() { l.Close(); u.Close() })
	host := func(a net.Addr) netip.Addr { return netip.MustParseAddrPort(a.String()).Addr() }
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			context.AfterFunc(g.w.t.Context(), func() { c.Close() })
			go func() {
				lines := bufio.NewReader(c)
				for line, err := lines.ReadString('\n'); err == nil; line, err = lines.ReadString('\n') {
					fmt.Fprint(c, host(c.RemoteAddr()), " ", line)
				}
			}()
		}
	}()
	go func() {
		buf := make([]byte, 1<<16)
		for n, from, err := u.ReadFrom(buf); err == nil; n, from, err = u.ReadFrom(buf) {
			_, _ = u.WriteTo(fmt.Appendf(nil, "%s %s", host(from), buf[:n]), from)
		}
	}()
}

// patient is the timeout for an expected answer, and brief is the wait for an answer that must not come.
const patient, brief = 20 * time.Second, time.Second

// open connects from a guest with the protocol tcp, udp or tls. It returns nil if that fails.
func (s *balancedSite) open(g *guest, protocol, to string, wait time.Duration) (c net.Conn) {
	g.in(func() { c, _ = net.DialTimeout(strings.Replace(protocol, "tls", "tcp", 1), to, wait) })
	if c == nil {
		return nil
	}
	s.t.Cleanup(func() { c.Close() })
	if protocol == "tls" {
		return tls.Client(c, &tls.Config{InsecureSkipVerify: true})
	}
	return c
}

// seenAs returns the address that a connection's target sees, or "" without an answer. The line needs several packets.
func seenAs(c net.Conn, wait time.Duration) string {
	if c == nil {
		return ""
	}
	_ = c.SetDeadline(time.Now().Add(wait))
	sent := fmt.Sprintln(time.Now().UnixNano(), strings.Repeat("x", 3000))
	if _, err := io.WriteString(c, sent); err != nil {
		return ""
	}
	for lines := bufio.NewReaderSize(c, 1<<16); ; {
		line, err := lines.ReadString('\n')
		if address, echo, _ := strings.Cut(line, " "); err != nil || echo == sent {
			return address
		}
	}
}

// expect checks the address that the target of new TCP and UDP connections sees. "" means that they must fail.
func (s *balancedSite) expect(what string, from *guest, to, want string) {
	s.t.Helper()
	for _, protocol := range []string{"tcp", "udp"} {
		s.expectOn(what+", "+protocol, s.open(from, protocol, to, waitFor(want)), want)
	}
}

func (s *balancedSite) expectOn(what string, c net.Conn, want string) {
	s.t.Helper()
	if got := seenAs(c, waitFor(want)); got != want {
		s.t.Errorf("%s: the target sees %q, want %q", what, got, want)
	}
}

func waitFor(want string) time.Duration {
	if want == "" {
		return brief
	}
	return patient
}

func (s *balancedSite) publicPort(port int) string { return fmt.Sprint(s.public(1), ":", port) }

func TestTargetsSeeTheClientsAddress(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	s.start()
	s.expect("from outside to another host", s.outside, s.publicPort(80), outsideIP)
	s.expect("from outside to the node's host", s.outside, s.publicPort(81), outsideIP)
	s.expectOn("TLS from outside", s.open(s.outside, "tls", s.publicPort(443), patient), outsideIP)
	for _, n := range []int{nearClient, farClient, neighbour} {
		g := s.guest(n)
		s.expect(g.name+" to the far target", g, nodeIP+":80", g.iface.PrivateIP.String())
		s.expect(g.name+" to the near target", g, nodeIP+":81", g.iface.PrivateIP.String())
	}
	s.expect("a target that calls itself", s.guest(farTarget), nodeIP+":80", nodeIP)
	s.expect("past the load balancer", s.guest(neighbour), farTargetIP+":7", "")

	s.stopNode()
	s.runNode(false)
	s.expect("a target on an older host", s.outside, s.publicPort(80), nodeIP)
}

func TestDualStackNodeKeepsIPv4Clients(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	s.addIPv6()
	s.start()
	for _, g := range []*guest{s.guest(nearClient), s.guest(neighbour)} {
		for _, port := range []uint16{80, 81} {
			to := netip.AddrPortFrom(six(addr(nodeIP)), port).String()
			s.expectOn(g.name+" to "+to, s.open(g, "tcp", to, patient), nodeIP)
			s.expect(g.name+" over IPv4", g, fmt.Sprint(nodeIP, ":", port), g.iface.PrivateIP.String())
		}
	}
}

func TestRulesApplyToTheClientsAddress(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	s.start()
	v := &s.vpcs[0]
	change := func(fn func()) {
		v.Groups, v.Subnets = slices.Clone(v.Groups), slices.Clone(v.Subnets) // the hosts keep the old ones
		fn()
		s.apply()
	}
	outside, inside := s.open(s.outside, "tcp", s.publicPort(80), patient), s.open(s.guest(neighbour), "tcp", nodeIP+":80", patient)
	s.expectOn("before the change", outside, outsideIP)
	s.expectOn("before the change", inside, "10.7.1.22")
	change(func() { v.Groups[ofClients].Ingress = []plan.Rule{tcp(22, everywhere)} })
	s.expectOn("after an unrelated change", inside, "10.7.1.22")

	onlyOutside := []plan.Rule{{ID: "sgr-outside", Protocol: plan.ProtocolAll, CIDR: prefix(outsideIP + "/32")}}
	change(func() { v.Groups[ofTargets].Ingress = onlyOutside })
	s.expectOn("a connection that the new rule allows", outside, outsideIP)
	s.expectOn("a connection that it does not allow", inside, "")
	s.expect("a client that the rule names", s.outside, s.publicPort(81), outsideIP)
	s.expect("another client", s.guest(nearClient), nodeIP+":81", "")

	change(func() { v.Groups[ofNode].Egress = nil })
	s.expectOn("an open connection without the node's egress rule", outside, "")
	s.expect("without the node's egress rule", s.outside, s.publicPort(80), "")

	all := []plan.ACLEntry{{Allow: true, Protocol: plan.ProtocolAll, CIDR: everywhere}}
	deny := func(a string) []plan.ACLEntry {
		return append([]plan.ACLEntry{{Protocol: plan.ProtocolAll, CIDR: prefix(a + "/32")}}, all...)
	}
	for _, tt := range []struct {
		what, want      string
		ingress, egress []plan.ACLEntry
	}{
		{"an ACL that denies the client", "", deny(outsideIP), all},
		{"an ACL that denies the reply", "", all, deny(outsideIP)},
		{"an ACL that denies the node's own address", outsideIP, deny(nodeIP), deny(nodeIP)},
	} {
		change(func() {
			v.ACLs = []plan.ACL{{ID: "acl-00000071", Ingress: tt.ingress, Egress: tt.egress}}
			v.Groups[ofNode].Egress, v.Subnets[1].ACL = []plan.Rule{allowAll()}, v.ACLs[0].ID
		})
		s.expect(tt.what+", far", s.outside, s.publicPort(80), tt.want)
		s.expect(tt.what+", near", s.outside, s.publicPort(81), tt.want)
	}
}

// A client must not send to the target directly on the connection that the node opened for it.
func TestAClientCannotUseTheNodesConnection(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	s.start()
	target, client := s.guest(farTarget), s.guest(neighbour)
	s.expect("through the node", client, nodeIP+":80", "10.7.1.22")
	flows, err := s.hosts[1].k.ExportFlows(t.Context(), vpcID(7), []netip.Addr{target.iface.PrivateIP})
	require.NoError(t, err)
	received := func() (text string) {
		target.in(func() { text = udpReceived(t) })
		return text
	}
	before, tried := received(), false
	for _, f := range flows {
		if f.Protocol != plan.ProtocolUDP {
			continue
		}
		client.in(func() {
			c, err := net.DialUDP("udp4", net.UDPAddrFromAddrPort(f.From), net.UDPAddrFromAddrPort(f.To))
			require.NoError(t, err)
			defer c.Close()
			tried = seenAs(c, brief) == ""
		})
	}
	if after := received(); !tried || after != before {
		t.Errorf("the target had received %s datagrams, and has now received %s; flows: %v", before, after, flows)
	}
}

// Only a node can mark a connection, and a target's replies lead only to the node.
func TestGuestsGainNothingFromAForwarder(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	v := &s.vpcs[0]
	v.Groups[ofTargets].Egress, v.Groups[ofClients].Ingress = nil, []plan.Rule{allowAll()}
	v.Interfaces[slices.IndexFunc(v.Interfaces, func(i plan.Interface) bool { return i.ID == eniID(neighbour) })].SourceDestCheck = false
	s.start()
	client, far, near := s.guest(neighbour), s.guest(farTarget), s.guest(nearTarget)
	wires := map[*guest]*wire{client: client.listenRaw(), far: far.listenRaw(), near: near.listenRaw()}
	s.expect("through the node", client, nodeIP+":80", "10.7.1.22")
	forge := func(from, to *guest, sourceMAC net.HardwareAddr, source netip.Addr, ports [2]uint16, text string) {
		from.send(frame(to.iface.MAC, sourceMAC, unix.ETH_P_IP, ipv4(unix.IPPROTO_UDP, source, to.iface.PrivateIP, 0, udp(ports[0], ports[1], text))))
	}

	carrier := net.HardwareAddr{0x0e, 0, 10, 7, 0, theNode}
	for _, target := range []*guest{far, near} {
		for _, sourceMAC := range []net.HardwareAddr{carrier, mac(theNode), client.iface.MAC} {
			forge(client, target, sourceMAC, addr(outsideIP), [2]uint16{4000, 7}, "forged")
		}
	}
	flows, err := s.hosts[1].k.ExportFlows(t.Context(), vpcID(7), []netip.Addr{far.iface.PrivateIP})
	require.NoError(t, err)
	at := slices.IndexFunc(flows, func(f conntrack.MigratedFlow) bool { return f.Protocol == plan.ProtocolUDP && f.Mark != 0 })
	if at < 0 {
		t.Fatalf("no flow is marked: %v", flows)
	}
	port := flows[at].From.Port()
	forge(far, client, far.iface.MAC, far.iface.PrivateIP, [2]uint16{8, port}, "forged")
	forge(far, client, far.iface.MAC, far.iface.PrivateIP, [2]uint16{7, port + 1}, "forged")
	forge(far, client, far.iface.MAC, addr(nodeIP), [2]uint16{80, port}, "forged")
	forge(far, client, far.iface.MAC, far.iface.PrivateIP, [2]uint16{7, port}, "a real reply")
	wires[client].await("a real reply")
	s.expect("a later connection", client, nodeIP+":81", "10.7.1.22")

	for g, w := range wires {
		if n := w.with("forged"); n > 0 {
			t.Errorf("%s received %d forged datagrams", g.name, n)
		}
	}
	for _, f := range wires[client].ofType(unix.ETH_P_IP) {
		if source := netip.AddrFrom4([4]byte(f[26:30])); source == far.iface.PrivateIP {
			t.Fatal("the target reached its client without passing the node")
		}
	}
}

// udpReceived returns how many datagrams the calling thread's namespace has delivered.
func udpReceived(t *testing.T) string {
	text, err := os.ReadFile("/proc/thread-self/net/snmp")
	require.NoError(t, err)
	return strings.Fields(string(text[strings.LastIndex(string(text), "\nUdp: "):]))[1]
}

func TestForwardedConnectionsSurviveRestartAndMigration(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	s.start()
	conns := []net.Conn{s.open(s.outside, "tcp", s.publicPort(81), patient), s.open(s.outside, "udp", s.publicPort(81), patient)}
	check := func(when string) {
		t.Helper()
		for _, c := range conns {
			s.expectOn(when+", open "+c.LocalAddr().Network(), c, outsideIP)
		}
		s.expect(when+", new", s.outside, s.publicPort(81), outsideIP)
	}
	check("at first")
	s.stopNode()
	check("without an agent")
	for _, w := range s.hosts {
		w.again()
		w.onHost(w.apply)
	}
	check("before the restarted agent runs the node")
	s.runNode(true)
	check("after a restart")

	g, from, to := s.guest(nearTarget), s.hosts[0], s.hosts[1]
	of := []netip.Addr{g.iface.PrivateIP}
	flows, err := from.k.ExportFlows(t.Context(), g.vpc, of)
	require.NoError(t, err)
	// Deleting the veth pair removes the guest's address, but not its sockets.
	g.in(func() { require.NoError(t, run("ip", "link", "del", "eth0")) })
	s.at[g.iface.ID] = 1
	s.apply()
	require.NoError(t, to.k.ImportFlows(t.Context(), g.vpc, of, flows))
	tap := plan.TapName(to.host.Prefix, g.iface.ID)
	to.onHost(func() {
		require.NoError(t, run("ip", "link", "add", tap, "type", "veth", "peer", "name", "eth0", "address", g.iface.MAC.String(), "netns", g.name))
		require.NoError(t, to.k.MoveTap(t.Context(), tap, g.vpc))
	})
	g.in(func() {
		require.NoError(t, run("ip", "link", "set", "eth0", "up"))
		g.setAddress(g.iface.PrivateIP)
	})
	g.useMTU(to.host.MTU)
	testkit.Wait(t, patient, "the new tap's carrier", func() bool { return seenAs(conns[0], brief) != "" })
	check("after the target's migration")
}
