package model

import "maps"

// The types of rule transforms.
const (
	TransformHost = "host-header-rewrite"
	TransformURL  = "url-rewrite"
)

// RuleTransform rewrites a request before it is forwarded. A rule has at most one transform of each type.
type RuleTransform struct {
	Type    string // TransformHost or TransformURL
	Regex   string // RE2 syntax
	Replace string // replaces the first match; $1 to $9 stand for its groups
}

// AllAttributes returns the attributes that differ from their defaults. Attributes that servers and hosts before schema
// 9 would ignore are stored in Settings, and the others in Attributes.
func (b *LoadBalancer) AllAttributes() map[string]string {
	return mergeAttributes(b.Attributes, b.Settings)
}

// AllAttributes is like LoadBalancer.AllAttributes.
func (l *Listener) AllAttributes() map[string]string {
	return mergeAttributes(l.Attributes, l.Settings)
}

// AllAttributes is like LoadBalancer.AllAttributes.
func (g *TargetGroup) AllAttributes() map[string]string {
	return mergeAttributes(g.Attributes, g.Settings)
}

func mergeAttributes(attributes, settings map[string]string) map[string]string {
	if len(settings) == 0 {
		return attributes
	}
	out := maps.Clone(settings)
	maps.Copy(out, attributes)
	return out
}
