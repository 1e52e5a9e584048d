package sns_test

import (
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

// No test here sends anything: messages only reach the table of deliveries.
const (
	setAttribute = `SetTopicAttributes {"TopicArn":"$topic","AttributeName":%q,"AttributeValue":%q}`
	subscribe    = `Subscribe {"TopicArn":"$topic","Protocol":%q,"Endpoint":%q}`
	publish      = `Publish {"TopicArn":"$topic",%s}`
)

// setup creates the topic $topic, which has the tag team=a and the subscription $hook.
func setup(t *testing.T, mail bool) *servicetest.Caller {
	c := servicetest.NewCaller(t, "sns", func(cfg *services.Config) { cfg.Mail = mail })
	c.Vars["topic"] = c.Do(`CreateTopic {"Name":"alerts","Tags":[{"Key":"team","Value":"a"}]}`).Get("TopicArn")
	c.Vars["hook"] = c.Do(subscribe, "https", "https://user:secret@hook.example/").Get("SubscriptionArn")
	return c
}

func TestCreateTopic(t *testing.T) {
	c := setup(t, false)
	for _, name := range []string{"a.fifo", "a:b", "a b", strings.Repeat("x", 257)} {
		c.Refused("InvalidParameter: Topic Name", `CreateTopic {"Name":%q}`, name)
	}
	c.Refused("Unsupported: DataProtectionPolicy", `CreateTopic {"Name":"a","DataProtectionPolicy":"{}"}`)

	c.Do(setAttribute, "DisplayName", "Alerts")
	c.Do(setAttribute, "Policy", `{"Statement":{"Effect":"Allow","Principal":"*","Action":"sns:Publish","Resource":"*"}}`)
	c.Do(`CreateTopic {"Name":"alerts","Attributes":{"DisplayName":"Alerts"}}`).Want("TopicArn", c.Vars["topic"])
	c.Refused("InvalidParameter: already exists", `CreateTopic {"Name":"alerts","Attributes":{"DisplayName":"Other"}}`)
	c.Refused("InvalidParameter: already exists", `CreateTopic {"Name":"alerts","Tags":[{"Key":"team","Value":"b"}]}`)
}

func TestTopicAttributes(t *testing.T) {
	c := setup(t, false)
	for _, name := range []string{"0", "false", strings.Repeat("警", 100), ""} {
		c.Do(setAttribute, "DisplayName", name)
		c.Do(`GetTopicAttributes {"TopicArn":"$topic"}`).Want("Attributes.DisplayName", name)
	}
	c.Refused("InvalidParameter: DisplayName", setAttribute, "DisplayName", strings.Repeat("x", 101))
	for _, policy := range []string{"{", "0", "[]", `{"Id":"` + strings.Repeat("x", 30<<10) + `"}`} {
		c.Refused("InvalidParameter: Policy", setAttribute, "Policy", policy)
	}
	c.Do(setAttribute, "FifoTopic", "false")
	c.Refused("InvalidParameter: not supported", setAttribute, "FifoTopic", "true")
}

// The conformance tests do not see keys and roles inside maps. Accepting one of these requires adding its permission.
func TestAttributesThatNameKeysOrRolesAreRefused(t *testing.T) {
	c := setup(t, false)
	const role = "arn:aws:iam::" + servicetest.Account + ":role/admin"
	attributes := map[string]string{"KmsMasterKeyId": "alias/secret"}
	for _, protocol := range []string{"HTTP", "Application", "Firehose", "Lambda", "SQS"} {
		attributes[protocol+"SuccessFeedbackRoleArn"], attributes[protocol+"FailureFeedbackRoleArn"] = role, role
	}
	for name, value := range attributes {
		c.Refused("InvalidParameter: "+name, setAttribute, name, value)
		c.Refused("InvalidParameter: "+name, `CreateTopic {"Name":"a","Attributes":{%q:%q}}`, name, value)
	}
	c.Refused("InvalidParameter: SubscriptionRoleArn",
		`Subscribe {"TopicArn":"$topic","Protocol":"http","Endpoint":"http://a.example","Attributes":{"SubscriptionRoleArn":%q}}`, role)
	c.Refused("InvalidParameter: SubscriptionRoleArn",
		`SetSubscriptionAttributes {"SubscriptionArn":"$hook","AttributeName":"SubscriptionRoleArn","AttributeValue":%q}`, role)
}

func TestSubscribeRefusals(t *testing.T) {
	c := setup(t, false)
	c.Refused("InvalidParameter: --smtp", subscribe, "email", "a@b.example")
	c.Refused("InvalidParameter: Protocol", subscribe, "lambda", "function")
	c.Refused("InvalidParameter: ARN of an SQS queue", subscribe, "sqs", "queue")
	c.Refused("InvalidParameter: Endpoint", `Subscribe {"TopicArn":"$topic","Protocol":"http"}`)
	for _, endpoint := range []string{"http://a.example", "https://", "https://a.example/" + strings.Repeat("x", 2048)} {
		c.Refused("InvalidParameter: Endpoint", subscribe, "https", endpoint)
	}
	c.Do(subscribe, "https", "https://user:secret@hook.example/").Want("SubscriptionArn", c.Vars["hook"])
	c.Refused("InvalidParameter: already exists",
		`Subscribe {"TopicArn":"$topic","Protocol":"https","Endpoint":"https://user:secret@hook.example/","Attributes":{"RawMessageDelivery":"true"}}`)
	c.Refused("InvalidParameter: true or false",
		`SetSubscriptionAttributes {"SubscriptionArn":"$hook","AttributeName":"RawMessageDelivery","AttributeValue":"yes"}`)
	c.Do(`GetSubscriptionAttributes {"SubscriptionArn":"$hook"}`).Want("Attributes.Endpoint", "https://user:****@hook.example/")
}

func TestMailNeedsConfirmation(t *testing.T) {
	c := setup(t, true)
	for _, address := range []string{"nobody", "A <a@b.example>", "a@b.example, c@d.example"} {
		c.Refused("InvalidParameter: Email", subscribe, "email", address)
	}
	c.Do(`Unsubscribe {"SubscriptionArn":"$hook"}`)
	c.Do(subscribe, "email", "a@b.example").Want("SubscriptionArn", "pending confirmation")
	c.Refused("InvalidParameter: Token", `ConfirmSubscription {"TopicArn":"$topic","Token":"guess"}`)
	queued := func(want int) {
		t.Helper()
		c.Do(publish, `"Message":"m"`)
		if n := store.DeliveriesByAccount.Count(c.DB.Stale(), servicetest.Account); n != want {
			t.Errorf("%d deliveries are queued, want %d", n, want)
		}
	}
	queued(1) // only the request to confirm
	c.Do(`ConfirmSubscription {"TopicArn":"$topic","Token":%q}`, store.SubscriptionsByTopic.First(c.DB.Stale(), c.Vars["topic"]).Token)
	queued(2)
}

func TestPublishRefusals(t *testing.T) {
	c := setup(t, false)
	c.Refused("InvalidParameter: TopicArn", `Publish {"Message":"m"}`)
	c.Refused("Unsupported: PhoneNumber", publish, `"Message":"m","PhoneNumber":"+1"`)
	c.Refused("Unsupported: MessageDeduplicationId", publish, `"Message":"m","MessageDeduplicationId":"d"`)
	for members, want := range map[string]string{
		`"Message":""`: "bytes",
		`"Message":"` + strings.Repeat("x", 256<<10+1) + `"`:         "bytes",
		`"Message":"m","Subject":"a\nb"`:                             "Subject",
		`"Message":"m","Subject":"` + strings.Repeat("x", 101) + `"`: "Subject",
		`"Message":"m","MessageStructure":"json"`:                    "Structure",
		`"Message":"{\"http\":\"m\"}","MessageStructure":"json"`:     "default",
	} {
		c.Refused("InvalidParameter: "+want, publish, members)
	}
	// A binary attribute counts with its own size, not that of its encoding.
	const binary = `Publish {"TopicArn":"$topic","Message":"m","MessageAttributes":{"a":{"DataType":"Binary","BinaryValue":%q}}}`
	c.Do(binary, base64.StdEncoding.EncodeToString(make([]byte, 255<<10)))
	c.Refused("InvalidParameter: bytes", binary, base64.StdEncoding.EncodeToString(make([]byte, 256<<10)))
}

func TestLimitsAndPages(t *testing.T) {
	c := setup(t, false)
	for i := range 99 {
		c.Do(`Subscribe {"TopicArn":"$topic","Protocol":"http","Endpoint":"http://a.example/%d"}`, i)
	}
	c.Refused("SubscriptionLimitExceeded", subscribe, "http", "http://b.example")
	for i := range 999 {
		c.Do(`CreateTopic {"Name":"t%03d"}`, i)
	}
	c.Refused("TopicLimitExceeded", `CreateTopic {"Name":"more"}`)
	c.Do(`CreateTopic {"Name":"alerts"}`)

	token := c.Do(`ListTopics {}`).Want("Topics.#", "100").Get("NextToken")
	c.Do(`ListTopics {"NextToken":%q}`, token).Want("Topics.0.TopicArn", strings.Replace(c.Vars["topic"], "alerts", "t099", 1))
	c.Refused("InvalidParameter: token", `ListSubscriptions {"NextToken":%q}`, token)
	c.Do(`DeleteTopic {"TopicArn":"$topic"}`)
	c.Do(`ListSubscriptions {}`).Want("Subscriptions.#", "0")
}

func TestOtherAccountsAndRegionsDoNotFindATopic(t *testing.T) {
	c := setup(t, false)
	stranger, elsewhere := c.Root(servicetest.Operator, servicetest.Region), c.Root(servicetest.Account, "us-east-1")
	for request, code := range map[string]string{
		fmt.Sprintf(publish, `"Message":"m"`):                   "NotFound",
		fmt.Sprintf(subscribe, "http", "http://a.example"):      "NotFound",
		fmt.Sprintf(setAttribute, "DisplayName", "x"):           "NotFound",
		`ListSubscriptionsByTopic {"TopicArn":"$topic"}`:        "NotFound",
		`GetSubscriptionAttributes {"SubscriptionArn":"$hook"}`: "NotFound",
		`ListTagsForResource {"ResourceArn":"$topic"}`:          "ResourceNotFound",
	} {
		stranger.Denied("%s", request)
		elsewhere.Refused(code, "%s", request)
	}
	for _, request := range []string{`Unsubscribe {"SubscriptionArn":"$hook"}`, `DeleteTopic {"TopicArn":"$topic"}`} {
		stranger.Denied("%s", request)
		elsewhere.Do("%s", request)
	}
	c.Do(`GetTopicAttributes {"TopicArn":"$topic"}`).Want("Attributes.SubscriptionsConfirmed", "1")
}

func TestTags(t *testing.T) {
	c := setup(t, false)
	const tag = `TagResource {"ResourceArn":"$topic","Tags":%s}`
	c.Refused("InvalidParameter: reserved", tag, `[{"Key":"aws:x","Value":""}]`)
	c.Refused("TagLimitExceeded", tag, servicetest.Tags(50))
	c.Do(`UntagResource {"ResourceArn":"$topic","TagKeys":["team"]}`)
	c.Do(tag, servicetest.Tags(50))
	c.Do(`ListTagsForResource {"ResourceArn":"$topic"}`).Want("Tags.#", "50")
}

func TestPolicies(t *testing.T) {
	c := setup(t, false)
	all := kit.AllowAll("sns:*")
	for _, deny := range []string{servicetest.DenyOn("*", "$topic"), servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a")} {
		user := c.User(all, deny)
		user.Denied(publish, `"Message":"m"`)
		user.Denied(`Publish {"TargetArn":"$topic","Message":"m"}`)
		user.Denied(`Unsubscribe {"SubscriptionArn":"$hook"}`)
		user.Do(`CreateTopic {"Name":"own"}`)
	}
	user := c.User(all, servicetest.DenyIf("StringEquals", "sns:Protocol", "http"), servicetest.DenyIf("StringLike", "sns:Endpoint", "*outside*"))
	user.Denied(subscribe, "http", "http://a.example")
	user.Denied(subscribe, "https", "https://outside.example")
	user.Do(subscribe, "https", "https://a.example")
	c.User(all, servicetest.DenyIf("ForAnyValue:StringEquals", "aws:TagKeys", "team")).
		Denied(`UntagResource {"ResourceArn":"$topic","TagKeys":["team"]}`)
	c.User(kit.AllowAll("sns:CreateTopic")).Denied(`CreateTopic {"Name":"a","Tags":[{"Key":"a","Value":""}]}`)
}

func TestTopicPoliciesAreEnforced(t *testing.T) {
	c := setup(t, false)
	const publish = `Publish {"TopicArn":"$topic","Message":"hello"}`
	setPolicy := func(effect, principal string) {
		c.Do(setAttribute, "Policy", fmt.Sprintf(`{"Statement":{"Effect":%q,"Principal":%s,"Action":"sns:Publish","Resource":"*"}}`, effect, principal))
	}
	user, other := c.User(`{"Effect":"Allow","Action":"sns:*","Resource":"*"}`), c.Root(servicetest.Operator, servicetest.Region)
	if _, err := other.Try(publish); err == nil {
		t.Error("another account can publish without a policy")
	}
	setPolicy("Allow", `{"AWS":"`+servicetest.Operator+`"}`)
	other.Do(publish)
	user.Do(publish)

	setPolicy("Deny", `"*"`)
	for _, caller := range []*servicetest.Caller{c, user, other} {
		caller.Denied(publish)
	}
	c.Update(func(tx *store.Tx) error {
		m := eventbus.Message{TopicARN: c.Vars["topic"], From: eventbus.Sender{Service: "cloudwatch"}}
		if _, err := eventbus.Publish(tx, store.Topics.Get(tx, m.TopicARN).Owned, m, nil); !errors.Is(err, eventbus.ErrDenied) {
			t.Errorf("a service got %v", err)
		}
		return nil
	})
	c.Do(setAttribute, "Policy", `{"Statement":{"Effect":"Deny","Principal":"*","Action":"sns:*","Resource":"*"}}`)
	setPolicy("Allow", `"*"`) // the root user is never locked out
}
