package model

import (
	"slices"
	"time"
)

// Parameter is a name in the Parameter Store, with what all of its versions share.
type Parameter struct {
	ID string // store.Key of account, region and name
	Owned
	Name   string
	Type   string // String or StringList
	Newest int    // its latest version; the first is 1
	Tags   Tags
}

// ParameterVersion is a value that a parameter has or had. Nothing changes in it but its labels.
type ParameterVersion struct {
	ID          string // store.Key of the parameter's ID and the number with ten digits
	Number      int
	Value       string `sealed:"own"`
	Description string
	Pattern     string // AllowedPattern, a regular expression; empty is none
	DataType    string // text or aws:ec2:image
	Tier        string // Standard or Advanced
	Labels      []string
	Written     time.Time
	By          string // ARN of who wrote it
}

// VisibleTo reports whether an account may see and launch an image in a region.
func (i *Image) VisibleTo(account, region string) bool {
	return i.Region == region && (i.Account == account || i.Public || slices.Contains(i.LaunchUsers, account))
}
