package stacktest

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// TestProviders takes each providerCase through real stacks. Select cases with, for example, -run Providers/EC2-Subnet.
func TestProviders(t *testing.T) {
	for _, c := range readCases(t) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			Run(t, func(t *testing.T, cloud *Cloud) { (&caseRun{providerCase: c, t: t, cloud: cloud}).run() }, c.configure)
		})
	}
}

// failing is a resource that cannot be created, and is tried after It.
var failing = Map{"Failing": Map{
	"Type": "AWS::EC2::Subnet", "DependsOn": "It", "Properties": Map{"VpcId": "vpc-00000000000000000", "CidrBlock": "10.0.0.0/24"},
}}

type caseRun struct {
	providerCase
	t     *testing.T
	cloud *Cloud
	user  *Caller
	stack Stack
	step  string // for messages
}

// configure adds a second region for the types that copy to one.
func (c providerCase) configure(config *services.Config) {
	if strings.HasPrefix(c.Type, "AWS::DLM::") {
		withOtherRegion(config)
	}
}

// prepare creates what the case needs besides its stack.
func (c *caseRun) prepare() {
	if strings.HasPrefix(c.Type, "AWS::Config::") { // rules need a recorder
		c.cloud.Do("config:PutConfigurationRecorder", Map{"ConfigurationRecorder": Map{"RoleARN": c.cloud.serviceRole("config")}})
	}
	for key, body := range c.Objects {
		c.cloud.PutObject("templates", key, body)
	}
	c.user = c.cloud.User("deployer", AllowAll) // the root user would skip most of the authorization
}

func (c *caseRun) run() {
	defer func() {
		if c.t.Failed() {
			c.t.Log("the last step was:", c.step)
		}
	}()
	c.prepare()
	empty := c.cloud.Inventory()

	c.create(c.Create)
	c.checkValues()
	properties, fullest := c.Create, c.Create
	for _, change := range c.Changes {
		properties = merged(properties, change)
		c.update(properties, change)
		if len(properties) >= len(fullest) {
			fullest = properties
		}
	}
	c.delete(empty)

	// Creating a resource with a property is other code than adding that property.
	c.create(fullest)
	c.lose()
	c.delete(empty)
}

func (c *caseRun) errorf(format string, args ...any) {
	c.t.Helper()
	c.t.Errorf("%.150s: "+format, append([]any{c.step}, args...)...)
}

func (c *caseRun) template(properties Map, others ...Map) string {
	resources := merged(Map{"It": Map{"Type": c.Type, "Properties": properties}}, others...)

	// It depends on all given resources, because some have an effect without being referred to.
	if given := merged(nil, others...).Pick(c.Given.Names()...); len(given) > 0 {
		resources.Set("It.DependsOn", given.Names())
	}
	return value.JSON(Map{"Resources": resources, "Outputs": Map{"Ref": Map{"Value": Map{"Ref": "It"}}}})
}

func (c *caseRun) create(properties Map) {
	c.step = "create " + value.JSON(properties)
	c.stack = c.user.Create("test", c.template(properties, c.Given)).Want(model.StackCreated)
	c.wantDrift("IN_SYNC")
	if c.Shared != "" {
		return
	}

	// The twin may fail. If it took over the resource instead, its deletion would delete that resource.
	c.step = "create and delete a second resource with the same properties"
	twin := c.user.Create("twin", c.template(c.now().Definition.Properties))
	twin.Wait()
	twin.Delete().Want(model.StackDeleted)
	c.wantDrift("IN_SYNC")
}

// lose has the stack delete only the resource, and then makes the stack forget that, as if a user had deleted it. This also checks the
// deletion of rules and policies, which have no rows in the inventory.
func (c *caseRun) lose() {
	c.step = "remove the resource from the template"
	row, rest := c.now().row, merged(c.Given, Map{"Filler": Map{"Type": "AWS::IAM::Group"}})
	c.stack.Update(value.JSON(Map{"Resources": rest})).Want(model.StackUpdated)
	c.cloud.Write(func(tx *store.Tx) error { return store.StackResources.Put(tx, row) })
	c.wantDrift("DELETED")
}

func (c *caseRun) delete(empty []string) {
	c.step = "delete"
	c.stack.Delete().Want(model.StackDeleted)
	c.cloud.WantInventory(empty)
}

// update makes a change in an update that is rolled back, and then in an update that succeeds.
func (c *caseRun) update(properties, change Map) {
	before := c.now()
	if !slices.ContainsFunc(change.Names(), func(name string) bool { return c.OneWay[name] != "" }) {
		c.step = "roll back " + value.JSON(change)
		c.stack.Update(c.template(properties, c.Given, failing)).Want(model.StackReverted)
		if cause := c.stack.Row().Operation.Cause; !strings.Contains(cause, "Failing") {
			c.t.Fatalf("the update failed too early: %s", cause)
		}
		c.wantDrift("IN_SYNC")
	}
	reverted := c.now()

	c.step = "change " + value.JSON(change)
	c.stack.Update(c.template(properties, c.Given)).Want(model.StackUpdated)
	c.wantDrift("IN_SYNC")
	after := c.now()

	old, next := before.Definition.Properties, after.Definition.Properties
	if !value.Equal(reverted.Definition.Properties, old) {
		c.errorf("the rollback ended with %s", value.JSON(reverted.Definition.Properties))
	}
	replaces := len(c.provider.Replacing(old, next)) > 0
	if replaces && c.provider.DeleteFirst { // the ID may be used again
		return
	}
	if reverted.ID != before.ID || (after.ID != before.ID) != replaces {
		c.errorf("the ID %s became %s in the rollback and %s in the update; replacement: %t", before.ID, reverted.ID, after.ID, replaces)
	}
	if !replaces && c.provider.Readable() {
		c.checkOmitted(before, reverted, after)
	}
}

// checkOmitted checks the properties that only one side of a change has, because drift detection skips omitted properties.
func (c *caseRun) checkOmitted(before, reverted, after moment) {
	old, next := before.Definition.Properties, after.Definition.Properties
	readable, was := c.observe(before, merged(next, old))
	_, restored := c.observe(reverted, merged(next, old))
	_, is := c.observe(after, merged(old, next))

	for _, name := range readable.Names() {
		switch {
		case c.Kept[name] != "", slices.Contains(c.provider.Hidden, name):
		case !next.Has(name) && sameOrEmpty(is[name], was[name]):
			c.errorf("%s is still %s", name, value.JSON(is[name]))
		case !old.Has(name) && !sameOrEmpty(restored[name], was[name]):
			c.errorf("%s is %s after the rollback, and was %s", name, value.JSON(restored[name]), value.JSON(was[name]))
		}
	}
}

func sameOrEmpty(a, b any) bool {
	empty := []string{"", "[]", "{}", "false"}
	return value.Equal(a, b) || (slices.Contains(empty, value.Text(a)) && slices.Contains(empty, value.Text(b)))
}

func (c *caseRun) wantDrift(want string) {
	c.t.Helper()
	for e := range store.StackEvents.List(c.cloud.DB.Stale()) {
		if e.Status == model.StackDeleteFailed {
			c.t.Fatalf("%s was not deleted: %s", e.Physical, e.Reason)
		}
	}
	if !c.provider.Readable() {
		return
	}

	if want == "IN_SYNC" && slices.ContainsFunc(c.now().Definition.Properties.Names(), func(name string) bool { return c.Unknown[name] != "" }) {
		want = "UNKNOWN"
	}

	drift := c.stack.Do("DetectStackResourceDrift", Map{"LogicalResourceId": "It"}).Map("StackResourceDrift")
	if status := drift.Text("StackResourceDriftStatus"); status != want {
		c.t.Fatalf("the resource is %s, want %s: %s %s", status, want, drift.Text("PropertyDifferences"), drift.Text("DriftStatusReason"))
	}
}

// checkValues checks what Ref and Fn::GetAtt return.
func (c *caseRun) checkValues() {
	c.step = "create"
	match := func(name, got, want string) {
		if !regexp.MustCompile("(?s)^(" + want + ")$").MatchString(got) {
			c.errorf("%s is %q, want %q", name, got, want)
		}
	}
	match("Ref", c.stack.Outputs()["Ref"], c.Ref)

	attributes := c.now().Attributes
	for _, name := range c.provider.Schema().Attributes {
		got := Map{"value": attributes[name]}
		group, _, _ := strings.Cut(name, ".")
		switch want := cmp.Or(c.Attributes[name], c.Attributes[group], ".*"); {
		case want == "-":
		case !got.Has("value"):
			c.errorf("the attribute %s has no value", name)
		case got.List("value") != nil:
			match(name, strings.Join(got.Texts("value"), ","), want)
		default:
			match(name, got.Text("value"), want)
		}
	}
}

// moment is the resource in one version of the state.
type moment struct {
	provider.Record
	row  *model.StackResource
	view store.View
}

func (c *caseRun) now() moment {
	m := moment{view: c.cloud.DB.Stale()}
	for row := range store.StackResources.List(m.view) {
		if row.Stack == c.stack.ID && row.Logical == "It" && row.Current() {
			m.row = row
		}
	}
	require.NoError(c.t, json.Unmarshal(m.row.Record, &m.Record))
	return m
}

// observe reads some properties as they were at a moment.
func (c *caseRun) observe(m moment, properties Map) (expected, actual Map) {
	call := c.cloud.call(m.view.ReadOnly())
	for fetched := map[string]provider.Fetched{}; ; {
		r := &provider.Resource{
			Record: m.Record, Provider: c.provider, Env: c.cloud.Env(), As: call, Stack: c.stack.Row(), Row: m.row,
			Props: properties.Clone(), Fetched: fetched,
		}
		err := r.Attempt(func() { expected, actual = r.Observe() })
		if r.Need == nil {
			require.NoError(c.t, err)
			return expected, actual
		}

		result, err := r.Need.Run(call)
		fetched[r.Need.Key] = provider.Fetched{Result: result, Err: err}
	}
}
