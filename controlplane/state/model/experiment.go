package model

import "time"

// ExperimentTemplate describes a fault experiment of the Fault Injection Service.
type ExperimentTemplate struct {
	ID string // EXT...
	Owned
	Plan             ExperimentPlan
	Created, Updated time.Time
	Tags             Tags
}

// ARN returns the template's ARN.
func (t *ExperimentTemplate) ARN() string { return t.ARNOf("fis", "experiment-template/"+t.ID) }

// ExperimentPlan is the part of a template that an experiment copies when it starts.
type ExperimentPlan struct {
	Description    string
	Role           string // an ARN
	ActsFor        Delegation
	Targets        map[string]ExperimentTarget // by name
	Actions        map[string]ExperimentAction // by name
	StopConditions []StopCondition
	SkipEmpty      bool   // skip the actions of a target without resources, instead of failing
	LogGroup       string // an ARN; empty turns logging off
	LogVersion     int64
}

// ExperimentTarget selects resources, either by ARNs or by tags and filters.
type ExperimentTarget struct {
	Type       string // such as aws:ec2:instance
	ARNs       []string
	Tags       map[string]string
	Filters    []TargetFilter
	Parameters map[string]string
	Selection  string // ALL, COUNT(n) or PERCENT(n)
}

// TargetFilter matches a resource if an attribute of its description has one of the values.
type TargetFilter struct {
	Path   string // such as Placement.AvailabilityZone
	Values []string
}

// ExperimentAction is one step of an experiment.
type ExperimentAction struct {
	Type        string // such as aws:ec2:stop-instances
	Description string
	Parameters  map[string]string
	Targets     map[string]string // the name of a target, by a key such as Instances
	StartAfter  []string          // the names of other actions
}

// StopCondition names an alarm that stops an experiment.
type StopCondition struct {
	Source string // aws:cloudwatch:alarm or none
	Alarm  string // an ARN
}

// The statuses of experiments and their actions. Only actions are cancelled or skipped.
const (
	ExperimentPending    = "pending"
	ExperimentInitiating = "initiating"
	ExperimentRunning    = "running"
	ExperimentStopping   = "stopping"
	ExperimentCompleted  = "completed"
	ExperimentStopped    = "stopped"
	ExperimentFailed     = "failed"
	ExperimentCancelled  = "cancelled"
	ExperimentSkipped    = "skipped"
)

// Experiment is one run of a template. It ends only after all of its faults have been undone.
type Experiment struct {
	ID string // EXP...
	Owned
	Template string
	Plan     ExperimentPlan
	Preview  bool // the actions mode skip-all: targets are resolved, and no action runs
	Tags     Tags

	Status, Reason string
	// ErrorCode is set if the experiment has failed, or is stopping because of a failure. ErrorLocation is the part of
	// the plan that failed.
	ErrorCode, ErrorLocation string
	Resolved                 map[string][]string       // the IDs of the selected resources, by the target's name
	Progress                 map[string]ActionProgress // by the action's name
	Created, Started, Ended  time.Time
}

// ARN returns the experiment's ARN.
func (e *Experiment) ARN() string { return e.ARNOf("fis", "experiment/"+e.ID) }

// Active reports whether the experiment has not ended yet.
func (e *Experiment) Active() bool { return e.Ended.IsZero() }

// ActionProgress is the state of one action of an experiment.
type ActionProgress struct {
	Status, Reason string
	Started, Ended time.Time
}

// Fault records how to undo what an experiment did to one resource. The transaction that injects the fault writes the
// row, and the transaction that undoes the fault deletes it.
type Fault struct {
	Owned
	Experiment string
	Action     string // the action's name
	Resource   string // the ID of an instance or a subnet

	// Epoch is the boot that the experiment stopped. An instance with a later boot was started by someone else.
	Epoch int64

	// BlockingACL is the network ACL that the experiment gave the subnet, in place of OriginalACL.
	BlockingACL, OriginalACL string
	Association              string // the ID of the subnet's association with OriginalACL
}
