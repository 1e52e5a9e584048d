package model

import (
	"slices"
	"time"
)

// The states of an alarm.
const (
	AlarmOK     = "OK"
	AlarmFires  = "ALARM"
	AlarmNoData = "INSUFFICIENT_DATA"
)

// Alarm watches metrics, or other alarms, and acts when its state changes. Package alarm puts and removes it.
type Alarm struct {
	ID string // AlarmID
	Owned
	Name        string
	Description string
	Tags        Tags

	// Queries are what it looks at: a metric, or expressions over several. Those of a single metric have one without an ID.
	Queries []MetricQuery
	Of      string // the ID of the query that is compared; empty if there is one alone
	Compare string // ComparisonOperator
	Limit   float64
	N, M    int    // EvaluationPeriods, DatapointsToAlarm
	Missing string // TreatMissingData; empty is "missing"
	Few     string // EvaluateLowSampleCountPercentile

	// Rule is a composite alarm's, which has no queries.
	Rule       string
	Children   []string      // the names of the alarms in Rule, and Suppressor
	Held       string        // why the actions of its state have not been done yet, as ActionsSuppressedBy says it
	Suppressor string        // the name of an alarm that holds back its actions
	Wait       time.Duration // ActionsSuppressorWaitPeriod
	Extension  time.Duration // ActionsSuppressorExtensionPeriod

	Quiet                     bool     // its actions are disabled
	OnOK, OnAlarm, OnNoData   []string // ARNs of what is done when it comes into a state
	State, Reason, ReasonData string
	Configured                time.Time // last written by a user
	Updated                   time.Time // its state was last written
	Turned                    time.Time // its state last became another
	// ActsFor is the user or role with whose permissions it runs its actions on instances and scaling groups.
	ActsFor Delegation `since:"8"`
}

// Metric names a series of values. Dimensions are in the order of their names.
type Metric struct {
	Namespace, Name string
	Dimensions      []Dimension
}

// Dimension is a part of a metric's name.
type Dimension struct{ Name, Value string }

// MetricQuery asks for a statistic of a metric, or has an expression over the results of others.
type MetricQuery struct {
	ID         string
	Metric     Metric
	Stat       string // such as Average or p99
	Unit       string // of the values that count; empty is any
	Expression string
	Label      string
	Period     int  // seconds
	Hidden     bool // ReturnData is false
}

// AllActions returns the ARNs of the actions for all states.
func (a *Alarm) AllActions() []string { return slices.Concat(a.OnOK, a.OnAlarm, a.OnNoData) }

// ARN is the alarm's.
func (a *Alarm) ARN() string {
	return a.ARNOf("cloudwatch", "alarm:"+a.Name)
}

// Does returns what is done when the alarm comes into a state.
func (a *Alarm) Does(state string) []string {
	switch state {
	case AlarmOK:
		return a.OnOK
	case AlarmFires:
		return a.OnAlarm
	}
	return a.OnNoData
}

// AlarmHistory is something that happened to an alarm. It stays when the alarm is deleted.
type AlarmHistory struct {
	ID string // store.Key of account, region, time, and what tells those of one moment apart
	Owned
	Alarm     string // its name
	Composite bool
	At        time.Time
	Kind      string // ConfigurationUpdate, StateUpdate or Action
	Summary   string
	Data      string // JSON
}
