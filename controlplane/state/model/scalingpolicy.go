package model

import (
	"time"
)

// This file has the structured settings of a ScalingGroup.

// MixedPolicy is a mixed instances policy. It lets a group launch several instance types, as On-Demand and Spot
// instances.
type MixedPolicy struct {
	Request       string         // JSON, as the API returns it; empty if the group has no policy
	Options       []LaunchOption // in order of preference
	Base, Percent int            // the On-Demand base capacity in units, and the On-Demand percentage above it
	MaxPrice      string
}

// LaunchOption is one override of a MixedPolicy. For a zero field, the group's value applies.
type LaunchOption struct {
	Type   string
	Weight int
	Launch LaunchSource
	// Requirements is the JSON of the InstanceRequirements that choose the type. It is empty if Type is set.
	Requirements string `since:"9"`
	Image        string `since:"9"` // replaces the image of the launch template
}

// WarmPool keeps initialized instances ready, but not in service.
type WarmPool struct {
	State    string // Stopped, Hibernated or Running; empty if there is no pool
	Min      int64
	Prepared int64 // MaxGroupPreparedCapacity, for group and pool together; -1 means the group's Max
	Reuse    bool  // instances return to the pool on scale-in
	Deleting bool
}

// HealthyRange is the minimum and maximum healthy capacity while instances are replaced, as percentages of the group's
// desired capacity.
type HealthyRange struct{ Min, Max int64 }

// LifecycleHook pauses instances while they launch or terminate.
type LifecycleHook struct {
	Name, Metadata string
	Topic, Role    string // ARNs: a topic that is also notified, and a role that is only stored and displayed
	Launching      bool
	Timeout        int64 // seconds
	Continue       bool  // the result on timeout: CONTINUE if true, ABANDON if false
}

// Notification sends one type of a group's events to an SNS topic.
type Notification struct{ Topic, Type string }

// HookWait is a lifecycle hook that an instance is waiting for.
type HookWait struct {
	Hook, Token string
	Until       time.Time
}

// The types of scaling policies.
const (
	PolicySimple     = "SimpleScaling"
	PolicyStep       = "StepScaling"
	PolicyTracking   = "TargetTrackingScaling"
	PolicyPredictive = "PredictiveScaling"
)

// ScalingPolicy changes a group's desired capacity in response to an alarm.
type ScalingPolicy struct {
	ID, Name, Type   string
	Request          string // JSON, as the API returns it
	Off              bool
	Adjustment       string        // AdjustmentType
	Steps            []ScalingStep // in order; a simple policy has one
	Least            int64         // MinAdjustmentMagnitude
	Cooldown, Warmup int64         // seconds; -1 means the group's value

	// The following fields are for target tracking.
	Target    float64
	Period    int64  // the period of its alarms, in seconds
	High, Low string // the alarms' names; Low is empty if scale-in is disabled
	Needs     int64  // the capacity that it last computed; for a predictive policy, the capacity to maintain
}

// ScalingStep applies while the metric is between Low and High above the alarm's threshold.
type ScalingStep struct {
	Low, High float64
	By        int64
}

// ScheduledAction sets a group's size at a time.
type ScheduledAction struct {
	ID, Name             string
	Next, End            time.Time
	Recurrence, TimeZone string
	Min, Max, Desired    int64 // -1 leaves the group's value unchanged
}

// The statuses of a refresh.
const (
	RefreshInProgress  = "InProgress"
	RefreshSuccessful  = "Successful"
	RefreshFailed      = "Failed"
	RefreshCancelled   = "Cancelled"
	RollbackInProgress = "RollbackInProgress"
	RollbackSuccessful = "RollbackSuccessful"
	RollbackFailed     = "RollbackFailed"
)

// Refresh is an instance refresh. It replaces a group's instances in batches.
type Refresh struct {
	ID, Status, Reason string
	Request            string // JSON, as the API returns it
	Started, Ended     time.Time
	// Launch and Mixed replace the group's settings when the refresh succeeds. Launch is zero if the group keeps its
	// settings.
	Launch             LaunchSource
	Mixed              MixedPolicy
	Healthy            HealthyRange
	Warmup, Delay      int64    // seconds
	Checkpoints        []int64  // the percentages that have not been reached yet
	Alarms             []string // the alarms that make the refresh fail
	AutoRollback       bool
	Protected, Standby bool // protected or standby instances are replaced instead of waited for

	Old         []string  // instances that are still to be replaced
	Total, Left int       // the initial number of instances, and how many have no replacement in service yet
	Moved       time.Time // when it last made progress; at a checkpoint, when it continues

	Bake   int64 `since:"9"` // seconds to wait after the last replacement
	Baking bool  `since:"9"` // that wait has begun, and ends at Moved
}

// Refreshing returns the instance refresh in progress, or nil.
func (g *ScalingGroup) Refreshing() *Refresh {
	if len(g.Refreshes) > 0 && g.Refreshes[0].Ended.IsZero() {
		return &g.Refreshes[0]
	}
	return nil
}

// Does reports whether a scaling process of the group is active, that is, not suspended.
func (g *ScalingGroup) Does(process string) bool { return g.Suspended[process] == "" }

// Launching returns a copy of the group with the launch settings that apply now. A refresh in progress may override the
// group's own settings.
func (g *ScalingGroup) Launching() *ScalingGroup {
	next := *g
	if r := g.Refreshing(); r != nil && r.Status == RefreshInProgress && r.Launch != (LaunchSource{}) {
		next.Launch, next.Mixed = r.Launch, r.Mixed
	}
	return &next
}
