package sns

import (
	"crypto/rand"
	"crypto/subtle"
	"iter"
	"maps"
	"net/mail"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func isMail(protocol string) bool { return protocol == "email" || protocol == "email-json" }

func (d api) checkEndpoint(r store.Reader, protocol, endpoint string) error {
	switch {
	case protocol == "sqs" && !r.Knows(schema.Queues):
		return store.ErrUpgrading
	case protocol == "sqs":
		if !queue.IsARN(endpoint) {
			return invalid("Endpoint must be the ARN of an SQS queue.")
		}
	case isMail(protocol) && !d.Mail:
		return invalid("Protocol. Email is not configured. The operator must specify a mail server with --smtp.")
	case isMail(protocol):
		if a, err := mail.ParseAddress(endpoint); err != nil || a.Address != endpoint || len(endpoint) > 254 {
			return invalid("Email address")
		}
	case protocol == "http" || protocol == "https":
		if u, err := url.Parse(endpoint); err != nil || u.Scheme != protocol || u.Host == "" || len(endpoint) > 2048 {
			return invalid("Endpoint must be a URL of up to 2,048 characters that matches the protocol.")
		}
	default:
		return invalid("Protocol. Valid values are http, https, email, email-json and sqs.")
	}
	return nil
}

// subscribe requires confirmation of an email address. Otherwise any account could send mail to anybody from the
// operator's server. A webhook needs no confirmation, as with EventBridge rules. A queue's policy must allow each
// message.
func (d api) subscribe(c *action.Call, in *sns.SubscribeInput) (*sns.SubscribeResponse, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err == nil {
		err = d.checkEndpoint(c, *in.Protocol, ptr.Val(in.Endpoint))
	}
	if err != nil {
		return nil, err
	}
	s := &model.Subscription{ID: t.ID + ":" + ids.UUID(), Owned: t.Owned, Topic: t.ID, Protocol: *in.Protocol, Endpoint: *in.Endpoint, Confirmed: !isMail(*in.Protocol) || c.Account == d.Operator}
	for _, name := range slices.Sorted(maps.Keys(in.Attributes)) {
		if err := setDelivery(s, name, in.Attributes[name]); err != nil {
			return nil, err
		}
	}
	answer := func(s *model.Subscription) *sns.SubscribeResponse {
		if !s.Confirmed && !ptr.Val(in.ReturnSubscriptionArn) {
			return &sns.SubscribeResponse{SubscriptionArn: new("pending confirmation")}
		}
		return &sns.SubscribeResponse{SubscriptionArn: &s.ID}
	}
	others := slices.Collect(store.SubscriptionsByTopic.All(c, t.ID))
	for _, o := range others {
		if o.Protocol == s.Protocol && o.Endpoint == s.Endpoint {
			if len(in.Attributes) > 0 && o.Raw != s.Raw {
				return nil, invalid("Subscription already exists with different attributes.")
			}
			return answer(o), nil
		}
	}
	if len(others) >= maxSubscriptions {
		return nil, apierr.WithStatus(403, "SubscriptionLimitExceeded", "A topic can have at most %d subscriptions.", maxSubscriptions)
	}
	if !s.Confirmed {
		s.Token = rand.Text()
		if err := eventbus.AskToConfirm(c.Tx, s); err != nil {
			return nil, refusal(err)
		}
	}
	return answer(s), store.Subscriptions.Put(c.Tx, s)
}

func setDelivery(s *model.Subscription, name, value string) error {
	switch raw := strings.EqualFold(value, "true"); {
	case name == "RawMessageDelivery" && ((raw && !isMail(s.Protocol)) || strings.EqualFold(value, "false")):
		s.Raw = raw
	case name == "RawMessageDelivery":
		return invalid("RawMessageDelivery must be true or false, and must be false for email.")
	case value != "":
		return invalid("The attribute %.100s is not supported. The only supported subscription attribute is RawMessageDelivery.", name)
	}
	return nil
}

func confirm(c *action.Call, in *sns.ConfirmSubscriptionInput) (*sns.ConfirmSubscriptionResponse, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err != nil {
		return nil, err
	}
	for s := range store.SubscriptionsByTopic.All(c, t.ID) {
		if s.Token != "" && !store.Closed(s.Token) && subtle.ConstantTimeCompare([]byte(s.Token), []byte(*in.Token)) == 1 {
			next := *s
			next.Confirmed = true
			return &sns.ConfirmSubscriptionResponse{SubscriptionArn: &s.ID}, store.Subscriptions.Put(c.Tx, &next)
		}
	}
	return nil, invalid("Token")
}

// findSubscription returns a copy of one of the caller's subscriptions.
func findSubscription(c *action.Call, arn string) (*model.Subscription, error) {
	if s := store.Subscriptions.Get(c, arn); s != nil && s.Owned == c.Owner() {
		return new(*s), nil
	}
	return nil, apierr.WithStatus(404, "NotFound", "Subscription does not exist")
}

func unsubscribe(c *action.Call, in *sns.UnsubscribeInput) (*sns.UnsubscribeResult, error) {
	s, err := findSubscription(c, *in.SubscriptionArn)
	if err != nil {
		return nil, nil // it is gone already
	}
	return nil, store.Subscriptions.Delete(c.Tx, s.ID)
}

// shown is an endpoint without its password.
func shown(s *model.Subscription) string {
	if u, err := url.Parse(s.Endpoint); err == nil && u.User != nil {
		return strings.Replace(u.Redacted(), ":xxxxx@", ":****@", 1)
	}
	return s.Endpoint
}

func listing(c *action.Call, of string, all iter.Seq[*model.Subscription], token *string) ([]*sns.Subscription, *string, error) {
	rows, next, err := kit.Page(c, pager, nil, token, kit.Listing[*model.Subscription]{
		Name: of, Rows: all, Key: func(s *model.Subscription) string { return s.ID },
	})
	out := []*sns.Subscription{}
	for _, s := range rows {
		x := &sns.Subscription{SubscriptionArn: &s.ID, Owner: &s.Account, Protocol: &s.Protocol, Endpoint: new(shown(s)), TopicArn: &s.Topic}
		if !s.Confirmed {
			x.SubscriptionArn = new("PendingConfirmation")
		}
		out = append(out, x)
	}
	return out, next, err
}

func listSubscriptions(c *action.Call, in *sns.ListSubscriptionsInput) (*sns.ListSubscriptionsResponse, error) {
	all, next, err := listing(c, "ListSubscriptions", store.SubscriptionsByOwner.All(c, store.Key(c.Account, c.Region)), in.NextToken)
	return &sns.ListSubscriptionsResponse{Subscriptions: all, NextToken: next}, err
}

func listByTopic(c *action.Call, in *sns.ListSubscriptionsByTopicInput) (*sns.ListSubscriptionsByTopicResponse, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err != nil {
		return nil, err
	}
	all, next, err := listing(c, t.ID, store.SubscriptionsByTopic.All(c, t.ID), in.NextToken)
	return &sns.ListSubscriptionsByTopicResponse{Subscriptions: all, NextToken: next}, err
}

func subscriptionAttributes(c *action.Call, in *sns.GetSubscriptionAttributesInput) (*sns.GetSubscriptionAttributesResponse, error) {
	s, err := findSubscription(c, *in.SubscriptionArn)
	if err != nil {
		return nil, err
	}
	return &sns.GetSubscriptionAttributesResponse{Attributes: map[string]string{
		"SubscriptionArn": s.ID, "TopicArn": s.Topic, "Owner": s.Account, "Protocol": s.Protocol, "Endpoint": shown(s),
		"RawMessageDelivery": strconv.FormatBool(s.Raw), "PendingConfirmation": strconv.FormatBool(!s.Confirmed), "ConfirmationWasAuthenticated": strconv.FormatBool(s.Confirmed),
	}}, nil
}

func setSubscriptionAttribute(c *action.Call, in *sns.SetSubscriptionAttributesInput) (*sns.SetSubscriptionAttributesResult, error) {
	s, err := findSubscription(c, *in.SubscriptionArn)
	if err == nil {
		err = setDelivery(s, *in.AttributeName, ptr.Val(in.AttributeValue))
	}
	if err != nil {
		return nil, err
	}
	return nil, store.Subscriptions.Put(c.Tx, s)
}
