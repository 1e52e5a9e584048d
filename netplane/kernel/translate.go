package kernel

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/google/nftables/xt"
	"github.com/mdlayher/netlink"

	"github.com/micacloud/mica/netplane/plan"
)

// natRule is a one-to-one NAT rule, which replaces one IPv4 address with another and has no other conditions.
type natRule struct {
	target   string     // the iptables action: "DNAT" changes the destination, and "SNAT" the source
	from, to netip.Addr // the original address, and its replacement
}

// parseNATRule parses a one-to-one NAT rule in iptables syntax. It returns false for any other rule.
func parseNATRule(rule string) (t natRule, ok bool) {
	f := strings.Fields(rule)
	if len(f) != 6 || f[2] != "-j" {
		return t, false
	}

	t.target = f[3]
	switch f[0] + " " + f[3] + " " + f[4] {
	case "-d DNAT --to-destination", "-s SNAT --to-source":
	default:
		return t, false
	}

	from, err := netip.ParsePrefix(f[1])
	if err != nil || from.Bits() != 32 {
		return t, false
	}
	t.from = from.Addr()
	t.to, err = netip.ParseAddr(f[5])
	return t, err == nil && t.to.Is4()
}

// rewriteNATChains rewrites chains of one-to-one NAT rules over netlink, in one transaction. These rules change
// whenever an instance with a public address starts or stops, and starting iptables-restore would slow that down. names
// lists the chains to write, as "table/chain", and tables has their rules. If one of them is not a chain of such rules,
// it writes nothing and returns false.
func (k *Kernel) rewriteNATChains(names []string, tables []plan.Table, namespace string) (done bool, err error) {
	var chains []plan.Chain
	for _, t := range tables {
		for _, c := range t.Chains {
			if slices.Contains(names, t.Name+"/"+c.Name) {
				if t.Name != "nat" || c.Policy != "" {
					return false, nil
				}
				chains = append(chains, c)
			}
		}
	}
	if len(chains) != len(names) { // a named chain is not in tables, so it must be deleted, which is left to iptables-restore
		return false, nil
	}

	rules := 0
	for _, c := range chains {
		rules += len(c.Rules)
	}
	conn, err := nftables.New(nftables.WithSockOptions(socketBuffersFor(rules)))
	if err != nil {
		return false, fmt.Errorf("open nftables: %w", err)
	}

	nat := &nftables.Table{Family: nftables.TableFamilyIPv4, Name: "nat"}
	for _, c := range chains {
		chain := &nftables.Chain{Table: nat, Name: c.Name}
		conn.FlushChain(chain)
		for _, r := range c.Rules {
			t, ok := parseNATRule(r)
			if !ok {
				return false, nil
			}
			conn.AddRule(&nftables.Rule{Table: nat, Chain: chain, Exprs: t.expressions()})
		}
	}
	return true, k.runStep("rewrite "+strings.Join(names, ", ")+in(namespace), conn.Flush)
}

// socketBuffersFor returns a socket option that makes the buffers large enough for a transaction with that many rules.
// The transaction is sent in one piece, and the kernel queues all replies before the first is read. The default buffers
// overflow at a few hundred rules. The sizes are only limits, so unused space costs no memory.
func socketBuffersFor(rules int) nftables.SockOption {
	const most = 4 << 10 // the most bytes that one rule needs, including the kernel's overhead for a message
	size := 1<<20 + rules*most
	return func(c *netlink.Conn) error {
		return errors.Join(c.SetReadBuffer(size), c.SetWriteBuffer(size))
	}
}

// expressions returns the rule as instructions for nf_tables, the kernel's packet filter. They are the same that
// iptables itself would write, so that iptables-save can still print the rule.
func (t natRule) expressions() []expr.Any {
	const sourceOffset, destinationOffset = 12, 16 // the byte offsets of the two addresses in an IPv4 header
	offset := uint32(destinationOffset)
	target := &expr.Target{Name: t.target, Rev: 2, Info: &xt.NatRange2{NatRange: xt.NatRange{
		Flags: uint(xt.NatRangeMapIPs), MinIP: t.to.AsSlice(), MaxIP: t.to.AsSlice(),
	}}}
	if t.target == "SNAT" {
		offset = sourceOffset
		// SNAT uses version 0 of the kernel's interface. Its argument is the C struct nf_nat_ipv4_multi_range_compat:
		// the number of ranges, flags, the first and last address, and an unused port range.
		info := binary.NativeEndian.AppendUint32(nil, 1)
		info = binary.NativeEndian.AppendUint32(info, uint32(xt.NatRangeMapIPs))
		info = append(append(info, t.to.AsSlice()...), t.to.AsSlice()...)
		target.Rev, target.Info = 0, new(xt.Unknown(append(info, 0, 0, 0, 0)))
	}

	return []expr.Any{
		&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseNetworkHeader, Offset: offset, Len: 4},
		&expr.Cmp{Op: expr.CmpOpEq, Register: 1, Data: t.from.AsSlice()},
		&expr.Counter{},
		target,
	}
}
