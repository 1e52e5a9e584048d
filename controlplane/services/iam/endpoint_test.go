package iam_test

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// through returns a caller whose requests come through a new endpoint with the given policy statements.
func (c cloud) through(service, statements string) cloud {
	c.t.Helper()
	e := &model.VPCEndpoint{ID: "vpce-1", VPC: "vpc-1", Service: service, Policy: `{"Version":"2012-10-17","Statement":[` + statements + `]}`}
	require.NoError(c.t, c.update(func(call *action.Call) error { return store.VPCEndpoints.Put(call.Tx, e) }))
	c.who.Endpoint, c.who.VPC, c.who.From = e.ID, e.VPC, "10.0.0.5"
	return c
}

func TestEndpointPolicy(t *testing.T) {
	const all = `{"Effect":"Allow","Principal":"*","Action":"*","Resource":"*"}`
	root := newCloud(t)
	root.want("", "iam:CreateUser", args{"UserName": "amy"})
	amy := root.as(me, "amy")

	// The policy limits the root user, by action and by resource.
	limited := root.through("iam", `{"Effect":"Allow","Principal":"*","Action":"iam:CreateUser","Resource":"arn:aws:iam::*:user/b*"}`)
	limited.want("", "iam:CreateUser", args{"UserName": "bob"})
	limited.want(denied, "iam:CreateUser", args{"UserName": "eve"})
	if got := limited.want(denied, "iam:ListUsers", nil); !strings.Contains(got, "no VPC endpoint policy allows") {
		t.Errorf("the message does not name the policy: %s", got)
	}
	root.through("ssmmessages", all+`,{"Effect":"Deny","Principal":"*","Action":"ssm:Describe*","Resource":"*"}`).want(denied, "ssm:DescribeParameters", nil)
	root.through("monitoring", strings.Replace(all, `"Action":"*"`, `"Action":"ec2:*"`, 1)).want(denied, "cloudwatch:DescribeAlarms", nil)

	// The policy grants nothing. An identity's policy can require the endpoint.
	amy.through("iam", all).want(denied, "iam:ListUsers", nil)
	root.want("", "iam:PutUserPolicy", args{"UserName": "amy", "PolicyName": "p", "PolicyDocument": `{"Version":"2012-10-17","Statement":
		{"Effect":"Allow","Action":"*","Resource":"*","Condition":{"StringEquals":{"aws:SourceVpce":"vpce-1"}}}}`})
	amy.want(denied, "iam:ListUsers", nil)
	amy.through("iam", all).want("", "iam:ListUsers", nil)

	// An account as the principal stands for all of its identities, and for no others.
	ownAccount := `{"Effect":"Allow","Principal":{"AWS":"` + me + `"},"Action":"*","Resource":"*"}`
	amy.through("iam", ownAccount).want("", "iam:ListUsers", nil)
	root.as(other, "root").through("iam", ownAccount).want(denied, "iam:ListUsers", nil)

	// Actions that identity policies do not decide are limited too, also without a signature.
	onlyOwnRoles := `{"Effect":"Allow","Principal":"*","Action":"*","Resource":"*","Condition":{"StringEquals":{"aws:ResourceAccount":"` + me + `"}}}`
	foreign := "arn:aws:iam::" + other + ":role/r"
	amy.through("sts", onlyOwnRoles).want(denied, "sts:AssumeRole", args{"RoleArn": foreign, "RoleSessionName": "s1"})
	root.as("", action.Nobody).through("sts", ownAccount).
		want(denied, "sts:AssumeRoleWithWebIdentity", args{"RoleArn": foreign, "RoleSessionName": "s1", "WebIdentityToken": "a.b.c"})

	root.who.Endpoint = "vpce-deleted"
	root.want("AccessDenied", "iam:ListUsers", nil)
}
