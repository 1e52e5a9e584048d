package cloudformation

import (
	"cmp"
	"encoding/json"
	"math/big"
	"slices"
	"strconv"
	"strings"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/lazy"
)

// comparison compares properties of a template with their actual values.
type comparison struct {
	of *provider.Provider

	differences []*api.PropertyDifference
	// unstated has the members that only an actual object has, and that are not known defaults. Somebody may have added
	// them, or the service may have filled them in.
	unstated []string
}

// place is a position within a resource's properties.
type place struct {
	// path is for people, as in /Tags/0/Key. name is for providers, and has no indexes, as in Tags.Key.
	path, name string
	shape      *spec.Shape
	ordered    bool
	inDocument bool
}

// anyShape is the shape of all that is within a document, such as a policy.
var anyShape = new(spec.Shape)

func (c *comparison) member(of place, name string) place {
	inner := place{path: of.path + "/" + name, name: strings.TrimPrefix(of.name+"."+name, ".")}
	inner.shape = cmp.Or(of.shape.Members[name], anyShape)
	inner.inDocument = of.shape.Kind != spec.Object
	inner.ordered = of.ordered || slices.Contains(c.of.Ordered, inner.name)
	return inner
}

func (p place) item(i int) place {
	p.path += "/" + strconv.Itoa(i)
	p.shape = cmp.Or(p.shape.Item, anyShape)
	return p
}

// compareProperty compares one property of a type.
func compareProperty(of *provider.Provider, name string, expected, actual any) *comparison {
	c := &comparison{of: of}
	c.compare(c.member(place{shape: &of.Schema().Shape}, name), expected, actual)
	return c
}

func (c *comparison) compare(at place, expected, actual any) {
	if value.Equal(expected, actual) {
		return
	}

	// A template and a service can each have a document as an object or as JSON. Any other text is compared as it is.
	if at.shape.Kind != "string" && !at.inDocument {
		expected, actual = parsed(expected), parsed(actual)
	}
	want, isObject := expected.(value.Map)
	have, hasObject := actual.(value.Map)
	_, isList := expected.([]any)
	_, hasList := actual.([]any)

	switch {
	case isObject && (hasObject || actual == nil):
		c.compareObjects(at, want, have)
	case isList || hasList: // a policy can write a list of one item as that item
		c.compareLists(at, asList(expected), asList(actual))
	case !sameScalar(at.shape, expected, actual):
		c.add(at, expected, actual)
	}
}

func (c *comparison) compareObjects(at place, want, have value.Map) {
	for _, name := range want.Names() {
		c.compare(c.member(at, name), want[name], have[name])
	}

	for _, name := range have.Names() {
		switch inner := c.member(at, name); {
		case want[name] != nil, c.isFilled(inner, have[name]):
		case at.shape.Kind != spec.Object: // a document has no other defaults
			c.add(inner, nil, have[name])
		default:
			c.noteUnstated(inner, have[name])
		}
	}
}

// isFilled reports whether a value is the one that the service adds if the template has none.
func (c *comparison) isFilled(at place, v any) bool {
	filled, hasDefault := c.of.Filled[at.name]
	return hasDefault && (filled == provider.AnyValue || slices.Contains(strings.Split(filled, "|"), value.Text(v)))
}

// noteUnstated notes the parts of a value that are not empty, false, or one of the provider's Filled values.
func (c *comparison) noteUnstated(at place, v any) {
	if c.isFilled(at, v) {
		return
	}

	switch v := v.(type) {
	case value.Map:
		for _, name := range v.Names() {
			c.noteUnstated(c.member(at, name), v[name])
		}
	case []any:
		for i, item := range v {
			c.noteUnstated(at.item(i), item)
		}
	default:
		if _, hasDefault := c.of.Filled[at.name]; hasDefault || (v != "" && v != false) {
			c.unstated = append(c.unstated, at.name)
		}
	}
}

func (c *comparison) compareLists(at place, expected, actual []any) {
	if len(expected) == len(actual) && (at.ordered || len(expected) == 1) {
		for i := range expected {
			c.compare(at.item(i), expected[i], actual[i])
		}
		return
	}

	// The items with the most members choose first, because one with fewer could match several.
	order := make([]int, len(expected))
	for i := range order {
		order[i] = i
	}
	sizes := kit.Map(expected, func(item any) int { return len(value.Text(item)) })
	slices.SortStableFunc(order, func(a, b int) int { return sizes[b] - sizes[a] })

	var missing []int
	extra := slices.Clone(actual)
	for _, i := range order {
		if match := c.match(at.item(i), expected[i], extra); match >= 0 {
			extra = slices.Delete(extra, match, match+1)
		} else {
			missing = append(missing, i)
		}
	}

	slices.Sort(missing)
	if len(missing) == 1 && len(extra) == 1 {
		c.add(at.item(missing[0]), expected[missing[0]], extra[0])
		return
	}
	for _, i := range missing {
		c.add(at.item(i), expected[i], nil)
	}
	for i, item := range extra {
		c.add(at.item(len(expected)+i), nil, item)
	}
}

// match returns the index of the first candidate that does not differ from an expected item, or -1.
func (c *comparison) match(at place, expected any, candidates []any) int {
	for i, candidate := range candidates {
		trial := comparison{of: c.of}
		trial.compare(at, expected, candidate)
		if trial.differences == nil {
			c.unstated = append(c.unstated, trial.unstated...)
			return i
		}
	}
	return -1
}

func (c *comparison) add(at place, expected, actual any) {
	c.differences = append(c.differences, difference(at.path, expected, actual))
}

func difference(path string, expected, actual any) *api.PropertyDifference {
	kind := "NOT_EQUAL"
	if expected == nil {
		kind, expected = "ADD", "null"
	} else if actual == nil {
		kind, actual = "REMOVE", "null"
	}
	return &api.PropertyDifference{
		PropertyPath: &path, DifferenceType: &kind, ExpectedValue: new(value.Text(expected)), ActualValue: new(value.Text(actual)),
	}
}

// parsed returns the object in a JSON text, and any other value as it is.
func parsed(v any) any {
	var object value.Map
	if text, ok := v.(string); ok && strings.HasPrefix(strings.TrimSpace(text), "{") && bounded.UnmarshalJSON(text, &object) == nil {
		return object
	}
	return v
}

func asList(v any) []any {
	if list, ok := v.([]any); ok || v == nil {
		return list
	}
	return []any{v}
}

// sameScalar compares texts exactly. It accepts another spelling only for what the schema or the service says is a number or
// a boolean. Such a value can also be missing, because responses often leave out 0 and false.
func sameScalar(shape *spec.Shape, expected, actual any) bool {
	want, have := value.Text(expected), value.Text(actual)
	_, hasBoolean := actual.(bool)
	_, hasNumber := actual.(json.Number)

	switch {
	case want == have:
		return true
	case shape.Kind == "boolean" || hasBoolean:
		return strings.EqualFold(want, cmp.Or(have, "false"))
	case shape.Kind == "integer" || shape.Kind == "number" || hasNumber:
		a, b := exactNumber(want), exactNumber(cmp.Or(have, "0"))
		return a != nil && b != nil && a.Cmp(b) == 0
	}
	return false
}

// decimal limits the digits and the exponent, so that a number is cheap to compute.
var decimal = lazy.Regexp(`^[-+]?\d{0,400}(\.\d{0,400})?([eE][-+]?\d{1,3})?$`)

// exactNumber returns the value of a decimal number, or nil. A float64 would lose the last digits of a long number.
func exactNumber(text string) *big.Rat {
	if !decimal.MatchString(text) {
		return nil
	}
	number, _ := new(big.Rat).SetString(text)
	return number
}
