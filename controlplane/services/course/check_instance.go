package course

import (
	"encoding/base64"
	"errors"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func checkLaunch(s *student) error {
	_, err := s.instance(firstName)
	return err
}

func checkSSH(s *student) error {
	i, err := s.instance(firstName)
	if err != nil {
		return err
	}
	if err := s.reachable(i.VPCID, i.ID, tcp(22)); err != nil {
		return err
	}
	if s.reachable(i.VPCID, i.ID, tcp(23)) == nil {
		return missing("Port 22 is open, but so is port 23. Replace the rule for a range of ports with a rule for port 22.")
	}
	return nil
}

func checkRestart(s *student) error {
	i, err := s.instance(firstName)
	if err == nil && !i.LaunchTime.After(i.Created) {
		return missing("The instance has run since its launch. Stop it and start it. A reboot keeps the same QEMU process.")
	}
	return err
}

func checkIdentityDocument(s *student) error {
	i, err := s.instance(firstName)
	if err != nil {
		return err
	}
	out, err := kit.Do[gen.GetConsoleOutputResult](s.env, s.Call, "ec2:GetConsoleOutput",
		&gen.GetConsoleOutputRequest{InstanceId: &i.ID, Latest: new(true)})
	if err != nil {
		return err
	}
	output, err := base64.StdEncoding.DecodeString(ptr.Val(out.Output))
	if err != nil {
		return err
	}
	text := strings.ReplaceAll(string(output), " ", "")
	if !strings.Contains(text, `"instanceId":"`+i.ID+`"`) || !strings.Contains(text, `"imageId":"`+i.ImageID+`"`) {
		return missing("The serial console of %s does not show its identity document. Run the commands in that instance.", firstName)
	}
	return nil
}

// instanceRole returns the first exercise's instance and its role.
func (s *student) instanceRole() (*model.Instance, *model.Identity, error) {
	i, err := s.instance(firstName)
	if err != nil {
		return nil, nil, err
	}
	if i.Profile.ARN == "" {
		return nil, nil, missing("The instance %s has no instance profile, which is how an instance gets a role.", firstName)
	}
	if err := s.mayOn("iam:GetInstanceProfile", i.Profile.ARN); err != nil {
		return nil, nil, err
	}
	role := store.Identities.Get(s, ptr.Val(store.InstanceProfiles.Get(s, i.Profile.Profile)).Role)
	if role == nil {
		return nil, nil, missing("The instance profile of %s contains no role. Add the role to the profile.", firstName)
	}
	return i, role, s.mayOn("iam:GetRole", role.ARN())
}

// asRole returns a call with the permissions that a service gets from a role. Use it only to test permissions.
func (s *student) asRole(role *model.Identity, service, source string) (*action.Call, error) {
	if err := s.mayOn("iam:SimulatePrincipalPolicy", role.ARN()); err != nil {
		return nil, err
	}
	call, err := s.env.ActFor(s.Context, s.Tx, s.Owner(), model.Delegation{Service: service, Principal: role.ID, Passed: true}, source)
	if refusal, ok := errors.AsType[*apierr.Error](err); ok {
		return nil, unmet(refusal.Message)
	}
	return call, err
}

func checkRole(s *student) error {
	i, role, err := s.instanceRole()
	if err != nil {
		return err
	}
	call, err := s.asRole(role, "ec2.amazonaws.com", s.ARN("ec2", "instance/"+i.ID))
	switch {
	case err != nil:
		return err
	case s.env.Check(call, "ec2:DescribeInstances", &gen.DescribeInstancesRequest{}) != nil:
		return missing("The role %s cannot describe instances. Attach a policy that allows ec2:DescribeInstances.", role.Name)
	case s.env.Check(call, "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: []string{i.ID}}) == nil:
		return missing("The role %s can terminate instances. Give it only read permissions.", role.Name)
	}
	return nil
}

func checkRoleUsed(s *student) error {
	_, role, err := s.instanceRole()
	if err == nil && role.Role.Used.At.IsZero() {
		return missing("No request has been signed as the role %s. Use its credentials, not your own access key.", role.Name)
	}
	return err
}

var roleUse = panel{"The instance's role", func(s *student) (string, error) {
	i, role, err := s.instanceRole()
	if err != nil {
		return "", err
	}
	used := "never"
	if u := role.Role.Used; !u.At.IsZero() {
		used = u.At.Format(time.RFC3339) + " for " + u.Service + " (updated once an hour)"
	}
	return columns([]string{"role\t" + role.ARN(), "associated\t" + i.Profile.Since.Format(time.RFC3339), "last used\t" + used}), nil
}}
