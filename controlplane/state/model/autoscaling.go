package model

import (
	"strings"
	"time"
)

// ScalingGroup is an Auto Scaling group. It keeps its capacity at Desired by launching and terminating instances.
type ScalingGroup struct {
	ID string // a UUID, which is part of the ARN
	Owned
	Name    string
	Created time.Time
	Tags    []ScalingTag

	Min, Max, Desired int64
	// Launch is the launch template or launch configuration of new instances.
	Launch LaunchSource
	// Subnets are in the order that the user gave. If there are none, the group uses the default subnets of Zones.
	Subnets           []string
	Zones             []string
	PlacementGroup    string
	HealthCheck       string // EC2, or a comma-separated list of EC2 and other types
	Grace             int64  // seconds in service before non-EC2 health checks apply
	Cooldown          int64  // seconds
	Warmup            int64  // seconds; -1 means not set
	TerminationPolicy []string
	Protect           bool  // new instances are protected from scale-in
	MaxLifetime       int64 // seconds; 0 means no limit
	CapacityRebalance bool
	Context           string

	// Deleting means that the group is removed once its last instance is gone.
	Deleting bool
	// Cause describes who set Desired to its current value. Scaling activities quote it.
	Cause string
	// Setbacks has one entry for each zone in which launches fail. The group's control loop writes it.
	Setbacks []Setback

	TargetGroups  []string          `since:"5"` // ARNs
	Suspended     map[string]string `since:"5"` // the reason for each suspended process
	Metrics       []string          `since:"5"` // the enabled group metrics
	Mixed         MixedPolicy       `since:"5"`
	Pool          WarmPool          `since:"5"`
	Maintenance   HealthyRange      `since:"5"` // zero if no policy was set
	Hooks         []LifecycleHook   `since:"5"`
	Policies      []ScalingPolicy   `since:"5"`
	Schedules     []ScheduledAction `since:"5"`
	Notifications []Notification    `since:"5"`
	Refreshes     []Refresh         `since:"5"`          // newest first
	Role          string            `since:"5,optional"` // the service-linked role; only displayed
	Scaled        time.Time         `since:"5"`          // when a policy last changed Desired
	// Cooling is the cooldown, in seconds, that starts when a simple policy's scaling is complete. It ends at Cooled.
	Cooling int64     `since:"5"`
	Cooled  time.Time `since:"5"`
	// ActsFor is the user or role whose permissions the group uses to launch instances.
	ActsFor Delegation `since:"8,optional"`
	// RefreshActsFor takes the place of ActsFor while a refresh launches its desired configuration, and replaces it when
	// the refresh succeeds. So a cancelled refresh does not lend its author's permissions to the group's own template.
	RefreshActsFor Delegation `since:"8,optional"`

	// The following settings have the API's values, and are empty if they were never set.
	CapacityType          string `since:"9"` // the unit of Min, Max and Desired: units, vcpu or memory-mib
	DeletionProtection    string `since:"9"` // none, prevent-force-deletion or prevent-all-deletion
	ZoneDistribution      string `since:"9"` // balanced-best-effort or BalancedOnly
	ReservationPreference string `since:"9"` // default, none or capacity-reservations-first
}

// BalancedOnly is the ZoneDistribution of a group that waits for a failing zone instead of launching in another zone.
const BalancedOnly = "balanced-only"

// LaunchSource is a launch template or a launch configuration.
type LaunchSource struct {
	Template, TemplateName string // the launch template's ID and name
	Version                string // as the user gave it: a number, $Latest, $Default or empty
	Configuration          string // the launch configuration's name
}

// ScalingTag is a tag of a group.
type ScalingTag struct {
	Key, Value string
	Propagate  bool // PropagateAtLaunch: new instances also get the tag
}

// Setback records that launches fail in a zone. The group tries the zone again at Until. The delay doubles after each
// failure, up to a limit.
type Setback struct {
	Zone  string
	Count int
	First time.Time // the time of the first failure
	Last  time.Time
	Until time.Time
	// Died means that instances did launch, but failed soon afterwards.
	Died bool
}

// LifecycleState is the state of an instance in a group, as Auto Scaling names it.
type LifecycleState string

// The lifecycle states.
const (
	MemberPending            LifecycleState = "Pending"
	MemberInService          LifecycleState = "InService"
	MemberTerminating        LifecycleState = "Terminating"  // load balancers drain its connections
	MemberPendingWait        LifecycleState = "Pending:Wait" // waiting for lifecycle hooks
	MemberTerminatingWait    LifecycleState = "Terminating:Wait"
	MemberTerminatingProceed LifecycleState = "Terminating:Proceed"
	MemberEnteringStandby    LifecycleState = "EnteringStandby"
	MemberStandby            LifecycleState = "Standby"
	MemberDetaching          LifecycleState = "Detaching"
	WarmedPending            LifecycleState = "Warmed:Pending"
	WarmedWait               LifecycleState = "Warmed:Pending:Wait"
	WarmedStopped            LifecycleState = "Warmed:Stopped"
	WarmedHibernated         LifecycleState = "Warmed:Hibernated"
	WarmedRunning            LifecycleState = "Warmed:Running"
	WarmedTerminating        LifecycleState = "Warmed:Terminating"
)

// Warmed reports whether the instance is in the warm pool.
func (s LifecycleState) Warmed() bool { return strings.HasPrefix(string(s), "Warmed:") }

// Ending reports whether the instance is going to be terminated.
func (s LifecycleState) Ending() bool { return strings.Contains(string(s), "Terminating") }

// Counts reports whether the instance is part of the group's capacity.
func (s LifecycleState) Counts() bool {
	return s == MemberPending || s == MemberPendingWait || s == MemberInService
}

// ScalingInstance is an instance's membership in an Auto Scaling group.
type ScalingInstance struct {
	ID string // the instance's ID
	Owned
	Group string
	Zone  string
	Type  string
	// Launch is the launch template or configuration that the instance was launched from. Its version is a number.
	Launch    LaunchSource
	State     LifecycleState
	Since     time.Time // when it entered State
	Joined    time.Time
	Protected bool
	// Unhealthy is the reason why the instance must be replaced. It is empty for a healthy instance.
	Unhealthy string
	// Activity is the ID of the instance's scaling activity in progress.
	Activity string

	Weight int        `since:"5,optional"` // units of capacity; 0 if its group has no weights
	Waits  []HookWait `since:"5,optional"`
	Origin string     `since:"5,optional"` // where it comes from: a Place constant; empty means PlaceEC2
}

// The origins and destinations of an instance, as Auto Scaling's events name them.
const (
	PlaceEC2   = "EC2"
	PlaceGroup = "AutoScalingGroup"
	PlacePool  = "WarmPool"
)

// Units returns how many units of the group's capacity the instance provides.
func (m *ScalingInstance) Units() int { return max(m.Weight, 1) }

// Heading returns the instance's target lifecycle state, as the instance metadata reports it.
func (m *ScalingInstance) Heading(g *ScalingGroup) string {
	switch s := m.State; {
	case s == WarmedTerminating:
		return "Warmed:Terminated"
	case s.Warmed():
		return "Warmed:" + g.Pool.State
	case s.Ending():
		return "Terminated"
	case s.Counts():
		return string(MemberInService)
	case s == MemberDetaching:
		return "Detached"
	}
	return string(MemberStandby)
}

// ScalingActivity is a finished or running activity of a group, such as a launch.
type ScalingActivity struct {
	ID string // a UUID
	Owned
	Group     string // the group's ID, because its name may have been reused
	GroupName string
	Instance  string
	What      string
	Cause     string
	Details   string // JSON
	Began     time.Time
	Ended     time.Time // zero while the activity is in progress
	Failure   string    // empty unless the activity failed
}

// LaunchConfiguration is the older alternative to a launch template. It is immutable.
type LaunchConfiguration struct {
	ID string // a UUID, which is part of the ARN
	Owned
	Name       string
	Created    time.Time
	Parameters []byte `sealed:"own"` // JSON: the API's parameters by name
}
