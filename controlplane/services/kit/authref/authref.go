// Package authref has the part of AWS's Service Authorization Reference that concerns Mica's actions: the condition
// keys of each action and of its resources. `make update-keys` rewrites keys.txt after an action was added.
package authref

import (
	_ "embed"
	"strings"
	"sync"
)

//go:embed keys.txt
var table string

// Row has the condition keys that AWS documents for an action. A * in a key stands for a name, such as a tag's key.
type Row struct {
	// Resource is the pattern of the ARNs that the keys belong to. It is "*" for the keys of the request itself.
	Resource string
	// Required is true if every request has such a resource.
	Required bool
	Keys     []string
}

var rows = sync.OnceValue(func() map[string][]Row {
	all := map[string][]Row{}
	for line := range strings.Lines(table) {
		if f := strings.Fields(line); len(f) >= 2 && f[0] != "#" {
			resource, required := strings.CutSuffix(f[1], "!")
			all[f[0]] = append(all[f[0]], Row{resource, required, f[2:]})
		}
	}
	return all
})

// Of returns the rows of an action, named as in policies. It returns none for an action that the table lacks.
func Of(action string) []Row { return rows()[action] }

// Actions returns the table's actions of a service, named as in policies and in no order.
func Actions(service string) (names []string) {
	for name := range rows() {
		if strings.HasPrefix(name, service+":") {
			names = append(names, name)
		}
	}
	return names
}

// Match reports whether text matches a pattern in which * stands for any characters. Like IAM, it ignores case.
func Match(pattern, text string) bool {
	parts := strings.Split(strings.ToLower(pattern), "*")
	rest, ok := strings.CutPrefix(strings.ToLower(text), parts[0])
	if !ok || len(parts) == 1 {
		return ok && rest == ""
	}
	for _, part := range parts[1 : len(parts)-1] {
		if _, rest, ok = strings.Cut(rest, part); !ok {
			return false
		}
	}
	return strings.HasSuffix(rest, parts[len(parts)-1])
}
