package kernel

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/coreos/go-iptables/iptables"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// inEmptyNamespace runs fn in a new network namespace, after a shell script has prepared it.
func inEmptyNamespace(t *testing.T, script string, fn func() error) {
	t.Helper()
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "iptables", "iptables-save", "ebtables-save")
	err := netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		if out, err := exec.Command("sh", "-ec", script).CombinedOutput(); err != nil {
			return errors.Join(err, errors.New(string(out)))
		}
		return fn()
	})
	require.NoError(t, err)
}

func TestHostJumps(t *testing.T) {
	const chain, jump, drop = "iptables -N MT-INPUT; ", "iptables -A INPUT -j MT-INPUT; ", "iptables -A INPUT -j DROP; "
	planned := plan.HostNamespace{
		ChainPrefix: "MT-",
		Tables:      []plan.Table{{Name: "filter", Chains: []plan.Chain{{Name: "MT-INPUT"}}}},
		Jumps:       []plan.Jump{{Table: "filter", Chain: "INPUT", To: "MT-INPUT"}},
	}
	// A move is a single step, so no crash leaves the host without the jump.
	move := []string{"iptables-restore filter/INPUT -j MT-INPUT"}
	const remove = "delete rule filter/INPUT -j MT-INPUT"
	for _, c := range []struct {
		name, before string
		plan         plan.HostNamespace
		steps        []string
		targets      string // of INPUT's rules afterwards
	}{
		{"missing", drop, planned, []string{"iptables-restore filter/MT-INPUT", "insert rule filter/INPUT -j MT-INPUT"}, "MT-INPUT DROP"},
		{"behind a foreign rule", chain + drop + jump, planned, move, "MT-INPUT DROP"},
		{"twice", chain + jump + jump + drop, planned, move, "MT-INPUT DROP"},
		{"behind another Mica", chain + "iptables -N B-INPUT; iptables -A INPUT -j B-INPUT; " + jump, planned, nil, "B-INPUT MT-INPUT"},
		{"obsolete", chain + jump + drop + jump, plan.HostNamespace{ChainPrefix: "MT-"},
			[]string{remove, remove, "iptables-restore filter/MT-INPUT"}, "DROP"},
	} {
		t.Run(c.name, func(t *testing.T) {
			inEmptyNamespace(t, c.before, func() error {
				k, err := New(Config{Prefix: "mt", StateDir: t.TempDir()})
				if err != nil {
					return err
				}
				if err := k.applyHostFilters(t.Context(), c.plan); err != nil {
					return err
				}
				rules, err := ListRules(t.Context(), "filter", "INPUT")
				if err != nil {
					return err
				}
				targets := strings.ReplaceAll(strings.Join(rules[1:], " "), "-A INPUT -j ", "")
				if targets != c.targets || !slices.Equal(k.steps, c.steps) {
					t.Errorf("INPUT has %q after %q, want %q after %q", targets, k.steps, c.targets, c.steps)
				}
				return nil
			})
		})
	}
}

func TestHungIPTablesDoesNotBlockTheCaller(t *testing.T) {
	inEmptyNamespace(t, "", func() error {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		_, err := withIPTables(ctx, func(*iptables.IPTables) (any, error) {
			cancel()
			<-t.Context().Done() // hangs until the test has ended
			return nil, nil
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want the context's error", err)
		}
		return nil
	})
}

func TestTrySetMatchLeavesNoRule(t *testing.T) {
	inEmptyNamespace(t, "", func() error {
		if err := TrySetMatch(t.Context()); err != nil {
			return err
		}
		rules, err := ListRules(t.Context(), "filter", "FORWARD")
		if !slices.Equal(rules, []string{"-P FORWARD ACCEPT"}) {
			t.Errorf("the caller's FORWARD chain is %q", rules)
		}
		return err
	})
}

func TestForwardingStaysOnForAnotherMica(t *testing.T) {
	const forward = "net/ipv4/ip_forward"
	for chain, want := range map[string]string{"B-FORWARD": "1\n", "DOCKER-FORWARD": "0\n"} {
		inEmptyNamespace(t, "echo 1 > "+sysctlDir+forward+"; iptables -N "+chain+"; iptables -A FORWARD -j "+chain, func() error {
			k, err := New(Config{Prefix: "mt", StateDir: t.TempDir()})
			if err != nil {
				return err
			}
			if err := errors.Join(k.rememberSysctl(forward, "0"), k.restoreSysctls(t.Context())); err != nil {
				return err
			}
			got, err := os.ReadFile(sysctlDir + forward)
			if string(got) != want {
				t.Errorf("with a jump to %s, ip_forward is %q, want %q", chain, got, want)
			}
			return err
		})
	}
}
