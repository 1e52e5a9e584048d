// Package xmlenc appends XML elements to a byte slice. The generated encoders use it, so they need no reflection and
// allocate only the response itself. Callers name an element by its start tag, "<name>", because that text is copied to
// the output.
package xmlenc

import (
	"encoding/base64"
	"strconv"
	"time"
	"unicode/utf8"
)

// Appender is a generated response structure. AppendXML appends its members but not the enclosing element, which the
// parent names.
type Appender interface {
	AppendXML(b []byte) []byte
}

// end appends the end tag of a start tag.
func end(b []byte, tag string) []byte {
	b = append(b, "</"...)
	return append(b, tag[1:]...)
}

// String appends an element with text. Like the other functions that take a pointer, it appends nothing for nil.
func String(b []byte, tag string, v *string) []byte {
	if v == nil {
		return b
	}
	return Text(b, tag, *v)
}

// Text appends an element with text.
func Text(b []byte, tag, v string) []byte {
	b = append(b, tag...)
	b = Escape(b, v)
	return end(b, tag)
}

// Int appends a decimal integer.
func Int(b []byte, tag string, v *int64) []byte {
	if v == nil {
		return b
	}
	b = append(b, tag...)
	b = strconv.AppendInt(b, *v, 10)
	return end(b, tag)
}

// Float appends a number without an exponent.
func Float(b []byte, tag string, v *float64) []byte {
	if v == nil {
		return b
	}
	b = append(b, tag...)
	b = strconv.AppendFloat(b, *v, 'f', -1, 64)
	return end(b, tag)
}

// Bool appends true or false.
func Bool(b []byte, tag string, v *bool) []byte {
	if v == nil {
		return b
	}
	b = append(b, tag...)
	b = strconv.AppendBool(b, *v)
	return end(b, tag)
}

// Time appends a time as EC2 writes it: UTC, milliseconds, Z.
func Time(b []byte, tag string, v *time.Time) []byte {
	if v == nil {
		return b
	}
	b = append(b, tag...)
	t := v.UTC()
	year, month, day := t.Date()
	hour, minute, second := t.Clock()
	b = digits(b, year, 4)
	b = digits(append(b, '-'), int(month), 2)
	b = digits(append(b, '-'), day, 2)
	b = digits(append(b, 'T'), hour, 2)
	b = digits(append(b, ':'), minute, 2)
	b = digits(append(b, ':'), second, 2)
	b = digits(append(b, '.'), t.Nanosecond()/1e6, 3)
	b = append(b, 'Z')
	return end(b, tag)
}

// digits appends the last n digits of a number that is not negative.
func digits(b []byte, v, n int) []byte {
	var text [4]byte
	for i := n - 1; i >= 0; i-- {
		text[i] = byte('0' + v%10)
		v /= 10
	}
	return append(b, text[:n]...)
}

// Blob appends base64.
func Blob(b []byte, tag string, v []byte) []byte {
	if v == nil {
		return b
	}
	b = append(b, tag...)
	b = base64.StdEncoding.AppendEncode(b, v)
	return end(b, tag)
}

// Escape appends s as character data. Characters that XML 1.0 does not allow become U+FFFD.
func Escape(b []byte, s string) []byte {
	i := 0
	for i < len(s) && plain[s[i]] {
		i++
	}
	b = append(b, s[:i]...)
	if i == len(s) {
		return b
	}
	return escape(b, s[i:])
}

func escape(b []byte, s string) []byte {
	from := 0
	for i := 0; i < len(s); {
		c := s[i]
		if plain[c] {
			i++
			continue
		}
		if c < utf8.RuneSelf {
			b = append(b, s[from:i]...)
			b = append(b, entity(c)...)
			i++
			from = i
			continue
		}
		r, size := utf8.DecodeRuneInString(s[i:])
		if (r == utf8.RuneError && size == 1) || r == 0xFFFE || r == 0xFFFF {
			b = append(b, s[from:i]...)
			b = append(b, "\uFFFD"...)
			from = i + size
		}
		i += size
	}
	return append(b, s[from:]...)
}

// plain marks the bytes that never need escaping.
var plain = func() (t [256]bool) {
	for c := ' '; c < utf8.RuneSelf; c++ {
		t[c] = c != '<' && c != '>' && c != '&' && c != '"' && c != '\''
	}
	t['\n'], t['\t'] = true, true
	return t
}()

func entity(c byte) string {
	switch c {
	case '<':
		return "&lt;"
	case '>':
		return "&gt;"
	case '&':
		return "&amp;"
	case '"':
		return "&#34;"
	case '\'':
		return "&#39;"
	case '\r':
		return "&#xD;" // an unescaped carriage return would reach the client as a line feed
	}
	return "\uFFFD"
}

// TypedStart appends the start tag of an element with the attribute xsi:type, which is left out if kind is nil.
func TypedStart(b []byte, name string, kind *string) []byte {
	b = append(b, "<"+name...)
	if kind != nil {
		b = append(b, ` xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:type="`...)
		b = append(Escape(b, *kind), '"')
	}
	return append(b, '>')
}
