package model

import "time"

// IdentityKey has a region's secrets for the identity of its guests. Neither secret is ever sent to a host.
type IdentityKey struct {
	ID          string
	Region      string
	Key         []byte `sealed:"own" json:"-"` // signs instance identity documents; RSA in PKCS #8
	Certificate []byte // of Key, in DER
	TokenSecret []byte `sealed:"own" json:"-"` // each instance's key for IMDSv2 tokens is derived from it
	Created     time.Time
}
