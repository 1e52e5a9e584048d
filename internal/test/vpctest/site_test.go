package vpctest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// None of these addresses can leave the test's namespaces.
var (
	outsideAddress = netip.MustParseAddr("198.51.100.1")
	outsideRouter  = netip.MustParseAddr("192.168.7.254")
	publicPool     = netip.MustParsePrefix("100.127.0.0/24")
)

// site is the kernel's half of a seed. The hosts are namespaces on a bridge in the namespace of the outside, which is
// also their router.
type site struct {
	*cloud
	prefix   string
	machines []*machine
	// servers has the services of each guest, and those of the outside under nil.
	servers map[*guest]*server
	// editInput, if it is set, changes the input of a host's plan.
	editInput func(host int, input *plan.Host)
}

type machine struct {
	prefix    string
	namespace string
	kernel    *kernel.Kernel
	runDir    string
	boxes     map[string]*sitevpn.Box // by gateway ID
	desired   plan.Desired            // the last plan
}

var sites atomic.Int32

func newSite(c *cloud) *site {
	prefix := fmt.Sprintf("mt-v%x-%x", os.Getpid()&0xffff, sites.Add(1))
	s := &site{cloud: c, prefix: prefix, servers: map[*guest]*server{}}

	outside := s.namespaceOf(nil)
	s.createNamespace(outside)
	s.ip(outside,
		"link add wire address 02:00:00:00:07:fe type bridge",
		fmt.Sprintf("address add %s/24 dev wire", outsideRouter),
		fmt.Sprintf("address add %s/32 dev lo", outsideAddress),
		"link set wire up",
		"route add default dev wire") // for public addresses that no host has
	s.servers[nil] = s.serve(outside, "outside", outsideAddress)

	for n := range c.hosts {
		s.addMachine(n)
	}
	s.apply()

	for _, g := range c.guests {
		s.boot(g)
	}
	return s
}

// namespaceOf returns the namespace of a guest, or that of the outside for nil.
func (s *site) namespaceOf(g *guest) string {
	if g == nil {
		return s.prefix + "-outside"
	}
	return s.prefix + "-" + g.name
}

// routerSettings make a namespace forward packets, also back to where they came from, without redirects.
var routerSettings = [][2]string{
	{"ipv4/ip_forward", "1"},
	{"ipv4/conf/all/rp_filter", "0"},
	{"ipv4/conf/default/rp_filter", "0"},
	{"ipv4/conf/all/send_redirects", "0"},
	{"ipv4/conf/default/send_redirects", "0"},
	{"ipv6/conf/all/disable_ipv6", "0"},
	{"ipv6/conf/default/disable_ipv6", "0"},
	{"ipv6/conf/default/accept_dad", "0"},
	{"ipv6/conf/default/accept_ra", "0"},
	{"ipv6/conf/all/forwarding", "1"},
	{"ipv4/ip_early_demux", "0"}, // otherwise Linux forwards nothing for which it still has a socket
	{"ipv4/ping_group_range", "0 0"},
}

// createNamespace gives every namespace the settings of a router. A guest whose check is on thus tries to forward too.
func (s *site) createNamespace(name string) {
	require.NoError(s.t, netns.Create(name))
	s.t.Cleanup(func() {
		if netns.Exists(name) {
			require.NoError(s.t, netns.Delete(name))
		}
	})

	require.NoError(s.t, netns.In(name, func() error {
		for _, setting := range routerSettings {
			if err := os.WriteFile("/proc/sys/net/"+setting[0], []byte(setting[1]), 0); err != nil {
				return err
			}
		}
		return netns.LoopbackUp()
	}))
}

// run runs a program in a namespace.
func (s *site) run(namespace, input string, argv ...string) {
	s.t.Helper()
	require.NoError(s.t, netns.In(namespace, func() error {
		command := exec.Command(argv[0], argv[1:]...)
		command.Stdin = strings.NewReader(input)
		if out, err := command.CombinedOutput(); err != nil {
			return fmt.Errorf("%s in %s: %w: %s\n%s", argv[0], namespace, err, out, input)
		}
		return nil
	}))
}

func (s *site) ip(namespace string, commands ...string) {
	s.t.Helper()
	s.run(namespace, strings.Join(commands, "\n")+"\n", "ip", "-batch", "-")
}

func (s *site) addMachine(n int) {
	m := &machine{prefix: fmt.Sprintf("%s%c", s.prefix, 'x'+n)}
	m.namespace, m.runDir = m.prefix+"-host", s.t.TempDir()
	s.createNamespace(m.namespace)

	s.ip(s.namespaceOf(nil),
		fmt.Sprintf("link add port%d type veth peer name eth0 netns %s", n, m.namespace),
		fmt.Sprintf("link set port%d master wire up", n))
	s.ip(m.namespace,
		fmt.Sprintf("address add %s/24 dev eth0", underlayOf(n)),
		"link set eth0 up",
		fmt.Sprintf("route add default via %s", outsideRouter))

	var err error
	m.kernel, err = kernel.New(kernel.Config{Prefix: m.prefix, StateDir: s.t.TempDir()})
	require.NoError(s.t, err)
	s.t.Cleanup(func() {
		require.NoError(s.t, sitevpn.Sweep(m.runDir, func(string) bool { return false }))
		require.NoError(s.t, netns.In(m.namespace, func() error { return m.kernel.Cleanup(context.Background()) }))
	})

	s.machines = append(s.machines, m)
}

// apply makes every host follow its assignments, and routes each public address to its host.
func (s *site) apply() {
	s.t.Helper()
	routes := []string{"route flush root " + publicPool.String()}

	for n, m := range s.machines {
		input, errs := hostnet.Input(dispatch.FlatAssignments(s.rows(), hostID(n)), m.prefix, publicPool)
		require.NoError(s.t, errors.Join(errs...))
		input.Underlay, input.MTU = underlayOf(n), 1450
		input.Uplinks, input.PoolRouted = []string{"eth0"}, true
		hostnet.MarkUpTunnels(&input, sitevpn.UpTunnels(m.runDir))
		if s.editInput != nil {
			s.editInput(n, &input)
		}

		desired, err := plan.Build(input)
		require.NoError(s.t, err)
		if len(desired.Warnings) > 0 {
			s.t.Fatalf("the plan of host %d warns: %q", n, desired.Warnings)
		}
		require.NoError(s.t, netns.In(m.namespace, func() error {
			return errors.Join(m.kernel.Update(s.t.Context(), desired), m.kernel.EndRevoked())
		}))

		m.desired = desired
		for _, r := range desired.Host.Routes {
			routes = append(routes, fmt.Sprintf("route add %s via %s", r.To, underlayOf(n)))
		}
	}

	s.ip(s.namespaceOf(nil), routes...)
}

// boot creates a guest's namespace, with its services.
func (s *site) boot(g *guest) {
	namespace, eni := s.namespaceOf(g), s.interfaceOf(g)
	s.createNamespace(namespace)

	// The addresses are on lo as well, so that the guest's sockets keep them while a migration replaces eth0.
	addresses := append(eni.PrivateIPs(), eni.IPv6Addrs()...)
	if g.pod.IsValid() {
		addresses = append(addresses, g.pod)
	}
	var commands []string
	for _, a := range addresses {
		commands = append(commands, fmt.Sprintf("address add %s dev lo", a))
	}
	s.ip(namespace, commands...)

	if g.translates {
		s.run(namespace, "", "iptables", "-t", "nat", "-A", "POSTROUTING", "-d", outsideAddress.String(), "-j", "SNAT", "--to-source", eni.PrivateIP.String())
	}

	served := []netip.Addr{eni.PrivateIP, eni.IPv6Addrs()[0], g.subnet.floating()}
	if g.pod.IsValid() {
		served = append(served, g.pod)
	}
	s.servers[g] = s.serve(namespace, g.name, served...)

	s.plug(g)
}

// plug connects a guest to its host with a veth pair, which stands for the tap.
func (s *site) plug(g *guest) {
	m, eni := s.machines[g.host], s.interfaceOf(g)
	tap := plan.TapName(m.prefix, g.eni)

	commands := []string{
		fmt.Sprintf("link add eth0 address %s type veth peer name %s netns %s", eni.MAC, tap, m.namespace),
		"link set eth0 up",
		fmt.Sprintf("address add %s/24 dev eth0", eni.PrivateIP),
		fmt.Sprintf("route add default via %s", g.subnet.address(1)),
		fmt.Sprintf("route add ::/0 via %s dev eth0", plan.RouterLinkLocal),
		fmt.Sprintf("neighbour add %s lladdr %s dev eth0", plan.RouterLinkLocal, plan.RouterMAC(g.subnet.vpc)),
	}
	for _, other := range s.podsBeside(g) {
		commands = append(commands, fmt.Sprintf("route add %s via %s", other.pod, s.interfaceOf(other).PrivateIP))
	}
	s.ip(s.namespaceOf(g), commands...)

	require.NoError(s.t, netns.In(m.namespace, func() error { return m.kernel.MoveTap(s.t.Context(), tap, g.subnet.vpc) }))
}

// podsBeside returns the other guests of a guest's subnet that have a pod.
func (c *cloud) podsBeside(g *guest) []*guest {
	return c.guestsWhere(func(other *guest) bool { return other != g && other.subnet == g.subnet && other.pod.IsValid() })
}

// migrate moves a guest with its connections, in the order in which agents do it.
func (s *site) migrate(g *guest, host int) {
	if g.host == host {
		return
	}

	eni := s.interfaceOf(g)
	addresses := append(append(eni.PrivateIPs(), eni.PublicIPs()...), eni.IPv6Addrs()...)
	flows, err := s.machines[g.host].kernel.ExportFlows(s.t.Context(), g.subnet.vpc, addresses)
	require.NoError(s.t, err)

	s.ip(s.namespaceOf(g), "link delete eth0")
	s.place(g, host)
	s.apply()

	require.NoError(s.t, s.machines[host].kernel.ImportFlows(s.t.Context(), g.subnet.vpc, addresses, flows))
	s.plug(g)
}

// restart stops a guest by force, and starts it on a host with the same addresses.
func (s *site) restart(g *guest, host int) {
	s.ip(s.namespaceOf(g), "link delete eth0")
	s.servers[g].close()
	require.NoError(s.t, netns.Delete(s.namespaceOf(g)))
	s.place(g, -1)
	s.apply()

	s.place(g, host)
	s.apply()
	s.boot(g)
}

// moveFloating assigns the floating address of a guest's subnet to that guest.
func (s *site) moveFloating(from, to *guest) {
	address := to.subnet.floating()
	s.do(`AssignPrivateIpAddresses {"NetworkInterfaceId":%q,"PrivateIpAddress":[%q],"AllowReassignment":true}`, to.eni, address)
	s.apply()

	s.ip(s.namespaceOf(from), fmt.Sprintf("address delete %s/32 dev lo", address))
	s.ip(s.namespaceOf(to), fmt.Sprintf("address add %s dev lo", address))

	// A guest asks for the new MAC when its ARP entry expires, which the test does not wait for.
	for _, g := range s.guestsWhere(func(g *guest) bool { return g.subnet == to.subnet }) {
		s.ip(s.namespaceOf(g), fmt.Sprintf("neighbour flush to %s", address))
	}
}

// replaceRoutes leads all routes that lead to one guest to another.
func (s *site) replaceRoutes(from, to *guest) {
	for _, subnet := range s.subnets {
		for _, r := range store.RouteTables.Get(s.rows(), subnet.table).Routes {
			if r.Target == from.eni {
				destination := destinationMember(cmp.Or(r.Destination, r.IPv6Destination))
				s.do(`ReplaceRoute {"RouteTableId":%q,%s,%s}`, subnet.table, destination, via(to))
			}
		}
	}
	s.apply()
}
