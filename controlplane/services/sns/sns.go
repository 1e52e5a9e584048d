// Package sns has the part of Simple Notification Service that delivers alarms and events: topics with email, webhook
// and queue subscriptions. Package eventbus sends the messages.
package sns

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxTopics        = 1000 // of an account in a region
	maxSubscriptions = 100  // of a topic
)

var (
	tagRule = kit.TagRule{Invalid: "InvalidParameter", TooMany: "TagLimitExceeded"}
	pager   = kit.Pager{Max: 100, Invalid: "InvalidParameter"}
)

// New returns the service.
func New(env *kit.Env) kit.Service {
	addAlarmActions(env.Alarms)
	return kit.Service{
		API: sns.Service, Register: api{env}.register, Taggable: taggable, TagIndex: tagIndex, ResourcePolicy: policyOf,
		Sensitive: map[string]string{"Subscribe": "Endpoint", "ConfirmSubscription": "Token"},
		Reading: kit.Reading{
			ReadOnly: []string{"Get*", "List*"},
			ViewOnly: []string{"List*"},
		},
	}
}

type api struct{ *kit.Env }

func (d api) register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial ...string) wire.Spec {
		return wire.Spec{Service: "sns", Name: name, Mutates: mutates, Resource: "topic", Partial: strings.Join(partial, "")}
	}
	wire.Handle(r, spec("CreateTopic", true, "no FIFO topics or encryption; a policy can allow other accounts only to publish"), createTopic)
	wire.Handle(r, spec("DeleteTopic", true), deleteTopic)
	wire.Handle(r, spec("ListTopics", false), listTopics)
	wire.Handle(r, spec("GetTopicAttributes", false), topicAttributes)
	wire.Handle(r, spec("SetTopicAttributes", true), setTopicAttribute)
	wire.Handle(r, spec("Subscribe", true, "http, https, email, email-json and sqs only; no filter policies"), d.subscribe)
	wire.Handle(r, spec("ConfirmSubscription", true), confirm)
	wire.Handle(r, spec("Unsubscribe", true), unsubscribe)
	wire.Handle(r, spec("ListSubscriptions", false), listSubscriptions)
	wire.Handle(r, spec("ListSubscriptionsByTopic", false), listByTopic)
	wire.Handle(r, spec("GetSubscriptionAttributes", false), subscriptionAttributes)
	wire.Handle(r, spec("SetSubscriptionAttributes", true), setSubscriptionAttribute)
	wire.Handle(r, spec("Publish", true, "topics only; messages are not signed"), publish)
	r.ResourcesOf("sns", resources)
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameter", "Invalid parameter: "+format, args...)
}

// resources says which topic a request is about. The permissions on a subscription are those on its topic.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	subscription := kit.Member(in, "SubscriptionArn")
	subscribed := subscription[:max(strings.LastIndex(subscription, ":"), 0)]
	topic := wire.Resource{ARN: cmp.Or(kit.Member(in, "TopicArn", "TargetArn", "ResourceArn"), subscribed, "*")}
	switch in := in.(type) {
	case *sns.CreateTopicInput:
		topic.ARN = c.ARN("sns", *in.Name)
		if len(in.Tags) > 0 {
			return []wire.Resource{topic, {ARN: topic.ARN, Action: "sns:TagResource"}}
		}
	case *sns.SubscribeInput:
		topic = topic.With("sns:Protocol", *in.Protocol).With("sns:Endpoint", ptr.Val(in.Endpoint))
	}
	return []wire.Resource{topic}
}

var errNoTopic = apierr.WithStatus(404, "NotFound", "Topic does not exist")

// policyOf implements kit.Service.ResourcePolicy.
func policyOf(c *action.Call, a arn.ARN) (owner, document string) {
	if document = ptr.Val(store.Topics.Get(c, a.String())).Attributes["Policy"]; document != "" && !iam.IsResourcePolicy(document) {
		document = ""
	}
	return a.Account, document
}

// findTopic returns a copy of one of the caller's topics.
func findTopic(c *action.Call, id string) (*model.Topic, error) {
	t := store.Topics.Get(c, id)
	if t == nil || t.Owned != c.Owner() {
		return nil, errNoTopic
	}
	next := *t
	next.Attributes = model.Tags(t.Attributes).Clone()
	return &next, nil
}

var topicName = lazy.Regexp(`^[\w-]{1,256}$`)

func createTopic(c *action.Call, in *sns.CreateTopicInput) (_ *sns.CreateTopicResponse, err error) {
	t := &model.Topic{ID: c.ARN("sns", *in.Name), Owned: c.Owner(), Attributes: map[string]string{}}
	if !topicName.MatchString(*in.Name) {
		return nil, invalid("Topic Name. It must consist of up to 256 letters, digits, hyphens and underscores. FIFO topics are not supported.")
	}
	for _, name := range slices.Sorted(maps.Keys(in.Attributes)) {
		if err := setAttribute(c, t, name, in.Attributes[name]); err != nil {
			return nil, err
		}
	}
	if t.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	out := &sns.CreateTopicResponse{TopicArn: &t.ID}
	switch old := store.Topics.Get(c, t.ID); {
	case old != nil && (!hasAttributes(old, t.Attributes) || (len(t.Tags) > 0 && !maps.Equal(old.Tags, t.Tags))):
		return nil, invalid("Topic already exists with different attributes or tags.")
	case old != nil:
		return out, nil
	case store.TopicsByOwner.Count(c, store.Key(c.Account, c.Region)) >= maxTopics:
		return nil, apierr.WithStatus(403, "TopicLimitExceeded", "The account already has %d topics, the maximum allowed.", maxTopics)
	}
	return out, store.Topics.Put(c.Tx, t)
}

func hasAttributes(t *model.Topic, want map[string]string) bool {
	for name, value := range want {
		if t.Attributes[name] != value {
			return false
		}
	}
	return true
}

// setAttribute sets DisplayName or Policy. Other attributes accept only the values that turn them off, which Terraform sends.
// KmsMasterKeyId and the feedback roles would need kit.UseKey and kit.PassRole in resources before they could be accepted.
func setAttribute(c *action.Call, t *model.Topic, name, value string) error {
	supported := name == "Policy" || name == "DisplayName"
	switch {
	case value == "", !supported && (value == "false" || value == "0"):
		delete(t.Attributes, name)
	case !supported:
		return invalid("The attribute %.100s is not supported. The supported topic attributes are DisplayName and Policy.", name)
	case name == "Policy" && len(value) > 30<<10:
		return invalid("Policy must be a JSON object of at most 30 KB.")
	case name == "Policy":
		bound, err := iam.BindPolicy(c, policy.Resource, value)
		if err != nil {
			return invalid("Policy is not valid, or names a principal that does not exist: %.500s", err.Error())
		}
		t.Attributes[name] = bound
	case name == "DisplayName" && utf8.RuneCountInString(value) > 100:
		return invalid("DisplayName must not exceed 100 characters.")
	default:
		t.Attributes[name] = value
	}
	return nil
}

func deleteTopic(c *action.Call, in *sns.DeleteTopicInput) (*sns.DeleteTopicResult, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err != nil {
		return nil, nil // deleting it again is no error
	}
	for s := range store.SubscriptionsByTopic.All(c, t.ID) {
		if err := store.Subscriptions.Delete(c.Tx, s.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.Topics.Delete(c.Tx, t.ID)
}

func listTopics(c *action.Call, in *sns.ListTopicsInput) (*sns.ListTopicsResponse, error) {
	rows, next, err := kit.Page(c, pager, nil, in.NextToken, kit.Listing[*model.Topic]{
		Name: "ListTopics", Rows: store.TopicsByOwner.All(c, store.Key(c.Account, c.Region)), Key: func(t *model.Topic) string { return t.ID },
	})
	topics := kit.Map(rows, func(t *model.Topic) *sns.Topic { return &sns.Topic{TopicArn: &t.ID} })
	return &sns.ListTopicsResponse{Topics: topics, NextToken: next}, err
}

func topicAttributes(c *action.Call, in *sns.GetTopicAttributesInput) (*sns.GetTopicAttributesResponse, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err != nil {
		return nil, err
	}
	confirmed := map[bool]int{}
	for s := range store.SubscriptionsByTopic.All(c, t.ID) {
		confirmed[s.Confirmed]++
	}
	out := map[string]string{
		"TopicArn": t.ID, "Owner": t.Account, "DisplayName": "", "SubscriptionsConfirmed": strconv.Itoa(confirmed[true]), "SubscriptionsPending": strconv.Itoa(confirmed[false]), "SubscriptionsDeleted": "0",
		"Policy": fmt.Sprintf(`{"Version":"2008-10-17","Id":"__default_policy_ID","Statement":[{"Sid":"__default_statement_ID","Effect":"Allow","Principal":{"AWS":"*"},`+
			`"Action":["SNS:Publish","SNS:Subscribe"],"Resource":%q,"Condition":{"StringEquals":{"AWS:SourceOwner":%q}}}]}`, t.ID, t.Account),
	}
	maps.Copy(out, t.Attributes)
	out["Policy"] = iam.ShowPolicy(c, policy.Resource, out["Policy"])
	return &sns.GetTopicAttributesResponse{Attributes: out}, nil
}

func setTopicAttribute(c *action.Call, in *sns.SetTopicAttributesInput) (*sns.SetTopicAttributesResult, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err == nil {
		err = setAttribute(c, t, *in.AttributeName, ptr.Val(in.AttributeValue))
	}
	if err != nil {
		return nil, err
	}
	return nil, store.Topics.Put(c.Tx, t)
}

// tagged is findTopic with the error code of the tag actions.
func tagged(c *action.Call, id string) (*model.Topic, error) {
	t, err := findTopic(c, id)
	if err != nil {
		return nil, apierr.WithStatus(404, "ResourceNotFound", "Resource does not exist")
	}
	return t, nil
}

var taggable = kit.Taggable[model.Topic]{
	Rule: tagRule, Table: store.Topics, Find: tagged,
	Tags: func(row *model.Topic) *model.Tags { return &row.Tags },
}
