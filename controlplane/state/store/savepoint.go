package store

import "slices"

// A Savepoint is a position in a transaction's writes.
type Savepoint struct{ wrote, resized, after int }

// Savepoint returns the transaction's current position.
func (tx *Tx) Savepoint() Savepoint {
	if tx.work == nil {
		return Savepoint{}
	}
	return Savepoint{len(tx.work.wrote), len(tx.work.resized), len(tx.after)}
}

// ChangesSince returns the rows that were written after a savepoint, each once, in the order of their first writes.
func (tx *Tx) ChangesSince(p Savepoint) (out []Change) {
	if tx.work == nil {
		return nil
	}
	at := map[rowKey]int{}
	for _, w := range tx.work.wrote[p.wrote:] {
		if i, again := at[w.rowKey]; again {
			out[i].After = w.after
			continue
		}
		at[w.rowKey] = len(out)
		out = append(out, Change{w.t.name, w.id, w.before, w.after})
	}
	return out
}

// RollBack undoes the writes after a savepoint. The transaction can continue.
func (tx *Tx) RollBack(p Savepoint) error {
	if p.after < len(tx.after) {
		tx.after = tx.after[:p.after]
	}
	for _, c := range slices.Backward(tx.ChangesSince(p)) {
		if c.Before == nil && c.After == nil {
			continue
		}
		if err := tx.set(rowKey{tableNamed(c.Table), c.ID}, c.After, c.Before); err != nil {
			return err
		}
	}
	return nil
}
