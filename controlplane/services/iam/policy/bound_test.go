package policy

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/test/require"
)

// largest returns a managed policy of the maximum size, filled with one kind of pattern.
func largest(pattern string) string {
	head, tail := `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"*","Resource":["`, `"]}]}`
	return head + "arn:aws:ec2:*:*:" + pattern + strings.Repeat(`","arn:aws:ec2:*:*:`+pattern, (6144-len(head)-len(tail))/(len(pattern)+20)-1) + tail
}

// This test matches the most expensive patterns, in ten times the usual number of policies, against the longest ARN. It
// would not finish if the cost grew with a power of the length.
func TestTheMostExpensivePatterns(t *testing.T) {
	arn := "arn:aws:ec2:r:111111111111:" + strings.Repeat("a", 2000)
	for _, pattern := range []string{strings.Repeat("*a", 2000) + "b", strings.Repeat("*?", 2000) + "b", "*" + strings.Repeat("?", 900) + "b*" + strings.Repeat("a?", 400) + "b", strings.Repeat("a*", 20) + "b", "*a?a?a?a?b*"} {
		document := largest(pattern)
		if n := Size(document); n > 6144 {
			t.Fatalf("the policy has %d characters", n)
		}
		policies := make([]Attached, 100)
		for i := range policies {
			policies[i] = Attached{"p", mustParse(t, Identity, document)}
		}
		if d := Decide(&Request{Principal: amy, Action: "ec2:StopInstances", Resource: arn}, &Policies{Identity: policies}); d.Effect != ImplicitDeny {
			t.Errorf("%.20s...: %s", pattern, d)
		}
	}
}

// Long and short texts use different search algorithms, which must give the same results.
func TestLongTextsAreSearchedAlike(t *testing.T) {
	for seed := range 2000 {
		g := generator{rand.New(rand.NewPCG(uint64(seed), 2))}
		text, s := string(rune('a'))+string([]byte{anyChar}), ""
		for range g.IntN(90) {
			text += of(g, "a", "a", "a", "b", "ä", string([]byte{anyChar}), string([]byte{anyChar}))
		}
		for range g.IntN(300) {
			s += of(g, "a", "a", "a", "b", "ä", "€")
		}
		s += strings.ReplaceAll(text, string([]byte{anyChar}), of(g, "a", "€")) + "b"
		rest, ok := afterLong(text, s)
		want, found := s, false
		for ; want != "" && !found; _, want = cutRune(want) {
			if n, ok := prefix(text, want); ok {
				want, found = want[n:], true
				break
			}
		}
		if ok != found || (ok && rest != want) {
			t.Fatalf("%q in %q: %q %v, want %q %v", text, s, rest, ok, want, found)
		}
	}
}

func cutRune(s string) (string, string) {
	_, n := utf8.DecodeRuneInString(s)
	return s[:n], s[n:]
}

func BenchmarkDecide(b *testing.B) {
	var statements []string
	for range 20 {
		statements = append(statements, `{"Effect":"Allow","Action":["s3:Get*","ec2:Describe*"],"Resource":"arn:aws:ec2:*:*:volume/*","Condition":{"StringEquals":{"aws:ResourceTag/a":"${aws:username}"}}}`)
	}
	p, err := Parse(Identity, `{"Version":"2012-10-17","Statement":[`+strings.Join(statements, ",")+`]}`)
	require.NoError(b, err)
	policies := make([]Attached, 50)
	for i := range policies {
		policies[i] = Attached{"p", p}
	}
	r := &Request{Principal: amy, Action: "ec2:RunInstances", Resource: instance, Context: contextOf("aws:username=amy")}
	for b.Loop() {
		Decide(r, &Policies{Identity: policies})
	}
}

func TestVariablesDoNotMultiply(t *testing.T) {
	p := mustParse(t, Identity, `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"*","Resource":"*",
		"Condition":{"StringLike":{"aws:UserAgent":"*?`+strings.Repeat("${aws:UserAgent}", 1200)+`*"}}}}`)
	r := &Request{Principal: amy, Action: "s3:GetObject", Resource: instance, Context: contextOf("aws:UserAgent=" + strings.Repeat("a", 8000))}
	var d Decision
	if n := boundedtest.Allocated(func() { d = Decide(r, &Policies{Identity: []Attached{{"p", p}}}) }); n > 1<<20 || d.Effect != ImplicitDeny {
		t.Errorf("%s, after allocating %d KiB", d, n>>10)
	}
}

func TestALongKeyIsNotCopiedForEachValue(t *testing.T) {
	document := `{"` + strings.Repeat("k", MaxBytes/2) + `":[` + strings.Repeat("0,", 10_000) + "0]}"
	boundedtest.Check(t, len(document), func() { _, _ = Parse(Identity, document) })
}
