package model

import "time"

// KMSKey is a key of an account in KMS. What it encrypts with is sealed.
type KMSKey struct {
	ID string // a UUID
	Owned
	Description string
	Created     time.Time
	// Managed says that the cloud made it for a service, as alias/aws/ebs: its user cannot change it.
	Managed  bool
	Disabled bool
	// Deletion is when it is deleted; zero if it is not to be. Window is how many days that was put off.
	Deletion time.Time
	Window   int
	Policy   string // a document, with users and roles as unique ids (iam.BindPolicy)
	Tags     Tags
	// BindsRoot says that Policy also applies to root users. A policy from before schema 15 was written without that in mind.
	BindsRoot bool `since:"15"`
	// Materials are what it encrypted with, the newest last. None is ever dropped: each has its number in what
	// it encrypted.
	Materials []KMSMaterial
	// RotateDays is after how many days it gets new material by itself, counted from Rotates; 0: never.
	RotateDays int
	Rotates    time.Time
}

// KMSMaterial is what a key encrypts with for some time.
type KMSMaterial struct {
	Sealed   []byte // by the servers' keys
	Made     time.Time
	OnDemand bool // its user asked for it
}

// ARN names the key in the whole cloud.
func (k *KMSKey) ARN() string {
	return k.ARNOf("kms", "key/"+k.ID)
}

// KMSAlias is a name of a key.
type KMSAlias struct {
	ID string // store.Key of account, region and name
	Owned
	Name             string // alias/...
	Key              string
	Created, Updated time.Time
}

// ARN names the alias in the whole cloud.
func (a *KMSAlias) ARN() string { return a.ARNOf("kms", a.Name) }

// KMSGrant lets a principal use a key.
type KMSGrant struct {
	ID  string
	Key string
	Owned
	Name       string
	Grantee    string // this and Retiring are in the form of iam.BindPrincipal
	Retiring   string
	Operations []string
	Equals     map[string]string // constraints on the encryption context
	Subset     map[string]string
	Created    time.Time
}

// EBSDefaults are an account's settings for new volumes of a region.
type EBSDefaults struct {
	Encrypted bool   // whether their makers ask for it or not
	KMSKey    string // ARN; empty: alias/aws/ebs
}
