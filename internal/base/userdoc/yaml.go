package userdoc

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/internal/base/bounded"
)

func (d Dialect) readYAML(text string) (*Node, error) {
	// The parser builds all nodes before they can be counted, so estimate their number first.
	separators := 0
	for _, s := range []string{",", "\n", "\r", "- ", "? ", "[", "{"} {
		separators += strings.Count(text, s)
	}
	if separators > 4*d.maxValues() {
		return nil, d.errTooMany()
	}

	source := &lineReader{rest: text}
	root, err := d.parseYAML(source)
	if _, located := errors.AsType[*Error](err); err != nil && !located {
		err = d.explainYAML(text[:len(text)-len(source.rest)], err)
	}
	if err != nil || root == nil {
		return nil, err
	}

	left := d.maxValues()
	if err := d.checkSize(root, 1, &left); err != nil {
		return nil, err
	}
	return root, nil
}

// parseYAML returns the only document that is not empty.
func (d Dialect) parseYAML(source io.Reader) (root *Node, err error) {
	decoder := yaml.NewDecoder(source)
	for root == nil || !d.Stored {
		var document Node
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, err
		}

		switch top := document.Content[0]; {
		case IsNull(top):
		case root != nil:
			return nil, ErrorAt(top, "a second YAML document begins here; remove the --- above it, or use one file for each document")
		default:
			root = top
		}
	}
	return root, nil
}

func (d Dialect) errTooMany() error { return fmt.Errorf("it has more than %d values", d.maxValues()) }

// checkSize counts an alias as often as it is used. An alias inside its own anchor exceeds the depth.
func (d Dialect) checkSize(n *Node, depth int, left *int) error {
	*left--
	switch {
	case *left < 0:
		return d.errTooMany()
	case depth > bounded.MaxDepth:
		return ErrorAt(n, "it has more than %d levels of nesting", bounded.MaxDepth)
	case n.Kind == yaml.AliasNode:
		return d.checkSize(n.Alias, depth+1, left)
	}

	for _, child := range n.Content {
		if err := d.checkSize(child, depth+1, left); err != nil {
			return err
		}
	}
	return nil
}

// lineReader hands out one line at a time, so that rest tells how far the parser has come.
type lineReader struct{ rest string }

// Read implements io.Reader.
func (r *lineReader) Read(p []byte) (int, error) {
	if r.rest == "" {
		return 0, io.EOF
	}
	line := r.rest[:min(len(p), len(r.rest))]
	if end := strings.IndexByte(line, '\n'); end >= 0 {
		line = line[:end+1]
	}
	r.rest = r.rest[len(line):]
	return copy(p, line), nil
}

var yamlPrefix = regexp.MustCompile(`^yaml: (?:line (\d+): )?`)

// NeedsColon is the hint for a line that is no entry of a mapping.
const NeedsColon = "expected `name: value`, with a space after the colon"

// yamlHints are for common mistakes in a line.
var yamlHints = []struct {
	line *regexp.Regexp
	hint string
}{
	{regexp.MustCompile(`^ *\t`), "indent with spaces, not tabs"},
	{regexp.MustCompile("^\\s*```"), "remove the lines with ```, which belong to Markdown"},
	{regexp.MustCompile(`\x00`), "save the file as UTF-8"},
	{regexp.MustCompile(`\x{feff}`), hintByteOrderMark},
	{regexp.MustCompile(`\x{a0}`), hintNoBreakSpace},
	{typographicValue, hintTypographicQuotes},
	{regexp.MustCompile(`^\s*(//|/\*)`), "a comment in YAML begins with #"},
	{regexp.MustCompile(`(:\s+|- )\{\{`), "put a value that begins with {{ in quotes"},
	{regexp.MustCompile(`^\s*[\w-]+(\s*=|:[^\s:])`), NeedsColon},
	{regexp.MustCompile("(:\\s+|- |[\\[,]\\s*)([@%*`]|\\[[0-9a-fA-F:]*\\]:)"), "put the value in quotes"},
	{regexp.MustCompile(`: +[^\s"'\[{#].*:( |$)`), "put a value that has a colon in quotes"},
}

// explainYAML adds the line and a hint to an error of the parser, which has read a text up to the error.
func (d Dialect) explainYAML(text string, err error) error {
	lines := splitLines(text)
	cause, line := err.Error(), 1
	if m := yamlPrefix.FindStringSubmatch(cause); m != nil {
		cause = cause[len(m[0]):]
		if n, err := strconv.Atoi(m[1]); err == nil {
			line = min(n, len(lines))
		}
	}
	if strings.HasPrefix(cause, "unknown anchor") {
		cause = "the alias has no anchor" // the parser quotes the value
	}

	// The parser's own line is often missing, or that of the enclosing block. The faulty line is the one after the longest
	// beginning that parses. That search takes quadratic time, so it has a budget.
	budget := min(32*len(text), 256<<10) + 2*len(text)
	for good := len(lines) - 1; good >= 0 && budget > 0; good-- {
		beginning := strings.Join(lines[:good], "\n")
		if _, err := d.parseYAML(strings.NewReader(beginning)); err == nil {
			line = good + 1
			break
		}
		budget -= len(beginning)
	}

	for _, h := range yamlHints {
		if h.line.MatchString(lines[line-1]) {
			cause += "; " + h.hint
			break
		}
	}
	return &Error{Line: line, Cause: cause}
}

// YAML formats a tree that Read has returned, with sorted keys and without comments.
func YAML(root *Node) (string, error) {
	asJSON, err := json.Marshal(Value(root))
	if err != nil {
		return "", err
	}

	// The encoder would put a json.Number in quotes.
	var plain any
	if err := json.Unmarshal(asJSON, &plain); err != nil {
		return "", err
	}
	text, err := yaml.Marshal(plain)
	return string(text), err
}

// KeepSpelling turns numbers such as 1.10 and 0755 into text, for formats in which they are versions and file modes.
func KeepSpelling(n *Node) {
	if n == nil {
		return
	}
	if n.Tag == "!!float" || (n.Tag == "!!int" && len(n.Value) > 1 && n.Value[0] == '0') {
		n.Tag = "!!str"
	}
	for _, child := range n.Content {
		KeepSpelling(child)
	}
}
