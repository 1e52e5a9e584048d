package main

import (
	"fmt"
	"slices"
	"strings"
)

// tagMembers are the members with which a request tags the resource that it is about. Other members, such as
// ResourceTags, select resources.
var tagMembers = []string{"Tags", "TagsList", "TagSpecifications", "AddTags", "BackupPlanTags", "BackupVaultTags"}

// tagAccessors emits RequestTags and RemovedTagKeys for a request that has such members.
func (g *generator) tagAccessors(request string) {
	if request == "ListCostAllocationTagsRequest" { // its TagKeys select cost allocation tags
		return
	}
	for _, m := range g.decoded(request) {
		f, s := field(m.Name), g.Shapes[m.Shape]
		name := f
		if g.service.name == "budgets" || g.service.name == "ce" { // their ResourceTags and ResourceTagKeys do not select
			name = strings.TrimPrefix(f, "Resource")
		}
		if !slices.Contains(tagMembers, name) && name != "TagKeys" && name != "RemoveTagKeys" && name != "TagKeyList" {
			continue
		}
		if g.goType(m.Shape) == "[]string" {
			g.printf("\n// RemovedTagKeys implements wire.Untagging.\nfunc (v *%s) RemovedTagKeys() []string { return v.%s }\n", request, f)
			continue
		}
		g.printf("\n// RequestTags implements wire.Tagging.\nfunc (v *%s) RequestTags() (out []query.Tag) {\n", request)
		if s.Type == "map" {
			g.printf("return query.TagsOfMap(v.%s)\n}\n", f)
			continue
		}
		g.printf("for _, t := range v.%s {\n%s}\nreturn out\n}\n", f, g.appendTag(g.Shapes[s.Member.Shape]))
	}
}

// appendTag returns the statement that appends the list item t to out.
func (g *generator) appendTag(item *shape) string {
	has := func(name string) bool {
		return slices.ContainsFunc(item.Members, func(m member) bool { return field(m.Name) == name })
	}
	switch {
	case has("Tags"):
		return "for _, x := range t.Tags {\ntag := query.Tag{Key: x.Key, Value: x.Value}\n" +
			"if t.ResourceType != nil {\ntag.ResourceType = *t.ResourceType\n}\nout = append(out, tag)\n}\n"
	case has("TagKey"):
		return "out = append(out, query.Tag{Key: t.TagKey, Value: t.TagValue})\n"
	}
	return "out = append(out, query.Tag{Key: t.Key, Value: t.Value})\n"
}

// tagging emits the types of the actions that are named after tags, from which the kit derives their handlers.
func (g *generator) tagging() {
	var lines []string
	for _, action := range g.actions {
		if !strings.Contains(action, "Tag") && !strings.HasPrefix(action, "Untag") {
			continue
		}
		op := g.Operations[action]
		response := action + "Result"
		if op.Output != nil {
			response = op.Output.Shape
		}
		lines = append(lines, fmt.Sprintf("{Action: %q, Request: (*%s)(nil), Response: (*%s)(nil)},\n", action, op.Input.Shape, response))
	}

	if len(lines) > 0 {
		g.printf("Tagging: []protocol.Exchange{\n%s},\n", strings.Join(lines, ""))
	}
}
