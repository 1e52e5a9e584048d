package kernel

import (
	"fmt"
	"net/netip"
	"os/exec"
	"slices"
	"strings"
	"sync"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// applyRelay lets a load balancer relay connections: forward them so that the targets (its backend servers) see the
// clients' addresses. It runs in the load balancer's network namespace.
//
// The load balancer's proxy, HAProxy, would need root to connect from a client's address. Instead it connects to the
// client's address, from an address in plan.RelayRange that stands for the target. NAT then makes the target the
// destination, and the client the source. This function lets programs bind to addresses in that range, and adds the
// rule that changes the source.
//
// If b.Relays later becomes false, the address and the rule stay. They have no effect unless HAProxy opens such
// connections.
func (k *Kernel) applyRelay(b plan.ServiceNamespace) error {
	if !b.Relays {
		return nil
	}

	lo, err := netlink.LinkByName("lo")
	if err != nil {
		return fmt.Errorf("find the loopback device: %w", err)
	}

	// An address on the loopback device lets programs bind to every address in its prefix.
	own := plan.Address{Link: "lo", Prefix: netip.PrefixFrom(plan.RelayRange.Addr().Next(), plan.RelayRange.Bits())}
	if err := k.applyAddresses(lo, plan.Namespace{Name: b.Name, Addresses: []plan.Address{own}}); err != nil {
		return err
	}
	if err := k.applyLink(lo, nil, 0, b.Name); err != nil {
		return err
	}

	conn, err := nftables.New()
	if err != nil {
		return fmt.Errorf("open nftables: %w", err)
	}
	table := &nftables.Table{Family: nftables.TableFamilyIPv4, Name: "relay"}
	chain := &nftables.Chain{
		Table: table, Name: "source", Type: nftables.ChainTypeNAT, Hooknum: nftables.ChainHookPostrouting,
		// Run after iptables' nat table, whose rules take precedence.
		Priority: nftables.ChainPriorityRef(*nftables.ChainPriorityNATSource + 10),
	}
	chains, err := conn.ListChainsOfTableFamily(table.Family)
	if err != nil || slices.ContainsFunc(chains, func(c *nftables.Chain) bool { return c.Table.Name == table.Name }) {
		return err // nil if the chain exists; it then has its rule, because one transaction created both
	}

	conn.AddTable(table)
	conn.AddChain(chain)
	conn.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: relayRule()})
	return k.runStep("add the relay rule"+in(b.Name), conn.Flush)
}

// CanReturnReplies reports whether the kernel can send a target's replies back through the load balancer that forwarded
// the request. That needs special rules if the load balancer kept the client's source address, because the replies are
// then addressed to the client. It tests those rules once, in a temporary network namespace.
var CanReturnReplies = sync.OnceValue(func() bool {
	return netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		for _, command := range []string{
			"iptables -t mangle -A PREROUTING -m connmark --mark 1 -j TEE --gateway 169.254.0.1",
			"ebtables -t nat -A POSTROUTING --mark 1 -j snat --to-src 0e:00:00:00:00:01",
		} {
			args := strings.Fields(command)
			if err := exec.Command(args[0], args[1:]...).Run(); err != nil {
				return err
			}
		}
		return nil
	}) == nil
})

// relayRule returns the nftables rule "ip saddr 240.0.0.0/4 snat to ct original ip daddr", which iptables cannot
// express. It replaces a source address in plan.RelayRange with the connection's original destination, which is the
// client's address.
func relayRule() []expr.Any {
	const sourceOffset = 12 // in the IPv4 header
	return []expr.Any{
		&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseNetworkHeader, Offset: sourceOffset, Len: 4},
		&expr.Cmp{Op: expr.CmpOpGte, Register: 1, Data: plan.RelayRange.Addr().AsSlice()},
		&expr.Ct{Register: 1, Key: expr.CtKeyDST},
		&expr.NAT{Type: expr.NATTypeSourceNAT, Family: unix.NFPROTO_IPV4, RegAddrMin: 1},
	}
}
