package ruleregex

import (
	"fmt"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
)

const (
	anyByte = `[\x00-\xff]`
	noMatch = `(?!)`
)

// writer prints a syntax tree for PCRE2. Subjects are bytes, and never contain a line break.
type writer struct {
	strings.Builder
	lazy     bool  // makes all repetitions lazy
	captured []int // the numbers of the groups that capture
}

var simpleOps = map[syntax.Op]string{
	syntax.OpNoMatch: noMatch, syntax.OpAnyChar: anyByte, syntax.OpAnyCharNotNL: anyByte,
	syntax.OpBeginLine: `\A`, syntax.OpBeginText: `\A`, syntax.OpEndLine: `\z`, syntax.OpEndText: `\z`,
	syntax.OpWordBoundary: `\b`, syntax.OpNoWordBoundary: `\B`,
}

func (w *writer) write(re *syntax.Regexp) {
	switch re.Op {
	case syntax.OpLiteral:
		for _, r := range re.Rune {
			w.literal(r, re.Flags&syntax.FoldCase != 0)
		}
	case syntax.OpCharClass:
		w.class(re.Rune)
	case syntax.OpConcat:
		for _, sub := range re.Sub {
			w.write(sub)
		}
	case syntax.OpAlternate:
		w.group("(?:", re.Sub)
	case syntax.OpCapture:
		if slices.Contains(w.captured, re.Cap) {
			w.group("(", re.Sub)
		} else {
			w.write(re.Sub[0])
		}
	case syntax.OpStar:
		w.repeat(re, "*")
	case syntax.OpPlus:
		w.repeat(re, "+")
	case syntax.OpQuest:
		w.repeat(re, "?")
	case syntax.OpRepeat:
		w.repeat(re, strings.Replace(fmt.Sprintf("{%d,%d}", re.Min, re.Max), "-1", "", 1))
	default:
		w.WriteString(simpleOps[re.Op])
	}
}

func (w *writer) group(open string, alternatives []*syntax.Regexp) {
	for _, sub := range alternatives {
		w.WriteString(open)
		w.write(sub)
		open = "|"
	}
	w.WriteString(")")
}

func (w *writer) repeat(re *syntax.Regexp, operator string) {
	if isOneByte(re.Sub[0]) { // a repeated group needs stack space for each repetition
		w.write(re.Sub[0])
	} else {
		w.group("(?:", re.Sub)
	}
	w.WriteString(operator)
	if w.lazy || re.Flags&syntax.NonGreedy != 0 {
		w.WriteString("?")
	}
}

func isOneByte(re *syntax.Regexp) bool {
	return re.Op == syntax.OpAnyChar || re.Op == syntax.OpAnyCharNotNL || re.Op == syntax.OpCharClass || (re.Op == syntax.OpLiteral && len(re.Rune) == 1)
}

func (w *writer) literal(r rune, ignoreCase bool) {
	switch {
	case r > unicode.MaxASCII:
		w.class([]rune{r, r})
	case ignoreCase && unicode.IsLetter(r):
		fmt.Fprintf(w, "[%c%c]", unicode.ToLower(r), unicode.ToUpper(r))
	default:
		w.WriteString(escape(string(r)))
	}
}

// class prints ranges, given as pairs of their first and last characters. Characters above 255 match nothing.
func (w *writer) class(ranges []rune) {
	if len(ranges) == 0 || ranges[0] > 0xff {
		w.WriteString(`[^\x00-\xff]`)
		return
	}
	w.WriteString("[")
	for pair := range slices.Chunk(ranges, 2) {
		if pair[0] <= 0xff {
			fmt.Fprintf(w, `\x%02x-\x%02x`, pair[0], min(pair[1], 0xff))
		}
	}
	w.WriteString("]")
}

// escape writes all bytes except letters and digits as \xNN, which both PCRE2 and HAProxy's replacements read as text.
func escape(text string) string {
	var b strings.Builder
	for _, c := range []byte(text) {
		if ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('0' <= c && c <= '9') {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, `\x%02x`, c)
		}
	}
	return b.String()
}
