package kit

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func tag(key, value string) []wire.Tag { return []wire.Tag{{Key: &key, Value: &value}} }

func TestTagRule(t *testing.T) {
	rule, full := TagRule{Invalid: "Invalid", TooMany: "TooMany"}, model.Tags{"aws:own": "does not count"}
	for i := range MaxTags {
		full[fmt.Sprint("key", i)] = ""
	}
	for name, c := range map[string]struct {
		have model.Tags
		more []wire.Tag
		code string
	}{
		"the longest key and value":  {nil, tag(strings.Repeat("語", 128), strings.Repeat("語", 256)), ""},
		"a longer key":               {nil, tag(strings.Repeat("k", 129), ""), "Invalid"},
		"a longer value":             {nil, tag("k", strings.Repeat("v", 257)), "Invalid"},
		"an empty key":               {nil, tag("", "v"), "Invalid"},
		"no key":                     {nil, []wire.Tag{{}}, "Invalid"},
		"a reserved key":             {nil, tag("AWS:x", ""), "Invalid"},
		"a new value at the limit":   {full, tag("key0", "new"), ""},
		"another key over the limit": {full, tag("more", ""), "TooMany"},
	} {
		before := maps.Clone(c.have)
		got, err := rule.Add(c.have, c.more)
		if (c.code != "" && !apierr.Is(err, c.code)) || (c.code == "" && (err != nil || got[*c.more[0].Key] != *c.more[0].Value)) {
			t.Errorf("%s: %v, want the code %q", name, err, c.code)
		}
		if !maps.Equal(before, c.have) {
			t.Errorf("%s: Add changed the stored tags", name)
		}
	}
	rule.FoldCase = true
	if got, _ := rule.Add(model.Tags{"team": "a"}, tag("Team", "b")); !maps.Equal(got, model.Tags{"Team": "b"}) {
		t.Errorf("with FoldCase, Add gave %v", got)
	}
	if got := rule.Remove(model.Tags{"team": "a", "b": ""}, []string{"TEAM", "absent"}); !maps.Equal(got, model.Tags{"b": ""}) {
		t.Errorf("with FoldCase, Remove gave %v", got)
	}
}

func TestPage(t *testing.T) {
	c, pager := &action.Call{Account: "1", Region: "r"}, Pager{Max: 3, Default: 2, Invalid: "Invalid", BadToken: "BadToken"}
	letters := Listing[string]{
		Name: "List", Rows: slices.Values([]string{"a", "b", "c", "d", "e"}),
		Key: func(s string) string { return s }, Match: func(s string) bool { return s != "b" },
	}
	first, token, err := Page(c, pager, nil, nil, letters)
	if err != nil || !slices.Equal(first, []string{"a", "c"}) {
		t.Fatal(first, err)
	}
	if rest, next, err := Page(c, pager, new(int64(3)), token, letters); err != nil || next != nil || !slices.Equal(rest, []string{"d", "e"}) {
		t.Error(rest, next, err)
	}
	for _, size := range []int64{0, 4} {
		if _, _, err := Page(c, pager, &size, nil, letters); !apierr.Is(err, "Invalid") {
			t.Errorf("size %d: %v", size, err)
		}
	}
	if _, _, err := Page(&action.Call{Account: "2", Region: "r"}, pager, nil, token, letters); !apierr.Is(err, "BadToken") {
		t.Errorf("another account's token: %v", err)
	}
	pager.Clamp = true
	if rows, _, err := Page(c, pager, new(int64(99)), nil, letters); err != nil || len(rows) != 3 {
		t.Errorf("with Clamp: %v, %v", rows, err)
	}
}
