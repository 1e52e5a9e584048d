package eventbus

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// queued is a delivery's message for a queue. It is added in the transaction that deletes the delivery, so it arrives once.
type queued struct {
	queue   string
	message queue.Message
	from    Sender
	// permitted says that a user or role was allowed to send to the queue when the target was saved. Otherwise the queue's
	// policy must allow the service.
	permitted bool
}

// forQueue returns the message of a delivery whose target is a queue, or nil.
func forQueue(r store.Reader, d *model.Delivery) (*queued, error) {
	if d.Bucket != "" {
		return &queued{d.Target, queue.Message{Body: d.Event}, bucketSender(d.Bucket, d.Account), false}, nil
	}
	if d.Rule == "" && queue.IsARN(d.Target) {
		var about struct{ AutoScalingGroupARN string } // besides buckets, only lifecycle hooks send without a rule
		err := json.Unmarshal([]byte(d.Event), &about)
		return &queued{d.Target, queue.Message{Body: d.Event}, Sender{Service: "autoscaling", Source: about.AutoScalingGroupARN}, true}, err
	}

	if s := store.Subscriptions.Get(r, d.Rule); s != nil && s.Protocol == "sqs" {
		m, err := notificationFor(s, d.Event)
		return &queued{s.Endpoint, m, Sender{Service: "sns", Source: s.Topic}, false}, err
	}

	rule, t := target(r, d)
	if rule == nil || !queue.IsARN(t.ARN) {
		return nil, nil
	}
	body, err := targetInput(rule, t, newSource([]byte(d.Event)))
	return &queued{t.ARN, queue.Message{Body: string(body)}, Sender{Service: "events", Source: RuleARN(rule)}, t.Role != ""}, err
}

// notificationFor returns what a subscribed queue gets of a topic's message.
func notificationFor(s *model.Subscription, text string) (queue.Message, error) {
	if !s.Raw {
		return queue.Message{Body: text}, nil
	}
	var m Message
	if err := json.Unmarshal([]byte(text), &m); err != nil {
		return queue.Message{}, err
	}

	raw := queue.Message{Body: m.Message, Attributes: map[string]queue.Attribute{}}
	for name, a := range m.MessageAttributes {
		value := queue.Attribute{Type: a.Type, Value: []byte(a.Value)}
		if value.IsBinary() {
			value.Value, _ = base64.StdEncoding.DecodeString(a.Value) // Publish has encoded it
		}
		raw.Attributes[name] = value
	}
	return raw, nil
}

// authorize evaluates the queue's policy. It runs outside the transaction, because the policy's owner chooses its cost.
func (m *queued) authorize(r store.Reader, account string) error {
	q := store.Queues.Get(r, m.queue)
	if q == nil {
		return final(fmt.Errorf("the queue %s does not exist", m.queue))
	}

	effect := m.from.decide(q.Attributes["Policy"], "sqs:SendMessage", q.ID)
	if effect == policy.Allowed || (effect != policy.ExplicitDeny && m.permitted && q.Account == account) {
		return nil
	}
	return final(fmt.Errorf("the policy of the queue %s does not allow sqs:SendMessage for %s.amazonaws.com", q.ID, m.from.Service))
}

// add puts the message into its queue. A failure of the delivery is returned in failed, and leaves the transaction usable.
func (m *queued) add(tx *store.Tx) (failed, err error) {
	q := store.Queues.Get(tx, m.queue)
	switch {
	case q == nil:
		return final(fmt.Errorf("the queue %s does not exist", m.queue)), nil
	case store.Accounts.Get(tx, q.Account).Locked():
		return fmt.Errorf("the account of the queue %s is suspended", q.ID), nil
	}

	_, err = queue.Add(tx, q, m.message, m.from.Service+".amazonaws.com", q.Setting(model.QueueDelay))
	switch {
	case errors.Is(err, queue.ErrTooLong):
		return final(err), nil
	case errors.Is(err, queue.ErrFull):
		return err, nil
	}
	return nil, err
}
