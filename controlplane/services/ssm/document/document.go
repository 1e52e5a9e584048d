// Package document parses Systems Manager documents, and combines them with parameter values into the steps of a command
// or the settings of a session. It refuses, by name, every field and action that Mica would not act on.
package document

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/userdoc"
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
	RuntimeConfig map[string]struct{ Properties []*userdoc.Node }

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

// flag is a scalar that should be a boolean. Words such as yes become true or false, and other text stays as it is.
type flag string

// UnmarshalJSON implements json.Unmarshaler.
func (f *flag) UnmarshalJSON(text []byte) error {
	if err := (*scalar)(f).UnmarshalJSON(text); err != nil {
		return err
	}
	if on, ok := userdoc.ParseBool(string(*f)); ok {
		*f = flag(strconv.FormatBool(on))
	}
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

// Parse reads a stored document of a type. format is JSON or YAML.
func Parse(kind, format, content string) (*Document, error) {
	return parsed.Get(func() (*Document, error) { return parse(kind, format, content) }, kind, format, content)
}

// ParseNew is Parse for a document that a user submits. It also refuses mistakes that earlier releases have stored.
func ParseNew(kind, format, content string) (*Document, error) {
	if _, err := read(format, content, false); err != nil {
		return nil, err
	}

	d, err := Parse(kind, format, content)
	if err != nil {
		return nil, fmt.Errorf("%w%s", err, userdoc.Suspect(content))
	}
	return d, nil
}

// parsed keeps recent documents, because transactions use them.
var parsed = bounded.Memo[*Document]{Bytes: 16 << 20}

func parse(kind, format, content string) (*Document, error) {
	root, err := read(format, content, true)
	if err != nil {
		return nil, err
	}
	if kind == TypeAutomation {
		return parseRunbook(root)
	}
	d := new(Document)
	if err := userdoc.Decode(root, d); err != nil {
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

var errTextFormat = errors.New("the format TEXT is not supported; use JSON or YAML")

// read returns the tree of a document. The word yes stays text, because it is also a command and a usual default value.
func read(format, content string, stored bool) (*userdoc.Node, error) {
	dialect := userdoc.Dialect{Stored: stored}
	switch format {
	case "TEXT":
		return nil, errTextFormat
	case "JSON":
		dialect.Syntax = userdoc.JSON
		return dialect.Read(content)
	}

	root, err := dialect.Read(content)
	if err != nil {
		return nil, err
	}
	userdoc.KeepSpelling(root)
	return root, nil
}

// Convert translates a stored document between the formats JSON and YAML.
func Convert(content, from, to string) (string, error) {
	switch to {
	case "TEXT":
		return "", errTextFormat
	case from:
		return content, nil
	}

	root, err := read(from, content, true)
	if err != nil {
		return "", err
	}
	if to == "YAML" {
		return userdoc.YAML(root)
	}
	text, err := json.Marshal(userdoc.Value(root))
	return string(text), err
}
