package cli

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
)

// Pick returns the item that has an ID, or else the only item that has a name. names returns an item's ID, followed by its names.
// list is the command that shows the items.
func Pick[T any](all []T, wanted, kind, list string, names func(T) []string) (none T, _ error) {
	n, err := pick(Map(all, names), wanted, kind, list)
	if err != nil {
		return none, err
	}
	return all[n], nil
}

func pick(all [][]string, wanted, kind, list string) (found int, _ error) {
	var ids []string
	for n, names := range all {
		if names[0] == wanted && wanted != "" {
			return n, nil
		} else if slices.Contains(names, wanted) && wanted != "" {
			found, ids = n, append(ids, names[0])
		}
	}

	switch {
	case len(ids) == 0:
		return 0, fmt.Errorf("no %s has the ID or name %q; run `%s` for a list", kind, wanted, list)
	case len(ids) > 1:
		return 0, fmt.Errorf("%d %ss are named %q; specify one by ID: %s", len(ids), kind, wanted, strings.Join(ids, ", "))
	}
	return found, nil
}

// ShowFromList sets up a show command whose last argument names an item of the list at a path.
func ShowFromList[T any](c *cobra.Command, kind, path string, names func(T) []string) *cobra.Command {
	c.Args = cobra.ExactArgs(1)
	c.RunE = func(cmd *cobra.Command, args []string) error {
		all, err := Get[[]T](cmd, path)
		if err != nil {
			return err
		}
		item, err := Pick(all, args[0], kind, cmd.Parent().CommandPath()+" list", names)
		return Fields(cmd, item, err)
	}
	return WithJSON(c)
}

// Fields returns err. If that is nil, it prints a structure as JSON, or else with a line for each key of that JSON. It leaves
// out the lines without a value.
func Fields(cmd *cobra.Command, structure any, err error) error {
	return Result(cmd, structure, err, func() {
		all, width := fieldsOf(reflect.ValueOf(structure)), 0
		for _, f := range all {
			width = max(width, len(f.label))
		}
		for _, f := range all {
			for n, line := range f.lines {
				Printf(cmd, "%-*s  %s\n", width, Either(n == 0, f.label, ""), Printable(line))
			}
		}
	})
}

type field struct {
	label string
	lines []string
}

func fieldsOf(structure reflect.Value) (all []field) {
	structure = reflect.Indirect(structure)
	for _, f := range reflect.VisibleFields(structure.Type()) {
		key, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		value := structure.FieldByIndex(f.Index)
		if f.Anonymous || !f.IsExported() || key == "-" || (options != "" && value.IsZero()) {
			continue
		}
		if lines := linesOf(value); len(lines) > 0 {
			all = append(all, field{strings.ReplaceAll(cmp.Or(key, f.Name), "_", " "), lines})
		}
	}
	return all
}

// linesOf returns a line for each item of a list or a map, and otherwise at most one line.
func linesOf(v reflect.Value) (lines []string) {
	if v = reflect.Indirect(v); !v.IsValid() {
		return nil
	}
	if t, ok := v.Interface().(time.Time); ok {
		return Either(t.IsZero(), nil, []string{UTC(t)})
	}

	switch v.Kind() {
	case reflect.Bool:
		return []string{Either(v.Bool(), "yes", "no")}
	case reflect.Slice:
		for _, item := range v.Seq2() {
			lines = append(lines, linesOf(item)...)
		}
		return lines
	case reflect.Map:
		for key, item := range v.Seq2() {
			lines = append(lines, fmt.Sprint(key, "=", item))
		}
		return slices.Sorted(slices.Values(lines))
	case reflect.Struct:
		parts := Map(fieldsOf(v), func(f field) string { return f.label + " " + strings.Join(f.lines, " ") })
		return []string{strings.Join(parts, ", ")}
	}
	return Either(v.Kind() == reflect.String && v.IsZero(), nil, []string{fmt.Sprint(v)})
}
