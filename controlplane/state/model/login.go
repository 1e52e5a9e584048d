package model

import "time"

// Login is the web console password of a user or of the account's root user.
type Login struct {
	ID      string // store.Key of account and holder
	Account string
	Holder  string // the user's id, or root
	Hash    string `sealed:"own"` // see package iam's hashPassword
	Created time.Time
	Changed time.Time
	Reset   bool      // the password must be changed at the next sign-in
	Old     string    `sealed:"own"` // hashes of earlier passwords, newest first, one on each line
	Used    time.Time // when the password was last used to sign in
}

// PasswordPolicy has the requirements for an account's passwords.
type PasswordPolicy struct {
	Length               int // the minimum length
	Symbols, Numbers     bool
	Uppercase, Lowercase bool
	UsersChange          bool // users may change their own password, regardless of their policies
	MaxAge               int  // days; 0 means no limit
	Remember             int  // the number of earlier passwords that cannot be reused
	HardExpiry           bool // an administrator must reset an expired password
}

// MFADevice generates the TOTP codes (RFC 6238) that are required in addition to a password or an access key.
type MFADevice struct {
	ID      string // its serial number, which is an ARN
	Account string
	Name    string
	Path    string
	Seed    []byte `sealed:"own"`
	Created time.Time
	Tags    Tags
	Holder  string // the ID of the user that it is assigned to, or root; empty if unassigned
	Enabled time.Time
	Step    int64 // the time step of the last accepted code; codes up to this step are rejected
	Drift   int64 // steps by which the device's clock is ahead
}

// OIDCProvider is an OpenID Connect identity provider whose tokens an account trusts.
type OIDCProvider struct {
	ID          string // its ARN
	Account     string
	URL         string   // without https://
	Clients     []string // the allowed audiences (client IDs)
	Thumbprints []string // SHA-1 of certificates to trust for its servers, besides the system's CAs
	Created     time.Time
	Tags        Tags
}
