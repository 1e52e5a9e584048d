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
	ignoreMissing bool // ids that do not exist are not an error
}

// Page returns the rows that a request selects, and the token of the next page. Each id in the request must exist.
//
//go:noinline
func (l *Listing[R]) Page(c *action.Call, ids []string, filters []*gen.Filter, size *int64, token *string) (rows []R, next *string, err error) {
	match, err := l.Filters.Compile(filters)
	if err != nil {
		return nil, nil, err
	}
	p, err := l.Limits.Page(store.Key(l.Action, c.Account, c.Region), len(ids), size, token)
	if err != nil {
		return nil, nil, err
	}
	if len(ids) == 0 {
		all := l.Rows
		if l.From != nil {
			all = func(c *action.Call) iter.Seq[R] { return l.From(c, p.After()) }
		}
		rows, next = wire.Take(p, all(c), l.ID, match)
		return rows, next, nil
	}
	named, err := l.ByIDs(c, ids)
	if err != nil {
		return nil, nil, err
	}
	rows, next = wire.Take(p, slices.Values(named), l.ID, match)
	return rows, next, nil
}

// ByIDs returns the rows with the given ids, without duplicates and sorted by id.
//
//go:noinline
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
	if missing != nil && !l.ignoreMissing {
		return nil, l.Kind.NotFound(missing...)
	}
	return rows, nil
}

// One returns the row with the given id, or EC2's error.
//
//go:noinline
func (l *Listing[R]) One(c *action.Call, id string) (row R, err error) {
	rows, err := l.ByIDs(c, []string{id})
	if err != nil {
		return row, err
	}
	return rows[0], nil
}

// Where returns a listing that skips the rows that do not meet a condition, unless a request names them by id.
//
//go:noinline
func (l *Listing[R]) Where(keep func(R) bool) *Listing[R] {
	l = new(*l)
	rows, from := l.Rows, l.From
	l.Rows = func(c *action.Call) iter.Seq[R] { return Where(rows(c), keep) }
	if from != nil {
		l.From = func(c *action.Call, id string) iter.Seq[R] { return Where(from(c, id), keep) }
	}
	return l
}

// Only is like Where, but the other rows do not exist for a request that names them either.
//
//go:noinline
func (l *Listing[R]) Only(keep func(R) bool) *Listing[R] {
	l = new(*l)
	get := l.Get
	l.Get = func(c *action.Call, id string) (R, bool) {
		row, ok := get(c, id)
		return row, ok && keep(row)
	}
	return l.Where(keep)
}

// WithoutTagFilters returns a listing that refuses the tag filters.
//
//go:noinline
func (l *Listing[R]) WithoutTagFilters() *Listing[R] {
	l = new(*l)
	l.Filters.Tags = nil
	return l
}

// IgnoringMissing returns a listing in which an id that does not exist is not an error.
//
//go:noinline
func (l *Listing[R]) IgnoringMissing() *Listing[R] {
	l = new(*l)
	l.ignoreMissing = true
	return l
}

// Where yields the rows that meet a condition.
//
//go:noinline
func Where[R any](rows iter.Seq[R], keep func(R) bool) iter.Seq[R] {
	return func(yield func(R) bool) {
		rows(func(row R) bool { return !keep(row) || yield(row) })
	}
}

// MapSeq yields converted rows.
//
//go:noinline
func MapSeq[R, T any](rows iter.Seq[R], convert func(R) T) iter.Seq[T] {
	return func(yield func(T) bool) {
		rows(func(row R) bool { return yield(convert(row)) })
	}
}

// OwnedRow is a pointer to a row that belongs to an account and a region.
type OwnedRow interface {
	OwnedBy(account, region string) bool
}

// OwnedRows returns a function that lists the caller's rows of a table.
//
//go:noinline
func OwnedRows[P OwnedRow](byAccount *store.Index[P]) func(*action.Call) iter.Seq[P] {
	return func(c *action.Call) iter.Seq[P] { return OwnedRowsFrom(byAccount)(c, "") }
}

// OwnedRowsFrom is like OwnedRows, but starts at an id. Use it for tables that can be large.
//
//go:noinline
func OwnedRowsFrom[P OwnedRow](byAccount *store.Index[P]) func(*action.Call, string) iter.Seq[P] {
	return func(c *action.Call, id string) iter.Seq[P] {
		return func(yield func(P) bool) {
			for row := range byAccount.From(c, c.Account, id) {
				if row.OwnedBy(c.Account, c.Region) && !yield(row) {
					return
				}
			}
		}
	}
}

// OwnedByID returns a function that finds one of the caller's rows by its id.
//
//go:noinline
func OwnedByID[P OwnedRow](t *store.Table[P]) func(*action.Call, string) (P, bool) {
	return func(c *action.Call, id string) (P, bool) {
		var none P
		row := t.Get(c, id)
		return row, any(row) != any(none) && row.OwnedBy(c.Account, c.Region)
	}
}

// RowWithReader is a row with a reader for related tables.
type RowWithReader[P any] struct {
	Row    P
	Reader store.Reader
}

// NoValue is the filter field for a feature that Mica does not have. It matches nothing.
func NoValue[R any](R) []string { return nil }

// ConstantValue returns a filter field that has the same value for all rows.
//
//go:noinline
func ConstantValue[R any](v string) func(R) []string {
	one := []string{v}
	return func(R) []string { return one }
}

// When returns a filter field that only has values for the rows that meet a condition.
//
//go:noinline
func When[R any](has func(R) bool, field func(R) []string) func(R) []string {
	return func(row R) []string {
		if !has(row) {
			return nil
		}
		return field(row)
	}
}

// Each returns a filter field with the values of all parts of a row, such as the entries of a network ACL.
//
//go:noinline
func Each[R, E any](parts func(R) []E, field func(E) []string) func(R) []string {
	return func(row R) (out []string) {
		for _, part := range parts(row) {
			out = append(out, field(part)...)
		}
		return out
	}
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
