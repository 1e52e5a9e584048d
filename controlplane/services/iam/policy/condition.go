package policy

import (
	"bytes"
	"encoding/base64"
	"math/big"
	"net/netip"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// condition is one key under one operator.
type condition struct {
	operator
	name   string // as written
	key    string // in lower case
	all    bool   // ForAllValues
	any    bool   // ForAnyValue
	exists bool   // IfExists
	values []value
	// narrow says that only known callers can meet the condition. See Policy.Public.
	narrow bool
}

// operator is a condition operator. A negated operator holds if its plain form does not.
type operator struct {
	family  family
	negated bool
	order   func(int) bool // for numbers and times: tests the result of Compare
}

// family is how an operator reads its values.
type family struct {
	wild, variables bool // for texts
	read            func(text string) (any, bool)
	match           func(o operator, v *value, c Context, in string) bool
	wants           string // for messages
}

// value is a condition's value in a policy: its text, which may have variables, and its parsed form.
type value struct {
	text pattern
	read any // nil if the family does not parse values, or if the text is invalid
}

func equal(n int) bool   { return n == 0 }
func less(n int) bool    { return n < 0 }
func most(n int) bool    { return n <= 0 }
func greater(n int) bool { return n > 0 }
func least(n int) bool   { return n >= 0 }

var (
	exactText  = family{variables: true, match: matchText(func(want, in string) bool { return want == in })}
	foldedText = family{variables: true, match: matchText(strings.EqualFold)}
	likeText   = family{wild: true, variables: true, match: matchText(like)}
	arns       = family{wild: true, variables: true, match: matchText(likeARN)}
	booleans   = family{variables: true, read: nil, match: foldedText.match}
	numbers    = family{read: readNumber, match: matchNumber, wants: "a number"}
	times      = family{read: readTime, match: matchTime, wants: "a time, such as 2031-05-04T10:00:00Z, or seconds since 1970"}
	binary     = family{read: readBinary, match: matchBinary, wants: "base64"}
	networks   = family{read: readNetwork, match: matchNetwork, wants: "an IP address or a CIDR block such as 203.0.113.0/24"}
	presence   = family{read: readBool, wants: "\"true\" or \"false\""}
)

func matchText(match func(want, in string) bool) func(operator, *value, Context, string) bool {
	return func(_ operator, v *value, c Context, in string) bool {
		matched, _ := v.text.matches(c, in, match)
		return matched
	}
}

var operators = map[string]operator{
	"StringEquals": {family: exactText}, "StringNotEquals": {family: exactText, negated: true},
	"StringEqualsIgnoreCase": {family: foldedText}, "StringNotEqualsIgnoreCase": {family: foldedText, negated: true},
	"StringLike": {family: likeText}, "StringNotLike": {family: likeText, negated: true},
	"ArnEquals": {family: arns}, "ArnNotEquals": {family: arns, negated: true},
	"ArnLike": {family: arns}, "ArnNotLike": {family: arns, negated: true},
	"Bool":          {family: booleans},
	"NumericEquals": {family: numbers, order: equal}, "NumericNotEquals": {family: numbers, order: equal, negated: true},
	"NumericLessThan": {family: numbers, order: less}, "NumericLessThanEquals": {family: numbers, order: most},
	"NumericGreaterThan": {family: numbers, order: greater}, "NumericGreaterThanEquals": {family: numbers, order: least},
	"DateEquals": {family: times, order: equal}, "DateNotEquals": {family: times, order: equal, negated: true},
	"DateLessThan": {family: times, order: less}, "DateLessThanEquals": {family: times, order: most},
	"DateGreaterThan": {family: times, order: greater}, "DateGreaterThanEquals": {family: times, order: least},
	"BinaryEquals": {family: binary},
	"IpAddress":    {family: networks}, "NotIpAddress": {family: networks, negated: true},
	"Null": {family: presence},
}

func (p *parser) condition(s *Statement, _ *node, in map[string]*node) error {
	n := in["Condition"]
	if n == nil {
		return nil
	}
	if n.kind != '{' {
		return p.about(n, "a condition must be an object, not %s", n.says())
	}
	for i, name := range n.names {
		base, ok := p.operator(name)
		keys := n.items[i]
		switch {
		case !ok:
			return p.about(keys, "unknown condition operator %q", name)
		case keys.kind != '{':
			return p.about(keys, "expected an object of condition keys, not %s", keys.says())
		}
		for j, key := range keys.names {
			if vendor, rest, found := strings.Cut(key, ":"); !found || vendor == "" || rest == "" {
				return p.about(keys.items[j], "invalid condition key %q: it must start with a service prefix, as in \"aws:SourceIp\"", key)
			}
			c := base
			c.name, c.key = key, strings.ToLower(key)
			if err := p.values(&c, keys.items[j]); err != nil {
				return err
			}
			c.narrow = c.narrows(keys.items[j])
			s.conditions = append(s.conditions, c)
		}
	}
	return nil
}

// operator parses an operator's name with its optional prefix and suffix.
func (p *parser) operator(name string) (c condition, ok bool) {
	name, c.all = strings.CutPrefix(name, "ForAllValues:")
	if !c.all {
		name, c.any = strings.CutPrefix(name, "ForAnyValue:")
	}
	if name != "NullIfExists" {
		name, c.exists = strings.CutSuffix(name, "IfExists")
	}
	c.operator, ok = operators[name]
	return c, ok
}

func (p *parser) values(c *condition, n *node) error {
	list := []*node{n}
	if n.kind == '[' {
		list = n.items
	}
	for _, item := range list {
		if item.kind != '"' && item.kind != '0' && item.kind != 't' {
			return p.about(item, "expected a string, a number or a boolean, not %s", item.says())
		}
		v := value{text: compile(item.text, c.family.wild, c.family.variables && p.variables)}
		if c.family.read != nil {
			read, ok := c.family.read(item.text)
			// Variables are not supported here. A stored value with a variable stays valid, and matches nothing.
			if !ok && !strings.Contains(item.text, "${") {
				return p.about(item, "%q is not %s", item.text, c.family.wants)
			}
			v.read = read
		}
		c.values = append(c.values, v)
	}
	return nil
}

// holds reports whether the condition is met.
func (c *condition) holds(ctx Context) bool {
	in := ctx[c.key]
	if c.family.match == nil { // Null
		for _, v := range c.values {
			if v.read == (len(in) == 0) {
				return true
			}
		}
		return false
	}
	switch {
	case len(in) == 0 && c.exists:
		return true
	case c.all:
		for _, s := range in {
			// An empty string does not count as a value here.
			if s != "" && c.one(ctx, s) == c.negated {
				return false
			}
		}
		return true
	case c.any:
		for _, s := range in {
			if c.one(ctx, s) != c.negated {
				return true
			}
		}
		return false
	}
	for _, s := range in {
		if c.one(ctx, s) {
			return !c.negated
		}
	}
	return c.negated
}

// one reports whether a value of the request matches one of the policy's.
func (c *condition) one(ctx Context, in string) bool {
	for i := range c.values {
		if c.family.match(c.operator, &c.values[i], ctx, in) {
			return true
		}
	}
	return false
}

var numberForm = regexp.MustCompile(`^[+-]?(\d+(\.\d*)?|\.\d+)$`)

func readNumber(s string) (any, bool) {
	if len(s) > 64 || !numberForm.MatchString(s) {
		return nil, false
	}
	n, ok := new(big.Rat).SetString(s)
	if !ok {
		return nil, false
	}
	return n, true
}

func matchNumber(o operator, v *value, _ Context, in string) bool {
	want, ok := v.read.(*big.Rat)
	if !ok {
		return false
	}
	n, ok := readNumber(in)
	return ok && o.order(n.(*big.Rat).Cmp(want))
}

// timeForms are those of the W3C's note on ISO 8601. A time without a zone is UTC.
var timeForms = []string{time.RFC3339, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05", "2006-01-02T15:04", "2006-01-02", "2006-01", "2006"}

func readTime(s string) (any, bool) {
	if n, err := strconv.ParseInt(s, 10, 64); err == nil && len(s) != len("2006") {
		return time.Unix(n, 0), true
	}
	for _, form := range timeForms {
		if t, err := time.Parse(form, s); err == nil {
			return t, true
		}
	}
	return nil, false
}

func matchTime(o operator, v *value, _ Context, in string) bool {
	want, ok := v.read.(time.Time)
	if !ok {
		return false
	}
	t, ok := readTime(in)
	return ok && o.order(t.(time.Time).Compare(want))
}

func readBinary(s string) (any, bool) {
	b, err := base64.StdEncoding.DecodeString(s)
	return b, err == nil
}

func matchBinary(_ operator, v *value, _ Context, in string) bool {
	want, ok := v.read.([]byte)
	if !ok {
		return false
	}
	b, ok := readBinary(in)
	return ok && bytes.Equal(b.([]byte), want)
}

// readNetwork parses a CIDR range or a single address.
func readNetwork(s string) (any, bool) {
	if p, err := netip.ParsePrefix(s); err == nil {
		return p.Masked(), true
	}
	a, err := netip.ParseAddr(s)
	if err != nil || a.Zone() != "" {
		return nil, false
	}
	return netip.PrefixFrom(a, a.BitLen()), true
}

func matchNetwork(_ operator, v *value, _ Context, in string) bool {
	want, ok := v.read.(netip.Prefix)
	if !ok {
		return false
	}
	a, err := netip.ParseAddr(in)
	return err == nil && want.Contains(a.Unmap())
}

func readBool(s string) (any, bool) {
	switch strings.ToLower(s) {
	case "true":
		return true, true
	case "false":
		return false, true
	}
	return nil, false
}
