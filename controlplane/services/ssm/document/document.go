// Package document parses Systems Manager documents, and combines them with parameter values into the steps of a command
// or the settings of a session. It refuses, by name, every field and action that Mica would not act on.
package document

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/internal/base/bounded"
)

// The supported types of document.
const (
	TypeCommand    = "Command"
	TypeSession    = "Session"
	TypeAutomation = "Automation"
)

// MaxSize limits a document, and also the text that results from filling in its parameters.
const MaxSize = 64 << 10

// Document is a parsed document. It must not be modified.
type Document struct {
	SchemaVersion scalar
	Description   string
	Parameters    map[string]Parameter

	// Command documents have MainSteps, or RuntimeConfig in schema 1.2.
	MainSteps     []stepSource
	RuntimeConfig map[string]struct{ Properties []json.RawMessage }

	// Runbook is set in Automation documents.
	Runbook *Runbook `json:"-"`

	// Session documents have the remaining fields.
	SessionType string
	Inputs      sessionInputs
	Properties  sessionProperties
}

// scalar is a string, a number or a boolean, as text.
type scalar string

// UnmarshalJSON implements json.Unmarshaler.
func (s *scalar) UnmarshalJSON(text []byte) error {
	switch text[0] {
	case '"', 'n':
		return json.Unmarshal(text, (*string)(s))
	case '[', '{':
		return fmt.Errorf("expected a string, not %.60s", text)
	}
	*s = scalar(text)
	return nil
}

// list is a list of scalars. A single scalar is a list of one.
type list []scalar

// UnmarshalJSON implements json.Unmarshaler.
func (l *list) UnmarshalJSON(text []byte) error {
	if text[0] != '[' {
		text = slices.Concat([]byte("["), text, []byte("]"))
	}
	return json.Unmarshal(text, (*[]scalar)(l))
}

// Parse reads and checks a document of a type. format is JSON or YAML.
func Parse(kind, format, content string) (*Document, error) {
	return parsed.Get(func() (*Document, error) { return parse(kind, format, content) }, kind, format, content)
}

// bom is the byte order mark that Windows puts at the start of a file.
const bom = "\ufeff"

// parsed keeps recent documents, because transactions use them.
var parsed = bounded.Memo[*Document]{Bytes: 16 << 20}

func parse(kind, format, content string) (*Document, error) {
	text, err := Convert(strings.TrimPrefix(content, bom), format, "JSON")
	if err != nil {
		return nil, err
	}
	if kind == TypeAutomation {
		return parseRunbook([]byte(text))
	}
	d := new(Document)
	if err := decode([]byte(text), d); err != nil {
		return nil, err
	}
	if err := d.checkParameters(); err != nil {
		return nil, err
	}
	switch kind {
	case TypeCommand:
		return d, d.parseSteps()
	case TypeSession:
		return d, d.checkSession()
	}
	return nil, fmt.Errorf("the document type %s is not supported; use Command, Automation or Session", kind)
}

func decode(text []byte, into any) error {
	if !json.Valid(text) {
		return errors.New("the JSON is missing or not well-formed")
	}
	if err := bounded.CheckJSON(text); err != nil {
		return err
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	err := decoder.Decode(into)
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("the field %q cannot have a value of type %s", wrong.Field, wrong.Value)
	}
	if err != nil {
		return errors.New(strings.Replace(err.Error(), "json: unknown field", "Mica does not support the field", 1))
	}
	return nil
}

// Convert translates a document between the formats JSON and YAML.
func Convert(content, from, to string) (string, error) {
	var tree any
	switch {
	case from == "TEXT" || to == "TEXT":
		return "", errors.New("the format TEXT is not supported; use JSON or YAML")
	case from == to:
		return content, nil
	case from == "JSON":
		if err := bounded.UnmarshalJSON(strings.TrimPrefix(content, bom), &tree); err != nil {
			return "", err
		}
		text, err := yaml.Marshal(tree)
		return string(text), err
	}
	var root yaml.Node
	if err := yaml.Unmarshal([]byte(strings.TrimPrefix(content, bom)), &root); err != nil {
		return "", err
	}
	if err := bounded.CheckYAML(&root); err != nil {
		return "", err
	}
	if err := normalize(&root); err != nil {
		return "", err
	}
	if err := root.Decode(&tree); err != nil {
		return "", err
	}
	text, err := json.Marshal(tree)
	return string(text), err
}

// HasSecond reports whether valid YAML has a second document, which Convert would ignore.
func HasSecond(content string) bool {
	var n yaml.Node
	d := yaml.NewDecoder(strings.NewReader(content))
	_ = d.Decode(&n) // the caller has read the first document before
	err := d.Decode(&n)
	return err != io.EOF && (err != nil || n.Content[0].Tag != "!!null")
}

// normalize keeps values such as 1.10, 0755 and dates as they were written. It refuses aliases, with which a small
// document could become very large.
func normalize(n *yaml.Node) error {
	if n.Kind == yaml.AliasNode {
		return errors.New("YAML aliases are not supported")
	}
	if n.Tag == "!!float" || n.Tag == "!!timestamp" || n.Tag == "!!int" && len(n.Value) > 1 && n.Value[0] == '0' {
		n.Tag = "!!str"
	}
	for _, child := range n.Content {
		if err := normalize(child); err != nil {
			return err
		}
	}
	return nil
}
