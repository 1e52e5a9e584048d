package hostnet

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// inKernel is a set whose network is in this machine's kernel, with the names of a test.
func inKernel(t testing.TB, members int) (*assigned.Set, *planner, *kernel.Kernel) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "iptables-save", "ebtables-save")
	a, p := sharePlanner(t)
	p.cfg.Prefix = fmt.Sprintf("mt-ag-%x", os.Getpid()&0xffff)
	p.cfg.Underlay, p.cfg.PublicPool = netip.MustParseAddr("127.9.1.1"), netip.MustParsePrefix("198.18.99.0/26")
	k, err := kernel.New(kernel.Config{Prefix: p.cfg.Prefix, StateDir: t.TempDir()})
	require.NoError(t, err)
	t.Cleanup(func() {
		if err := k.Cleanup(context.Background()); err != nil {
			t.Error(err)
		}
	})
	full(t, a, members)
	s, err := p.next(a.NextView(true), environment{})
	require.NoError(t, err)
	require.NoError(t, k.Apply(t.Context(), s.full.desired))
	return a, p, k
}

// TestDifferencesInTheKernel checks that a full resync finds nothing to do after any incremental change.
func TestDifferencesInTheKernel(t *testing.T) {
	a, p, k := inKernel(t, 30)
	r := rand.New(rand.NewPCG(testkit.Seed(t), 0))
	alone := 0
	for range 60 {
		n := r.IntN(40)
		u := new(agentpb.Update)
		switch key := "boot/" + fmt.Sprintf("i-%017x", n); {
		case r.IntN(4) == 0:
			for _, key := range []string{"nic/" + eniOf(n), "remote/" + eniOf(n), key} {
				if a.Item(key) != nil {
					u.Del = append(u.Del, key)
				}
			}
		case a.Item(key) == nil && r.IntN(3) > 0:
			u.Put = []*agentpb.Item{member(n, n+1, r.IntN(2)), elsewhere(n, n+1, r.IntN(10))}
		case a.Item("remote/"+eniOf(n)) == nil:
			u.Put = []*agentpb.Item{member(n, n+1, n%2), guestHere(n, n+1, []string{"", fmt.Sprint("198.18.99.", n+1)}[r.IntN(2)])}
		default:
			u.Put = fabric(&agentpb.Route{Destination: "192.88.99.0/24", Target: eniOf(n)})[:1]
		}
		update(t, a, u)
		s, err := p.next(a.NextView(true), environment{})
		require.NoError(t, err)
		if s.after != nil {
			err = k.Amend(t.Context(), s.before.desired, s.after.desired)
		}
		steps := k.LastSteps()
		switch {
		case s.after == nil || errors.Is(err, kernel.ErrNeedsFullPlan):
		case err != nil:
			t.Fatal(err)
		default:
			alone++
			if missed := k.DiffFromAmended(s.full.desired); len(missed) > 0 {
				t.Errorf("%v: missed %q", u, missed)
			}
		}
		require.NoError(t, k.Apply(t.Context(), s.full.desired))
		if left := k.LastSteps(); len(left) > 0 && !errors.Is(err, kernel.ErrNeedsFullPlan) {
			t.Fatalf("%v:\n%s\nleft\n%s", u, strings.Join(steps, "\n"), strings.Join(left, "\n"))
		}
	}
	if alone < 30 {
		t.Errorf("only %d of 60 changes were made by themselves", alone)
	}
}

// BenchmarkOneMoreMember is what an agent does for one more instance on another host, in VPCs of many: the update on
// disk, the plan, and the kernel.
func BenchmarkOneMoreMember(b *testing.B) {
	for _, members := range []int{200, 2000, 20000} {
		b.Run(fmt.Sprint(members), func(b *testing.B) {
			a, p, k := inKernel(b, members)
			size, n := appended(a), members+2
			for b.Loop() {
				n++
				update(b, a, &agentpb.Update{Put: []*agentpb.Item{member(n, n+1, 0), elsewhere(n, n+1, n%10)}})
				s, err := p.next(a.NextView(false), environment{})
				if err != nil || s.full != nil {
					b.Fatalf("the whole VPC was planned, %v", err)
				}
				require.NoError(b, errors.Join(k.Amend(b.Context(), s.before.desired, s.after.desired), k.EndRevoked()))
			}
			b.ReportMetric(float64(appended(a)-size)/float64(b.N), "saved-B/op")
		})
	}
}
