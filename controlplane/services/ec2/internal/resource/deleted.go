package resource

import (
	"cmp"
	"context"
	"encoding/json"
	"iter"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	// listedFor is how long a deleted resource stays listed, as a terminated instance does.
	listedFor = time.Hour
	// maxDeleted is how many deleted resources of one account stay listed.
	maxDeleted = 200
)

// Delete deletes a row, and keeps it for the listings of WithDeleted.
//
//go:noinline
func (r *Type[P]) Delete(c *action.Call, row P) error {
	if err := r.Table.Delete(c.Tx, r.ID(row)); err != nil {
		return err
	}
	return r.KeepListed(c, row)
}

// KeepListed is Delete for a row that something else removes, now or later.
//
//go:noinline
func (r *Type[P]) KeepListed(c *action.Call, row P) error {
	return keepListed(c, r.Name, r.ID(row), row)
}

func keepListed(c *action.Call, resourceType, id string, row any) error {
	if !c.Knows(schema.DeletedResources) {
		return nil
	}
	text, err := json.Marshal(row)
	if err != nil {
		return err
	}

	if all := slices.Collect(store.DeletedResourcesByAccount.All(c, c.Account)); len(all) >= maxDeleted {
		oldest := slices.MinFunc(all, func(a, b *model.DeletedResource) int { return a.Deleted.Compare(b.Deleted) })
		if err := store.DeletedResources.Delete(c.Tx, oldest.ID); err != nil {
			return err
		}
	}

	return store.DeletedResources.Put(c.Tx, &model.DeletedResource{ID: id, Owned: c.Owner(), Type: resourceType, Deleted: c.Now(), Row: text})
}

// IsDeleted reports whether a row from a listing of WithDeleted is that of a deleted resource.
//
//go:noinline
func (r *Type[P]) IsDeleted(c *action.Call, row P) bool {
	_, exists := OwnedByID(r.Table)(c, r.ID(row))
	return !exists && store.DeletedResources.Get(c, r.ID(row)) != nil
}

// DeletedRow returns the last row of one of the caller's deleted resources.
//
//go:noinline
func (r *Type[P]) DeletedRow(c *action.Call, id string) (row P, ok bool) {
	d, ok := OwnedByID(store.DeletedResources)(c, id)
	if !ok || d.Type != r.Name {
		return row, false
	}

	row = reflect.New(reflect.TypeFor[P]().Elem()).Interface().(P)
	return row, json.Unmarshal(d.Row, row) == nil && r.IsDeleted(c, row)
}

// Deleted says how a listing shows deleted resources.
type Deleted[R any] struct {
	Row    func(c *action.Call, id string) (R, bool) // see Type.DeletedRow
	Filter string                                    // the filter on the state; empty if there is none
	State  string

	// OnlyByID is for types that clients look up by a name or a tag, without checking the state. A request must name the ID.
	OnlyByID bool
}

// WithDeleted returns a listing, for one call, that also has the caller's recently deleted resources.
//
//go:noinline
func (l *Listing[R]) WithDeleted(c *action.Call, d Deleted[R]) *Listing[R] {
	live := l
	l = new(*l)

	l.Get = func(c *action.Call, id string) (R, bool) {
		if row, ok := live.Get(c, id); ok {
			return row, true
		}
		return d.Row(c, id)
	}

	if d.Filter != "" {
		l.Filters.Fields = maps.Clone(live.Filters.Fields)
		l.Filters.Fields[d.Filter] = func(row R) []string {
			if _, deleted := d.Row(c, l.ID(row)); deleted {
				return []string{d.State}
			}
			return live.Filters.Fields[d.Filter](row)
		}
	}

	if d.OnlyByID {
		return l
	}
	l.From = nil
	l.Rows = func(c *action.Call) iter.Seq[R] {
		rows := slices.Collect(live.Rows(c))
		for gone := range store.DeletedResourcesByAccount.All(c, c.Account) {
			if row, ok := d.Row(c, gone.ID); ok {
				rows = append(rows, row)
			}
		}

		slices.SortFunc(rows, func(a, b R) int { return cmp.Compare(l.ID(a), l.ID(b)) })
		return slices.Values(rows)
	}
	return l
}

// ForgetDeleted is the loop that ends the listing of deleted resources.
func ForgetDeleted() reconcile.Loop {
	return reconcile.Loop{
		Name:     "deleted resources",
		Keys:     reconcile.Rows(store.DeletedResources, nil),
		Interval: 5 * time.Minute,
		Do: func(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
			d := store.DeletedResources.Get(db.Stale(), id)
			if d == nil || now.Sub(d.Deleted) < listedFor {
				return 0, nil
			}

			meta := store.Meta{Action: "ForgetDeletedResource", Actor: "control"}
			return 0, db.Update(ctx, meta, func(tx *store.Tx) error { return store.DeletedResources.Delete(tx, id) })
		},
	}
}
