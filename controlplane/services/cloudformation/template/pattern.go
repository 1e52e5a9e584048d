package template

import (
	"errors"
	"time"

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
	pattern = `\A(?:` + pattern + `)\z`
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
