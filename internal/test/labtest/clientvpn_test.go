package labtest

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/crypto/vpnca"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/netns"
)

// TestClientVPN: real OpenVPN clients reach a guest in a VPC that has no internet gateway.
//
//testrun:covers hostagent/network/clientvpn
func TestClientVPN(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	need(t)
	testkit.NeedProgram(t, "openvpn", "setpriv")
	s := newVPNSite(t)
	laptop, phone := s.device(t, 0), s.device(t, 1)
	laptopProfile := s.mica(t, "vpn", "add", "laptop", "--subnet", s.subnet, "--output", "-")
	s.endpoint = member(s.ask(t, "DescribeClientVpnEndpoints"), "clientVpnEndpointId")
	s.callJSON(t, "logs", "Logs_20140328.CreateLogGroup", `{"logGroupName":"vpn"}`)
	s.change(t, "ModifyClientVpnEndpoint", "ConnectionLogOptions.Enabled", "true", "ConnectionLogOptions.CloudwatchLogGroup", "vpn")
	// These routes and rules must not open the metadata service or the other clients.
	for _, block := range []string{"169.254.0.0/16", "10.240.0.0/12"} {
		_, before := s.server(t)
		s.change(t, "AuthorizeClientVpnIngress", "TargetNetworkCidr", block, "AuthorizeAllGroups", "true")
		s.change(t, "CreateClientVpnRoute", "DestinationCidrBlock", block, "TargetVpcSubnetId", s.subnet)
		testkit.Wait(t, deadline, "OpenVPN to restart", func() bool { _, pid := s.server(t); return pid != 0 && pid != before })
	}
	laptop.connect(t, laptopProfile, "Initialization Sequence Completed")
	open := laptop.echo(t, s.guest)
	step := func(name string, run func()) {
		began := time.Now()
		run()
		if t.Failed() {
			t.Fatalf("failed: %s", name)
		}
		t.Logf("%s: %v", name, time.Since(began).Round(time.Millisecond))
	}
	step("security groups apply", func() { s.groupsApply(t, laptop) })
	step("OpenVPN has no privileges", func() { s.unprivileged(t) })
	step("the agent is killed", func() { s.withoutAgent(t, laptop, open) })
	phoneProfile := s.mica(t, "vpn", "add", "phone", "--output", "-")
	step("clients are kept apart", func() { s.keptApart(t, laptop, phone, phoneProfile) })
	step("the rule is revoked", func() { s.ruleRevoked(t, laptop, open) })
	step("certificates are refused", func() { s.certificatesRefused(t, laptop, phone, phoneProfile) })
	step("the connection log", func() {
		testkit.Wait(t, deadline, "the connection log", func() bool {
			out := s.callJSON(t, "logs", "Logs_20140328.FilterLogEvents", `{"logGroupName":"vpn"}`)
			return strings.Contains(out, `\"common-name\":\"phone\"`) && strings.Contains(out, "certificate revoked") && strings.Contains(out, "connection-reset")
		})
	})
	step("the host is lost", func() {
		require.NoError(t, s.PowerOff(t.Context(), s.serverHost(t)))
		laptop.echo(t, s.guest)
	})
	step("the connection is terminated", func() {
		id := member(s.change(t, "DescribeClientVpnConnections"), "connectionId")
		s.change(t, "TerminateClientVpnConnections", "ConnectionId", id)
		laptop.await(t, "server-pushed-halt")
	})
	step("the VPN is deleted", func() {
		s.mica(t, "vpn", "rm", "--yes")
		testkit.Wait(t, deadline, "OpenVPN to end", func() bool { _, pid := s.server(t); return pid == 0 })
		if out := s.callJSON(t, "acm", "CertificateManager.ListCertificates", "{}"); strings.Contains(out, "arn:") {
			t.Errorf("a certificate is left: %s", out)
		}
	})
}

// vpnSite is a lab with one guest in a private VPC.
type vpnSite struct {
	*cluster
	subnet, instance, guest, endpoint string
}

const vpnVPC = "10.20.0.0/16"

func newVPNSite(t *testing.T) *vpnSite {
	s := &vpnSite{cluster: new(cluster)}
	t.Cleanup(func() { require.NoError(t, s.end()) })
	s.logsOf(t)
	require.NoError(t, s.raiseEmpty(t, 2, 20*time.Second, func(spec *lab.Spec) { spec.Servers = 1 }))
	testkit.Wait(t, deadline, "both hosts", func() bool {
		out, _ := s.Mica(t.Context(), "s1", "cluster", "status")
		return strings.Contains(out, "2 of 2 hosts are up")
	})
	s.ami = strings.TrimSpace(s.mica(t, "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1"))
	vpc := member(s.ask(t, "CreateVpc", "CidrBlock", vpnVPC), "vpcId")
	subnet := func(block string) string {
		return member(s.ask(t, "CreateSubnet", "VpcId", vpc, "CidrBlock", block, "AvailabilityZone", region+"a"), "subnetId")
	}
	s.subnet = subnet("10.20.1.0/24")
	// The guest admits only the echo port, and only from the group that the endpoint will have.
	source := member(s.ask(t, "DescribeSecurityGroups", "Filter.1.Name", "vpc-id", "Filter.1.Value.1", vpc), "groupId")
	s.group = member(s.ask(t, "CreateSecurityGroup", "VpcId", vpc, "GroupName", "private", "GroupDescription", "private"), "groupId")
	s.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", s.group, "IpPermissions.1.IpProtocol", "tcp",
		"IpPermissions.1.FromPort", "7", "IpPermissions.1.ToPort", "7", "IpPermissions.1.Groups.1.GroupId", source)
	out := s.ask(t, "RunInstances", "ImageId", s.ami, "InstanceType", smallest, "MinCount", "1", "MaxCount", "1",
		"SubnetId", subnet("10.20.2.0/24"), "SecurityGroupId.1", s.group, "ClientToken", "guest")
	s.instance, s.guest = member(out, "instanceId"), member(out, "privateIpAddress")
	// The server is to start on the other host, which the test later powers off.
	testkit.Wait(t, deadline, "the guest to start", func() bool { _, pid := s.find(t, s.instance); return pid != 0 })
	host, _ := s.find(t, s.instance)
	s.mica(t, "host", "cordon", host)
	return s
}

func (s *vpnSite) mica(t *testing.T, args ...string) string {
	t.Helper()
	out, err := s.Mica(t.Context(), "s1", args...)
	require.NoError(t, err)
	return out
}

// change calls an action on the endpoint.
func (s *vpnSite) change(t *testing.T, action string, params ...string) string {
	t.Helper()
	return s.ask(t, action, append(params, "ClientVpnEndpointId", s.endpoint)...)
}

func (s *vpnSite) callJSON(t *testing.T, service, target, body string) string {
	t.Helper()
	response, err := harness.JSON(service, target, body).Call(t.Context(), s.api(s.Spec.Nodes()[0].Name))
	require.NoError(t, err)
	return response
}

// server returns the host and the process of the endpoint's OpenVPN.
func (s *vpnSite) server(t *testing.T) (host string, pid int) {
	for _, host := range []string{"h1", "h2"} {
		all, _ := s.Processes(host) // it may be powered off
		for _, p := range all {
			if name, _ := os.ReadFile(fmt.Sprintf("/proc/%d/comm", p.Pid)); string(name) == "openvpn\n" {
				return host, p.Pid
			}
		}
	}
	return "", 0
}

func (s *vpnSite) serverHost(t *testing.T) string {
	host, _ := s.server(t)
	if guestHost, _ := s.find(t, s.instance); host == "" || host == guestHost {
		t.Fatalf("the server is on %q, and the guest on %q", host, guestHost)
	}
	return host
}

func (s *vpnSite) groupsApply(t *testing.T, laptop *vpnDevice) {
	laptop.cannotReach(t, s.guest+":80")
	if out := s.mica(t, "explain", "path", s.endpoint, s.instance, "--port", "80"); !strings.Contains(out, "no matching rule in "+s.group) {
		t.Errorf("the path to a closed port:\n%s", out)
	}
	s.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", s.group, "IpProtocol", "tcp", "FromPort", "80", "ToPort", "80", "CidrIp", "10.20.1.0/24")
	laptop.reach(t, s.guest+":80").Close()
	laptop.reach(t, "10.20.0.2:53").Close() // the VPC's resolver
}

func (s *vpnSite) unprivileged(t *testing.T) {
	_, pid := s.server(t)
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	require.NoError(t, err)
	for _, want := range []string{`Uid:(\t[1-9]\d*){4}\n`, `CapPrm:\t0+\n`, `NoNewPrivs:\t1`} {
		if !regexp.MustCompile(want).Match(status) {
			t.Errorf("OpenVPN's status lacks %q:\n%s", want, status)
		}
	}
	if _, err := os.Stat(fmt.Sprintf("/proc/%d/root/etc", pid)); err == nil {
		t.Error("OpenVPN sees the host's files")
	}
}

func (s *vpnSite) withoutAgent(t *testing.T, laptop *vpnDevice, open net.Conn) {
	host, pid := s.server(t)
	before := member(s.change(t, "DescribeClientVpnConnections"), "connectionId")
	require.NoError(t, s.Hold(host, "agent"))
	require.NoError(t, s.Kill(host, "agent"))
	require.NoError(t, echoes(open, time.Minute))
	laptop.echo(t, s.guest).Close()
	require.NoError(t, s.Release(host, "agent"))
	after := s.change(t, "DescribeClientVpnConnections") // it is repeated until the new agent answers
	if !strings.Contains(after, before) || !strings.Contains(after, "<code>active</code>") || !strings.Contains(after, "<commonName>laptop<") {
		t.Errorf("the connection %s after the agent's restart: %s", before, after)
	}
	if _, now := s.server(t); now != pid {
		t.Errorf("OpenVPN was process %d, and is %d", pid, now)
	}
	require.NoError(t, echoes(open, time.Minute))
}

func (s *vpnSite) keptApart(t *testing.T, laptop, phone *vpnDevice, profile string) {
	phone.connect(t, profile, "Initialization Sequence Completed")
	var clients []struct{ Addresses []string }
	require.NoError(t, json.Unmarshal([]byte(s.mica(t, "vpn", "ls", "--json")), &clients))
	if len(clients) != 2 || len(clients[1].Addresses) != 1 {
		t.Fatalf("mica vpn ls: %+v", clients)
	}
	var listener net.Listener
	require.NoError(t, netns.In(phone.namespace, func() (err error) { listener, err = net.Listen("tcp4", ":2000"); return err }))
	defer listener.Close()
	phone.reach(t, clients[1].Addresses[0]+":2000").Close()
	for _, to := range []string{clients[1].Addresses[0] + ":2000", "169.254.169.254:80"} {
		laptop.cannotReach(t, to)
	}
}

func (s *vpnSite) ruleRevoked(t *testing.T, laptop *vpnDevice, open net.Conn) {
	require.NoError(t, echoes(open, time.Minute))
	s.change(t, "RevokeClientVpnIngress", "TargetNetworkCidr", vpnVPC, "RevokeAllGroups", "true")
	testkit.Wait(t, deadline, "the open connection to stop", func() bool { return echoes(open, 3*time.Second) != nil })
	laptop.cannotReach(t, s.guest+":7")
	if out := s.mica(t, "explain", "path", s.endpoint, s.instance, "--port", "7"); !strings.Contains(out, "no authorization rule for "+s.guest) {
		t.Errorf("the path without a rule:\n%s", out)
	}
	if out, _ := s.Mica(t.Context(), "s1", "doctor"); !strings.Contains(out, s.endpoint+" runs on") {
		t.Errorf("mica doctor:\n%s", out)
	}
	s.change(t, "AuthorizeClientVpnIngress", "TargetNetworkCidr", s.guest+"/32", "AuthorizeAllGroups", "true")
	laptop.echo(t, s.guest).Close()
	laptop.cannotReach(t, "10.20.0.2:53")
	if echoes(open, 3*time.Second) == nil {
		t.Error("the connection that was ended works again")
	}
}

func (s *vpnSite) certificatesRefused(t *testing.T, laptop, phone *vpnDevice, profile string) {
	refused := func(reason string) {
		testkit.Wait(t, deadline, "the server to say: "+reason, func() bool {
			c, err := s.Command(t.Context(), s.serverHost(t), "sh", "-c", "cat /run/mica/vpns/*/messages")
			require.NoError(t, err)
			out, _ := c.Output() // the file is replaced when OpenVPN restarts
			return bytes.Contains(out, []byte(reason))
		})
		phone.cannotReach(t, s.guest+":7")
	}
	phone.echo(t, s.guest).Close()
	host, before := s.server(t)
	s.mica(t, "vpn", "revoke", "phone")
	testkit.Wait(t, deadline, "OpenVPN to restart", func() bool { at, pid := s.server(t); return at == host && pid != before })
	refused("certificate revoked")
	laptop.echo(t, s.guest).Close()

	stranger, err := vpnca.New("another CA")
	require.NoError(t, err)
	certificate, err := stranger.Client("laptop")
	require.NoError(t, err)
	configuration, _, _ := strings.Cut(profile, "<cert>")
	phone.connect(t, vpnca.Profile(configuration, certificate), "Initial packet from")
	refused("unable to get local issuer certificate")
}

// vpnDevice is a client's machine: a namespace on the lab's switch, without a route to anything outside the lab.
type vpnDevice struct {
	namespace, dir string
	stop           func()
}

func (s *vpnSite) device(t *testing.T, n int) *vpnDevice {
	port := "client" + strconv.Itoa(n)
	d := &vpnDevice{namespace: s.Spec.Name + "-" + port, dir: t.TempDir(), stop: func() {}}
	require.NoError(t, netns.Create(d.namespace))
	t.Cleanup(func() {
		d.stop()
		if t.Failed() {
			t.Logf("%s:\n%s", port, d.log())
		}
		require.NoError(t, netns.Delete(d.namespace))
	})
	switchInit, err := os.ReadFile(filepath.Join(s.Dir, lab.Switch, "init.pid"))
	require.NoError(t, err)
	pid := strings.TrimSpace(string(switchInit))
	address := s.Spec.Range.Addr().As4()
	address[3] += byte(2 + n) // between the machine and the servers
	d.run(t, "ip", "link", "add", "eth0", "type", "veth", "peer", "name", port, "netns", pid)
	require.NoError(t, exec.Command("nsenter", "--target", pid, "--net", "ip", "link", "set", port, "master", "br0", "up").Run())
	d.run(t, "ip", "address", "add", fmt.Sprint(net.IP(address[:]), "/", s.Spec.Range.Bits()), "dev", "eth0")
	d.run(t, "ip", "link", "set", "eth0", "up")
	d.run(t, "ip", "link", "set", "lo", "up")
	return d
}

func (d *vpnDevice) run(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.Command("ip", append([]string{"netns", "exec", d.namespace}, args...)...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %v: %s", args, err, out)
	}
}

func (d *vpnDevice) log() string {
	text, _ := os.ReadFile(filepath.Join(d.dir, "log")) // OpenVPN may not have written it yet
	return string(text)
}

func (d *vpnDevice) await(t *testing.T, message string) {
	t.Helper()
	testkit.Wait(t, deadline, "the client to say: "+message, func() bool { return strings.Contains(d.log(), message) })
}

// connect starts OpenVPN with an unchanged profile, and waits for a message.
func (d *vpnDevice) connect(t *testing.T, profile, message string) {
	t.Helper()
	d.stop()
	require.NoError(t, os.WriteFile(filepath.Join(d.dir, "client.ovpn"), []byte(profile), 0o600))
	log, err := os.Create(filepath.Join(d.dir, "log"))
	require.NoError(t, err)
	defer log.Close()
	c := exec.Command("ip", "netns", "exec", d.namespace, "openvpn", "--config", filepath.Join(d.dir, "client.ovpn"))
	c.Stdout, c.Stderr = log, log
	require.NoError(t, c.Start())
	d.stop = func() {
		_ = c.Process.Signal(syscall.SIGTERM) // it may have ended
		_ = c.Wait()
	}
	d.await(t, message)
}

func (d *vpnDevice) dial(to string) (conn net.Conn, err error) {
	err = netns.In(d.namespace, func() error {
		conn, err = net.DialTimeout("tcp4", to, 3*time.Second)
		return err
	})
	return conn, err
}

func (d *vpnDevice) reach(t *testing.T, to string) (conn net.Conn) {
	t.Helper()
	testkit.Wait(t, deadline, "a connection to "+to, func() bool { conn, _ = d.dial(to); return conn != nil })
	t.Cleanup(func() { conn.Close() })
	return conn
}

func (d *vpnDevice) cannotReach(t *testing.T, to string) {
	t.Helper()
	if conn, err := d.dial(to); err == nil {
		conn.Close()
		t.Errorf("%s reaches %s", d.namespace, to)
	}
}

// echo returns a working connection to the guest's echo port.
func (d *vpnDevice) echo(t *testing.T, guest string) net.Conn {
	t.Helper()
	conn := d.reach(t, guest+":7")
	require.NoError(t, echoes(conn, time.Minute))
	return conn
}

// echoes sends a line that needs several packets of full size, and reads it back.
func echoes(conn net.Conn, limit time.Duration) error {
	line := strings.Repeat("x", 8000) + "\n"
	if err := conn.SetDeadline(time.Now().Add(limit)); err != nil {
		return err
	}
	if _, err := io.WriteString(conn, line); err != nil {
		return err
	}
	got, err := bufio.NewReader(conn).ReadString('\n')
	if err == nil && got != line {
		err = fmt.Errorf("%d bytes came back", len(got))
	}
	return err
}
