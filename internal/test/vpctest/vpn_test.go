package vpctest

import (
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// tunnelPatience is how long a tunnel may take to change its state.
const tunnelPatience = time.Minute

// vpnRun is a VPC with a virtual private gateway, a peered VPC, and an office.
type vpnRun struct {
	*run
	// near is on the gateway's first host, and far on the other. peered is in the peered VPC.
	near, far, peered, office *guest
	gateway, connection       string
	privateKey                []byte // the office's, for WireGuard
}

func newVPNRun(t *testing.T, programs ...string) *vpnRun {
	testkit.NeedProgram(t, append(programs, "setpriv")...)
	t.Parallel()

	c := emptyCloud(t)
	own, peer := c.addVPC(1, 2), c.addVPC(2, 1)[0]
	peering := fmt.Sprintf(`"VpcPeeringConnectionId":%q`, c.connect(own[0], peer))
	c.route(own[0], peer.block, peering)
	c.route(peer, own[0].block, peering)
	c.route(peer, officeNetwork, peering)

	// Everybody may ask for a name, so a datagram shows what the network itself lets through.
	rules := []rule{{service: dns, block: everywhere}, {service: web, block: netip.PrefixFrom(trustedDesk, 24).Masked()}}
	v := &vpnRun{privateKey: vpnconfig.NewPrivateKey()}
	v.near = c.addGuest("near", own[0], 0, rules...)
	v.far = c.addGuest("far", own[1], 1, rules...)
	v.peered = c.addGuest("peered", peer, 1, rules...)

	v.gateway = c.do(`CreateVpnGateway {"Type":"ipsec.1"}`).Get("VpnGateway.VpnGatewayId")
	c.do(`AttachVpnGateway {"VpnGatewayId":%q,"VpcId":%q}`, v.gateway, own[0].vpc)
	for _, s := range own {
		c.do(`EnableVgwRoutePropagation {"GatewayId":%q,"RouteTableId":%q}`, v.gateway, s.table)
	}

	v.run = &run{site: newSite(c)}
	v.office = v.addOffice()
	t.Cleanup(v.logEngines)
	return v
}

// logEngines shows the logs of the connection's engines if the test has failed.
func (v *vpnRun) logEngines() {
	if !v.t.Failed() || v.row() == nil {
		return
	}
	for index := range v.row().Tunnels {
		v.t.Logf("tunnel %d:\n%s", index+1, v.engineFile(routerbox.TunnelID(v.connection, index), "charon.log"))
	}
	v.t.Logf("BIRD:\n%s", v.engineFile("bgp", child.LogFile))
}

// connect creates a connection to a peer's address, which may be invalid. members are further members of the request.
func (v *vpnRun) connect(peer netip.Addr, members string) string {
	address := ""
	if peer.IsValid() {
		address = fmt.Sprintf(`,"IpAddress":%q`, peer)
	}

	customer := v.do(`CreateCustomerGateway {"Type":"ipsec.1"%s}`, address).Get("CustomerGateway.CustomerGatewayId")
	gateway := fmt.Sprintf(`"VpnGatewayId":%q`, v.gateway)
	if v.transit != nil {
		gateway = v.viaTransit()
	}

	created := v.do(`CreateVpnConnection {"Type":"ipsec.1",%s,"CustomerGatewayId":%q,%s}`, gateway, customer, members)
	return created.Get("VpnConnection.VpnConnectionId")
}

// wireGuardTags returns the member of a request that selects WireGuard with the office's key.
func (v *vpnRun) wireGuardTags() string {
	public, err := vpnconfig.PublicKey(v.privateKey)
	require.NoError(v.t, err)
	return fmt.Sprintf(`"TagSpecification":[{"ResourceType":"vpn-connection",`+
		`"Tag":[{"Key":"mica:tunnel","Value":"wireguard"},{"Key":"mica:peer-key","Value":%q}]}]`, public)
}

const staticRoutes = `"Options":{"StaticRoutesOnly":true}`

func (v *vpnRun) addRoute(to netip.Prefix) {
	v.do(`CreateVpnConnectionRoute {"VpnConnectionId":%q,"DestinationCidrBlock":%q}`, v.connection, to)
}

// sample returns the configuration that Mica prints for the office.
func (v *vpnRun) sample(device, members string) string {
	answer := v.do(`GetVpnConnectionDeviceSampleConfiguration {"VpnConnectionId":%q,"VpnConnectionDeviceTypeId":%q%s}`, v.connection, device, members)
	text := answer.Get("VpnConnectionDeviceSampleConfiguration")
	return strings.Replace(text, vpnconfig.PrivateKeyPlaceholder, vpnconfig.FormatKey(v.privateKey), 1)
}

func (v *vpnRun) row() *model.VPNConnection { return store.VPNConnections.Get(v.rows(), v.connection) }

// awaitTunnel waits until a tunnel is up, or is down with a message that contains a text.
func (v *vpnRun) awaitTunnel(index int, text string) {
	v.t.Helper()
	var last string
	defer func() {
		if v.t.Failed() {
			v.t.Logf("the last message: %s", last)
		}
	}()

	testkit.Wait(v.t, tunnelPatience, fmt.Sprintf("tunnel %d to be up, or to say %q", index+1, text), func() bool {
		v.pollBoxes()
		up, why := routerbox.TunnelState(v.rows(), v.row(), index)
		last = why
		return up == (text == "") && strings.Contains(why, text)
	})
}

// gatewayHost returns the machine that runs the gateway.
func (v *vpnRun) gatewayHost() *machine {
	for n, m := range v.machines {
		if store.RouterBoxes.Get(v.rows(), v.gateway).Host == hostID(n) {
			return m
		}
	}
	v.t.Fatal("the gateway has no host")
	return nil
}

// engineFile returns a file in the directory of a tunnel or of BIRD, or "".
func (v *vpnRun) engineFile(dir, name string) string {
	return child.Daemon{Dir: filepath.Join(sitevpn.Dir(v.gatewayHost().runDir, v.gateway), dir)}.Read(name)
}

func (v *vpnRun) fromOffice(src netip.Addr, to *guest, s service) cell {
	return cell{from: v.office, to: to, src: src, dst: v.interfaceOf(to).PrivateIP, service: s}
}

func (v *vpnRun) toOffice(from *guest, dst netip.Addr, s service) cell {
	return cell{from: from, to: v.office, src: v.interfaceOf(from).PrivateIP, dst: dst, service: s}
}

// verify is like check, and also requires that `mica explain path` agrees.
func (v *vpnRun) verify(when string, want outcomes) {
	v.t.Helper()
	v.pollBoxes()

	for x, outcome := range want {
		header := model.Header{Source: x.src, Destination: x.dst, Protocol: x.service.protocol, ToPort: x.service.port}
		q := reach.Query{Source: x.from.eni, Destination: x.to.eni, Header: header, CheckState: true}
		if x.from == v.office {
			q.Source = v.connection
		}

		if path := reach.Walk(v.rows(), q); path.Found != (outcome != silence) {
			v.t.Errorf("%s: %s: the analysis says %q, but the outcome should be %s", when, x, reach.Code(path), outcome)
		}
	}
	v.check(when, want)
}

// basics are the cells that hold for every working connection to the office's network.
func (v *vpnRun) basics() outcomes {
	want := outcomes{
		// Peering is not transitive.
		v.toOffice(v.peered, trustedDesk, dns):   silence,
		v.fromOffice(trustedDesk, v.peered, dns): silence,
	}
	for _, g := range []*guest{v.near, v.far} {
		// The groups see the desks' own addresses.
		want[v.fromOffice(trustedDesk, g, web)] = g.name
		want[v.fromOffice(otherDesk, g, dns)] = g.name
		want[v.fromOffice(otherDesk, g, web)] = silence
		want[v.fromOffice(trustedDesk, g, ssh)] = silence

		want[v.toOffice(g, otherDesk, web)] = v.office.name
		want[v.toOffice(g, otherDesk, closed)] = reset
		want[v.toOffice(g, stranger, dns)] = silence
	}
	return want
}

// checkSegmentSize requires that a connection from the office sends segments that fit the tunnel, whatever its own MTU.
func (v *vpnRun) checkSegmentSize(tunnelMTU int) {
	x := v.fromOffice(trustedDesk, v.near, web)
	all := v.ask([]cell{x}, func(cell) string { return v.near.name })
	defer hangUp(all)

	size, err := unix.GetsockoptInt(all[0].fd, unix.IPPROTO_TCP, unix.TCP_MAXSEG)
	if err != nil || size > tunnelMTU-40 || size < 1200 {
		v.t.Errorf("the segment size is %d for a tunnel with the MTU %d: %v", size, tunnelMTU, err)
	}
}

// checkEngine requires that the kernel encrypts if it can, and that a restarted agent keeps the engine.
func (v *vpnRun) checkEngine(index int, inKernel bool, kernelType string) {
	m, id := v.gatewayHost(), routerbox.TunnelID(v.connection, index)
	show := func() string {
		file := filepath.Join(v.t.TempDir(), "link")
		v.site.run(plan.BoxNamespaceName(m.prefix, v.gateway), "", "sh", "-c", `ip -d link show "$1" > "$2"`, "sh", plan.TunnelDeviceName(id), file)
		text, err := os.ReadFile(file)
		require.NoError(v.t, err)
		return string(text) + v.engineFile(id, child.PIDFile)
	}

	before := show()
	if strings.Contains(before, kernelType) != inKernel {
		v.t.Errorf("the kernel has %s: %t, but the device is:\n%s", kernelType, inKernel, before)
	}
	v.t.Logf("the kernel encrypts: %t", inKernel)

	m.boxes = nil
	v.pollBoxes()
	if after := show(); after != before {
		v.t.Errorf("a new agent has replaced the engine:\n%s\n%s", before, after)
	}

	// The agent applies its plan again and again, which must not fight with the engine.
	steps := m.kernel.Counts().Steps
	require.NoError(v.t, netns.In(m.namespace, func() error { return m.kernel.Apply(v.t.Context(), m.desired) }))
	if m.kernel.Counts().Steps != steps {
		v.t.Errorf("the same plan has changed the kernel: %q", m.kernel.LastSteps())
	}
}

// checkUnprivileged requires that a program does not run as root, and has at most the given capabilities.
func (v *vpnRun) checkUnprivileged(dir string, capabilities uint64) {
	status, err := os.ReadFile("/proc/" + v.engineFile(dir, child.PIDFile) + "/status")
	require.NoError(v.t, err)

	var permitted uint64
	_, rest, _ := strings.Cut(string(status), "CapPrm:")
	_, err = fmt.Sscanf(strings.TrimSpace(rest), "%x", &permitted)
	if err != nil || permitted&^capabilities != 0 || !regexp.MustCompile(`Uid:(\t[1-9]\d*){4}\n`).Match(status) {
		v.t.Errorf("the program in %s has too many privileges:\n%s", dir, status)
	}
}

// loseGatewayHost marks the gateway's host as down, and lets the gateway move. That host's guests keep running.
func (v *vpnRun) loseGatewayHost() {
	v.api.Update(func(tx *store.Tx) error {
		host := *store.Hosts.Get(tx, store.RouterBoxes.Get(tx, v.gateway).Host)
		host.Up = false
		if err := store.Hosts.Put(tx, &host); err != nil {
			return err
		}
		return routerbox.Sync(tx, v.gateway)
	})
}

// checkRemoval deletes the connection, and requires that nothing of it stays on the hosts.
func (v *vpnRun) checkRemoval() {
	m := v.gatewayHost()
	v.do(`DeleteVpnConnection {"VpnConnectionId":%q}`, v.connection)
	v.pollBoxes()

	names, err := netns.Names()
	require.NoError(v.t, err)
	for _, name := range names {
		if strings.Contains(name, v.gateway) || strings.Contains(name, v.connection) {
			v.t.Errorf("the namespace %s is left", name)
		}
	}
	if left, _ := os.ReadDir(sitevpn.Dir(m.runDir, "")); len(left) > 0 {
		v.t.Errorf("files are left: %v", left)
	}
}

//testrun:takes 30s
//testrun:covers hostagent/network/sitevpn controlplane/compute/routerbox internal/aws/vpnconfig netplane/kernel/batching.go
func TestVPNToPlainWireGuard(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	v := newVPNRun(t, "wg-quick")
	v.connection = v.connect(officeAddress, staticRoutes+","+v.wireGuardTags())
	v.addRoute(officeNetwork)
	v.awaitTunnel(0, "No handshake")

	// The office's device has the largest MTU, and lets it send everything, so only Mica limits what passes.
	device := v.startWireGuard(v.office, strings.Replace(v.sample(vpnconfig.DeviceWireGuard, ""), "10.1.0.0/16", "10.0.0.0/8", 1))
	v.ip(v.namespaceOf(v.office), "link set "+device+" mtu 1500")
	v.awaitTunnel(0, "")

	v.verify("at first", v.basics())
	v.checkSegmentSize(1420)
	v.checkBatching()
	v.checkEngine(0, kernel.HasWireGuard(), "wireguard")
	v.checkSources()
	v.checkACL()

	v.loseGatewayHost()
	v.awaitTunnel(0, "")
	v.verify("on the other host", v.basics())
	v.checkRemoval()
}

// checkSources requires that only the connection's routes are admitted as sources, and never the cloud's own addresses.
func (v *vpnRun) checkSources() {
	asGuest := v.fromOffice(v.interfaceOf(v.far).PrivateIP, v.near, dns)
	asPeer := v.fromOffice(v.interfaceOf(v.peered).PrivateIP, v.near, dns)
	asStranger := v.fromOffice(stranger, v.near, dns)
	v.verify("with one route", outcomes{asGuest: silence, asPeer: silence, asStranger: silence})

	v.addRoute(everywhere)
	v.verify("with a default route", outcomes{asGuest: silence, asPeer: silence, asStranger: v.near.name})

	const limit = `ModifyVpnConnectionOptions {"VpnConnectionId":%q,"LocalIpv4NetworkCidr":%q,"RemoteIpv4NetworkCidr":%q}`
	v.do(limit, v.connection, officeNetwork, v.near.subnet.block)
	v.verify("with a local and a remote network", outcomes{
		asStranger:                             silence,
		v.toOffice(v.near, stranger, dns):      silence,
		v.toOffice(v.far, otherDesk, dns):      silence,
		v.fromOffice(trustedDesk, v.far, dns):  silence,
		v.fromOffice(trustedDesk, v.near, dns): v.near.name,
	})

	v.do(limit, v.connection, everywhere, everywhere)
	v.do(`DeleteVpnConnectionRoute {"VpnConnectionId":%q,"DestinationCidrBlock":%q}`, v.connection, everywhere)
	v.verify("without the default route", outcomes{asStranger: silence, v.fromOffice(trustedDesk, v.far, dns): v.far.name})
}

// checkACL requires that the subnets' ACL sees the desks' addresses, on both hosts.
func (v *vpnRun) checkACL() {
	acl := store.NetworkACLsByVPC.First(v.rows(), v.near.subnet.vpc).ID
	v.do(`CreateNetworkAclEntry {"NetworkAclId":%q,"RuleNumber":1,"Protocol":"-1","RuleAction":"deny","Egress":false,"CidrBlock":"%s/32"}`, acl, otherDesk)

	want := outcomes{}
	for _, g := range []*guest{v.near, v.far} {
		want[v.fromOffice(otherDesk, g, dns)] = silence
		want[v.toOffice(g, otherDesk, web)] = silence
		want[v.fromOffice(trustedDesk, g, dns)] = g.name
	}
	v.verify("with an ACL", want)

	v.do(`DeleteNetworkAclEntry {"NetworkAclId":%q,"RuleNumber":1,"Egress":false}`, acl)
}

//testrun:takes 40s
//testrun:covers hostagent/network/sitevpn controlplane/compute/routerbox internal/aws/vpnconfig netplane/kernel/batching.go
func TestVPNToPlainStrongSwan(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	v := newVPNRun(t, "charon-systemd", "swanctl")
	v.connection = v.connect(netip.Addr{}, staticRoutes)
	v.addRoute(officeNetwork)
	v.awaitTunnel(0, "waits for the customer gateway")

	sample, first, second := v.sample(vpnconfig.DeviceStrongSwan, ""), v.row().Tunnels[0].Outside, v.row().Tunnels[1].Outside
	stop := v.startStrongSwan(v.office, sample)
	v.awaitTunnel(0, "")

	v.verify("at first", v.basics())
	v.checkSegmentSize(1400)
	v.checkEngine(0, kernel.HasIPsec(), "xfrm")
	v.checkUnprivileged(routerbox.TunnelID(v.connection, 0), 1<<unix.CAP_NET_ADMIN|1<<unix.CAP_NET_BIND_SERVICE)

	// One tunnel's key does not open the other.
	stop()
	v.awaitTunnel(0, "has closed the tunnel")
	sample = strings.ReplaceAll(sample, first.String(), second.String())
	stop = v.startStrongSwan(v.office, sample)
	v.awaitTunnel(1, "Check the pre-shared key")
	if problems := routerbox.Problems(v.rows(), v.row()); len(problems) != 1 {
		t.Errorf("a connection that was up, and is down, has the problems %q", problems)
	}

	stop()
	v.startStrongSwan(v.office, strings.ReplaceAll(sample, v.row().PreSharedKey1, v.row().PreSharedKey2))
	v.awaitTunnel(1, "")
	v.verify("through the second tunnel", v.basics())
	v.checkRemoval()
}

// TestVPNTunnelOptions requires that a tunnel accepts only the versions and algorithms in its options.
//
//testrun:takes 30s
//testrun:covers hostagent/network/sitevpn
func TestVPNTunnelOptions(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	v := newVPNRun(t, "charon-systemd", "swanctl")
	v.connection = v.connect(officeAddress, staticRoutes)
	v.addRoute(officeNetwork)

	restrict := func(version, cipher, integrity string, group int) {
		v.do(`ModifyVpnTunnelOptions {"VpnConnectionId":%q,"VpnTunnelOutsideIpAddress":%q,"TunnelOptions":{"IKEVersion":[{"Value":%q}],`+
			`"Phase1EncryptionAlgorithm":[{"Value":%[4]q}],"Phase2EncryptionAlgorithm":[{"Value":%[4]q}],`+
			`"Phase1IntegrityAlgorithm":[{"Value":%[5]q}],"Phase2IntegrityAlgorithm":[{"Value":%[5]q}],`+
			`"Phase1DHGroupNumber":[{"Value":%[6]d}],"Phase2DHGroupNumber":[{"Value":%[6]d}]}}`,
			v.connection, v.row().Tunnels[0].Outside, version, cipher, integrity, group)
		v.awaitTunnel(0, "waits for the customer gateway")
	}

	// The oldest devices know nothing better.
	restrict("ikev1", "AES128", "SHA1", 2)
	old := v.sample(vpnconfig.DeviceStrongSwan, "")
	stop := v.startStrongSwan(v.office, old)
	v.awaitTunnel(0, "")
	v.verify("with IKEv1", v.basics())

	stop()
	restrict("ikev2", "AES256-GCM-16", "SHA2-512", 21)
	stop = v.startStrongSwan(v.office, strings.Replace(old, "version = 1", "version = 2", 1))
	v.awaitTunnel(0, "no IKE version or algorithms in common")

	stop()
	v.startStrongSwan(v.office, v.sample(vpnconfig.DeviceStrongSwan, ""))
	v.awaitTunnel(0, "")
	v.verify("with GCM", v.basics())
}

//testrun:takes 30s
//testrun:covers hostagent/network/sitevpn controlplane/compute/routerbox
func TestVPNWithBGP(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	v := newVPNRun(t, "wg-quick", "bird")
	v.connection = v.connect(netip.Addr{}, v.wireGuardTags())
	v.awaitTunnel(0, "No handshake")

	// The office has no route into the tunnel but those that BIRD learns.
	described := v.do(`DescribeVpnConnections {}`).Get("VpnConnections.0.CustomerGatewayConfiguration")
	document, err := vpnconfig.Parse(described)
	require.NoError(t, err)
	tunnel := document.Tunnels[0]
	config := vpnconfig.Sample{Tunnel: tunnel, CloudNetworks: []netip.Prefix{everywhere}}.WireGuardQuick()
	own := fmt.Sprintf("%s\nTable = off\nAddress = %s/30", vpnconfig.FormatKey(v.privateKey), tunnel.Customer.Inside)
	v.startWireGuard(v.office, strings.Replace(config, vpnconfig.PrivateKeyPlaceholder, own, 1))
	v.awaitTunnel(0, "The BGP session is not established")

	// The office also announces the addresses of the guests, which must stay in the VPC.
	stop := v.startBIRD(v.office, v.row().Tunnels[0].Inside, officeNetwork)
	testkit.Wait(t, tunnelPatience, "the office's routes", func() bool {
		v.pollBoxes()
		return len(v.row().StatusOf(0).Learned) == 2
	})
	want := v.basics()
	want[v.cellTo(v.far, v.near, dns)] = v.near.name
	v.verify("with BGP", want)
	v.checkUnprivileged("bgp", 1<<unix.CAP_NET_BIND_SERVICE)

	stop()
	v.awaitTunnel(0, "The BGP session is not established")
	v.verify("without BGP", outcomes{v.toOffice(v.near, otherDesk, dns): silence})
	if routes := routerbox.Propagated(v.rows(), store.RouteTables.Get(v.rows(), v.near.subnet.table)); len(routes) > 0 {
		t.Errorf("withdrawn routes are still propagated: %v", routes)
	}
	v.checkRemoval()
}

// TestVPNPeerMustBeWithinGuestReach requires that an account cannot aim a tunnel at a machine of the cluster.
//
//testrun:takes 15s
//testrun:covers netplane/plan/vpn_tunnel.go
func TestVPNPeerMustBeWithinGuestReach(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	v := newVPNRun(t)
	if !sitevpn.HasWireGuard() {
		testkit.Skip(t, "needs WireGuard or wireguard-go")
	}

	listen := func(namespace string) (socket net.PacketConn) {
		require.NoError(t, netns.In(namespace, func() (err error) {
			socket, err = net.ListenPacket("udp4", fmt.Sprint(":", vpnconfig.WireGuardPort))
			return err
		}))
		t.Cleanup(func() { socket.Close() })
		return socket
	}
	receives := func(socket net.PacketConn, limit time.Duration) bool {
		require.NoError(t, socket.SetReadDeadline(time.Now().Add(limit)))
		_, _, err := socket.ReadFrom(make([]byte, 1500))
		return err == nil
	}
	host, office := listen(v.machines[1].namespace), listen(v.namespaceOf(v.office))

	// The second connection starts later, and shows that the first one has had time to send.
	for _, peer := range []netip.Addr{underlayOf(1), officeAddress} {
		v.connection = v.connect(peer, staticRoutes+","+v.wireGuardTags())
		v.awaitTunnel(0, "No handshake")
	}
	for range 2 {
		if !receives(office, tunnelPatience) {
			t.Fatal("the office gets no handshakes")
		}
	}
	if receives(host, glance) {
		t.Error("a tunnel has reached another host of the cluster")
	}

	v.editInput = func(_ int, input *plan.Host) { input.GuestReach = []netip.Prefix{netip.PrefixFrom(underlayOf(1), 32)} }
	v.apply()
	if !receives(host, tunnelPatience) {
		t.Error("the tunnel does not reach an address that guest-reach allows")
	}
}
