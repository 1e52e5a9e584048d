package logs

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/bounded"
)

// pattern is a filter pattern: terms, a condition on JSON, or space-delimited fields.
type pattern struct {
	matches  func(message string) bool
	contains []string // substrings of every match, which the store can search for
	// fields returns a message's fields by name, such as $status. It is nil unless the pattern is space-delimited.
	fields func(message string) map[string]string
}

// maxRegexpSize limits the programs of a pattern's regular expressions and wildcards together. Every event is matched against them.
const maxRegexpSize = 2048

const quoted = `"(?:[^"\\]|\\.)*"|%[^%]+%`

var (
	term       = regexp.MustCompile(`([-?]?)(` + quoted + `|\S+)`)
	comparison = regexp.MustCompile(`^\$([-\w.@\[\]]+)\s*(?:(IS NULL|IS TRUE|IS FALSE|NOT EXISTS)|(!=|<=|>=|[=<>])\s*(` + quoted + `|[^\s()&|}]+))`)
)

func parsePattern(text string) (pattern, error) {
	switch text = strings.TrimSpace(text); {
	case len(text) > 1024:
		return pattern{}, errors.New("it is longer than 1,024 characters")
	case bounded.ParseCost(text) > bounded.MaxParseCost:
		return pattern{}, errors.New("it has too many Unicode classes, or ranges that are too wide to ignore case")
	case strings.HasPrefix(text, "["):
		return parseFieldPattern(text)
	case strings.HasPrefix(text, "{"):
		return parseJSONPattern(text[1:])
	case text == `" "`: // documented to match everything
		text = ""
	}
	var out pattern
	terms, budget := map[string][]func(string) bool{}, maxRegexpSize
	for _, m := range term.FindAllStringSubmatch(text, -1) {
		word, isRegexp := unquote(m[2])
		match := func(message string) bool { return strings.Contains(message, word) }
		if isRegexp {
			re, err := bounded.Regexp(word, &budget)
			if err != nil {
				return out, err
			}
			match = re.MatchString
		} else if m[1] == "" && word != "" {
			out.contains = append(out.contains, word)
		}
		terms[m[1]] = append(terms[m[1]], match)
	}
	out.matches = func(message string) bool {
		some := func(sign string, found bool) bool {
			return slices.ContainsFunc(terms[sign], func(match func(string) bool) bool { return match(message) == found })
		}
		if len(terms) == 1 && terms["?"] != nil { // beside other terms they are ignored
			return some("?", true)
		}
		return !some("", false) && !some("-", true)
	}
	return out, nil
}

func unquote(s string) (text string, isRegexp bool) {
	if n := len(s) - 1; n > 0 && s[0] == s[n] && s[0] == '%' {
		return s[1:n], true
	} else if n > 0 && s[0] == s[n] && s[0] == '"' {
		return strings.NewReplacer(`\"`, `"`, `\\`, `\`).Replace(s[1:n]), false
	}
	return s, false
}

type condition func(document any) bool

// jsonParser keeps its first error, and then behaves as if the input had ended.
type jsonParser struct {
	rest string
	err  error
	bare bool // names have no "$." before them
	// budget is what is left of maxRegexpSize.
	budget *int
}

func parseJSONPattern(text string) (pattern, error) {
	p := &jsonParser{rest: text, budget: new(maxRegexpSize)}
	holds := p.joined("||")
	if !p.take("}") || p.rest != "" {
		p.fail(fmt.Errorf("expected } at %.20q", p.rest))
	}
	return pattern{matches: func(message string) bool {
		var document any
		return bounded.UnmarshalJSON(message, &document) == nil && holds(document)
	}}, p.err
}

func (p *jsonParser) fail(err error) condition {
	p.err, p.rest = cmp.Or(p.err, err), ""
	return nil
}

func (p *jsonParser) take(s string) (found bool) {
	p.rest, found = strings.CutPrefix(strings.TrimSpace(p.rest), s)
	return found
}

func (p *jsonParser) joined(by string) condition {
	var parts []condition
	for more := true; more; more = p.take(by) {
		if by == "||" {
			parts = append(parts, p.joined("&&"))
		} else {
			parts = append(parts, p.single())
		}
	}
	decides := by == "||"
	return func(d any) bool {
		return slices.ContainsFunc(parts, func(c condition) bool { return c(d) == decides }) == decides
	}
}

func (p *jsonParser) single() condition {
	if p.take("(") {
		c := p.joined("||")
		if !p.take(")") {
			return p.fail(errors.New("missing )"))
		}
		return c
	}
	if p.bare {
		p.rest = "$." + p.rest
	}
	m := comparison.FindStringSubmatch(p.rest)
	if m == nil {
		return p.fail(fmt.Errorf("expected a comparison such as $.level = error at %.20q", p.rest))
	}
	p.rest = p.rest[len(m[0]):]
	path, op := steps(m[1]), m[2]+m[3]
	want, isRegexp := unquote(m[4])
	number, notNumber := strconv.ParseFloat(want, 64)
	if !isRegexp {
		want = "(?s)^" + strings.ReplaceAll(regexp.QuoteMeta(want), `\*`, ".*") + "$"
	}
	re, err := bounded.Regexp(want, p.budget)
	if err != nil {
		return p.fail(err)
	}
	return func(d any) bool {
		v, found := lookUp(d, path)
		switch n, isNumber := v.(float64); {
		case !found:
			return op == "NOT EXISTS"
		case m[2] != "":
			return (op == "IS NULL" && v == nil) || (op == "IS TRUE" && v == true) || (op == "IS FALSE" && v == false)
		case isNumber && notNumber == nil && op == "!=":
			return n != number
		case isNumber && notNumber == nil:
			return strings.ContainsRune(op, rune("<=>"[cmp.Compare(n, number)+1]))
		}
		return (op == "=" || op == "!=") && re.MatchString(fmt.Sprint(v)) == (op == "=")
	}
}

// steps are the members and indexes of a path such as a.b[0].
func steps(path string) []string {
	return strings.FieldsFunc(path, func(r rune) bool { return strings.ContainsRune(".[]", r) })
}

func lookUp(v any, path []string) (_ any, found bool) {
	for _, step := range path {
		list, _ := v.([]any)
		object, _ := v.(map[string]any)
		if i, err := strconv.Atoi(step); err == nil && i >= 0 && i < len(list) {
			v = list[i]
		} else if v, found = object[step]; !found {
			return nil, false
		}
	}
	return v, true
}
