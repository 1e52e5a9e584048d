package ec2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ptr"
)

// resource is all that lookups, listings and tags have to know of a kind of rows that users name
// by an id.
type resource[T any, P ownedRow[T]] struct {
	name  string // as tags' ResourceType
	kind  idKind
	table *store.Table[T]
	id    func(*T) string
	tags  func(*T) *model.Tags
}

// require returns the caller's row with an id, or EC2's error.
func (r resource[T, P]) require(c *action.Call, id *string) (P, error) {
	return require[T, P](c, r.kind, r.table, ptr.Val(id))
}

// listing is a Describe of the caller's rows. Filters without Tags are on the fields alone.
func (r resource[T, P]) listing(action string, filters wire.FilterTable[P], limits wire.PageLimits) *listing[P] {
	return &listing[P]{
		action: action, kind: r.kind, rows: ownedRows[T, P](r.table), from: ownedRowsFrom[T, P](r.table), get: ownedByID[T, P](r.table),
		id: func(p P) string { return r.id(p) }, filters: filters, limits: limits,
	}
}

// taggable is how tags are read and written.
func (r resource[T, P]) taggable() taggable {
	return taggedTable[T, P](r.name, r.kind, r.table, r.id, r.tags)
}
