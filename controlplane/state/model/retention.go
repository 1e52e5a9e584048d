package model

import "time"

// Bin records when a resource entered the Recycle Bin and when it leaves. It is zero for a resource that is not in the
// Recycle Bin.
type Bin struct{ Entered, Leaves time.Time }

// Holds reports whether the resource is in the Recycle Bin.
func (b Bin) Holds() bool { return !b.Leaves.IsZero() }

// The resource types of retention rules, as the Recycle Bin API names them.
const (
	RetainSnapshots = "EBS_SNAPSHOT"
	RetainImages    = "EC2_IMAGE"
	RetainVolumes   = "EBS_VOLUME"
)

// RetentionRule keeps an account's deleted resources in the Recycle Bin for a number of days.
type RetentionRule struct {
	ID string
	Owned
	Description  string
	ResourceType string // such as RetainSnapshots
	// Of selects the resources that have at least one of these tags. If it is empty, the rule covers the whole region.
	Of      []TagPair
	Days    int
	Created time.Time
	Tags    Tags

	// UnlockDays is the unlock delay of a locked rule, or 0 if the rule is not locked. Unlocks is when the delay ends.
	// It is set when the user requests the unlock.
	UnlockDays int
	Unlocks    time.Time
}

// TagPair is a tag's key and value. If a rule omits the value, AnyValue is set and any value matches.
type TagPair struct {
	Key, Value string
	AnyValue   bool
}

// In reports whether any of the tags matches the pair.
func (p TagPair) In(tags Tags) bool {
	v, ok := tags[p.Key]
	return ok && (p.AnyValue || v == p.Value)
}
