package document

import (
	"errors"
	"fmt"
	"regexp"

	"github.com/micacloud/mica/internal/base/bounded"
)

const (
	maxPatternSize = 4096
	matchBudget    = 5_000_000 // for one request: the sizes of the patterns times the lengths of the values
)

// matched has the steps that recent matches took.
var matched = bounded.Memo[int]{Bytes: 2 << 20}

// matchAll returns an error unless a pattern is empty, or matches the whole of each value.
func matchAll(pattern string, values []string, budget *int) error {
	if pattern == "" {
		return nil
	}
	steps, err := matched.Get(func() (int, error) { return match(pattern, values) }, append([]string{pattern}, values...)...)
	if *budget -= steps; *budget < 0 {
		return errors.New("is too long to be checked against its allowedPattern")
	}
	return err
}

// match returns the steps of matching all values. It does not begin if they exceed the budget.
func match(pattern string, values []string) (steps int, err error) {
	size, err := bounded.RegexpSize(pattern, maxPatternSize)
	for _, v := range values {
		steps += size * (len(v) + 1)
	}
	if err != nil || steps > matchBudget {
		return steps, err
	}

	whole, err := regexp.Compile(`^(?:` + pattern + `)$`)
	if err != nil {
		return steps, err
	}
	for _, v := range values {
		if !whole.MatchString(v) {
			return steps, fmt.Errorf("must match %s", pattern)
		}
	}
	return steps, nil
}
