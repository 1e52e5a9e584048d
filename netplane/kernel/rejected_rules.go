package kernel

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
)

// ruleKey identifies an iptables rule that was generated from a security group rule or a network ACL entry.
type ruleKey struct {
	family             plan.Family // IPv4 or IPv6
	table, chain, rule string      // rule is the rule's text, without its chain
}

// String returns the rule as arguments of iptables.
func (r ruleKey) String() string {
	s := fmt.Sprintf("-t %s -A %s %s", r.table, r.chain, r.rule)
	if r.family == plan.IPv6 {
		s += " (IPv6)"
	}
	return s
}

// retryRejectedAfter is the number of applyTables calls after which a rejected rule is tried again. A missing kernel
// module may have been installed by then.
const retryRejectedAfter = 30

// scratchChain is the chain in which rules are tested. No rule jumps to it, so it affects no packet.
const scratchChain = "try"

// applyTables makes the iptables tables (ip) and ebtables tables (bridge) of a VPC's namespace match the plan, and
// reports whether it changed any. It runs in that namespace. If the kernel rejects a rule of a security group or
// network ACL, the other rules are still written, and rejectedRulesError reports the omitted rule.
func (k *Kernel) applyTables(ctx context.Context, namespace string, ip, bridge []plan.Table) (bool, error) {
	s := k.tableCache(namespace)
	s.expireRejected(ip)
	changed, err := k.writeTables(ctx, namespace, s.withoutRejected(ip), bridge)
	if err == nil || ctx.Err() != nil || !errors.As(err, new(*exec.ExitError)) {
		return changed, err
	}

	// iptables-restore failed. Find the rules that caused the failure, and write the tables without them.
	if found, tryErr := k.findRejected(ctx, s, namespace, ip); tryErr != nil || !found {
		return changed, errors.Join(err, tryErr)
	}
	return k.writeTables(ctx, namespace, s.withoutRejected(ip), bridge)
}

// expireRejected forgets the rejected rules that tables no longer contains. After retryRejectedAfter calls, it forgets
// all rejected rules, so that they are tried again.
func (s *tableState) expireRejected(tables []plan.Table) {
	if len(s.rejected) == 0 {
		return
	}

	s.retryIn--
	if s.retryIn <= 0 {
		s.rejected = nil
	}

	maps.DeleteFunc(s.rejected, func(r ruleKey, _ bool) bool {
		return !slices.ContainsFunc(chainsOf(tables, r.family, r.table), func(c plan.Chain) bool { return c.Name == r.chain && slices.Contains(c.Rules, r.rule) })
	})
}

// isUserChain reports whether a chain holds rules that a user of the cloud wrote: those of a security group or a
// network ACL.
func isUserChain(chain string) bool {
	return strings.HasPrefix(chain, "sg-") || strings.HasPrefix(chain, "acl-")
}

// withoutRejected returns the tables without the rules that the kernel rejected. Omitting a security group rule is
// safe, because such a rule can only allow traffic. An ACL entry may deny traffic, so an ACL's chain drops everything
// from the rejected entry onward.
func (s *tableState) withoutRejected(tables []plan.Table) []plan.Table {
	if len(s.rejected) == 0 {
		return tables
	}
	out := slices.Clone(tables)
	for n, t := range out {
		out[n].Chains = slices.Clone(t.Chains)
		for m, c := range out[n].Chains {
			out[n].Chains[m].Rules = s.acceptedRules(t, c)
		}
	}
	return out
}

// acceptedRules returns a chain's rules without those that the kernel rejected. An ACL's chain ends with a DROP in
// place of its first rejected rule.
func (s *tableState) acceptedRules(t plan.Table, c plan.Chain) []string {
	refused := func(rule string) bool { return s.rejected[ruleKey{t.Family, t.Name, c.Name, rule}] }
	if strings.HasPrefix(c.Name, "acl-") {
		if at := slices.IndexFunc(c.Rules, refused); at >= 0 {
			return append(c.Rules[:at:at], "-j DROP")
		}
		return c.Rules
	}
	return slices.DeleteFunc(slices.Clone(c.Rules), refused)
}

// findRejected tests the rules of security groups and ACLs in the scratch chain, and records those that the kernel
// rejects. It reports whether it found any new ones.
func (k *Kernel) findRejected(ctx context.Context, s *tableState, namespace string, tables []plan.Table) (found bool, err error) {
	s.valid = false // writing the scratch chain changes the kernel's tables, so the cached copy is stale
	for _, t := range tables {
		var rules []ruleKey
		for _, c := range t.Chains {
			if !isUserChain(c.Name) || (s.ip != nil && slices.ContainsFunc(chainsOf(s.ip, t.Family, t.Name), func(o plan.Chain) bool { return o.Name == c.Name && slices.Equal(o.Rules, c.Rules) })) {
				continue // only changed user chains are suspects; the kernel has accepted the unchanged ones
			}
			for _, r := range c.Rules {
				if of := (ruleKey{t.Family, t.Name, c.Name, r}); !s.rejected[of] {
					rules = append(rules, of)
				}
			}
		}

		if len(rules) == 0 {
			continue
		}
		if err := k.tryRules(ctx, t.Family, t.Name, nil); err != nil {
			return found, fmt.Errorf("test rules%s: %w", in(namespace), err)
		}

		bad, err := k.bisectRejected(ctx, rules)
		if err != nil {
			return found, err
		}
		for _, r := range bad {
			if s.rejected == nil {
				s.rejected = map[ruleKey]bool{}
			}
			s.rejected[r], s.retryIn, found = true, retryRejectedAfter, true
			k.log.Error("skipping a rule that the kernel rejected", "namespace", namespace, "rule", r.String())
		}

		if _, err := k.runCommand(ctx, fmt.Sprintf("*%s\n-F %s\n-X %s\nCOMMIT\n", t.Name, scratchChain, scratchChain), t.Family.Program()+"-restore", k.restoreArgs()...); err != nil {
			return found, err
		}
	}
	return found, nil
}

// chainsOf returns the chains of the table with the given IP version and name.
func chainsOf(tables []plan.Table, f plan.Family, name string) []plan.Chain {
	if i := slices.IndexFunc(tables, func(t plan.Table) bool { return t.Family == f && t.Name == name }); i >= 0 {
		return tables[i].Chains
	}
	return nil
}

// bisectRejected returns those of the rules that the kernel rejects. It tries them all at once, and if that fails, each
// half in turn.
func (k *Kernel) bisectRejected(ctx context.Context, rules []ruleKey) ([]ruleKey, error) {
	switch err := k.tryRules(ctx, rules[0].family, rules[0].table, rules); {
	case err == nil:
		return nil, nil
	case ctx.Err() != nil || !errors.As(err, new(*exec.ExitError)):
		return nil, err
	case len(rules) == 1:
		return rules, nil
	}

	first, err := k.bisectRejected(ctx, rules[:len(rules)/2])
	if err != nil {
		return nil, err
	}
	second, err := k.bisectRejected(ctx, rules[len(rules)/2:])
	return append(first, second...), err
}

// tryRules writes rules into the scratch chain, to test whether the kernel accepts them. It replaces each rule's target
// with RETURN, because the target chain may not exist yet.
func (k *Kernel) tryRules(ctx context.Context, f plan.Family, table string, rules []ruleKey) error {
	var b strings.Builder
	fmt.Fprintf(&b, "*%s\n:%s - [0:0]\n", table, scratchChain)
	for _, r := range rules {
		match := r.rule
		for _, verb := range []string{"-j ", "-g "} {
			if at := strings.LastIndex(match, verb); at >= 0 {
				match = match[:at]
			}
		}
		fmt.Fprintf(&b, "-A %s %s -j RETURN\n", scratchChain, match)
	}

	b.WriteString("COMMIT\n")
	_, err := k.runCommand(ctx, b.String(), f.Program()+"-restore", k.restoreArgs()...)
	return err
}

// rejectedRulesError returns an error that lists all omitted rules, or nil if there are none.
func (k *Kernel) rejectedRulesError() error {
	var errs []error
	for _, namespace := range slices.Sorted(maps.Keys(k.tables)) {
		for r := range k.tables[namespace].rejected {
			errs = append(errs, fmt.Errorf("%s: skipped a rule that the kernel rejected: %s", namespace, r))
		}
	}
	slices.SortFunc(errs, func(a, b error) int { return strings.Compare(a.Error(), b.Error()) })
	return errors.Join(errs...)
}
