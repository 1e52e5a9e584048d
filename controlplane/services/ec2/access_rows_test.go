package ec2

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
)

func TestActionsAreAuthorizedOnDeclaredTypes(t *testing.T) {
	for a := range kit.Install(kit.Env{}, With(Deps{})).Registry.Actions() {
		for kind := range strings.FieldsSeq(a.Resource) {
			kind = strings.TrimLeft(kind, "+?")
			declared := slices.ContainsFunc(resource.Taggables(), func(t resource.Taggable) bool { return t.ResourceType == kind })
			if !declared && kind != "*" && a.Resource != "account" {
				t.Errorf("%s is authorized on %q, which no resource.NewType declares", a.Name, kind)
			}
		}
	}
}
