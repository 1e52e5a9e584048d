package cloudformation

import (
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Before schema 24, the unquoted words yes, no, on and off were text. A stack from that time keeps this meaning for life,
// also in new templates and new nested stacks. Its stored parameters have the value "yes", so a condition that began to
// compare them with true would become false, and an unrelated update would delete resources.

func templateKey(account, body string) string {
	return store.Key(account, digestOf(body))
}

// readingOf returns how to read the template of a stored version.
func readingOf(v *model.StackVersion) template.Reading {
	return template.Reading{YesIsText: !v.YAML11, Stored: true}
}

// precedent returns the version that decides how a stack's next template is read. For a new stack, it has no template.
func precedent(c *action.Call, stack *model.Stack) *model.StackVersion {
	if current := store.StackVersions.Get(c, stack.Version); current != nil {
		return current
	}

	if parent := parentOf(c); parent != nil {
		if current := store.StackVersions.Get(c, parent.Version); current != nil {
			return &model.StackVersion{YAML11: current.YAML11}
		}
	}
	return &model.StackVersion{YAML11: c.Knows(schema.TemplateBooleans)}
}

// childVersion returns the precedent of a nested stack, which may not exist yet.
func (p *previewer) childVersion(as *action.Call, r *template.Resource) *model.StackVersion {
	if row := p.rows[r.Name]; row != nil {
		if child, err := findStack(as, row.Physical); err == nil {
			return precedent(as, child)
		}
	}
	return &model.StackVersion{YAML11: p.version.YAML11}
}

// checkBooleans refuses the properties below a path that must be booleans and are not, because providers would take them for
// false. The check of a template cannot see the values of secrets.
func checkBooleans(properties value.Map, path string, shape *spec.Shape) error {
	below := func(step string) string { return strings.TrimPrefix(path+"."+step, ".") }

	switch shape.Kind {
	case "boolean":
		_, err := properties.Flag(path)
		return err
	case spec.List:
		for i := range properties.List(path) {
			if err := checkBooleans(properties, below(strconv.Itoa(i)), shape.Item); err != nil {
				return err
			}
		}
	case spec.Object:
		for _, name := range properties.Map(path).Names() {
			member := shape.Members[name]
			if member == nil {
				continue
			}
			if err := checkBooleans(properties, below(name), member); err != nil {
				return err
			}
		}
	}
	return nil
}
