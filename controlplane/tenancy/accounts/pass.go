package accounts

import (
	"errors"
	"iter"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// errPause ends a pass early, because its batch is full or it must wait. The transaction is still committed.
var errPause = errors.New("the removal continues later")

// pass is one transaction of a removal. Every pass starts at the first step, so no position is stored.
type pass struct {
	*store.Tx
	account *model.Account
	left    int   // the number of resources that the batch may still change
	freed   int64 // the bytes that it has deleted
	full    bool  // the pass ended because it had no room for another change
	waits   map[wait]int
}

// run works through the steps, and reports whether nothing but the account's own row is left.
func (p *pass) run() (done bool, err error) {
	for _, s := range steps {
		if err := s.run(p); errors.Is(err, errPause) {
			return false, nil
		} else if err != nil {
			return false, err
		}
	}
	return true, nil
}

// change makes one change if the batch has room for it, and otherwise returns errPause.
func (p *pass) change(write func() error) error {
	p.full = p.left == 0 || p.freed >= batchBytes
	if p.full {
		return errPause
	}

	before := store.AccountBytes(p, p.account.ID)
	err := write()
	p.left--
	p.freed += before - store.AccountBytes(p, p.account.ID)
	return err
}

// batchBytes limits the size of the rows that a pass deletes. A deleted row stays in memory, decoded, until all loops have seen
// the change, so deleting a full account at once would take several times its quota.
const batchBytes = 2 << 20

// step is a part of a removal. It must write nothing once its work is done.
type step interface{ run(*pass) error }

// stepFunc is a step that the inventory does not list.
type stepFunc func(*pass) error

func (f stepFunc) run(p *pass) error { return f(p) }

// finder yields the rows of a table that belong to an account.
type finder[R any] func(r store.Reader, account string) iter.Seq[R]

// kind is the step that removes an account's rows from one table.
type kind[R any] struct {
	table *store.Table[R]
	find  finder[R]
	label string // in the inventory; empty if the rows are not listed
	// ended reports whether a row only records a past resource. The inventory omits such rows.
	ended func(R) bool
	// kept reports whether a reset keeps a row.
	kept func(store.Reader, *model.Account, R) bool
	// remove replaces the plain deletion of a row.
	remove func(*pass, R) error
}

// indexed is the kind of a table with an index whose key is the account.
//
//go:noinline
func indexed[R any](x *store.Index[R], label string) *kind[R] { return found(x.Table(), label, x.All) }

// prefixed is the kind of a table whose keys in an index begin with the account's ID, which has a fixed length.
//
//go:noinline
func prefixed[R any](x *store.Index[R], label string) *kind[R] {
	return found(x.Table(), label, x.Prefix)
}

// keyed is the kind of a table whose own keys begin with the account's ID.
//
//go:noinline
func keyed[R any](t *store.Table[R], label string) *kind[R] { return found(t, label, t.Prefix) }

// phase is the step that removes the tables of one store.Phase.
type phase []*kind[any]

// declared returns the step for the tables that have declared a phase beside their definitions.
func declared(of store.Phase) (all phase) {
	for _, rows := range store.RemovedIn(of) {
		k := keyed(rows.Table, rows.Label)
		if rows.Index != nil {
			k = prefixed(rows.Index, rows.Label)
		}
		all = append(all, k.after(declaredChildren(rows)...))
	}
	return all
}

func declaredChildren(parent store.Removal) (all []child) {
	for _, rows := range parent.Children {
		if rows.Index == nil {
			all = append(all, sameKeyIn(rows.Table))
		} else {
			all = append(all, childrenIn(rows.Index, declaredChildren(rows)...))
		}
	}
	return all
}

func (kinds phase) run(p *pass) error {
	for _, k := range kinds {
		if err := k.run(p); err != nil {
			return err
		}
	}
	return nil
}

func (kinds phase) count(r store.Reader, a *model.Account) (all []Count) {
	for _, k := range kinds {
		all = append(all, k.count(r, a)...)
	}
	return all
}

// inIAM is the kind of a table whose keys are ARNs of IAM.
//
//go:noinline
func inIAM[R any](t *store.Table[R], label string) *kind[R] {
	return found(t, label, func(r store.Reader, account string) iter.Seq[R] { return t.Prefix(r, arn.IAM(account, "")) })
}

// scanned is the kind of a small table that has no index by account.
//
//go:noinline
func scanned[R any](t *store.Table[R], owner func(R) string) *kind[R] {
	return found(t, "", func(r store.Reader, account string) iter.Seq[R] {
		return where(t.List(r), func(row R) bool { return owner(row) == account })
	})
}

func found[R any](t *store.Table[R], label string, find finder[R]) *kind[R] {
	return &kind[R]{table: t, label: label, find: find}
}

//go:noinline
func (k *kind[R]) removedBy(remove func(*pass, R) error) *kind[R] {
	k.remove = remove
	return k
}

//go:noinline
func (k *kind[R]) unlistedIf(ended func(R) bool) *kind[R] {
	k.ended = ended
	return k
}

//go:noinline
func (k *kind[R]) resetKeeps(kept func(store.Reader, *model.Account, R) bool) *kind[R] {
	k.kept = kept
	return k
}

//go:noinline
func (k *kind[R]) resetKeepsAll() *kind[R] {
	return k.resetKeeps(func(store.Reader, *model.Account, R) bool { return true })
}

// child deletes the rows that belong to the row with a key.
type child func(p *pass, parent string) error

// after deletes each row's children before the row. They can take many batches.
//
//go:noinline
func (k *kind[R]) after(children ...child) *kind[R] {
	return k.removedBy(func(p *pass, row R) error {
		for _, remove := range children {
			if err := remove(p, k.table.KeyOf(row)); err != nil {
				return err
			}
		}
		return drop(p, k.table, row)
	})
}

// childrenIn deletes the rows that have their parent's key in an index, and first their own children.
//
//go:noinline
func childrenIn[R any](x *store.Index[R], theirs ...child) child {
	remove := (&kind[R]{table: x.Table()}).after(theirs...).remove
	return func(p *pass, parent string) error {
		return each(x.All(p, parent), func(row R) error { return remove(p, row) })
	}
}

// childrenUnder deletes the rows whose key in an index is store.Key(parent, ...).
//
//go:noinline
func childrenUnder[R any](x *store.Index[R]) child {
	return func(p *pass, parent string) error { return dropAll(p, x.Table(), x.Prefix(p, store.Key(parent, ""))) }
}

// childrenKeyed deletes the rows whose own key is store.Key(parent, ...).
//
//go:noinline
func childrenKeyed[R any](t *store.Table[R]) child {
	return func(p *pass, parent string) error { return dropAll(p, t, t.Prefix(p, store.Key(parent, ""))) }
}

// sameKeyIn deletes the row that has its parent's key.
func sameKeyIn[R any](t *store.Table[R]) child {
	return func(p *pass, parent string) error { return t.Delete(p.Tx, parent) }
}

// rows yields the rows that the account's removal removes.
//
//go:noinline
func (k *kind[R]) rows(r store.Reader, a *model.Account) iter.Seq[R] {
	return where(k.find(r, a.ID), func(row R) bool { return !a.Removal.Reset || k.kept == nil || !k.kept(r, a, row) })
}

//go:noinline
func (k *kind[R]) run(p *pass) error {
	if k.remove == nil {
		return dropAll(p, k.table, k.rows(p, p.account))
	}
	return each(k.rows(p, p.account), func(row R) error { return k.remove(p, row) })
}

// count returns the kind's line of the inventory.
//
//go:noinline
func (k *kind[R]) count(r store.Reader, a *model.Account) []Count {
	if k.label == "" {
		return nil
	}

	out := Count{Kind: k.label}
	for row := range k.rows(r, a) {
		if k.ended == nil || !k.ended(row) {
			out.Count++
		}
	}
	return []Count{out}
}

func drop[R any](p *pass, t *store.Table[R], row R) error {
	return p.change(func() error { return t.Delete(p.Tx, t.KeyOf(row)) })
}

//go:noinline
func dropAll[R any](p *pass, t *store.Table[R], rows iter.Seq[R]) error {
	return each(rows, func(row R) error { return drop(p, t, row) })
}

// rewrite stores a changed copy of a row. edit must not modify the row's slices or maps in place.
func rewrite[R any](p *pass, t *store.Table[*R], row *R, edit func(*R)) error {
	return p.change(func() error {
		next := *row
		edit(&next)
		return t.Put(p.Tx, &next)
	})
}

func rewriteAll[R any](p *pass, t *store.Table[*R], rows iter.Seq[*R], edit func(*R)) error {
	return each(rows, func(row *R) error { return rewrite(p, t, row, edit) })
}

//go:noinline
func each[R any](rows iter.Seq[R], do func(R) error) error {
	for row := range rows {
		if err := do(row); err != nil {
			return err
		}
	}
	return nil
}

//go:noinline
func where[R any](rows iter.Seq[R], wanted func(R) bool) iter.Seq[R] {
	return func(yield func(R) bool) {
		for row := range rows {
			if wanted(row) && !yield(row) {
				return
			}
		}
	}
}

// deleteNow deletes a few rows that must not be split between batches.
func deleteNow[R any](tx *store.Tx, t *store.Table[R], rows iter.Seq[R]) error {
	return each(rows, func(row R) error { return t.Delete(tx, t.KeyOf(row)) })
}
