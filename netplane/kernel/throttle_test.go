package kernel_test

import (
	"errors"
	"net/netip"
	"slices"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
)

// The size of the kernel's table is one setting for the whole machine, so the test only pretends that it is small.
func TestOneAccountCannotFillTheHostsTable(t *testing.T) {
	const capacity, world = 1000, outsideIP + ":7"

	s := newSite(t)
	s.threeVPCs()
	s.vpc(vpcID(vpcA)).Account, s.vpc(vpcID(vpcB)).Account = "111111111111", "222222222222"
	s.boot()
	s.outside.listen(7)
	host := s.hosts[0]
	greedy, neighbour := s.by(vpcA, "10.1.1.10"), s.by(vpcB, "10.2.1.10")

	look := func() {
		host.onHost(func() {
			var err error
			host.host.Throttled, err = host.k.ThrottledAddresses(capacity)
			require.NoError(t, err)
			host.update()
		})
	}

	first := greedy.connected(world)
	for range capacity / 3 {
		greedy.connected(world)
	}
	look()
	if len(host.host.Throttled) > 0 {
		t.Fatalf("%v is throttled with a third of the table", host.host.Throttled)
	}

	for range capacity / 4 {
		greedy.connected(world)
	}
	look()
	if want := []netip.Prefix{netip.PrefixFrom(greedy.iface.PublicIP, 32)}; !slices.Equal(host.host.Throttled, want) {
		t.Fatalf("throttled are %v, want %v", host.host.Throttled, want)
	}

	if greedy.reaches(world) || s.outside.reaches(hostPort(greedy.iface.PublicIP, 22)) {
		t.Error("the throttled guest gets further connections")
	}
	testkit.Wait(t, lostAfter, "its open connection", func() bool { return talks(first) })
	neighbour.connected(world)

	host.onHost(func() { require.NoError(t, run("conntrack", "-F")) })
	look()
	greedy.connected(world)
}

// The limit is the same for all namespaces, but each counts only its own entries.
func TestFullVPCLeavesOthersAlone(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)

	w := newWorld(t)
	w.twins()
	w.boot()
	for _, vpc := range []int{0x10, 0x20} {
		w.guests[eniID(vpc|0xb)].listen(22)
	}

	require.NoError(t, w.k.InNamespace(vpcID(1), func() error {
		const established, assured = 3, 6
		_, capacity, err := conntrack.Usage()
		require.NoError(t, err)

		for n := 0; n <= capacity; n++ {
			from := netip.AddrPortFrom(netip.AddrFrom4([4]byte{192, 88, 99, byte(n >> 16)}), uint16(n))
			to := netip.MustParseAddrPort("10.9.0.11:22")
			c := conntrack.MigratedFlow{
				Protocol: unix.IPPROTO_TCP, From: from, To: to, ReplyFrom: to, ReplyTo: from, State: established, Status: assured, Seconds: 600,
			}
			if err := c.Restore(); err != nil {
				if errors.Is(err, unix.ENOMEM) {
					return nil
				}
				return err
			}
		}
		return errors.New("the table took more entries than its limit")
	}))

	if w.guests[eniID(0x1a)].reaches("10.9.0.11:22") {
		t.Error("the full VPC takes another connection, so the test shows nothing")
	}
	w.guests[eniID(0x2a)].connected("10.9.0.11:22")
}
