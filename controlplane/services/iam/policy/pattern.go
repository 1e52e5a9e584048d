package policy

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// In a compiled pattern, these bytes stand for the wildcards. UTF-8 does not use them, so a literal "*" needs no
// escape.
const (
	anyText = '\xff' // *
	anyChar = '\xfe' // ?
)

// pattern is a text with wildcards and variables: parts, with a variable after each but the
// last.
type pattern struct {
	parts     []string
	variables []variable
}

// variable is ${key} or ${key, 'default'}.
type variable struct {
	name       string // as written
	key        string // in lower case
	otherwise  string
	hasDefault bool
}

// compile compiles a pattern. wild enables the wildcards * and ?. variables enables ${...}, which policies support
// since version 2012-10-17.
func compile(text string, wild, variables bool) pattern {
	var p pattern
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case wild && c == '*':
			b.WriteByte(anyText)
		case wild && c == '?':
			b.WriteByte(anyChar)
		case variables && c == '$' && strings.HasPrefix(text[i:], "${") && strings.IndexByte(text[i:], '}') > 0:
			end := i + strings.IndexByte(text[i:], '}')
			inner := text[i+2 : end]
			if inner == "*" || inner == "?" || inner == "$" { // these stand for the literal characters
				b.WriteString(inner)
			} else {
				p.parts = append(p.parts, b.String())
				b.Reset()
				p.variables = append(p.variables, newVariable(inner))
			}
			i = end
		default:
			b.WriteByte(c)
		}
	}
	p.parts = append(p.parts, b.String())
	return p
}

func newVariable(inner string) variable {
	key, rest, found := strings.Cut(inner, ",")
	key = strings.TrimSpace(key)
	v := variable{name: key, key: strings.ToLower(key)}
	if rest = strings.TrimSpace(rest); found && len(rest) >= 2 && rest[0] == '\'' && rest[len(rest)-1] == '\'' {
		v.otherwise, v.hasDefault = rest[1:len(rest)-1], true
	}
	return v
}

// text substitutes the variables. ok is false if a variable has no value, and the pattern then matches nothing.
func (p *pattern) text(c Context) (s string, ok bool) {
	if len(p.variables) == 0 {
		return p.parts[0], true
	}
	var b strings.Builder
	for i, v := range p.variables {
		b.WriteString(p.parts[i])
		values, known := c[v.key]
		switch {
		case known && len(values) == 1: // a multivalued key cannot be substituted
			b.WriteString(strings.ToValidUTF8(values[0], "\uFFFD")) // or its bytes could be wildcards
		case !known && v.hasDefault:
			b.WriteString(v.otherwise)
		default:
			return "", false
		}
	}
	b.WriteString(p.parts[len(p.parts)-1])
	return b.String(), true
}

// matches reports whether the pattern, with its variables filled in, matches a value. known is false if a variable has no
// value. Variables stand for literal text, so a pattern whose variables are much longer than the value is not expanded.
func (p *pattern) matches(c Context, value string, match func(pattern, value string) bool) (matched, known bool) {
	literal := 0
	for _, v := range p.variables {
		values, set := c[v.key]
		if len(values) != 1 && (set || !v.hasDefault) {
			return false, false
		}
		if set {
			literal += len(values[0])
		}
	}
	if literal > utf8.UTFMax*len(value) { // characters that differ only in case can differ in length
		return false, true
	}
	text, known := p.text(c)
	return known && match(text, value), known
}

// like reports whether a compiled pattern matches a whole string. The worst-case cost is the product of both lengths.
// Most patterns cost much less, because each segment between two stars is searched for once.
func like(pattern, s string) bool {
	star := strings.IndexByte(pattern, anyText)
	if star < 0 {
		n, ok := prefix(pattern, s)
		return ok && n == len(s)
	}
	n, ok := prefix(pattern[:star], s)
	if !ok {
		return false
	}
	s, pattern = s[n:], pattern[star+1:]
	for {
		star = strings.IndexByte(pattern, anyText)
		if star < 0 {
			return suffix(pattern, s)
		}
		if s, ok = after(pattern[:star], s); !ok { // the leftmost match leaves the most input for the rest
			return false
		}
		pattern = pattern[star+1:]
	}
}

// prefix reports whether s begins with text, which may contain ? wildcards, and returns the length of the match in
// bytes.
func prefix(text, s string) (n int, ok bool) {
	if strings.IndexByte(text, anyChar) < 0 {
		return len(text), strings.HasPrefix(s, text)
	}
	for i := range len(text) {
		switch {
		case n == len(s):
			return 0, false
		case text[i] == anyChar:
			_, size := utf8.DecodeRuneInString(s[n:])
			n += size
		case text[i] == s[n]:
			n++
		default:
			return 0, false
		}
	}
	return n, true
}

// suffix reports whether s ends with a text that may have question marks.
func suffix(text, s string) bool {
	if strings.IndexByte(text, anyChar) < 0 {
		return strings.HasSuffix(s, text)
	}
	for i := len(text) - 1; i >= 0; i-- {
		if s == "" {
			return false
		}
		size := 1
		if text[i] == anyChar {
			_, size = utf8.DecodeLastRuneInString(s)
		} else if text[i] != s[len(s)-1] {
			return false
		}
		s = s[:len(s)-size]
	}
	return true
}

// after finds the first match of text, which may contain ? wildcards, and returns the rest of s.
func after(text, s string) (string, bool) {
	if strings.IndexByte(text, anyChar) < 0 {
		i := strings.Index(s, text)
		if i < 0 {
			return "", false
		}
		return s[i+len(text):], true
	}
	if len(text) > len(s) {
		return "", false
	}
	if len(text)*(len(s)-len(text)) > 1<<12 {
		return afterLong(text, s)
	}
	for {
		if n, ok := prefix(text, s); ok {
			return s[n:], true
		}
		if s == "" {
			return "", false
		}
		_, size := utf8.DecodeRuneInString(s)
		s = s[size:]
	}
}

// afterLong is after for long texts, where trying each place would cost the product of both
// lengths. It goes through s once: bit i of state says that the first i+1 characters of text
// match what ends here.
func afterLong(text, s string) (string, bool) {
	var want []rune // -1 is any
	for i := 0; i < len(text); {
		r, size := utf8.DecodeRuneInString(text[i:])
		if text[i] == anyChar {
			r = -1
		}
		want = append(want, r)
		i += size
	}
	words := (len(want) + 63) / 64
	others := make([]uint64, words) // the positions that match a character which text does not contain
	masks := map[rune][]uint64{}
	for _, r := range want {
		if r >= 0 && masks[r] == nil {
			masks[r] = make([]uint64, words)
		}
	}
	for i, r := range want {
		if r < 0 {
			others[i/64] |= 1 << (i % 64)
			for _, m := range masks {
				m[i/64] |= 1 << (i % 64)
			}
		} else {
			masks[r][i/64] |= 1 << (i % 64)
		}
	}
	var ascii [utf8.RuneSelf][]uint64
	for r := range ascii {
		if ascii[r] = masks[rune(r)]; ascii[r] == nil {
			ascii[r] = others
		}
	}
	state := make([]uint64, words)
	for i, r := range s {
		mask := others
		if r < utf8.RuneSelf {
			mask = ascii[r]
		} else if m := masks[r]; m != nil {
			mask = m
		}
		carry := uint64(1)
		for w := range state {
			next := state[w] >> 63
			state[w] = (state[w]<<1 | carry) & mask[w]
			carry = next
		}
		if state[words-1]>>((len(want)-1)%64)&1 == 1 {
			_, size := utf8.DecodeRuneInString(s[i:])
			return s[i+size:], true
		}
	}
	return "", false
}

// likeARN compares the six parts of an ARN separately, so that a star does not match across a colon. A pattern with
// fewer parts must end in a star, which also matches the remaining parts.
func likeARN(pattern, arn string) bool {
	for part := 1; part < 6; part++ {
		p, rest, more := strings.Cut(pattern, ":")
		if !more {
			return p != "" && p[len(p)-1] == anyText && like(p, arn)
		}
		value, left, ok := strings.Cut(arn, ":")
		if !ok || !like(p, value) {
			return false
		}
		pattern, arn = rest, left
	}
	return like(pattern, arn)
}

// UsesKey reports whether a condition or a variable of the policy has a key with a prefix, which is in lower case.
func (p *Policy) UsesKey(prefix string) bool {
	inPattern := func(t pattern) bool {
		return slices.ContainsFunc(t.variables, func(v variable) bool { return strings.HasPrefix(v.key, prefix) })
	}
	inCondition := func(c condition) bool {
		return strings.HasPrefix(c.key, prefix) || slices.ContainsFunc(c.values, func(v value) bool { return inPattern(v.text) })
	}
	return slices.ContainsFunc(p.Statements, func(s *Statement) bool {
		return slices.ContainsFunc(s.resources, inPattern) || slices.ContainsFunc(s.conditions, inCondition)
	})
}

// OnlyWithin reports whether the statement has resources, and each can match an ARN or a path below it.
func (s *Statement) OnlyWithin(arn string) bool {
	return len(s.resources) > 0 && !slices.ContainsFunc(s.resources, func(r pattern) bool {
		top, _, _ := strings.Cut(r.parts[0], "/")
		return len(r.variables) == 0 && !like(top, arn)
	})
}
