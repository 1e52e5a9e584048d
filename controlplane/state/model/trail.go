package model

import (
	"strings"
	"time"
)

// Trail is a CloudTrail trail. It writes an account's API calls to a bucket.
type Trail struct {
	ID string // store.Key of account, region and name
	Owned
	Name        string
	Bucket      string
	Prefix      string // the prefix of the object names; may be empty
	MultiRegion bool
	Global      bool // include calls to the global services IAM and STS
	Selectors   []TrailSelector
	Tags        Tags
	Created     time.Time

	// LogGroup is the ARN of a log group that also receives the records. LogRole is used only for the permission check
	// when the log group is set.
	LogGroup string `since:"5"`
	LogRole  string `since:"5"`

	Logging bool
	Started time.Time // when logging was last started
	Stopped time.Time

	// Package trail writes the following fields. Through has, for each server, the time up to which its calls are in
	// the bucket, in Unix nanoseconds.
	Through   map[string]int64
	Delivered time.Time
	Fault     string // why the last delivery failed; empty if it succeeded

	// Grant is set by the API if Bucket is an S3 bucket.
	Grant BucketGrant `since:"11,optional"`
}

// LogGroupName returns the log group's name from the ARN in LogGroup.
func (t *Trail) LogGroupName() string {
	return strings.TrimSuffix(strings.TrimPrefix(t.LogGroup, (&LogGroup{Owned: t.Owned}).ARN()), ":*")
}

// TrailSelector selects the API calls that a trail records.
type TrailSelector struct {
	ReadWrite  string // All, ReadOnly or WriteOnly
	Management bool
	Exclude    []string // the excluded event sources
}
