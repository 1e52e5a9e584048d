package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

var (
	word   = regexp.MustCompile(`(?:'[^']*'|"[^"]*"|\S)+`)
	quoted = regexp.MustCompile(`'([^']*)'|"([^"]*)"`)
)

// splitFlags splits TEST_FLAGS at spaces outside quotes, and removes the quotes.
func splitFlags(text string) []string {
	words := word.FindAllString(text, -1)
	for i, w := range words {
		words[i] = quoted.ReplaceAllString(w, "$1$2")
	}
	return words
}

// parseMinutes parses MINUTES. Zero means no limit.
func parseMinutes(text string) (time.Duration, error) {
	n, err := strconv.ParseFloat(text, 64)
	if valid := n >= 0 && n <= 1e6; err != nil || !valid {
		return 0, fmt.Errorf("MINUTES is %q; it must be a number of minutes, such as 30", text)
	}
	return time.Duration(n * float64(time.Minute)), nil
}

// selected returns the tests that match any of the selectors, or all tests if there are no selectors.
// An argument may have several selectors with commas between them.
func (c catalog) selected(args []string) (catalog, error) {
	selectors := strings.Fields(strings.ReplaceAll(strings.Join(args, " "), ",", " "))
	for i, s := range selectors {
		selectors[i] = strings.TrimSuffix(strings.TrimPrefix(s, "./"), "/")
		if !slices.ContainsFunc(c, func(t longTest) bool { return t.matches(selectors[i]) }) {
			return nil, fmt.Errorf("%q matches no group or long test; `make test-status` lists them, and `make test` runs all other tests", s)
		}
	}
	return c.where(func(t longTest) bool { return len(selectors) == 0 || slices.ContainsFunc(selectors, t.matches) }), nil
}
