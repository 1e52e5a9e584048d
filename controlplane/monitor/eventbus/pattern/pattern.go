// Package pattern matches events against EventBridge event patterns (EventBridge user guide, "Creating event
// patterns").
package pattern

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// Pattern is a compiled event pattern.
type Pattern struct {
	root matcher
	text string // lets a cache estimate the size, because it cannot look into closures
}

// matcher tests a value in an event. A missing field has the value Absent.
type matcher func(v any) bool

type absent struct{}

// Outline describes a kind of event. It has the fields whose values are the same in all such events. Its other fields may have
// any value, or be missing. A value is a string, nil, another Outline, or Absent.
type Outline map[string]any

// Absent is the value in an Outline of a field that the events do not have.
var Absent any = absent{}

// MayMatch reports whether the pattern can match an event of some kind.
func (p *Pattern) MayMatch(o Outline) bool { return p.root(o) }

// maxDepth limits the nesting depth of patterns.
const maxDepth = 32

// Compile reads a pattern. Its errors say what is wrong, and where.
func Compile(text string) (*Pattern, error) {
	if err := bounded.CheckJSON(text); err != nil {
		return nil, fmt.Errorf("invalid JSON: %w", err)
	}
	if err := userdoc.CheckJSON(text); err != nil {
		return nil, err
	}

	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		return nil, fmt.Errorf("invalid JSON: %w", err)
	}
	m, ok := v.(map[string]any)
	if !ok || len(m) == 0 {
		return nil, errors.New("the pattern must be an object with at least one field")
	}
	root, err := object(m, "", 0)
	if err != nil {
		return nil, err
	}
	return &Pattern{root, text}, nil
}

// Event is a decoded event.
type Event map[string]any

// Decode reads an event, so that many patterns can look at it.
func Decode(text []byte) (Event, error) {
	var event Event
	err := bounded.CheckJSON(text)
	if err == nil {
		d := json.NewDecoder(bytes.NewReader(text))
		d.UseNumber()
		err = d.Decode(&event)
	}
	if err != nil {
		return nil, fmt.Errorf("the event is not a JSON object: %w", err)
	}
	return event, nil
}

// Matches reports whether an event matches the pattern.
func (p *Pattern) Matches(event Event) bool { return p.root(map[string]any(event)) }

// Match is Decode and Matches.
func (p *Pattern) Match(text []byte) (bool, error) {
	event, err := Decode(text)
	return err == nil && p.Matches(event), err
}

// object matches when all fields do.
func object(m map[string]any, path string, depth int) (matcher, error) {
	if depth > maxDepth {
		return nil, fmt.Errorf("%s is nested deeper than %d levels", path, maxDepth)
	}
	fields, all := map[string]matcher{}, []matcher{}
	for name, v := range m {
		at := strings.TrimPrefix(path+"."+name, ".")
		var f matcher
		var err error
		switch v := v.(type) {
		case map[string]any:
			if len(v) == 0 {
				return nil, fmt.Errorf("%s is an empty object", at)
			}
			f, err = object(v, at, depth+1)
		case []any:
			if name == "$or" {
				if f, err = either(v, path, depth); err == nil {
					all = append(all, f)
				}
				f = nil
			} else {
				f, err = oneOf(v, at)
			}
		default:
			err = fmt.Errorf("%s must be an object or an array", at)
		}
		if err != nil {
			return nil, err
		}
		if f != nil {
			fields[name] = f
		}
	}
	return func(v any) bool {
		for _, m := range all {
			if !m(v) {
				return false
			}
		}
		if list, ok := v.([]any); ok { // one matching object is enough
			return slices.ContainsFunc(list, func(v any) bool { return each(fields, v) })
		}
		return each(fields, v)
	}, nil
}

func each(fields map[string]matcher, v any) bool {
	if outline, ok := v.(Outline); ok {
		for name, f := range fields {
			if x, known := outline[name]; known && !f(x) {
				return false
			}
		}
		return true
	}

	o, _ := v.(map[string]any)
	for name, f := range fields {
		x, ok := o[name]
		if !ok {
			x = absent{}
		}
		if !f(x) {
			return false
		}
	}
	return true
}

// either matches when one of several objects does.
func either(list []any, path string, depth int) (matcher, error) {
	if len(list) < 2 {
		return nil, errors.New("$or requires an array of at least two objects")
	}
	var some []matcher
	for _, v := range list {
		m, ok := v.(map[string]any)
		if !ok || len(m) == 0 {
			return nil, errors.New("$or requires an array of objects")
		}
		f, err := object(m, path, depth+1)
		if err != nil {
			return nil, err
		}
		some = append(some, f)
	}
	return func(v any) bool { return slices.ContainsFunc(some, func(m matcher) bool { return m(v) }) }, nil
}

// oneOf matches if a value, or any element of an array, matches an item of the list.
func oneOf(list []any, path string) (matcher, error) {
	if len(list) == 0 {
		return nil, fmt.Errorf("%s is an empty array, which never matches", path)
	}
	var some []matcher
	for _, v := range list {
		m, err := item(v, path)
		if err != nil {
			return nil, err
		}
		some = append(some, m)
	}
	return func(v any) bool {
		return slices.ContainsFunc(some, func(m matcher) bool { return m(v) })
	}, nil
}

// anyOf extends a test so that it also matches any element of an array.
func anyOf(is func(any) bool) matcher {
	return func(v any) bool {
		if list, ok := v.([]any); ok {
			return slices.ContainsFunc(list, is)
		}
		return is(v)
	}
}

func item(v any, path string) (matcher, error) {
	m, ok := v.(map[string]any)
	if !ok {
		if _, list := v.([]any); list {
			return nil, fmt.Errorf("%s contains a nested array", path)
		}
		return anyOf(func(x any) bool { return same(v, x) }), nil
	}
	if len(m) != 1 {
		return nil, fmt.Errorf("%s: a filter must have exactly one key, but has %d", path, len(m))
	}
	for name, arg := range m {
		if name == "exists" {
			want, ok := arg.(bool)
			if !ok {
				return nil, fmt.Errorf("%s: exists requires true or false", path)
			}
			return func(v any) bool {
				_, gone := v.(absent)
				_, inner := v.(map[string]any) // exists applies only to leaf values
				return want != gone && (gone || !inner)
			}, nil
		}
		is, err := filter(name, arg, path)
		if err != nil {
			return nil, err
		}
		return anyOf(is), nil
	}
	return nil, nil // unreachable: the map has one entry
}

func filter(name string, arg any, path string) (func(any) bool, error) {
	text, isText := arg.(string)
	wants := func(what string) error { return fmt.Errorf("%s: %s requires %s", path, name, what) }
	switch name {
	case "prefix", "suffix":
		has, same := strings.HasPrefix, strings.EqualFold
		if name == "suffix" {
			has = strings.HasSuffix
		}
		if m, ok := arg.(map[string]any); ok && len(m) == 1 {
			text, isText = m["equals-ignore-case"].(string)
			if !isText {
				return nil, wants("a string")
			}
			return onText(func(s string) bool {
				if len(s) < len(text) {
					return false
				}
				if name == "suffix" {
					return same(s[len(s)-len(text):], text)
				}
				return same(s[:len(text)], text)
			}), nil
		}
		if !isText {
			return nil, wants("a string")
		}
		return onText(func(s string) bool { return has(s, text) }), nil
	case "equals-ignore-case":
		if !isText {
			return nil, wants("a string")
		}
		return onText(func(s string) bool { return strings.EqualFold(s, text) }), nil
	case "wildcard":
		if !isText || strings.Contains(text, "**") {
			return nil, wants("a string without consecutive * characters")
		}
		return onText(func(s string) bool { return wildcard(text, s) }), nil
	case "cidr":
		block, err := netip.ParsePrefix(text)
		if err != nil {
			return nil, wants("a CIDR block such as 10.0.0.0/24")
		}
		return onText(func(s string) bool {
			ip, err := netip.ParseAddr(s)
			return err == nil && block.Contains(ip)
		}), nil
	case "numeric":
		return numeric(arg, path)
	case "anything-but":
		return anythingBut(arg, path)
	}
	return nil, fmt.Errorf("%s: unknown filter %q", path, name)
}

func onText(is func(string) bool) func(any) bool {
	return func(v any) bool {
		s, ok := v.(string)
		return ok && is(s)
	}
}

func anythingBut(arg any, path string) (func(any) bool, error) {
	var none []func(any) bool
	add := func(v any) error {
		if _, list := v.([]any); list {
			return fmt.Errorf("%s: anything-but contains a nested array", path)
		}
		none = append(none, func(x any) bool { return same(v, x) })
		return nil
	}
	switch arg := arg.(type) {
	case []any:
		if len(arg) == 0 {
			return nil, fmt.Errorf("%s: anything-but requires at least one value", path)
		}
		for _, v := range arg {
			if err := add(v); err != nil {
				return nil, err
			}
		}
	case map[string]any:
		for name, v := range arg {
			if len(arg) != 1 || name == "numeric" || name == "exists" || name == "anything-but" || name == "cidr" {
				return nil, fmt.Errorf("%s: anything-but requires exactly one of prefix, suffix, equals-ignore-case or wildcard", path)
			}
			all, ok := v.([]any)
			if !ok {
				all = []any{v}
			}
			for _, v := range all {
				f, err := filter(name, v, path)
				if err != nil {
					return nil, err
				}
				none = append(none, f)
			}
		}
	default:
		if err := add(arg); err != nil {
			return nil, err
		}
	}
	return func(v any) bool {
		switch v.(type) {
		case absent, map[string]any:
			return false // the field must exist, and be a leaf value
		}
		return !slices.ContainsFunc(none, func(f func(any) bool) bool { return f(v) })
	}, nil
}

func numeric(arg any, path string) (func(any) bool, error) {
	list, _ := arg.([]any)
	if len(list) != 2 && len(list) != 4 {
		return nil, fmt.Errorf(`%s: numeric requires one or two comparisons, such as [">", 0, "<=", 5]`, path)
	}
	var all []func(float64) bool
	for i := 0; i < len(list); i += 2 {
		n, ok := list[i+1].(json.Number)
		if !ok {
			return nil, fmt.Errorf("%s: numeric requires a number after each operator", path)
		}
		x, err := n.Float64()
		if err != nil {
			return nil, fmt.Errorf("%s: %s is out of range", path, n)
		}
		var f func(float64) bool
		switch list[i] {
		case "<":
			f = func(v float64) bool { return v < x }
		case "<=":
			f = func(v float64) bool { return v <= x }
		case ">":
			f = func(v float64) bool { return v > x }
		case ">=":
			f = func(v float64) bool { return v >= x }
		case "=":
			f = func(v float64) bool { return v == x }
		default:
			return nil, fmt.Errorf("%s: the numeric operator must be <, <=, =, > or >=", path)
		}
		all = append(all, f)
	}
	return func(v any) bool {
		n, ok := v.(json.Number)
		if !ok {
			return false
		}
		x, err := n.Float64()
		return err == nil && !slices.ContainsFunc(all, func(f func(float64) bool) bool { return !f(x) })
	}, nil
}

// same compares two scalar values. 300 and 3.0e2 are equal.
func same(a, b any) bool {
	x, isNumber := a.(json.Number)
	y, both := b.(json.Number)
	if !isNumber || !both {
		switch b.(type) {
		case absent, map[string]any, []any:
			return false
		}
		return a == b
	}
	if x == y {
		return true
	}
	f, err1 := x.Float64()
	g, err2 := y.Float64()
	return err1 == nil && err2 == nil && f == g
}

// wildcard reports whether s matches a pattern in which * matches any characters and \ escapes the next character. Its
// running time is at most proportional to the product of both lengths.
func wildcard(pattern, s string) bool {
	type part struct {
		c    byte
		star bool
	}
	var parts []part
	for i := 0; i < len(pattern); i++ {
		switch {
		case pattern[i] == '\\' && i+1 < len(pattern):
			i++
			parts = append(parts, part{c: pattern[i]})
		case pattern[i] == '*':
			parts = append(parts, part{star: true})
		default:
			parts = append(parts, part{c: pattern[i]})
		}
	}
	p, i, star, from := 0, 0, -1, 0
	for i < len(s) {
		switch {
		case p < len(parts) && parts[p].star:
			star, from = p, i
			p++
		case p < len(parts) && parts[p].c == s[i]:
			p++
			i++
		case star >= 0:
			from++
			p, i = star+1, from
		default:
			return false
		}
	}
	for p < len(parts) && parts[p].star {
		p++
	}
	return p == len(parts)
}
