package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"strings"
)

// model is what is read of an api-2.json.
type model struct {
	Metadata struct {
		APIVersion     string `json:"apiVersion"`
		EndpointPrefix string `json:"endpointPrefix"`
		GlobalEndpoint string `json:"globalEndpoint"`
		JSONVersion    string `json:"jsonVersion"`
		Protocol       string `json:"protocol"`
		SigningName    string `json:"signingName"`
		TargetPrefix   string `json:"targetPrefix"`
		XMLNamespace   string `json:"xmlNamespace"`
		FullName       string `json:"serviceFullName"`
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
	Location     string `json:"location"` // with REST, what of the message has it; empty is the body
	// Format is how documents have a time, if not as a number.
	Format           string `json:"timestampFormat"`
	IdempotencyToken bool   `json:"idempotencyToken"`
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
	Format       string   `json:"timestampFormat"`
	Payload      string   `json:"payload"` // with REST, the member that is the whole body
	Error        struct {
		Code string `json:"code"`
	} `json:"error"`
}

// members keeps the model's order.
type members []member

type member struct {
	Name string
	ref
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

func load(file string) (*model, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var m model
	if err := json.Unmarshal(text, &m); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	m.complete()
	return &m, nil
}

// addLater adds what a service got after its model was published, from a file with members by
// structure, as a model has them. A name that is not in the model is a new structure, or another shape
// if it says its type; one such as DeregisterImageResult is what that action now answers. A Request and a Result
// of an action that the model lacks are a new action. Names are EC2's unless they begin with another service's, as in rbin:ResourceType.
func (m *model) addLater(file, service string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var later map[string]json.RawMessage
	if err := json.Unmarshal(text, &later); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	for name, text := range later {
		if !strings.Contains(name, ":") {
			name = "ec2:" + name
		}
		name, ours := strings.CutPrefix(name, service+":")
		if !ours {
			continue
		}
		var whole shape
		if json.Unmarshal(text, &whole) == nil && whole.Type != "" {
			m.Shapes[name] = &whole
			continue
		}
		var more members
		if err := json.Unmarshal(text, &more); err != nil {
			return fmt.Errorf("%s: %s: %w", file, name, err)
		}
		if m.Shapes[name] == nil {
			m.Shapes[name] = &shape{Type: "structure"}
		}
		m.Shapes[name].Members = append(m.Shapes[name].Members, more...)
		if action, ok := strings.CutSuffix(name, "Result"); ok && m.Operations[action] == nil && later[strings.TrimPrefix(service+":", "ec2:")+action+"Request"] != nil {
			m.Operations[action] = &operation{Input: &ref{Shape: action + "Request"}}
		}
		if op := m.Operations[strings.TrimSuffix(name, "Result")]; op != nil && op.Output == nil {
			op.Output = &ref{Shape: name}
		}
	}
	return nil
}

// isEC2 reports whether the service speaks EC2 Query.
func (m *model) isEC2() bool { return m.Metadata.Protocol == "ec2" }

// inXML reports whether the service answers in XML; otherwise it is in documents.
func (m *model) inXML() bool { return m.isEC2() || m.Metadata.Protocol == "query" }

// isREST reports whether requests name actions by method and path.
func (m *model) isREST() bool { return m.Metadata.Protocol == "rest-json" }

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

// complete gives actions without input an empty one, so that all are called in the same way.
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
