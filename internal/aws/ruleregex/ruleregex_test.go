package ruleregex

import (
	"strings"
	"testing"
)

// The tests of hostagent/network/balancer run the translations in HAProxy.
func TestRefusals(t *testing.T) {
	for _, expression := range []string{
		"", "(", "a\nb", "ü", `(?=a)`, `(?<!a)b`, `(a)\1`, `(?>a)`, `a++`, `(?R)`, `\p{L}`, `(*ACCEPT)`, `(?:ab){999}`,
		strings.Repeat("a", 129), strings.Repeat("(", 60) + strings.Repeat(")", 60),
	} {
		if p, err := Condition(expression, false); err == nil {
			t.Errorf("%q became %s", expression, p.Match)
		}
	}
	for _, replacement := range []string{"a b", "a\r\nb", "$0", "$9", "${name}", "$1$2$3$4$5$6$7$8", strings.Repeat("a", 1025)} {
		if r, err := NewRewrite(strings.Repeat("(.)", 8), replacement, false); err == nil {
			t.Errorf("%q became %s", replacement, r.Replacement)
		}
	}
}

func TestOnlyReferencedGroupsCapture(t *testing.T) {
	r, err := NewRewrite(`(a)(b)+(c)`, `$3%\$`, false)
	if err != nil || r.Replacement != `\1\2\x25\x5c\x24\3` || !strings.Contains(r.Groups.Match, `a(?:b)+(c)`) {
		t.Errorf("got %+v, %v", r, err)
	}
}
