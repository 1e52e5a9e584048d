package kernel_test

import (
	"testing"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
)

// Each case runs a typical firewall beside Mica's, in a test namespace.
func TestFilterChains(t *testing.T) {
	testkit.NeedRoot(t)
	drop := nftables.ChainPolicyDrop
	link := func(name string, verdict expr.Any) []expr.Any {
		return []expr.Any{&expr.Meta{Key: expr.MetaKeyIIFNAME, Register: 1}, &expr.Cmp{Op: expr.CmpOpEq, Register: 1, Data: []byte(name)}, verdict}
	}
	accept, refuse := &expr.Verdict{Kind: expr.VerdictAccept}, &expr.Reject{Type: unix.NFT_REJECT_ICMPX_UNREACH, Code: unix.NFT_REJECT_ICMPX_ADMIN_PROHIBITED}
	for _, c := range []struct {
		name   string
		policy *nftables.ChainPolicy
		rules  [][]expr.Any
		called [][]expr.Any // of a chain that the first one calls
		want   kernel.FilterChain
	}{
		{"open", nil, nil, nil, kernel.FilterChain{Empty: true}},
		{"drops by policy", &drop, [][]expr.Any{link("eth0", accept)}, nil, kernel.FilterChain{DropsByDefault: true}},
		{"rejects at its end, as firewalld", nil, [][]expr.Any{link("eth0", accept), {&expr.Counter{}, refuse}}, nil, kernel.FilterChain{DropsByDefault: true}},
		{"drops what is of one link", nil, [][]expr.Any{link("eth0", &expr.Verdict{Kind: expr.VerdictDrop})}, nil, kernel.FilterChain{}},
		{"lets our links pass", &drop, [][]expr.Any{link("mica-", accept)}, nil, kernel.FilterChain{DropsByDefault: true, MentionsMicaLinks: true}},
		{"lets our links pass in another chain", &drop, nil, [][]expr.Any{link("mica-", accept)}, kernel.FilterChain{DropsByDefault: true, Empty: true, MentionsMicaLinks: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			onThread(t, func() {
				require.NoError(t, unix.Unshare(unix.CLONE_NEWNET))
				n, err := nftables.New()
				require.NoError(t, err)
				table := n.AddTable(&nftables.Table{Name: "mine", Family: nftables.TableFamilyINet})
				chain := n.AddChain(&nftables.Chain{Name: "fwd", Table: table, Type: nftables.ChainTypeFilter, Hooknum: nftables.ChainHookForward, Priority: nftables.ChainPriorityFilter, Policy: c.policy})
				called := n.AddChain(&nftables.Chain{Name: "zone", Table: table})
				for _, e := range c.rules {
					n.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: e})
				}
				for _, e := range c.called {
					n.AddRule(&nftables.Rule{Table: table, Chain: called, Exprs: e})
				}
				require.NoError(t, n.Flush())
				got, err := kernel.FilterChains("mica")
				require.NoError(t, err)
				c.want.Family, c.want.Table, c.want.Name, c.want.Hook = "inet", "mine", "fwd", "forward"
				if len(got) != 1 || got[0] != c.want {
					t.Errorf("%+v, want %+v", got, c.want)
				}
			})
		})
	}
}
