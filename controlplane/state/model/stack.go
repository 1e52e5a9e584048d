package model

import (
	"maps"
	"slices"
	"strings"
	"time"
)

// Stack is a CloudFormation stack. See the DESIGN.md of package cloudformation.
type Stack struct {
	ID string // its ARN
	Owned
	Name                      string
	Status                    StackStatus
	Reason                    string
	Created, Updated, Deleted time.Time
	// Parent and Root are the IDs of the stacks above a nested stack.
	Parent, Root string

	// Role is the ARN of the service role, if it has one. Each operation renews Delegation.
	Role       string
	Delegation Delegation
	// Origin is the scheme and host by which the latest operation's client reached the API. The URLs of queues begin with it.
	Origin    string
	Protected bool
	Policy    string // the stack policy

	// Version is the StackVersion that the stack has or is getting. Previous is the version that a rollback returns to.
	Version, Previous string
	Outputs           []StackOutput
	// Imports are the names of the exports that either version uses.
	Imports []string

	Operation StackOperation
	// Phase counts the changes of Status, and Events counts the events.
	Phase, Events int
	Drift         StackDrift
}

// StackOperation has the options of a stack's latest create, update, rollback or delete.
type StackOperation struct {
	Job       string
	Action    string // the API action that began it
	Token     string // its ClientRequestToken
	ChangeSet string
	OnFailure string // ROLLBACK, DO_NOTHING or DELETE
	Timeout   time.Duration
	Policy    string // replaces the stack policy during this update
	// Adopt imports existing resources that have the names in the template.
	Adopt                bool
	RetainExceptOnCreate bool
	// Skip has the logical IDs that a delete retains, or that a rollback leaves as they are. Force retains all that fail.
	Skip  []string
	Force bool
	// Held keeps a nested stack from cleaning up while its parent can still roll back.
	Held bool
	// Cause is the first failure.
	Cause string
	// Editors are the users who changed a parameter that the operation reads. They are as in Delegation, but do not
	// limit a rollback.
	Editors []string `since:"24,optional"`
}

// StackOutput is an output of a stack.
type StackOutput struct{ Key, Value, Description, Export string }

// StackDrift is the result of a stack's latest drift detection.
type StackDrift struct {
	ID      string
	Time    time.Time
	Drifted int
	Failure string
	// Unchecked counts the resources that a detection for only some resources has left without a result.
	Unchecked int `since:"24,optional"`
}

// StackStatus is the status of a stack or of one of its resources, as AWS names it.
type StackStatus string

// The statuses.
const (
	StackInReview       StackStatus = "REVIEW_IN_PROGRESS"
	StackCreating       StackStatus = "CREATE_IN_PROGRESS"
	StackCreated        StackStatus = "CREATE_COMPLETE"
	StackCreateFailed   StackStatus = "CREATE_FAILED"
	StackRollingBack    StackStatus = "ROLLBACK_IN_PROGRESS"
	StackRolledBack     StackStatus = "ROLLBACK_COMPLETE"
	StackRollbackFailed StackStatus = "ROLLBACK_FAILED"
	StackUpdating       StackStatus = "UPDATE_IN_PROGRESS"
	StackUpdateCleanup  StackStatus = "UPDATE_COMPLETE_CLEANUP_IN_PROGRESS"
	StackUpdated        StackStatus = "UPDATE_COMPLETE"
	StackUpdateFailed   StackStatus = "UPDATE_FAILED"
	StackReverting      StackStatus = "UPDATE_ROLLBACK_IN_PROGRESS"
	StackRevertCleanup  StackStatus = "UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS"
	StackReverted       StackStatus = "UPDATE_ROLLBACK_COMPLETE"
	StackRevertFailed   StackStatus = "UPDATE_ROLLBACK_FAILED"
	StackDeleting       StackStatus = "DELETE_IN_PROGRESS"
	StackDeleted        StackStatus = "DELETE_COMPLETE"
	StackDeleteFailed   StackStatus = "DELETE_FAILED"
	StackDeleteSkipped  StackStatus = "DELETE_SKIPPED"
)

// Busy reports whether an operation is running.
func (s StackStatus) Busy() bool {
	return s != StackInReview && strings.HasSuffix(string(s), "_IN_PROGRESS")
}

// Failed reports whether an operation has stopped halfway.
func (s StackStatus) Failed() bool { return strings.HasSuffix(string(s), "_FAILED") }

// Stopped returns the status in which a busy status ends if its work cannot go on.
func (s StackStatus) Stopped() StackStatus {
	return StackStatus(strings.TrimSuffix(strings.TrimSuffix(string(s), "_IN_PROGRESS"), "_COMPLETE_CLEANUP") + "_FAILED")
}

// StackTemplate is the text of a template. Each distinct text is stored once for each account.
type StackTemplate struct {
	ID string // the account and the text's SHA-256
	Owned
	Body string `sealed:"own"` // it has the defaults of NoEcho parameters
}

// StackVersion is a template with its input. It belongs to a stack or to a change set, and never changes.
type StackVersion struct {
	ID string
	Owned
	Stack       string
	Template    string
	Description string
	// Parameters is JSON: the template.Argument of each parameter.
	Parameters   []byte `sealed:"own"`
	Tags         Tags
	Capabilities []string
	Topics       []string
	Imports      []string
	// YAML11 means that the unquoted words yes, no, on and off are booleans. It is the same in all versions of a stack.
	YAML11 bool `since:"24"`

	// Nested has the StackTemplate that each URL named when the version was proposed, for the nested stacks of all levels.
	Nested map[string]string `since:"24"`
	// Imported has the SHA-256 of the values that the version and its nested stacks imported at that time, by export name.
	Imported map[string]string `since:"24"`
}

// Templates returns the keys of the templates that a version uses, each once.
func (v *StackVersion) Templates() []string {
	all := append(slices.Collect(maps.Values(v.Nested)), v.Template)
	slices.Sort(all)
	return slices.Compact(all)
}

// StackResource is a physical resource of a stack. During a replacement, two rows have the same logical ID.
type StackResource struct {
	ID string
	Owned
	Stack, Logical, Type, Physical string

	Status  StackStatus
	Reason  string
	Updated time.Time
	// Phase is the stack's Phase in which Status was last set.
	Phase int

	// Needs are the logical IDs that it depends on.
	Needs []string
	// OnDelete and OnReplace are its DeletionPolicy and UpdateReplacePolicy.
	OnDelete, OnReplace string

	// New says that it was created after the stack's last complete operation, so that a rollback removes it.
	New bool
	// Replaced says that another row has its logical ID now. Obsolete says that it is to be deleted.
	Replaced, Obsolete bool

	// Record is JSON: a provider.Record. Before is the JSON of the definition that a rollback returns to.
	Record []byte `sealed:"own"`
	Before []byte `sealed:"own"`

	Signals []StackSignal

	DriftStatus string
	DriftTime   time.Time
	Drift       []byte `sealed:"own"` // JSON: the expected and the actual properties
}

// Current reports whether the resource is the one that its logical ID refers to.
func (r *StackResource) Current() bool { return !r.Replaced && !r.Obsolete }

// StackSignal is a report from a guest that it is ready or has failed.
type StackSignal struct {
	ID           string
	Success      bool
	Reason, Data string
}

// StackEvent is a change in the status of a stack or of one of its resources.
type StackEvent struct {
	ID string // the keys of a stack's events have one prefix, and the newest is first
	Owned
	Time                    time.Time
	Logical, Type, Physical string
	Status                  StackStatus
	Reason                  string
	Token                   string
	Job                     string
}

// ChangeSet is a proposed version of a stack.
type ChangeSet struct {
	ID string // its ARN
	Owned
	Stack, Name, Description string
	Created                  time.Time
	Version                  string
	Role                     string
	OnFailure                string
	Adopt, IncludeNested     bool
	// Failure says why it cannot be executed.
	Failure string
	// Changes is JSON: its changes and those of nested stacks. Secrets are masked.
	Changes []byte
	// Editors are the users who changed a parameter whose value is in the change set's version. They become the Editors
	// of its operation.
	Editors []string `since:"24,optional"`
}
