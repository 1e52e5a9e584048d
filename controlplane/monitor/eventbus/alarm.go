package eventbus

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

var alarmChange = Declare("aws.cloudwatch", "CloudWatch Alarm State Change")

type alarmState struct {
	Value      string `json:"value"`
	Reason     string `json:"reason"`
	ReasonData string `json:"reasonData,omitempty"`
	Timestamp  string `json:"timestamp"`
}

type alarmMetric struct {
	ID         string     `json:"id"`
	Expression string     `json:"expression,omitempty"`
	Stat       *alarmStat `json:"metricStat,omitempty"`
	Returns    bool       `json:"returnData"`
}

type alarmStat struct {
	Metric struct {
		Namespace  string            `json:"namespace"`
		Name       string            `json:"name"`
		Dimensions map[string]string `json:"dimensions"`
	} `json:"metric"`
	Period int    `json:"period"`
	Stat   string `json:"stat"`
}

// ofAlarm returns the event for an alarm's state change (CloudWatch user guide, "Alarm events and EventBridge").
func ofAlarm(at time.Time, before, after *model.Alarm) *model.Event {
	state := func(a *model.Alarm) alarmState {
		return alarmState{a.State, a.Reason, a.ReasonData, a.Updated.UTC().Format("2006-01-02T15:04:05.000-0700")}
	}
	var metrics []alarmMetric
	for _, q := range after.Queries {
		m := alarmMetric{ID: q.ID, Expression: q.Expression, Returns: !q.Hidden}
		if q.Expression == "" {
			m.Stat = &alarmStat{Period: q.Period, Stat: q.Stat}
			m.Stat.Metric.Namespace, m.Stat.Metric.Name, m.Stat.Metric.Dimensions = q.Metric.Namespace, q.Metric.Name, map[string]string{}
			for _, d := range q.Metric.Dimensions {
				m.Stat.Metric.Dimensions[d.Name] = d.Value
			}
		}
		metrics = append(metrics, m)
	}
	configuration := map[string]any{"description": after.Description}
	if after.Rule != "" {
		configuration["alarmRule"] = after.Rule
	} else {
		configuration["metrics"] = metrics
	}
	return alarmChange.Event(after.Owned, at, []string{after.ARN()},
		map[string]any{"alarmName": after.Name, "configuration": configuration, "previousState": state(before), "state": state(after)})
}
