package probe

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// savedChain is a chain of firewall rules with its packet counters, as iptables-save -c prints it.
type savedChain struct {
	table, name string
	policy      string // the verdict for packets that no rule decides; "-" for a chain that is not built in
	packets     uint64 // the number of packets to which the policy applied
	rules       []savedRule
}

// savedRule is one rule of a savedChain.
type savedRule struct {
	text    string // without the counters
	packets uint64 // the number of packets that matched the rule
}

// parseCounters parses the output of iptables-save -c.
func parseCounters(r io.Reader) (out []savedChain) {
	table := ""
	lines := bufio.NewScanner(r)
	for lines.Scan() {
		line := lines.Text()
		var packets, bytes uint64
		switch {
		case strings.HasPrefix(line, "*"):
			table = line[1:]
		case strings.HasPrefix(line, ":"):
			c := savedChain{table: table}
			if _, err := fmt.Sscanf(line[1:], "%s %s [%d:%d]", &c.name, &c.policy, &packets, &bytes); err == nil {
				c.packets = packets
				out = append(out, c)
			}
		case strings.HasPrefix(line, "["):
			counters, rule, _ := strings.Cut(line, " ")
			if _, err := fmt.Sscanf(counters, "[%d:%d]", &packets, &bytes); err != nil {
				continue
			}
			name, _, _ := strings.Cut(strings.TrimPrefix(rule, "-A "), " ")
			if i := chainIndex(out, table, name); i >= 0 {
				out[i].rules = append(out[i].rules, savedRule{rule, packets})
			}
		}
	}
	return out
}

// chainIndex returns the position of a table's chain in list, or -1.
func chainIndex(list []savedChain, table, name string) int {
	return slices.IndexFunc(list, func(c savedChain) bool { return c.table == table && c.name == name })
}

// builtinChains lists tables and their built-in chains, in the order in which an incoming or forwarded packet passes
// them.
var builtinChains = [][2]string{{"raw", "PREROUTING"}, {"nat", "PREROUTING"}, {"filter", "INPUT"}, {"filter", "FORWARD"}, {"nat", "POSTROUTING"}}

// increasedCounters returns the rules and policies whose counters increased between two readings of a VPC's firewall,
// in the order in which a packet passes them.
func increasedCounters(vpc string, before, after []savedChain) (out []Counter) {
	met := map[string]bool{}
	var walk func(c savedChain)
	walk = func(c savedChain) {
		if met[c.table+c.name] {
			return
		}
		met[c.table+c.name] = true

		old := savedChain{}
		if i := chainIndex(before, c.table, c.name); i >= 0 {
			old = before[i]
		}

		for n, r := range c.rules {
			if (n < len(old.rules) && old.rules[n].text == r.text && old.rules[n].packets == r.packets) || r.packets == 0 {
				continue
			}
			out = append(out, Counter{vpc, c.table, r.text})
			if i := chainIndex(after, c.table, targetOf(r.text)); i >= 0 {
				walk(after[i])
			}
		}

		if c.policy != "-" && c.packets != old.packets {
			out = append(out, Counter{vpc, c.table, "-P " + c.name + " " + c.policy})
		}
	}

	for _, h := range builtinChains {
		if i := chainIndex(after, h[0], h[1]); i >= 0 {
			walk(after[i])
		}
	}
	return out
}

// targetOf returns a rule's target, which is a chain or a verdict such as ACCEPT.
func targetOf(rule string) string {
	words := strings.Fields(rule)
	for i, w := range words {
		if (w == "-j" || w == "-g") && i+1 < len(words) {
			return words[i+1]
		}
	}
	return ""
}

// readCounters returns the firewall chains and their counters for each namespace in list. It runs iptables-save or
// ip6tables-save, depending on the IP version f.
func readCounters(ctx context.Context, f plan.Family, list []plan.Namespace) (out [][]savedChain, err error) {
	for _, n := range list {
		var text []byte
		err := netns.In(n.Name, func() (err error) {
			text, err = exec.CommandContext(ctx, f.Program()+"-save", "-c").Output()
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("%s-save in %s: %w", f.Program(), n.Name, err)
		}
		out = append(out, parseCounters(bytes.NewReader(text)))
	}
	return out, nil
}
