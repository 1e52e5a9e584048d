package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/store/tree"
)

// Every version knows how many bytes each account has in each table. The sums are derived from the rows, as indexes are.

// rowOverhead is added to the size of a row's key and encoding. It covers the row's entries in the trees of its table
// and indexes.
const rowOverhead = 128

// sizeRules is the version of the rules by which rows are counted. Raise it when you change rowOverhead or a table's owner.
// A snapshot's sums are then counted again.
const sizeRules = 1

// A sumKey names a sum. An empty table stands for all tables, and an empty account for all accounts.
type sumKey struct{ account, table string }

func (k sumKey) String() string { return Key(k.account, k.table) }

// A resize is the effect of one write on one account.
type resize struct {
	sumKey
	bytes, rows int64
}

func sizeIn(sums tree.Tree, k sumKey) int64 {
	var buf [binary.MaxVarintLen64]byte
	value, _ := sums.Get(buf[:0], k.String())
	n, _ := binary.Varint(value)
	return n
}

func (v View) size(k sumKey) int64 {
	if v.work != nil {
		return sizeIn(v.work.db.sizes, k) + v.work.grown[k]
	}
	return sizeIn(v.db.sizes, k)
}

// AccountBytes returns the size of an account's rows. For an empty account, it returns the sum over all accounts.
func AccountBytes(r Reader, account string) int64 { return r.size(sumKey{account: account}) }

// TableBytes is the size of an account's rows in one table.
type TableBytes struct {
	Table string `json:"table"`
	Bytes int64  `json:"bytes"`
}

// LargestTables returns the tables in which an account has rows, the largest first.
func LargestTables(r Reader, account string) (out []TableBytes) {
	for _, t := range program.sorted {
		if n := r.size(sumKey{account, t.name}); n > 0 {
			out = append(out, TableBytes{t.name, n})
		}
	}
	slices.SortStableFunc(out, func(a, b TableBytes) int { return cmp.Compare(b.Bytes, a.Bytes) })
	return out
}

// count adds a row to the sums of its account, or subtracts it if sign is -1.
func (w *working) count(k rowKey, row any, encoded int, sign int64) {
	account := k.t.owner(row)
	if account == "" {
		return
	}
	r := resize{sumKey{account, k.t.name}, sign * int64(len(k.id)+encoded+rowOverhead), sign}
	w.resized = append(w.resized, r)
	if w.grown == nil {
		w.grown = map[sumKey]int64{}
	}
	w.grown[r.sumKey] += r.bytes
	w.grown[sumKey{account: account}] += r.bytes
	w.grown[sumKey{}] += r.bytes
}

// countWrite updates the sums for a write that the table's tree does not have yet.
func (w *working) countWrite(k rowKey, before, after any, encoded []byte) {
	if k.t.owner == nil {
		return
	}
	if before != nil {
		buf := buffers.Get().(*[]byte)
		*buf, _ = w.tree(k.t.slot).Get((*buf)[:0], k.id)
		w.count(k, before, len(*buf), -1)
		buffers.Put(buf)
	}
	if after != nil {
		w.count(k, after, len(encoded), 1)
	}
}

// commitSizes returns the sums with the batch's writes. The order of the map does not affect the result.
func (w *working) commitSizes() tree.Tree {
	if len(w.grown) == 0 {
		return w.db.sizes
	}
	e := w.db.sizes.Edit(&w.Scratch)
	for k, grown := range w.grown {
		switch n := sizeIn(w.db.sizes, k) + grown; {
		case grown == 0:
		case n == 0:
			e.Delete(k.String())
		default:
			e.Put(k.String(), string(binary.AppendVarint(nil, n)))
		}
	}
	return e.Tree()
}

// recount derives the sums from the rows.
func (d *db) recount() (tree.Tree, error) {
	w := newWorking(&db{sizes: tree.New(true)})
	for _, t := range program.sorted {
		if t.owner == nil {
			continue
		}
		var buf []byte
		c := d.trees[t.slot].Cursor()
		for ok := c.Seek(""); ok; ok = c.Next() {
			buf = c.Value(buf[:0])
			row, err := t.decodeRow(Schema, string(buf))
			if err != nil {
				return tree.Tree{}, err
			}
			w.count(rowKey{t, c.Key()}, row, len(buf), 1)
			w.resized = w.resized[:0]
		}
	}
	return w.commitSizes(), nil
}

// encodeSizes returns the sums for a snapshot's header, so that a restart need not decode every row.
func encodeSizes(sums tree.Tree) []byte {
	out := []byte{sizeRules}
	c := sums.Cursor()
	for ok := c.Seek(""); ok; ok = c.Next() {
		out = append(binary.AppendUvarint(out, uint64(len(c.Key()))), c.Key()...)
		out = c.Value(out)
	}
	return out
}

// restoreSizes takes the sums from a snapshot's header if this release would compute the same sums. Otherwise it
// computes them from the rows.
func (d *db) restoreSizes(h *header) (err error) {
	sameRows := h.Writer == Schema && !slices.ContainsFunc(h.Tables, func(th tableHeader) bool {
		t := tableNamed(th.Name)
		return t == nil || string(th.Shape) != string(t.header.Shape)
	})
	if !sameRows || len(h.Sizes) == 0 || h.Sizes[0] != sizeRules {
		d.sizes, err = d.recount()
		return err
	}

	e := tree.New(true).Edit(new(tree.Scratch))
	for rest := h.Sizes[1:]; len(rest) > 0; {
		length, n := binary.Uvarint(rest)
		if n <= 0 || length >= uint64(len(rest)-n) {
			return fmt.Errorf("%w: invalid sizes of accounts", errDamaged)
		}
		key, value := rest[n:n+int(length)], rest[n+int(length):]
		if _, n = binary.Varint(value); n <= 0 {
			return fmt.Errorf("%w: invalid sizes of accounts", errDamaged)
		}
		e.Put(string(key), string(value[:n]))
		rest = value[n:]
	}
	d.sizes = e.Tree()
	return nil
}

// checkSizes compares the sums with the rows.
func (v View) checkSizes() error {
	if v.work != nil {
		return nil // the batch's rows are not in db yet
	}
	want, err := v.db.recount()
	if err == nil && string(encodeSizes(want)) != string(encodeSizes(v.db.sizes)) {
		return errors.New("store: the sizes of accounts differ from their rows")
	}
	return err
}

// Growth is what a part of a transaction has added to an account. Rows is negative if it deleted more rows than it added.
type Growth struct {
	Account     string
	Bytes, Rows int64
}

// GrowthSince returns the accounts whose rows are larger than they were at a savepoint.
func (tx *Tx) GrowthSince(p Savepoint) []Growth {
	if tx.work == nil {
		return nil
	}
	all := map[string]Growth{}
	for _, r := range tx.work.resized[p.resized:] {
		g := all[r.account]
		all[r.account] = Growth{r.account, g.Bytes + r.bytes, g.Rows + r.rows}
	}
	grown := slices.DeleteFunc(slices.Collect(maps.Values(all)), func(g Growth) bool { return g.Bytes <= 0 })
	slices.SortFunc(grown, func(a, b Growth) int { return strings.Compare(a.Account, b.Account) })
	return grown
}

// MarkCleanup says that the transaction stops or removes something, so the quota on an account's size must not refuse it.
func (tx *Tx) MarkCleanup() { tx.cleanup = true }

// LimitedGrowth returns what the transaction has added after a savepoint to those of an account's tables that only its quota
// limits. It is zero after MarkCleanup.
func (tx *Tx) LimitedGrowth(p Savepoint, account string) Growth {
	g := Growth{Account: account}
	if tx.work == nil || tx.cleanup {
		return g
	}
	for _, r := range tx.work.resized[p.resized:] {
		if r.account == account && tableNamed(r.table).bound == byQuota {
			g.Bytes += r.bytes
			g.Rows += r.rows
		}
	}
	return g
}
