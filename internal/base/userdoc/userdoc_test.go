package userdoc

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

var (
	template = Dialect{YAML11Booleans: true, LastKeyWins: true, Aliases: true, Tags: true}
	onlyJSON = Dialect{Syntax: JSON}
)

func TestValues(t *testing.T) {
	for _, c := range []struct {
		dialect    Dialect
		text, want string
	}{
		{template, "a: [yes, No, ON, off, 'yes', y, yEs, !!str no, !Ref On]", `{"a":[true,false,true,false,"yes","y","yEs","no","On"]}`},
		{template, "on: 1", `{"on":1}`},
		{Dialect{}, "a: [yes, true]", `{"a":["yes",true]}`},
		{template, "a: 1\nb: 2\na: 3", `{"a":3,"b":2}`},
		{template, `{"a": {"x": 1}, "a": {"y": "yes"}}`, `{"a":{"y":"yes"}}`},
		{template, "a: &x {b: no, c: 1}\nd: {<<: *x, c: 2}", `{"a":{"b":false,"c":1},"d":{"b":false,"c":2}}`},
		{Dialect{}, "\ufeff---\r\na: 1.10\r\n---\r\n# nothing\r\n", `{"a":1.10}`},
		{Dialect{}, "{a: http://b}", `{"a":"http://b"}`},
		{Dialect{}, "{\t\"a\": \"\\/\"}", `{"a":"/"}`},
		{Dialect{}, "# nothing", "null"},
		{Dialect{Stored: true}, "a: !T x\n---\nb: [", `{"a":"x"}`},
		{Dialect{}, Text([]byte("\xff\xfea\x00:\x00 \x00\xfc\x00")), `{"a":"ü"}`},
	} {
		root, err := c.dialect.Read(c.text)
		got, _ := json.Marshal(Value(root))
		if err != nil || string(got) != c.want {
			t.Errorf("%q: got %s and %v, want %s", c.text, got, err, c.want)
		}
	}
}

func TestARefusalNamesTheLineAndTheCause(t *testing.T) {
	aliases := "a0: &a0 [x, x, x, x]\n"
	for n := 1; n < 12; n++ {
		aliases += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d, *a%[2]d, *a%[2]d]\n", n, n-1)
	}
	long := strings.Repeat("- a: b\n", 3000)

	for _, c := range []struct {
		dialect           Dialect
		text, place, want string
	}{
		{onlyJSON, "{\"a\": [1,\n]}", "line 1, column 9:", "trailing comma"},
		{onlyJSON, "{\r\"a\": 1\r\"b\": 2}", "line 3,", "comma is missing"},
		{onlyJSON, "{\n\"a\": {{ Name }}}", "line 2,", "{{ in quotes"},
		{onlyJSON, "{\n'a': 1}", "line 2,", "double quotes"},
		{onlyJSON, `{"a": True}`, "line 1,", "lower case"},
		{onlyJSON, `{"a": "C:\dir"}`, "line 1,", "backslash"},
		{onlyJSON, "{}\n{}", "line 2,", "more text follows"},
		{onlyJSON, "{\n\"a\": [", "line 2,", "not closed"},
		{onlyJSON, "{\"a\": 1,\n\"a\": 2}", "line 2:", "already defined at line 1"},
		{template, "{\n// why\n\"a\": 1}", "line 2", "no comments"},
		{template, "{\"a\": [1,],\n\"b\": 1 // why\n}", "line 2:", "no comments"},
		{template, "{\n\"a\": “b”}", "line 2:", "straight quotes"},
		{template, "{\n\u00a0\"a\": 1}", "line 2", "no-break space"},
		{template, "a: 1\n---\nb: 2", "line 3:", "second YAML document"},
		{template, "{\"a\": 1}\n---\n{\"b\": 2}", "line 3:", "second YAML document"},
		{template, "a:\n  b: {{ Name }}", "line 2:", "in quotes"},
		{template, "a:\n  b: {{ Name }}/c", "line 2:", "{{ in quotes"},
		{template, "a:\n  b: 1\n\tc: 2\nd: 3", "line 3:", "not tabs"},
		{template, "a: 1\nb: say: s3cret", "line 2:", "colon in quotes"},
		{template, "a: 1\nb: *s3cret", "line 2:", "in quotes"},
		{template, "a: 1\nb: \"open\nc: 2\nd: 3", "line 2:", "end of stream"},
		{template, long + " x: 1\n" + long, "line 3001:", "did not find"},
		{template, "a: 1\nb: B\xfcro", "line 2:", "not UTF-8"},
		{template, "\xff\xfea\x00", "line 1:", "UTF-16"},
		{template, "a: {<<: 1}", "line 1:", "must be a mapping"},
		{template, "a: &x [*x]", "line 1:", "nesting"},
		{template, aliases, "", "values"},
		{Dialect{}, "a: &x 1\nb: *x", "line 2:", "aliases"},
		{Dialect{}, "a: !grep x", "line 1:", "tags"},
		{Dialect{}, "a: 1\na: 2", "line 2:", "repeated"},
	} {
		_, err := c.dialect.Read(c.text)
		got := fmt.Sprint(err)
		if !strings.HasPrefix(got, c.place) || !strings.Contains(got, c.want) || strings.Contains(got, "s3cret") {
			t.Errorf("%.60q: got %q, want %q and %q", c.text, got, c.place, c.want)
		}
	}
}

type sample struct {
	Name  string
	Count int `json:"how_many"`
	On    *bool
	Rates map[string][]float64
}

func TestDecode(t *testing.T) {
	for text, want := range map[string]string{
		"name: 1.10\nhow_many: '4'\non: yes\nrates: {a: [1, '.5']}": `{"Name":"1.10","how_many":4,"On":true,"Rates":{"a":[1,0.5]}}`,
		"how_many: 4.0\non: off":                                    `{"Name":"","how_many":4,"On":false,"Rates":null}`,
		"name: a\non: perhaps":                                      `line 2: "on" must be true or false`,
		"how_many: 1.5":                                             `line 1: "how_many" must be a whole number`,
		"name: a\ncount: 1":                                         `line 2: Mica does not support the field "count"`,
		"rates:\n  a: 1":                                            `line 2: "a" must be a list`,
	} {
		root, err := Dialect{}.Read(text)
		if err != nil {
			t.Fatal(err)
		}

		var s sample
		err = Decode(root, &s)
		got, _ := json.Marshal(s)
		if err != nil {
			got = []byte(err.Error())
		}
		if string(got) != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func FuzzRead(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		for _, d := range []Dialect{template, onlyJSON, {Aliases: true, Stored: true}} {
			root, err := d.Read(text)
			if err != nil {
				continue
			}
			if _, err := json.Marshal(Value(root)); err != nil {
				t.Error(err)
			}
			_ = Decode(root, new(sample))
		}
	}, "a: &x {b: no}\nrates: {<<: *x}\n---\n", "{\"name\": [1,\n]}", strings.Repeat("a: 1\n", 6000)+"\"")
}
