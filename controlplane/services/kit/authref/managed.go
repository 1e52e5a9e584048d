package authref

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

//go:embed managed.txt
var managedTable string

// managed has the patterns of each policy. The entry "services" has the prefixes that they cover.
var managed = sync.OnceValue(func() map[string][]string {
	all := map[string][]string{}
	for line := range strings.Lines(managedTable) {
		if f := strings.Fields(line); len(f) > 0 && f[0] != "#" {
			all[f[0]] = f[1:]
		}
	}
	return all
})

// Managed returns the patterns of the actions that AWS's managed policy of a name allows in Mica's services.
func Managed(policy string) (patterns []string, known bool) {
	patterns, known = managed()[policy]
	return patterns, known
}

// Within returns the parts of some patterns of actions that AWS's managed policy allows too. It keeps the patterns of
// services that Mica lacks, and all patterns of an unknown policy.
func Within(policy string, patterns []string) (out []string) {
	all, known := Managed(policy)
	byService := map[string][]string{}
	for _, p := range all {
		service, _, _ := strings.Cut(strings.ToLower(p), ":")
		byService[service] = append(byService[service], p)
	}

	for _, ours := range patterns {
		service, _, _ := strings.Cut(ours, ":")
		theirs := slices.Concat(byService["*"], byService[service])
		if !known || !slices.Contains(managed()["services"], service) || slices.ContainsFunc(theirs, func(p string) bool { return Match(p, ours) }) {
			out = append(out, ours)
			continue
		}
		for _, p := range theirs {
			if Match(ours, p) && !slices.Contains(out, p) {
				out = append(out, p)
			}
		}
	}
	return out
}
