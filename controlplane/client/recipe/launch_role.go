package recipe

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// ManagedRole is the role that a launch creates if it is missing. It allows only Run Command and Session Manager.
const ManagedRole = "mica-managed"

const (
	managedPolicy = "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"
	trustEC2      = `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}]}`
)

// ensureProfile makes sure that an instance profile with a role has a name. As in AWS's console, a role gets a profile
// with its own name. Nothing is undone, because a concurrent launch may already use the profile.
func ensureProfile(r *run, name string) {
	// A user who may not read IAM may still be allowed to pass the role, which the launch checks.
	found, err := client.Do(r.ctx, r.api, &iam.GetInstanceProfileRequest{InstanceProfileName: &name})
	if (err == nil && len(found.InstanceProfile.Roles) > 0) || (err != nil && !apierr.Is(err, "NoSuchEntity")) {
		return
	}

	if name == ManagedRole {
		step(r, &iam.CreateRoleRequest{RoleName: &name, AssumeRolePolicyDocument: new(trustEC2)})
		r.tolerate("EntityAlreadyExists")
		step(r, &iam.AttachRolePolicyRequest{RoleName: &name, PolicyArn: new(managedPolicy)})
	} else {
		step(r, &iam.GetRoleRequest{RoleName: &name})
		if r.tolerate("NoSuchEntity") {
			r.err = fmt.Errorf("the role %s does not exist; create it first, or use %s for Run Command", name, ManagedRole)
		}
	}

	step(r, &iam.CreateInstanceProfileRequest{InstanceProfileName: &name})
	r.tolerate("EntityAlreadyExists")
	step(r, &iam.AddRoleToInstanceProfileRequest{InstanceProfileName: &name, RoleName: &name})
	if apierr.Is(r.err, "LimitExceeded") || apierr.Is(r.err, "EntityAlreadyExists") {
		// The profile has a role if a concurrent launch was first. Otherwise a quota is exhausted.
		if found, err = client.Do(r.ctx, r.api, &iam.GetInstanceProfileRequest{InstanceProfileName: &name}); err == nil && len(found.InstanceProfile.Roles) > 0 {
			r.err = nil
		}
	}
	r.say("Created the instance profile %s with the role of that name.", name)
}
