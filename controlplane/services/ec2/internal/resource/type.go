// Package resource has what the packages ec2 and vpc share: ids and their errors, listings and filter values, tags,
// regions and quota checks.
package resource

import (
	"iter"
	"reflect"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Type describes a resource type that users name by id. It has everything that lookups, listings and tags need.
type Type[P OwnedRow] struct {
	Name  string // in ARNs and tag specifications
	Kind  IDKind
	Table *store.Table[P]
	// CheckTags, if it is set, can refuse the new tags of a row. It is for tags that are settings.
	CheckTags func(row P, tags model.Tags) error

	byAccount *store.Index[P]
	id, tags  int // the indexes of these fields in the row
}

// taggables has all types, once the packages are initialized.
var taggables []Taggable

// Taggables returns all resource types.
func Taggables() []Taggable { return taggables }

// NewType declares a type whose rows have the fields ID and Tags, and panics if a field is missing. The tag actions, the
// tagging API and the permission checks then know the type. Call it while packages are initialized.
//
//go:noinline
func NewType[P OwnedRow](name string, byAccount *store.Index[P], kind IDKind) *Type[P] {
	id, _ := reflect.TypeFor[P]().Elem().FieldByName("ID")
	tags, _ := reflect.TypeFor[P]().Elem().FieldByName("Tags")

	r := &Type[P]{Name: name, Kind: kind, Table: byAccount.Table(), byAccount: byAccount, id: id.Index[0], tags: tags.Index[0]}
	taggables = append(taggables, r.taggable())
	return r
}

// ID returns the id of a row.
//
//go:noinline
func (r *Type[P]) ID(row P) string { return reflect.ValueOf(row).Elem().Field(r.id).String() }

//go:noinline
func (r *Type[P]) tagsOf(row P) *model.Tags {
	return reflect.ValueOf(row).Elem().Field(r.tags).Addr().Interface().(*model.Tags)
}

// Require returns the caller's row with the given id, or EC2's error.
//
//go:noinline
func (r *Type[P]) Require(c *action.Call, id string) (P, error) {
	return Require(c, r.Kind, r.Table, id)
}

// Count returns the number of the caller's rows in the region.
//
//go:noinline
func (r *Type[P]) Count(c *action.Call) int { return Count(OwnedRows(r.byAccount)(c), nil) }

// Fields has the values of a row by filter name.
type Fields[R any] = map[string]func(R) []string

// Listing returns the listing of the caller's rows for a Describe action. It also has the tag filters.
//
//go:noinline
func (r *Type[P]) Listing(action string, limits wire.PageLimits, fields Fields[P]) *Listing[P] {
	return &Listing[P]{
		Action: action, Kind: r.Kind, ID: r.ID, Limits: limits,
		Rows: OwnedRows(r.byAccount), From: OwnedRowsFrom(r.byAccount), Get: OwnedByID(r.Table),
		Filters: wire.FilterTable[P]{Fields: fields, Tags: func(row P) map[string]string { return *r.tagsOf(row) }},
	}
}

// ListingWithReader is like Listing, for filters that read other tables.
//
//go:noinline
func (r *Type[P]) ListingWithReader(name string, limits wire.PageLimits, fields Fields[RowWithReader[P]]) *Listing[RowWithReader[P]] {
	type row = RowWithReader[P]
	return &Listing[row]{
		Action: name, Kind: r.Kind, ID: func(x row) string { return r.ID(x.Row) }, Limits: limits,
		Rows: func(c *action.Call) iter.Seq[row] {
			return MapSeq(OwnedRows(r.byAccount)(c), func(p P) row { return row{p, c} })
		},
		Get: func(c *action.Call, id string) (row, bool) {
			p, ok := OwnedByID(r.Table)(c, id)
			return row{p, c}, ok
		},
		Filters: wire.FilterTable[row]{Fields: fields, Tags: func(x row) map[string]string { return *r.tagsOf(x.Row) }},
	}
}
