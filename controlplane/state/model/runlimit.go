package model

import "time"

// The tags with which an owner limits how long an instance runs. Package runlimit parses and enforces them.
const (
	// TagExpiresAt is the time at which the instance expires.
	TagExpiresAt = "mica:expires-at"
	// TagMaxRunTime is how long after each start the instance expires.
	TagMaxRunTime = "mica:max-run-time"
	// TagExpiryAction is "stop", the default, or "terminate".
	TagExpiryAction = "mica:expiry-action"
	// TagIdleStop is how long the instance may be idle before it is stopped.
	TagIdleStop = "mica:idle-stop"
)

// RunLimit is the operator's limit on all instances of an account, in every region. A zero duration is no limit.
type RunLimit struct {
	Account string
	// MaxRunTime is how long after each start an instance is stopped.
	MaxRunTime time.Duration
	// IdleStop is how long an instance may be idle before it is stopped.
	IdleStop time.Duration
}

// HasRunLimitTags reports whether the instance's tags may still stop or terminate it.
func (i *Instance) HasRunLimitTags() bool {
	switch i.Effective() {
	case WantRunning:
		return i.Tags[TagExpiresAt] != "" || i.Tags[TagMaxRunTime] != "" || i.Tags[TagIdleStop] != ""
	case WantStopped:
		return i.Tags[TagExpiresAt] != "" && i.Tags[TagExpiryAction] != ""
	}
	return false
}
