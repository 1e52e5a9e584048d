package stacktest

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestEveryChangeByHandIsDrift makes each property of each type differ from its template, and expects drift or "unknown". The
// types come from the service, the properties from their schemas, and the resources from the cases of TestProviders.
//
// A provider's update makes the same calls as a user would. After an update, the test therefore gives the stack back its
// earlier record, so that the stack knows nothing of the change. For what the cases do not change, it alters the record
// instead, which drift detection cannot tell from a change of the resource: each property, each value within it, and each list
// and object, from which it removes one part.
func TestEveryChangeByHandIsDrift(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	cases, env := readCases(t), services.New(newConfig(t))

	for name, p := range allProviders() {
		t.Run(strings.ReplaceAll(strings.TrimPrefix(name, "AWS::"), "::", "-"), func(t *testing.T) {
			t.Parallel()
			if !p.Readable() {
				if p.Create.Action != "" {
					t.Error("the type creates something, but has no Read")
				}
				return
			}

			seen, excused := sightings{}, map[string]string{}
			for property := range p.Schema().Members {
				if p.Supports(env, property) && p.Compares(property) {
					seen[property] = false
				}
			}
			for _, c := range cases {
				if c.Type == name {
					maps.Copy(excused, c.NotDrift)
					Run(t, func(t *testing.T, cloud *Cloud) { (&caseRun{providerCase: c, t: t, cloud: cloud}).changeByHand(seen) }, c.configure)
				}
			}

			seen.check(t, excused)
			checkConstants(t, p)
		})
	}
}

// sightings says for each kind of change whether drift detection has ever seen it. A name such as Tags.Key is another value in
// that place. "Tags+" is an item that only the resource has, and "Tags.Value+" is such a member.
type sightings map[string]bool

func (s sightings) note(name string, seen bool) { s[name] = s[name] || seen }

func (s sightings) check(t *testing.T, excused map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(s)) {
		if !s[name] && excused[name] == "" {
			t.Errorf("a change of %s stays IN_SYNC; compare it, call CannotCompare, or give a reason in the case's NotDrift", name)
		}
	}
	for name := range excused {
		if seen, tried := s[name]; seen || !tried {
			t.Errorf("NotDrift does not need %s", name)
		}
	}
}

// checkConstants refuses a Constant property that is the only thing that some action changes.
func checkConstants(t *testing.T, p *provider.Provider) {
	for _, s := range p.Settings {
		if s.Set.Action != "" && !slices.ContainsFunc(s.Properties, p.Compares) {
			t.Errorf("%s changes %v, so that is not Constant", s.Set.Action, s.Properties)
		}
	}
}

func (c *caseRun) changeByHand(seen sightings) {
	c.prepare()
	properties := c.Create
	c.stack = c.user.Create("test", c.template(properties, c.Given)).Want(model.StackCreated)
	before := c.now()
	c.alterRecord(before, seen)

	for _, change := range c.Changes {
		properties = merged(properties, change)
		c.step = "change " + value.JSON(change)
		c.stack.Update(c.template(properties, c.Given)).Want(model.StackUpdated)
		after := c.now()

		c.withRecordOf(before, after, seen)
		c.withRecordOf(after, before, seen)
		c.alterRecord(after, seen)
		before = after
	}
}

// withRecordOf detects drift on a resource whose stack still has the value of another moment, for one property at a time.
func (c *caseRun) withRecordOf(other, m moment, seen sightings) {
	for _, name := range value.Changed(other.Definition.Properties, m.Definition.Properties) {
		stated := other.Definition.Properties[name]
		if _, compared := seen[name]; !compared || stated == nil {
			continue
		}

		changed := m
		if other.ID == m.ID {
			changed.Notes = map[string]string{}
			for key, note := range other.Notes { // a note can be for one version of the stack
				changed.Notes[strings.Replace(key, other.version(), m.version(), 1)] = note
			}
		}
		seen.note(name, c.sees(changed, name, stated))
	}
}

func (m moment) version() string { return store.Stacks.Get(m.view, m.row.Stack).Version }

// alterRecord detects drift for each way in which the stack's record can differ from the resource.
func (c *caseRun) alterRecord(m moment, seen sightings) {
	for name, shape := range c.provider.Schema().Members {
		if _, compared := seen[name]; !compared {
			continue
		}

		stated := m.Definition.Properties[name]
		if stated == nil && !seen[name] {
			seen.note(name, c.sees(m, name, invented(shape)))
		}
		alterations(name, stated, func(kind string, altered any) {
			_, isFilled := c.provider.Filled[strings.TrimSuffix(kind, "+")]
			if !seen[kind] && !(isFilled && strings.HasSuffix(kind, "+")) {
				seen.note(kind, c.sees(m, name, altered))
				seen.note(name, seen[kind])
			}
		})
	}
}

// alterations calls try with each value that differs from v in one place, and with the name of that kind of change.
func alterations(name string, v any, try func(kind string, altered any)) {
	switch v := v.(type) {
	case nil:
	case Map:
		for member := range v {
			if !isEmpty(v[member]) {
				without := v.Clone()
				delete(without, member)
				try(name+"."+member+"+", without)
			}

			alterations(name+"."+member, v[member], func(kind string, altered any) { try(kind, v.With(Map{member: altered})) })
		}
	case []any:
		for i := range v {
			try(name+"+", slices.Delete(slices.Clone(v), i, i+1))

			alterations(name, v[i], func(kind string, altered any) { try(kind, slices.Replace(slices.Clone(v), i, i+1, altered)) })
		}
	default:
		try(name, another(value.Text(v)))
	}
}

// isEmpty reports whether a value says the same as omitting it.
func isEmpty(v any) bool {
	if object, ok := v.(Map); ok {
		return !slices.ContainsFunc(object.Names(), func(name string) bool { return !isEmpty(object[name]) })
	}
	return sameOrEmpty(v, nil)
}

func another(text string) any {
	if n, err := strconv.Atoi(text); err == nil {
		return json.Number(strconv.Itoa(n + 1))
	}
	if b, err := strconv.ParseBool(text); err == nil {
		return !b
	}
	return text + "x"
}

// invented returns a value of some shape that no resource has.
func invented(shape *spec.Shape) any {
	switch shape.Kind {
	case spec.List:
		return []any{invented(shape.Item)}
	case spec.Object:
		object := Map{}
		for name, member := range shape.Members {
			object[name] = invented(member)
		}
		return object
	case "boolean":
		return true
	case "integer", "number":
		return json.Number("77")
	}
	return "invented"
}

// sees reports whether drift detection objects to a property at some moment, if the stack's record has a value for it.
func (c *caseRun) sees(m moment, property string, stated any) bool {
	record, row := m.Record, *m.row
	record.Definition.Properties = record.Definition.Properties.With(Map{property: stated})
	row.Record = []byte(value.JSON(record))

	var drift *api.StackResourceDrift
	_, err := store.Rehearse(m.view, func(tx *store.Tx) error {
		require.NoError(c.t, store.StackResources.Put(tx, &row))
		drift = c.detectIn(c.t.Context(), tx)
		return nil
	})
	require.NoError(c.t, err)

	found := value.Of(drift).(Map)
	switch found.Text("StackResourceDriftStatus") {
	case "IN_SYNC":
		return false
	case "DELETED":
		return true
	}

	// The result must be about this property, and not about another one that is always unknown.
	reason := found.Text("DriftStatusReason")
	unreadable := !found.Has("ExpectedProperties")
	return unreadable || strings.Contains(reason, property) || len(found.List("PropertyDifferences")) > 0
}

func (c *caseRun) detectIn(ctx context.Context, tx *store.Tx) *api.StackResourceDrift {
	const name = "cloudformation:DetectStackResourceDrift"
	in := &api.DetectStackResourceDriftInput{StackName: &c.stack.ID, LogicalResourceId: new("It")}
	a, err := c.cloud.Env().Action(name)
	require.NoError(c.t, err)

	call := c.cloud.call(tx)
	call.Prepared, err = a.Prepare(call.Within(ctx), in)
	require.NoError(c.t, err)
	out, err := c.cloud.Env().Run(call, name, in)
	require.NoError(c.t, err)
	return out.(*api.DetectStackResourceDriftOutput).StackResourceDrift
}
