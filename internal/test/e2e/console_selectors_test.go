package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleCorrectsTags follows each problem of a selector that matches nothing to the form that corrects its tag.
func TestConsoleCorrectsTags(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	id := member(m.must("RunInstances", "ImageId", m.ImportTiny(), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"), "instanceId")
	m.must("CreateTags", "ResourceId.1", id, "Tag.1.Key", "env", "Tag.1.Value", "prod", "Tag.2.Key", "Name", "Tag.2.Value", "web")
	m.WaitState(id, "running")

	role := m.queried("Role.Arn", "iam", "create-role", "--role-name", "nightly", "--assume-role-policy-document",
		`{"Statement": {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": ["backup.amazonaws.com", "dlm.amazonaws.com"]}}}`)
	o := newOwner(t, m)
	o.correctBackupPlan(role)
	o.correctLifecyclePolicy(role)
	o.correctWindow()
	o.correctAssociation()

	o.Do(chromedp.Navigate(o.At("/problems")))
	o.holds(`document.querySelector(".problem") !== null && !document.body.innerText.includes("matches no")`)
}

// queried returns one text of a command's output.
func (m *Mica) queried(query string, args ...string) (text string) {
	m.MustAWS(&text, append(args, "--query", query)...)
	return text
}

// followRemedy clicks a problem's button, and then an action in a row of the page that it leads to.
func (o *owner) followRemedy(problem, button, row, action string) {
	o.Do(chromedp.Navigate(o.At("/problems")))
	o.ClickInRow(problem, button)
	o.ClickInRow(row, action)
	o.Sees("with the similar tag “env=prod”")
}

func (o *owner) correctBackupPlan(role string) {
	o.m.MustAWS(nil, "backup", "create-backup-vault", "--backup-vault-name", "team")
	plan := o.m.queried("BackupPlanId", "backup", "create-backup-plan", "--backup-plan", `{"BackupPlanName": "servers", "Rules": [
		{"RuleName": "rare", "TargetBackupVaultName": "team", "ScheduleExpression": "cron(0 1 1 1 ? 2098)", "StartWindowMinutes": 90},
		{"RuleName": "rarer", "TargetBackupVaultName": "team", "ScheduleExpression": "cron(0 1 1 1 ? 2099)", "RecoveryPointTags": {"a": "b"}}]}`)
	o.m.MustAWS(nil, "backup", "create-backup-selection", "--backup-plan-id", plan, "--backup-selection", `{
		"SelectionName": "tagged", "IamRoleArn": "`+role+`",
		"ListOfTags": [{"ConditionType": "STRINGEQUALS", "ConditionKey": "env", "ConditionValue": "Prod"}],
		"Conditions": {"StringNotEquals": [{"ConditionKey": "aws:ResourceTag/skip", "ConditionValue": "yes"}]}}`)
	selections := func(want string) {
		o.t.Helper()
		o.prints(want, "backup list-backup-selections --backup-plan-id "+plan, "BackupSelectionsList[].SelectionName")
	}

	o.followRemedy("Backup plan servers", "Show plans", "servers", "Edit resources…")
	o.Inspect("resources of a backup plan")
	o.failDeletion(false)
	o.Refused("the network failed", "Tag value 1", "prod")
	selections("[tagged]")
	o.seesRow("servers", "env=Prod, and skip≠yes")

	o.ClickInRow("servers", "Edit resources…")
	o.failDeletion(true)
	o.Refused("the network failed", "Tag value 1", "test")
	selections("[tagged]")
	o.seesRow("servers", "env=test, and skip≠yes")

	o.ClickInRow("servers", "Edit resources…")
	o.Set("Tag value 1", "prod")
	o.Sees("Matches 1 resource now: web.")
	o.Submit()
	selections("[tagged]")
	o.seesRow("servers", "env=prod, and skip≠yes")

	o.ClickInRow("servers", "Edit schedule: rare…")
	o.Submit("Days to keep", "7", "Vault", "other")
	o.prints("[[cron(0 1 1 1 ? 2098) 90 other 7 <nil>] [cron(0 1 1 1 ? 2099) 480 team <nil> b]]", "backup get-backup-plan --backup-plan-id "+plan,
		"BackupPlan.Rules[].[ScheduleExpression, StartWindowMinutes, TargetBackupVaultName, Lifecycle.DeleteAfterDays, RecoveryPointTags.a]")

	only := o.m.queried("BackupSelectionsList[0].SelectionId", "backup", "list-backup-selections", "--backup-plan-id", plan)
	o.m.MustAWS(nil, "backup", "delete-backup-selection", "--backup-plan-id", plan, "--selection-id", only)
	o.ClickInRow("servers", "Assign resources…")
	o.Submit("Tag key", "env", "Tag value", "prod", "Role", "nightly")
	selections("[servers]")
}

// failDeletion makes the page's next DELETE fail, either before or after it has reached the server.
func (o *owner) failDeletion(arrives bool) {
	send := "null"
	if arrives {
		send = "real(path, request)"
	}
	o.Do(browserkit.Execute(`{
		const real = fetch;
		window.fetch = async (path, request) => {
			if (new Headers(request?.headers).get("X-Mica-Method") !== "DELETE") return real(path, request);
			window.fetch = real;
			await ` + send + `;
			return new Response("the network failed", { status: 400 });
		};
		true
	}`))
}

func (o *owner) correctLifecyclePolicy(role string) {
	policy := o.m.queried("PolicyId", "dlm", "create-lifecycle-policy", "--execution-role-arn", role, "--description", "snapshots", "--state", "ENABLED",
		"--policy-details", `{"ResourceTypes": ["INSTANCE"], "TargetTags": [{"Key": "Env", "Value": "prod"}],
		"Schedules": [{"Name": "yearly", "CreateRule": {"CronExpression": "cron(0 3 1 1 ? *)"}, "RetainRule": {"Count": 7}}]}`)

	o.followRemedy("Lifecycle policy snapshots", "Show policies", "Env=prod", "Edit resources…")
	o.Submit("Tag key", "env")
	o.prints("[env 7]", "dlm get-lifecycle-policy --policy-id "+policy, "Policy.PolicyDetails.[TargetTags[0].Key, Schedules[0].RetainRule.Count]")
	o.Sees("aws dlm update-lifecycle-policy")
	o.Inspect("backup plans and lifecycle policies")
	o.fitsLaptop("backup plans and lifecycle policies")
}

func (o *owner) correctWindow() {
	o.open("Maintenance windows")
	o.Click("Create maintenance window…")
	o.Submit("Name", "patches", "Day", "Custom schedule", "Schedule", "cron(0 1 1 1 ? 2099)", "Tag key", "env", "Tag value", "PROD")

	o.followRemedy("Maintenance window patches", "Show window", "tag:env=PROD", "Edit targets…")
	o.Set("Tag value", "prod")
	o.Sees("1 instance cannot be patched")
	o.Submit()
	o.seesRow("Install security updates", "tag:env=prod")
}

func (o *owner) correctAssociation() {
	// Only the trailing space is wrong.
	const targets = `[{"Key": "tag:env", "Values": ["prod "]}]`
	run := []string{"--targets", targets, "--parameters", "commands=true", "--max-errors", "3"}
	o.m.MustAWS(nil, append([]string{"ssm", "send-command", "--document-name", "AWS-RunShellScript"}, run...)...)
	id := o.m.queried("AssociationDescription.AssociationId", append([]string{
		"ssm", "create-association", "--name", "AWS-RunShellScript", "--association-name", "tidy", "--schedule-expression", "rate(1 day)",
	}, run...)...)

	o.followRemedy("Association tidy", "Show associations", "tidy", "Edit targets…")
	o.seesRow("AWS-RunShellScript", "No instance matched")
	o.seesRow("AWS-RunShellScript", " ago")
	o.Submit("Tag value", "prod")
	o.prints("[tidy rate(1 day) true 3 prod]", "ssm describe-association --association-id "+id,
		"AssociationDescription.[AssociationName, ScheduleExpression, Parameters.commands[0], MaxErrors, Targets[0].Values[0]]")
	o.fitsLaptop("associations")
}
