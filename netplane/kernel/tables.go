package kernel

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
)

// tableState caches what is known about one namespace's firewall rules, so that they need not be read again.
type tableState struct {
	nat           []plan.Table       // the nat table that SetBalancerRules has added for a load balancer's targets
	balancerRules plan.BalancerRules // the input from which nat was built
	// keepsNAT means that the kernel's nat table must not be emptied, even while the field nat is nil. After Mica
	// restarts, the kernel still has the table that the previous process wrote, and the load balancer's HAProxy needs
	// it to reach its targets.
	keepsNAT bool
	// generation is the kernel's count of changes to the namespace's firewall, at the time when the rules last matched
	// this cache.
	generation uint32
	valid      bool         // the cached tables and generation can be trusted
	ip, bridge []plan.Table // the tables last written: ip with iptables and ip6tables, bridge with ebtables
	ipv6       bool         // the kernel may have IPv6 rules, so they must be read even if the plan has none
	jumps      []plan.Jump  // only for the host's namespace: the jumps from built-in chains to Mica's chains
	// printed records, by chainKey, how iptables-save prints each chain that Mica wrote. The two texts can differ, for
	// example by a protocol's name instead of its number.
	printed map[string]printedChain
	// rejected holds the rules that the kernel has refused. They are left out when the tables are written.
	rejected map[ruleKey]bool
	retryIn  int // the number of calls of applyTables until the rejected rules are tried again
}

// printedChain holds a chain's rules as Mica wrote them, and as iptables-save prints them.
type printedChain struct{ written, saved []string }

// savedTables is the parsed output of iptables-save or ebtables-save, by table name.
type savedTables map[string]*savedTable

// savedTable is one table of that output. Its maps are keyed by chain name.
type savedTable struct {
	order  []string            // the chain names, in the order of the output
	policy map[string]string   // a built-in chain's verdict if no rule decides, or "-" for other chains
	rules  map[string][]string // each rule without its leading "-A chain"
}

// parseSave reads the output of iptables-save or ebtables-save.
func parseSave(text string) savedTables {
	out := savedTables{}
	var t *savedTable
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		switch {
		case strings.HasPrefix(line, "*"):
			t = &savedTable{policy: map[string]string{}, rules: map[string][]string{}}
			out[line[1:]] = t
		case t == nil:
		case strings.HasPrefix(line, ":"):
			if f := strings.Fields(line[1:]); len(f) >= 2 {
				t.order = append(t.order, f[0])
				t.policy[f[0]] = f[1]
			}
		case strings.HasPrefix(line, "-A "):
			chain, rule, _ := strings.Cut(line[len("-A "):], " ")
			// iptables-save pads some matches with a second space.
			t.rules[chain] = append(t.rules[chain], strings.Join(strings.Fields(rule), " "))
		}

	}
	return out
}

// rules returns the rules of a chain, or nil if the table or the chain does not exist.
func (c savedTables) rules(table, chain string) []string {
	if t := c[table]; t != nil {
		return t.rules[chain]
	}
	return nil
}

// nftGeneration returns the firewall's generation number in the calling thread's namespace. nf_tables, the kernel's
// packet filter behind iptables, increments that number with every transaction that changes the firewall.
func nftGeneration() (uint32, error) {
	const getGen, attrID = 16, 1 // NFT_MSG_GETGEN, NFTA_GEN_ID
	req := nl.NewNetlinkRequest(unix.NFNL_SUBSYS_NFTABLES<<8|getGen, 0)
	req.AddData(&nl.Nfgenmsg{Version: nl.NFNETLINK_V0})
	msgs, err := req.Execute(unix.NETLINK_NETFILTER, 0)
	if err != nil {
		return 0, fmt.Errorf("read the nf_tables generation: %w", err)
	}

	for _, m := range msgs {
		attrs, err := nl.ParseRouteAttr(m[nl.SizeofNfgenmsg:])
		if err != nil {
			return 0, fmt.Errorf("parse the nf_tables generation: %w", err)
		}
		for _, a := range attrs {
			if a.Attr.Type == attrID && len(a.Value) == 4 {
				return binary.BigEndian.Uint32(a.Value), nil
			}
		}
	}
	return 0, fmt.Errorf("nf_tables returned no generation")
}

// tableCache returns the cached state of a namespace's rules, and creates it if necessary.
func (k *Kernel) tableCache(namespace string) *tableState {
	s := k.tables[namespace]
	if s == nil {
		s = &tableState{printed: map[string]printedChain{}}
		k.tables[namespace] = s
	}
	return s
}

// cacheIsCurrent reports whether the rules of the calling thread's namespace are unchanged since s was recorded.
func (k *Kernel) cacheIsCurrent(s *tableState) bool {
	if k.legacyIPTables || !s.valid {
		return false
	}
	g, err := nftGeneration()
	return err == nil && g == s.generation
}

func sameTables(a, b []plan.Table) bool {
	return slices.EqualFunc(a, b, func(a, b plan.Table) bool {
		return a.Name == b.Name && a.Family == b.Family && slices.EqualFunc(a.Chains, b.Chains, func(a, b plan.Chain) bool {
			return a.Name == b.Name && a.Policy == b.Policy && slices.Equal(a.Rules, b.Rules)
		})
	})
}

// writeTables makes the firewall of a namespace match the planned tables, and reports whether it changed any. ip has
// the tables for iptables and ip6tables, and bridge those for ebtables, which filters Ethernet frames. It runs in that
// namespace. Mica owns all tables there, so unplanned rules are removed.
func (k *Kernel) writeTables(ctx context.Context, namespace string, ip, bridge []plan.Table) (bool, error) {
	s := k.tableCache(namespace)
	wrote := false

	// If the cache is current, the differences can be computed without reading the kernel's rules.
	if k.cacheIsCurrent(s) && sameTables(s.bridge, bridge) {
		if sameTables(s.ip, ip) {
			return false, nil
		}
		if known, err := k.writeChangedChains(ctx, s, namespace, ip); known || err != nil {
			return true, err
		}
		wrote = true // another program wrote at the same time, so read everything below
	}

	s.valid = false
	changed := false
	for _, p := range s.programs(ip, bridge) {
		differed, err := k.syncTables(ctx, s, p.name, namespace, p.tables)
		if err != nil {
			return false, err
		}
		changed = changed || differed
	}

	var err error
	if changed {
		// Read the rules back, because another program may have changed them since syncTables wrote them.
		if _, err := k.verify(ctx, s, namespace, ip, bridge); err != nil {
			return false, err
		}
	} else if s.generation, err = nftGeneration(); err != nil && !k.legacyIPTables {
		return false, err
	}

	s.ip, s.bridge, s.valid = ip, bridge, true
	s.ipv6 = len(plan.IPv6.Tables(ip)) > 0
	return wrote || changed, nil
}

// program is one of the firewall programs iptables, ip6tables and ebtables, with the tables that it must write.
type program struct {
	name   string
	tables []plan.Table
}

// programs returns the firewall programs that a namespace uses, in the order in which they must write. The ebtables
// rules let IPv6 frames in, and the ip6tables rules filter those frames. So that no frame passes unfiltered, the
// ip6tables rules are added first and removed last.
func (s *tableState) programs(ip, bridge []plan.Table) []program {
	four, six := program{plan.IPv4.Program(), plan.IPv4.Tables(ip)}, program{plan.IPv6.Program(), plan.IPv6.Tables(ip)}
	frames := program{"ebtables", bridge}
	switch {
	case len(six.tables) > 0:
		s.ipv6 = true
		return []program{four, six, frames}
	case s.ipv6:
		return []program{four, frames, six}
	}
	return []program{four, frames}
}

// writeChangedChains writes the chains that differ from the cache, without reading any rules from the kernel. It
// reports whether the cache is still valid. Each table that is written advances the generation by one, so a larger
// advance means that another program has also written.
func (k *Kernel) writeChangedChains(ctx context.Context, s *tableState, namespace string, ip []plan.Table) (known bool, err error) {
	s.valid = false
	s.ipv6 = s.ipv6 || len(plan.IPv6.Tables(ip)) > 0

	tables := 0
	for _, f := range []plan.Family{plan.IPv4, plan.IPv6} {
		n, err := k.writeChangedFamily(ctx, s, namespace, f, f.Tables(ip))
		if err != nil {
			return false, err
		}
		tables += n
	}

	now, err := nftGeneration()
	if err != nil {
		return false, err
	}
	known = now == s.generation+uint32(tables)
	if known {
		s.ip, s.generation, s.valid = ip, now, true
	}
	return known, nil
}

// writeChangedFamily writes the IPv4 or IPv6 chains in want that differ from the cache. It returns the number of kernel
// transactions that this took.
func (k *Kernel) writeChangedFamily(ctx context.Context, s *tableState, namespace string, f plan.Family, want []plan.Table) (int, error) {
	read := savedTables{}
	for _, t := range f.Tables(s.ip) {
		read[t.Name] = toSavedTable(t)
	}

	input, names, tables := restoreInput(s, f.Program(), want, read)
	if len(names) == 0 {
		return 0, nil
	}

	if f == plan.IPv4 {
		if done, err := k.rewriteNATChains(names, want, namespace); done || err != nil {
			return 1, err
		}
	}
	return tables, k.runStep(fmt.Sprintf("%s-restore %s%s", f.Program(), strings.Join(names, ", "), in(namespace)), func() error {
		_, err := k.runCommand(ctx, input, f.Program()+"-restore", k.restoreArgs()...)
		return err
	})
}

// toSavedTable converts a planned table to the form in which parseSave returns tables.
func toSavedTable(t plan.Table) *savedTable {
	out := &savedTable{policy: map[string]string{}, rules: map[string][]string{}}
	for _, c := range t.Chains {
		out.order = append(out.order, c.Name)
		out.policy[c.Name], out.rules[c.Name] = cmp.Or(c.Policy, "-"), c.Rules
	}
	return out
}

// verify reads back the chains that were written, and checks the number of their rules. It records in s how
// iptables-save prints them, and the current generation. It returns the IPv4 tables that it read, or nil if ip has
// none.
func (k *Kernel) verify(ctx context.Context, s *tableState, namespace string, ip, bridge []plan.Table) (readIP savedTables, err error) {
	if s.generation, err = nftGeneration(); err != nil && !k.legacyIPTables {
		return nil, err
	}

	for program, tables := range map[string][]plan.Table{"iptables": plan.IPv4.Tables(ip), "ip6tables": plan.IPv6.Tables(ip), "ebtables": bridge} {
		if len(tables) == 0 {
			continue
		}
		text, err := k.runCommand(ctx, "", program+"-save")
		if err != nil {
			return nil, err
		}
		read := parseSave(text)
		if program == "iptables" {
			readIP = read
		}

		for _, t := range tables {
			for _, c := range t.Chains {
				have, ok := read[t.Name]
				if !ok || len(have.rules[c.Name]) != len(c.Rules) {
					return nil, fmt.Errorf("%s: chain %s of table %s%s does not contain the expected rules", program, c.Name, t.Name, in(namespace))
				}
				s.printed[chainKey(program, t.Name, c.Name)] = printedChain{c.Rules, have.rules[c.Name]}
			}
		}
	}
	return readIP, nil
}

// chainKey returns a chain's key in tableState.printed.
func chainKey(program, table, chain string) string { return program + " " + table + " " + chain }

// chainMatches reports whether the kernel's chain equals the planned chain c. It allows for rules that are printed
// differently from how they were written.
func (s *tableState) chainMatches(program, table string, c plan.Chain, have *savedTable) bool {
	if have == nil {
		return false
	}
	policy, exists := have.policy[c.Name]
	if !exists || (c.Policy != "" && policy != c.Policy) {
		return false
	}

	rules := have.rules[c.Name]
	if slices.Equal(rules, c.Rules) || (program == "ebtables" && slices.EqualFunc(rules, c.Rules, sameButForNegation)) {
		return true
	}

	p, ok := s.printed[chainKey(program, table, c.Name)]
	return ok && slices.Equal(p.written, c.Rules) && slices.Equal(p.saved, rules)
}

// leadingNegation matches a "!" and the option that follows it, as in "! -p".
var leadingNegation = regexp.MustCompile(`! (-\S+)`)

// sameButForNegation compares two rules, ignoring the position of "!". ebtables 1.8.11 prints "-p ! IPv4" as "! -p
// IPv4".
func sameButForNegation(read, written string) bool {
	return leadingNegation.ReplaceAllString(read, "$1 !") == written
}

// syncTables reads one program's tables and writes the chains that differ, in one transaction for each table. It
// reports whether any chain differed.
func (k *Kernel) syncTables(ctx context.Context, s *tableState, program, namespace string, tables []plan.Table) (bool, error) {
	text, err := k.runCommand(ctx, "", program+"-save")
	if err != nil {
		return false, err
	}

	input, names, _ := restoreInput(s, program, tables, parseSave(text))
	if len(names) == 0 {
		return false, nil
	}

	args := k.restoreArgs()
	if program == "ebtables" {
		args = nil
	}
	return true, k.runStep(fmt.Sprintf("%s-restore %s%s", program, strings.Join(names, ", "), in(namespace)), func() error {
		_, err := k.runCommand(ctx, input, program+"-restore", args...)
		return err
	})
}

// restoreInput returns the input for iptables-restore or ebtables-restore that turns the tables in read into those in
// want. It also returns the names of the changed chains, and the number of changed tables.
func restoreInput(s *tableState, program string, want []plan.Table, read savedTables) (input string, names []string, tables int) {
	var b strings.Builder
	for _, t := range want {
		diff, what := s.diff(program, t, read[t.Name])
		if len(what) == 0 {
			continue
		}
		names = append(names, what...)
		if program == "ebtables" {
			diff = ebtablesInput(t) // ebtables-restore cannot replace a single chain atomically
		}
		fmt.Fprintf(&b, "*%s\n%sCOMMIT\n", t.Name, diff)
		tables++
	}

	for name, t := range read { // empty the tables that the plan does not have
		if (name == "nat" && s.keepsNAT) || slices.ContainsFunc(want, func(t plan.Table) bool { return t.Name == name }) {
			continue
		}
		if diff := t.clearInput(); diff != "" {
			names = append(names, name+" (foreign)")
			fmt.Fprintf(&b, "*%s\n%sCOMMIT\n", name, diff)
			tables++
		}
	}
	return b.String(), names, tables
}

// diff returns the input for iptables-restore that turns the table have into t, and the names of the changed chains.
// The input has only those chains, so it needs the option --noflush, which keeps all others.
func (s *tableState) diff(program string, t plan.Table, have *savedTable) (string, []string) {
	var declare, flush, rules, drop strings.Builder
	var names []string
	for _, c := range t.Chains {
		if s.chainMatches(program, t.Name, c, have) {
			continue
		}
		names = append(names, t.Name+"/"+c.Name)
		if c.Policy == "" {
			fmt.Fprintf(&declare, ":%s - [0:0]\n", c.Name) // declaring a user-defined chain also empties it
		} else {
			fmt.Fprintf(&declare, ":%s %s [0:0]\n", c.Name, c.Policy)
			fmt.Fprintf(&flush, "-F %s\n", c.Name)
		}
		for _, r := range c.Rules {
			fmt.Fprintf(&rules, "-A %s %s\n", c.Name, r)
		}
	}

	// Remove the chains that the plan does not have.
	if have != nil {
		for _, name := range have.order {
			if slices.ContainsFunc(t.Chains, func(c plan.Chain) bool { return c.Name == name }) {
				continue
			}
			if have.policy[name] != "-" && program != "ebtables" {
				if len(have.rules[name]) > 0 { // a built-in chain cannot be deleted, only emptied
					names = append(names, t.Name+"/"+name)
					fmt.Fprintf(&flush, "-F %s\n", name)
				}
				continue
			}
			names = append(names, t.Name+"/"+name)
			fmt.Fprintf(&flush, "-F %s\n", name)
			fmt.Fprintf(&drop, "-X %s\n", name)
		}
	}

	return declare.String() + flush.String() + rules.String() + drop.String(), names
}

// ebtablesInput returns the input for ebtables-restore that replaces a whole table.
func ebtablesInput(t plan.Table) string {
	var b strings.Builder
	for _, c := range t.Chains {
		fmt.Fprintf(&b, ":%s %s\n", c.Name, c.Policy)
	}
	for _, c := range t.Chains {
		for _, r := range c.Rules {
			fmt.Fprintf(&b, "-A %s %s\n", c.Name, r)
		}
	}
	return b.String()
}

// clearInput returns the restore input that removes all rules and user-defined chains from a table, and resets its
// policies to ACCEPT.
func (t *savedTable) clearInput() string {
	var policy, flush, drop strings.Builder
	for _, name := range t.order {
		switch {
		case t.policy[name] == "-":
			fmt.Fprintf(&flush, "-F %s\n", name)
			fmt.Fprintf(&drop, "-X %s\n", name)
		case t.policy[name] != "ACCEPT" || len(t.rules[name]) > 0:
			fmt.Fprintf(&policy, ":%s ACCEPT [0:0]\n", name)
			fmt.Fprintf(&flush, "-F %s\n", name)
		}
	}
	return policy.String() + flush.String() + drop.String()
}
