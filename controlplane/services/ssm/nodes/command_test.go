package nodes_test

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

func TestACommandReturnsItsOutputAndExitCode(t *testing.T) {
	f := newFleet(t)
	id := f.launch("a")
	f.Do(`DescribeInstanceInformation {"Filters":[{"Key":"tag:team","Values":["a"]}]}`).Want("InstanceInformationList.0.PingStatus", "Online")
	f.send(shellOnInstance, "#!/usr/bin/env bash\n[[ a ]] && echo \"it's\" {{.Names}}; printenv AWS_SSM_INSTANCE_ID; cat; umask >&2; exit 3")
	f.result().Want("Status", "Failed").Want("ResponseCode", "3").
		Want("StandardOutputContent", "it's {{.Names}}\n"+id+"\n").Want("StandardErrorContent", "0022\n")
	f.send(shellOnInstance, `printf '\377'; yes | head -c 1000000`)
	f.result().Want("Status", "Success").Want("StandardOutputContent", "?"+strings.Repeat("y\n", 11999)+"y")

	next := f.Do(`ListCommands {"MaxResults":1}`).Want("Commands.0.Status", "Success").Get("NextToken")
	f.Do(`ListCommands {"NextToken":%q}`, next).Want("Commands.#", "1").Want("Commands.0.Status", "Failed")
	f.ahead = 31 * 24 * time.Hour
	f.loop("ssm-history")
	if v := f.DB.Stale(); store.StepOutputsByBlock.Count(v, "")+store.InvocationsByOwner.Count(v, "")+store.CommandsByEnded.Count(v, "") > 0 {
		t.Error("rows are left after 31 days")
	}
}

func TestACommandRunsOnceDespiteLostRepliesAndAMove(t *testing.T) {
	f := newFleet(t)
	id := f.launch("a")
	f.reply = func([]byte) ([]byte, error) { return nil, errors.New("the host's agent was killed") }
	f.begin()
	f.poll()
	f.invocation().Want("Status", "Delayed")
	f.putHost("old")
	f.runOn(id, "old")
	f.poll()
	if f.host.Load() == "old" {
		t.Error("a host without the feature was called")
	}
	f.putHost("new", model.FeatureGuestExec)
	f.runOn(id, "new")
	f.reply = nil
	f.write("go", "")
	f.result().Want("Status", "Success").Want("StandardErrorContent", "")
	if f.host.Load() != "new" {
		t.Error("the command did not follow the instance")
	}
	f.wantFile("runs", "ran\n")
}

func TestAnInterruptedCommandIsNotRepeated(t *testing.T) {
	for name, interrupt := range map[string]func(*fleet){
		"reboot":          func(f *fleet) { f.write(f.Vars["i"]+"/"+f.Vars["command"]+".0/boot", "an earlier boot\n") },
		"new root volume": func(f *fleet) { _ = os.RemoveAll(filepath.Join(f.dir, f.Vars["i"])) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFleet(t)
			f.launch("a")
			f.begin()
			interrupt(f)
			f.result().Want("Status", "Failed").Want("ResponseCode", "-1")
			f.wantFile("runs", "ran\n")
		})
	}
}

func TestCancel(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.begin()
	f.Do(`CancelCommand {"CommandId":"$command"}`)
	f.invocation().Want("Status", "Cancelling")
	f.result().Want("Status", "Cancelled").Want("ResponseCode", "143")
	f.send(shellOnInstance, countAndWait)
	f.Do(`CancelCommand {"CommandId":"$command"}`)
	f.result().Want("Status", "Cancelled")
	f.wantFile("runs", "ran\n")
}

func TestTimeouts(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.send(`"InstanceIds":["$i"],"DocumentName":"AWS-RunShellScript","Parameters":{"commands":["exec sleep 100"],"executionTimeout":["1"]}`)
	f.result().Want("Status", "TimedOut").Want("StatusDetails", "ExecutionTimedOut")
	f.ahead = 2 * time.Hour
	for _, f.down = range []error{guestexec.ErrNoAgent, nil} {
		f.send(shellOnInstance, countAndWait)
		f.result().Want("StatusDetails", "DeliveryTimedOut")
	}
	f.wantFile("runs", "")

	f.ahead, f.reply = 0, func([]byte) ([]byte, error) { return []byte("running\n"), nil } // for ever
	f.send(shellOnInstance, "true")
	f.poll()
	f.ahead = 2 * time.Hour
	f.result().Want("StatusDetails", "ExecutionTimedOut")
}

func TestConcurrencyAndErrorLimits(t *testing.T) {
	f := newFleet(t)
	for _, team := range []string{"a", "a", "a", "a", "b"} {
		f.launch(team)
	}
	f.send(shellOnTeam+`,"MaxConcurrency":"25%%","MaxErrors":"1"`, "echo ran >>~/runs; false")
	const withStatus = `ListCommandInvocations {"Filters":[{"key":"Status","value":%q}]}`
	f.Do(withStatus, "InProgress").Want("CommandInvocations.#", "1")
	f.finish()
	f.wantFile("runs", "ran\nran\n")
	f.Do(withStatus, "Terminated").Want("CommandInvocations.#", "2")
	f.Do(`ListCommands {}`).Want("Commands.0.Status", "Failed").Want("Commands.0.TargetCount", "4").Want("Commands.0.ErrorCount", "2")
}

func TestRefusalsSayWhatIsMissing(t *testing.T) {
	f := newFleet(t)
	const send = "SendCommand {" + shellOnInstance + "%s}"
	f.down = guestexec.ErrNoAgent
	f.launch("a")
	f.Refused("InvalidInstanceId: Install the package qemu-guest-agent", send, "true", "")
	f.Refused("TargetNotConnected: Install the package qemu-guest-agent", `StartSession {"Target":"$i"}`)
	f.down = nil
	f.loop("ssm-ping")
	f.Refused("ValidationException: MaxConcurrency", send, "true", `,"MaxConcurrency":"0"`)
	f.putHost("host-1")
	f.Refused("InvalidInstanceId: older release", send, "true", "")
	f.putHost("host-1", model.FeatureGuestExec)

	f.send(shellOnInstance, countAndWait)
	f.Do(`iam:DetachRolePolicy $core`)
	f.Refused("InvalidInstanceId: ssm:UpdateInstanceInformation", send, "true", "")
	f.poll()
	f.invocation().Want("Status", "Delayed")
	f.Do(`ec2:TerminateInstances {"InstanceId":["$i"]}`)
	f.result().Want("StatusDetails", "Undeliverable")
	f.wantFile("runs", "")
}

func TestOldOutputMakesRoom(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.send(shellOnInstance, "echo old")
	f.finish()
	old := f.Vars["command"]
	f.Update(func(tx *store.Tx) (err error) {
		for n := range 64 {
			err = cmp.Or(err, store.StepOutputs.Put(tx, &model.StepOutput{ID: fmt.Sprint(n), Account: servicetest.Account, Created: tx.Now(), Blocks: 128}))
		}
		return err
	})
	f.send(shellOnInstance, "echo new")
	f.result().Want("StandardOutputContent", "new\n")
	f.Vars["command"] = old
	f.invocation().Want("StandardErrorContent", "The output was deleted to make room for newer output.\n")
}

func TestDocumentSteps(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.Do(`PutParameter {"Name":"/who","Type":"String","Value":"a; b"}`)
	f.Do(`CreateDocument {"Name":"steps","DocumentFormat":"YAML","Content":%q}`, `
schemaVersion: 2.2
parameters:
  who: {type: String, default: "{{ssm:/who}}", interpolationType: ENV_VAR}
mainSteps:
  - {name: windows, action: "aws:runPowerShellScript", precondition: {StringEquals: [platformType, Windows]}}
  - {name: fails, action: "aws:runShellScript", inputs: {runCommand: ["echo {{ who }} >>~/log", exit 4]}}
  - {name: exits, action: "aws:runShellScript", inputs: {runCommand: ["pwd >>~/log"], workingDirectory: /usr, onSuccess: exit}}
  - {name: skipped, action: "aws:runShellScript", inputs: {runCommand: ["echo skipped >>~/log"]}}
  - {name: last, action: "aws:runShellScript", inputs: {runCommand: ["echo last | tee -a ~/log"], finallyStep: true}}`)
	const members = `"InstanceIds":["$i"],"DocumentName":"steps"`
	f.User(kit.AllowAll("ssm:SendCommand")).Denied("SendCommand {" + members + "}") // may not read the parameter
	f.send(members)
	f.result().Want("Status", "Failed").Want("PluginName", "fails").Want("ResponseCode", "4")
	f.Do(`GetCommandInvocation {"CommandId":"$command","InstanceId":"$i","PluginName":"last"}`).Want("StandardOutputContent", "last\n")
	f.wantFile("log", "a; b\n/usr\nlast\n")
}
