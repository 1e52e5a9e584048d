package main

import (
	"cmp"
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/internal/test/require"
)

// TestProblemsLeadSomewhere checks the page, the form and the command of every kind of problem.
func TestProblemsLeadSomewhere(t *testing.T) {
	const console = "../../controlplane/console/"
	remedies, err := os.ReadFile(console + "web/src/registry/remedies.ts")
	require.NoError(t, err)
	declared, err := os.ReadFile(console + "dist/pages.json")
	require.NoError(t, err)
	var pages []struct {
		Addresses []string
		Audience  string
	}
	require.NoError(t, json.Unmarshal(declared, &pages))

	// A tab is a fixed segment, and any other placeholder stands for any value.
	tab, placeholder := regexp.MustCompile(`\{tab:(\w+)\}`), regexp.MustCompile(`(\w+=)?\{[^}]+\}`)
	shape := func(address string) string {
		return placeholder.ReplaceAllString(tab.ReplaceAllString(address, "$1"), "*")
	}
	audiences := map[string]string{}
	for _, p := range pages {
		for _, address := range p.Addresses {
			audiences[shape(address)] = cmp.Or(p.Audience, "users")
		}
	}

	tree := documentedRoot()
	for _, k := range problem.Kinds() {
		if k.Title == "" || k.Many == "" || k.Remedy.Label == "" || k.Remedy.Command == "" || strings.Contains(k.List, "{") {
			t.Errorf("%s lacks a text, or a page for its summary", k.Name)
		}
		for _, page := range []string{k.Page, k.List, cmp.Or(k.OperatorPage, k.Page)} {
			if audiences[shape(page)] == "" {
				t.Errorf("%s: the console has no page %s", k.Name, page)
			}
		}
		if k.Needs != "" && (audiences[shape(k.Page)] != "users" || audiences[shape(k.List)] != "users") {
			t.Errorf("%s: an account's user cannot open %s or %s", k.Name, k.Page, k.List)
		}

		form := regexp.MustCompile(`(?m)^\s*"?` + k.Remedy.Form + `"?:`)
		if k.Remedy.Form != "" && !form.Match(remedies) {
			t.Errorf("%s: remedies.ts has no form %s", k.Name, k.Remedy.Form)
		}

		command := k.Remedy.Command
		if k.Needs != "" {
			command += " --region r"
		}
		for _, args := range slices.Concat(commands(command), commands(k.Operator.Command)) {
			if err := checkCommand(tree, args); err != nil {
				t.Errorf("%s: %v", k.Name, err)
			}
		}
	}
}
