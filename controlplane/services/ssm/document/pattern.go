package document

import (
	"errors"
	"fmt"
	"regexp"
	"regexp/syntax"
)

// Patterns are matched inside a transaction, so their cost is limited.
const (
	maxPatternSize = 4096
	matchBudget    = 5_000_000 // for one request: the sizes of the patterns times the lengths of the values
)

// patternSize checks a pattern's syntax, and estimates the size of its program without compiling it.
func patternSize(pattern string) (int, error) {
	tree, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return 0, err
	}
	if size := treeSize(tree); size <= maxPatternSize {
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

// matchAll returns an error unless a pattern is empty, or matches the whole of each value.
func matchAll(pattern string, values []string, budget *int) error {
	size, err := patternSize(pattern)
	if pattern == "" || err != nil {
		return err
	}
	whole, err := regexp.Compile(`^(?:` + pattern + `)$`)
	if err != nil {
		return err
	}
	for _, v := range values {
		if *budget -= size * (len(v) + 1); *budget < 0 {
			return errors.New("is too long to be checked against its allowedPattern")
		}
		if !whole.MatchString(v) {
			return fmt.Errorf("must match %s", pattern)
		}
	}
	return nil
}
