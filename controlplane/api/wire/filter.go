package wire

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The limits on filters of one request (EC2 user guide, "List and filter your
// resources").
const (
	MaxFilters      = 50
	MaxFilterValues = 200 // of one filter
)

// FilterTable defines the filters of a Describe action.
type FilterTable[R any] struct {
	// Fields maps each filter name to a function that returns a row's values for it. A filter matches if any of its
	// values matches any of the row's.
	Fields map[string]func(R) []string
	// Tags adds the filters tag:KEY, tag-key and tag-value. Nil means that the rows
	// have no tags.
	Tags func(R) map[string]string
}

// Compile returns the predicate for a request's filters. A row must match at least one value of every filter. Names and
// values are case-sensitive. In values, * matches any text and ? matches any one character, unless a backslash precedes
// them. A filter without values matches nothing. An empty list of filters matches all rows.
//
//go:noinline
func (t *FilterTable[R]) Compile(filters []*gen.Filter) (func(R) bool, error) {
	parsed, err := parseFilters(filters, func(name string) bool { return t.Fields[name] != nil }, t.Tags != nil)
	if err != nil {
		return nil, err
	}

	fields, tags := make([]func(R) []string, len(parsed)), t.Tags
	for i := range parsed {
		fields[i] = t.Fields[parsed[i].name]
	}
	return func(row R) bool {
		for i, field := range fields {
			if f := &parsed[i]; (field != nil && !f.matchAny(field(row))) || (field == nil && !f.matchTags(tags(row))) {
				return false
			}
		}
		return true
	}, nil
}

// parsedFilter is a request's filter with its parsed values.
type parsedFilter struct {
	name string
	patterns
}

// parseFilters checks the limits and the names of a request's filters.
func parseFilters(filters []*gen.Filter, isField func(name string) bool, hasTags bool) ([]parsedFilter, error) {
	if len(filters) > MaxFilters {
		return nil, apierr.New("FilterLimitExceeded", "The request has %d filters; the limit is %d.", len(filters), MaxFilters)
	}

	parsed := make([]parsedFilter, 0, len(filters))
	for _, f := range filters {
		if f == nil || f.Name == nil {
			return nil, invalidFilter("null")
		}
		name := *f.Name
		if len(f.Values) > MaxFilterValues {
			return nil, apierr.New("FilterLimitExceeded", "The filter '%s' has %d values; the limit is %d.",
				apierr.Clip(name), len(f.Values), MaxFilterValues)
		}
		if !isField(name) && !(hasTags && isTagFilter(name)) {
			return nil, invalidFilter(name)
		}
		parsed = append(parsed, parsedFilter{name, newPatterns(f.Values)})
	}
	return parsed, nil
}

func isTagFilter(name string) bool {
	key, named := strings.CutPrefix(name, "tag:")
	return (named && key != "") || name == "tag-key" || name == "tag-value"
}

// matchTags reports whether a row's tags match a tag filter.
func (f *parsedFilter) matchTags(tags map[string]string) bool {
	if key, named := strings.CutPrefix(f.name, "tag:"); named {
		value, ok := tags[key]
		return ok && f.match(value)
	}

	for key, value := range tags {
		if (f.name == "tag-key" && f.match(key)) || (f.name == "tag-value" && f.match(value)) {
			return true
		}
	}
	return false
}

func invalidFilter(name string) error {
	return apierr.New("InvalidParameterValue", "The filter '%s' is invalid", apierr.Clip(name))
}

// patterns holds a filter's values. Values without wildcards are kept separately, so that 200 IDs cost one lookup per
// row.
type patterns struct {
	exact map[string]struct{}
	globs []glob
}

// Matches reports whether a text matches any of some values, with the wildcards of filters.
func Matches(values []string, text string) bool { return newPatterns(values).match(text) }

func newPatterns(values []string) patterns {
	p := patterns{exact: make(map[string]struct{}, len(values))}
	for _, v := range values {
		if !strings.ContainsAny(v, `*?\`) {
			p.exact[v] = struct{}{}
		} else {
			p.globs = append(p.globs, newGlob(v))
		}
	}
	return p
}

func (p patterns) match(s string) bool {
	if _, ok := p.exact[s]; ok {
		return true
	}
	for _, g := range p.globs {
		if g.match(s) {
			return true
		}
	}
	return false
}

func (p patterns) matchAny(all []string) bool {
	for _, s := range all {
		if p.match(s) {
			return true
		}
	}
	return false
}

// glob is a parsed pattern. Wildcards are negative, so that they differ from all characters.
type glob []rune

const (
	anyText rune = -1 // *
	anyChar rune = -2 // ?
)

// newGlob parses a filter value. A backslash escapes the next character, and a trailing backslash is literal.
func newGlob(s string) glob {
	g := make(glob, 0, len(s))
	plain := false
	for _, c := range s {
		switch {
		case plain:
			plain = false
			g = append(g, c)
		case c == '\\':
			plain = true
		case c == '?':
			g = append(g, anyChar)
		case c != '*':
			g = append(g, c)
		case len(g) == 0 || g[len(g)-1] != anyText: // ** is *
			g = append(g, anyText)
		}
	}
	if plain {
		g = append(g, '\\')
	}
	return g
}

// match reports whether g matches all of s. Its time is bounded by the product of the
// lengths: after a mismatch only the latest * takes one character more.
func (g glob) match(text string) bool {
	s := []rune(text)
	star, mark := -1, 0
	i, j := 0, 0
	for i < len(s) {
		switch {
		case j < len(g) && g[j] == anyText:
			star, mark = j, i
			j++
		case j < len(g) && (g[j] == anyChar || g[j] == s[i]):
			i++
			j++
		case star >= 0:
			mark++
			i, j = mark, star+1
		default:
			return false
		}
	}
	for j < len(g) && g[j] == anyText {
		j++
	}
	return j == len(g)
}
