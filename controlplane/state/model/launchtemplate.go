package model

import "time"

// LaunchTemplate is a name for what launches have in common. Its versions have the parameters.
type LaunchTemplate struct {
	ID string // lt-...
	Owned
	Name    string
	Default int64 // number of the version that counts where none is named
	Latest  int64 // the highest that there is
	Made    int64 // the highest that there ever was: numbers are not given again
	Created time.Time
	By      string // ARN of who made it
	Tags    Tags
}

// LaunchTemplateVersion is a version of a launch template. Nothing changes in it.
type LaunchTemplateVersion struct {
	ID string // see store.TemplateVersion
	// Account counts the row for the account's quota. It is empty in rows from before schema 15.
	Account string `since:"15"`

	Template    string
	Number      int64
	Description string
	Parameters  []byte `sealed:"own"` // JSON: the API's members by their names, without those that were not given
	Created     time.Time
	By          string
}
