package stacktest

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A service fills in what a template omits, and drift detection must know each such default. This test omits each member
// of the objects in the cases, one at a time.
func TestAnOmittedMemberIsNoDrift(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	for _, c := range readCases(t) {
		if !c.provider.Readable() {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			Run(t, func(t *testing.T, cloud *Cloud) { (&caseRun{providerCase: c, t: t, cloud: cloud}).omitMembers() })
		})
	}
}

func (c *caseRun) omitMembers() {
	c.prepare()
	tried := map[string]bool{}
	properties := c.Create.Clone()
	for _, change := range append([]map[string]any{c.Create}, c.Changes...) {
		properties = merged(properties, change)
		for _, name := range merged(nil, change).Names() {
			for path, rest := range omissions(name, properties[name]) {
				if !tried[path] && c.Unknown[name] == "" {
					tried[path] = c.tryWithout(path, merged(properties, Map{name: rest}))
				}
			}
		}
	}
}

// tryWithout reports whether a resource can be created with some properties, and checks that it is then in sync.
func (c *caseRun) tryWithout(path string, properties Map) bool {
	created, err := c.user.Try("CreateStack", Request("test", c.template(properties, c.Given)))
	if err != nil {
		return false
	}
	s := Stack{created.Text("StackId"), c.user}
	s.Wait()
	defer func() { s.Delete().Wait() }()
	if store.Stacks.Get(c.cloud.DB.Stale(), s.ID).Status != model.StackCreated {
		return false
	}

	drift := s.Do("DetectStackResourceDrift", Map{"LogicalResourceId": "It"}).Map("StackResourceDrift")
	reason := drift.Text("DriftStatusReason")
	if len(drift.List("PropertyDifferences")) > 0 || strings.Contains(reason, "does not set") {
		c.t.Errorf("without %s: %s %s; the resource has %.600s", path, reason, drift.Text("PropertyDifferences"), drift.Text("ActualProperties"))
	}
	return true
}

// omissions returns copies of a value that each lack one member of an object, by the member's path. It leaves functions and
// policy documents whole.
func omissions(path string, v any) map[string]any {
	all := map[string]any{}
	switch v := v.(type) {
	case []any:
		for i, item := range v {
			for inner, rest := range omissions(path, item) {
				if repeats := slices.ContainsFunc(v, func(other any) bool { return value.Equal(other, rest) }); !repeats {
					all[inner] = slices.Concat(v[:i], []any{rest}, v[i+1:])
				}
			}
		}
	case Map:
		for name, member := range v {
			if name == "Ref" || name == "Statement" || strings.HasPrefix(name, "Fn::") {
				return nil
			}
			all[path+"."+name] = merged(v, Map{name: nil})
			for inner, rest := range omissions(path+"."+name, member) {
				all[inner] = merged(v, Map{name: rest})
			}
		}
	}
	return all
}
