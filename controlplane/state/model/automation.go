package model

import (
	"time"
)

// Automation is one execution of a runbook.
type Automation struct {
	ID string
	Owned
	Document, Version string
	Caller            string // the ARN of the user who started it
	ActsFor           Delegation
	Tags              Tags
	// Parent is the execution that has started this execution for one Target.
	Parent, Target string
	// State is a runbook.State as JSON, without the execution's AutomationParts.
	State string `sealed:"own"`

	Status, Failure string
	// Abandon is the reason for which the execution is to be canceled.
	Abandon        string
	Started, Ended time.Time
}

// ARN returns the execution's ARN.
func (a *Automation) ARN() string { return a.ARNOf("ssm", "automation-execution/"+a.ID) }

// AutomationPart is a part of an unfinished execution's state that no longer changes: its runbook, or an earlier step.
type AutomationPart struct {
	ID string // begins with the account and the execution's ID
	Owned
	Text string `sealed:"own"` // JSON
}

// MaintenanceWindow runs its WindowTasks on a schedule.
type MaintenanceWindow struct {
	ID string
	Owned
	Name, Description  string
	Schedule, TimeZone string
	StartDate, EndDate string // as the user wrote them
	OffsetDays         int64
	Hours, CutoffHours int64
	AnyTarget, Enabled bool
	Targets            []WindowTarget
	Tags               Tags
	Created, Updated   time.Time
	Due                time.Time // the next opening; zero is never
}

// ARN returns the window's ARN.
func (w *MaintenanceWindow) ARN() string { return w.ARNOf("ssm", "maintenancewindow/"+w.ID) }

// WindowTarget is a named selection of instances.
type WindowTarget struct {
	ID, Name, Description, OwnerInformation string
	Targets                                 []NodeTarget
}

// WindowTask is a command or a runbook that a window runs.
type WindowTask struct {
	ID string
	Owned
	Window, Type      string
	Name, Description string
	Document, Role    string // as the user wrote them
	ActsFor           Delegation
	Targets           []NodeTarget
	Priority          int64

	MaxConcurrency, MaxErrors, CutoffBehavior string
	// Invocation and Parameters are the API's TaskInvocationParameters and TaskParameters, as JSON.
	Invocation string `sealed:"own"`
	Parameters string `sealed:"own"`
}

// WindowOpening is an execution of a maintenance window.
type WindowOpening struct {
	ID string
	Owned
	Window          string
	Status, Details string
	// Abandon is the reason for which the opening and its running tasks are to be canceled.
	Abandon                string
	Started, Cutoff, Ended time.Time
	Tasks                  []WindowTaskRun // by priority
}

// WindowTaskRun is a task in one opening.
type WindowTaskRun struct {
	ID, Task, Type, Document string
	Priority                 int64
	StopAtCutoff             bool
	Execution                string // the ID of the command or the automation
	Status, Details          string
	// Incomplete is set if the task could not be sent to all of its running targets.
	Incomplete     bool
	Started, Ended time.Time
}
