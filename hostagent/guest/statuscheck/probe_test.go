package statuscheck

import (
	"fmt"
	"log/slog"
	"net"
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// wiring has a namespace as the guest, and veths in a bridge as its taps.
type wiring struct {
	t           *testing.T
	prefix      string
	host, guest *nstest.NS
	boot        *agentpb.Boot
	probe       Probe
}

func newWiring(t *testing.T, onLAN bool) *wiring {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip")
	w := &wiring{t: t, prefix: fmt.Sprintf("sc%x", os.Getpid()), boot: &agentpb.Boot{}}

	name := plan.NamespaceName(w.prefix, "vpc-1")
	if onLAN {
		name = plan.LANNamespaceName(w.prefix)
	}
	w.host, w.guest = nstest.New(t, name), nstest.New(t, w.prefix+"-guest")
	w.host.MustIP(t, "link add br0 type bridge", "link set br0 addrgenmode none", "link set br0 up")

	vpc := &agentpb.VPC{Subnets: []*agentpb.Subnet{{Id: "subnet-1", Cidr: "10.9.0.0/24", Ipv6Cidr: "2001:db8::/64"}}}
	port := plan.LANPort{Bridge: plan.Link{MAC: net.HardwareAddr{0xfa, 1, 2, 3, 4, 5}}}
	w.probe = Network{
		Prefix:  w.prefix,
		VPC:     func(string) *agentpb.VPC { return vpc },
		LANPort: func(string) (plan.LANPort, bool) { return port, true },
		Log:     slog.Default(),
	}.NewProbe()
	t.Cleanup(w.probe.Close)
	return w
}

// attach assigns the interface ethN, which has the addresses that end in N+5.
func (w *wiring) attach(n int) *agentpb.Interface {
	i := &agentpb.Interface{
		Id: fmt.Sprintf("eni-%017d", n), VpcId: "vpc-1", SubnetId: "subnet-1", Mac: fmt.Sprint("02:00:00:00:00:0", n),
		PrivateIp: fmt.Sprint("10.9.0.", n+5), Ipv6Addresses: []string{fmt.Sprint("2001:db8::", n+5)},
	}
	w.boot.Interfaces = append(w.boot.Interfaces, i)
	w.plug(n)
	return i
}

func (w *wiring) plug(n int) {
	i := w.boot.Interfaces[n]
	tap := plan.TapName(w.prefix, i.Id)
	w.host.MustIP(w.t, fmt.Sprintf("link add %s type veth peer name eth%d netns %s", tap, n, w.guest.Name), "link set "+tap+" master br0 up")
	w.guest.MustIP(w.t, fmt.Sprintf("link set eth%d addrgenmode none", n), fmt.Sprintf("link set eth%d address %s up", n, i.Mac))
}

func (w *wiring) becomes(want Reply, what string) {
	w.t.Helper()
	testkit.Wait(w.t, time.Minute, what, func() bool { return w.probe.Ask(w.boot) == want })
}

// stays skips the reply to an earlier request. A namespace replies before the request's write returns.
func (w *wiring) stays(want Reply, what string) {
	w.t.Helper()
	w.becomes(want, what)
	for range 3 {
		if got := w.probe.Ask(w.boot); got != want {
			w.t.Fatalf("%s: the reply is %d, want %d", what, got, want)
		}
	}
}

func TestProbesInAVPC(t *testing.T) {
	w := newWiring(t, false)
	w.attach(0)
	w.guest.MustIP(t, "addr add 10.9.0.99/24 dev eth0")
	w.stays(Silent, "a guest with a wrong address")

	w.guest.MustIP(t, "addr add 10.9.0.5/24 dev eth0")
	w.becomes(Answered, "an answer by ARP")
	w.guest.MustIP(t, "addr flush dev eth0")
	w.stays(Silent, "a guest that has lost its address")

	w.guest.MustIP(t, "addr add fe80::5/64 dev eth0 nodad", "addr add 2001:db8::5/128 dev eth0 nodad")
	w.becomes(Answered, "an answer by neighbour discovery")
	w.guest.MustIP(t, "link set eth0 down")
	w.stays(Silent, "a guest whose link is down")

	w.attach(1)
	w.guest.MustIP(t, "addr add 10.9.0.6/24 dev eth1")
	w.becomes(Answered, "an answer on the second interface only")

	w.guest.MustIP(t, "link del eth0", "link del eth1")
	w.stays(Failed, "deleted taps")
	w.plug(0)
	w.guest.MustIP(t, "addr add 10.9.0.5/24 dev eth0")
	w.becomes(Answered, "an answer through a new tap")
}

func TestProbesOnALAN(t *testing.T) {
	for family, addresses := range map[string]struct{ own, flags, router string }{
		"IPv4": {"203.0.113.7/24", "", "203.0.113.1"},
		"IPv6": {"2001:db8:1::7/64", " nodad", "2001:db8:1::1"},
	} {
		t.Run(family, func(t *testing.T) {
			w := newWiring(t, true)
			w.attach(0).Lan = &agentpb.LAN{}
			w.guest.MustIP(t, "addr add "+addresses.own+" dev eth0"+addresses.flags, "route add default via "+addresses.router)
			w.stays(Unheard, "a guest that has sent nothing")

			// A packet to the router makes the guest ask for the router's MAC address.
			conn, err := w.guest.Dial(nil)(t.Context(), "udp", net.JoinHostPort(addresses.router, "9"))
			require.NoError(t, err)
			defer conn.Close()
			_, err = conn.Write([]byte{0})
			require.NoError(t, err)
			w.stays(Answered, "a guest whose address was learned")

			w.guest.MustIP(t, "addr flush dev eth0")
			w.stays(Silent, "a guest that has stopped answering")
		})
	}
}
