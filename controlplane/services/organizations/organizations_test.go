package organizations_test

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	allowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`
	denyAll  = `{"Effect":"Deny","Action":"*","Resource":"*"}`
	byPolicy = "UnauthorizedOperation: service control policy"
)

// school has the class "web" with a teacher and a student, and the empty class "other".
type school struct{ operator, teacher, student *servicetest.Caller }

func newSchool(t *testing.T) school {
	student := servicetest.NewCaller(t, "organizations", func(c *services.Config) { c.Operator = servicetest.Operator })
	operator, v := student.Root(servicetest.Operator, servicetest.Region), student.Vars
	student.Refused("AWSOrganizationsNotInUseException", `DescribeOrganization {}`)
	student.Refused("AccessDeniedException", `CreateOrganization {}`)
	operator.User(allowAll).Refused("AccessDeniedException", `CreateOrganization {}`)

	operator.Update(func(tx *store.Tx) (err error) {
		v["teacher"], err = accounts.Create(tx, "teacher")
		return errors.Join(err, store.Classes.Put(tx, &model.Class{Name: "web", Teachers: []string{v["teacher"]}}),
			store.ClassMembers.Put(tx, &model.ClassMember{Account: servicetest.Account, Class: "web"}))
	})
	v["org"], v["student"] = operator.Do(`CreateOrganization {}`).Get("Organization.Id"), servicetest.Account
	v["root"] = operator.Do(`ListRoots {}`).Want("Roots.0.PolicyTypes.#", "0").Get("Roots.0.Id")
	operator.Do(`EnablePolicyType {"RootId":"$root","PolicyType":"SERVICE_CONTROL_POLICY"}`)
	operator.Update(func(tx *store.Tx) error { return classes.Create(tx, "other") })
	for _, class := range []string{"web", "other"} {
		v[class] = store.OrgNodesByClass.First(operator.DB.Stale(), class).ID
	}
	return school{operator, student.Root(v["teacher"], servicetest.Region), student}
}

func document(statement string) string {
	return `{"Version":"2012-10-17","Statement":[` + statement + `]}`
}

const create = `CreatePolicy {"Name":%q,"Description":"","Type":"SERVICE_CONTROL_POLICY","Content":%q}`

// attach creates and attaches a policy, whose ID becomes the variable of its name.
func attach(c *servicetest.Caller, name, target, statement string) {
	c.Vars[name] = c.Do(create, name, document(statement)).Get("Policy.PolicySummary.Id")
	c.Do(`AttachPolicy {"PolicyId":%q,"TargetId":%q}`, c.Vars[name], c.Vars[target])
}

func TestEveryLevelMustAllow(t *testing.T) {
	for _, level := range []string{"root", "web", "student"} {
		s := newSchool(t)
		user := s.student.User(allowAll)
		s.student.Do(`iam:ListUsers {}`)

		attach(s.operator, "compute", level, `{"Effect":"Allow","Action":"ec2:*","Resource":"*"}`)
		s.operator.Do(`DetachPolicy {"PolicyId":"p-FullAWSAccess","TargetId":"$%s"}`, level)
		s.operator.Refused("ConstraintViolationException", `DetachPolicy {"PolicyId":"$compute","TargetId":"$%s"}`, level)
		for _, c := range []*servicetest.Caller{s.student, user} {
			c.Do(`ec2:DescribeVpcs {}`)
			c.Refused(byPolicy, `iam:ListUsers {}`)
		}
		s.operator.Do(`iam:ListUsers {}`)

		s.operator.Do(`UpdatePolicy {"PolicyId":"$compute","Content":%q}`, document(denyAll))
		s.student.Refused(byPolicy, `ec2:DescribeVpcs {}`)
		s.operator.Do(`DisablePolicyType {"RootId":"$root","PolicyType":"SERVICE_CONTROL_POLICY"}`)
		s.student.Do(`iam:ListUsers {}`)
	}
}

func TestPoliciesBindRolesAndServicesButNotTheCloud(t *testing.T) {
	s := newSchool(t)
	trust := document(`{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"AWS":"$student"}}`)
	role := s.student.Do(`iam:CreateRole {"RoleName":"r","AssumeRolePolicyDocument":%q}`, trust).Get("Role.Arn")
	user := s.student.User(allowAll)
	instance := s.student.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`, servicetest.Image)
	attach(s.teacher, "closed", "web", `{"Effect":"Deny","NotAction":"iam:Simulate*","Resource":"*"}`)

	user.Refused("AccessDenied: service control policy", `sts:AssumeRole {"RoleArn":%q,"RoleSessionName":"me"}`, role)
	s.student.Refused(byPolicy, `jobs:StartClone {"InstanceId":%q,"Name":"copy"}`, instance.Get("Instances.0.InstanceId"))
	s.student.Do(`iam:SimulatePrincipalPolicy {"PolicySourceArn":%q,"ActionNames":["ec2:DescribeVpcs"]}`, role).
		Want("EvaluationResults.0.EvalDecision", "explicitDeny")

	for service, allowed := range map[string]bool{"": true, "autoscaling.amazonaws.com": false} {
		env := s.student.Env
		c, err := env.ActFor(t.Context(), s.student.DB.Stale().ReadOnly(), model.Owned{Account: servicetest.Account}, model.Delegation{Service: service}, "")
		require.NoError(t, err)
		if err := env.Require(c, wire.Resource{ARN: "*", Action: "ec2:StopInstances"}); (err == nil) != allowed {
			t.Errorf("service %q: %v", service, err)
		}
	}
}

func TestATeacherCannotLeaveTheClassOrLiftLimits(t *testing.T) {
	s := newSchool(t)
	attach(s.operator, "limit", "web", `{"Effect":"Deny","Action":"s3:*","Resource":"*"}`)
	attach(s.operator, "hidden", "other", denyAll)
	attach(s.teacher, "own", "student", `{"Effect":"Deny","Action":"iam:*","Resource":"*"}`)

	s.student.Refused("AccessDeniedException", `DetachPolicy {"PolicyId":"$own","TargetId":"$student"}`)
	s.teacher.Do(`ListAccounts {}`).Want("Accounts.#", "1")
	s.teacher.Do(`ListOrganizationalUnitsForParent {"ParentId":"$root"}`).Want("OrganizationalUnits.#", "1")
	s.teacher.Refused("PolicyNotFoundException", `DescribePolicy {"PolicyId":"$hidden"}`)
	s.teacher.Refused("TargetNotFoundException", `AttachPolicy {"PolicyId":"$own","TargetId":"$other"}`)
	s.teacher.Refused("ConstraintViolationException: only Deny", create, "wide", document(allowAll))
	for _, request := range []string{
		`AttachPolicy {"PolicyId":"$own","TargetId":"$root"}`, `AttachPolicy {"PolicyId":"p-FullAWSAccess","TargetId":"$web"}`,
		`DetachPolicy {"PolicyId":"$limit","TargetId":"$web"}`, `UpdatePolicy {"PolicyId":"$limit","Name":"x"}`, `CloseAccount {"AccountId":"$student"}`,
	} {
		s.teacher.Refused("AccessDeniedException", "%s", request)
	}

	s.operator.Do(`AttachPolicy {"PolicyId":"$own","TargetId":"$other"}`)
	s.teacher.Refused("AccessDeniedException: outside your classes", `UpdatePolicy {"PolicyId":"$own","Name":"x"}`)
	s.operator.Update(func(tx *store.Tx) error { return org.RemoveAccount(tx, s.teacher.Vars["teacher"]) })
	s.student.Refused(byPolicy, `iam:ListUsers {}`)
}

func TestAnAccountFollowsItsUnit(t *testing.T) {
	s := newSchool(t)
	op, v := s.operator, s.operator.Vars
	unit := op.Do(`CreateOrganizationalUnit {"ParentId":"$root","Name":"staff"}`)
	v["staff"] = unit.Get("OrganizationalUnit.Id")
	v["lab"] = op.Do(`CreateOrganizationalUnit {"ParentId":"$staff","Name":"lab"}`).Get("OrganizationalUnit.Id")
	v["new"] = op.Do(`CreateAccount {"AccountName":"new","Email":"new@example.org"}`).Get("CreateAccountStatus.AccountId")
	member := op.Root(v["new"], servicetest.Region)
	member.Do(`iam:ListAttachedRolePolicies {"RoleName":"OrganizationAccountAccessRole"}`).Want("AttachedPolicies.#", "1")

	op.Do(`ec2:ModifyImageAttribute {"ImageId":%q,"LaunchPermission":{"Remove":[{"Group":"all"}],"Add":[{"OrganizationalUnitArn":%q}]}}`,
		servicetest.Image, unit.Get("OrganizationalUnit.Arn"))
	inStaff := member.User(`{"Effect":"Allow","Action":"*","Resource":"*",
		"Condition":{"ForAnyValue:StringLike":{"aws:PrincipalOrgPaths":"$org/$root/$staff/*"}}}`)
	attach(op, "limit", "staff", `{"Effect":"Deny","Action":"iam:*","Resource":"*"}`)
	member.Do(`ec2:DescribeImages {}`).Want("Images.#", "0")
	member.Do(`iam:ListUsers {}`)
	inStaff.Denied(`ec2:DescribeImages {}`)

	op.Do(`MoveAccount {"AccountId":"$new","SourceParentId":"$root","DestinationParentId":"$lab"}`)
	inStaff.Do(`ec2:DescribeImages {"ExecutableBy":["self"]}`).Want("Images.#", "1")
	member.Refused(byPolicy, `iam:ListUsers {}`)
	op.Refused("ConstraintViolationException: class web", `MoveAccount {"AccountId":"$student","SourceParentId":"$web","DestinationParentId":"$lab"}`)

	op.Refused("OrganizationalUnitNotEmptyException", `DeleteOrganizationalUnit {"OrganizationalUnitId":"$lab"}`)
	op.Do(`CloseAccount {"AccountId":"$new"}`)
	member.Refused(accounts.Blocked, `ec2:DescribeImages {}`)
	op.Do(`DeleteOrganizationalUnit {"OrganizationalUnitId":"$lab"}`)
	op.Update(func(tx *store.Tx) error { return accounts.Resume(tx, v["new"]) })
	op.Do(`DescribeAccount {"AccountId":"$new"}`).Want("Account.State", "ACTIVE")
	member.Refused(byPolicy, `iam:ListUsers {}`)
}

func TestASpotRequestCannotAvoidALimitOnLaunches(t *testing.T) {
	s := newSchool(t)
	onlySpot := s.student.User(allowAll, servicetest.DenyOn("ec2:RunInstances", "*"))
	attach(s.teacher, "small", "web", `{"Effect":"Deny","Action":"ec2:RunInstances","Resource":"arn:aws:ec2:*:*:instance/*",
		"Condition":{"StringNotEquals":{"ec2:InstanceType":"t3.nano"}}}`)

	const request = `ec2:RequestSpotInstances {"LaunchSpecification":{"ImageId":%q,"InstanceType":%q}}`
	for _, c := range []*servicetest.Caller{s.student, onlySpot} {
		c.Do(request, servicetest.Image, "t3.nano")
		c.Refused(byPolicy, request, servicetest.Image, "t3.large")
	}
}
