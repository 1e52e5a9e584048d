package cloudwatch

import (
	"encoding/json"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *api) registerAlarms(r *wire.Registry[*action.Call]) {
	const service, resource = "cloudwatch", "alarm"
	wire.Handle(r, wire.Spec{Service: service, Name: "PutMetricAlarm", Mutates: true, Resource: resource}, a.putMetricAlarm)
	wire.Handle(r, wire.Spec{Service: service, Name: "PutCompositeAlarm", Mutates: true, Resource: resource}, a.putCompositeAlarm)
	wire.Handle(r, wire.Spec{Service: service, Name: "DescribeAlarms", Resource: resource}, describeAlarms)
	wire.Handle(r, wire.Spec{Service: service, Name: "DescribeAlarmsForMetric", Resource: resource}, describeAlarmsForMetric)
	wire.Handle(r, wire.Spec{Service: service, Name: "DescribeAlarmHistory", Resource: resource}, describeAlarmHistory)
	wire.Handle(r, wire.Spec{Service: service, Name: "DeleteAlarms", Mutates: true, Resource: resource}, deleteAlarms)
	wire.Handle(r, wire.Spec{Service: service, Name: "SetAlarmState", Mutates: true, Resource: resource}, a.setAlarmState)
	wire.Handle(r, wire.Spec{Service: service, Name: "EnableAlarmActions", Mutates: true, Resource: resource}, func(c *action.Call, in *cloudwatch.EnableAlarmActionsInput) (*cloudwatch.EnableAlarmActionsResult, error) {
		return nil, quiet(c, in.AlarmNames, false)
	})
	wire.Handle(r, wire.Spec{Service: service, Name: "DisableAlarmActions", Mutates: true, Resource: resource}, func(c *action.Call, in *cloudwatch.DisableAlarmActionsInput) (*cloudwatch.DisableAlarmActionsResult, error) {
		return nil, quiet(c, in.AlarmNames, true)
	})
}

// alarmNamed returns the caller's alarm with the given name.
func alarmNamed(c *action.Call, name string) (*model.Alarm, error) {
	a := alarm.Get(c, c.Owner(), name)
	if a == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFound", "The alarm %.255s does not exist in %s.", name, c.Region)
	}
	return a, nil
}

// deleteAlarms ignores names that do not exist, as CloudWatch does.
func deleteAlarms(c *action.Call, in *cloudwatch.DeleteAlarmsInput) (*cloudwatch.DeleteAlarmsResult, error) {
	for _, name := range in.AlarmNames {
		if err := alarm.Remove(c.Tx, c.Owner(), name); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// setAlarmState sets an alarm's state until the next evaluation, and runs the alarm's actions for that state.
func (a *api) setAlarmState(c *action.Call, in *cloudwatch.SetAlarmStateInput) (*cloudwatch.SetAlarmStateResult, error) {
	if data := ptr.Val(in.StateReasonData); data != "" && !json.Valid([]byte(data)) {
		return nil, apierr.New("InvalidFormat", "StateReasonData must be valid JSON.")
	}
	row, err := alarmNamed(c, *in.AlarmName)
	if err != nil {
		return nil, err
	}
	return nil, a.Alarms.Set(c, c.Tx, row, alarm.State{Value: *in.StateValue, Reason: *in.StateReason, Data: ptr.Val(in.StateReasonData)})
}

// quiet disables or enables the actions of alarms. It ignores names that do not exist, as CloudWatch does.
func quiet(c *action.Call, names []string, off bool) error {
	for _, name := range names {
		row := alarm.Get(c, c.Owner(), name)
		if row == nil || row.Quiet == off {
			continue
		}
		next := *row
		next.Quiet = off
		if err := store.Alarms.Put(c.Tx, &next); err != nil {
			return err
		}
	}
	return nil
}
