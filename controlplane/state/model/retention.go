package model

import "time"

// Bin says since when something is in the recycle bin, and until when. The zero value is not there.
type Bin struct{ Entered, Leaves time.Time }

// Holds reports whether the thing is in the bin.
func (b Bin) Holds() bool { return !b.Leaves.IsZero() }

// What retention rules are about, in the recycle bin's words.
const (
	RetainSnapshots = "EBS_SNAPSHOT"
	RetainImages    = "EC2_IMAGE"
	RetainVolumes   = "EBS_VOLUME"
)

// RetentionRule puts what its user deletes into the recycle bin for some days.
type RetentionRule struct {
	ID string
	Owned
	Description  string
	ResourceType string // such as RetainSnapshots
	// Of are the tags by which it chooses: one of them is enough. None: all of the region.
	Of      []TagPair
	Days    int
	Created time.Time
	Tags    Tags

	// UnlockDays is how long a locked rule takes to be unlocked; 0: it is not locked. Unlocks is when
	// it is, once that was asked for.
	UnlockDays int
	Unlocks    time.Time
}

// TagPair is a tag's key and value. A rule's may lack the value: then any will do.
type TagPair struct {
	Key, Value string
	AnyValue   bool
}

// In reports whether one of some tags is the pair.
func (p TagPair) In(tags Tags) bool {
	v, ok := tags[p.Key]
	return ok && (p.AnyValue || v == p.Value)
}
