package eventbus

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/bounded"
)

// Message is the notification that subscriptions receive. Its fields have SNS's names.
type Message struct {
	Type              string
	MessageID         string `json:"MessageId"`
	TopicARN          string `json:"TopicArn"`
	Subject           string `json:",omitempty"`
	Message           string
	Timestamp         string
	MessageAttributes map[string]Attribute `json:",omitempty"`

	// From is set if a service publishes the message. A user's request has already been authorized.
	From Sender `json:"-"`
}

// Sender is a service, such as cloudwatch, and the ARN of the resource for which it publishes.
type Sender struct {
	Service, Source string

	account string // of a Source whose ARN has none
}

// decide evaluates a resource policy for an action of the service.
func (s Sender) decide(document, action, resource string) policy.Effect {
	if s.Service == "" || document == "" {
		return policy.ImplicitDeny
	}
	parsed, err := resourcePolicies.Get(func() (*policy.Policy, error) { return policy.Parse(policy.Resource, document) }, document)
	if err != nil { // earlier releases stored any JSON for topics
		return policy.ImplicitDeny
	}

	service := s.Service + ".amazonaws.com"
	source, _ := arn.Parse(s.Source)
	request := &policy.Request{
		Principal: policy.Principal{Kind: policy.Service, Name: service}, Action: action, Resource: resource,
		Context: policy.ServiceContext(service, cmp.Or(source.Account, s.account), s.Source),
	}
	return policy.Decide(request, &policy.Policies{Resource: &policy.Attached{Policy: parsed}}).Effect
}

var resourcePolicies = bounded.Memo[*policy.Policy]{Bytes: 4 << 20}

// Attribute is a message attribute that the publisher sets.
type Attribute struct{ Type, Value string }

const (
	notification = "Notification"
	confirmation = "SubscriptionConfirmation"
)

// Errors of Publish, after which nothing was written.
var (
	ErrNoTopic = errors.New("the topic does not exist")
	// ErrDenied is also an ErrNoTopic, because the service cannot use the topic either way.
	ErrDenied  = fmt.Errorf("the topic's policy denies the service%.0w", ErrNoTopic)
	ErrBacklog = fmt.Errorf("the account already has %d messages and events, or %d MiB, waiting for delivery", maxUnsent, maxUnsentBytes>>20)
)

// These limit an account's deliveries that wait for their targets.
const (
	maxUnsent      = 10_000
	maxUnsentBytes = 32 << 20
)

func hasBacklog(r store.Reader, account string) bool {
	return store.DeliveriesByAccount.Count(r, account) >= maxUnsent || store.Deliveries.Bytes(r, account) >= maxUnsentBytes
}

// IsTopicOf reports whether an ARN has the form of one of an account's topics in a region.
func IsTopicOf(owner model.Owned, text string) bool {
	a, ok := parseTopic(text)
	return ok && a.Region == owner.Region && a.Account == owner.Account && len(a.Resource) <= 256 && !strings.Contains(a.Resource, ":")
}

// parseTopic parses an ARN, and reports whether it is an ARN of SNS.
func parseTopic(text string) (arn.ARN, bool) {
	a, ok := arn.Parse(text)
	return a, ok && a.Service == "sns"
}

// Publish queues a message for the confirmed subscriptions of one of the owner's topics, and returns the message ID.
// texts overrides m.Message for some protocols.
func Publish(tx *store.Tx, owner model.Owned, m Message, texts map[string]string) (id string, err error) {
	if t := store.Topics.Get(tx, m.TopicARN); t == nil || t.Owned != owner {
		return "", ErrNoTopic
	} else if m.From.decide(t.Attributes["Policy"], "sns:Publish", t.ID) == policy.ExplicitDeny {
		return "", ErrDenied // within an account, services need no Allow
	}
	if hasBacklog(tx, owner.Account) {
		return "", ErrBacklog
	}
	m.Type, m.MessageID = notification, ids.UUID()
	for s := range store.SubscriptionsByTopic.All(tx, m.TopicARN) {
		its := m
		if text, ok := texts[s.Protocol]; ok {
			its.Message = text
		}
		if s.Confirmed {
			err = errors.Join(err, enqueue(tx, s, its))
		}
	}
	return m.MessageID, err
}

// Notify sends a value as JSON to a topic or a queue. It is for a service's own notifications, where a missing topic or
// a backlog must not fail the operation.
func Notify(tx *store.Tx, owner model.Owned, from Sender, to, subject string, value any) error {
	text, err := json.Marshal(value)
	if err == nil && queue.IsARN(to) {
		err = Post(tx, owner, to, text)
	} else if err == nil {
		_, err = Publish(tx, owner, Message{TopicARN: to, Subject: subject, Message: string(text), From: from}, nil)
	}
	if errors.Is(err, ErrNoTopic) || errors.Is(err, ErrBacklog) {
		return nil
	}
	return err
}

// AskToConfirm has a new subscription's token mailed to its address.
func AskToConfirm(tx *store.Tx, s *model.Subscription) error {
	if hasBacklog(tx, s.Account) {
		return ErrBacklog
	}
	return enqueue(tx, s, Message{Type: confirmation, MessageID: ids.UUID(), TopicARN: s.Topic})
}

func enqueue(tx *store.Tx, s *model.Subscription, m Message) error {
	m.Timestamp = tx.Now().UTC().Format("2006-01-02T15:04:05.000Z")
	text, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return store.Deliveries.Put(tx, &model.Delivery{ID: store.Key(m.MessageID, s.ID), Owned: s.Owned, Rule: s.ID, Target: s.Protocol, Event: string(text), Made: tx.Now(), Next: tx.Now()})
}

// Post sends a JSON document to a webhook or a queue. An error means that nothing was written. A queue of the owner needs no
// policy for this, so the caller must have checked sqs:SendMessage.
func Post(tx *store.Tx, owner model.Owned, to string, document []byte) error {
	if hasBacklog(tx, owner.Account) {
		return ErrBacklog
	}
	return store.Deliveries.Put(tx, &model.Delivery{ID: ids.UUID(), Owned: owner, Target: to, Event: string(document), Made: tx.Now(), Next: tx.Now()})
}

// messageTries is the retry policy for topics' messages and for documents that are posted without a rule. They are
// retried for a day.
var messageTries = model.EventTarget{Retries: 200, MaxAge: 24 * time.Hour}

// toSubscriber sends a message by the subscription's protocol.
func (t *Targets) toSubscriber(ctx context.Context, s *model.Subscription, text string) error {
	var m Message
	if err := json.Unmarshal([]byte(text), &m); err != nil {
		return final(err)
	}
	if store.Closed(s.Endpoint) {
		return errors.New("the key that encrypted the endpoint is not available on this server")
	}
	switch {
	case m.Type == confirmation && !t.unasked.allow(s.Account):
		return errUnasked
	case m.Type == confirmation:
		return t.Mail.Send(ctx, s.Endpoint, "Confirm your subscription", fmt.Sprintf("This address was subscribed to the topic\n%s\n\nTo confirm, run this command or forward it to the person who subscribed you:\n\n"+
			"aws sns confirm-subscription --region %s --topic-arn %[1]s --token %[3]s\n\nIf you do not want to subscribe, ignore this email.\n", s.Topic, s.Region, s.Token))
	case s.Protocol == "email":
		return t.Mail.Send(ctx, s.Endpoint, m.Subject, m.Message+"\n\n-- \nSubscription: "+s.ID+"\n")
	case s.Protocol == "email-json":
		return t.Mail.Send(ctx, s.Endpoint, m.Subject, text)
	}
	u, err := url.Parse(s.Endpoint)
	if err != nil {
		return ErrFinal // the error would have the URL in it
	}
	headers := map[string]string{
		"Content-Type": "text/plain; charset=UTF-8", "x-amz-sns-message-type": m.Type, "x-amz-sns-message-id": m.MessageID, "x-amz-sns-topic-arn": s.Topic, "x-amz-sns-subscription-arn": s.ID,
	}
	if u.User != nil {
		password, _ := u.User.Password()
		headers["Authorization"], u.User = "Basic "+base64.StdEncoding.EncodeToString([]byte(u.User.Username()+":"+password)), nil
	}
	if s.Raw {
		text, headers["x-amz-sns-rawdelivery"] = m.Message, "true"
	}
	return t.post(ctx, &model.EventTarget{ARN: u.String(), Headers: headers}, []byte(text))
}
