package sqs_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	send     = `SendMessage {"QueueUrl":"$jobs","MessageBody":%q}`
	receive  = `ReceiveMessage {"QueueUrl":"$jobs","MaxNumberOfMessages":10,"AttributeNames":["All"],"MessageAttributeNames":["All"]}`
	remove   = `DeleteMessage {"QueueUrl":"$jobs","ReceiptHandle":%q}`
	hide     = `ChangeMessageVisibility {"QueueUrl":"$jobs","ReceiptHandle":%q,"VisibilityTimeout":%d}`
	set      = `SetQueueAttributes {"QueueUrl":"$jobs","Attributes":{%q:%q}}`
	describe = `GetQueueAttributes {"QueueUrl":"$jobs","AttributeNames":["All"]}`

	noQueue = "AWS.SimpleQueueService.NonExistentQueue"
	handle  = "Messages.0.ReceiptHandle"
)

// withQueue runs a test in simulated time, with the queue $jobs.
func withQueue(t *testing.T, test func(t *testing.T, c *servicetest.Caller)) {
	synctest.Test(t, func(t *testing.T) {
		c := servicetest.NewCaller(t, "sqs")
		c.Vars["jobs"] = c.Do(`CreateQueue {"QueueName":"jobs"}`).Get("QueueUrl")
		c.Vars["arn"] = c.Do(describe).Get("Attributes.QueueArn")
		test(t, c)
	})
}

func wantCounts(c *servicetest.Caller, visible, inFlight, delayed string) {
	c.Do(describe).Want("Attributes.ApproximateNumberOfMessages", visible).
		Want("Attributes.ApproximateNumberOfMessagesNotVisible", inFlight).Want("Attributes.ApproximateNumberOfMessagesDelayed", delayed)
}

// sweep runs the leader's loop until it has nothing to do.
func sweep(t *testing.T, c *servicetest.Caller) {
	for key := range queue.Sweeper.Keys(c.DB.Stale()) {
		for again := time.Duration(1); again > 0; {
			var err error
			again, err = queue.Sweeper.Do(t.Context(), c.DB, key, time.Now())
			require.NoError(t, err)
		}
	}
}

func wantStored(t *testing.T, c *servicetest.Caller, want int) {
	t.Helper()
	if v := c.DB.Stale(); store.QueueMessages.Len(v) != want || store.QueueBodies.Len(v) != want {
		t.Errorf("the state has %d messages and %d bodies, want %d", store.QueueMessages.Len(v), store.QueueBodies.Len(v), want)
	}
}

func TestAMessageReturnsUntilItIsDeleted(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		id := c.Do(send, "héllo <&>").Get("MessageId")
		first := c.Do(receive).Want("Messages.0.MessageId", id).Want("Messages.0.Body", "héllo <&>").Get(handle)
		wantCounts(c, "0", "1", "0")

		time.Sleep(29 * time.Second)
		c.Do(receive).Want("Messages.#", "0")
		time.Sleep(time.Second)
		c.Refused("AWS.SimpleQueueService.MessageNotInflight", hide, first, 60)
		second := c.Do(receive).Want("Messages.0.Attributes.ApproximateReceiveCount", "2").Get(handle)

		c.Refused("InvalidParameterValue: expired", hide, first, 0)
		c.Do(hide, second, 600)
		time.Sleep(599 * time.Second)
		c.Do(receive).Want("Messages.#", "0")
		c.Refused("InvalidParameterValue: at most 43200", hide, second, 43200)

		c.Refused("ReceiptHandleIsInvalid", remove, id)
		c.Do(remove, id+".GUESS.2")
		wantStored(t, c, 1)
		c.Do(remove, first)
		c.Do(remove, first)
		wantStored(t, c, 0)
	})
}

func TestDelays(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		c.Do(set, "DelaySeconds", "60")
		c.Do(send, "late")
		c.Do(`SendMessage {"QueueUrl":"$jobs","MessageBody":"now","DelaySeconds":0}`)
		c.Refused("InvalidParameterValue: DelaySeconds", `SendMessage {"QueueUrl":"$jobs","MessageBody":"x","DelaySeconds":901}`)
		wantCounts(c, "1", "0", "1")

		c.Do(remove, c.Do(receive).Want("Messages.#", "1").Want("Messages.0.Body", "now").Get(handle))
		time.Sleep(time.Minute)
		c.Do(receive).Want("Messages.0.Body", "late")
	})
}

func TestDeadLetterQueue(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		dead := strings.Replace(c.Vars["arn"], "jobs", "dead", 1)
		redrive := fmt.Sprintf(`{"deadLetterTargetArn":%q,"maxReceiveCount":"2"}`, dead)
		c.Refused("InvalidAttributeValue: another queue", set, "RedrivePolicy", redrive)
		c.Do(`CreateQueue {"QueueName":"dead","Attributes":{"RedriveAllowPolicy":%q}}`, `{"redrivePermission":"denyAll"}`)
		c.Refused("InvalidAttributeValue: does not allow", set, "RedrivePolicy", redrive)
		c.Do(`SetQueueAttributes {"QueueUrl":"dead","Attributes":{"RedriveAllowPolicy":%q}}`,
			`{"redrivePermission":"byQueue","sourceQueueArns":["$arn"]}`)
		c.Do(set, "RedrivePolicy", redrive)
		c.Do(describe).Want("Attributes.RedrivePolicy", strings.Replace(redrive, `"2"`, "2", 1))
		c.Do(`ListDeadLetterSourceQueues {"QueueUrl":"dead"}`).Want("QueueUrls.0", c.Vars["jobs"])

		id := c.Do(send, "poison").Get("MessageId")
		var last string
		for range 2 {
			last = c.Do(receive).Want("Messages.#", "1").Get(handle)
			time.Sleep(30 * time.Second)
		}
		c.Do(receive).Want("Messages.#", "0")
		c.Do(remove, last) // the message is no longer in this queue
		c.Do(`ReceiveMessage {"QueueUrl":"dead","MessageSystemAttributeNames":["DeadLetterQueueSourceArn"]}`).
			Want("Messages.0.MessageId", id).Want("Messages.0.Body", "poison").Want("Messages.0.Attributes.DeadLetterQueueSourceArn", c.Vars["arn"])

		// Without its dead-letter queue, a message is not lost.
		c.Do(`DeleteQueue {"QueueUrl":"dead"}`)
		c.Do(send, "kept")
		for range 4 {
			c.Do(receive).Want("Messages.0.Body", "kept")
			time.Sleep(30 * time.Second)
		}
	})
}

func TestExpiredPurgedAndOrphanedMessagesAreRemoved(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		c.Do(set, "MessageRetentionPeriod", "60")
		c.Do(send, "old")
		c.Do(`CreateQueue {"QueueName":"other"}`)
		c.Do(`SendMessage {"QueueUrl":"other","MessageBody":"stays"}`)
		time.Sleep(time.Minute)
		c.Do(send, "new")
		sweep(t, c)
		wantStored(t, c, 2)

		time.Sleep(time.Minute)
		c.Do(receive).Want("Messages.#", "0")
		wantStored(t, c, 1)

		for range 600 { // more than one batch
			c.Do(send, "purged")
		}
		c.Do(`PurgeQueue {"QueueUrl":"$jobs"}`)
		c.Do(send, "after")
		wantCounts(c, "1", "0", "0")
		sweep(t, c)
		wantStored(t, c, 2)

		c.Do(`DeleteQueue {"QueueUrl":"$jobs"}`)
		c.Refused(noQueue, receive)
		c.Do(`CreateQueue {"QueueName":"jobs"}`)
		c.Do(receive).Want("Messages.#", "0")
		sweep(t, c)
		wantStored(t, c, 1)
	})
}

func TestFullQueuesRefuseMessagesButCanBeEmptied(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		large := strings.Repeat("x", 1<<20)
		c.Refused("InvalidParameterValue: longer than 1048576", send, large+"x")
		for range queue.MaxBytes >> 20 {
			c.Do(send, large)
		}
		if used := store.AccountBytes(c.DB.Stale(), servicetest.Account); used < queue.MaxBytes {
			t.Errorf("the account's state has %d bytes, which do not include its messages", used)
		}

		c.Refused("OverLimit: 32 MiB", send, "small")
		c.Do(remove, c.Do(receive).Want("Messages.#", "1").Get(handle))
		c.Do(send, "small")
	})
}

func TestBatches(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		const batch = `SendMessageBatch {"QueueUrl":"$jobs","Entries":[%s]}`
		const entry = `{"Id":"a","MessageBody":"x"}`
		c.Refused("AWS.SimpleQueueService.EmptyBatchRequest", batch, "")
		c.Refused("AWS.SimpleQueueService.BatchEntryIdsNotDistinct", batch, entry+","+entry)
		c.Refused("AWS.SimpleQueueService.InvalidBatchEntryId", batch, `{"Id":"a b","MessageBody":"x"}`)
		c.Refused("AWS.SimpleQueueService.TooManyEntriesInBatchRequest", batch, strings.Repeat(entry+",", 10)+entry)

		c.Do(batch, entry+`,{"Id":"bad","MessageBody":"\u0000"},{"Id":"c","MessageBody":"y"}`).
			Want("Successful.#", "2").Want("Failed.0.Id", "bad").Want("Failed.0.Code", "InvalidMessageContents")
		got := c.Do(receive).Want("Messages.#", "2")
		c.Do(`ChangeMessageVisibilityBatch {"QueueUrl":"$jobs","Entries":[{"Id":"a","ReceiptHandle":%q,"VisibilityTimeout":0}]}`, got.Get(handle))
		c.Do(`DeleteMessageBatch {"QueueUrl":"$jobs","Entries":[{"Id":"a","ReceiptHandle":%q},{"Id":"b","ReceiptHandle":"?"}]}`,
			got.Get("Messages.1.ReceiptHandle")).Want("Successful.0.Id", "a").Want("Failed.0.Code", "ReceiptHandleIsInvalid")
		wantCounts(c, "1", "0", "0")
	})
}

func TestMessageAttributes(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		const with = `SendMessage {"QueueUrl":"$jobs","MessageBody":"x","MessageAttributes":{%q:{"DataType":%q,"StringValue":%q}}}`
		for _, bad := range [][]any{{"AWS.x", "String", "v"}, {"a..b", "String", "v"}, {"a", "Text", "v"}, {"a", "Number", "v"}, {"a", "Binary", "v"}} {
			c.Refused("InvalidParameterValue: attribute", with, bad...)
		}

		// This is the example of the AWS CLI's send-message, which shows the ends of the checksum. Its greeting was encoded twice.
		sum := c.Do(`SendMessage {"QueueUrl":"$jobs","MessageBody":"x","DelaySeconds":10,"MessageAttributes":{
			"City":{"DataType":"String","StringValue":"Any City"},"Population":{"DataType":"Number","StringValue":"1250800"},
			"Greeting":{"DataType":"Binary","BinaryValue":"U0dWc2JHOHNJRmR2Y214a0lRPT0="}}}`).Get("MD5OfMessageAttributes")
		if !strings.HasPrefix(sum, "00484c68") || !strings.HasSuffix(sum, "59e48f06") {
			t.Errorf("the checksum of the attributes is %s", sum)
		}

		c.Do(`SendMessage {"QueueUrl":"$jobs","MessageBody":"x","MessageAttributes":{
			"job.size":{"DataType":"Number.int","StringValue":"12"},"icon":{"DataType":"Binary","BinaryValue":"AP8="}}}`)
		c.Do(`ReceiveMessage {"QueueUrl":"$jobs","VisibilityTimeout":0}`).Want("Messages.0.MessageAttributes", "").Want("Messages.0.Attributes", "")
		c.Do(`ReceiveMessage {"QueueUrl":"$jobs","VisibilityTimeout":0,"MessageAttributeNames":["job.*"]}`).Want("Messages.0.MessageAttributes.icon", "")
		c.Do(receive).Want("Messages.0.MessageAttributes.icon.BinaryValue", "AP8=")
	})
}

func TestQueueAttributes(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		c.Refused("InvalidParameterValue: FIFO", `CreateQueue {"QueueName":"jobs.fifo"}`)
		c.Refused("InvalidAttributeName", set, "Colour", "red")
		c.Refused("InvalidAttributeName", `GetQueueAttributes {"QueueUrl":"$jobs","AttributeNames":["Colour"]}`)
		for name, value := range map[string]string{"VisibilityTimeout": "43201", "FifoQueue": "true", "KmsMasterKeyId": "alias/aws/sqs", "Policy": "{}"} {
			c.Refused("InvalidAttributeValue: "+name, set, name, value)
		}

		c.Do(`CreateQueue {"QueueName":"jobs","Attributes":{"VisibilityTimeout":"30","FifoQueue":"false"}}`).Want("QueueUrl", c.Vars["jobs"])
		c.Refused("QueueAlreadyExists", `CreateQueue {"QueueName":"jobs","Attributes":{"VisibilityTimeout":"31"}}`)
	})
}

func TestAccess(t *testing.T) {
	withQueue(t, func(t *testing.T, c *servicetest.Caller) {
		other := c.Root(servicetest.Operator, servicetest.Region)
		other.Denied(send, "x")
		other.Do(`ListQueues {}`).Want("QueueUrls.#", "0")

		c.Do(`AddPermission {"QueueUrl":"$jobs","Label":"partner","AWSAccountIds":[%q],"Actions":["SendMessage"]}`, servicetest.Operator)
		other.Do(`SendMessageBatch {"QueueUrl":"$jobs","Entries":[{"Id":"a","MessageBody":"x"}]}`).Want("Successful.#", "1")
		other.Denied(receive)
		c.Do(receive).Want("Messages.0.Attributes.SenderId", servicetest.Operator)
		c.Do(`RemovePermission {"QueueUrl":"$jobs","Label":"partner"}`)
		other.Denied(send, "x")

		// No policy lets another account change the queue, or locks its owner out.
		const all = `{"Statement":{"Effect":%q,"Principal":"*","Action":"sqs:*","Resource":"$arn"}}`
		c.Do(set, "Policy", fmt.Sprintf(all, "Allow"))
		other.Refused(noQueue, set, "Policy", "")
		other.Refused(noQueue, `DeleteQueue {"QueueUrl":"$jobs"}`)
		c.Do(set, "Policy", fmt.Sprintf(all, "Deny"))
		c.Denied(send, "x")
		c.Do(set, "Policy", "")

		user := c.User(`{"Effect":"Allow","Action":"sqs:SendMessage","Resource":"$arn"}`)
		user.Do(send, "x")
		user.Denied(receive)
	})
}
