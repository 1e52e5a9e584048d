package model

import (
	"time"
)

// Recorder has the settings of AWS Config for an account in a region: its recorder, its delivery channel, or both.
type Recorder struct {
	Owned
	Name, Role string // empty without a recorder
	ActsFor    Delegation
	Group      string   // the API's RecordingGroup, as JSON
	Types      []string // the recorded types of resources
	Tags       Tags
	Channel    ConfigChannel

	Recording        bool
	Started, Stopped time.Time
	// Revision changes with the settings and with the account's rules, so that a pass with older ones is discarded.
	Revision string
	// Read has each type that was read since the start, with the reason if its last reading failed.
	Read map[string]string
}

// ARN returns the recorder's ARN.
func (r *Recorder) ARN() string {
	return r.ARNOf("config", "configuration-recorder/"+r.Name+"/"+r.Account)
}

// ConfigChannel says where the history of resources goes.
type ConfigChannel struct {
	Name, Prefix, Topic string
	Grant               BucketGrant
	Delivered           time.Time
	Problem             string // why the last delivery failed
}

// ConfigRule is an account's use of a managed rule.
type ConfigRule struct {
	ID string
	Owned
	Name     string
	Settings string // the API's ConfigRule, as JSON
	Tags     Tags
	// Evaluated is zero until all resources were evaluated with the current settings.
	Created, Evaluated time.Time

	// Remediation is the API's RemediationConfiguration as JSON, or empty. It runs for ActsFor.
	Remediation string `sealed:"own"`
	ActsFor     Delegation
}

// ARN returns the rule's ARN.
func (r *ConfigRule) ARN() string { return r.ARNOf("config", "config-rule/"+r.ID) }

// ConfigResource is what the state keeps about a resource that Config has read. Its items are in the channel's bucket.
type ConfigResource struct {
	Owned
	Type, ID, Name string
	Deleted        time.Time
	Digest         string       // of the last delivered item
	Files          []ConfigFile // that have its items, the oldest first
	Results        []ConfigResult
}

// ConfigFile identifies a file of items.
type ConfigFile struct {
	Time   time.Time
	Digest string
}

// ConfigResult is a rule's judgment of a resource, and the progress of its remediation.
type ConfigResult struct {
	Rule      string // the ID
	Violation string // empty if the resource is compliant
	Since     time.Time
	// Unknown says what could not be read. Without a Violation, the resource may or may not be compliant.
	Unknown string `since:"24"`

	Attempts           int // since the resource was last compliant
	Attempted          time.Time
	Execution, Refusal string // the automation of the last attempt, or why it did not start
}
