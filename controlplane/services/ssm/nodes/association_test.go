package nodes_test

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func TestAnAssociationRunsOnItsScheduleAndOnNewTargets(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	const create = `CreateAssociation {"Name":"AWS-RunShellScript","Parameters":{"commands":["printf x >>~/runs"]},
		"Targets":[{"Key":"tag-key","Values":["team"]}],"ScheduleExpression":%q}`
	f.Refused("InvalidSchedule", create, "rate(5 minutes)")
	author := f.User(kit.AllowAll("ssm:CreateAssociation"), servicetest.DenyIf("StringEquals", "ssm:resourceTag/team", "b"))
	f.Vars["a"] = author.Do(create, "rate(1 hour)").Get("AssociationDescription.AssociationId")
	want := func(runs, status string) {
		t.Helper()
		f.loop("ssm-associations")
		f.finish()
		f.wantFile("runs", runs)
		f.Do(`DescribeAssociation {"AssociationId":"$a"}`).Want("AssociationDescription.Overview.Status", status)
	}
	want("x", "Success")
	want("x", "Success")
	f.launch("a")
	want("xx", "Success")
	f.ahead = 61 * time.Minute
	f.loop("ssm-associations")
	f.ahead = 0
	want("xxxx", "Success")

	f.launch("b") // the author has no permission on it
	want("xxxx", "Failed")
	f.Do(`ListComplianceItems {"ResourceIds":["$i"]}`).Want("ComplianceItems.0.Status", "NON_COMPLIANT")
	f.Do(`DescribeAssociationExecutions {"AssociationId":"$a"}`).Want("AssociationExecutions.#", "4")

	f.Do(`iam:DeleteUserPolicy {"UserName":%q,"PolicyName":"test"}`, f.Do(`iam:ListUsers {}`).Get("Users.0.UserName"))
	f.Do(`StartAssociationsOnce {"AssociationIds":["$a"]}`)
	want("xxxx", "Failed")
	if findings := f.Env.Findings(t.Context(), f.DB.Stale()); len(findings) != 1 {
		t.Errorf("the findings are %v, want the association", findings)
	}
}
