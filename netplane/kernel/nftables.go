package kernel

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/google/nftables"
	"github.com/google/nftables/binaryutil"
	"github.com/google/nftables/expr"
	"github.com/google/nftables/userdata"
)

// ipv6TableName is the name of the tables that hold Mica's IPv6 rules in nftables, the kernel's packet filter.
const ipv6TableName = "mica6"

// nftTable is the desired content of one nftables table. If it has no chains, the table is deleted from the kernel.
type nftTable struct {
	family nftables.TableFamily // the kind of packets that the table sees, such as IPv6 or bridged frames
	chains []nftChain
	sets   []nftSet
	name   string // if empty, the name is ipv6TableName
	// counters holds the initial values of the named counters. A counter that already exists keeps its value when the
	// table is replaced.
	counters map[string]uint64
}

// libraryTable returns the value by which the nftables library identifies the table.
func (t nftTable) libraryTable() *nftables.Table {
	return &nftables.Table{Family: t.family, Name: cmp.Or(t.name, ipv6TableName)}
}

// nftChain is the desired content of one chain, which is a list of rules. If it has a hook, the kernel runs the chain
// at that point of a packet's path, and accepts the packets that no rule decides.
type nftChain struct {
	name     string
	hook     *nftables.ChainHook    // nil if the chain runs only when another chain jumps to it
	priority nftables.ChainPriority // the order among the chains of one hook; lower runs first
	device   string                 // only in the netdev family: the device whose packets the chain sees
	rules    []nftRule
}

// nftRule is one nftables rule. Rules are compared with the kernel's only by their comments, so a comment must include
// every part of the rule that can vary.
type nftRule struct {
	comment string
	exprs   []expr.Any // the rule's conditions and actions
}

// nftSet is a named set in which rules can look up values.
type nftSet struct {
	name    string
	keyType nftables.SetDatatype // the data type of the members
	keys    map[string]bool      // the members, as raw bytes
}

// nftFamilyNames has the name of each table family in the notation of the nft command, for logs and errors.
var nftFamilyNames = map[nftables.TableFamily]string{
	nftables.TableFamilyBridge: "bridge", nftables.TableFamilyIPv6: "ip6", nftables.TableFamilyNetdev: "netdev", nftables.TableFamilyINet: "inet",
}

// applyNFTables makes nftables tables of the calling thread's namespace match the given content, in one transaction. If
// only the members of sets differ, it writes only those members. namespace is the name of the thread's namespace.
func (k *Kernel) applyNFTables(namespace string, tables ...nftTable) error {
	// Estimate the transaction's size, so that the socket's buffers can hold it.
	size := 0
	for _, t := range tables {
		size += len(t.counters)
		for _, c := range t.chains {
			size += len(c.rules)
		}
		for _, s := range t.sets {
			size += len(s.keys)/16 + 1
		}
	}

	conn, err := nftables.New(nftables.AsLasting(), nftables.WithSockOptions(socketBuffersFor(size)))
	if err != nil {
		return fmt.Errorf("open nftables: %w", err)
	}
	defer func() { _ = conn.CloseLasting() }()

	chains, err := conn.ListChains()
	if err != nil {
		return fmt.Errorf("list nftables chains%s: %w", in(namespace), err)
	}
	var changes []string
	for _, t := range tables {
		changed, err := t.queueChanges(conn, chains)
		if err != nil {
			return fmt.Errorf("nftables table %s %s%s: %w", nftFamilyNames[t.family], t.libraryTable().Name, in(namespace), err)
		}
		changes = append(changes, changed...)
	}
	if len(changes) == 0 {
		return nil
	}

	// The kernel counts transactions in a generation number, and the cached iptables rules are valid only while that
	// number is unchanged. This transaction increases the number but changes no iptables rule, so increase the cache's
	// copy too.
	s := k.tableCache(namespace)
	known := k.cacheIsCurrent(s)
	if err := k.runStep("nftables "+strings.Join(changes, ", ")+in(namespace), conn.Flush); err != nil {
		return err
	}
	if known {
		s.generation++
	}
	return nil
}

// queueChanges adds the table's changes to the connection's pending transaction, and returns a description of each
// change. all lists the kernel's chains in all tables.
func (t nftTable) queueChanges(conn *nftables.Conn, all []*nftables.Chain) ([]string, error) {
	table := t.libraryTable()
	name := nftFamilyNames[t.family] + " " + table.Name
	have := filterSlice(all, func(c *nftables.Chain) bool { return c.Table.Family == t.family && c.Table.Name == table.Name })
	same, err := t.sameChains(conn, have)
	if err != nil {
		return nil, err
	}
	if !same {
		return []string{name}, t.queueReplacement(conn, table)
	}

	var changes []string
	for _, s := range t.sets {
		set := &nftables.Set{Table: table, Name: s.name, KeyType: s.keyType}
		elements, err := conn.GetSetElements(set)
		if err != nil {
			return nil, err
		}
		missing, surplus := maps.Clone(s.keys), map[string]bool{}
		for _, e := range elements {
			if key := string(e.Key); s.keys[key] {
				delete(missing, key)
			} else {
				surplus[key] = true
			}
		}

		if err := queueElements(conn.SetDeleteElements, set, surplus); err != nil {
			return nil, err
		}
		if err := queueElements(conn.SetAddElements, set, missing); err != nil {
			return nil, err
		}
		if len(missing)+len(surplus) > 0 {
			changes = append(changes, fmt.Sprintf("%s @%s (+%d -%d)", name, s.name, len(missing), len(surplus)))
		}
	}
	return changes, nil
}

// sameChains reports whether the kernel's chains and their rules match the table.
func (t nftTable) sameChains(conn *nftables.Conn, have []*nftables.Chain) (bool, error) {
	if len(have) != len(t.chains) {
		return false, nil
	}

	for _, want := range t.chains {
		at := slices.IndexFunc(have, func(c *nftables.Chain) bool { return c.Name == want.name })
		if at < 0 {
			return false, nil
		}
		c := have[at]
		if (c.Hooknum == nil) != (want.hook == nil) || (c.Policy != nil && *c.Policy != nftables.ChainPolicyAccept) {
			return false, nil
		}

		rules, err := conn.GetRules(c.Table, c)
		if err != nil {
			return false, err
		}
		same := slices.EqualFunc(rules, want.rules, func(r *nftables.Rule, w nftRule) bool {
			comment, _ := userdata.GetString(r.UserData, userdata.TypeComment)
			return comment == w.comment
		})
		if !same {
			return false, nil
		}
	}
	return true, nil
}

// queueReplacement adds the commands that delete the table and create it again, with its counters' current values.
func (t nftTable) queueReplacement(conn *nftables.Conn, table *nftables.Table) error {
	if len(t.counters) > 0 {
		counted, err := readCounters(conn, table)
		if err != nil {
			return err
		}
		maps.Copy(t.counters, counted)
	}

	conn.AddTable(table) // make sure that the table exists, because deleting a missing table is an error
	conn.DelTable(table)
	if len(t.chains) == 0 {
		return nil
	}

	conn.AddTable(table)
	for name, bytes := range t.counters {
		conn.AddObj(&nftables.CounterObj{Table: table, Name: name, Bytes: bytes})
	}

	for n, s := range t.sets {
		// Give the set an ID. Otherwise the library would take one from a global counter that is not safe for
		// concurrent use.
		set := &nftables.Set{Table: table, ID: uint32(n + 1), Name: s.name, KeyType: s.keyType}
		if s.keyType == nftables.TypeIFName {
			set.KeyByteOrder = binaryutil.NativeEndian // otherwise the nft command cannot print the names
		}
		if err := conn.AddSet(set, nil); err != nil {
			return err
		}
		if err := queueElements(conn.SetAddElements, set, s.keys); err != nil {
			return err
		}
	}

	chains := make([]*nftables.Chain, len(t.chains))
	for n, c := range t.chains {
		chains[n] = &nftables.Chain{Table: table, Name: c.name}
		if c.hook != nil {
			chains[n].Type, chains[n].Hooknum, chains[n].Priority, chains[n].Device = nftables.ChainTypeFilter, c.hook, &c.priority, c.device
		}
		conn.AddChain(chains[n])
	}
	for n, c := range t.chains {
		for _, r := range c.rules {
			conn.AddRule(&nftables.Rule{Table: table, Chain: chains[n], Exprs: r.exprs, UserData: userdata.AppendString(nil, userdata.TypeComment, r.comment)})
		}
	}
	return nil
}

// queueElements calls queue, which adds members to a set or deletes them, with the given keys. It does so in batches,
// because a netlink attribute holds at most 64 KiB.
func queueElements(queue func(*nftables.Set, []nftables.SetElement) error, set *nftables.Set, keys map[string]bool) error {
	var elements []nftables.SetElement
	for key := range keys {
		elements = append(elements, nftables.SetElement{Key: []byte(key)})
	}
	for portion := range slices.Chunk(elements, 512) {
		if err := queue(set, portion); err != nil {
			return err
		}
	}
	return nil
}
