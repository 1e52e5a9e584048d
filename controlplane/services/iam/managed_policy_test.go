package iam_test

import (
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const awsPolicyARN = "arn:aws:iam::aws:policy/"

// awsPolicies returns the ARNs of all AWS managed policies.
func (c cloud) awsPolicies() (out []string) {
	var page struct{ Policies []struct{ Arn string } }
	require.NoError(c.t, json.Unmarshal([]byte(c.do("iam:ListPolicies", args{"Scope": "AWS", "MaxItems": 1000})), &page))
	for _, p := range page.Policies {
		out = append(out, p.Arn)
	}
	return out
}

// userWith creates a user with an AWS managed policy, and returns the cloud as that user sees it.
func (c cloud) userWith(name, policy string) cloud {
	c.t.Helper()
	user := c.user(name)
	c.do("iam:AttachUserPolicy", args{"UserName": name, "PolicyArn": awsPolicyARN + policy})
	return user
}

func TestReadOnlyPoliciesAllowNoChange(t *testing.T) {
	c := newCloud(t)
	var changes []string
	for a := range c.Registry.Actions() {
		// These actions store a query or a report, and change no resource.
		reports := strings.HasPrefix(a.Name, "Get") || strings.HasPrefix(a.Name, "Generate") || strings.HasPrefix(a.Name, "Detect")
		if a.Mutates && !reports && !strings.HasSuffix(a.Name, "Query") {
			changes = append(changes, a.Of.Action(a.Name))
		}
	}
	for _, arn := range c.awsPolicies() {
		name := arn[strings.LastIndexByte(arn, '/')+1:]
		if !strings.Contains(name, "ReadOnly") {
			continue
		}
		c.userWith(name, strings.TrimPrefix(arn, awsPolicyARN))
		answer := c.do("iam:SimulatePrincipalPolicy", args{"PolicySourceArn": myARN + "user/" + name, "ActionNames": changes, "MaxItems": 1000})
		var out struct {
			EvaluationResults []struct{ EvalActionName, EvalDecision string }
		}
		if err := json.Unmarshal([]byte(answer), &out); err != nil || len(out.EvaluationResults) != len(changes) {
			t.Fatalf("%s: %d of %d results: %v", name, len(out.EvaluationResults), len(changes), err)
		}
		for _, r := range out.EvaluationResults {
			if r.EvalDecision == "allowed" {
				t.Errorf("%s allows %s", name, r.EvalActionName)
			}
		}
	}
}

func TestManagedPoliciesLimitResources(t *testing.T) {
	c := newCloud(t)
	const volume, parameter = "arn:aws:ec2:eu-central-1:" + me + ":volume/vol-1", "arn:aws:ssm:eu-central-1:" + me + ":parameter/"
	const csi, csi2, cluster = "service-role/AmazonEBSCSIDriverPolicy", "AmazonEBSCSIDriverPolicyV2", "ResourceTag/ebs.csi.aws.com/cluster"
	const lifecycle = "service-role/AWSDataLifecycleManagerServiceRole"
	c.user("amy")
	for _, tt := range []struct {
		policy, action, resource string
		key                      string // has the value true
		allowed                  bool
	}{
		{"CloudWatchAgentServerPolicy", "ssm:GetParameter", parameter + "AmazonCloudWatch-linux", "", true},
		{"CloudWatchAgentServerPolicy", "ssm:GetParameter", parameter + "password", "", false},
		{"CloudWatchAgentServerPolicy", "ssm:PutParameter", parameter + "AmazonCloudWatch-linux", "", false},
		{"ReadOnlyAccess", "route53:ListResourceRecordSets", "arn:aws:route53:::hostedzone/Z1", "", true},
		{"IAMUserChangePassword", "iam:ChangePassword", myARN + "user/amy", "", true},
		{"IAMUserChangePassword", "iam:ChangePassword", myARN + "user/bob", "", false},
		{csi, "ec2:AttachVolume", volume, "", true},
		{csi, "ec2:CreateVolume", volume, "", false},
		{csi, "ec2:CreateVolume", volume, "aws:RequestTag/CSIVolumeName", true},
		{csi, "ec2:DeleteVolume", volume, "", false},
		{csi, "ec2:DeleteVolume", volume, "ec2:" + cluster, true},
		{csi2, "ec2:AttachVolume", volume, "", false},
		{csi2, "ec2:AttachVolume", volume, "ec2:" + cluster, true},
		{lifecycle, "ec2:CreateTags", "arn:aws:ec2:eu-central-1::snapshot/snap-1", "", true},
		{lifecycle, "ec2:CreateTags", volume, "", false},
		{"job-function/SystemAdministrator", "iam:PassRole", myARN + "role/admin", "", false},
	} {
		attachment := args{"UserName": "amy", "PolicyArn": awsPolicyARN + tt.policy}
		c.do("iam:AttachUserPolicy", attachment)
		request := args{"PolicySourceArn": myARN + "user/amy", "ActionNames": []string{tt.action}, "ResourceArns": []string{tt.resource}}
		if tt.key != "" {
			request["ContextEntries"] = []args{{"ContextKeyName": tt.key, "ContextKeyType": "string", "ContextKeyValues": []string{"true"}}}
		}
		if got := member(c.do("iam:SimulatePrincipalPolicy", request), "EvalDecision"); (got == "allowed") != tt.allowed {
			t.Errorf("%+v: %s", tt, got)
		}
		c.do("iam:DetachUserPolicy", attachment)
	}
}

func TestServiceLinkedRolesHaveTheirPolicies(t *testing.T) {
	c := newCloud(t)
	c.user("amy")
	for _, service := range []string{"autoscaling", "ec2-instance-connect", "ec2fleet", "elasticloadbalancing", "events", "spot", "spotfleet"} {
		role := args{"RoleName": member(c.do("iam:CreateServiceLinkedRole", args{"AWSServiceName": service + ".amazonaws.com"}), "RoleName")}
		arn := member(c.do("iam:ListAttachedRolePolicies", role), "PolicyArn")
		c.want("PolicyNotAttachable", "iam:AttachUserPolicy", args{"UserName": "amy", "PolicyArn": arn})
		c.want("UnmodifiableEntity", "iam:DetachRolePolicy", args{"RoleName": role["RoleName"], "PolicyArn": arn})
		c.do("iam:DeleteServiceLinkedRole", role)
	}
}

// A server of the previous release would fail every request of an identity with a policy that it does not have.
func TestNewPoliciesWaitForTheUpgrade(t *testing.T) {
	c := newCloud(t)
	c.db = store.NewMemoryAt(8)
	c.userWith("amy", "ReadOnlyAccess")
	const policy = awsPolicyARN + "AutoScalingFullAccess"
	for name, members := range map[string]args{
		"iam:AttachUserPolicy":           {"UserName": "amy", "PolicyArn": policy},
		"iam:PutUserPermissionsBoundary": {"UserName": "amy", "PermissionsBoundary": policy},
		"iam:CreateUser":                 {"UserName": "bob", "PermissionsBoundary": policy},
	} {
		a, _ := c.Registry.Find(c.Registry.Service("iam"), strings.TrimPrefix(name, "iam:"))
		in := a.NewInput()
		require.NoError(t, json.Unmarshal([]byte(toJSON(members)), in))
		err := c.update(func(call *action.Call) error {
			_, err := a.Call(call, in)
			return err
		})
		if !errors.Is(err, store.ErrUpgrading) {
			t.Errorf("%s: %v", name, err)
		}
	}
	c.do("iam:CreateServiceLinkedRole", args{"AWSServiceName": "spot.amazonaws.com"})
	if arn := member(c.do("iam:ListAttachedRolePolicies", args{"RoleName": "AWSServiceRoleForEC2Spot"}), "PolicyArn"); arn != "" {
		t.Errorf("the role has the policy %s", arn)
	}
}

func TestNoManagedPolicyAllowsMoreThanAWS(t *testing.T) {
	c := newCloud(t)
	for _, arn := range c.awsPolicies() {
		name := arn[strings.LastIndexByte(arn, '/')+1:]
		theirs, known := authref.Managed(name)
		if !known {
			t.Errorf("%s is not compared with AWS's policy; run make update-keys", name)
			continue
		}
		document, _ := url.QueryUnescape(member(c.do("iam:GetPolicyVersion", args{"PolicyArn": arn, "VersionId": "v1"}), "Document"))
		parsed, err := policy.Parse(policy.Identity, document)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if !strings.Contains(document, `"Allow"`) { // AWSDenyAll
			continue
		}

		ours := &policy.Policies{Identity: []policy.Attached{{Policy: parsed}}}
		for a := range c.Registry.Actions() {
			action := a.Of.Action(a.Name)
			mentioned := len(ours.For(action).Identity[0].Statements) > 0 // under any condition, on any resource
			if mentioned && authref.Of(action) != nil && !slices.ContainsFunc(theirs, func(p string) bool { return authref.Match(p, action) }) {
				t.Errorf("%s allows %s, and AWS's policy does not", name, action)
			}
		}
	}
}
