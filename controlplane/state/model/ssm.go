package model

import (
	"time"
)

// ManagedNode is what Systems Manager knows about the guest of an instance whose role allows management.
type ManagedNode struct {
	ID string // the instance's ID
	Owned
	Epoch    int64     // the epoch of the boot that last responded
	LastPing time.Time // zero if the guest has never answered
	Problem  string    // why the guest does not answer now; empty if it is online

	// The guest reports these values.
	AgentVersion, PlatformName, PlatformVersion, ComputerName string

	// Inventoried is the time of the last inventory. It is here so that an unchanged Inventory is not written again.
	Inventoried time.Time
	// InventoryEpoch is the boot in which that inventory was taken, and InventoryAsked is when a ping last asked for one.
	InventoryEpoch int64     `since:"22,optional"`
	InventoryAsked time.Time `since:"22,optional"`
}

// SSMDocument is a named series of SSMDocumentVersions.
type SSMDocument struct {
	ID string // Key(account, region, name)
	Owned
	Name, Type, TargetType string
	Default, Latest        int64
	Issued                 int64 // the highest version number so far, which may have been deleted
	Tags                   Tags
	// DefaultChosen is the last change of Default. LatestChosen is the last change of Latest by a deletion.
	DefaultChosen Edit `since:"24,optional"`
	LatestChosen  Edit `since:"24,optional"`
}

// SSMDocumentVersion is the text of a document as the user gave it.
type SSMDocumentVersion struct {
	ID                string // TemplateVersion(the document's ID, Number)
	Number            int64
	Name, DisplayName string
	Format, Content   string
	Created           time.Time
	Edit              Edit `since:"24,optional"`
}

// NodeTarget selects instances by "InstanceIds", "tag:KEY" or "tag-key".
type NodeTarget struct {
	Key    string
	Values []string
}

// RunRequest says what a command or an association runs, and where.
type RunRequest struct {
	Document, DocumentVersion string
	Parameters                string `sealed:"own"` // JSON
	InstanceIDs               []string
	Targets                   []NodeTarget
	MaxConcurrency, MaxErrors string // a number or a percentage
}

// Command is one run of a document on some instances. Its status follows from its Invocations.
type Command struct {
	ID string
	Owned
	RunRequest
	Comment            string
	Steps              string        `sealed:"own"` // JSON, with the parameters filled in; empty once the command has ended
	Delivery           time.Duration // how long the command may wait to start
	LogGroup           string        // receives the output, unless it is empty
	Association        string        // the ID of the association that this is an execution of
	AssociationVersion int64
	Requested, Expires time.Time
	Ended              time.Time
}

// RunStatus is the status of an invocation or a step, as the API's StatusDetails has it.
type RunStatus string

// All statuses except the first two are final.
const (
	RunPending           RunStatus = "Pending"
	RunInProgress        RunStatus = "InProgress"
	RunSuccess           RunStatus = "Success"
	RunFailed            RunStatus = "Failed"
	RunCancelled         RunStatus = "Cancelled"
	RunExecutionTimedOut RunStatus = "ExecutionTimedOut"
	RunDeliveryTimedOut  RunStatus = "DeliveryTimedOut"
	RunUndeliverable     RunStatus = "Undeliverable"
	RunAccessDenied      RunStatus = "AccessDenied"
	RunTerminated        RunStatus = "Terminated" // not started, because the command exceeded MaxErrors
)

// Invocation is a command on one instance.
type Invocation struct {
	ID string // Key(command, instance)
	Owned
	Command, Instance string
	Status            RunStatus
	Cancel            bool
	Steps             []StepResult
	Current           int       // the index of the step that runs, or runs next
	StartBy           time.Time // the current step does not start after this time
}

// StepResult is the progress of one step of an invocation.
type StepResult struct {
	Name      string
	Status    RunStatus
	Code      int       // the exit code, or -1
	Note      string    // Mica's explanation of the status
	Started   time.Time // when the guest confirmed the start
	Ended     time.Time
	HasOutput bool // a StepOutput was stored
}

// StepOutput is the beginning of what a step printed.
type StepOutput struct {
	ID      string // Key(the invocation's ID, the step's name)
	Account string
	Created time.Time
	Blocks  uint8  // its share of the account's space for output
	Stdout  string `sealed:"own"`
	Stderr  string `sealed:"own"`
}

// SSMAssociation runs a document on a schedule, and on instances that become its targets.
type SSMAssociation struct {
	ID string
	Owned
	RunRequest
	Name, Schedule, Severity string
	OnlyOnSchedule           bool
	Version                  int64
	Tags                     Tags
	// ActsFor must have Permission, the action that saved the association, on the document and on each target.
	ActsFor          Delegation
	Permission       string
	Created, Updated time.Time

	Due                  time.Time // the time of the next run on all targets; zero means never
	Command              string    // the newest execution
	LastRun, LastSuccess time.Time
	Problem              string // why the last run could not start
}

// AssociationResult is the newest run of an association on an instance.
type AssociationResult struct {
	ID                             string // Key(association, instance)
	Association, Instance, Command string
	Status                         RunStatus
	At                             time.Time
}

// Inventory lists the packages in a guest.
type Inventory struct {
	ID       string // the instance's ID
	Packages []Package

	System        string `since:"22,optional"` // such as debian:12
	Kernel        string `since:"22,optional"` // the release of the running kernel
	KernelVersion string `since:"22,optional"` // the version of its package, if the kernel reports that
}

// Package is an installed software package.
type Package struct {
	Name, Version, Architecture string
	// Source and SourceVersion are empty if they equal Name and Version.
	Source        string `since:"22,optional"`
	SourceVersion string `since:"22,optional"`
}

// PatchState is the result of the newest patch operation in a guest.
type PatchState struct {
	ID                               string // the instance's ID
	Command, Operation, RebootOption string
	Started, Ended                   time.Time
	Packages                         int // how many are installed
	Patches                          []Patch
}

// Patch is a security update. Its State is MISSING, FAILED, INSTALLED or INSTALLED_PENDING_REBOOT.
type Patch struct{ State, Name, Version string }

// SSMSession is a shell or a forwarded port of Session Manager.
type SSMSession struct {
	ID string
	Owned
	Instance, Document, Reason string
	Caller, CallerID           string // the ARN and the aws:userid of the user who started it
	Settings                   string `sealed:"own"` // JSON; empty once the session has ended
	TokenDigest                []byte // SHA-256; empty once the token is used or the session has ended
	Status, Details            string
	Started, Ended             time.Time
}
