package report

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// maxTerms bounds the work that a filter does for each line. An exact match is one term, however many values it has.
const maxTerms = 100

// Filter selects items.
type Filter func(*Item) bool

// Expression is a filter expression of Cost Explorer or Budgets. Exactly one field is set.
type Expression struct {
	And, Or          []*Expression
	Not              *Expression
	Dimensions, Tags *Values
}

// Values matches the items whose dimension or tag has one of the values.
type Values struct {
	Key          string
	Values       []string
	MatchOptions []string
}

// Compile checks an expression and returns its filter. A nil expression selects everything.
func (e *Expression) Compile() (Filter, error) {
	if e == nil {
		return func(*Item) bool { return true }, nil
	}
	return new(compiler).expression(e)
}

type compiler struct{ terms int }

func (c *compiler) count(terms int) error {
	if c.terms += terms; c.terms > maxTerms {
		return fmt.Errorf("a filter can have at most %d expressions and partial matches", maxTerms)
	}
	return nil
}

func (e *Expression) fieldsSet() (n int) {
	for _, set := range []bool{len(e.And) > 0, len(e.Or) > 0, e.Not != nil, e.Dimensions != nil, e.Tags != nil} {
		if set {
			n++
		}
	}
	return n
}

func (c *compiler) expression(e *Expression) (Filter, error) {
	switch err := c.count(1); {
	case err != nil:
		return nil, err
	case e == nil || e.fieldsSet() != 1:
		return nil, errors.New("an expression must have exactly one of And, Or, Not, Dimensions and Tags")
	case len(e.And) > 0:
		return c.list(e.And, false)
	case len(e.Or) > 0:
		return c.list(e.Or, true)
	case e.Not != nil:
		inner, err := c.expression(e.Not)
		return func(i *Item) bool { return !inner(i) }, err
	case e.Tags != nil:
		return c.tags(e.Tags)
	}
	key, err := Dimension(e.Dimensions.Key)
	if err != nil {
		return nil, err
	}
	return c.values(key, e.Dimensions)
}

// list compiles And or Or. The first operand with the decisive result ends the evaluation.
func (c *compiler) list(operands []*Expression, decisive bool) (Filter, error) {
	var filters []Filter
	for _, e := range operands {
		f, err := c.expression(e)
		if err != nil {
			return nil, err
		}
		filters = append(filters, f)
	}
	return func(i *Item) bool {
		return slices.ContainsFunc(filters, func(f Filter) bool { return f(i) == decisive }) == decisive
	}, nil
}

func (c *compiler) tags(v *Values) (Filter, error) {
	switch {
	case v.Key != "":
		return c.values(Tag(v.Key), v)
	case slices.Contains(v.MatchOptions, "ABSENT"):
		return func(i *Item) bool { return len(i.Tags) == 0 }, nil
	}
	return nil, errors.New("a tag expression needs a Key")
}

var partialMatches = map[string]func(text, part string) bool{
	"STARTS_WITH": strings.HasPrefix, "ENDS_WITH": strings.HasSuffix, "CONTAINS": strings.Contains,
}

func (c *compiler) values(key Key, v *Values) (Filter, error) {
	comparison, fold := "", func(text string) string { return text }
	for _, option := range v.MatchOptions {
		switch {
		case option == "CASE_INSENSITIVE":
			fold = strings.ToLower
		case option == "CASE_SENSITIVE":
		case comparison != "", option != "EQUALS" && option != "ABSENT" && partialMatches[option] == nil:
			return nil, errors.New("the match options must have only one of EQUALS, ABSENT, STARTS_WITH, ENDS_WITH and CONTAINS")
		default:
			comparison = option
		}
	}
	wanted := map[string]bool{}
	for _, value := range v.Values {
		wanted[fold(value)] = true
	}
	if comparison == "ABSENT" {
		wanted[""] = true
	}
	if len(wanted) == 0 {
		return nil, fmt.Errorf("the expression for %q has no Values", apierr.Clip(v.Key))
	}
	matches := partialMatches[comparison]
	if matches == nil {
		return func(i *Item) bool { return wanted[fold(key(i))] }, nil
	}
	parts := slices.Collect(maps.Keys(wanted))
	return func(i *Item) bool {
		text := fold(key(i))
		return slices.ContainsFunc(parts, func(part string) bool { return matches(text, part) })
	}, c.count(len(parts))
}
