package cloudwatch_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	putAlarm = `PutMetricAlarm {"AlarmName":"idle","Namespace":"AWS/EC2","MetricName":"CPUUtilization","Statistic":"Average","Period":60,
		"EvaluationPeriods":1,"Threshold":1,"ComparisonOperator":"LessThanThreshold",
		"Dimensions":[{"Name":"InstanceId","Value":"$instance"}],"AlarmActions":[%q]}`
	terminate   = "arn:aws:automate:" + servicetest.Region + ":ec2:terminate"
	onlyAlarms  = `{"Effect":"Allow","Action":"cloudwatch:*","Resource":"*"}`
	ownInstance = `{"Effect":"Allow","Action":"ec2:TerminateInstances","Resource":"*","Condition":{"StringEquals":{"aws:ResourceTag/team":"a"}}}`
)

// withInstance returns the root of an account that has an instance with the tag team=a.
func withInstance(t *testing.T) *servicetest.Caller {
	root := servicetest.NewCaller(t, "cloudwatch")
	root.Vars["instance"] = root.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`, servicetest.Image).
		Get("Instances.0.InstanceId")
	root.Do(`ec2:CreateTags {"ResourceId":["$instance"],"Tag":[{"Key":"team","Value":"a"}]}`)
	return root
}

// fire puts the alarm into the state ALARM, and reports whether that terminated the instance.
func fire(root *servicetest.Caller) bool {
	root.Do(`SetAlarmState {"AlarmName":"idle","StateValue":"OK","StateReason":"test"}`)
	root.Do(`SetAlarmState {"AlarmName":"idle","StateValue":"ALARM","StateReason":"test"}`)
	return store.Instances.Get(root.DB.Stale(), root.Vars["instance"]).Desired == model.WantTerminated
}

func wantFinding(t *testing.T, root *servicetest.Caller, want string) {
	t.Helper()
	got := root.Env.Findings(t.Context(), root.DB.Stale())
	if (want == "" && len(got) != 0) || (want != "" && (len(got) != 1 || !strings.Contains(got[0].Problem, want))) {
		t.Errorf("the findings are %q, want %q", got, want)
	}
}

func TestAlarmNeedsThePermissionOfItsAction(t *testing.T) {
	root := withInstance(t)
	watcher := root.User(onlyAlarms)
	watcher.Denied(putAlarm, terminate)
	watcher.Denied(putAlarm, "arn:aws:swf:"+servicetest.Region+":"+servicetest.Account+":action/actions/AWS_EC2.InstanceId.Stop/1.0")
	watcher.Do(putAlarm, root.Do(`sns:CreateTopic {"Name":"pages"}`).Get("TopicArn")) // a notification needs none
	root.User(onlyAlarms, ownInstance, servicetest.DenyIf("ForAnyValue:StringLike", "cloudwatch:AlarmActions", "*:terminate")).Denied(putAlarm, terminate)
}

func TestAlarmActsWithItsAuthorsCurrentPermissions(t *testing.T) {
	root := withInstance(t)
	root.User(onlyAlarms, ownInstance).Do(putAlarm, terminate)
	wantFinding(t, root, "")
	root.Do(`ec2:CreateTags {"ResourceId":["$instance"],"Tag":[{"Key":"team","Value":"b"}]}`)
	if fire(root) {
		t.Fatal("the alarm terminated an instance that its author may no longer terminate")
	}
	wantFinding(t, root, "not authorized to perform: ec2:TerminateInstances")
	root.Do(`ec2:CreateTags {"ResourceId":["$instance"],"Tag":[{"Key":"team","Value":"a"}]}`)
	if !fire(root) {
		t.Error("the alarm did not terminate its author's instance")
	}
}

func TestAlarmOfADeletedUserDoesNotAct(t *testing.T) {
	root := withInstance(t)
	root.User(onlyAlarms, ownInstance).Do(putAlarm, terminate)
	root.Update(func(tx *store.Tx) error { // a new user takes the name
		for old := range store.Identities.List(tx) {
			successor := *old
			successor.ID = "AIDASUCCESSOR"
			return errors.Join(store.Identities.Delete(tx, old.ID), store.Identities.Put(tx, &successor))
		}
		return nil
	})
	if fire(root) {
		t.Error("the alarm acted for a deleted user")
	}
	wantFinding(t, root, "was deleted")
}

func TestAlarmOfAnEarlierReleaseKeepsWorking(t *testing.T) {
	root := withInstance(t)
	root.Do(putAlarm, terminate)
	wantFinding(t, root, "")
	root.Update(func(tx *store.Tx) error {
		old := *store.AlarmsByOwner.First(tx, store.Key(servicetest.Account, servicetest.Region))
		old.ActsFor = model.Delegation{}
		return store.Alarms.Put(tx, &old)
	})
	wantFinding(t, root, "as the account's root")
	if !fire(root) {
		t.Error("the alarm did not act")
	}
}
