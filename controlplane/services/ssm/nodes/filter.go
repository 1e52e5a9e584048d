package nodes

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// pager relies on the decoder, which checks each action's own largest page.
var pager = kit.Pager{Max: 100, Default: 50, Clamp: true, Invalid: "ValidationException", BadToken: "InvalidNextToken"}

// filter selects the rows of a listing that pass all of its tests. It keeps its first error.
type filter[R any] struct {
	fields map[string]func(R) string // by the filter's key
	tags   func(R) model.Tags        // nil if the rows have no tags
	time   func(R) time.Time         // for the keys in timeOrder, or nil
	tests  []func(R) bool
	err    error
}

// operators are by their names in lower case, without underscores, because the actions spell them differently.
var operators = map[string]func(have, want string) bool{
	"":            func(have, want string) bool { return have == want },
	"equal":       strings.EqualFold,
	"notequal":    strings.EqualFold, // add negates it
	"beginwith":   strings.HasPrefix,
	"lessthan":    func(have, want string) bool { return have < want },
	"greaterthan": func(have, want string) bool { return have > want },
	"exists":      func(have, _ string) bool { return have != "" },
}

// add requires a field or tag to match one of some values. An empty operator compares exactly.
func (f *filter[R]) add(key, operator string, values ...string) {
	operator = strings.ToLower(strings.ReplaceAll(operator, "_", ""))
	switch field := f.fields[key]; {
	case field != nil:
		f.tests = append(f.tests, func(r R) bool {
			have := field(r)
			return slices.ContainsFunc(values, func(want string) bool { return operators[operator](have, want) }) != (operator == "notequal")
		})
	case f.time != nil && timeOrder[key] != 0 && len(values) == 1:
		f.addTime(f.time, timeOrder[key], values[0])
	case f.tags != nil && isTagKey(key):
		f.tests = append(f.tests, func(r R) bool { return matchesTags(f.tags(r), key, values) })
	default:
		f.err = cmp.Or[error](f.err, apierr.New("InvalidFilterKey", "The filter %q is not supported. The supported filters include %s.",
			apierr.Clip(key), strings.Join(slices.Sorted(maps.Keys(f.fields)), ", ")))
	}
}

// addTime requires a time to be before (-1), equal to (0) or after (1) a value.
func (f *filter[R]) addTime(field func(R) time.Time, order int, value string) {
	at, err := time.Parse(time.RFC3339, value)
	if err != nil {
		f.err = cmp.Or(f.err, invalid("%q is not a time such as 2026-01-31T12:00:00Z.", apierr.Clip(value)))
	}
	f.tests = append(f.tests, func(r R) bool { return field(r).Compare(at) == order })
}

// timeOrder has the order for addTime, by a filter's key or type.
var timeOrder = map[string]int{
	"InvokedBefore": -1, "InvokedAfter": 1, "LastExecutedBefore": -1, "LastExecutedAfter": 1, "LESS_THAN": -1, "GREATER_THAN": 1,
	"StartTimeBefore": -1, "StartTimeAfter": 1, "ExecutedBefore": -1, "ExecutedAfter": 1, "ScheduledBefore": -1, "ScheduledAfter": 1,
}

func (f *filter[R]) page(c *action.Call, size *int64, token *string, l kit.Listing[R]) ([]R, *string, error) {
	if f.err != nil {
		return nil, nil, f.err
	}
	l.Match = func(r R) bool { return !slices.ContainsFunc(f.tests, func(test func(R) bool) bool { return !test(r) }) }
	return kit.Page(c, pager, size, token, l)
}

func isTagKey(key string) bool { return key == "tag-key" || strings.HasPrefix(key, "tag:") }

func matchesTags(tags model.Tags, key string, values []string) bool {
	if name, ok := strings.CutPrefix(key, "tag:"); ok {
		value, has := tags[name]
		return has && slices.Contains(values, value)
	}
	return slices.ContainsFunc(values, func(name string) bool {
		_, has := tags[name]
		return has
	})
}
