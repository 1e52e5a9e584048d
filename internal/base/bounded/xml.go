package bounded

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
)

// CheckXML returns an error if a text has more than most elements and attributes, too many levels, or a document type
// declaration. It allocates nothing, and does not check the syntax.
func CheckXML(text []byte, most int) error {
	for parts, depth := 0, 0; ; {
		_, rest, found := bytes.Cut(text, []byte("<"))
		if !found {
			return nil
		}

		var attributes, opens int
		switch {
		case bytes.HasPrefix(rest, []byte("!--")):
			_, text, _ = bytes.Cut(rest[3:], []byte("-->"))
		case bytes.HasPrefix(rest, []byte("![CDATA[")):
			_, text, _ = bytes.Cut(rest, []byte("]]>"))
		case bytes.HasPrefix(rest, []byte("?")):
			_, text, _ = bytes.Cut(rest[1:], []byte("?>"))
		case bytes.HasPrefix(rest, []byte("!")):
			return errors.New("document type declarations are not allowed")
		default:
			text, attributes, opens = skipTag(rest)
		}

		if opens >= 0 {
			parts += 1 + attributes
		}
		if depth += opens; parts > most || depth > MaxDepth || depth < 0 {
			return fmt.Errorf("it has more than %d elements and attributes or %d levels of nesting, or an end tag too many", most, MaxDepth)
		}
	}
}

// skipTag reads a tag after its "<". opens is 1 for a start tag, -1 for an end tag and 0 for an empty element.
func skipTag(text []byte) (rest []byte, attributes, opens int) {
	quote := byte(0)
	for i, c := range text {
		switch {
		case quote != 0:
			if c == quote {
				quote = 0
			}
		case c == '"' || c == '\'':
			quote = c
			attributes++
		case c == '>' && text[0] == '/':
			return text[i+1:], attributes, -1
		case c == '>' && i > 0 && text[i-1] == '/':
			return text[i+1:], attributes, 0
		case c == '>':
			return text[i+1:], attributes, 1
		}
	}
	return nil, attributes, 0
}

// UnmarshalXML is xml.Unmarshal after CheckXML.
func UnmarshalXML(text []byte, most int, into any) error {
	if err := CheckXML(text, most); err != nil {
		return err
	}
	return xml.Unmarshal(text, into)
}
