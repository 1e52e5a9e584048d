package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	lists "github.com/micacloud/mica/controlplane/api/wire/gen/members"
)

// emptyLists emits the table of the actions that list things which cannot exist. They get no types.
func (g *generator) emptyLists() error {
	if err := g.checkListActions(); err != nil {
		return err
	}
	rules := g.list.Of(lists.Empty)
	if len(rules) == 0 {
		return nil
	}

	g.printf("Empty: map[string]*protocol.EmptyList{\n")
	for _, r := range rules {
		op := g.Operations[r.Subject]
		if !g.returnsList(op) {
			return fmt.Errorf("%s: the model has no action %s that returns a list", r.Place, r.Subject)
		}

		g.printf("%q: {", r.Subject)
		if err := g.emptyRequest(g.Shapes[op.Input.Shape], r.Args); err != nil {
			return fmt.Errorf("%s: %w", r.Place, err)
		}
		g.emptyAnswer(g.Shapes[op.Output.Shape])
		g.printf("},\n")
	}
	g.printf("},\n")
	return nil
}

// emptyRequest emits the members of a request, and the arguments of its rule: MEMBER:CODE, and of=ACTION.
func (g *generator) emptyRequest(in *shape, args []string) error {
	var names, required []string
	for _, m := range in.Members {
		names = append(names, g.queryName(m))
		if slices.Contains(in.Required, m.Name) {
			required = append(required, g.queryName(m))
		}
	}
	g.words("Members", names)
	g.words("Required", required)

	for _, arg := range args {
		name, code, _ := strings.Cut(arg, ":")
		at := slices.IndexFunc(in.Members, func(m member) bool { return field(m.Name) == name })

		switch parent, isParent := strings.CutPrefix(arg, "of="); {
		case isParent && slices.Contains(g.actions, parent):
			g.printf("Of: %q, ", parent)
		case at >= 0 && code != "":
			g.printf("Names: %q, NotFound: %q, ", g.queryName(in.Members[at]), code)
		default:
			return fmt.Errorf("%s is neither MEMBER:CODE nor of=ACTION", arg)
		}
	}
	return nil
}

// emptyAnswer emits the members of a response that has no items.
func (g *generator) emptyAnswer(out *shape) {
	var empty, untrue []string
	for _, m := range out.Members {
		switch s := g.Shapes[m.Shape]; {
		case s.Type == "list" && !(g.inXML() && (s.Flattened || m.Flattened)):
			empty = append(empty, g.answerName(m))
		case s.Type == "boolean" && strings.HasSuffix(m.Name, "Truncated"):
			untrue = append(untrue, g.answerName(m))
		}
	}
	g.words("Lists", empty)
	g.words("False", untrue)
}

func (g *generator) words(field string, words []string) {
	if len(words) > 0 {
		g.printf("%s: %q, ", field, strings.Join(words, " "))
	}
}

func (g *generator) returnsList(op *operation) bool {
	return op != nil && op.Output != nil &&
		slices.ContainsFunc(g.Shapes[op.Output.Shape].Members, func(m member) bool { return g.Shapes[m.Shape].Type == "list" })
}

var listAction = regexp.MustCompile(`^(Describe|List)`)

// checkListActions requires a rule for each action that lists all resources of a kind. Tools call these before they delete
// something, and stop at a refusal.
func (g *generator) checkListActions() error {
	var open []string
	for _, name := range sorted(g.Operations) {
		op := g.Operations[name]
		if !listAction.MatchString(name) || !g.returnsList(op) || len(g.Shapes[op.Input.Shape].Required) > 0 {
			continue
		}
		if !slices.ContainsFunc(g.list, func(r lists.Rule) bool { return r.Subject == name }) {
			open = append(open, name)
		}
	}

	if len(open) > 0 {
		return fmt.Errorf("each of these list actions needs the rule action, empty or unlisted: %s", strings.Join(open, ", "))
	}
	return nil
}
