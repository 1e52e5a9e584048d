package model

import "time"

// KMSKey is an account's KMS key. Its key material is sealed.
type KMSKey struct {
	ID string // a UUID
	Owned
	Description string
	Created     time.Time
	// Managed means that Mica created the key for a service, such as alias/aws/ebs. The user cannot change it.
	Managed  bool
	Disabled bool
	// Deletion is the scheduled time of deletion, or zero if none is scheduled. Window is the waiting period in days.
	Deletion time.Time
	Window   int
	Policy   string // a document, with users and roles as unique ids (iam.BindPolicy)
	Tags     Tags
	// BindsRoot means that Policy also applies to root users. Policies from before schema 15 were not written for that.
	BindsRoot bool `since:"15,optional"`
	// Materials are all versions of the key material, newest last. None is ever removed, because a ciphertext refers to
	// its material by number.
	Materials []KMSMaterial
	// RotateDays is the period of automatic rotation in days, counted from Rotates. 0 disables automatic rotation.
	RotateDays int
	Rotates    time.Time
}

// KMSMaterial is one version of a key's material.
type KMSMaterial struct {
	Sealed   []byte // the material, sealed with the servers' keys
	Made     time.Time
	OnDemand bool // the user requested the rotation
}

// ARN returns the key's ARN.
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

// ARN returns the alias's ARN.
func (a *KMSAlias) ARN() string { return a.ARNOf("kms", a.Name) }

// KMSGrant lets a principal use a key.
type KMSGrant struct {
	ID  string
	Key string
	Owned
	Name       string
	Grantee    string // Grantee and Retiring have the format of iam.BindPrincipal
	Retiring   string
	Operations []string
	Equals     map[string]string // constraints on the encryption context
	Subset     map[string]string
	Created    time.Time
}

// EBSDefaults are an account's settings for new volumes in a region.
type EBSDefaults struct {
	Encrypted bool   // encrypt new volumes even if the request does not ask for it
	KMSKey    string // an ARN; empty means alias/aws/ebs
}
