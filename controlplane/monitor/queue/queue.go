// Package queue stores the messages of SQS queues. The service sqs and the event bus both add messages through it.
package queue

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
)

// These limit the messages in all queues of an account. They are well below the quota on an account's state, so that a queue
// that nobody reads does not stop the account from launching instances.
const (
	MaxMessages = 50_000
	MaxBytes    = 32 << 20
)

// Errors of Add, after which nothing was written.
var (
	ErrFull    = fmt.Errorf("the queues of the account already hold %d messages or %d MiB", MaxMessages, MaxBytes>>20)
	ErrTooLong = errors.New("the message is longer than the queue's MaximumMessageSize")
)

// Message is the content of a message.
type Message struct {
	Body       string
	Attributes map[string]Attribute
	Trace      string
}

// Attribute is a message attribute. Its type is String, Number or Binary, optionally followed by a dot and a label.
type Attribute struct {
	Type  string
	Value []byte
}

// IsBinary reports whether the attribute's value is a BinaryValue.
func (a Attribute) IsBinary() bool { return strings.HasPrefix(a.Type, "Binary") }

// Size returns the size that counts for MaximumMessageSize.
func (m Message) Size() int {
	size := len(m.Body)
	for name, a := range m.Attributes {
		size += len(name) + len(a.Type) + len(a.Value)
	}
	return size
}

// IsARN reports whether a text has the form of a queue's ARN.
func IsARN(text string) bool {
	a, ok := arn.Parse(text)
	return ok && a.Service == "sqs" && a.Resource != "" && len(text) <= 256
}

// Add puts a message into a queue, and returns its ID. delay is in seconds.
func Add(tx *store.Tx, q *model.Queue, m Message, sender string, delay int64) (id string, err error) {
	used := store.QueueBodies.Bytes(tx, q.Account) + store.QueueMessages.Bytes(tx, q.Account)
	switch {
	case int64(m.Size()) > q.Setting(model.QueueMaxSize):
		return "", ErrTooLong
	case used >= MaxBytes, store.QueueMessagesByAccount.Count(tx, q.Account) >= MaxMessages:
		return "", ErrFull
	}

	body := &model.QueueBody{ID: ids.UUID(), Owned: q.Owned, Body: m.Body, Trace: m.Trace}
	if len(m.Attributes) > 0 {
		if body.Attributes, err = json.Marshal(m.Attributes); err != nil {
			return "", err
		}
	}

	state := &model.QueueMessage{
		ID: body.ID, Owned: q.Owned, Contents: q.Contents, Sender: sender,
		Sent: tx.Now(), Visible: tx.Now().Add(time.Duration(delay) * time.Second),
	}
	if err := store.QueueBodies.Put(tx, body); err != nil {
		return "", err
	}
	return body.ID, store.QueueMessages.Put(tx, state)
}

// Read returns the content of a message.
func Read(r store.Reader, id string) (m Message, err error) {
	row := store.QueueBodies.Get(r, id)
	if row == nil || store.Closed(row.Body) {
		return m, fmt.Errorf("read the message %s: it is missing, or this server lacks the key that encrypted it", id)
	}

	m.Body, m.Trace = row.Body, row.Trace
	if len(row.Attributes) > 0 {
		err = json.Unmarshal(row.Attributes, &m.Attributes)
	}
	return m, err
}

// Delete removes a message.
func Delete(tx *store.Tx, id string) error {
	if err := store.QueueMessages.Delete(tx, id); err != nil {
		return err
	}
	return store.QueueBodies.Delete(tx, id)
}

// Counts are the numbers of a queue's messages.
type Counts struct{ Visible, InFlight, Delayed int }

// Count counts a queue's messages. It reads only the rows of those that are not visible.
func Count(r store.Reader, q *model.Queue, now time.Time) (n Counts) {
	all := store.Key(q.Contents, "")
	for m := range store.QueueMessagesByVisible.Range(r, all, all+store.Due(now.Add(1))) {
		if m.Receives > 0 {
			n.InFlight++
		} else {
			n.Delayed++
		}
	}

	n.Visible = store.QueueMessagesByVisible.Count(r, all) - n.InFlight - n.Delayed
	return n
}
