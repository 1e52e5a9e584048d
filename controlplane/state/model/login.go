package model

import "time"

// Login is the password by which a user, or the account's root, enters the web console.
type Login struct {
	ID      string // store.Key of account and holder
	Account string
	Holder  string // the user's id, or root
	Hash    string `sealed:"own"` // see package iam's hashPassword
	Created time.Time
	Changed time.Time
	Reset   bool      // another one must be chosen at the next sign-in
	Old     string    `sealed:"own"` // hashes of earlier ones, the newest first, a line each
	Used    time.Time // when somebody last signed in with it
}

// PasswordPolicy says what an account's passwords have to be.
type PasswordPolicy struct {
	Length               int // at least
	Symbols, Numbers     bool
	Uppercase, Lowercase bool
	UsersChange          bool // users may change their own, whatever their policies say
	MaxAge               int  // days; 0 is no limit
	Remember             int  // earlier passwords that cannot be taken again
	HardExpiry           bool // who let a password grow too old must ask somebody for another one
}

// MFADevice makes the codes that are asked for beside a password or a key (RFC 6238).
type MFADevice struct {
	ID      string // its serial number, which is an ARN
	Account string
	Name    string
	Path    string
	Seed    []byte `sealed:"own"`
	Created time.Time
	Tags    Tags
	Holder  string // the id of the user who has it, or root; empty is nobody
	Enabled time.Time
	Step    int64 // of the last code that was used: it and those before it count no more
	Drift   int64 // steps by which the device's clock is ahead
}

// OIDCProvider is an issuer of tokens that an account trusts to say who somebody is.
type OIDCProvider struct {
	ID          string // its ARN
	Account     string
	URL         string   // without https://
	Clients     []string // audiences that tokens may be for
	Thumbprints []string // SHA-1 of certificates by which its servers are known, beside the machine's authorities
	Created     time.Time
	Tags        Tags
}
