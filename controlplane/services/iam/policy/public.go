package policy

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/aws/arn"
)

// Public reports whether a resource policy allows something to the principal "*", without a condition that limits the
// callers to certain accounts, identities or networks. Deny statements are not considered.
func (p *Policy) Public() bool {
	return slices.ContainsFunc(p.Statements, (*Statement).public)
}

// PublicOn is Public for the statements that can apply to one resource.
func (p *Policy) PublicOn(resource string) bool {
	return p.publicWhere(func(compiled string) bool { return likeARN(compiled, resource) })
}

// PublicOnObjects is Public for the statements of a bucket's policy that can apply to an object.
func (p *Policy) PublicOnObjects() bool {
	return p.publicWhere(func(compiled string) bool {
		return strings.Contains(compiled, "/") || strings.IndexByte(compiled, anyText) >= 0 || strings.IndexByte(compiled, anyChar) >= 0
	})
}

// publicWhere considers the statements with a matching Resource. NotResource counts as a match, and so does a
// variable in a bucket's name.
func (p *Policy) publicWhere(matches func(compiled string) bool) bool {
	mayMatch := func(r pattern) bool {
		return (len(r.variables) > 0 && !strings.Contains(r.parts[0], "/")) || matches(r.parts[0])
	}

	return slices.ContainsFunc(p.Statements, func(s *Statement) bool {
		return s.public() && (s.resources == nil || s.notResources || slices.ContainsFunc(s.resources, mayMatch))
	})
}

func (s *Statement) public() bool {
	return !s.deny && slices.Contains(s.principals, principal{}) &&
		!slices.ContainsFunc(s.conditions, func(c condition) bool { return c.narrow })
}

// narrows reports whether a condition with these values requires a certain account, identity or network.
func (c *condition) narrows(values *node) bool {
	if c.negated || c.exists || c.all || c.order != nil || c.family.match == nil { // the last is Null; all can hold without the key
		return false
	}
	items := values.items
	if values.kind != '[' {
		items = []*node{values}
	}
	return !slices.ContainsFunc(items, func(n *node) bool { return !identifies(c.key, n.text) })
}

// identifies reports whether a value of a condition key stands for known callers.
func identifies(key, value string) bool {
	fixed := func(text string) bool { return text != "" && !strings.ContainsAny(text, "*?$") }
	switch key {
	case "aws:principalaccount", "aws:sourceaccount", "aws:sourceowner", "aws:vpceaccount":
		return accountForm.MatchString(value) // an unsigned request has the account "anonymous"
	case "aws:principalorgid", "aws:sourcevpc", "aws:sourcevpce":
		return fixed(value)
	case "aws:principalorgpaths":
		organization, _, _ := strings.Cut(value, "/")
		return fixed(organization)
	case "aws:principalarn", "aws:sourcearn":
		a, isARN := arn.Parse(value)
		return isARN && (fixed(value) || fixed(a.Account))
	case "aws:userid":
		id, _, _ := strings.Cut(value, ":")
		return fixed(id) && !strings.EqualFold(id, "anonymous")
	case "aws:sourceip":
		network, err := netip.ParsePrefix(value)
		if err != nil {
			return fixed(value)
		}
		return network.Bits() >= network.Addr().BitLen()/4 // AWS's bounds: /8 and /32
	}
	return false
}
