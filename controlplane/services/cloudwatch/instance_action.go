package cloudwatch

import (
	"context"
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// addInstanceActions has alarms stop, terminate, reboot and recover the instance that their metric is of: arn:aws:automate:REGION:ec2:stop,
// and the older arn:aws:swf:REGION:ACCOUNT:action/actions/AWS_EC2.InstanceId.Stop/1.0.
func addInstanceActions(r *wire.Registry[*action.Call], to *alarm.Actions) {
	do := alarm.Action{
		Check: func(_ store.Reader, a *model.Alarm, arn string) error {
			if verb(arn) == "" {
				return fmt.Errorf("%s is not known: alarms can stop, terminate, reboot and recover an instance, as in arn:aws:automate:%s:ec2:stop", arn, a.Region)
			}
			if instanceOf(a) == "" {
				return fmt.Errorf("%s needs an alarm on one metric that has the dimension InstanceId", arn)
			}
			return nil
		},
		Do: func(ctx context.Context, tx *store.Tx, h alarm.Happened) error {
			ids := []string{instanceOf(h.Alarm)}
			var in wire.Input
			name := "RebootInstances"
			switch verb(h.ARN) {
			case "stop":
				name, in = "StopInstances", &gen.StopInstancesRequest{InstanceIds: ids}
			case "terminate":
				name, in = "TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: ids}
			default:
				// What a failed host needs happens by itself: to recover a guest that no longer answers is to start it again.
				in = &gen.RebootInstancesRequest{InstanceIds: ids}
			}
			a, err := r.Find(wire.EC2, name)
			if err != nil {
				return err
			}
			of := h.Alarm.Owned
			_, err = a.Call(&action.Call{
				Tx: tx, Context: ctx, Account: of.Account, Region: of.Region, Actor: h.Alarm.ARN(),
				Identity: action.Identity{Account: of.Account, Region: of.Region, Service: "ec2", User: "root", Secure: true},
			}, in)
			return err
		},
	}
	to.Add("automate", do)
	to.Add("swf", do)
}

// verb is what an ARN has alarms do with an instance; empty if it is none of what they can.
func verb(arn string) string {
	for _, v := range []string{"stop", "terminate", "reboot", "recover"} {
		if strings.HasSuffix(arn, ":ec2:"+v) || strings.HasSuffix(strings.ToLower(arn), "aws_ec2.instanceid."+v+"/1.0") {
			return v
		}
	}
	return ""
}

// instanceOf is the instance that an alarm's metric is of.
func instanceOf(a *model.Alarm) string {
	for _, q := range a.Queries {
		for _, d := range q.Metric.Dimensions {
			if d.Name == "InstanceId" {
				return d.Value
			}
		}
	}
	return ""
}
