package cloudwatch

import (
	"context"
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// addInstanceActions registers the alarm actions that stop, terminate, reboot or recover the instance in an alarm's
// metric. Their ARNs have the form arn:aws:automate:REGION:ec2:stop, or the older form
// arn:aws:swf:REGION:ACCOUNT:action/actions/AWS_EC2.InstanceId.Stop/1.0.
func (s *api) addInstanceActions() {
	do := alarm.Action{
		Check: func(_ store.Reader, a *model.Alarm, arn string) error {
			if verb(arn) == "" {
				return fmt.Errorf("unknown action %s: an alarm can stop, terminate, reboot or recover an instance, for example "+
					"arn:aws:automate:%s:ec2:stop", arn, a.Region)
			}
			if instanceOf(a) == "" {
				return fmt.Errorf("%s requires an alarm on a single metric with the InstanceId dimension", arn)
			}
			return nil
		},
		Allowed: func(ctx context.Context, tx *store.Tx, a *model.Alarm, arn string) error {
			c, err := s.ActFor(ctx, tx, a.Owned, a.ActsFor, a.ARN())
			if err != nil {
				return err
			}
			name, in := instanceRequest(a, arn)
			return s.Check(c, name, in)
		},
		Do: func(ctx context.Context, tx *store.Tx, h alarm.Happened) error {
			c, err := s.ActFor(ctx, tx, h.Alarm.Owned, h.Alarm.ActsFor, h.Alarm.ARN())
			if err != nil {
				return err
			}
			name, in := instanceRequest(h.Alarm, h.ARN)
			_, err = s.Run(c, name, in)
			return err
		},
	}
	s.Alarms.Add("automate", do)
	s.Alarms.Add("swf", do)
}

// instanceRequest returns the request of EC2 that carries out an alarm's action.
func instanceRequest(a *model.Alarm, arn string) (name string, in wire.Input) {
	ids := []string{instanceOf(a)}
	switch verb(arn) {
	case "stop":
		return "ec2:StopInstances", &gen.StopInstancesRequest{InstanceIds: ids}
	case "terminate":
		return "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: ids}
	}
	// Guests of a failed host are recovered anyway, so "recover" only has to reboot a guest that no longer answers.
	return "ec2:RebootInstances", &gen.RebootInstancesRequest{InstanceIds: ids}
}

// verb returns the instance action that an ARN names, or "" if it names no supported action.
func verb(arn string) string {
	for _, v := range []string{"stop", "terminate", "reboot", "recover"} {
		if strings.HasSuffix(arn, ":ec2:"+v) || strings.HasSuffix(strings.ToLower(arn), "aws_ec2.instanceid."+v+"/1.0") {
			return v
		}
	}
	return ""
}

// instanceOf returns the ID of the instance in an alarm's metric.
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
