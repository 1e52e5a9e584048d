// Package bounded limits the work that parsing a user's text can cause. A limit on bytes is not enough: a few kilobytes of
// YAML, XML, JSON or regular expression can cost gigabytes or minutes. Use this package for every text that a user controls.
package bounded

import (
	"encoding/json"
	"fmt"
)

// The limits of a document. The largest ordinary documents, such as dashboards and policies, are far below them.
const (
	MaxValues = 30_000
	MaxDepth  = 64
)

var (
	errTooMany = fmt.Errorf("it has more than %d values", MaxValues)
	errTooDeep = fmt.Errorf("it has more than %d levels of nesting", MaxDepth)
)

// CheckJSON returns an error if a text has too many values or levels. It allocates nothing, and does not check the syntax.
func CheckJSON[T string | []byte](text T) error {
	values, depth := 1, 0
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '"':
			for i++; i < len(text) && text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		case '[', '{':
			values++
			depth++
			if depth > MaxDepth {
				return errTooDeep
			}
		case ']', '}':
			depth = max(depth-1, 0)
		case ',':
			values++
		}
		if values > MaxValues {
			return errTooMany
		}
	}
	return nil
}

// UnmarshalJSON is json.Unmarshal after CheckJSON.
func UnmarshalJSON[T string | []byte](text T, into any) error {
	if err := CheckJSON(text); err != nil {
		return err
	}
	return json.Unmarshal([]byte(text), into)
}
