package resource

import (
	"iter"
	"net/netip"
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Listing tells a Describe action how to find its rows. R is a pointer to a row, or a small structure around the row if
// filters also read other tables.
type Listing[R any] struct {
	Action        string // scope of the page tokens
	Kind          IDKind
	Rows          func(c *action.Call) iter.Seq[R]          // the caller's, in this region, ascending by id
	From          func(*action.Call, string) iter.Seq[R]    // rows from an id on; nil goes through all
	Get           func(c *action.Call, id string) (R, bool) // the same, by id
	ID            func(R) string
	Filters       wire.FilterTable[R]
	Limits        wire.PageLimits
	IgnoreMissing bool // ids that do not exist are not an error
}

// Selection holds the members of a request that select rows.
type Selection struct {
	IDs        []string
	Filters    []*gen.Filter
	MaxResults *int64
	NextToken  *string
}

// Page returns the rows that a request selects, and the token of the next page. Each id in the request must exist.
func (l *Listing[R]) Page(c *action.Call, s Selection) (rows []R, next *string, err error) {
	match, err := l.Filters.Compile(s.Filters)
	if err != nil {
		return nil, nil, err
	}
	p, err := l.Limits.Page(store.Key(l.Action, c.Account, c.Region), len(s.IDs), s.MaxResults, s.NextToken)
	if err != nil {
		return nil, nil, err
	}
	if len(s.IDs) == 0 {
		all := l.Rows
		if l.From != nil {
			all = func(c *action.Call) iter.Seq[R] { return l.From(c, p.After()) }
		}
		rows, next = wire.Take(p, all(c), l.ID, match)
		return rows, next, nil
	}
	named, err := l.ByIDs(c, s.IDs)
	if err != nil {
		return nil, nil, err
	}
	rows, next = wire.Take(p, slices.Values(named), l.ID, match)
	return rows, next, nil
}

// ByIDs returns the rows with the given ids, without duplicates and sorted by id.
func (l *Listing[R]) ByIDs(c *action.Call, wanted []string) ([]R, error) {
	if err := l.Kind.Check(wanted...); err != nil {
		return nil, err
	}
	wanted = slices.Compact(slices.Sorted(slices.Values(wanted)))
	rows := make([]R, 0, len(wanted))
	var missing []string
	for _, id := range wanted {
		if row, ok := l.Get(c, id); ok {
			rows = append(rows, row)
		} else {
			missing = append(missing, id)
		}
	}
	if missing != nil && !l.IgnoreMissing {
		return nil, l.Kind.NotFound(missing...)
	}
	return rows, nil
}

// Convert converts rows to the items of a response. The result is never nil, because clients expect an empty list to be
// encoded as an empty element.
func Convert[R, T any](rows []R, to func(R) *T) []*T {
	out := make([]*T, 0, len(rows))
	for _, r := range rows {
		out = append(out, to(r))
	}
	return out
}

// OwnedRow is a pointer to a row that belongs to an account and a region.
type OwnedRow[T any] interface {
	*T
	OwnedBy(account, region string) bool
}

// OwnedRows returns a function that lists the caller's rows of a table.
func OwnedRows[T any, P OwnedRow[T]](t *store.Table[T]) func(*action.Call) iter.Seq[P] {
	return func(c *action.Call) iter.Seq[P] {
		return func(yield func(P) bool) {
			for row := range t.By(c, "account", c.Account) {
				if p := P(row); p.OwnedBy(c.Account, c.Region) && !yield(p) {
					return
				}
			}
		}
	}
}

// OwnedRowsFrom is like OwnedRows, but starts at an id. Use it for tables that can be large.
func OwnedRowsFrom[T any, P OwnedRow[T]](t *store.Table[T]) func(*action.Call, string) iter.Seq[P] {
	return func(c *action.Call, id string) iter.Seq[P] {
		return func(yield func(P) bool) {
			for row := range t.ByFrom(c, "account", c.Account, id) {
				if p := P(row); p.OwnedBy(c.Account, c.Region) && !yield(p) {
					return
				}
			}
		}
	}
}

// OwnedByID returns a function that finds one of the caller's rows by its id.
func OwnedByID[T any, P OwnedRow[T]](t *store.Table[T]) func(*action.Call, string) (P, bool) {
	return func(c *action.Call, id string) (P, bool) {
		p := P(t.Get(c, id))
		return p, p != nil && p.OwnedBy(c.Account, c.Region)
	}
}

// RowWithReader is a row with a reader for related tables.
type RowWithReader[P any] struct {
	Row    P
	Reader store.Reader
}

// RowsWithReader is like OwnedRows, for filters that read other tables.
func RowsWithReader[T any, P OwnedRow[T]](t *store.Table[T]) func(*action.Call) iter.Seq[RowWithReader[P]] {
	rows := OwnedRows[T, P](t)
	return func(c *action.Call) iter.Seq[RowWithReader[P]] {
		return func(yield func(RowWithReader[P]) bool) {
			for p := range rows(c) {
				if !yield(RowWithReader[P]{p, c}) {
					return
				}
			}
		}
	}
}

// RowWithReaderByID is like OwnedByID, for filters that read other tables.
func RowWithReaderByID[T any, P OwnedRow[T]](t *store.Table[T]) func(*action.Call, string) (RowWithReader[P], bool) {
	get := OwnedByID[T, P](t)
	return func(c *action.Call, id string) (RowWithReader[P], bool) {
		p, ok := get(c, id)
		return RowWithReader[P]{p, c}, ok
	}
}

// NoValue is the filter field for a feature that Mica does not have. It matches nothing.
func NoValue[R any](R) []string { return nil }

// ConstantValue returns a filter field that has the same value for all rows.
func ConstantValue[R any](v string) func(R) []string {
	one := []string{v}
	return func(R) []string { return one }
}

// StringValue returns the filter value of a string. An empty string has no value.
func StringValue(s string) []string {
	if s == "" {
		return nil
	}
	return []string{s}
}

var trueValue, falseValue = []string{"true"}, []string{"false"}

// BoolValue returns the filter value of a boolean.
func BoolValue(b bool) []string {
	if b {
		return trueValue
	}
	return falseValue
}

// IntValue returns the filter value of an integer.
func IntValue[T ~int | ~int64](n T) []string { return []string{strconv.FormatInt(int64(n), 10)} }

// TimeValue returns the filter value of a time. The zero time has no value.
func TimeValue(t time.Time) []string {
	if t.IsZero() {
		return nil
	}
	return []string{t.UTC().Format("2006-01-02T15:04:05.000Z")}
}

// AddrValue returns the filter value of an IP address. The zero address has no value.
func AddrValue(a netip.Addr) []string {
	if !a.IsValid() {
		return nil
	}
	return []string{a.String()}
}

// PrefixValue returns the filter value of a CIDR block. The zero prefix has no value.
func PrefixValue(p netip.Prefix) []string {
	if !p.IsValid() {
		return nil
	}
	return []string{p.String()}
}
