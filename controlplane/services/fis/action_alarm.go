package fis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const maxAssertedAlarms = 5

var assertAlarmAction = &actionType{
	description: "Fail the experiment unless alarms are in the given states.",
	parameters: map[string]parameter{
		"alarmArns":   {description: "The ARNs of up to five alarms, separated by commas.", required: true},
		"alarmStates": {description: "The accepted states, separated by commas.", required: true, check: checkAlarmStates},
	},
	check: checkAssertedAlarms, inject: assertAlarms,
}

func splitList(text string) []string { return kit.Map(strings.Split(text, ","), strings.TrimSpace) }

func checkAlarmStates(list string) error {
	return cmp.Or(kit.Map(splitList(list), oneOf(model.AlarmOK, model.AlarmFires, model.AlarmNoData))...)
}

func checkAssertedAlarms(owner model.Owned, parameters map[string]string) error {
	all := splitList(parameters["alarmArns"])
	if len(all) > maxAssertedAlarms {
		return fmt.Errorf("alarmArns has more than %d alarms", maxAssertedAlarms)
	}
	return cmp.Or(kit.Map(all, func(resource string) error { return checkAlarmARN(owner, resource) })...)
}

func alarmPrefix(owner model.Owned) string { return owner.ARNOf("cloudwatch", "alarm:") }

func checkAlarmARN(owner model.Owned, resource string) error {
	if !strings.HasPrefix(resource, alarmPrefix(owner)) {
		return fmt.Errorf("%.200q must be an alarm in this account and region: %sNAME", resource, alarmPrefix(owner))
	}
	return nil
}

func findAlarm(r store.Reader, owner model.Owned, resource string) (*model.Alarm, error) {
	name := strings.TrimPrefix(resource, alarmPrefix(owner))
	if found := alarm.Get(r, owner, name); found != nil {
		return found, nil
	}
	return nil, apierr.New(codeAlarm, "The alarm %s does not exist.", name)
}

func assertAlarms(a *actionRun, role *action.Call) error {
	states := splitList(a.Parameters["alarmStates"])
	for _, resource := range splitList(a.Parameters["alarmArns"]) {
		if err := a.Require(role, wire.Resource{ARN: resource, Action: "cloudwatch:DescribeAlarms"}); err != nil {
			return err
		}
		found, err := findAlarm(a.tx, a.e.Owned, resource)
		if err != nil {
			return err
		}
		if !slices.Contains(states, found.State) {
			return apierr.New(codeAlarm, "The alarm %s is in the state %s, not %s.", found.Name, found.State, strings.Join(states, " or "))
		}
	}
	return nil
}
