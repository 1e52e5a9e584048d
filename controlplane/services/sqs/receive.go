package sqs

import (
	"cmp"
	"crypto/rand"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// maxLooked is how many messages one request examines. Some of them may have expired, or go to the dead-letter queue.
	maxLooked = 100
	// maxReceivedBytes ends a response early, because the writer reads the bodies.
	maxReceivedBytes = 1 << 20
)

// receiving is a checked request to receive.
type receiving struct {
	queue            *model.Queue
	count            int
	wait, visibility time.Duration
}

func checkReceive(c *action.Call, in *sqs.ReceiveMessageRequest) (receiving, error) {
	q, err := find(c, *in.QueueUrl)
	if err != nil {
		return receiving{}, err
	}

	wait, badWait := inRange(q, model.QueueWait, "WaitTimeSeconds", in.WaitTimeSeconds)
	visibility, badVisibility := inRange(q, model.QueueVisibility, "VisibilityTimeout", in.VisibilityTimeout)
	count, badCount := inRange(q, model.QueueSetting{Default: 1, Min: 1, Max: maxBatch}, "MaxNumberOfMessages", in.MaxNumberOfMessages)
	return receiving{q, int(count), time.Duration(wait) * time.Second, time.Duration(visibility) * time.Second},
		cmp.Or(badWait, badVisibility, badCount)
}

// visible returns up to limit of a queue's messages that can be received now, the oldest first.
func visible(c *action.Call, q *model.Queue, limit int) (out []*model.QueueMessage) {
	for m := range store.QueueMessagesByVisible.Prefix(c, store.Key(q.Contents, "")) {
		if m.Visible.After(c.Now()) {
			break
		}
		if out = append(out, m); len(out) == limit {
			break
		}
	}
	return out
}

// look tells a long poll whether there is a message.
func look(c *action.Call, in *sqs.ReceiveMessageRequest) (wire.Poll, error) {
	r, err := checkReceive(c, in)
	if err != nil {
		return wire.Poll{}, err
	}
	return wire.Poll{Ready: len(visible(c, r.queue, 1)) > 0, Wait: r.wait}, nil
}

func receive(c *action.Call, in *sqs.ReceiveMessageRequest) (*sqs.ReceiveMessageResult, error) {
	r, err := checkReceive(c, in)
	if err != nil {
		return nil, err
	}

	out, size := new(sqs.ReceiveMessageResult), 0
	for _, m := range visible(c, r.queue, maxLooked) {
		if len(out.Messages) == r.count || size >= maxReceivedBytes {
			break
		}
		if removed, err := removeIfDone(c, r.queue, m); err != nil {
			return nil, err
		} else if removed {
			continue
		}

		content, err := queue.Read(c, m.ID)
		if err != nil {
			return nil, err
		}
		next := *m
		next.Receives, next.Visible, next.Token = m.Receives+1, c.Now().Add(r.visibility), cmp.Or(m.Token, rand.Text())
		next.FirstReceived, next.LastReceived = cmp.Or(m.FirstReceived, c.Now()), c.Now()
		if err := store.QueueMessages.Put(c.Tx, &next); err != nil {
			return nil, err
		}

		out.Messages, size = append(out.Messages, toMessage(&next, content, in)), size+content.Size()
	}
	return out, nil
}

// removeIfDone deletes a message that has expired, and moves one that was received too often to the dead-letter queue. If
// that queue is gone or no longer allows it, the message stays.
func removeIfDone(c *action.Call, q *model.Queue, m *model.QueueMessage) (removed bool, err error) {
	if q.Expired(m, c.Now()) {
		return true, queue.Delete(c.Tx, m.ID)
	}

	dead := store.Queues.Get(c, q.DeadLetter)
	if dead == nil || m.Receives < q.MaxReceives || !allowsRedrive(dead, q.ID) {
		return false, nil
	}

	// The count starts again, so that the dead-letter queue's own RedrivePolicy gives its consumers their tries.
	moved := *m
	moved.Contents, moved.Source, moved.Receives, moved.Token = dead.Contents, q.ID, 0, ""
	return true, store.QueueMessages.Put(c.Tx, &moved)
}

func toMessage(m *model.QueueMessage, content queue.Message, in *sqs.ReceiveMessageRequest) *sqs.Message {
	out := &sqs.Message{MessageId: &m.ID, ReceiptHandle: new(handleOf(m)), Body: &content.Body, MD5OfBody: digest([]byte(content.Body))}

	system := map[string]string{
		"SenderId": m.Sender, "DeadLetterQueueSourceArn": m.Source, traceHeader: content.Trace,
		"SentTimestamp":                    strconv.FormatInt(m.Sent.UnixMilli(), 10),
		"ApproximateReceiveCount":          strconv.Itoa(m.Receives),
		"ApproximateFirstReceiveTimestamp": strconv.FormatInt(m.FirstReceived.UnixMilli(), 10),
	}
	wanted := slices.Concat(in.AttributeNames, in.MessageSystemAttributeNames)
	maps.DeleteFunc(system, func(name, value string) bool { return value == "" || !isWanted(wanted, name) })
	if len(system) > 0 {
		out.Attributes = system
	}

	maps.DeleteFunc(content.Attributes, func(name string, _ queue.Attribute) bool { return !isWanted(in.MessageAttributeNames, name) })
	if len(content.Attributes) == 0 {
		return out
	}
	out.MessageAttributes, out.MD5OfMessageAttributes = map[string]*sqs.MessageAttributeValue{}, attributesDigest(content.Attributes)
	for name, a := range content.Attributes {
		value := &sqs.MessageAttributeValue{DataType: &a.Type, BinaryValue: a.Value}
		if !a.IsBinary() {
			value.StringValue, value.BinaryValue = ptr.NonZero(string(a.Value)), nil
		}
		out.MessageAttributes[name] = value
	}
	return out
}

// isWanted reports whether a request asks for an attribute: by name, by a prefix that is followed by ".*", or with All.
func isWanted(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		prefix, isPrefix := strings.CutSuffix(pattern, ".*")
		return pattern == name || pattern == "All" || pattern == "*" || (isPrefix && strings.HasPrefix(name, prefix))
	})
}
