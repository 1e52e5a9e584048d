package lifetime

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/client"
)

func (o *Owner) setUpEvents() {
	queue, err := client.Do(o.ctx, o.api, &sqs.CreateQueueRequest{QueueName: new("events"), Attributes: map[string]string{
		"Policy": `{"Statement":[{"Effect":"Allow","Principal":{"Service":"s3.amazonaws.com"},"Action":"sqs:SendMessage","Resource":"*"}]}`,
	}})
	o.must(err)
	found, err := client.Do(o.ctx, o.api, &sqs.GetQueueAttributesRequest{QueueUrl: queue.QueueUrl, AttributeNames: []string{"QueueArn"}})
	o.must(err)
	o.vault.queueURL = *queue.QueueUrl

	o.mustRequest(http.MethodPut, "/"+vaultBucket+"?notification", "<NotificationConfiguration><QueueConfiguration>"+
		"<Queue>"+found.Attributes["QueueArn"]+"</Queue><Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>")
}

// awaitEvents reads the queue until each acknowledged write has had an event. Events may arrive twice, and in any order.
func (o *Owner) awaitEvents() {
	v := o.vault
	o.await(func() string {
		if len(v.awaitedEvents) > 0 {
			o.receiveEvents()
		}
		if len(v.awaitedEvents) > 0 {
			return fmt.Sprintf("the versions %v have no event", v.awaitedEvents)
		}
		return ""
	})
}

func (o *Owner) receiveEvents() {
	v := o.vault
	received, err := client.Do(o.ctx, o.api, &sqs.ReceiveMessageRequest{QueueUrl: &v.queueURL, MaxNumberOfMessages: new(int64(10))})
	o.must(err)
	for _, m := range received.Messages {
		v.awaitedEvents = slices.DeleteFunc(v.awaitedEvents, func(id string) bool { return strings.Contains(*m.Body, `"versionId":"`+id+`"`) })
		o.must(client.Call(o.ctx, o.api, &sqs.DeleteMessageRequest{QueueUrl: &v.queueURL, ReceiptHandle: m.ReceiptHandle}))
	}
}
