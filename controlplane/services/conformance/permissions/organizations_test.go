package permissions

import (
	"fmt"
	"maps"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
)

const denyAll = `{"Version":"2012-10-17","Statement":{"Effect":"Deny","Action":"*","Resource":"*"}}`

func init() {
	fixtures["organizations"] = (*world).organize
	exempt["organizations"] = map[string]string{"CreateAccount RoleName": "the role is created, not passed"}
}

// organize creates an organization whose root denies everything.
func (w *world) organize() {
	w.Operator = account
	do[api.CreateOrganizationResponse](w, "organizations:CreateOrganization", &api.CreateOrganizationRequest{})
	root, kind, name := &org.Get(w.db.Stale()).Root, new("SERVICE_CONTROL_POLICY"), new("fixture")
	do[api.EnablePolicyTypeResponse](w, "organizations:EnablePolicyType", &api.EnablePolicyTypeRequest{RootId: root, PolicyType: kind})
	id := do[api.CreatePolicyResponse](w, "organizations:CreatePolicy",
		&api.CreatePolicyRequest{Name: name, Description: name, Type: kind, Content: new(denyAll)}).Policy.PolicySummary.Id
	do[api.AttachPolicyResult](w, "organizations:AttachPolicy", &api.AttachPolicyRequest{PolicyId: id, TargetId: root})
	unit := *do[api.CreateOrganizationalUnitResponse](w, "organizations:CreateOrganizationalUnit",
		&api.CreateOrganizationalUnitRequest{Name: name, ParentId: root}).OrganizationalUnit.Id

	values := map[string]string{"PolicyId": *id, "RootId": *root, "AccountId": account}
	for _, member := range strings.Fields("TargetId ResourceId ChildId OrganizationalUnitId ParentId SourceParentId DestinationParentId") {
		values[member] = unit
	}
	for _, id := range values {
		do[api.TagResourceResult](w, "organizations:TagResource",
			&api.TagResourceRequest{ResourceId: &id, Tags: []*api.Tag{{Key: new("team"), Value: new("a")}}})
	}
	w.set(values)
	w.values["ResourceId"] = *id
}

func TestADenyAllPolicyRefusesEveryActionToAMembersRoot(t *testing.T) {
	eachService(t, func(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call]) {
		values := maps.Clone(w.values)
		if s.API != api.Service {
			w.organize()
		}
		w.values = values
		w.update(func(tx *store.Tx) error { // the owner of the fixtures becomes a member
			o := *org.Get(tx)
			o.Management = servicetest.Account
			return store.Organizations.Put(tx, &o)
		})

		// These need no permission, or check permissions in their handlers. Package organizations tests the latter.
		unasked := regexp.MustCompile(`^(jobs:|sts:(AssumeRole|GetCallerIdentity|GetSessionToken))`)
		for _, a := range actions {
			for _, in := range w.requests(a) {
				name := s.API.Name + ":" + a.Name
				err := w.Check(w.call(w.db.Stale().ReadOnly()), name, in)
				if refused := strings.Contains(fmt.Sprint(err), "service control policy fixture"); refused == unasked.MatchString(name) {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
	})
}
