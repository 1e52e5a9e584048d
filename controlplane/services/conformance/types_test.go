package conformance

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/cloudformation"
	"github.com/micacloud/mica/internal/test/require"
)

const typesIntroduction = `# Resource types

These are the types that a [CloudFormation template](../how-to/cloudformation.md) can have. They take AWS's properties, with the
exceptions below. A value within a property is subject to the [limits of its service](missing.md). ` + "`make docs`" + ` generates this page.

| Type | Refused properties | Notes |
|---|---|---|
`

func TestTypesPage(t *testing.T) {
	env, all := services.New(services.Config{}), cloudformation.New(services.Providers, nil).Providers
	page := typesIntroduction
	for _, name := range slices.Sorted(maps.Keys(all)) {
		p := all[name]
		var refused, notes []string
		for _, property := range slices.Sorted(maps.Keys(p.Schema().Members)) {
			if only, fixed := p.Fixed[property]; fixed {
				notes = append(notes, fmt.Sprintf("%s must be `%s`.", property, cmp.Or(only, `""`)))
			} else if !p.Supports(env, property) {
				refused = append(refused, property)
			}
		}
		if len(p.Ignored) > 0 {
			notes = append(notes, "No effect: "+strings.Join(p.Ignored, ", ")+".")
		}
		page += fmt.Sprintf("| %s | %s | %s |\n", name, strings.Join(refused, ", "), cmp.Or(p.Placeholder, strings.Join(notes, " ")))
	}

	const path = "../../../docs/reference/resource-types.md"
	if os.Getenv("MICA_UPDATE") != "" {
		require.NoError(t, os.WriteFile(path, []byte(page), 0o644))
	}
	if have, err := os.ReadFile(path); string(have) != page {
		t.Errorf("%s does not list the providers: run make docs (%v)", path, err)
	}
}
