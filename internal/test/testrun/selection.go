package main

import (
	_ "embed"
	"path"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/test/testkit"
)

//go:embed selection.txt
var selectionText string

// A rule is a line of selection.txt, or a path that one test covers.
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

// rules returns those of selection.txt and those that the tests declare.
func (c catalog) rules() []rule {
	all := parseRules(selectionText)
	for _, t := range c {
		for covered := range strings.FieldsSeq(t.covers) {
			all = append(all, rule{path: covered, selectors: []string{t.name}})
		}
	}
	return all
}

// covers reports whether a file or package is at or below the rule's path.
func (r rule) covers(name string) bool { return name == r.path || strings.HasPrefix(name, r.path+"/") }

// matches reports whether a selector names the test: "all", its group, a pattern for its name, or its package.
func (t longTest) matches(selector string) bool {
	byName, _ := path.Match(selector, t.name)
	return byName || selector == "all" || selector == string(t.group) || selector == t.pkg
}

// selectable reports whether a change can select the test. CI has its own rules for the groups race and thorough.
func (t longTest) selectable() bool { return t.group != race && t.group != testkit.GroupThorough }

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
			selectors = append(selectors, c.selectorsOf(file, rules)...)
		}
	}

	return c.where(func(t longTest) bool {
		return t.selectable() && (slices.Contains(changed, t.file) || slices.ContainsFunc(selectors, t.matches))
	})
}

// selectorsOf returns the selectors for a changed file that is not a test.
func (c catalog) selectorsOf(file string, rules []rule) []string {
	pkg := c.packageOf(file)
	selectors := []string{pkg}
	covered := slices.ContainsFunc(c, func(t longTest) bool { return t.pkg == pkg && t.selectable() })
	for _, r := range rules {
		if r.covers(file) {
			selectors = append(selectors, r.selectors...)
			covered = true
		}
	}
	if covered || !strings.HasSuffix(file, ".go") {
		return selectors
	}

	// A new package is probably used like its neighbours.
	for parent := path.Dir(path.Dir(file)); parent != "." && len(selectors) == 1; parent = path.Dir(parent) {
		for _, r := range rules {
			if strings.HasPrefix(r.path, parent+"/") {
				selectors = append(selectors, r.selectors...)
			}
		}
	}
	return selectors
}

// packageOf returns the nearest package with tests that contains a file, or ".".
func (c catalog) packageOf(file string) string {
	dir := path.Dir(file)
	for dir != "." && !slices.ContainsFunc(c, func(t longTest) bool { return t.pkg == dir }) {
		dir = path.Dir(dir)
	}
	return dir
}
