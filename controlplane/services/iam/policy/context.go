package policy

import (
	"maps"
	"slices"
	"strings"
)

// Context has a request's condition keys. Names are case-insensitive, so Set and Tags store them in lower case.
type Context map[string][]string

// Set gives a key its values. Binary values are in base64, and times in RFC 3339.
func (c Context) Set(key string, values ...string) { c[strings.ToLower(key)] = values }

// Tags sets prefix + "/" + key for each tag. It omits all tags whose keys differ only in case, so that adding a second
// tag cannot satisfy a condition.
func (c Context) Tags(prefix string, tags map[string]string) {
	times := map[string]int{}
	for k := range tags {
		times[strings.ToLower(k)]++
	}
	for _, k := range slices.Sorted(maps.Keys(tags)) {
		if times[strings.ToLower(k)] == 1 {
			c.Set(prefix+"/"+k, tags[k])
		}
	}
}

// With returns a context with the keys of both c and more. It modifies neither.
func (c Context) With(more Context) Context {
	out := make(Context, len(c)+len(more))
	maps.Copy(out, c)
	maps.Copy(out, more)
	return out
}

// Keys returns the sorted condition keys that a policy uses, as the policy spells them.
func (p *Policy) Keys() []string {
	names := map[string]string{}
	for _, s := range p.Statements {
		texts := slices.Clone(s.resources)
		for _, c := range s.conditions {
			names[c.key] = c.name
			for _, v := range c.values {
				texts = append(texts, v.text)
			}
		}
		for _, t := range texts {
			for _, v := range t.variables {
				names[v.key] = v.name
			}
		}
	}
	var out []string
	for _, key := range slices.Sorted(maps.Keys(names)) {
		out = append(out, names[key])
	}
	return out
}
