package kernel

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"os"
	"os/exec"
	"reflect"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// addressFamily returns the number that netlink uses for an IP version.
func addressFamily(f plan.Family) int {
	if f == plan.IPv6 {
		return unix.AF_INET6
	}
	return unix.AF_INET
}

// applyFilters writes a VPC's sysctls, ipsets (address sets to which rules refer) and firewall rules, in the calling
// thread's namespace. It returns the ipsets as they were before, and whether any table of rules changed.
//
// The bridges' firewall (ebtables) may admit IPv6 frames only while the filters for IPv6 exist, or guests could send
// unchecked packets. When a VPC loses its last IPv6 CIDR block, the tables therefore change first. The sysctls and
// n.Guard6, the nftables rules that check IPv6 addresses, change afterwards.
func (k *Kernel) applyFilters(ctx context.Context, n plan.Namespace) (before setState, changed bool, err error) {
	if before, err = k.growSets(n); err != nil {
		return nil, false, err
	}

	// The VPC has no IPv6 now, but its IPv6 ipsets exist. Those are created first and destroyed last, so IPv6 rules may
	// remain too, even from before the agent restarted. Remove them.
	if n.Guard6 == nil && before.hasIPv6() {
		s := k.tableCache(n.Name)
		s.ipv6, s.valid = true, false
		if _, err := k.applyTables(ctx, n.Name, n.Tables, n.BridgeTables); err != nil {
			return nil, false, err
		}
		if err := errors.Join(k.applyGuard6(n.Name, nil), k.applyResponder(n.Name, nil)); err != nil {
			return nil, false, err
		}
		changed = true
	}

	if err := k.applySysctls(n.Sysctls, n.Name); err != nil {
		return nil, false, err
	}
	if n.Guard6 != nil {
		if err := k.applyGuard6(n.Name, n.Guard6); err != nil {
			return nil, false, err
		}
	}
	if err := k.applyMeter(n); err != nil {
		return nil, false, err
	}

	wrote, err := k.applyTables(ctx, n.Name, n.Tables, n.BridgeTables)
	return before, changed || wrote, err
}

// amendGuard6 rewrites the nftables rules that check a VPC's IPv6 addresses, if they differ between the old plan was
// and the new plan n.
func (k *Kernel) amendGuard6(was, n plan.Namespace) error {
	if reflect.DeepEqual(was.Guard6, n.Guard6) {
		return nil
	}
	return k.applyGuard6(n.Name, n.Guard6)
}

// ipv6Support caches the result of testIPv6. It is nil until the test has finished.
var ipv6Support atomic.Pointer[error]

// SupportsIPv6 returns nil if this host can run VPCs with IPv6, and otherwise says what is missing.
// The answer is kept for the life of the process, unless the test timed out.
func SupportsIPv6() error {
	if known := ipv6Support.Load(); known != nil {
		return *known
	}
	err := testIPv6()
	if !errors.Is(err, context.DeadlineExceeded) {
		ipv6Support.Store(&err)
	}
	return err
}

// testIPv6 returns an error if this host lacks something that IPv6 needs. To find out, it writes the IPv6 filters of a
// small VPC in a temporary network namespace.
func testIPv6() error {
	if _, err := os.Stat(sysctlDir + "net/ipv6"); err != nil {
		return errors.New("the kernel has no IPv6; remove ipv6.disable=1 from its command line")
	}
	for _, program := range []string{"ip6tables-save", "ip6tables-restore"} {
		if _, err := exec.LookPath(program); err != nil {
			return fmt.Errorf("%w: install the iptables package", err)
		}
	}

	if err := LoadBridgeNetfilter(); err != nil {
		return err
	}

	d, err := plan.Build(sampleHost())
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	err = netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return fmt.Errorf("create a network namespace: %w", err)
		}
		return writeIPv6Objects(ctx, d.Namespaces[0])
	})
	if err != nil {
		return errors.Join(err, ctx.Err())
	}
	return nil
}

// writeIPv6Objects writes the ipsets, IPv6 firewall rules and routing rules of n into the calling thread's namespace,
// and returns the first failure.
func writeIPv6Objects(ctx context.Context, n plan.Namespace) error {
	// Set legacyIPTables, so that an ip6tables-restore with the old backend waits for its global lock instead of
	// failing. The new backend ignores the option to wait.
	k := &Kernel{legacyIPTables: true, log: slog.New(slog.DiscardHandler), tables: map[string]*tableState{}}
	n.Name = ""

	if _, err := k.growSets(n); err != nil {
		return err
	}
	if _, err := k.syncTables(ctx, k.tableCache(""), plan.IPv6.Program(), "", plan.IPv6.Tables(n.Tables)); err != nil {
		return err
	}
	if err := k.applyGuard6("", n.Guard6); err != nil {
		return err
	}
	n.Guard6.Bridges = []string{"lo"}
	if err := k.applyResponder("", n.Guard6); err != nil {
		return err
	}
	return k.applyRoutingRules(n)
}

// sampleHost returns the host description from which testIPv6 builds its plan: one VPC with IPv4, IPv6, and an instance
// that acts as a router.
func sampleHost() plan.Host {
	const subnet, router, group = "subnet-00000001", "eni-00000001", "sg-00000001"
	block, block6 := netip.MustParsePrefix("10.0.0.0/24"), netip.MustParsePrefix("2001:db8::/64")
	ping := plan.Rule{Protocol: plan.ProtocolICMPv6, ICMPType: 128, ICMPCode: -1, Group: group}
	return plan.Host{VPCs: []plan.VPC{{
		ID: "vpc-00000001", CIDRs: []netip.Prefix{block}, CIDRs6: []netip.Prefix{block6},
		Subnets: []plan.Subnet{{ID: subnet, CIDR: block, CIDR6: block6, Routes: []plan.SubnetRoute{{To: plan.IPv6.Everywhere(), Target: router}}}},
		Groups:  []plan.Group{{ID: group, Ingress: []plan.Rule{ping}}},
		Interfaces: []plan.Interface{{
			ID: router, SubnetID: subnet, MAC: []byte{2, 0, 0, 0, 0, 1}, Groups: []string{group},
			PrivateIP: netip.MustParseAddr("10.0.0.4"), IPv6: []netip.Addr{netip.MustParseAddr("2001:db8::4")},
		}},
	}}}
}
