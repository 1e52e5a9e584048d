// Package lazy compiles regular expressions at their first use. A repetition such as {1,512} compiles into that many copies,
// so package variables with such expressions would slow the start of every command.
package lazy

import (
	"regexp"
	"sync"
)

// Pattern returns a compiled regular expression.
type Pattern func() *regexp.Regexp

// Regexp is like regexp.MustCompile, but an invalid expression panics at its first use. Package archtest checks the literals.
func Regexp(expression string) Pattern {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}

// MatchString reports whether s contains a match.
func (p Pattern) MatchString(s string) bool { return p().MatchString(s) }
