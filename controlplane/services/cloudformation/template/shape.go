package template

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// Check returns an error unless an evaluated part of the resource fits a shape.
func (r *Resource) Check(part string, v value.Map, shape *spec.Shape) error {
	return r.check([]string{part}, v, shape)
}

// CheckNames is Check for the names of the properties, which needs no parameters.
func (r *Resource) CheckNames(shape *spec.Shape) error {
	properties := value.Map{}
	for name := range r.node.get("Properties").all() {
		properties[name] = Unknown
		if strings.HasPrefix(name, "Fn::") {
			return nil
		}
	}
	return r.Check("Properties", properties, shape)
}

func (r *Resource) check(path []string, v any, shape *spec.Shape) error {
	object, isObject := v.(value.Map)
	list, isList := v.([]any)
	switch {
	case shape.Kind == "" || v == Unknown:
	case shape.Kind == spec.Object && isObject:
		return r.checkObject(path, object, shape)
	case shape.Kind == spec.Object:
		return r.Error(path, "must be a mapping")
	case shape.Kind == spec.List && isList:
		for i, item := range list {
			if err := r.check(append(path, strconv.Itoa(i)), item, shape.Item); err != nil {
				return err
			}
		}
	case shape.Kind == spec.List:
		return r.Error(path, "must be a list")
	case isObject || isList:
		return r.Error(path, "must be a single value, not a list or a mapping")
	case !IsKnown(v) || HasReference(v) || v == "":
	case shape.Kind == "boolean":
		if text := strings.ToLower(value.Text(v)); text != "true" && text != "false" {
			return r.Error(path, "must be true or false")
		}
	case shape.Kind != "string":
		if _, err := strconv.ParseFloat(value.Text(v), 64); err != nil {
			return r.Error(path, "must be a number")
		}
	}
	return nil
}

func (r *Resource) checkObject(path []string, object value.Map, shape *spec.Shape) error {
	for _, name := range object.Names() {
		member := shape.Members[name]
		if member == nil {
			return r.Error(append(path, name), "is not a property of %s%s", r.Type, suggest(name, slices.Sorted(maps.Keys(shape.Members))))
		}
		if err := r.check(append(path, name), object[name], member); err != nil {
			return err
		}
	}
	for _, name := range shape.Required {
		if object[name] == nil {
			return r.Error(append(path, name), "is required")
		}
	}
	return nil
}

// Error returns an error about the value at a path of the resource, such as Properties, Tags, 0.
func (r *Resource) Error(path []string, format string, args ...any) error {
	line, _ := lineOf(r.node, path)
	if path[0] == "Properties" && len(path) > 1 {
		path = path[1:]
	}
	return ErrorAt(line, "%.300s of %.255s %s", strings.Join(path, "."), r.Name, fmt.Sprintf(format, args...))
}

// lineOf returns the line of the deepest node on a path, and how many steps are left from there.
func lineOf(n *node, path []string) (line, left int) {
	line, left = n.line, len(path)
	if len(path) == 0 {
		return line, left
	}
	try := func(inner *node, path []string) {
		if at, rest := lineOf(inner, path); rest < left {
			line, left = at, rest
		}
	}

	for _, branch := range n.get("Fn::If").list() {
		try(branch, path)
	}
	if member := n.get(path[0]); member != nil {
		try(member, path[1:])
	}
	if i, err := strconv.Atoi(path[0]); err == nil && i >= 0 && i < len(n.items) {
		for _, item := range n.items[i:] { // AWS::NoValue may have removed earlier items
			try(item, path[1:])
		}
	}
	return cmp.Or(line, 1), left
}
