package cloudformation

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// exportsIn returns the values of exported outputs by their export names.
func exportsIn(outputs []model.StackOutput) map[string]string {
	all := map[string]string{}
	for _, o := range outputs {
		if o.Export != "" {
			all[o.Export] = o.Value
		}
	}
	return all
}

func importersOf(r store.Reader, owner model.Owned, export string) (names []string) {
	for stack := range store.StacksByImport.All(r, nameKey(owner, export)) {
		names = append(names, stack.Name)
	}
	slices.Sort(names)
	return names
}

// checkExports returns an error if new outputs would take another stack's export, or change one that is in use.
func checkExports(r store.Reader, stack *model.Stack, outputs []model.StackOutput) error {
	for _, o := range outputs {
		if !template.IsKnown(o.Export) {
			return nil // the operation checks again
		}
		if other := store.StacksByExport.First(r, nameKey(stack.Owned, o.Export)); other != nil && other.ID != stack.ID {
			return invalid("Export with name %s is already exported by stack %s.", o.Export, other.Name)
		}
	}

	next := exportsIn(outputs)
	for _, o := range stack.Outputs {
		users := strings.Join(importersOf(r, stack.Owned, o.Export), ", ")
		switch v, kept := next[o.Export]; {
		case users == "":
		case !kept:
			return invalid("Export %s cannot be deleted as it is in use by %s.", o.Export, users)
		case v != o.Value && template.IsKnown(v):
			return invalid("Export %s cannot be updated as it is in use by %s.", o.Export, users)
		}
	}
	return nil
}

func listExports(c *action.Call, in *api.ListExportsInput) (*api.ListExportsOutput, error) {
	var all []*api.Export
	for stack := range store.StacksByName.Prefix(c, nameKey(c.Owner(), "")) {
		for name, text := range exportsIn(stack.Outputs) {
			all = append(all, &api.Export{Name: &name, Value: &text, ExportingStackId: &stack.ID})
		}
	}
	page, next, err := pageOf(c, "ListExports", in.NextToken, all, func(e *api.Export) string { return *e.Name })
	return &api.ListExportsOutput{Exports: page, NextToken: next}, err
}

func listImports(c *action.Call, in *api.ListImportsInput) (*api.ListImportsOutput, error) {
	all := importersOf(c, c.Owner(), *in.ExportName)
	if all == nil {
		return nil, invalid("Export '%s' is not imported by any stack.", apierr.Clip(*in.ExportName))
	}
	page, next, err := pageOf(c, "ListImports", in.NextToken, all, func(name string) string { return name })
	return &api.ListImportsOutput{Imports: page, NextToken: next}, err
}
