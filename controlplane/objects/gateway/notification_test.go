package gateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/s3/notification"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	queueARN = "arn:aws:sqs:" + servicetest.Region + ":" + servicetest.Account + ":events"
	topicARN = "arn:aws:sns:" + servicetest.Region + ":" + servicetest.Account + ":events"
	queueURL = "http://cloud.test/" + servicetest.Account + "/events"
)

func notifications(all ...string) string {
	return "<NotificationConfiguration>" + strings.Join(all, "") + "</NotificationConfiguration>"
}

// notify returns a configuration. kind is Queue or Topic, and filter has pairs of a name and a value.
func notify(kind, to, events string, filter ...string) string {
	text := fmt.Sprintf("<%s>%s</%[1]s>", kind, to)
	for event := range strings.FieldsSeq(events) {
		text += "<Event>s3:" + event + "</Event>"
	}
	rules := ""
	for i := 0; i < len(filter); i += 2 {
		rules += "<FilterRule><Name>" + filter[i] + "</Name><Value>" + filter[i+1] + "</Value></FilterRule>"
	}
	return fmt.Sprintf("<%sConfiguration>%s<Filter><S3Key>%s</S3Key></Filter></%[1]sConfiguration>", kind, text, rules)
}

func (c client) allowQueue(service, source string) {
	statement := fmt.Sprintf(`{"Effect":"Allow","Principal":{"Service":"%s.amazonaws.com"},"Action":"sqs:SendMessage","Resource":%q,`+
		`"Condition":{"ArnLike":{"aws:SourceArn":%q},"StringEquals":{"aws:SourceAccount":%q}}}`, service, queueARN, source, servicetest.Account)
	c.api.Do(`sqs:SetQueueAttributes {"QueueUrl":%q,"Attributes":{"Policy":%q}}`, queueURL, policyOf(statement))
}

// withQueue records events, and creates a queue that accepts those of the bucket "data".
func (c client) withQueue() client {
	c.api.Env.ReportChange = notification.NewRecorder(c.api.DB, slog.New(slog.DiscardHandler)).Report
	c.api.Do(`sqs:CreateQueue {"QueueName":"events"}`)
	c.allowQueue("s3", "arn:aws:s3:::data")
	return c
}

// received runs the event bus until nothing waits, and takes the queue's messages.
func (c client) received() (bodies []string) {
	bus := &eventbus.Bus{DB: eventbus.Wrap(c.api.DB), Targets: &eventbus.Targets{}, Log: slog.New(slog.DiscardHandler)}
	for store.Deliveries.Len(c.api.DB.Stale())+store.Events.Len(c.api.DB.Stale()) > 0 {
		for _, loop := range bus.Loops() {
			_, err := loop.Do(c.t.Context(), bus.DB, "", time.Now())
			require.NoError(c.t, err)
			if loop.End != nil {
				loop.End()
			}
		}
	}
	for {
		got := c.api.Do(`sqs:ReceiveMessage {"QueueUrl":%q,"VisibilityTimeout":3600}`, queueURL)
		body := got.Get("Messages.0.Body")
		if !strings.HasPrefix(body, "{") {
			return bodies
		}
		bodies = append(bodies, body)
	}
}

// events returns the name, key, size and ETag of each received event.
func (c client) events() string {
	var all []string
	for _, body := range c.received() {
		var m struct {
			Event   string
			Records []struct {
				EventName string
				S3        struct {
					Object struct {
						Key, ETag string
						Size      json.Number
					}
				}
			}
		}
		require.NoError(c.t, json.Unmarshal([]byte(body), &m))
		for _, r := range m.Records {
			m.Event = fmt.Sprintf("%s %s %s %.4s", r.EventName, r.S3.Object.Key, r.S3.Object.Size, r.S3.Object.ETag)
		}
		all = append(all, strings.TrimSpace(m.Event))
	}
	return strings.Join(all, ", ")
}

func checkEvents(c client) {
	c.withQueue().ok("PUT /data?notification", notifications(notify("Queue", queueARN, "ObjectCreated:* ObjectRemoved:* ObjectTagging:* LifecycleExpiration:*")))
	c.equal(c.events(), "s3:TestEvent")
	step := func(want, line, body string, headers ...string) response {
		c.t.Helper()
		r := c.ok(line, body, headers...)
		c.equal(c.events(), want)
		return r
	}

	step("ObjectCreated:Put dir/a+b%2B 3 9001", "PUT /data/dir/a%20b%2B", "abc")
	step("ObjectCreated:Put empty 0 d41d", "PUT /data/empty", "")
	copied := step("ObjectCreated:Copy copy 3 9001", "PUT /data/copy", "", "x-amz-copy-source: data/dir/a%20b%2B")
	c.equal(fmt.Sprint(copied.all("ETag") != ""), "true")
	line, body := c.upload("/data/parts", "abc")
	step("ObjectCreated:CompleteMultipartUpload parts 3 af5d", line, body)
	step("ObjectTagging:Put copy", "PUT /data/copy?tagging", tagging)
	step("ObjectTagging:Delete copy", "DELETE /data/copy?tagging", "")
	step("", "GET /data/copy", "")
	c.fails("PreconditionFailed", "PUT /data/copy", "x", "If-None-Match: *")
	step("ObjectRemoved:Delete copy", "DELETE /data/copy", "")
	step("ObjectRemoved:Delete parts", "POST /data?delete", "<Delete><Object><Key>parts</Key></Object></Delete>")

	c.ok("PUT /data/secret", "", "x-amz-copy-source: data/dir/a%20b%2B", "x-amz-server-side-encryption: aws:kms")
	if got := c.events(); !strings.HasPrefix(got, "ObjectCreated:Copy secret 3 ") {
		c.t.Errorf("an encrypted copy sent %q", got)
	}

	c.ok("PUT /data?lifecycle", rules(rule("<Prefix>empty</Prefix>", inTenDays)))
	c.expireAfter(11)
	c.equal(c.events(), "LifecycleExpiration:Delete empty")

	c.setVersioning("Enabled")
	marker := step("ObjectRemoved:DeleteMarkerCreated secret", "DELETE /data/secret", "")
	step("ObjectRemoved:Delete secret", "DELETE /data/secret?versionId="+marker.version(), "")
	step("ObjectCreated:Put empty 0 d41d", "PUT /data/empty", "")
	c.expireAfter(11)
	c.equal(c.events(), "LifecycleExpiration:DeleteMarkerCreated empty")
}

func TestEachWriteSendsItsEvent(t *testing.T) {
	t.Run("directory", func(t *testing.T) { checkEvents(newCloud(t)) })
	t.Run("external", func(t *testing.T) {
		inner := newCloud(t)
		checkEvents(newCloudOn(t, inner.url, inner.signer.AccessKey, inner.signer.Secret))
	})
}

func TestNotificationFilters(t *testing.T) {
	c := newCloud(t).withQueue()
	c.ok("PUT /data?notification", notifications(
		notify("Queue", queueARN, "ObjectCreated:Put", "Prefix", "my+images/", "suffix", ".jpg"), notify("Queue", queueARN, "ObjectCreated:Post")))
	c.equal(c.events(), "s3:TestEvent")
	c.equal(c.ok("GET /data?notification", "").all("Value"), "my+images/ .jpg")

	for _, key := range []string{"my%20images/a.jpg", "my%20images/a.png", "a.jpg"} {
		c.ok("PUT /data/"+key, "abc")
	}
	c.equal(c.events(), "ObjectCreated:Put my+images/a.jpg 3 9001")
	c.anonymous().ok("POST /data", c.signedForm(anyValue("key"), "key=form", "file=abc"), formType)
	c.equal(c.events(), "ObjectCreated:Post form 3 9001")

	c.ok("PUT /data?notification", notifications())
	c.ok("PUT /data/my%20images/b.jpg", "")
	c.equal(c.events()+c.ok("GET /data?notification", "").all("Queue"), "")
}

func TestBadNotificationsAreRefused(t *testing.T) {
	c := newCloud(t).withQueue()
	const all = "ObjectCreated:*"
	for _, bad := range []string{
		notify("Queue", queueARN+"2", all),
		notify("Queue", topicARN, all),
		notify("Topic", topicARN, all), // it does not exist
		notify("Queue", strings.Replace(queueARN, servicetest.Region, "us-west-9", 1), all),
		notify("Queue", queueARN, all, "prefix", "a", "prefix", "b"),
		notify("Queue", queueARN, all, "prefix", "a") + notify("Queue", queueARN, "ObjectCreated:Put", "suffix", "b"),
	} {
		c.fails("InvalidArgument", "PUT /data?notification", notifications(bad))
	}
	c.fails("MalformedXML", "PUT /data?notification", notifications(notify("Queue", queueARN, "ObjectCreated:Never")))
	for name, absent := range map[string]string{
		"s3:ObjectAcl:Put": notify("Queue", queueARN, "ObjectAcl:Put"),
		"Function":         notify("CloudFunction", "arn:aws:lambda:r:1:function:f", all),
	} {
		if r := c.do("PUT /data?notification", notifications(absent)); !strings.Contains(r.body, name) || !strings.Contains(r.body, "not supported") {
			t.Errorf("%s: %d %s", name, r.status, r.body)
		}
	}
	c.equal(c.events(), "")
}

func TestQueuePolicyDecidesEachDelivery(t *testing.T) {
	c := newCloud(t).withQueue()
	setting := notifications(notify("Queue", queueARN, "ObjectCreated:*"))
	c.allowQueue("s3", "arn:aws:s3:::other")
	c.fails("InvalidArgument", "PUT /data?notification", setting)
	c.ok("PUT /data?notification", setting, "x-amz-skip-destination-validation: true")
	c.ok("PUT /data/refused", "")
	c.equal(c.events(), "")

	c.allowQueue("s3", "arn:aws:s3:::data")
	c.ok("PUT /data/allowed", "")
	c.equal(c.events(), "ObjectCreated:Put allowed 0 d41d")
}

func TestNotificationsToATopic(t *testing.T) {
	c := newCloud(t).withQueue()
	c.allowQueue("sns", topicARN)
	c.api.Do(`sns:CreateTopic {"Name":"events"}`)
	c.api.Do(`sns:Subscribe {"TopicArn":%q,"Protocol":"sqs","Endpoint":%q,"Attributes":{"RawMessageDelivery":"true"}}`, topicARN, queueARN)
	setting := notifications(notify("Topic", topicARN, "ObjectCreated:*"))
	setPolicy := func(effect string) {
		statement := `{"Effect":"` + effect + `","Principal":{"Service":"s3.amazonaws.com"},"Action":"sns:Publish","Resource":"` + topicARN +
			`","Condition":{"StringEquals":{"aws:SourceAccount":"` + servicetest.Account + `"}}}`
		c.api.Do(`sns:SetTopicAttributes {"TopicArn":%q,"AttributeName":"Policy","AttributeValue":%q}`, topicARN, policyOf(statement))
	}

	user := c.user("amy", `{"Effect":"Allow","Action":"s3:*","Resource":"*"}`)
	user.fails("InvalidArgument", "PUT /data?notification", setting)
	user.fails("InvalidArgument", "PUT /data?notification", setting, "x-amz-skip-destination-validation: true")
	c.ok("PUT /data?notification", setting)
	c.equal(c.events(), "s3:TestEvent")
	setPolicy("Allow")
	user.ok("PUT /data?notification", setting)
	c.equal(c.events(), "s3:TestEvent")
	c.ok("PUT /data/a", "")
	c.equal(c.events(), "ObjectCreated:Put a 0 d41d")

	setPolicy("Deny")
	c.ok("PUT /data/b", "")
	c.equal(c.events(), "")
}

func TestNotificationsToEventBridge(t *testing.T) {
	c := newCloud(t).withQueue()
	c.allowQueue("events", "*")
	c.api.Env.CheckTarget = func(_, _ string) error { return nil }
	c.api.Do(`events:PutRule {"Name":"new","EventPattern":%q}`, `{"source":["aws.s3"],"detail-type":["Object Created"],"detail":{"bucket":{"name":["data"]}}}`)
	c.api.Do(`events:PutTargets {"Rule":"new","Targets":[{"Id":"q","Arn":%q,"InputPath":"$.detail"}]}`, queueARN)
	c.ok("PUT /data?notification", notifications("<EventBridgeConfiguration/>"))
	c.equal(fmt.Sprint(strings.Contains(c.ok("GET /data?notification", "").body, "<EventBridgeConfiguration")), "true")

	c.ok("PUT /data/a%20b", "abc")
	c.ok("DELETE /data/a%20b", "")
	got := c.received()
	for _, want := range []string{`"key":"a b"`, `"size":3`, `"reason":"PutObject"`, `"requester":"` + servicetest.Account, `"source-ip-address":"127.0.0.1"`} {
		if len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("got %q, want one event with %s", got, want)
		}
	}
}

func TestABacklogDoesNotStopUploads(t *testing.T) {
	c := newCloud(t).withQueue()
	c.ok("PUT /data?notification", notifications(notify("Queue", queueARN, "ObjectCreated:*")))
	c.api.Update(func(tx *store.Tx) (err error) {
		for i := 0; i < 10_000 && err == nil; i++ {
			err = store.Deliveries.Put(tx, &model.Delivery{ID: fmt.Sprint(i), Owned: store.Buckets.Get(tx, "data").Owned})
		}
		return err
	})
	c.ok("PUT /data/a", "")
	c.equal(fmt.Sprint(store.Deliveries.Len(c.api.DB.Stale())), "10001")
}

func TestAWriteWithoutItsEventIsNotAcknowledged(t *testing.T) {
	c := newCloud(t).withQueue()
	c.ok("PUT /data?notification", notifications(notify("Queue", queueARN, "ObjectCreated:*")))
	c.api.Env.ReportChange = func(context.Context, objects.Change) error { return errors.New("no leader") }
	c.fails("ServiceUnavailable", "PUT /data/a", "")
	c.ok("DELETE /data/a", "") // no rule wants it
}
