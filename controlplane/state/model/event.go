package model

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"
	"time"
)

// EventRule says which events go where, or when there is to be one.
type EventRule struct {
	ID string // store.Key of account, region and name
	Owned
	Name        string
	Description string
	Pattern     string // of events, in JSON; empty: there is a Schedule alone
	Schedule    string // rate(5 minutes) or cron(...)
	Enabled     bool
	Role        string // kept and shown
	Tags        Tags
	Created     time.Time
	Targets     []EventTarget // readable, as programs before schema 3 wrote them; see All
	Next        time.Time     // when the Schedule is due
	// Sealed has the targets as JSON: there may be tokens in their URLs and headers.
	Sealed []byte `since:"3" sealed:"own"`
}

// All are the rule's targets. There are none as long as the key is missing that sealed them.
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

// Keep has the rule have these targets, sealed if the store knows that.
func (r *EventRule) Keep(all []EventTarget, seals bool) {
	r.Targets, r.Sealed = all, nil
	if seals && len(all) > 0 {
		r.Targets = nil
		r.Sealed, _ = json.Marshal(all) // it is made of texts and numbers
	}
}

// EventTarget is where a rule's events go.
type EventTarget struct {
	ID        string
	ARN       string // a URL, or the ARN of a command or file
	Role      string // kept and shown
	Input     string // sent instead of the event
	InputPath string // the part of the event that is sent
	Paths     map[string]string
	Template  string // of what is sent, with what Paths find in the event
	Headers   map[string]string
	Query     map[string]string
	Retries   int // after the first try
	MaxAge    time.Duration
}

// Event is something that happened, until it is on its way to its targets.
type Event struct {
	ID string // EventID
	Owned
	Time       time.Time
	Source     string // aws.ec2
	DetailType string
	Resources  []string
	Detail     string // JSON
}

// Delivery is an event on its way to one target.
type Delivery struct {
	ID string // the event's, the rule's name and the target's id
	Owned
	// Rule is an event rule's ID, and Target one of its targets. For a message of a topic they are a subscription's ARN
	// and its protocol. Without a Rule, Target is a webhook's ARN.
	Rule   string
	Target string
	Event  string // JSON
	Made   time.Time
	Tries  int
	Next   time.Time // not before
}

// MailTarget begins the target of a delivery that goes to an address without a subscription. No webhook has this scheme.
const MailTarget = "mailto:"

// Queue names the target's share of the deliveries in progress. All of an account's mail goes to one server, and has one share.
func (d *Delivery) Queue() string {
	if strings.HasPrefix(d.Target, MailTarget) || strings.HasPrefix(d.Rule, "arn:") && strings.HasPrefix(d.Target, "email") {
		return "mail"
	}
	sum := sha256.Sum256([]byte(d.Rule + " " + d.Target))
	return hex.EncodeToString(sum[:8])
}
