package kit

import (
	"cmp"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Pager has a service's page sizes and error codes.
type Pager struct {
	// Max is the largest page. Default is the size when the request gives none; 0 means Max.
	Max, Default int64
	// Clamp answers a request for more than Max rows with Max rows, instead of an error.
	Clamp bool
	// Invalid is the error code for a size that is out of range.
	Invalid string
	// BadToken is the error code for a token that this listing did not issue. Empty means Invalid.
	BadToken string
}

// Listing is the rows that a List or Describe action pages through.
type Listing[R any] struct {
	// Name tells listings apart, so that one does not accept another's token. It is usually the action's name.
	Name string
	// Rows must be in ascending order of Key.
	Rows iter.Seq[R]
	// From replaces Rows in a long listing. It may skip the rows before a key, which is empty for the first page.
	From func(key string) iter.Seq[R]
	Key  func(R) string
	// Match selects rows. Nil selects all.
	Match func(R) bool
}

// Sorted returns the listing of some rows in the order of their keys.
func Sorted[R any](name string, rows []R, key func(R) string) Listing[R] {
	rows = slices.SortedFunc(slices.Values(rows), func(a, b R) int { return cmp.Compare(key(a), key(b)) })
	return Listing[R]{Name: name, Rows: slices.Values(rows), Key: key}
}

// Page returns the rows that a request's size and token ask for, and the next token, which is nil on the last page.
//
//go:noinline
func Page[R any](c *action.Call, p Pager, size *int64, token *string, l Listing[R]) (rows []R, next *string, err error) {
	n := ptr.Or(size, cmp.Or(p.Default, p.Max))
	if p.Clamp {
		n = min(n, p.Max)
	}
	if n < 1 || n > p.Max {
		return nil, nil, apierr.New(p.Invalid, "The page size %d is not valid. It must be between 1 and %d.", n, p.Max)
	}
	page, err := wire.PageLimits{Min: 1, Max: p.Max}.Page(store.Key(l.Name, c.Account, c.Region), 0, &n, token)
	if err != nil {
		return nil, nil, apierr.New(cmp.Or(p.BadToken, p.Invalid),
			"The token '%s' is invalid. Pass the token of the previous response, unchanged.", apierr.Clip(ptr.Val(token)))
	}
	if l.From != nil {
		l.Rows = l.From(page.After())
	}
	rows, next = wire.Take(page, l.Rows, l.Key, func(row R) bool { return l.Match == nil || l.Match(row) })
	return rows, next, nil
}
