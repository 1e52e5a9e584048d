package policy

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// This is an independent second implementation that follows the documentation literally. It reads the JSON on each
// call, and turns patterns into regular expressions.

type document = map[string]any

func listOf(v any) []any {
	if l, ok := v.([]any); ok {
		return l
	}
	return []any{v}
}

var (
	naiveVariable = regexp.MustCompile(`^\$\{([^},]*)(?:, *'([^']*)')?\}`)
	naiveCompiled = map[string]*regexp.Regexp{}
)

// naiveMatch compares a text that may have wildcards and variables.
func naiveMatch(pattern, text string, wild, fold bool, request map[string][]string) bool {
	expression := "(?s)^"
	if fold {
		expression = "(?is)^"
	}
	for pattern != "" {
		if m := naiveVariable.FindStringSubmatch(pattern); m != nil {
			values, known := request[strings.ToLower(m[1])]
			switch {
			case m[1] == "*" || m[1] == "?" || m[1] == "$":
				expression += regexp.QuoteMeta(m[1])
			case known && len(values) == 1:
				expression += regexp.QuoteMeta(values[0])
			case !known && strings.Contains(m[0], "'"):
				expression += regexp.QuoteMeta(m[2])
			default:
				return false
			}
			pattern = pattern[len(m[0]):]
			continue
		}
		switch c := pattern[:1]; {
		case wild && c == "*":
			expression += ".*"
		case wild && c == "?":
			expression += "."
		default:
			expression += regexp.QuoteMeta(c)
		}
		pattern = pattern[1:]
	}
	r := naiveCompiled[expression]
	if r == nil {
		r = regexp.MustCompile(expression + "$")
		naiveCompiled[expression] = r
	}
	return r.MatchString(text)
}

func naiveARN(pattern, text string, request map[string][]string) bool {
	if pattern == "*" {
		return true
	}
	p, s := strings.SplitN(pattern, ":", 6), strings.SplitN(text, ":", 6)
	if len(s) != 6 {
		return false
	}
	for i := range p {
		if i == len(p)-1 && len(p) < 6 {
			return naiveMatch(p[i], strings.Join(s[i:], ":"), true, false, request)
		}
		if !naiveMatch(p[i], s[i], true, false, request) {
			return false
		}
	}
	return true
}

func naiveValue(operator, want, have string, request map[string][]string) bool {
	number := func(s string) float64 { n, _ := strconv.ParseFloat(s, 64); return n }
	switch operator {
	case "StringEquals":
		return naiveMatch(want, have, false, false, request)
	case "StringEqualsIgnoreCase", "Bool":
		return naiveMatch(want, have, false, true, request)
	case "StringLike":
		return naiveMatch(want, have, true, false, request)
	case "ArnLike", "ArnEquals":
		return naiveARN(want, have, request)
	case "NumericEquals":
		return number(have) == number(want)
	case "NumericLessThan":
		return number(have) < number(want)
	case "NumericGreaterThanEquals":
		return number(have) >= number(want)
	}
	panic(operator)
}

func naiveCondition(operator, key string, values []any, request map[string][]string) bool {
	have := request[strings.ToLower(key)]
	if operator == "Null" {
		return (values[0] == "true") == (len(have) == 0)
	}
	set := ""
	if before, after, ok := strings.Cut(operator, ":"); ok {
		set, operator = before, after
	}
	if before, ok := strings.CutSuffix(operator, "IfExists"); ok {
		if len(have) == 0 {
			return true
		}
		operator = before
	}
	plain := strings.Replace(operator, "Not", "", 1)
	met := 0
	for _, h := range have {
		matches := false
		for _, v := range values {
			matches = matches || naiveValue(plain, v.(string), h, request)
		}
		if matches == (plain == operator) {
			met++
		}
	}
	switch {
	case set == "ForAllValues":
		return met == len(have)
	case set == "ForAnyValue":
		return met > 0
	case len(have) == 0:
		return plain != operator
	case plain == operator:
		return met > 0
	}
	return met == len(have)
}

func naiveStatement(s document, action, resource string, request map[string][]string) bool {
	about := func(name string, match func(string) bool) bool {
		v, not := s[name], false
		if v == nil {
			v, not = s["Not"+name], true
		}
		for _, one := range listOf(v) {
			if match(one.(string)) {
				return !not
			}
		}
		return not
	}
	if !about("Action", func(p string) bool { return naiveMatch(p, action, true, true, nil) }) ||
		!about("Resource", func(p string) bool { return naiveARN(p, resource, request) }) {
		return false
	}
	conditions, _ := s["Condition"].(document)
	for operator, keys := range conditions {
		for key, values := range keys.(document) {
			if !naiveCondition(operator, key, listOf(values), request) {
				return false
			}
		}
	}
	return true
}

// naiveDecide knows identity policies, a boundary and a session policy.
func naiveDecide(sorts [][]document, action, resource string, request map[string][]string) string {
	missing := false
	for _, policies := range sorts {
		allowed := policies == nil
		for _, p := range policies {
			for _, s := range listOf(p["Statement"]) {
				if naiveStatement(s.(document), action, resource, request) {
					if s.(document)["Effect"] == "Deny" {
						return "explicitDeny"
					}
					allowed = true
				}
			}
		}
		missing = missing || !allowed
	}
	if missing {
		return "implicitDeny"
	}
	return "allowed"
}

// generator creates policies and requests from a small vocabulary, so that they often match.
type generator struct{ *rand.Rand }

func of[T any](g generator, list ...T) T { return list[g.IntN(len(list))] }

func (g generator) some(make func() string) any {
	out := []any{}
	for range 1 + g.IntN(3) {
		out = append(out, make())
	}
	if len(out) == 1 && g.IntN(2) == 0 {
		return out[0]
	}
	return out
}

func (g generator) text() string { return of(g, "a", "b", "ab", "A", "aab", "7", "70") }
func (g generator) pattern() string {
	s := ""
	for range 1 + g.IntN(3) {
		s += of(g, "a", "b", "A", "*", "?", "${aws:username}", "${k:one}", "${k:none, 'a'}", "${k:two,'b'}", "${*}", "${K:Many}")
	}
	return s
}

func (g generator) action() string { return of(g, "ec2:Stop", "ec2:Start", "EC2:stop", "s3:Get") }
func (g generator) actions() string {
	return of(g, "*", "ec2:*", "ec2:St*", "ec2:sto?", "s3:Get", "s3:*", "ec2:Start", "EC2:*t*")
}
func (g generator) resource() string {
	return "arn:aws:" + of(g, "ec2", "s3") + ":" + of(g, "r", "") + ":1:" + of(g, "a", "b/a", "i:a", "ab")
}
func (g generator) resources() string {
	return of(g, "*", "arn:aws:ec2:*", "arn:aws:*:r:1:"+g.pattern(), "arn:aws:ec2:*:*:"+g.pattern(), "arn:*:*:?:1:*a", "arn:aws:s3:::*")
}

func (g generator) condition() document {
	out := document{}
	for range g.IntN(3) {
		operator := of(g, "StringEquals", "StringNotEquals", "StringEqualsIgnoreCase", "StringNotEqualsIgnoreCase", "StringLike", "StringNotLike", "ArnLike", "ArnNotEquals", "Bool", "NumericEquals", "NumericNotEquals", "NumericLessThan", "NumericGreaterThanEquals", "Null")
		value, key := g.pattern, of(g, "k:one", "K:Two", "k:many", "k:none", "aws:username")
		switch {
		case operator == "Null":
			out[operator] = document{key: of(g, "true", "false")}
			continue
		case strings.HasPrefix(operator, "Num"):
			value, key = func() string { return of(g, "7", "8", "70", "7.0") }, of(g, "k:number", "k:none")
		case strings.HasPrefix(operator, "Arn"):
			value, key = g.resources, of(g, "k:arn", "k:none")
		}
		operator = of(g, "", "", "ForAnyValue:", "ForAllValues:") + operator + of(g, "", "", "IfExists")
		out[operator] = document{key: g.some(value)}
	}
	return out
}

func (g generator) policies(most int) []document {
	out := []document{}
	for range 1 + g.IntN(most) {
		var statements []any
		for range 1 + g.IntN(3) {
			s := document{"Effect": of(g, "Allow", "Allow", "Deny"), of(g, "Action", "Action", "NotAction"): g.some(g.actions), "Condition": g.condition()}
			if g.IntN(4) > 0 {
				s["Resource"] = g.some(g.resources)
			} else {
				s["NotResource"] = g.some(func() string { return of(g, "arn:aws:ec2:*", "arn:aws:*:r:1:?", "arn:aws:*:*:*:${k:one}") })
			}
			statements = append(statements, s)
		}
		out = append(out, document{"Version": "2012-10-17", "Statement": statements})
	}
	return out
}

// Both implementations must reach the same decisions. MICA_DECISIONS sets the number of random requests.
func TestTwoImplementationsAgree(t *testing.T) {
	n := 2000
	if s := os.Getenv("MICA_DECISIONS"); s != "" {
		n, _ = strconv.Atoi(s)
	}
	counts := map[string]int{}
	for seed := range n {
		g := generator{rand.New(rand.NewPCG(uint64(seed), 1))}
		sorts := [][]document{g.policies(3), nil, nil}
		for i := 1; i < 3; i++ {
			if g.IntN(4) == 0 {
				sorts[i] = g.policies(1)
			}
		}
		request := Context{}
		request.Set("k:one", g.text())
		request.Set("k:many", g.text(), g.text())
		request.Set("k:number", of(g, "7", "8", "9.5"))
		request.Set("k:arn", g.resource())
		if g.IntN(2) == 0 {
			request.Set("k:two", g.text())
			request.Set("aws:username", g.text())
		}
		r := &Request{Principal: amy, Owner: amy.Account, Action: g.action(), Resource: g.resource(), Context: request}
		var parsed [3][]Attached
		for i, sort := range sorts {
			for j, d := range sort {
				b, _ := json.Marshal(d)
				parsed[i] = append(parsed[i], Attached{fmt.Sprint(i, j), mustParse(t, Identity, string(b))})
			}
		}
		p := &Policies{Identity: parsed[0], Session: parsed[2]}
		if parsed[1] != nil {
			p.Boundary = &parsed[1][0]
		}
		want := naiveDecide(sorts, r.Action, r.Resource, request)
		counts[want]++
		if d, again := Decide(r, p), Decide(r, p.For(r.Action)); d.Effect.String() != want || again.Effect != d.Effect {
			b, _ := json.MarshalIndent(sorts, "", " ")
			t.Fatalf("seed %d: %s (%s), the plain one says %s, of %s on %s with %v by %s", seed, d.Effect, d, want, r.Action, r.Resource, request, b)
		}
	}
	for _, effect := range []string{"allowed", "implicitDeny", "explicitDeny"} {
		if counts[effect] < n/20 {
			t.Errorf("of %d requests only %d are %s: the generator has become blind", n, counts[effect], effect)
		}
	}
	t.Log(counts)
}
