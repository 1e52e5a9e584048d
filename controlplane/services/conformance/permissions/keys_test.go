package permissions

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/models"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
)

// A Deny on a condition key that is not set does nothing. So each key that AWS documents for an action is set, or the
// service says in UnsetKeys why it cannot apply.
func TestDocumentedConditionKeysAreSet(t *testing.T) {
	eachService(t, func(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call]) {
		missing, used := map[string][]string{}, map[string]bool{}
		implied := map[string][]wire.Resource{} // by the action that a request needs besides its own, such as ec2:CreateTags
		for _, a := range actions {
			for _, r := range w.resources(a, w.requests(a)[0]) {
				implied[r.Action] = append(implied[r.Action], r)
			}
		}
		for _, a := range actions {
			for _, key := range w.missingKeys(a, implied[a.Of.Action(a.Name)]) {
				if entry := s.Unset(a.Name, key); entry != "" {
					used[entry] = true
				} else if !slices.Contains(missing[key], a.Name) {
					missing[key] = append(missing[key], a.Name)
				}
			}
		}
		for _, key := range slices.Sorted(maps.Keys(missing)) {
			t.Errorf("%s is not set by %s", key, strings.Join(missing[key], ", "))
		}
		for entry, reason := range s.UnsetKeys {
			if !used[entry] || reason == "" {
				t.Errorf("UnsetKeys has %q, but that key is set or not documented, or the entry has no reason", entry)
			}
		}
	})
}

// missingKeys returns the documented keys of an action that none of its sample requests sets.
func (w *world) missingKeys(a *wire.Action[*action.Call], implied []wire.Resource) (missing []string) {
	rows := authref.Of(a.Of.Action(a.Name))
	if rows == nil && !models.Own(a.Service) {
		w.t.Errorf("%s is not in the authorization reference: run make update-keys", a.Name)
	}
	var all []wire.Resource
	for _, in := range w.requests(a) {
		all = append(all, w.resources(a, in)...)
	}
	if len(all) == 0 {
		all = []wire.Resource{{ARN: "*"}}
	}
	anyType := false
	for _, row := range rows {
		var these []wire.Resource
		for _, r := range all {
			if authref.Match(row.Resource, r.ARN) && (r.Action == "" || strings.HasPrefix(r.Action, a.Of.Policy+":")) {
				these = append(these, r)
			}
		}
		anyType = anyType || (row.Resource != "*" && len(these) > 0)
		for _, key := range row.Keys {
			if strings.HasSuffix(key, ":CreateAction") { // only a request that creates a resource can set it
				these = append(these, implied...)
			}
			if len(these) > 0 && applies(a, key, these) && !slices.ContainsFunc(these, func(r wire.Resource) bool { return has(r, key) }) {
				missing = append(missing, key)
			}
		}
	}
	if !anyType && slices.ContainsFunc(rows, func(r authref.Row) bool { return r.Required }) {
		missing = append(missing, "resource") // policies could only allow or deny the action for all resources
	}
	return missing
}

func has(r wire.Resource, key string) bool {
	for name := range r.Keys {
		if authref.Match(key, name) {
			return true
		}
	}
	return false
}

// applies leaves out the keys that the caller's context has, the keys of a resource that does not exist yet, and the
// keys of tags in a request without tags.
func applies(a *wire.Action[*action.Call], key string, resources []wire.Resource) bool {
	exists := slices.ContainsFunc(resources, func(r wire.Resource) bool { return !strings.HasSuffix(r.ARN, "*") })
	in := a.NewInput()
	switch {
	case key == "ec2:Region":
		return false
	case authref.Match("*:ResourceTag/*", key), strings.HasSuffix(key, "ID"):
		return exists || !createsResource(a.Name)
	case key == "aws:RequestTag/*":
		_, removes := in.(wire.Untagging)
		return !removes && hasTags(in)
	case key == "aws:TagKeys":
		return hasTags(in)
	}
	return true
}

func createsResource(name string) bool {
	verbs := []string{"Create", "Run", "Request", "Copy", "Import", "Export", "Register", "Allocate", "Start", "Authorize"}
	return slices.ContainsFunc(verbs, func(verb string) bool { return strings.HasPrefix(name, verb) })
}

// hasTags goes by the names of members, so that it also finds tags which the generated accessors miss.
func hasTags(in wire.Input) bool {
	return slices.ContainsFunc(members(reflect.TypeOf(in)), func(m member) bool { return strings.HasPrefix(m.name(), "Tag") })
}
