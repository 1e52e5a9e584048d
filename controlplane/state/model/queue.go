package model

import (
	"strconv"
	"time"
)

// Queue is a standard queue of SQS.
type Queue struct {
	ID string // its ARN
	Owned
	Name string
	// Contents is the random value that the queue's messages refer to. Purging the queue replaces it. A loop deletes the
	// messages that no queue refers to, because one transaction could not delete them all quickly.
	Contents   string
	Attributes map[string]string // the attributes that a user has set, by their names in the API
	// DeadLetter is the ARN of the queue that gets a message once it has been received MaxReceives times.
	DeadLetter        string
	MaxReceives       int
	Created, Modified time.Time
	Tags              Tags
}

// QueueSetting is a numeric attribute of queues.
type QueueSetting struct {
	Name              string
	Default, Min, Max int64
}

// The numeric attributes. All but the size are in seconds.
var (
	QueueDelay      = QueueSetting{"DelaySeconds", 0, 0, 900}
	QueueMaxSize    = QueueSetting{"MaximumMessageSize", 1 << 20, 1 << 10, 1 << 20}
	QueueRetention  = QueueSetting{"MessageRetentionPeriod", 4 * 86400, 60, 14 * 86400}
	QueueWait       = QueueSetting{"ReceiveMessageWaitTimeSeconds", 0, 0, 20}
	QueueVisibility = QueueSetting{"VisibilityTimeout", 30, 0, 12 * 3600}
)

// Setting returns the value of a numeric attribute.
func (q *Queue) Setting(s QueueSetting) int64 {
	if n, err := strconv.ParseInt(q.Attributes[s.Name], 10, 64); err == nil {
		return n
	}
	return s.Default
}

// Expired reports whether a message is older than the queue's retention period.
func (q *Queue) Expired(m *QueueMessage, now time.Time) bool {
	return now.Sub(m.Sent) >= time.Duration(q.Setting(QueueRetention))*time.Second
}

// QueueMessage is the state of a message. Its content is in another row, so that receiving it writes little.
type QueueMessage struct {
	ID string // a UUID
	Owned
	Contents string // of its queue
	Sender   string // the SenderId
	Sent     time.Time
	Visible  time.Time // from when it can be received

	Receives                    int
	FirstReceived, LastReceived time.Time
	// Token is part of every receipt handle, so that knowing a message's ID is not enough to delete it.
	Token string
	// Source is the ARN of the queue that moved the message to this dead-letter queue.
	Source string
}

// QueueBody is the content of the QueueMessage with the same ID.
type QueueBody struct {
	ID string
	Owned
	Body       string `sealed:"own"`
	Attributes []byte `sealed:"own"` // JSON; empty if there are none
	Trace      string // AWSTraceHeader
}
