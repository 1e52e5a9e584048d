// Package ruleregex checks the regular expressions of listener rules and translates them for HAProxy. Servers use it to refuse
// a rule, and hosts to write their configuration, so both accept the same expressions.
//
// Users write RE2 syntax, but HAProxy uses PCRE2, which backtracks and has more features. An expression is therefore parsed
// and written again from its syntax tree, so PCRE2 never reads the user's text. The result is anchored and has a step limit,
// which then counts for the whole subject and not for each starting position.
package ruleregex

import (
	"errors"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strconv"
	"strings"
)

const (
	maxConditionLength = 128  // as in ELB
	maxRewriteLength   = 1024 // as in ELB, for the expression and for the replacement

	// The sizes count the nodes of an expression with its repetitions expanded. PCRE2 compiles at most 64 KiB, and a node
	// takes up to 40 bytes.
	maxConditionSize = 300
	maxRewriteSize   = 1200
	maxDepth         = 50 // PCRE2 accepts 250 nested parentheses

	conditionSteps = 50_000 // three for each byte of the longest request
	rewriteSteps   = 20_000 // fewer, because one step of a greedy repetition can read the whole subject

	maxReferences = 7 // HAProxy has nine groups, and two keep the text around the match
)

// Pattern is an expression in PCRE2 syntax.
type Pattern struct {
	// Match matches the subjects that the user's expression matches, unless it reaches the step limit.
	Match string
	// Finishes matches the subjects for which Match stays within its limit. HAProxy reports a limit as a mismatch, so
	// without this test a long request could bypass a rule.
	Finishes string
}

func newPattern(body string, steps int) Pattern {
	const start = `(*LIMIT_MATCH=%d)(*NO_AUTO_POSSESS)\A` // steps of possessive repetitions are not counted
	return Pattern{Match: fmt.Sprintf(start+"%s", 2*steps, body), Finishes: fmt.Sprintf(start+"(?:%s|)", steps, body)}
}

// Condition translates the expression of a rule condition. It may match any part of a subject.
func Condition(expression string, ignoreCase bool) (Pattern, error) {
	re, err := parse(expression, ignoreCase, maxConditionLength, maxConditionSize)
	if err != nil {
		return Pattern{}, err
	}
	return search(re), nil
}

// search returns a pattern that only tests for a match. Its repetitions are lazy, so that each byte counts as a step.
func search(re *syntax.Regexp) Pattern {
	w := writer{lazy: true}
	if re = withoutLeadingRepetition(re); re.Op != syntax.OpConcat || re.Sub[0].Op != syntax.OpBeginText {
		w.WriteString(anyByte + "*?")
	}
	w.write(re)
	return newPattern(w.String(), conditionSteps)
}

// withoutLeadingRepetition turns x*y into y, and x+y into xy. A search has the same result, in linear instead of quadratic time.
func withoutLeadingRepetition(re *syntax.Regexp) *syntax.Regexp {
	switch re.Op {
	case syntax.OpStar:
		return &syntax.Regexp{Op: syntax.OpEmptyMatch}
	case syntax.OpPlus, syntax.OpCapture:
		return withoutLeadingRepetition(re.Sub[0])
	case syntax.OpConcat:
		return &syntax.Regexp{Op: syntax.OpConcat, Sub: append([]*syntax.Regexp{withoutLeadingRepetition(re.Sub[0])}, re.Sub[1:]...)}
	}
	return re
}

// Rewrite is a transform for HAProxy's replace-header, which replaces a whole value.
type Rewrite struct {
	Applies     Pattern // tests cheaply whether there is anything to replace
	Groups      Pattern // captures the groups of Replacement
	Replacement string  // has only letters, digits, \xNN and \N
}

var reference = regexp.MustCompile(`\$(?:([0-9])|\{([^}]*)\})`)

// NewRewrite translates a transform that replaces the first match of an expression. In the replacement, $1 and ${1} stand
// for the first group.
func NewRewrite(expression, replacement string, ignoreCase bool) (Rewrite, error) {
	re, err := parse(expression, ignoreCase, maxRewriteLength, maxRewriteSize)
	if err != nil {
		return Rewrite{}, err
	}
	if len(replacement) > maxRewriteLength || strings.ContainsFunc(replacement, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return Rewrite{}, fmt.Errorf("the replacement must have at most %d printable ASCII characters, without spaces", maxRewriteLength)
	}
	var used []int
	for _, m := range reference.FindAllStringSubmatch(replacement, -1) {
		n, err := strconv.Atoi(m[1] + m[2])
		if err != nil || n < 1 || n > re.MaxCap() {
			return Rewrite{}, fmt.Errorf("the replacement refers to %.20s, but the expression has no group with that number", m[0])
		}
		used = append(used, n)
	}
	w := writer{captured: slices.Compact(slices.Sorted(slices.Values(used)))}
	if len(w.captured) > maxReferences {
		return Rewrite{}, fmt.Errorf("the replacement can refer to at most %d different groups", maxReferences)
	}
	w.write(re)
	text := `\1`
	for i, literal := range reference.Split(replacement, -1) {
		text += escape(literal)
		if i < len(used) {
			text += fmt.Sprintf(`\%d`, 2+slices.Index(w.captured, used[i]))
		}
	}
	return Rewrite{
		Applies: search(re), Groups: newPattern("("+anyByte+"*?)"+w.String()+"("+anyByte+"*)", rewriteSteps),
		Replacement: fmt.Sprintf(`%s\%d`, text, 2+len(w.captured)),
	}, nil
}

func parse(expression string, ignoreCase bool, maxLength, maxSize int) (*syntax.Regexp, error) {
	if expression == "" || len(expression) > maxLength || strings.ContainsFunc(expression, func(r rune) bool { return r < ' ' || r > '~' }) {
		return nil, fmt.Errorf("the expression must have 1 to %d printable ASCII characters", maxLength)
	}
	flags := syntax.Perl &^ syntax.UnicodeGroups
	if ignoreCase {
		flags |= syntax.FoldCase
	}
	re, err := syntax.Parse(expression, flags)
	if e, ok := errors.AsType[*syntax.Error](err); ok {
		return nil, fmt.Errorf("%s. Use RE2 syntax, which has no lookarounds or backreferences, and no Unicode classes", e.Code)
	} else if err != nil {
		return nil, err
	}
	if size(re, 0) > maxSize {
		return nil, errors.New("the expression is too complex. Use smaller repetition counts and fewer nested groups")
	}
	return re, nil
}

// size counts the nodes of an expression as PCRE2 expands them. The parser limits nested counts to a product of 1,000.
func size(re *syntax.Regexp, depth int) int {
	if depth > maxDepth {
		return maxRewriteSize + 1
	}
	n := 1
	if re.Op == syntax.OpLiteral {
		n = len(re.Rune)
	}
	for _, sub := range re.Sub {
		n += size(sub, depth+1)
	}
	switch {
	case re.Op != syntax.OpRepeat:
		return n
	case isOneByte(re.Sub[0]):
		return n + re.Min
	}
	return n * max(re.Min+1, re.Max)
}
