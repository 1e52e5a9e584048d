package model

import "time"

// LogGroup is one of CloudWatch Logs. Its events are not in the state.
type LogGroup struct {
	ID string // random, so that a new group of the same name begins empty
	Owned
	Name    string
	Created time.Time
	Days    int // for which events are kept; 0 is for ever
	Tags    Tags

	Filters []MetricFilter `since:"5"`
	// Subscriptions is a list of LogSubscription in JSON: there may be tokens in their URLs.
	Subscriptions []byte `since:"5" sealed:"own"`

	// InfrequentAccess is the log group class without filters and embedded metrics.
	InfrequentAccess bool `since:"9"`
	// Protected prevents the deletion of the group and its streams.
	Protected bool `since:"9"`
	// KMSKey is the ARN of the key that encrypts new events. Empty means that they are not encrypted.
	KMSKey string `since:"9"`
	// DataKeys has an entry for each KMS key that the group has ever had.
	DataKeys []LogDataKey `since:"9"`
}

// LogDataKey encrypts the messages of a group's events.
type LogDataKey struct {
	ID        string // random; every message that the key has encrypted begins with it
	KMSKey    string // an ARN
	Encrypted []byte // under KMSKey
}

// DataKey returns the data key for new events, or nil if the group has no KMS key.
func (g *LogGroup) DataKey() *LogDataKey {
	for i := range g.DataKeys {
		if g.DataKeys[i].KMSKey == g.KMSKey {
			return &g.DataKeys[i]
		}
	}
	return nil
}

// MetricFilter makes samples of a group's events as they arrive.
type MetricFilter struct {
	Name, Pattern string
	Created       time.Time
	// Metric has, as the values of its dimensions, the fields that they come from.
	Metric     Metric
	Value      string // a number, or a field
	Unit       string
	Default    float64 // counts for a batch without a match, if HasDefault
	HasDefault bool
}

// LogSubscription sends a group's events to a webhook as they arrive.
type LogSubscription struct {
	Name, Pattern, Destination, Role string
	Created                          time.Time
}

// ConsoleGroup is the name of the log group that, if an account has it, gets what its guests print on their serial consoles.
const ConsoleGroup = "/mica/console"

// ARN is the group's, without the :* that some answers add.
func (g *LogGroup) ARN() string {
	return g.ARNOf("logs", "log-group:"+g.Name)
}

// Oldest is the time of the oldest events that the group keeps, in milliseconds since 1970.
func (g *LogGroup) Oldest(now time.Time) int64 {
	if g.Days == 0 {
		return 0
	}
	return now.AddDate(0, 0, -g.Days).UnixMilli()
}

// LogStream is the events of one source in a group.
type LogStream struct {
	ID      string // random, as a group's
	Group   string // its ID
	Name    string
	Created time.Time
	// Account counts the row for the account's quota. It is empty in rows from before schema 15.
	Account string `since:"15"`
}

// LogEvent is a line of a stream. It is no row.
type LogEvent struct {
	// ID is digits that begin with At, and sort events in the order in which they are shown.
	ID            string
	Group, Stream string // their IDs
	At, Ingested  int64  // milliseconds since 1970
	Message       string
}

// LogQuery asks for the first or last events of a group in [From, To].
type LogQuery struct {
	Group    string
	Streams  []string // nil is all
	From, To int64
	Contains []string // texts that all are in the message
	// Beyond is the ID after which to begin, or, Backward, before which; empty is the respective end.
	Beyond   string
	Backward bool
	Limit    int
}

// LogExtent is what a stream has.
type LogExtent struct {
	Group                        string
	First, Last, Ingested, Bytes int64
}
