// Package component reads the documents of Image Builder's components, and translates their steps into shell scripts.
package component

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// MaxSteps limits the steps of a component, and those of all components in a recipe.
const MaxSteps = 200

// Document is a component's document.
type Document struct {
	Parameters []Parameter
	// Steps are in the order in which they run.
	Steps     []Step
	constants map[string]string
}

// Parameter is a value that a recipe provides. Default is nil if the recipe must provide it.
type Parameter struct {
	Name, Description string
	Default           *string
}

// Step is one step of a phase.
type Step struct {
	Phase, Name, Action string
	OnFailure           string // Abort, Continue or Ignore
	Seconds, Attempts   int
	inputs              any
}

// Phases are in the order in which they run.
var Phases = []string{"build", "validate", "test"}

// MaxSeconds is Run Command's longest timeout.
const MaxSeconds = 172800

var (
	reference = regexp.MustCompile(`\{\{\s*([^{}\s]+)\s*\}\}`)
	chain     = regexp.MustCompile(`\{\{\s*(build|validate|test)\.[^{}]+\.(inputs|outputs)\b`)
)

// Parse reads a stored document in YAML or JSON.
func Parse(data string) (*Document, error) { return parse(data, userdoc.Dialect{Stored: true}) }

// ParseNew is Parse for a document that a user submits. It also refuses mistakes that earlier releases have stored.
func ParseNew(data string) (*Document, error) {
	d, err := parse(data, userdoc.Dialect{})
	if err != nil {
		return nil, fmt.Errorf("%w%s", err, userdoc.Suspect(data))
	}
	return d, nil
}

func parse(data string, dialect userdoc.Dialect) (*Document, error) {
	root, err := dialect.Read(data)
	if err != nil {
		return nil, err
	}
	userdoc.KeepSpelling(root)

	if !dialect.Stored {
		for _, section := range []string{"parameters", "constants"} {
			if err := checkDeclarations(section, userdoc.Get(root, section)); err != nil {
				return nil, err
			}
		}
	}

	source, err := object(valueOf(root), "name description schemaVersion parameters constants phases")
	switch version := source.Text("schemaVersion"); {
	case err != nil:
		return nil, err
	case version != "1.0" && version != "1":
		return nil, errors.New("schemaVersion must be 1.0")
	case chain.MatchString(data):
		return nil, errors.New("a step cannot refer to the inputs or outputs of another step; pass values in a file")
	}

	d := &Document{constants: map[string]string{}}
	for _, entry := range source.Maps("constants") {
		for name := range entry {
			d.constants[name] = entry.Map(name).Text("value")
		}
	}
	for _, entry := range source.Maps("parameters") {
		for _, name := range entry.Names() {
			p := Parameter{Name: name, Description: entry.Map(name).Text("description")}
			if entry.Map(name).Has("default") {
				p.Default = new(entry.Map(name).Text("default"))
			}
			d.Parameters = append(d.Parameters, p)
		}
	}
	return d, d.addPhases(userdoc.Get(root, "phases"))
}

func valueOf(n *userdoc.Node) any { return value.Walk(userdoc.Value(n), nil) }

// checkDeclarations refuses parameters or constants in a form that parse would skip.
func checkDeclarations(section string, list *userdoc.Node) error {
	if userdoc.IsNull(list) {
		return nil
	}
	if list.Kind != userdoc.Sequence {
		return userdoc.ErrorAt(list, "%s must be a list; begin each name with a dash", section)
	}

	for _, item := range list.Content {
		if item.Kind != userdoc.Mapping {
			return userdoc.ErrorAt(item, "each item of %s must be a name with a colon, followed by its settings", section)
		}
		for entry := range slices.Chunk(item.Content, 2) {
			if entry[1].Kind != userdoc.Mapping {
				return userdoc.ErrorAt(entry[0], "%.100q must be followed by settings, such as type, that are indented further", entry[0].Value)
			}
		}
	}
	return nil
}

func (d *Document) addPhases(phases *userdoc.Node) error {
	if phases == nil || phases.Kind != userdoc.Sequence {
		return errors.New("phases must be a list")
	}

	for _, item := range phases.Content {
		phase, err := object(valueOf(item), "name steps")
		if err != nil {
			return userdoc.ErrorAt(item, "%v", err)
		}
		if !slices.Contains(Phases, phase.Text("name")) || len(phase.List("steps")) == 0 {
			return userdoc.ErrorAt(item, "a phase must have the name build, validate or test, and a list of steps")
		}

		for n, source := range userdoc.Get(item, "steps").Content {
			step, err := parseStep(phase.Text("name"), valueOf(source))
			if err != nil {
				return userdoc.ErrorAt(source, "step %d of the phase %s: %v", n+1, step.Phase, err)
			}
			d.Steps = append(d.Steps, step)
		}
	}

	if len(d.Steps) == 0 || len(d.Steps) > MaxSteps {
		return fmt.Errorf("the phases must have 1 to %d steps", MaxSteps)
	}
	slices.SortStableFunc(d.Steps, func(a, b Step) int { return slices.Index(Phases, a.Phase) - slices.Index(Phases, b.Phase) })
	return nil
}

func parseStep(phase string, item any) (Step, error) {
	m, err := object(item, "name action timeoutSeconds onFailure maxAttempts inputs")
	m = value.Map{"onFailure": "Abort", "timeoutSeconds": "7200", "maxAttempts": "1"}.With(m)
	s := Step{
		Phase: phase, Name: m.Text("name"), Action: m.Text("action"), OnFailure: m.Text("onFailure"),
		Seconds: m.Int("timeoutSeconds", 0), Attempts: m.Int("maxAttempts", 0), inputs: m["inputs"],
	}
	if s.Seconds == -1 {
		s.Seconds = MaxSeconds
	}

	switch {
	case err != nil:
	case s.Name == "" || len(s.Name) > 128:
		err = errors.New("the name must have 1 to 128 characters")
	case actions[s.Action] == nil:
		err = fmt.Errorf("the action %.40q is not supported; use ExecuteBash, CreateFile, UpdateOS or Reboot", s.Action)
	case !slices.Contains([]string{"Abort", "Continue", "Ignore"}, s.OnFailure):
		err = errors.New("onFailure must be Abort, Continue or Ignore")
	case s.Seconds < 1 || s.Seconds > MaxSeconds || s.Attempts < 1 || s.Attempts > 10:
		err = fmt.Errorf("timeoutSeconds must be -1 or from 1 to %d, and maxAttempts from 1 to 10", MaxSeconds)
	default:
		_, err = actions[s.Action](s.inputs)
	}
	return s, err
}

// object returns a value as a mapping that has no keys but the given ones. nil is an empty mapping.
func object(v any, keys string) (value.Map, error) {
	m, ok := v.(value.Map)
	if !ok && v != nil {
		return nil, fmt.Errorf("expected a mapping with the keys: %s", keys)
	}
	for _, key := range m.Names() {
		if !slices.Contains(strings.Fields(keys), key) {
			return nil, fmt.Errorf("the key %.40q is not supported", key)
		}
	}
	return m, nil
}

// Bind returns the values of all parameters and constants, from those that a recipe provides.
func (d *Document) Bind(given map[string]string) (map[string]string, error) {
	values, unused := maps.Clone(d.constants), maps.Clone(given)
	for _, p := range d.Parameters {
		v, ok := given[p.Name]
		if !ok && p.Default == nil {
			return nil, fmt.Errorf("the parameter %.100s needs a value", p.Name)
		} else if !ok {
			v = *p.Default
		}
		values[p.Name] = v
		delete(unused, p.Name)
	}

	if len(unused) > 0 {
		return nil, fmt.Errorf("it has no parameter %.100s", slices.Sorted(maps.Keys(unused))[0])
	}
	return values, nil
}

// Script returns the step's script. Unknown references stay as they are, because other programs use the same braces.
func (s Step) Script(values map[string]string, lookup document.Lookup) (string, error) {
	var failure error
	room := 64 << 10
	fill := func(written string) string {
		name := reference.FindStringSubmatch(written)[1]
		v, known := values[name]
		if parameter, ok := strings.CutPrefix(name, "aws:ssm:"); ok && failure == nil {
			v, failure = lookup(parameter)
		} else if !known {
			return written
		}
		if room -= len(v); room < 0 {
			v, failure = "", errors.New("the values of its parameters are larger than 64 KiB")
		}
		return v
	}

	script, err := actions[s.Action](value.Walk(s.inputs, func(text string) string { return reference.ReplaceAllStringFunc(text, fill) }))
	return script, cmp.Or(failure, err)
}
