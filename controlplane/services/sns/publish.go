package sns

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxMessage is SNS's limit, with the attributes.
const maxMessage = 256 << 10

// refusal converts an error of package eventbus to the client's error.
func refusal(err error) error {
	if errors.Is(err, eventbus.ErrBacklog) {
		return apierr.WithStatus(429, "Throttled", "%s.", err)
	}
	return err
}

func publish(c *action.Call, in *sns.PublishInput) (*sns.PublishResponse, error) {
	m, size := eventbus.Message{TopicARN: ptr.Val(cmp.Or(in.TopicArn, in.TargetArn)), Subject: ptr.Val(in.Subject), Message: *in.Message, MessageAttributes: map[string]eventbus.Attribute{}}, len(*in.Message)
	for name, a := range in.MessageAttributes {
		a := ptr.Val(a)
		value := cmp.Or(ptr.Val(a.StringValue), base64.StdEncoding.EncodeToString(a.BinaryValue))
		m.MessageAttributes[name] = eventbus.Attribute{Type: ptr.Val(a.DataType), Value: value}
		size += len(name) + len(ptr.Val(a.DataType)) + len(ptr.Val(a.StringValue)) + len(a.BinaryValue)
	}
	switch {
	case m.TopicARN == "":
		return nil, invalid("TopicArn is required. Publishing to phone numbers is not supported.")
	case m.Message == "" || size > maxMessage:
		return nil, invalid("A message must be 1 to %d bytes long, including its attributes.", maxMessage)
	case utf8.RuneCountInString(m.Subject) > 100 || strings.ContainsFunc(m.Subject, unicode.IsControl):
		return nil, invalid("Subject must be a single line of at most 100 characters.")
	}
	var texts map[string]string
	if in.MessageStructure != nil {
		if *in.MessageStructure != "json" || bounded.UnmarshalJSON(m.Message, &texts) != nil || texts["default"] == "" {
			return nil, invalid("Message Structure - the message must be a JSON object that maps protocols to strings and has a default entry.")
		}
		m.Message = texts["default"]
	}
	t := store.Topics.Get(c, m.TopicARN) // another account's topic has allowed the caller by its policy
	if t == nil || t.Region != c.Region || (t.Account != c.Account && t.Attributes["Policy"] == "") {
		return nil, errNoTopic
	}
	id, err := eventbus.Publish(c.Tx, t.Owned, m, texts)
	return &sns.PublishResponse{MessageId: &id}, refusal(err)
}

// addAlarmActions lets alarms name a topic, or arn:aws:mica:::webhook/URL.
func addAlarmActions(to *alarm.Actions) {
	to.Add("sns", alarm.Action{
		Check: func(_ store.Reader, a *model.Alarm, arn string) error {
			if !eventbus.IsTopicOf(a.Owned, arn) {
				return fmt.Errorf("%.300s is not a topic in this account and region", arn)
			}
			return nil
		},
		Do: func(_ context.Context, tx *store.Tx, h alarm.Happened) error {
			subject := fmt.Sprintf("%s: %.60q in %s", h.Alarm.State, h.Alarm.Name, h.Alarm.Region)
			_, err := eventbus.Publish(tx, h.Alarm.Owned, eventbus.Message{
				TopicARN: h.ARN, Subject: subject, Message: string(ofAlarm(h)), From: eventbus.Sender{Service: "cloudwatch", Source: h.Alarm.ARN()},
			}, nil)
			return err
		},
	})
	to.Add("mica", alarm.Action{
		Check: func(r store.Reader, _ *model.Alarm, arn string) error {
			if !r.Knows(schema.Topics) {
				return errors.New("alarms can use webhooks only after all servers in the cluster are upgraded")
			}
			return eventbus.CheckWebhook(arn)
		},
		Do: func(_ context.Context, tx *store.Tx, h alarm.Happened) error {
			return eventbus.Post(tx, h.Alarm.Owned, h.ARN, ofAlarm(h))
		},
	})
}

// ofAlarm returns an alarm's state change in the format that CloudWatch publishes, which chat and paging services
// parse.
func ofAlarm(h alarm.Happened) []byte {
	a := h.Alarm
	out := map[string]any{
		"AlarmName": a.Name, "AlarmDescription": a.Description, "AlarmArn": a.ARN(), "AWSAccountId": a.Account, "Region": a.Region,
		"NewStateValue": a.State, "NewStateReason": a.Reason, "OldStateValue": h.Was, "StateChangeTime": a.Turned.UTC().Format("2006-01-02T15:04:05.000-0700"),
	}
	trigger := map[string]any{"EvaluationPeriods": a.N, "DatapointsToAlarm": a.M, "ComparisonOperator": a.Compare, "Threshold": a.Limit, "TreatMissingData": a.Missing}
	if a.Band != "" {
		trigger["ThresholdMetricId"] = a.Band
		delete(trigger, "Threshold")
	}
	if len(a.Queries) == 1 && a.Queries[0].Expression == "" {
		q, dimensions := a.Queries[0], []map[string]string{}
		for _, d := range q.Metric.Dimensions {
			dimensions = append(dimensions, map[string]string{"name": d.Name, "value": d.Value})
		}
		trigger["Namespace"], trigger["MetricName"], trigger["Dimensions"], trigger["Statistic"], trigger["Period"] = q.Metric.Namespace, q.Metric.Name, dimensions, strings.ToUpper(q.Stat), q.Period
	}
	if a.Rule != "" {
		out["AlarmRule"] = a.Rule
	} else {
		out["Trigger"] = trigger
	}
	text, _ := json.Marshal(out) // strings and finite numbers always encode
	return text
}
