package template

import (
	"errors"
	"regexp"
	"strings"
	"time"
	"unicode"

	"github.com/dlclark/regexp2/v2"

	"github.com/micacloud/mica/internal/base/bounded"
)

// The limits of the expressions that need backtracking. The time is for all parameters of a template.
const (
	maxBacktrackingPattern = 2048
	backtrackingTime       = time.Second
)

var errSlowPattern = errors.New("it takes too long to match")

// patterns matches the AllowedPatterns of one template, which are Java's expressions.
type patterns struct {
	size  int // the budget of bounded.Regexp
	spent time.Duration
}

// matchAll reports whether each text matches as a whole. Go's expressions run in linear time, so they come first. They cannot
// look ahead, which the usual patterns for passwords and bucket names do.
func (p *patterns) matchAll(pattern string, texts []string) (all bool, err error) {
	pattern = `\A(?:` + expandClasses(pattern) + `)\z`
	linear, err := bounded.Regexp(pattern, &p.size)
	if err != nil && len(pattern) <= maxBacktrackingPattern {
		return p.backtrack(pattern, texts)
	}
	for _, text := range texts {
		if err != nil || !linear.MatchString(text) {
			return false, err
		}
	}
	return true, nil
}

func (p *patterns) backtrack(pattern string, texts []string) (bool, error) {
	began := time.Now()
	defer func() { p.spent += time.Since(began) }()
	re, err := regexp2.Compile(pattern, regexp2.None)
	if err != nil {
		return false, err
	}

	re.MatchTimeout = backtrackingTime / 4
	for _, text := range texts {
		// The library's error would quote the text, which may be a secret.
		if ok, err := re.MatchString(text); err != nil || p.spent+time.Since(began) > backtrackingTime {
			return false, errSlowPattern
		} else if !ok {
			return false, nil
		}
	}
	return true, nil
}

// javaClasses has the POSIX classes of java.util.regex.Pattern, which contain only ASCII characters, and their complements.
var javaClasses = map[string]struct{ members, others string }{
	"Lower":  {`a-z`, `\x00-\x60\x7b-`},
	"Upper":  {`A-Z`, `\x00-\x40\x5b-`},
	"ASCII":  {`\x00-\x7f`, `\x80-`},
	"Alpha":  {`A-Za-z`, `\x00-\x40\x5b-\x60\x7b-`},
	"Digit":  {`0-9`, `\x00-\x2f\x3a-`},
	"Alnum":  {`0-9A-Za-z`, `\x00-\x2f\x3a-\x40\x5b-\x60\x7b-`},
	"Punct":  {`\x21-\x2f\x3a-\x40\x5b-\x60\x7b-\x7e`, `\x00-\x200-9A-Za-z\x7f-`},
	"Graph":  {`\x21-\x7e`, `\x00-\x20\x7f-`},
	"Print":  {`\x20-\x7e`, `\x00-\x1f\x7f-`},
	"Blank":  {`\x09-\x09\x20-\x20`, `\x00-\x08\x0a-\x1f\x21-`},
	"Cntrl":  {`\x00-\x1f\x7f-\x7f`, `\x20-\x7e\x80-`},
	"XDigit": {`0-9A-Fa-f`, `\x00-\x2f\x3a-\x40\x47-\x60\x67-`},
	"Space":  {`\x09-\x0d\x20-\x20`, `\x00-\x08\x0e-\x1f\x21-`},
}

// patternToken matches the parts of a pattern that decide whether a class is inside brackets.
var patternToken = regexp.MustCompile(`(?s)\\Q.*?(\\E|$)|\\[pP]\{\w+\}|\\.|\[\^?\]?|\]`)

// expandClasses replaces classes such as \p{Alnum}, which neither of the two engines knows, with ranges.
func expandClasses(pattern string) string {
	inBrackets := false
	return patternToken.ReplaceAllStringFunc(pattern, func(token string) string {
		if token[0] != '\\' {
			inBrackets = token[0] == '['
			return token
		}
		class, isJava := javaClasses[strings.Trim(token[2:], "{}")]
		if !isJava || token[1] == 'Q' {
			return token
		}

		ranges := class.members
		if token[1] == 'P' {
			ranges = class.others + string(unicode.MaxRune)
		}
		if inBrackets {
			return ranges
		}
		return "[" + ranges + "]"
	})
}
