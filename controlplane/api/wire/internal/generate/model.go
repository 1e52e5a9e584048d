package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen/models"
)

// model is the part of a service-2.json that the generator reads.
type model struct {
	Metadata struct {
		APIVersion     string   `json:"apiVersion"`
		EndpointPrefix string   `json:"endpointPrefix"`
		GlobalEndpoint string   `json:"globalEndpoint"`
		JSONVersion    string   `json:"jsonVersion"`
		Protocol       string   `json:"protocol"`
		Protocols      []string `json:"protocols"`
		SigningName    string   `json:"signingName"`
		TargetPrefix   string   `json:"targetPrefix"`
		XMLNamespace   string   `json:"xmlNamespace"`
		FullName       string   `json:"serviceFullName"`
	} `json:"metadata"`
	Operations map[string]*operation `json:"operations"`
	Shapes     map[string]*shape     `json:"shapes"`
}

type operation struct {
	Input  *ref  `json:"input"`
	Output *ref  `json:"output"`
	Errors []ref `json:"errors"`
	HTTP   struct {
		Method string `json:"method"`
		URI    string `json:"requestUri"`
		Status int    `json:"responseCode"`
	} `json:"http"`
}

// ref is a use of a shape: by a member, by a list, or by an operation.
type ref struct {
	Shape        string `json:"shape"`
	LocationName string `json:"locationName"`
	QueryName    string `json:"queryName"`
	Flattened    bool   `json:"flattened"`
	Attribute    bool   `json:"xmlAttribute"`
	Location     string `json:"location"` // with REST, the part of the message that holds the member; empty is the body
	// Format is the format of a time in documents, if it is not a number.
	Format           string `json:"timestampFormat"`
	IdempotencyToken bool   `json:"idempotencyToken"`
	XMLNamespace     struct {
		URI string `json:"uri"`
	} `json:"xmlNamespace"`
}

type shape struct {
	Type         string   `json:"type"`
	Members      members  `json:"members"`
	Member       *ref     `json:"member"` // of a list
	Key          *ref     `json:"key"`    // of a map
	Value        *ref     `json:"value"`
	Required     []string `json:"required"`
	Enum         []string `json:"enum"`
	Min          *float64 `json:"min"`
	Max          *float64 `json:"max"`
	LocationName string   `json:"locationName"`
	Flattened    bool     `json:"flattened"`
	Sensitive    bool     `json:"sensitive"`
	Format       string   `json:"timestampFormat"`
	Payload      string   `json:"payload"` // with REST, the member that is the whole body
	Error        struct {
		Code string `json:"code"`
	} `json:"error"`

	refused []string // values of Enum that requests may not have
}

// members keeps the model's order.
type members []member

type member struct {
	Name string
	ref

	unbounded bool     // the decoder does not check its bounds
	dropped   bool     // the decoder checks it and does not keep it
	defaults  []string // the values that a dropped member may have; none means false, zero or empty
}

// UnmarshalJSON implements json.Unmarshaler.
func (m *members) UnmarshalJSON(text []byte) error {
	d := json.NewDecoder(bytes.NewReader(text))
	if _, err := d.Token(); err != nil { // the opening brace
		return err
	}
	for d.More() {
		name, err := d.Token()
		if err != nil {
			return err
		}
		next := member{Name: name.(string)}
		if err := d.Decode(&next.ref); err != nil {
			return err
		}
		*m = append(*m, next)
	}
	return nil
}

func load(service string) (*model, error) {
	text, err := models.WithQuery(service)
	if err != nil {
		return nil, err
	}
	var m model
	if err := json.Unmarshal(text, &m); err != nil {
		return nil, fmt.Errorf("the model of %s: %w", service, err)
	}
	if slices.Contains(m.Metadata.Protocols, "query") {
		m.Metadata.Protocol = "query" // it comes first, because its error codes are the handlers'
	}
	m.complete()
	return &m, nil
}

// more returns the protocols that clients speak besides the first one, as package protocol names them.
func (m *model) more() (out []string) {
	for _, p := range slices.Backward(m.Metadata.Protocols) {
		if p != m.Metadata.Protocol {
			out = append(out, m.protocolName(p))
		}
	}
	return out
}

// protocolName returns package protocol's name for a protocol of the model.
func (m *model) protocolName(p string) string {
	if p == "json" {
		p += m.Metadata.JSONVersion
	}
	return protocols[p]
}

// isEC2 reports whether the service speaks EC2 Query.
func (m *model) isEC2() bool { return m.Metadata.Protocol == "ec2" }

// hasForms reports whether the service's requests are forms.
func (m *model) hasForms() bool { return m.isEC2() || m.Metadata.Protocol == "query" }

// inXML reports whether the service answers in XML; otherwise it is in documents.
func (m *model) inXML() bool { return m.hasForms() || m.isRESTXML() }

func (m *model) isRESTXML() bool { return m.Metadata.Protocol == "rest-xml" }

// isREST reports whether requests name actions by method and path.
func (m *model) isREST() bool { return m.Metadata.Protocol == "rest-json" || m.isRESTXML() }

// namespace returns the XML namespace of the service. A REST-XML model has it only on the requests that have a body.
func (m *model) namespace() string {
	if m.isS3() {
		return "http://s3.amazonaws.com/doc/" + m.Metadata.APIVersion + "/"
	}
	for _, name := range sorted(m.Operations) {
		if uri := m.Operations[name].Input.XMLNamespace.URI; uri != "" && m.isRESTXML() {
			return uri
		}
	}
	return m.Metadata.XMLNamespace
}

// signs is the service's name in signatures.
func (m *model) signs() string { return cmp.Or(m.Metadata.SigningName, m.Metadata.EndpointPrefix) }

// queryName is the name of a member in a request. EC2 Query capitalises the
// location name, unless there is a name for queries.
func (m *model) queryName(x member) string {
	name := x.LocationName
	if name == "" && m.inXML() {
		name = m.Shapes[x.Shape].LocationName
	}
	switch {
	case m.isEC2() && x.QueryName != "":
		return x.QueryName
	case name == "":
		return x.Name
	case m.isEC2():
		return strings.ToUpper(name[:1]) + name[1:]
	}
	return name
}

// answerName is the name of a member in an answer.
func (m *model) answerName(x member) string {
	if x.LocationName != "" {
		return x.LocationName
	}
	if s := m.Shapes[x.Shape]; s.LocationName != "" && m.inXML() {
		return s.LocationName
	}
	return x.Name
}

// documentName is the name of a member in JSON and CBOR. Names for Query do not apply there.
func (m *model) documentName(x member) string {
	if m.hasForms() {
		return x.Name
	}
	return m.answerName(x)
}

// itemName is the element around each item of a list in an answer.
func (m *model) itemName(list *shape) string {
	if list.Member.LocationName != "" {
		return list.Member.LocationName
	}
	if s := m.Shapes[list.Member.Shape]; s.LocationName != "" {
		return s.LocationName
	}
	return "member"
}

// entryNames are the elements of a map's keys and values.
func entryNames(s *shape) (key, value string) {
	return cmp.Or(s.Key.LocationName, "key"), cmp.Or(s.Value.LocationName, "value")
}

// complete gives each action without input an empty input, so that all actions are called in the same way.
func (m *model) complete() {
	for name, op := range m.Operations {
		if op.Input != nil {
			continue
		}
		in := name + "Request"
		if m.Shapes[in] != nil {
			in = name + "Input"
		}
		m.Shapes[in], op.Input = &shape{Type: "structure"}, &ref{Shape: in}
	}
}
