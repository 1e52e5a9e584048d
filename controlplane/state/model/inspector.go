package model

import (
	"time"
)

// Inspector exists while an account has Inspector enabled in a region.
type Inspector struct {
	Owned
	Enabled time.Time
}

// AdvisoryFeed describes the known vulnerabilities of one release of a distribution.
type AdvisoryFeed struct {
	Release string // such as debian:12
	URL     string // empty if the operator imports the data
	Due     time.Time
	Problem string // why the last download has failed

	Count int
	// Modified is the date of the newest advisory, so that loading an old file again does not make it look current.
	Modified, Loaded time.Time
}

// AdvisorySet has the advisories of one source package in a release.
type AdvisorySet struct {
	Release, Source string
	Packed          []byte // see package osv
}

// TagNotInspected excludes an instance from Inspector, whatever its value.
const TagNotInspected = "InspectorEc2Exclusion"
