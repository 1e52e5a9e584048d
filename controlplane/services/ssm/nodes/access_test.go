package nodes_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestPoliciesApplyToEachTargetAndDocument(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	all := kit.AllowAll("ssm:*")
	for _, deny := range []string{
		servicetest.DenyIf("StringEquals", "ssm:resourceTag/team", "a"), servicetest.DenyOn("*", "arn:aws:ec2:*:*:instance/$i"),
		servicetest.DenyOn("*", "arn:aws:ssm:*:*:document/*RunShell*"),
	} {
		denied := f.User(all, deny)
		denied.Denied("SendCommand {"+shellOnInstance+"}", "true")
		denied.Denied("SendCommand {"+shellOnTeam+"}", "true")
		denied.Denied(`CreateAssociation {"Name":"AWS-RunShellScript","Targets":[{"Key":"InstanceIds","Values":["*"]}]}`)
		denied.Denied(`StartSession {"Target":"$i"}`)
	}
	f.Vars["self"] = "${aws:userid}"
	own := f.User(kit.AllowAll("ssm:StartSession"), `{"Effect":"Allow","Action":"ssm:TerminateSession","Resource":"*",
		"Condition":{"StringEquals":{"ssm:resourceTag/aws:ssmmessages:session-id":"$self"}}}`)
	own.Do(`TerminateSession {"SessionId":%q}`, own.Do(`StartSession {"Target":"$i"}`).Get("SessionId"))
	own.Denied(`TerminateSession {"SessionId":%q}`, f.Do(`StartSession {"Target":"$i"}`).Get("SessionId"))
}

func TestOtherAccountsAndRegionsSeeNothing(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.Vars["a"] = f.Do(`CreateAssociation {"Name":"AWS-RunPatchBaseline","InstanceId":"$i","ApplyOnlyAtCronInterval":true,
		"ScheduleExpression":"cron(0 0 1 1 ? 2199)"}`).Get("AssociationDescription.AssociationId")
	f.Vars["session"] = f.Do(`StartSession {"Target":"$i"}`).Get("SessionId")
	f.Do(`CreateDocument {"Name":"mine","DocumentType":"Session","Content":%q}`, `{"schemaVersion":"1.0","sessionType":"Standard_Stream"}`)
	f.send(shellOnInstance, "true")
	for _, other := range []*servicetest.Caller{f.Root(servicetest.Operator, servicetest.Region), f.Root(servicetest.Account, "us-east-1")} {
		other.Do(`ListCommandInvocations {"CommandId":"$command"}`).Want("CommandInvocations.#", "0")
		other.Do(`ListCommands {}`).Want("Commands.#", "0")
		other.Do(`DescribeInstanceInformation {}`).Want("InstanceInformationList.#", "0")
		other.Do(`DescribeSessions {"State":"Active"}`).Want("Sessions.#", "0")
		other.Refused("InvalidInstanceId: does not exist", "SendCommand {"+shellOnInstance+"}", "true")
		other.Refused("TargetNotConnected: does not exist", `StartSession {"Target":"$i"}`)
		other.Refused("InvocationDoesNotExist", `GetCommandInvocation {"CommandId":"$command","InstanceId":"$i"}`)
		other.Refused("InvalidCommandId", `CancelCommand {"CommandId":"$command"}`)
		other.Refused("AssociationDoesNotExist", `StartAssociationsOnce {"AssociationIds":["$a"]}`)
		other.Refused("InvalidDocument", `GetDocument {"Name":"arn:aws:ssm:%s:%s:document/mine"}`, servicetest.Region, servicetest.Account)
		other.Refused("InvalidInstanceId", `ListInventoryEntries {"InstanceId":"$i","TypeName":"AWS:Application"}`)
		other.Do("SendCommand {"+shellOnTeam+"}", "true").Want("Command.TargetCount", "0")
		other.Do(`CreateAssociation {"Name":"AWS-RunPatchBaseline","InstanceId":"$i"}`)
		other.Do(`TerminateSession {"SessionId":"$session"}`)
	}
	f.loop("ssm-associations")
	if n := store.InvocationsByOwner.Count(f.DB.Stale(), ""); n != 1 {
		t.Errorf("there are %d invocations, want only the owner's", n)
	}
	f.Do(`DescribeSessions {"State":"Active"}`).Want("Sessions.#", "1")
}
