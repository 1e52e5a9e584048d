package kernel

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"

	"github.com/micacloud/mica/netplane/plan"
)

// FilterChain is a list of firewall rules in nftables, Linux's packet filter, that sees all forwarded or all incoming
// packets. A packet must pass every such chain, because "accept" in one chain does not skip the others.
type FilterChain struct {
	Family, Table, Name string // in the notation of the nft command
	Hook                string // the packets that it sees: "forward" or "input"
	DropsByDefault      bool   // the chain drops every packet that none of its rules accepts
	Empty               bool   // it has no rules
	MentionsMicaLinks   bool   // the chain drops by default, but its table has rules that name Mica's network devices
}

// String names the chain as nft does.
func (c FilterChain) String() string { return c.Family + " " + c.Table + " " + c.Name }

var (
	// filterHooks has nft's names for the hooks (points on a packet's path) whose chains are listed.
	filterHooks = map[nftables.ChainHook]string{*nftables.ChainHookForward: "forward", *nftables.ChainHookInput: "input"}
	// families has nft's names for the kinds of tables that see IP packets; inet is both IPv4 and IPv6.
	families = map[nftables.TableFamily]string{nftables.TableFamilyINet: "inet", nftables.TableFamilyIPv4: "ip", nftables.TableFamilyIPv6: "ip6"}
)

// FilterChains lists the nftables chains that incoming or forwarded IP packets must pass on this host. They include the
// chains of iptables and ip6tables. prefix begins the names of Mica's devices and chains.
func FilterChains(prefix string) ([]FilterChain, error) {
	c, err := nftables.New()
	if err != nil {
		return nil, fmt.Errorf("nf_tables: %w", err)
	}
	chains, err := c.ListChains()
	if err != nil {
		return nil, fmt.Errorf("list the chains of nf_tables: %w", err)
	}

	var out []FilterChain
	for _, chain := range chains {
		if chain.Hooknum == nil || chain.Type != nftables.ChainTypeFilter || families[chain.Table.Family] == "" || filterHooks[*chain.Hooknum] == "" {
			continue
		}

		f := FilterChain{
			Family: families[chain.Table.Family], Table: chain.Table.Name, Name: chain.Name, Hook: filterHooks[*chain.Hooknum],
			DropsByDefault: chain.Policy != nil && *chain.Policy == nftables.ChainPolicyDrop,
		}
		rules, err := c.GetRules(chain.Table, chain)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", f, err)
		}
		f.Empty = len(rules) == 0
		f.DropsByDefault = f.DropsByDefault || (!f.Empty && dropsAll(rules[len(rules)-1]))

		for _, other := range chains { // a rule for Mica's devices may be in any chain that this chain calls
			if f.MentionsMicaLinks || !f.DropsByDefault || other.Table.Name != chain.Table.Name || other.Table.Family != chain.Table.Family {
				continue
			}
			// Only iptables' FORWARD and INPUT chains jump to Mica's own chains, so ignore those for any other chain.
			if chain.Name != "FORWARD" && chain.Name != "INPUT" && strings.HasPrefix(other.Name, strings.ToUpper(prefix)+"-") {
				continue
			}
			if rules, err = c.GetRules(other.Table, other); err != nil {
				return nil, fmt.Errorf("read %s: %w", f, err)
			}
			f.MentionsMicaLinks = slices.ContainsFunc(rules, func(r *nftables.Rule) bool { return matchesMicaLinks(r, prefix) })
		}

		out = append(out, f)
	}
	return out, nil
}

// dropsAll reports whether a rule drops or rejects every packet that reaches it.
func dropsAll(r *nftables.Rule) bool {
	for _, e := range r.Exprs {
		switch e := e.(type) {
		case *expr.Counter, *expr.Log:
		case *expr.Reject:
			return true
		case *expr.Verdict:
			return e.Kind == expr.VerdictDrop
		default:
			return false
		}
	}
	return false
}

// matchesMicaLinks reports whether a rule matches on the name of the devices that connect the host to Mica's VPCs.
func matchesMicaLinks(r *nftables.Rule, prefix string) bool {
	link := false
	for _, e := range r.Exprs {
		switch e := e.(type) {
		case *expr.Meta:
			link = e.Key == expr.MetaKeyIIFNAME || e.Key == expr.MetaKeyOIFNAME
		case *expr.Cmp:
			if link && e.Op == expr.CmpOpEq && bytes.HasPrefix(e.Data, []byte(plan.GatewayNamePrefix(prefix))) {
				return true
			}
		}
	}
	return false
}
