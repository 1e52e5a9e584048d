package ec2

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
)

// An action without a row would be decided by policies that say "*" alone, whatever it changes.
func TestEveryActionHasItsAccess(t *testing.T) {
	r := kit.Install(kit.Env{}, With(Deps{})).Registry
	for a := range r.Actions() {
		if _, known := decided(a.Name); !known {
			t.Errorf("%s has no row in access: say on which types of resources policies decide it", a.Name)
		}
	}
	for name := range access {
		if !wire.EC2.Knows(name) {
			t.Errorf("access has a row for %s, which EC2 lacks", name)
		}
		types, _ := decided(name)
		for _, kind := range types {
			if kind = strings.TrimLeft(kind, "+?"); kind == "*" {
				continue
			}
			if !slices.ContainsFunc(taggables, func(t resource.Taggable) bool { return t.ResourceType == kind }) {
				t.Errorf("%s is decided on %q, which is not among the taggables of tag.go", name, kind)
			}
		}
	}
}
