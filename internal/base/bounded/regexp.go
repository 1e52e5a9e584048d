package bounded

import (
	"errors"
	"regexp"
	"regexp/syntax"
	"strconv"
	"strings"
	"unicode/utf8"
)

// MaxParseCost limits ParseCost, for one expression or for all expressions of a document. It takes about 10 ms.
const MaxParseCost = 200_000

// classCost is what a Unicode class such as \pL costs the parser, which copies and sorts its ranges.
const classCost = 1500

var ignoresCase = regexp.MustCompile(`\(\?[a-zA-Z]*i`)

// ParseCost estimates the steps of parsing a regular expression. If case is ignored, the parser visits every character
// of a range, so a pattern of 20 bytes can take 100,000 steps.
func ParseCost(pattern string) int {
	cost := len(pattern) + classCost*(strings.Count(pattern, `\p`)+strings.Count(pattern, `\P`))
	if !ignoresCase.MatchString(pattern) {
		return cost
	}
	for low := rune(0); pattern != ""; {
		rest, isRange := strings.CutPrefix(pattern, "-")
		var r rune
		if r, pattern = nextCharacter(rest); isRange && r > low {
			cost += int(r - low)
		}
		low = r
	}
	return cost
}

// nextCharacter reads a character, which may be written as \x{HEX}.
func nextCharacter(text string) (r rune, rest string) {
	if hex, ok := strings.CutPrefix(text, `\x{`); ok {
		digits, rest, _ := strings.Cut(hex, "}")
		if n, err := strconv.ParseUint(digits, 16, 21); err == nil {
			return rune(n), rest
		}
	}
	if strings.HasPrefix(text, `\\`) {
		return '\\', text[2:]
	}
	r, size := utf8.DecodeRuneInString(text)
	return r, text[size:]
}

// RegexpSize checks an expression without compiling it, and returns the size of its program. Matching takes at most that many
// steps for each byte of the text.
func RegexpSize(pattern string, most int) (int, error) {
	if ParseCost(pattern) > MaxParseCost {
		return 0, errors.New("it has too many Unicode classes, or ranges that are too wide to ignore case")
	}
	tree, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return 0, err
	}
	if size := treeSize(tree); size <= most {
		return size, nil
	}
	return 0, errors.New("it has too many repetitions")
}

func treeSize(tree *syntax.Regexp) int {
	size := 1
	if tree.Op == syntax.OpLiteral {
		size = len(tree.Rune)
	}
	for _, sub := range tree.Sub {
		size += treeSize(sub) * max(tree.Min, tree.Max, 1)
	}
	return size
}

// Regexp compiles an expression whose size is within a budget, and subtracts the size from the budget.
func Regexp(pattern string, budget *int) (*regexp.Regexp, error) {
	size, err := RegexpSize(pattern, *budget)
	if err != nil {
		return nil, err
	}
	*budget -= size
	return regexp.Compile(pattern)
}
