package model

import (
	"cmp"
	"time"
)

// Parameter is a Parameter Store parameter. It has the fields that all of its versions share.
type Parameter struct {
	ID string // store.Key of account, region and name
	Owned
	Name   string
	Type   string // the newest version's type: String, StringList or SecureString
	Newest int    // its latest version; the first is 1
	Tags   Tags
}

// ParameterVersion is a value that a parameter has or had. Its value never changes.
type ParameterVersion struct {
	ID          string // store.Key of the parameter's ID and the number with ten digits
	Number      int
	Value       string `sealed:"own"`
	Description string
	Pattern     string // AllowedPattern, a regular expression; may be empty
	DataType    string // text, aws:ec2:image or, from schema 9, aws:ssm:integration
	Tier        string // Standard or Advanced
	Labels      []string
	Written     time.Time
	By          string // the ARN of the user who wrote the version

	// Type is set once the parameter has changed to another type. Empty means the parameter's type.
	Type string `since:"9"`
	// KeyID is the KMS key of a SecureString, as the request named it. Empty means the default key.
	KeyID string `since:"9"`
	// Ciphertext replaces Value if the key is a customer managed key.
	Ciphertext []byte `since:"9"`

	Edit Edit `since:"24,optional"`
	// Labeled says who has attached each of the Labels.
	Labeled map[string]Edit `since:"24,optional"`
}

// TypeOf returns the type of one of the parameter's versions.
func (p *Parameter) TypeOf(v *ParameterVersion) string { return cmp.Or(v.Type, p.Type) }
