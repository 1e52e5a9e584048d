package main

import (
	_ "embed"
	"path"
	"slices"
	"strings"
)

//go:embed selection.txt
var selectionText string

// A rule is a line of selection.txt.
type rule struct {
	path      string
	selectors []string
	reason    string // why the path needs no long test
}

func parseRules(text string) (rules []rule) {
	for line := range strings.Lines(text) {
		line, reason, _ := strings.Cut(line, " none:")
		if f := strings.Fields(line); len(f) > 0 && !strings.HasPrefix(line, "#") {
			rules = append(rules, rule{f[0], f[1:], strings.TrimSpace(reason)})
		}
	}
	return rules
}

// covers reports whether a file or package is at or below the rule's path.
func (r rule) covers(name string) bool { return name == r.path || strings.HasPrefix(name, r.path+"/") }

// matches reports whether a selector names the test: "all", its group, a pattern for its name, or its package.
func (t longTest) matches(selector string) bool {
	byName, _ := path.Match(selector, t.name)
	return byName || selector == "all" || selector == string(t.group) || selector == t.pkg
}

// affectedBy returns the tests that changes to some files select.
func (c catalog) affectedBy(changed []string, rules []rule) catalog {
	var selectors []string
	for _, file := range changed {
		switch {
		case strings.HasSuffix(file, ".md"):
		case strings.HasSuffix(file, "_test.go"):
			if !slices.ContainsFunc(c, func(t longTest) bool { return t.file == file }) {
				selectors = append(selectors, path.Dir(file)) // it may have helpers of the package's long tests
			}
		default:
			selectors = append(selectors, c.packageOf(file))
			for _, r := range rules {
				if r.covers(file) {
					selectors = append(selectors, r.selectors...)
				}
			}
		}
	}

	return c.where(func(t longTest) bool {
		return t.group != race && (slices.Contains(changed, t.file) || slices.ContainsFunc(selectors, t.matches))
	})
}

// packageOf returns the nearest package with tests that contains a file, or ".".
func (c catalog) packageOf(file string) string {
	dir := path.Dir(file)
	for dir != "." && !slices.ContainsFunc(c, func(t longTest) bool { return t.pkg == dir }) {
		dir = path.Dir(dir)
	}
	return dir
}
