package model

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"
	"time"
)

// EventRule is an EventBridge rule. It sends matching events to its targets, or creates events on a schedule.
type EventRule struct {
	ID string // store.Key of account, region and name
	Owned
	Name        string
	Description string
	Pattern     string // the event pattern in JSON; empty if the rule has only a Schedule
	Schedule    string // rate(5 minutes) or cron(...)
	Enabled     bool
	Role        string // only stored and displayed
	Tags        Tags
	Created     time.Time
	Targets     []EventTarget // unsealed targets, as releases before schema 3 wrote them; see All
	Next        time.Time     // when the Schedule is next due
	// Sealed has the targets as JSON. They are sealed because their URLs and headers may contain tokens.
	Sealed []byte `since:"3" sealed:"own"`
}

// All returns the rule's targets. It returns none while the key that sealed them is missing.
func (r *EventRule) All() []EventTarget {
	var out []EventTarget
	if len(r.Sealed) == 0 {
		return r.Targets
	}
	if json.Unmarshal(r.Sealed, &out) != nil {
		return nil
	}
	return out
}

// Keep sets the rule's targets. They are stored in Sealed if seals is true, which requires schema 3.
func (r *EventRule) Keep(all []EventTarget, seals bool) {
	r.Targets, r.Sealed = all, nil
	if seals && len(all) > 0 {
		r.Targets = nil
		r.Sealed, _ = json.Marshal(all) // cannot fail: targets have only strings and numbers
	}
}

// EventTarget is a destination for a rule's events.
type EventTarget struct {
	ID        string
	ARN       string // a URL, or the ARN of a command or file
	Role      string // RoleArn; only used for the permission check when a topic target is added
	Input     string // sent instead of the event
	InputPath string // the part of the event that is sent
	Paths     map[string]string
	Template  string // the input template, which is filled with the values that Paths select
	Headers   map[string]string
	Query     map[string]string
	Retries   int // the number of attempts after the first
	MaxAge    time.Duration
}

// Event is an EventBridge event. It is stored until its deliveries have been created.
type Event struct {
	ID string // EventID
	Owned
	Time       time.Time
	Source     string // aws.ec2
	DetailType string
	Resources  []string
	Detail     string // JSON
}

// Delivery is the pending delivery of an event to one target.
type Delivery struct {
	ID string // the event's ID, the rule's name and the target's ID
	Owned
	// Rule is an event rule's ID, and Target one of its targets. For a message of a topic they are a subscription's ARN
	// and its protocol. Without a Rule, Target is the ARN of a webhook or a queue.
	Rule   string
	Target string
	Event  string // JSON
	Made   time.Time
	Tries  int
	Next   time.Time // the earliest time of the next attempt
	// Bucket is the ARN of the bucket that sends a notification to a queue.
	Bucket string `since:"16"`
}

// MailTarget is the prefix of a delivery's Target for an email address without a subscription. No webhook has this
// scheme.
const MailTarget = "mailto:"

// Queue identifies the target's share of the deliveries in progress. All of an account's mail goes to one mail server,
// and therefore has one share.
func (d *Delivery) Queue() string {
	if strings.HasPrefix(d.Target, MailTarget) || (strings.HasPrefix(d.Rule, "arn:") && strings.HasPrefix(d.Target, "email")) {
		return "mail"
	}
	sum := sha256.Sum256([]byte(d.Rule + " " + d.Target))
	return hex.EncodeToString(sum[:8])
}
