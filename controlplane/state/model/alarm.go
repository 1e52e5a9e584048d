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

// Alarm watches metrics, or other alarms, and runs actions when its state changes. Package alarm writes and deletes it.
type Alarm struct {
	ID string // AlarmID
	Owned
	Name        string
	Description string
	Tags        Tags

	// Queries are the metric that the alarm evaluates, or expressions over several metrics. An alarm on a single metric
	// has one query without an ID.
	Queries []MetricQuery
	Of      string // the ID of the query that is compared; empty if there is only one query
	Compare string // ComparisonOperator
	Limit   float64
	N, M    int    // EvaluationPeriods, DatapointsToAlarm
	Missing string // TreatMissingData; empty is "missing"
	Few     string // EvaluateLowSampleCountPercentile

	// Rule is the AlarmRule of a composite alarm. Such an alarm has no queries.
	Rule       string
	Children   []string      // the names of the alarms in Rule, and Suppressor
	Held       string        // ActionsSuppressedBy: why the current state's actions have not run yet
	Suppressor string        // the name of an alarm that suppresses this alarm's actions
	Wait       time.Duration // ActionsSuppressorWaitPeriod
	Extension  time.Duration // ActionsSuppressorExtensionPeriod

	Quiet                     bool     // its actions are disabled
	OnOK, OnAlarm, OnNoData   []string // ARNs of the actions that run when the alarm enters each state
	State, Reason, ReasonData string
	Configured                time.Time // when a user last changed the alarm
	Updated                   time.Time // when the state was last written
	Turned                    time.Time // when the state last changed
	// ActsFor is the user or role whose permissions the alarm uses for actions on instances and Auto Scaling groups.
	ActsFor Delegation `since:"8,optional"`
	// Band is the ID of the query that replaces Limit: ThresholdMetricId.
	Band string `since:"22"`
}

// Metric identifies a time series. Dimensions are sorted by name.
type Metric struct {
	Namespace, Name string
	Dimensions      []Dimension
}

// Dimension is a name and value that is part of a metric's identity.
type Dimension struct{ Name, Value string }

// MetricQuery requests a statistic of a metric, or evaluates an expression over the results of other queries.
type MetricQuery struct {
	ID         string
	Metric     Metric
	Stat       string // such as Average or p99
	Unit       string // only values with this unit are used; empty means any unit
	Expression string
	Label      string
	Period     int  // seconds
	Hidden     bool // ReturnData is false
}

// AllActions returns the ARNs of the actions for all states.
func (a *Alarm) AllActions() []string { return slices.Concat(a.OnOK, a.OnAlarm, a.OnNoData) }

// ARN returns the alarm's ARN.
func (a *Alarm) ARN() string {
	return a.ARNOf("cloudwatch", "alarm:"+a.Name)
}

// Does returns the ARNs of the actions that run when the alarm enters a state.
func (a *Alarm) Does(state string) []string {
	switch state {
	case AlarmOK:
		return a.OnOK
	case AlarmFires:
		return a.OnAlarm
	}
	return a.OnNoData
}

// AlarmHistory is one item in an alarm's history. It is kept after the alarm is deleted.
type AlarmHistory struct {
	ID string // store.Key of account, region, time, and a suffix for items with the same time
	Owned
	Alarm     string // the alarm's name
	Composite bool
	At        time.Time
	Kind      string // ConfigurationUpdate, StateUpdate or Action
	Summary   string
	Data      string // JSON
}
