// Package sns has the part of Simple Notification Service that tells people and programs of alarms and events: topics, with
// subscriptions by mail and by webhook. Package eventbus sends the messages.
package sns

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

const (
	maxTopics        = 1000 // of an account in a region
	maxSubscriptions = 100  // of a topic
	maxTags          = 50
)

// New returns the service.
func New(env *kit.Env) kit.Service {
	addAlarmActions(env.Alarms)
	return kit.Service{
		API: sns.Service, Register: api{env}.register,
		Sensitive: map[string]string{"Subscribe": "Endpoint", "ConfirmSubscription": "Token"},
	}
}

type api struct{ *kit.Env }

func (d api) register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial ...string) wire.Spec {
		return wire.Spec{Service: "sns", Name: name, Mutates: mutates, Resource: "topic", Partial: strings.Join(partial, "")}
	}
	wire.Handle(r, spec("CreateTopic", true, "no FIFO topics or encryption; a policy is kept and decides nothing"), createTopic)
	wire.Handle(r, spec("DeleteTopic", true), deleteTopic)
	wire.Handle(r, spec("ListTopics", false), listTopics)
	wire.Handle(r, spec("GetTopicAttributes", false), topicAttributes)
	wire.Handle(r, spec("SetTopicAttributes", true), setTopicAttribute)
	wire.Handle(r, spec("TagResource", true), tag)
	wire.Handle(r, spec("UntagResource", true), untag)
	wire.Handle(r, spec("ListTagsForResource", false), listTags)
	wire.Handle(r, spec("Subscribe", true, "http, https, email and email-json; no filter policies"), d.subscribe)
	wire.Handle(r, spec("ConfirmSubscription", true), confirm)
	wire.Handle(r, spec("Unsubscribe", true), unsubscribe)
	wire.Handle(r, spec("ListSubscriptions", false), listSubscriptions)
	wire.Handle(r, spec("ListSubscriptionsByTopic", false), listByTopic)
	wire.Handle(r, spec("GetSubscriptionAttributes", false), subscriptionAttributes)
	wire.Handle(r, spec("SetSubscriptionAttributes", true), setSubscriptionAttribute)
	wire.Handle(r, spec("Publish", true, "to topics; messages are not signed"), publish)
	r.ResourcesOf("sns", resources)
}

func topicARN(c *action.Call, name string) string {
	return c.ARN("sns", name)
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameter", "Invalid parameter: "+format, args...)
}

// resources says which topic a request is about. Rights on a subscription are those on its topic.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	request := reflect.ValueOf(in).Elem()
	said := func(member string) string {
		if f := request.FieldByName(member); f.IsValid() {
			return ptr.Val(f.Interface().(*string))
		}
		return ""
	}
	out := wire.Resource{ARN: cmp.Or(said("TopicArn"), said("TargetArn"), said("ResourceArn")), Keys: map[string][]string{}}
	if s := said("SubscriptionArn"); s != "" {
		out.ARN = s[:max(strings.LastIndex(s, ":"), 0)]
	} else if name == "CreateTopic" {
		out.ARN = topicARN(c, said("Name"))
	}
	if out.ARN == "" {
		return nil
	}
	if t, err := findTopic(c, out.ARN); err == nil {
		for key, value := range t.Tags {
			out.Keys["aws:ResourceTag/"+key] = []string{value}
		}
	}
	if tags := request.FieldByName("Tags"); tags.IsValid() {
		for _, t := range tags.Interface().([]*sns.Tag) {
			out.Keys["aws:TagKeys"] = append(out.Keys["aws:TagKeys"], ptr.Val(t.Key))
			out.Keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
		}
	}
	if name == "Subscribe" {
		out.Keys["sns:Protocol"], out.Keys["sns:Endpoint"] = []string{said("Protocol")}, []string{said("Endpoint")}
	}
	return []wire.Resource{out}
}

// findTopic returns a copy of a topic of the caller's.
func findTopic(c *action.Call, arn string) (*model.Topic, error) {
	t := store.Topics.Get(c, arn)
	if t == nil || t.Owned != c.Owner() {
		return nil, apierr.WithStatus(404, "NotFound", "Topic does not exist")
	}
	next := *t
	next.Tags, next.Attributes = t.Tags.Clone(), model.Tags(t.Attributes).Clone()
	return &next, nil
}

var topicName = regexp.MustCompile(`^[\w-]{1,256}$`)

func createTopic(c *action.Call, in *sns.CreateTopicInput) (*sns.CreateTopicResponse, error) {
	t := &model.Topic{ID: topicARN(c, *in.Name), Owned: c.Owner(), Attributes: map[string]string{}, Tags: model.Tags{}}
	if !topicName.MatchString(*in.Name) {
		return nil, invalid("Topic Name. It has up to 256 letters, digits, hyphens and underscores; there are no FIFO topics.")
	}
	if ptr.Val(in.DataProtectionPolicy) != "" {
		return nil, invalid("DataProtectionPolicy is not supported.")
	}
	for _, name := range slices.Sorted(maps.Keys(in.Attributes)) {
		if err := setAttribute(t, name, in.Attributes[name]); err != nil {
			return nil, err
		}
	}
	if err := addTags(t, in.Tags); err != nil {
		return nil, err
	}
	out := &sns.CreateTopicResponse{TopicArn: &t.ID}
	switch old := store.Topics.Get(c, t.ID); {
	case old != nil && (len(t.Attributes) > 0 && !maps.Equal(old.Attributes, t.Attributes) || len(t.Tags) > 0 && !maps.Equal(old.Tags, t.Tags)):
		return nil, invalid("Topic already exists with different attributes or tags.")
	case old != nil:
		return out, nil
	case store.Topics.Count(c, "owner", store.Key(c.Account, c.Region)) >= maxTopics:
		return nil, apierr.WithStatus(403, "TopicLimitExceeded", "The account has %d topics, which is the most that it may have.", maxTopics)
	}
	return out, store.Topics.Put(c.Tx, t)
}

// setAttribute takes what can be set. Of what Mica lacks it takes the values that turn it off, which Terraform sends.
func setAttribute(t *model.Topic, name, value string) error {
	switch {
	case name == "Policy" && value != "" && (len(value) > 30<<10 || !json.Valid([]byte(value))):
		return invalid("Policy is not JSON of 30 KB at most.")
	case name == "DisplayName" && len(value) > 100:
		return invalid("DisplayName has more than 100 characters.")
	case value == "", value == "false", value == "0":
		delete(t.Attributes, name)
	case name == "Policy", name == "DisplayName":
		t.Attributes[name] = value
	default:
		return invalid("The attribute %.100s is not supported. Topics have DisplayName and Policy.", name)
	}
	return nil
}

func deleteTopic(c *action.Call, in *sns.DeleteTopicInput) (*sns.DeleteTopicResult, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err != nil {
		return nil, nil // deleting it again is no error
	}
	for s := range store.Subscriptions.By(c, "topic", t.ID) {
		if err := store.Subscriptions.Delete(c.Tx, s.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.Topics.Delete(c.Tx, t.ID)
}

// page is the next hundred of a listing.
func page(c *action.Call, of string, token *string) (wire.Page, error) {
	p, err := wire.PageLimits{Min: 1, Max: 100}.Page(store.Key(of, c.Account, c.Region), 0, new(int64(100)), token)
	if err != nil {
		return p, invalid("NextToken")
	}
	return p, nil
}

func listTopics(c *action.Call, in *sns.ListTopicsInput) (*sns.ListTopicsResponse, error) {
	p, err := page(c, "ListTopics", in.NextToken)
	if err != nil {
		return nil, err
	}
	rows, next := wire.Take(p, store.Topics.By(c, "owner", store.Key(c.Account, c.Region)), func(t *model.Topic) string { return t.ID }, func(*model.Topic) bool { return true })
	out := &sns.ListTopicsResponse{Topics: []*sns.Topic{}, NextToken: next}
	for _, t := range rows {
		out.Topics = append(out.Topics, &sns.Topic{TopicArn: &t.ID})
	}
	return out, nil
}

func topicAttributes(c *action.Call, in *sns.GetTopicAttributesInput) (*sns.GetTopicAttributesResponse, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err != nil {
		return nil, err
	}
	confirmed := map[bool]int{}
	for s := range store.Subscriptions.By(c, "topic", t.ID) {
		confirmed[s.Confirmed]++
	}
	out := map[string]string{
		"TopicArn": t.ID, "Owner": t.Account, "DisplayName": "", "SubscriptionsConfirmed": strconv.Itoa(confirmed[true]), "SubscriptionsPending": strconv.Itoa(confirmed[false]), "SubscriptionsDeleted": "0",
		"Policy": fmt.Sprintf(`{"Version":"2008-10-17","Id":"__default_policy_ID","Statement":[{"Sid":"__default_statement_ID","Effect":"Allow","Principal":{"AWS":"*"},`+
			`"Action":["SNS:Publish","SNS:Subscribe"],"Resource":%q,"Condition":{"StringEquals":{"AWS:SourceOwner":%q}}}]}`, t.ID, t.Account),
	}
	maps.Copy(out, t.Attributes)
	return &sns.GetTopicAttributesResponse{Attributes: out}, nil
}

func setTopicAttribute(c *action.Call, in *sns.SetTopicAttributesInput) (*sns.SetTopicAttributesResult, error) {
	t, err := findTopic(c, *in.TopicArn)
	if err == nil {
		err = setAttribute(t, *in.AttributeName, ptr.Val(in.AttributeValue))
	}
	if err != nil {
		return nil, err
	}
	return nil, store.Topics.Put(c.Tx, t)
}

func addTags(t *model.Topic, tags []*sns.Tag) error {
	for _, x := range tags {
		key, value := ptr.Val(x.Key), ptr.Val(x.Value)
		if strings.HasPrefix(strings.ToLower(key), "aws:") || utf8.RuneCountInString(key) > 128 || utf8.RuneCountInString(value) > 256 {
			return invalid("Tags. A key has up to 128 characters and does not begin with aws:, a value has up to 256.")
		}
		t.Tags[key] = value
	}
	if len(t.Tags) > maxTags {
		return apierr.New("TagLimitExceeded", "A topic has %d tags at most.", maxTags)
	}
	return nil
}

// tagged is findTopic with the code that the actions on tags have.
func tagged(c *action.Call, arn string) (*model.Topic, error) {
	t, err := findTopic(c, arn)
	if err != nil {
		return nil, apierr.WithStatus(404, "ResourceNotFound", "Resource does not exist")
	}
	return t, nil
}

func tag(c *action.Call, in *sns.TagResourceRequest) (*sns.TagResourceResponse, error) {
	t, err := tagged(c, *in.ResourceArn)
	if err == nil {
		err = addTags(t, in.Tags)
	}
	if err != nil {
		return nil, err
	}
	return &sns.TagResourceResponse{}, store.Topics.Put(c.Tx, t)
}

func untag(c *action.Call, in *sns.UntagResourceRequest) (*sns.UntagResourceResponse, error) {
	t, err := tagged(c, *in.ResourceArn)
	if err != nil {
		return nil, err
	}
	for _, key := range in.TagKeys {
		delete(t.Tags, key)
	}
	return &sns.UntagResourceResponse{}, store.Topics.Put(c.Tx, t)
}

func listTags(c *action.Call, in *sns.ListTagsForResourceRequest) (*sns.ListTagsForResourceResponse, error) {
	t, err := tagged(c, *in.ResourceArn)
	if err != nil {
		return nil, err
	}
	out := &sns.ListTagsForResourceResponse{Tags: []*sns.Tag{}}
	for _, key := range slices.Sorted(maps.Keys(t.Tags)) {
		out.Tags = append(out.Tags, &sns.Tag{Key: &key, Value: new(t.Tags[key])})
	}
	return out, nil
}
