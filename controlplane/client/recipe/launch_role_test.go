package recipe

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/internal/base/ptr"
)

func TestLaunchWithARole(t *testing.T) {
	c := newCloud(t)
	describe(c, &iam.CreateRoleRequest{RoleName: new("web"), AssumeRolePolicyDocument: new(trustEC2)})
	for _, role := range []string{"web", "web", ManagedRole, ManagedRole} {
		o := launchOptions(1)
		o.Group, o.Role = nil, role
		all, err := Launch(t.Context(), c.api, o, nil)
		if err != nil || !strings.HasSuffix(ptr.Val(ptr.Val(all[0].IamInstanceProfile).Arn), "/"+role) {
			t.Fatalf("%s: got %+v, %v", role, all, err)
		}
		roles := describe(c, &iam.GetInstanceProfileRequest{InstanceProfileName: &role}).InstanceProfile.Roles
		if len(roles) != 1 || *roles[0].RoleName != role {
			t.Errorf("the profile %s has the roles %+v", role, roles)
		}
	}
	for role, want := range map[string]int{"web": 0, ManagedRole: 1} {
		if got := describe(c, &iam.ListAttachedRolePoliciesRequest{RoleName: &role}).AttachedPolicies; len(got) != want {
			t.Errorf("%s has %d policies, want %d", role, len(got), want)
		}
	}

	o := launchOptions(1)
	o.Role = "mistyped"
	if _, err := Launch(t.Context(), c.api, o, nil); err == nil || !strings.Contains(err.Error(), "does not exist") {
		t.Errorf("a role that does not exist: %v", err)
	}
	if profiles := describe(c, &iam.ListInstanceProfilesRequest{}).InstanceProfiles; len(profiles) != 2 {
		t.Errorf("the account has %d profiles, want 2", len(profiles))
	}
}
