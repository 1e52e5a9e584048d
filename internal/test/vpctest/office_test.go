package vpctest

import (
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// The office is the other site: one namespace with a public address, and some machines' addresses on its loopback device.
var (
	officeAddress = netip.MustParseAddr("192.168.7.50")
	officeNetwork = netip.MustParsePrefix("172.20.0.0/16")
	trustedDesk   = netip.MustParseAddr("172.20.1.5")
	otherDesk     = netip.MustParseAddr("172.20.2.5")
	stranger      = netip.MustParseAddr("172.21.0.5") // in no route of the connection
)

// addOffice plugs the office into the outside. The result stands for it in cells.
func (s *site) addOffice() *guest {
	office := &guest{name: "office"}
	namespace := s.namespaceOf(office)
	s.createNamespace(namespace)

	s.ip(s.namespaceOf(nil),
		"link add office type veth peer name eth0 netns "+namespace,
		"link set office master wire up")
	s.ip(namespace,
		fmt.Sprintf("address add %s/24 dev eth0", officeAddress),
		"link set eth0 up",
		fmt.Sprintf("route add default via %s", outsideRouter),
		fmt.Sprintf("address add %s dev lo", trustedDesk),
		fmt.Sprintf("address add %s dev lo", otherDesk),
		fmt.Sprintf("address add %s dev lo", stranger))

	s.servers[office] = s.serve(namespace, office.name, trustedDesk, otherDesk, stranger)
	return office
}

// startWireGuard gives a configuration to wg-quick in the office, and returns the name of its device.
func (s *site) startWireGuard(office *guest, config string) string {
	// wireguard-go has one directory of sockets for all namespaces, so the name must be unique on the machine.
	device := "o" + strings.TrimPrefix(s.prefix, "mt-v")
	file := filepath.Join(s.t.TempDir(), device+".conf")
	require.NoError(s.t, os.WriteFile(file, []byte(config), 0o600))

	// wireguard-go keeps its output open, so that must not be a pipe.
	s.run(s.namespaceOf(office), "", "sh", "-c", `wg-quick up "$1" > "$1.log" 2>&1 || { cat "$1.log"; false; }`, "sh", file)
	s.t.Cleanup(func() { s.ip(s.namespaceOf(office), "link delete "+device) })
	return device
}

// startStrongSwan gives a configuration to swanctl in the office. It returns a function that stops strongSwan.
func (s *site) startStrongSwan(office *guest, config string) (stop func()) {
	plugins := "random nonce kdf openssl kernel-netlink socket-default vici"
	if !kernel.HasIPsec() {
		plugins = "kernel-libipsec " + plugins
	}

	dir := s.t.TempDir()
	settings := "charon-systemd {\n load = " + plugins + "\n}\nswanctl {\n load = random openssl\n}\n"
	require.NoError(s.t, os.WriteFile(filepath.Join(dir, "strongswan.conf"), []byte(settings), 0o600))
	require.NoError(s.t, os.WriteFile(filepath.Join(dir, "swanctl.conf"), []byte(config), 0o600))

	// The programs find everything at its usual path, which is all that their AppArmor profiles allow.
	const script = `mount -t tmpfs run /run && mount --bind . /etc/swanctl && mount --bind strongswan.conf /etc/strongswan.conf || exit
		(until test -S /run/charon.vici && swanctl --load-all; do sleep 0.1; done) &
		exec charon-systemd`
	return s.startDaemon(office, dir, "unshare", "--mount", "sh", "-c", script)
}

// startBIRD runs a BGP peer in the office that announces a block, and installs the routes that it learns.
func (s *site) startBIRD(office *guest, inside netip.Prefix, announced netip.Prefix) (stop func()) {
	cloud, own := plan.InsideAddresses(inside)
	config := fmt.Sprintf(`router id %[1]s;
		protocol device {}
		protocol kernel { ipv4 { export where source = RTS_BGP; }; }
		protocol static { ipv4; route %[3]s blackhole; route 10.1.0.0/25 blackhole; }
		protocol bgp { local %[1]s as 65000; neighbor %[2]s as 64512; connect delay time 1; ipv4 { import all; export all; }; }
		`, own, cloud, announced)

	dir := s.t.TempDir()
	require.NoError(s.t, os.WriteFile(filepath.Join(dir, "bird.conf"), []byte(config), 0o600))
	return s.startDaemon(office, dir, "bird", "-f", "-c", "bird.conf", "-s", "bird.ctl")
}

// startDaemon runs a program in a guest's namespace until the returned function is called, or the test ends.
func (s *site) startDaemon(g *guest, dir string, argv ...string) (stop func()) {
	command := exec.Command(argv[0], argv[1:]...)
	command.Dir, command.SysProcAttr = dir, &syscall.SysProcAttr{Setpgid: true}
	require.NoError(s.t, netns.In(s.namespaceOf(g), command.Start))

	stop = func() {
		if command.ProcessState == nil {
			_ = syscall.Kill(-command.Process.Pid, syscall.SIGTERM) // the group may have ended
			_ = command.Wait()                                      // reports the signal
		}
	}
	s.t.Cleanup(stop)
	return stop
}
