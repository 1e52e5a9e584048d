package sqs

import (
	"crypto/subtle"
	"regexp"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// handleForm has a receipt handle's parts: the message's ID, its token, and the number of the receive.
var handleForm = regexp.MustCompile(`^([0-9a-f-]{36})\.(\w+)\.\d+$`)

func handleOf(m *model.QueueMessage) string {
	return m.ID + "." + m.Token + "." + strconv.Itoa(m.Receives)
}

// received returns the message of a receipt handle, or nil if it is no longer in the queue.
func received(c *action.Call, q *model.Queue, handle string) (*model.QueueMessage, error) {
	parts := handleForm.FindStringSubmatch(handle)
	if parts == nil {
		return nil, apierr.WithStatus(404, "ReceiptHandleIsInvalid", "The receipt handle is not valid. Pass the ReceiptHandle from ReceiveMessage.")
	}

	m := store.QueueMessages.Get(c, parts[1])
	if m == nil || m.Contents != q.Contents || subtle.ConstantTimeCompare([]byte(m.Token), []byte(parts[2])) != 1 {
		return nil, nil
	}
	return m, nil
}

type (
	deleteEntry     = sqs.DeleteMessageBatchRequestEntry
	visibilityEntry = sqs.ChangeMessageVisibilityBatchRequestEntry
)

func deleteMessage(c *action.Call, in *sqs.DeleteMessageRequest) (*sqs.DeleteMessageResult, error) {
	q, err := find(c, *in.QueueUrl)
	if err == nil {
		_, err = deleteOne(c, q, &deleteEntry{ReceiptHandle: in.ReceiptHandle})
	}
	return nil, err
}

func deleteBatch(c *action.Call, in *sqs.DeleteMessageBatchRequest) (_ *sqs.DeleteMessageBatchResult, err error) {
	out := new(sqs.DeleteMessageBatchResult)
	out.Successful, out.Failed, err = runBatch(c, *in.QueueUrl, in.Entries, func(e *deleteEntry) *string { return e.Id }, deleteOne)
	return out, err
}

// deleteOne accepts the handle of any receive, and a message that is already gone.
func deleteOne(c *action.Call, q *model.Queue, in *deleteEntry) (*sqs.DeleteMessageBatchResultEntry, error) {
	m, err := received(c, q, *in.ReceiptHandle)
	if m != nil {
		err = queue.Delete(c.Tx, m.ID)
	}
	return &sqs.DeleteMessageBatchResultEntry{Id: in.Id}, err
}

func changeVisibility(c *action.Call, in *sqs.ChangeMessageVisibilityRequest) (*sqs.ChangeMessageVisibilityResult, error) {
	q, err := find(c, *in.QueueUrl)
	if err == nil {
		_, err = changeOne(c, q, &visibilityEntry{ReceiptHandle: in.ReceiptHandle, VisibilityTimeout: in.VisibilityTimeout})
	}
	return nil, err
}

func changeVisibilityBatch(c *action.Call, in *sqs.ChangeMessageVisibilityBatchRequest) (_ *sqs.ChangeMessageVisibilityBatchResult, err error) {
	out := new(sqs.ChangeMessageVisibilityBatchResult)
	out.Successful, out.Failed, err = runBatch(c, *in.QueueUrl, in.Entries, func(e *visibilityEntry) *string { return e.Id }, changeOne)
	return out, err
}

// changeOne needs the newest handle, so that a slow consumer cannot take a message away from the one that has it now.
func changeOne(c *action.Call, q *model.Queue, in *visibilityEntry) (*sqs.ChangeMessageVisibilityBatchResultEntry, error) {
	seconds, err := inRange(q, model.QueueVisibility, "VisibilityTimeout", in.VisibilityTimeout)
	if err != nil {
		return nil, err
	}
	m, err := received(c, q, *in.ReceiptHandle)
	if err != nil {
		return nil, err
	}

	until := c.Now().Add(time.Duration(seconds) * time.Second)
	switch {
	case m == nil || handleOf(m) != *in.ReceiptHandle:
		return nil, invalid("The receipt handle has expired. The message was deleted, or received again.")
	case !m.Visible.After(c.Now()):
		return nil, apierr.New(codePrefix+"MessageNotInflight", "The message is not in flight, because its visibility timeout has ended.")
	case until.Sub(m.LastReceived) > time.Duration(model.QueueVisibility.Max)*time.Second:
		return nil, invalid("A message can stay invisible for at most %d seconds after it was received.", model.QueueVisibility.Max)
	}

	next := *m
	next.Visible = until
	return &sqs.ChangeMessageVisibilityBatchResultEntry{Id: in.Id}, store.QueueMessages.Put(c.Tx, &next)
}
