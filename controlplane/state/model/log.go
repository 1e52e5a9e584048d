package model

import "time"

// LogGroup is a log group of CloudWatch Logs. Its events are not stored in the state.
type LogGroup struct {
	ID string // random, so that a new group with the same name starts empty
	Owned
	Name    string
	Created time.Time
	Days    int // the retention period; 0 means that events never expire
	Tags    Tags

	Filters []MetricFilter `since:"5"`
	// Subscriptions is a list of LogSubscription in JSON. It is sealed because the URLs may contain tokens.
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

// MetricFilter creates metric samples from a group's events as they arrive.
type MetricFilter struct {
	Name, Pattern string
	Created       time.Time
	// Metric is the metric to publish. The value of each dimension names the event field that supplies it.
	Metric     Metric
	Value      string // a number, or a field
	Unit       string
	Default    float64 // published for a batch without a match, if HasDefault is set
	HasDefault bool
}

// LogSubscription sends a group's events to a webhook as they arrive.
type LogSubscription struct {
	Name, Pattern, Destination, Role string
	Created                          time.Time
}

// ConsoleGroup is the name of the log group that receives the serial console output of an account's guests, if the
// account has such a group.
const ConsoleGroup = "/mica/console"

// ARN returns the log group's ARN, without the ":*" suffix that some responses add.
func (g *LogGroup) ARN() string {
	return g.ARNOf("logs", "log-group:"+g.Name)
}

// Oldest returns the time of the oldest events that the group retains, in Unix milliseconds.
func (g *LogGroup) Oldest(now time.Time) int64 {
	if g.Days == 0 {
		return 0
	}
	return now.AddDate(0, 0, -g.Days).UnixMilli()
}

// LogStream is the sequence of events from one source in a log group.
type LogStream struct {
	ID      string // random, like a group's ID
	Group   string // the log group's ID
	Name    string
	Created time.Time
	// Account is the account whose quota the row counts against. It is empty in rows from before schema 15.
	Account string `since:"15,optional"`
}

// LogEvent is one event in a log stream. It is not stored in the state.
type LogEvent struct {
	// ID is a string of digits that begins with At. IDs sort in the order in which events are returned.
	ID            string
	Group, Stream string // their IDs
	At, Ingested  int64  // milliseconds since 1970
	Message       string
}

// LogQuery asks for the first or last events of a group in [From, To].
type LogQuery struct {
	Group    string
	Streams  []string // nil means all streams
	From, To int64
	Contains []string // strings that must all occur in the message
	// Beyond is the event ID after which the results start, or before which they start if Backward is set. Empty starts
	// at the first event, or at the last event if Backward is set.
	Beyond   string
	Backward bool
	Limit    int
}

// LogExtent summarizes the events that a stream contains.
type LogExtent struct {
	Group                        string
	First, Last, Ingested, Bytes int64
}
