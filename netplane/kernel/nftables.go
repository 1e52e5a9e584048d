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

// nftTableName is the name of the IPv6 tables that Mica writes over netlink, in each nftables family.
const nftTableName = "mica6"

// nftTable is the desired content of one nftables table. A table without chains must not exist.
type nftTable struct {
	family nftables.TableFamily
	chains []nftChain
	sets   []nftSet
	name   string // empty for nftTableName
	// counters holds the initial values of the named counters. A counter that already exists keeps its value when the
	// table is replaced.
	counters map[string]uint64
}

func (t nftTable) handle() *nftables.Table {
	return &nftables.Table{Family: t.family, Name: cmp.Or(t.name, nftTableName)}
}

// nftChain is the desired content of one chain. With a hook, the kernel calls the chain at that point of a packet's
// path, and accepts the packet by default. If hook is nil, only jumps reach the chain.
type nftChain struct {
	name     string
	hook     *nftables.ChainHook
	priority nftables.ChainPriority // the order among the chains of one hook; lower runs first
	device   string                 // only in the netdev family: the device whose packets the chain sees
	rules    []nftRule
}

// nftRule is one nftables rule. Rules are compared with the kernel's only by their comments, so a comment must include
// every part of the rule that can vary.
type nftRule struct {
	comment string
	exprs   []expr.Any
}

// nftSet is a named set in which rules can look up values.
type nftSet struct {
	name string
	key  nftables.SetDatatype
	keys map[string]bool // the members, as raw bytes
}

var nftFamilies = map[nftables.TableFamily]string{
	nftables.TableFamilyBridge: "bridge", nftables.TableFamilyIPv6: "ip6", nftables.TableFamilyNetdev: "netdev", nftables.TableFamilyINet: "inet",
}

// applyNFTables makes nftables tables of the calling thread's namespace match the given content, in one transaction. If
// only set elements differ, it writes only those elements.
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
			return fmt.Errorf("nftables table %s %s%s: %w", nftFamilies[t.family], t.handle().Name, in(namespace), err)
		}
		changes = append(changes, changed...)
	}
	if len(changes) == 0 {
		return nil
	}

	// This transaction advances the generation number, which iptables shares. Advance the cached number too, so that
	// the iptables rules need not be read again.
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
// change.
func (t nftTable) queueChanges(conn *nftables.Conn, all []*nftables.Chain) ([]string, error) {
	table := t.handle()
	name := nftFamilies[t.family] + " " + table.Name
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
		set := &nftables.Set{Table: table, Name: s.name, KeyType: s.key}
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

	conn.AddTable(table) // deleting a table that does not exist would be an error
	conn.DelTable(table)
	if len(t.chains) == 0 {
		return nil
	}

	conn.AddTable(table)
	for name, bytes := range t.counters {
		conn.AddObj(&nftables.CounterObj{Table: table, Name: name, Bytes: bytes})
	}

	for n, s := range t.sets {
		// With an ID, the library does not use its global counter, which has no lock.
		set := &nftables.Set{Table: table, ID: uint32(n + 1), Name: s.name, KeyType: s.key}
		if s.key == nftables.TypeIFName {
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

// queueElements passes a set's keys to queue, which adds or deletes them. It does so in batches, because a netlink
// attribute holds at most 64 KiB.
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
