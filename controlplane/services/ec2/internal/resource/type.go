// Package resource has what the packages ec2 and vpc share: ids and their errors, listings and filter values, tags,
// regions and quota checks.
package resource

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ptr"
)

// Type describes a resource type that users name by id. It has everything that lookups, listings and tags need.
type Type[T any, P OwnedRow[T]] struct {
	Name  string // as tags' ResourceType
	Kind  IDKind
	Table *store.Table[T]
	ID    func(*T) string
	Tags  func(*T) *model.Tags
}

// Require returns the caller's row with the given id, or EC2's error.
func (r Type[T, P]) Require(c *action.Call, id *string) (P, error) {
	return Require[T, P](c, r.Kind, r.Table, ptr.Val(id))
}

// Listing returns the listing of the caller's rows for a Describe action.
func (r Type[T, P]) Listing(action string, filters wire.FilterTable[P], limits wire.PageLimits) *Listing[P] {
	return &Listing[P]{
		Action: action, Kind: r.Kind, Rows: OwnedRows[T, P](r.Table), From: OwnedRowsFrom[T, P](r.Table), Get: OwnedByID[T, P](r.Table),
		ID: func(p P) string { return r.ID(p) }, Filters: filters, Limits: limits,
	}
}

// Taggable returns the functions that read and write the type's tags.
func (r Type[T, P]) Taggable() Taggable {
	return TaggedTable[T, P](r.Name, r.Kind, r.Table, r.ID, r.Tags)
}
