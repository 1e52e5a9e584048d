package bounded

import (
	"encoding/xml"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func TestLimits(t *testing.T) {
	checkXML := func(text string) error { return CheckXML([]byte(text), 3) }
	compile := func(text string) error { _, err := Regexp(text, new(500)); return err }
	for _, c := range []struct {
		check      func(string) error
		text, want string
	}{
		{CheckJSON[string], `["\"` + strings.Repeat("[,", MaxValues) + `"]`, ""},
		{CheckJSON[string], "[" + strings.Repeat("0,", MaxValues) + "0]", "values"},
		{CheckJSON[string], strings.Repeat("[", MaxDepth+1), "nesting"},
		{checkXML, `<?xml version="1.0"?><a b="<c/>"><!-- <d/> --><![CDATA[<e/>]]></a>`, "elements"},
		{checkXML, `<a b="<c/><c/>"><!-- <d/><d/> --></a>`, ""},
		{checkXML, `<a b="" c="" d=""/>`, "elements"},
		{checkXML, `<!DOCTYPE a><a/>`, "declarations"},
		{compile, `(?i)^[a-z0-9\pL]{1,63}$`, ""},
		{compile, `(?i)` + strings.Repeat(`[A-\x{1E942}]`, 2), "too wide"},
		{compile, `a{999}`, "repetitions"},
	} {
		if err := c.check(c.text); (err == nil) != (c.want == "") || (err != nil && !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%.60s: got %v, want %q", c.text, err, c.want)
		}
	}
}

// What a check accepts must be cheap for the real parser, and have no more elements than the check counted.
func FuzzChecks(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		_ = UnmarshalJSON(text, new(any))
		_, _ = Regexp(text, new(2000))

		const most = 4
		if CheckXML([]byte(text), most) != nil {
			return
		}
		for d, elements := xml.NewDecoder(strings.NewReader(text)), 0; ; {
			token, err := d.Token()
			if err != nil {
				return
			}
			if start, ok := token.(xml.StartElement); ok {
				if elements += 1 + len(start.Attr); elements > most {
					t.Fatalf("%q has more than %d elements and attributes", text, most)
				}
			}
		}
	}, `{"a":[1,"\"["]}`, "a: &x [1]\nb: *x", `(?i)[a-\x{17f}]{2,9}\pL`, `<?a?><a b='>'><!-- - --><![CDATA[]]><c/></a>`)
}
