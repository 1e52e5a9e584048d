package doctor

import (
	"errors"
	"fmt"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// twoNetworks gives a host a LAN and a private network, and Mica's link and chain.
const twoNetworks = `
	ip link add lan up type veth peer name lan-far; ip addr add 10.214.1.1/24 dev lan
	ip link add private up type veth peer name private-far; ip addr add 10.214.2.1/24 dev private
	ip link add mica-test up type veth peer name mica-test-far; ip addr add 10.214.3.1/24 dev mica-test
	iptables -N MICA-FORWARD; iptables -A FORWARD -j MICA-FORWARD
	`

func checkOwnNetworks(t *testing.T, ns *nstest.NS, h *host) (c Check) {
	t.Helper()
	require.NoError(t, ns.Do(func() error { c = h.ownNetworks(t.Context(), Config{Prefix: "mica"}); return nil }))
	return c
}

func TestOwnNetworksAreReportedUnlessTheOwnerRoutes(t *testing.T) {
	testkit.NeedProgram(t, "nft")
	const chain = "nft add table inet own; nft add chain inet own through '{ type filter hook forward priority 0; }'; "

	for _, c := range []struct {
		name, script, file, content string
		want                        Status
	}{
		{name: "no firewall", want: Warn},
		{name: "Debian's empty nftables.conf", script: chain, want: Warn},
		{name: "one direction is closed", script: "iptables -A FORWARD -i lan -o private -j DROP", want: Warn},
		{name: "a commented setting", file: "/etc/sysctl.conf", content: "#net.ipv4.ip_forward=1\n", want: Warn},
		{name: "the setting of an older package", file: "/etc/sysctl.d/60-mica.conf", content: "net.ipv4.ip_forward = 1\n", want: Warn},
		{name: "the owner's setting", file: "/etc/sysctl.d/router.conf", content: "net.ipv4.ip_forward = 1\n", want: Pass},
		{name: "one network", script: "ip link del private", want: Pass},
		{name: "a policy", script: "iptables -P FORWARD DROP", want: Pass},
		{name: "a VPN's rule", script: "iptables -A FORWARD -i private -j ACCEPT", want: Pass},
		{name: "rules in nftables", script: chain + "nft add rule inet own through oifname private reject", want: Pass},
	} {
		t.Run(c.name, func(t *testing.T) {
			ns, h := place(t)
			sh(t, ns, twoNetworks+c.script)
			if c.file != "" {
				add(t, h, c.file, c.content)
			}

			got := checkOwnNetworks(t, ns, h)
			if c.want == Warn {
				expect(t, got, Warn, "routes IPv4 between lan, private", "-i private -o lan -j DROP")
			} else {
				expect(t, got, Pass, "no route", "")
			}
		})
	}
}

// The fix closes the routes between the networks that it names, and leaves those of guests and of a later network open.
func TestSeparatingOwnNetworks(t *testing.T) {
	ns, h := place(t)
	sh(t, ns, twoNetworks+"sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1")
	add(t, h, "/proc/sys/net/ipv6/conf/all/forwarding", "1")

	join := func(device string, n int) *nstest.NS {
		far := nstest.New(t, fmt.Sprintf("mt-dr%x-%d", os.Getpid(), n))
		sh(t, ns, fmt.Sprintf("ip link set %[1]s-far netns %[2]s; ip addr add 2001:db8:%[3]d::1/64 dev %[1]s nodad", device, far.Name, n))
		sh(t, far, fmt.Sprintf(`ip link set %[1]s-far up; ip addr add 10.214.%[2]d.2/24 dev %[1]s-far
			ip addr add 2001:db8:%[2]d::2/64 dev %[1]s-far nodad
			ip route add default via 10.214.%[2]d.1; ip route add default via 2001:db8:%[2]d::1`, device, n))
		return far
	}
	// Nothing listens, so a reset proves the route.
	reaches := func(from *nstest.NS, address string) bool {
		return errors.Is(from.Do(func() error {
			_, err := (&net.Dialer{Timeout: 300 * time.Millisecond}).DialContext(t.Context(), "tcp", net.JoinHostPort(address, "80"))
			return err
		}), syscall.ECONNREFUSED)
	}
	open := func(from *nstest.NS, n int) {
		for _, address := range []string{fmt.Sprintf("10.214.%d.2", n), fmt.Sprintf("2001:db8:%d::2", n)} {
			testkit.Wait(t, time.Minute, "a route to "+address, func() bool { return reaches(from, address) })
		}
	}
	lan, private := join("lan", 1), join("private", 2)
	join("mica-test", 3)
	open(lan, 2)

	got := checkOwnNetworks(t, ns, h)
	expect(t, got, Warn, "IPv4 between lan, private, and IPv6 between lan, private", "ip6tables")
	for _, command := range got.Commands {
		sh(t, ns, command.Script)
	}
	expect(t, checkOwnNetworks(t, ns, h), Pass, "no route", "")

	sh(t, ns, "ip link add later up type veth peer name later-far; ip addr add 10.214.4.1/24 dev later")
	open(join("later", 4), 1)
	open(lan, 3)
	open(private, 3)
	if reaches(lan, "10.214.2.2") || reaches(lan, "2001:db8:2::2") {
		t.Error("the LAN still reaches the private network")
	}
	expect(t, checkOwnNetworks(t, ns, h), Warn, "lan, private, later", "-i later -o lan")
}
