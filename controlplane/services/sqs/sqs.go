// Package sqs has the standard queues of Simple Queue Service. Messages are rows of the replicated state, which package queue
// stores. DESIGN.md explains the consequences.
package sqs

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// codePrefix begins most of the error codes of the Query protocol.
const codePrefix = "AWS.SimpleQueueService."

// New returns the service.
func New(*kit.Env) kit.Service {
	return kit.Service{
		API: sqs.Service, Register: register, Loops: []reconcile.Loop{queue.Sweeper}, Gauges: gauges,
		Taggable: taggable, Tags: tagsOf, TagIndex: tagIndex, ResourcePolicy: policyOf,
		Reading: kit.Reading{
			ReadOnly: []string{"Get*", "List*"},
			Audit:    []string{"GetQueueAttributes", "List*"},
			ViewOnly: []string{"Get*", "List*"},
		},
	}
}

func register(r *kit.Registry) {
	reads := func(name string) wire.Spec { return wire.Spec{Service: "sqs", Name: name, Resource: "queue"} }
	writes := func(name string) wire.Spec {
		return wire.Spec{Service: "sqs", Name: name, Resource: "queue", Mutates: true}
	}
	data := func(name string) wire.Spec {
		return wire.Spec{Service: "sqs", Name: name, Resource: "queue", Mutates: true, Data: true}
	}

	create := writes("CreateQueue")
	create.Partial = "no FIFO queues or KMS keys"
	wire.Handle(r, create, createQueue)
	wire.Handle(r, writes("DeleteQueue"), deleteQueue)
	wire.Handle(r, writes("PurgeQueue"), purgeQueue)
	wire.Handle(r, reads("GetQueueUrl"), getQueueURL)
	wire.Handle(r, reads("ListQueues"), listQueues)
	wire.Handle(r, reads("ListDeadLetterSourceQueues"), listSourceQueues)

	wire.Handle(r, reads("GetQueueAttributes"), getAttributes)
	wire.Handle(r, writes("SetQueueAttributes"), setAttributes)
	wire.Handle(r, writes("AddPermission"), addPermission)
	wire.Handle(r, writes("RemovePermission"), removePermission)
	wire.Handle(r, reads("ListQueueTags"), listQueueTags)

	wire.Handle(r, data("SendMessage"), sendMessage)
	wire.Handle(r, data("SendMessageBatch"), sendBatch)
	wire.Handle(r, data("ReceiveMessage"), receive)
	wire.Polls(r, "sqs:ReceiveMessage", look)
	wire.Handle(r, data("DeleteMessage"), deleteMessage)
	wire.Handle(r, data("DeleteMessageBatch"), deleteBatch)
	wire.Handle(r, data("ChangeMessageVisibility"), changeVisibility)
	wire.Handle(r, data("ChangeMessageVisibilityBatch"), changeVisibilityBatch)

	for _, name := range []string{"SendMessage", "SendMessageBatch"} {
		for _, member := range []string{"MessageBody", "StringValue", "BinaryValue"} {
			r.Sensitive(sqs.Service, name, member)
		}
	}
	r.ResourcesOf("sqs", resources)
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}

// resources returns the queue that a request is about.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *sqs.ListQueuesRequest:
		return []wire.Resource{{ARN: c.ARN("sqs", "*")}}
	case *sqs.GetQueueUrlRequest:
		return []wire.Resource{{ARN: namedARN(c, in)}}
	case *sqs.CreateQueueRequest:
		created := wire.Resource{ARN: c.ARN("sqs", *in.QueueName)}
		if len(in.Tags) > 0 {
			return []wire.Resource{created, {ARN: created.ARN, Action: "sqs:TagQueue"}}
		}
		return []wire.Resource{created}
	}
	return []wire.Resource{{ARN: arnOf(c, kit.Member(in, "QueueUrl"))}}
}

func namedARN(c *action.Call, in *sqs.GetQueueUrlRequest) string {
	return arn.Of("sqs", c.Region, cmp.Or(ptr.Val(in.QueueOwnerAWSAccountId), c.Account), *in.QueueName)
}

// policyOf implements kit.Service.ResourcePolicy.
func policyOf(c *action.Call, a arn.ARN) (owner, document string) {
	return a.Account, ptr.Val(store.Queues.Get(c, a.String())).Attributes["Policy"]
}

// gauges reports the metrics by which groups scale with the length of a queue.
func gauges(r store.Reader, set metric.Gauge) {
	now := r.Now()
	for q := range store.Queues.List(r) {
		n, age := queue.Count(r, q, now), 0
		for oldest := range store.QueueMessagesBySent.Prefix(r, store.Key(q.Contents, "")) {
			age = max(int(now.Sub(oldest.Sent).Seconds()), 0)
			break
		}

		for name, value := range map[string]int{
			"ApproximateNumberOfMessagesVisible": n.Visible, "ApproximateNumberOfMessagesNotVisible": n.InFlight,
			"ApproximateNumberOfMessagesDelayed": n.Delayed, "ApproximateAgeOfOldestMessage": age,
		} {
			set(q.Owned, metric.Named("AWS/SQS", name, "QueueName", q.Name), value)
		}
	}
}

// inRange checks a request's value for a setting that the queue has too, and returns the value that applies.
func inRange(q *model.Queue, s model.QueueSetting, member string, value *int64) (int64, error) {
	n := ptr.Or(value, q.Setting(s))
	if n < s.Min || n > s.Max {
		return 0, invalid("Value %d for parameter %s is invalid. It must be from %d to %d.", n, member, s.Min, s.Max)
	}
	return n, nil
}
