// Package userdoc reads the YAML and JSON that people write: templates, runbooks, components and settings.
//
// A format states its Dialect. Read returns a tree in which every value has its line, or an *Error that names the line and
// the likely cause. It limits the work that a text can cause, and drops no part of a text unless the dialect says so.
// Errors never quote a value, because it may be a secret.
package userdoc

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/micacloud/mica/internal/base/bounded"
)

// Node is a value of a document. The Content of a mapping alternates between keys and values.
// Do not call its Decode method, which has other rules than Decode in this package.
type Node = yaml.Node

// The kinds of nodes that Read returns.
const (
	Mapping  = yaml.MappingNode
	Sequence = yaml.SequenceNode
	Scalar   = yaml.ScalarNode
)

// Syntax is the language of a document.
type Syntax int

// The syntaxes.
const (
	// YAMLOrJSON takes a text for JSON if it begins with a brace, unless it is valid only as YAML.
	YAMLOrJSON Syntax = iota
	JSON
)

// Dialect has the rules in which formats differ. The zero value is the strictest.
type Dialect struct {
	Syntax Syntax
	// YAML11Booleans makes booleans of the unquoted values yes, no, on and off. Without it they are text, which ParseBool
	// still understands where a boolean is expected.
	YAML11Booleans bool
	// LastKeyWins accepts a repeated key, and keeps only its last value.
	LastKeyWins bool
	// Aliases permits *name. With aliases, a small text can stand for a very large one.
	Aliases bool
	// Tags permits the format's own tags, such as !Ref.
	Tags bool
	// Local is for the operator's own files, which may be much larger than a request.
	Local bool
	// Stored is for a text that was accepted earlier, perhaps by a release with fewer checks. Read then skips the checks
	// for mistakes, and ignores all documents but the first.
	Stored bool
}

// Error is a mistake in a document.
type Error struct {
	Line   int // from 1
	Column int // from 1, in characters; 0 if it is unknown
	Cause  string
}

// Error implements error.
func (e *Error) Error() string {
	if e.Column > 0 {
		return fmt.Sprintf("line %d, column %d: %s", e.Line, e.Column, e.Cause)
	}
	return fmt.Sprintf("line %d: %s", e.Line, e.Cause)
}

// ErrorAt returns an error about a node.
func ErrorAt(n *Node, format string, args ...any) error {
	return &Error{Line: n.Line, Cause: fmt.Sprintf(format, args...)}
}

const byteOrderMark = "\ufeff"

// Text converts a file as editors save it: UTF-8 with or without a byte order mark, or UTF-16 with one.
func Text(file []byte) string {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), file)
	if err != nil {
		return string(file) // Read reports the encoding
	}
	return string(text)
}

// Read returns the value of a document, or nil if it has none. Aliases and merge keys are resolved.
func (d Dialect) Read(text string) (*Node, error) {
	root, err := d.ReadAsWritten(text)
	if err != nil || root == nil {
		return nil, err
	}
	if err := d.resolve(root); err != nil {
		return nil, err
	}

	return root, nil
}

// ReadAsWritten is Read for editors and linters. It leaves aliases, merge keys and repeated keys in the tree.
func (d Dialect) ReadAsWritten(text string) (*Node, error) {
	text = strings.TrimPrefix(text, byteOrderMark)
	if err := checkEncoding(text); err != nil {
		return nil, err
	}
	if d.Syntax != JSON && !strings.HasPrefix(strings.TrimSpace(text), "{") {
		return d.readYAML(text)
	}

	if !d.Local {
		if err := bounded.CheckJSON(text); err != nil {
			return nil, err
		}
	}
	mistake := CheckJSON(text)
	if mistake == nil {
		return readJSON(text), nil
	}
	if d.Syntax == JSON {
		return nil, mistake
	}

	// YAML can begin with a brace too. But it would take JSON's comments and typographic quotes for parts of values.
	root, err := d.readYAML(text)
	if err != nil && !flowYAML.MatchString(text) {
		return nil, mistake
	}
	if err != nil {
		return nil, err
	}
	if !d.Stored {
		if err := checkNotBrokenJSON(root); err != nil {
			return nil, err
		}
	}
	return root, nil
}

// flowYAML matches what only YAML has: a first key without quotes, or the start of another document.
var flowYAML = regexp.MustCompile(`^\s*\{\s*\w|\n---`)

func checkEncoding(text string) error {
	if strings.HasPrefix(text, "\xff\xfe") || strings.HasPrefix(text, "\xfe\xff") || strings.Contains(text[:min(2, len(text))], "\x00") {
		return &Error{Line: 1, Cause: "the text is UTF-16; save the file as UTF-8"}
	}
	if utf8.ValidString(text) {
		return nil
	}

	lines := splitLines(text)
	bad := slices.IndexFunc(lines, func(line string) bool { return !utf8.ValidString(line) })
	return &Error{Line: bad + 1, Cause: "the text is not UTF-8; save the file in that encoding"}
}

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

func splitLines(text string) []string { return strings.Split(lineEnds.Replace(text), "\n") }

// maxValues returns the limit of a document's values.
func (d Dialect) maxValues() int {
	if d.Local {
		return 100 * bounded.MaxValues
	}
	return bounded.MaxValues
}

// resolve applies the dialect to a tree.
func (d Dialect) resolve(n *Node) error {
	switch {
	case n.Kind == yaml.AliasNode && !d.Aliases:
		return ErrorAt(n, "YAML aliases are not supported; put the value in quotes if it begins with *")
	case n.Kind == yaml.AliasNode:
		// An anchor comes before its aliases, so it is already resolved.
		line := n.Line
		*n = *n.Alias
		n.Line = line
		return nil
	case isOwnTag(n.Tag) && !d.Tags && !d.Stored:
		return ErrorAt(n, "YAML tags are not supported; put the value in quotes if it begins with !")
	}

	for i, child := range n.Content {
		if err := d.resolve(child); err != nil {
			return err
		}
		if isKey := n.Kind == Mapping && i%2 == 0; d.YAML11Booleans && !isKey {
			convertBoolean(child)
		}
	}

	if n.Kind == Mapping {
		return d.resolveKeys(n)
	}
	return nil
}

func isOwnTag(tag string) bool { return len(tag) > 1 && tag[0] == '!' && tag[1] != '!' }

var yaml11Boolean = regexp.MustCompile(`^(yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF)$`)

func convertBoolean(n *Node) {
	isPlain := n.Kind == Scalar && n.Style == 0
	if (isPlain || n.Tag == "!!bool") && yaml11Boolean.MatchString(n.Value) {
		value, _ := ParseBool(n.Value)
		n.Tag, n.Value = "!!bool", fmt.Sprint(value)
	}
}

// resolveKeys checks the keys of a mapping, and replaces << with the entries that it stands for.
func (d Dialect) resolveKeys(n *Node) error {
	var entries, merged []*Node
	places := make(map[string]int, len(n.Content)/2)

	for entry := range slices.Chunk(n.Content, 2) {
		key, value := entry[0], entry[1]
		at, repeated := places[key.Value]
		switch {
		case key.Kind != Scalar && !d.Stored:
			return ErrorAt(key, "YAML reads {{ }} as a mapping inside a mapping; put the value in quotes")
		case key.Tag == "!!merge" && value.Kind == Sequence:
			merged = append(merged, value.Content...)
		case key.Tag == "!!merge":
			merged = append(merged, value)
		case repeated && d.LastKeyWins:
			entries[at], entries[at+1] = key, value
		case repeated && !d.Stored:
			return ErrorAt(key, "the key %.100q is repeated; it is already defined at line %d", key.Value, entries[at].Line)
		default:
			places[key.Value] = len(entries)
			entries = append(entries, key, value)
		}
	}

	for _, other := range merged {
		if other.Kind != Mapping {
			if d.Stored {
				continue
			}
			return ErrorAt(other, "the value of << must be a mapping or a list of mappings")
		}
		for entry := range slices.Chunk(other.Content, 2) {
			if _, defined := places[entry[0].Value]; !defined {
				places[entry[0].Value] = len(entries)
				entries = append(entries, entry...)
			}
		}
	}

	n.Content = entries
	return nil
}

// IsNull reports whether a value is missing or null.
func IsNull(n *Node) bool { return n == nil || n.Tag == "!!null" }

// IsPlain reports whether a scalar has no quotes.
func IsPlain(n *Node) bool { return n.Kind == Scalar && n.Style == 0 }

// IsBlock reports whether a scalar follows | or >.
func IsBlock(n *Node) bool { return n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 }

// IsFlow reports whether a mapping or a list is in braces or brackets.
func IsFlow(n *Node) bool { return n.Style&yaml.FlowStyle != 0 }

// Get returns the value of a mapping's key, or nil.
func Get(mapping *Node, key string) (value *Node) {
	if mapping == nil || mapping.Kind != Mapping {
		return nil
	}
	for entry := range slices.Chunk(mapping.Content, 2) {
		if entry[0].Value == key {
			value = entry[1]
		}
	}
	return value
}

// ParseBool reads the words that YAML 1.1 has for booleans. ok is false for any other text, which the caller must refuse.
func ParseBool(text string) (value, ok bool) {
	switch strings.ToLower(text) {
	case "true", "yes", "y", "on":
		return true, true
	case "false", "no", "n", "off":
		return false, true
	}
	return false, false
}

var (
	typographicValue = regexp.MustCompile(`(^\s*|[:-] +|[\[{,] *)[“”‘’„]`)
	noBreakSeparator = regexp.MustCompile(`(^[ -]*|:)\x{a0}`)
)

// Suspect returns a remark about characters that word processors insert, or "". They are valid in YAML, so Read accepts
// them. A format appends the remark when it refuses a document for another reason.
func Suspect(text string) string {
	if !strings.ContainsAny(text, "“”‘’„\u00a0") {
		return ""
	}
	for i, line := range splitLines(text) {
		switch {
		case typographicValue.MatchString(line):
			return fmt.Sprintf(" (line %d has typographic quotes; use straight quotes)", i+1)
		case noBreakSeparator.MatchString(line):
			return fmt.Sprintf(" (line %d has a no-break space; use an ordinary space)", i+1)
		}
	}
	return ""
}
