package model

import (
	"strings"
	"time"
)

// Trail has an account's calls written into a bucket.
type Trail struct {
	ID string // store.Key of account, region and name
	Owned
	Name        string
	Bucket      string
	Prefix      string // of the objects' names; empty is none
	MultiRegion bool
	Global      bool // also calls of IAM and STS, which are of no region
	Selectors   []TrailSelector
	Tags        Tags
	Created     time.Time

	// LogGroup, an ARN, gets the records too. LogRole is kept and shown.
	LogGroup string `since:"5"`
	LogRole  string `since:"5"`

	Logging bool
	Started time.Time // when logging was started last
	Stopped time.Time

	// What follows is written by package trail. Through has, by server, up to when its calls are in
	// the bucket, in Unix nanoseconds.
	Through   map[string]int64
	Delivered time.Time
	Fault     string // why the last delivery failed; empty if it did not

	// Grant is set by the API if Bucket is an S3 bucket.
	Grant BucketGrant `since:"11"`
}

// LogGroupName is the name in LogGroup.
func (t *Trail) LogGroupName() string {
	return strings.TrimSuffix(strings.TrimPrefix(t.LogGroup, (&LogGroup{Owned: t.Owned}).ARN()), ":*")
}

// TrailSelector says which calls a trail is about.
type TrailSelector struct {
	ReadWrite  string // All, ReadOnly or WriteOnly
	Management bool
	Exclude    []string // event sources that are left out
}
