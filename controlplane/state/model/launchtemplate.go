package model

import "time"

// LaunchTemplate is a named set of launch parameters. The parameters are stored in its versions.
type LaunchTemplate struct {
	ID string // lt-...
	Owned
	Name    string
	Default int64 // the number of the default version
	Latest  int64 // the highest existing version number
	Made    int64 // the highest version number ever assigned; numbers are not reused
	Created time.Time
	By      string // the creator's ARN
	Tags    Tags
}

// LaunchTemplateVersion is a version of a launch template. It is immutable.
type LaunchTemplateVersion struct {
	ID string // see store.TemplateVersion
	// Account is the account whose quota the row counts against. It is empty in rows from before schema 15.
	Account string `since:"15,optional"`

	Template    string
	Number      int64
	Description string
	Parameters  []byte `sealed:"own"` // JSON: the API's parameters by name, without those that were not set
	Created     time.Time
	By          string
}
