package labtest

import (
	"bufio"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The lab's switch is the IPv6 router of the hosts' LAN, and also the only machine outside. It has no IPv6 route to
// anywhere else.
const lanPrefix6, outside6 = "2001:db8:f::", "2001:db8:beef::1"

// ipv6Lab is a lab with two hosts on a LAN with IPv6, and a dual-stack default VPC that has a route to the outside.
type ipv6Lab struct {
	*cluster
	vpc, subnet string
}

func newIPv6Lab(t *testing.T) ipv6Lab {
	need(t)
	testkit.NeedProgram(t, "ip6tables", "haproxy")
	l := ipv6Lab{cluster: new(cluster)}
	t.Cleanup(func() {
		if err := l.end(); err != nil {
			t.Error(err)
		}
	})
	err := l.raiseEmpty(t, 2, 10*time.Minute, func(s *lab.Spec) {
		s.Servers, s.DiskMiB = 1, 0
		noResolver := []string{"--guest-resolvers", "127.0.0.1"} // guests' queries stay on their host
		s.NodeFlags = map[string][]string{"s1": {"--listen-dns", s.Nodes()[0].Address.String() + ":5353"}, "h1": noResolver, "h2": noResolver}
	})
	l.logsOf(t)
	require.NoError(t, err)
	l.run(t, lab.Switch, "ip link set lo up && ip addr add "+outside6+"/128 dev lo && ip addr add "+lanPrefix6+"1/64 dev br0 nodad")
	for n, host := range []string{"h1", "h2"} {
		l.run(t, host, fmt.Sprintf("ip addr add %s2%d/64 dev eth0 nodad && ip -6 route add default via %[1]s1", lanPrefix6, n+1))
	}

	subnet := l.ask(t, "DescribeSubnets")
	l.vpc, l.subnet = member(subnet, "vpcId"), member(subnet, "subnetId")
	block := member(l.ask(t, "AssociateVpcCidrBlock", "VpcId", l.vpc, "AmazonProvidedIpv6CidrBlock", "true"), "ipv6CidrBlock")
	l.ask(t, "AssociateSubnetCidrBlock", "SubnetId", l.subnet, "Ipv6CidrBlock", testkit.Subnet6(block, 1))
	l.ask(t, "CreateRoute", "DestinationIpv6CidrBlock", "::/0",
		"RouteTableId", member(l.ask(t, "DescribeRouteTables"), "routeTableId"),
		"GatewayId", member(l.ask(t, "DescribeInternetGateways"), "internetGatewayId"))
	l.group = member(l.ask(t, "CreateSecurityGroup", "GroupName", "lab", "GroupDescription", "IPv6"), "groupId")
	l.allow(t, "2323", "IpRanges.1.CidrIp", "0.0.0.0/0")
	l.allow(t, "80", "Ipv6Ranges.1.CidrIpv6", "::/0")
	return l
}

// allow opens a TCP port in the lab's security group.
func (l ipv6Lab) allow(t *testing.T, port, kind, source string) {
	const p = "IpPermissions.1."
	l.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", l.group, p+"IpProtocol", "tcp", p+"FromPort", port, p+"ToPort", port, p+kind, source)
}

// run runs a script on a node.
func (l ipv6Lab) run(t *testing.T, node, script string) {
	t.Helper()
	c, err := l.Command(t.Context(), node, "sh", "-c", script)
	require.NoError(t, err)
	if out, err := c.CombinedOutput(); err != nil {
		t.Fatalf("%s on %s: %v\n%s", script, node, err, out)
	}
}

// outside calls fn in the switch's network namespace, where its sockets stay.
func (l ipv6Lab) outside(fn func() error) error {
	processes, err := l.Processes(lab.Switch)
	if err != nil || len(processes) == 0 {
		return fmt.Errorf("the switch is off: %v", err)
	}
	namespace, err := os.Open(fmt.Sprintf("/proc/%d/ns/net", processes[0].Pid))
	if err != nil {
		return err
	}
	defer namespace.Close()
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // the thread ends with the goroutine
		err := unix.Setns(int(namespace.Fd()), unix.CLONE_NEWNET)
		if err == nil {
			err = fn()
		}
		done <- err
	}()
	return <-done
}

// dialFromOutside connects to a numeric IPv6 address.
func (l ipv6Lab) dialFromOutside(ctx context.Context, _, address string) (c net.Conn, err error) {
	d := net.Dialer{Timeout: 3 * time.Second, LocalAddr: &net.TCPAddr{IP: net.ParseIP(outside6)}}
	err = l.outside(func() (err error) {
		c, err = d.DialContext(ctx, "tcp6", address)
		return err
	})
	return c, err
}

// fetchFromOutside returns the page at an address, or the error.
func (l ipv6Lab) fetchFromOutside(a netip.Addr) string {
	client := &http.Client{Transport: &http.Transport{DialContext: l.dialFromOutside, DisableKeepAlives: true}, Timeout: time.Minute}
	answer, err := client.Get("http://[" + a.String() + "]/")
	if err != nil {
		return err.Error()
	}
	defer answer.Body.Close()
	body, _ := io.ReadAll(answer.Body) // the caller compares it
	return strings.TrimSpace(string(body))
}

// balancerTypes has the type of load balancer for each protocol.
var balancerTypes = map[string]string{"HTTP": "application", "TCP": "network"}

// balance creates a dual-stack load balancer that forwards port 80 to an instance, over the family that targetType names.
func (l ipv6Lab) balance(t *testing.T, protocol, targetType, instance string) (arn, name string) {
	t.Helper()
	group := member(l.ask(t, "elasticloadbalancing:CreateTargetGroup", "Name", protocol, "Protocol", protocol, "Port", "80", "VpcId", l.vpc,
		"IpAddressType", targetType, "HealthCheckIntervalSeconds", "10", "HealthCheckTimeoutSeconds", "9"), "TargetGroupArn")
	l.ask(t, "elasticloadbalancing:RegisterTargets", "TargetGroupArn", group, "Targets.member.1.Id", instance)
	created := l.ask(t, "elasticloadbalancing:CreateLoadBalancer", "Name", protocol, "Type", balancerTypes[protocol], "IpAddressType", "dualstack",
		"Subnets.member.1", l.subnet, "SecurityGroups.member.1", l.group)
	arn, name = member(created, "LoadBalancerArn"), member(created, "DNSName")
	l.ask(t, "elasticloadbalancing:CreateListener", "LoadBalancerArn", arn, "Protocol", protocol, "Port", "80",
		"DefaultActions.member.1.Type", "forward", "DefaultActions.member.1.TargetGroupArn", group)
	return arn, name
}

// nodesOf waits until the server's DNS has an AAAA record for each of a load balancer's nodes, and returns those addresses.
func (l ipv6Lab) nodesOf(t *testing.T, name string, count int) (nodes []netip.Addr) {
	t.Helper()
	testkit.Wait(t, deadline, fmt.Sprint(count, " AAAA records of ", name), func() bool {
		nodes = nil
		answer, err := dns.Exchange(new(dns.Msg).SetQuestion(name+".", dns.TypeAAAA), l.Spec.Nodes()[0].Address.String()+":5353")
		for n := 0; err == nil && n < len(answer.Answer); n++ {
			nodes = append(nodes, netip.MustParseAddr(dns.Field(answer.Answer[n], 1)))
		}
		return len(nodes) == count
	})
	return nodes
}

// awaitPage waits until each address serves a page to the outside.
func (l ipv6Lab) awaitPage(t *testing.T, want string, addresses []netip.Addr) {
	t.Helper()
	for _, a := range addresses {
		last := ""
		testkit.Wait(t, deadline, a.String()+" to serve "+want, func() bool {
			if got := l.fetchFromOutside(a); got != last {
				t.Logf("%s: %s", a, got)
				last = got
			}
			return last == want
		})
	}
}

// TestDualStackBalancer has an IPv6 client outside reach a guest without IPv6, through every node of each type of load balancer.
//
//testrun:covers controlplane/compute/balancing controlplane/services/elbv2 hostagent/network/balancer internal/child
func TestDualStackBalancer(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	l := newIPv6Lab(t)
	ami, err := l.Mica(t.Context(), "s1", "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	require.NoError(t, err)
	l.ami = strings.TrimSpace(ami)
	l.allow(t, "80", "Groups.1.GroupId", l.group)
	id := l.launch(t, l.group, "")
	arn, name := l.balance(t, "HTTP", "ipv4", id)
	_, network := l.balance(t, "TCP", "ipv4", id) // its group preserves client addresses, which it cannot do for IPv6 clients
	nodes := l.nodesOf(t, name, 2)
	l.awaitPage(t, id, nodes)
	l.awaitPage(t, id, l.nodesOf(t, network, 1))

	deny := func(value string) {
		l.ask(t, "elasticloadbalancing:ModifyLoadBalancerAttributes", "LoadBalancerArn", arn,
			"Attributes.member.1.Key", "ipv6.deny_all_igw_traffic", "Attributes.member.1.Value", value)
	}
	refused := func(why string) {
		t.Helper()
		for _, a := range nodes {
			testkit.Wait(t, deadline, a.String()+" to refuse the outside "+why, func() bool { return strings.Contains(l.fetchFromOutside(a), "dial tcp6") })
		}
	}
	deny("true")
	refused("with ipv6.deny_all_igw_traffic")
	deny("false")
	l.awaitPage(t, id, nodes)
	l.ask(t, "elasticloadbalancing:SetIpAddressType", "LoadBalancerArn", arn, "IpAddressType", "ipv4")
	refused("without IPv6")
	l.ask(t, "elasticloadbalancing:SetIpAddressType", "LoadBalancerArn", arn, "IpAddressType", "dualstack")
	l.awaitPage(t, id, l.nodesOf(t, name, 2))
}

// debianServices is user data that starts a shell, an echo service, and a web server that shows X-Forwarded-For.
// It does not touch the network's configuration.
const debianServices = `#!/bin/sh
cat > /root/web <<'WEB'
while read -r name value && [ "$name" != "$(printf '\r')" ]; do
    if [ "$name" = x-forwarded-for: ]; then client=$value; fi
done
printf 'HTTP/1.0 200 OK\r\n\r\n%s\n' "$client"
WEB
systemd-run systemd-socket-activate -l 7 -a --inetd cat
systemd-run systemd-socket-activate -l 80 -a --inetd sh /root/web
systemd-run systemd-socket-activate -l 2323 -a --inetd bash
`

// debianGuest is a guest with a shell that the test reaches over IPv4.
type debianGuest struct {
	id, ipv6 string
	shell    net.Conn
	output   *bufio.Reader
}

// do runs a command in the guest's shell and returns its output.
func (g *debianGuest) do(t *testing.T, command string) string {
	t.Helper()
	const end = "END-OF-OUTPUT\n"
	require.NoError(t, g.shell.SetDeadline(time.Now().Add(deadline)))
	_, err := fmt.Fprintf(g.shell, "{ %s; } 2>&1 </dev/null; echo; echo %s", command, end)
	require.NoError(t, err)
	var out strings.Builder
	for {
		line, err := g.output.ReadString('\n')
		if err != nil {
			t.Fatalf("%s in %s: %v\n%s", command, g.id, err, &out)
		}
		if line == end {
			return strings.TrimSpace(out.String())
		}
		out.WriteString(line)
	}
}

// expect fails unless a command's output contains a text.
func (g *debianGuest) expect(t *testing.T, command, want string) {
	t.Helper()
	if got := g.do(t, command); !strings.Contains(got, want) {
		t.Errorf("%s in %s: got %q, want %q", command, g.id, got, want)
	}
}

// launchDebian starts two Debian guests on different hosts, and waits for their shells.
func (l ipv6Lab) launchDebian(t *testing.T) (a, b *debianGuest) {
	ami, err := l.Mica(t.Context(), "s1", "image", "import", guestimg.Debian(t), "--name", "debian")
	require.NoError(t, err)
	a, b = new(debianGuest), new(debianGuest)
	for n, g := range []*debianGuest{a, b} {
		// One vCPU: an emulated guest with several can hang.
		out := l.ask(t, "RunInstances", "ImageId", strings.TrimSpace(ami), "InstanceType", "t2.micro", "MinCount", "1", "MaxCount", "1",
			"ClientToken", fmt.Sprint("debian", n), "SubnetId", l.subnet, "SecurityGroupId.1", l.group, "Ipv6AddressCount", "1", "EnablePrimaryIpv6", "true",
			"MetadataOptions.HttpTokens", "required", "MetadataOptions.HttpProtocolIpv6", map[bool]string{true: "enabled", false: "disabled"}[g == a],
			"PrivateDnsNameOptions.EnableResourceNameDnsAAAARecord", "true", "UserData", base64.StdEncoding.EncodeToString([]byte(debianServices)))
		g.id, g.ipv6 = member(out, "instanceId"), member(out, "ipv6Address")
		t.Cleanup(func() {
			if t.Failed() {
				said, _ := os.ReadFile(fmt.Sprintf("%s/%s/data/instances/%s/console.log", l.Dir, l.onlyOn(t, g.id), g.id)) // if there is one
				t.Logf("the console of %s ends:\n%s", g.id, said[max(0, len(said)-2000):])
			}
		})
	}
	for _, g := range []*debianGuest{a, b} {
		testkit.Wait(t, 4*deadline, g.id+" to run its user data", func() bool {
			public := member(l.ask(t, "DescribeInstances", "InstanceId.1", g.id), "ipAddress")
			if public == "" {
				return false
			}
			if g.shell, err = net.DialTimeout("tcp4", public+":2323", 5*time.Second); err != nil {
				<-time.After(2 * time.Second) // the guests need the processor
			}
			return err == nil
		})
		t.Cleanup(func() { g.shell.Close() })
		g.output = bufio.NewReader(g.shell)
	}
	other := l.other(l.onlyOn(t, a.id))
	if l.onlyOn(t, b.id) != other {
		l.migrate(t, b.id, other)
	}
	testkit.Wait(t, deadline, "the guests to be on different hosts", func() bool { return l.onlyOn(t, b.id) == other })
	return a, b
}

// TestDebianGuestWithIPv6 follows a Debian guest with unmodified cloud-init. It gets its IPv6 address, reaches the services, a
// guest on another host and the outside, and keeps its connections through two migrations and killed agents.
func TestDebianGuestWithIPv6(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	l := newIPv6Lab(t)
	l.allow(t, "7", "Groups.1.GroupId", l.group)
	l.allow(t, "7", "Ipv6Ranges.1.CidrIpv6", outside6+"/128")
	a, b := l.launchDebian(t)
	t.Log(a.do(t, "ip -6 addr show dev eth0; ip -6 route; cat /etc/resolv.conf"))
	a.expect(t, "ip -6 addr show dev eth0 scope global", "inet6 "+a.ipv6+"/")
	a.expect(t, "ip -6 route show default", "via fe80::1 dev eth0 proto ra metric 1024 expires 60")
	a.expect(t, "cat /etc/resolv.conf", "nameserver 172.31.0.2")
	a.do(t, "sed -i 's/^nameserver .*/nameserver fd00:ec2::253/' /etc/resolv.conf")
	a.expect(t, "getent ahostsv6 "+b.id, b.ipv6)
	a.expect(t, "getent hosts "+b.ipv6, b.id)
	a.expect(t, `exec 6<>/dev/udp/fd00:ec2::123/123; printf '\x23%47s' '' >&6; timeout 60 head -c 48 <&6 | wc -c`, "48")
	const metadata = `m='http://[fd00:ec2::254]/latest'; token=$(curl -sS -m 60 -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 600' $m/api/token) && ` +
		`curl -sS -m 60 -H "X-aws-ec2-metadata-token: $token" $m/meta-data/ipv6`
	a.expect(t, metadata, a.ipv6)
	b.expect(t, metadata, "curl: (5") // 52 to 56: the connection is closed without a response

	alive := l.connect(t, a, b)
	alive("at first")
	_, name := l.balance(t, "HTTP", "ipv6", b.id)
	l.awaitPage(t, outside6, l.nodesOf(t, name, 2))
	a.expect(t, "curl -6 -sS -m 60 http://"+name, a.ipv6)

	home := l.onlyOn(t, a.id)
	for _, to := range []string{l.other(home), home} {
		l.migrate(t, a.id, to)
		testkit.Wait(t, deadline, "the guest to be only on "+to, func() bool { return l.onlyOn(t, a.id) == to })
		alive("after the migration to " + to)
		a.expect(t, metadata, a.ipv6)
	}

	for _, host := range []string{"h1", "h2"} {
		require.NoError(t, l.Hold(host, "agent"))
		require.NoError(t, l.Kill(host, "agent"))
		testkit.Wait(t, deadline, "the agent to end", func() bool { return l.pid(host, "agent") == 0 })
	}
	a.do(t, "ip -6 neigh flush dev eth0") // the kernel must answer its solicitations
	alive("without agents")
	a.expect(t, "exec 6<>/dev/tcp/"+b.ipv6+"/7 && echo new >&6 && head -n1 <&6", "new")
	require.NoError(t, l.Release("h1", "agent"))
	require.NoError(t, l.Release("h2", "agent"))
	testkit.Wait(t, deadline, "the metadata service to be back", func() bool { return a.do(t, "sleep 1; "+metadata) == a.ipv6 })
	alive("with new agents")
}

// connect opens three IPv6 connections: from a to b, from a to the outside, and from the outside to a. It returns a
// function that checks them.
func (l ipv6Lab) connect(t *testing.T, a, b *debianGuest) (alive func(when string)) {
	var listener *net.TCPListener
	require.NoError(t, l.outside(func() (err error) {
		listener, err = net.ListenTCP("tcp6", &net.TCPAddr{IP: net.ParseIP(outside6), Port: 7})
		return err
	}))
	defer listener.Close()
	if out := a.do(t, "exec 4<>/dev/tcp/"+b.ipv6+"/7 5<>/dev/tcp/"+outside6+"/7"); out != "" {
		t.Fatalf("the guest cannot connect: %s", out)
	}
	require.NoError(t, listener.SetDeadline(time.Now().Add(deadline)))
	outbound, err := listener.Accept()
	require.NoError(t, err)
	t.Cleanup(func() { outbound.Close() })
	go func() { _, _ = io.Copy(outbound, outbound) }() // until it is closed
	seen, _, _ := net.SplitHostPort(outbound.RemoteAddr().String())
	if !strings.HasPrefix(seen, strings.TrimSuffix(lanPrefix6, ":")) {
		t.Errorf("the guest came from %s, which is not in the LAN's prefix", seen)
	}
	var inbound net.Conn
	testkit.Wait(t, deadline, "the outside to reach "+seen, func() bool {
		inbound, err = l.dialFromOutside(t.Context(), "", net.JoinHostPort(seen, "7"))
		return err == nil
	})
	t.Cleanup(func() { inbound.Close() })
	s := &stream{c: inbound}
	return func(when string) {
		t.Helper()
		began := time.Now()
		for fd, peer := range map[int]string{4: "the other guest", 5: "the outside"} {
			// 20 kB come back only if packets of full size pass both ways.
			if got := a.do(t, fmt.Sprintf("head -c 20000 /dev/zero >&%d; timeout 90 head -c 20000 <&%[1]d | wc -c", fd)); got != "20000" {
				t.Fatalf("%s, the connection to %s returned %q", when, peer, got)
			}
		}
		if err := s.say(); err != nil {
			t.Fatalf("%s, the connection from the outside failed: %v", when, err)
		}
		t.Logf("%s, all connections answered within %v", when, time.Since(began).Round(time.Millisecond))
	}
}
