package userdoc

import (
	"encoding/json"
	"errors"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/internal/base/bounded"
)

const (
	hintComment           = "JSON has no comments"
	hintTypographicQuotes = "replace the typographic quotes with straight quotes"
	hintNoBreakSpace      = "replace the no-break space with an ordinary space"
	hintByteOrderMark     = "remove the byte order mark, which is invisible"
	jsonSpace             = " \t\r\n"
)

// UnmarshalJSON is json.Unmarshal for a user's text, with limits, and with an *Error for a mistake in the syntax.
func UnmarshalJSON(text string, into any) error {
	err := bounded.UnmarshalJSON(text, into)
	if _, isSyntax := errors.AsType[*json.SyntaxError](err); isSyntax {
		return CheckJSON(text)
	}
	return err
}

// CheckJSON returns an *Error unless a text is one JSON value. It is for formats that decode their JSON by themselves.
func CheckJSON(text string) error {
	syntax, invalid := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(text), new(struct{})))
	if !invalid {
		return nil
	}
	if err := checkEncoding(text); err != nil {
		return err
	}

	at, cause := len(text), "unexpected end of document; a brace, bracket or quote is not closed"
	switch {
	case strings.Trim(text, jsonSpace) == "":
		cause = "unexpected end of document; it is empty"
	case !strings.Contains(syntax.Error(), "unexpected end"):
		at, cause = explainJSON(text, int(syntax.Offset)-1, syntax.Error())
	}

	before := lineEnds.Replace(text[:at])
	return &Error{
		Line:   1 + strings.Count(before, "\n"),
		Column: 1 + utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:]),
		Cause:  "invalid JSON: " + cause,
	}
}

// explainJSON returns the offset and the cause of a mistake, from the offset and the message of the parser.
func explainJSON(text string, at int, message string) (int, string) {
	found, _ := utf8.DecodeRuneInString(text[at:])
	before := strings.TrimRight(text[:at], jsonSpace)
	expectsComma := strings.Contains(message, "after object key:value") || strings.Contains(message, "after array element")

	switch {
	case strings.Contains(message, "escape"):
		return at, `a backslash in a string must be written as \\`
	case strings.Contains(message, "in string literal"):
		return at, `a string is not closed, or has a line end or tab that must be written as \n or \t`
	case (found == '}' || found == ']') && strings.HasSuffix(before, ","):
		return len(before) - 1, "remove the trailing comma before " + string(found)
	case found == '/' || found == '#':
		return at, hintComment
	case strings.ContainsRune("“”‘’„", found):
		return at, hintTypographicQuotes
	case found == '\'':
		return at, "use double quotes, not single quotes"
	case found == '\u00a0':
		return at, hintNoBreakSpace
	case found == '\ufeff':
		return at, hintByteOrderMark
	case found == '`':
		return at, "remove the lines with ```, which belong to Markdown"
	case found == '{' && strings.HasSuffix(before, "{"):
		return at - 1, "put a value that begins with {{ in quotes"
	case strings.Contains(message, "after top-level value"):
		return at, "more text follows the end of the document"
	case expectsComma && strings.ContainsRune(`"{[`, found):
		return at, "a comma is missing before this value"
	case found >= utf8.RuneSelf:
		return at, "unexpected character " + strconv.QuoteRuneToASCII(found) // the parser shows only its first byte
	case unicode.IsLetter(found) && strings.Contains(message, "looking for beginning"):
		return at, "put keys and text in double quotes, and write true, false and null in lower case"
	}
	return at, message
}

var jsonComment = regexp.MustCompile(`(^|\s)(//|/\*)`)

// checkNotBrokenJSON finds the mistakes in JSON that YAML would accept with another meaning.
func checkNotBrokenJSON(n *Node) error {
	switch {
	case IsPlain(n) && jsonComment.MatchString(n.Value):
		return ErrorAt(n, "invalid JSON: %s", hintComment)
	case IsPlain(n) && typographicValue.MatchString(n.Value):
		return ErrorAt(n, "invalid JSON: %s", hintTypographicQuotes)
	case IsPlain(n) && strings.HasPrefix(n.Value, "\u00a0"):
		return ErrorAt(n, "invalid JSON: %s", hintNoBreakSpace)
	}

	for _, child := range n.Content {
		if err := checkNotBrokenJSON(child); err != nil {
			return err
		}
	}
	return nil
}

// jsonReader builds the tree of valid JSON.
type jsonReader struct {
	*json.Decoder
	text    string
	line    int
	counted int64 // the offset that line is for
}

func readJSON(text string) *Node {
	text = lineEnds.Replace(text) // valid JSON has line ends only between its values
	r := jsonReader{Decoder: json.NewDecoder(strings.NewReader(text)), text: text, line: 1}
	r.UseNumber()
	return r.value()
}

func (r *jsonReader) next() json.Token {
	token, _ := r.Token() // the text is valid
	r.line += strings.Count(r.text[r.counted:r.InputOffset()], "\n")
	r.counted = r.InputOffset()
	return token
}

func (r *jsonReader) value() *Node {
	token := r.next()
	n := &Node{Kind: Scalar, Line: r.line}

	switch token := token.(type) {
	case nil:
		n.Tag, n.Value = "!!null", "null"
	case string:
		n.Tag, n.Value, n.Style = "!!str", token, yaml.DoubleQuotedStyle
	case bool:
		n.Tag, n.Value = "!!bool", strconv.FormatBool(token)
	case json.Number:
		n.Tag, n.Value = "!!int", string(token)
		if strings.ContainsAny(n.Value, ".eE") {
			n.Tag = "!!float"
		}
	case json.Delim:
		n.Kind, n.Tag, n.Style = Sequence, "!!seq", yaml.FlowStyle
		if token == '{' {
			n.Kind, n.Tag = Mapping, "!!map"
		}
		for r.More() {
			n.Content = append(n.Content, r.value())
		}
		r.next()
	}
	return n
}
