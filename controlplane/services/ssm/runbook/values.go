package runbook

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
)

var (
	placeholder = regexp.MustCompile(`\{\{\s*([\w:/.-]+)\s*\}\}`)
	// fillable also matches a reference whose name has placeholders, such as {{ssm:/{{ Stage }}/host}}.
	fillable = regexp.MustCompile(placeholder.String() + `|\{\{\s*ssm:(?:[\w:/.-]|` + placeholder.String() + `)+\s*\}\}`)
	// storeReference begins a reference to the Parameter Store.
	storeReference = regexp.MustCompile(`\{\{\s*ssm:`)
)

// Filler replaces placeholders. It keeps its first error.
type Filler struct {
	// Find returns the value of a name, or nil to leave the placeholder as it is.
	Find func(name string) (any, error)
	Err  error

	size int
}

// Fill returns a copy of a value with its placeholders replaced once. A placeholder that is a whole string keeps the type of its value,
// and the items of a list are merged into an enclosing list.
func (f *Filler) Fill(v any) any {
	switch v := v.(type) {
	case value.Map:
		out := value.Map{}
		for name, member := range v {
			out[name] = f.Fill(member)
		}
		return out
	case []any:
		out := []any{}
		for _, item := range v {
			out = append(out, items(f.Fill(item))...)
		}
		return out
	case string:
		if v != "" && fillable.FindString(v) == v {
			return f.resolve(v)
		}
		return fillable.ReplaceAllStringFunc(v, f.resolveText)
	}
	return v
}

func (f *Filler) resolveText(match string) string { return strings.Join(Texts(f.resolve(match)), ",") }

func (f *Filler) resolve(match string) any {
	if f.Err != nil {
		return match
	}

	name := placeholder.ReplaceAllStringFunc(match[2:len(match)-2], f.resolveText)
	match = "{{" + name + "}}"
	if f.Err != nil {
		return match
	}

	found, err := f.Find(strings.TrimSpace(name))
	if f.size += len(value.Text(found)); f.size > document.MaxSize {
		err = fmt.Errorf("the values of the placeholders are larger than %d KiB", document.MaxSize>>10)
	}
	f.Err = err
	if err != nil || found == nil {
		return match
	}
	return found
}

// CheckPlaceholders returns an error if a string in a value consists of one placeholder with an unknown name. It accepts
// unknown names in longer text, in a script's lines, and with a leading dot as in {{.Names}}, which belong to other programs.
func CheckPlaceholders(v any, known func(name string) bool) (err error) {
	switch v := v.(type) {
	case value.Map:
		for _, name := range v.Names() {
			if name != "commands" {
				err = cmp.Or(err, CheckPlaceholders(v[name], known))
			}
		}
	case []any:
		for _, item := range v {
			err = cmp.Or(err, CheckPlaceholders(item, known))
		}
	case string:
		m := placeholder.FindStringSubmatch(v)
		if m != nil && m[0] == v && !known(m[1]) && !strings.HasPrefix(m[1], "ssm:") && m[1][0] != '.' {
			return fmt.Errorf("the placeholder {{ %.130s }} is not defined", m[1])
		}
	}
	return err
}

// defines reports whether a name is a parameter, a global value, or an output that a step can have.
func defines(d *document.Document, name string) bool {
	if _, ok := d.Parameters[name]; ok || globals("", "", "", time.Time{})[name] != nil {
		return true
	}

	step, output, _ := strings.Cut(name, ".")
	n := indexOf(d.Runbook, step)
	if n < 0 {
		return false
	}
	source := d.Runbook.MainSteps[n]
	outputs := strings.Fields(actions[source.Action].outputs)
	for _, o := range source.Outputs {
		outputs = append(outputs, o.Name)
	}
	return slices.Contains(outputs, output)
}

// items returns a list as it is, and any other value as a list.
func items(v any) []any {
	if list, ok := v.([]any); ok || v == nil {
		return list
	}
	return []any{v}
}

// Texts returns a value as the list of strings that the API shows.
func Texts(v any) []string { return kit.Map(items(v), value.Text) }

// globals returns the values of the placeholders that every runbook has.
func globals(account, region, execution string, now time.Time) value.Map {
	return value.Map{
		"global:ACCOUNT_ID": account, "global:REGION": region, "global:AWS_PARTITION": "aws", "automation:EXECUTION_ID": execution,
		"global:DATE": now.UTC().Format(time.DateOnly), "global:DATE_TIME": now.UTC().Format("2006-01-02_15.04.05"),
	}
}

// Resolve returns the value of a placeholder in an execution. Names that the runbook does not know yield nil, because a command can
// have its own braces.
func (s *State) Resolve(c *action.Call, execution, name string) (any, error) {
	global := globals(c.Account, c.Region, execution, c.Now())
	step, _, isOutput := strings.Cut(name, ".")
	switch {
	case global[name] != nil:
		return global[name], nil
	case !isOutput || indexOf(&s.Runbook, step) < 0:
		return s.Parameters[name], nil
	case s.Output(name) == nil:
		return nil, fmt.Errorf("{{ %s }} has no value", name)
	}
	return s.Output(name), nil
}

var pathPart = regexp.MustCompile(`^(?:(\.\.?)([\w:-]+)|\[(\d{1,6}|\*)\])`)

// selectPath returns what a JSONPath finds. Names match in any case, because responses have the names of Go's fields.
func selectPath(v any, path string) ([]any, error) {
	rest, rooted := strings.CutPrefix(path, "$")
	if !rooted {
		rest = "." + path
	}

	found := []any{v}
	for rest != "" {
		part := pathPart.FindStringSubmatch(rest)
		if part == nil || strings.Count(path, "..") > 2 {
			return nil, fmt.Errorf("the selector %.100q is not supported; use .Name, [0], [*] and at most twice ..Name", path)
		}

		var next []any
		for _, v := range found {
			list, _ := v.([]any)
			switch index, _ := strconv.Atoi(part[3]); {
			case part[2] != "":
				next = appendMembers(next, v, part[2], part[1] == "..")
			case part[3] == "*":
				next = append(next, list...)
			case index < len(list):
				next = append(next, list[index])
			}
		}
		found, rest = next, rest[len(part[0]):]
	}
	return found, nil
}

func appendMembers(found []any, v any, name string, deep bool) []any {
	inner, _ := v.([]any)
	object, _ := v.(value.Map)
	for _, key := range object.Names() {
		inner = append(inner, object[key])
		if strings.EqualFold(key, name) {
			found = append(found, object[key])
		}
	}
	for n := 0; deep && n < len(inner); n++ {
		found = appendMembers(found, inner[n], name, true)
	}
	return found
}

var (
	textTests = map[string]func(have, want string) bool{
		"StringEquals": func(have, want string) bool { return have == want }, "EqualsIgnoreCase": strings.EqualFold,
		"BooleanEquals": strings.EqualFold, "StartsWith": strings.HasPrefix, "EndsWith": strings.HasSuffix, "Contains": strings.Contains,
	}
	// numberTests have the results of cmp.Compare that pass.
	numberTests = map[string][]int{
		"NumericEquals": {0}, "NumericGreater": {1}, "NumericLesser": {-1}, "NumericGreaterOrEquals": {0, 1}, "NumericLesserOrEquals": {-1, 0},
	}
)

// holds evaluates a choice of aws:branch.
func holds(choice value.Map) (bool, error) {
	operators := slices.DeleteFunc(choice.Names(), func(name string) bool { return name == "NextStep" || name == "Variable" })
	if len(operators) != 1 {
		return false, errors.New("a choice needs exactly one operator")
	}

	switch op, have := operators[0], choice.Text("Variable"); {
	case op == "Not":
		ok, err := holds(choice.Map(op))
		return !ok, err
	case op == "And" || op == "Or":
		for _, part := range choice.Maps(op) {
			if ok, err := holds(part); err != nil || ok == (op == "Or") {
				return ok, err
			}
		}
		return op == "And", nil
	case textTests[op] != nil:
		return textTests[op](have, choice.Text(op)), nil
	case numberTests[op] != nil:
		a, errA := strconv.ParseFloat(have, 64)
		b, errB := strconv.ParseFloat(choice.Text(op), 64)
		if errA != nil || errB != nil {
			return false, fmt.Errorf("%s needs two numbers", op)
		}
		return slices.Contains(numberTests[op], cmp.Compare(a, b)), nil
	default:
		return false, fmt.Errorf("the operator %.60q is not supported", op)
	}
}
