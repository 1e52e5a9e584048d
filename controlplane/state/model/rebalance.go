package model

import "time"

// RebalanceSettings control the loop that migrates guests off overloaded hosts. There is at most one row.
type RebalanceSettings struct {
	ID      string // RebalanceSettingsID
	Enabled bool
	// A host is overloaded when it has used more than CPUPercent of its processors, or more than MemoryPercent of its
	// memory, for Period.
	CPUPercent    int
	MemoryPercent int
	Period        time.Duration
	MaxMoves      int // migrations in progress in one zone
}

// RebalanceSettingsID is the key of the RebalanceSettings.
const RebalanceSettingsID = "rebalance"

// RebalanceTag, with the value "off", keeps rebalancing from moving an instance.
const RebalanceTag = "mica:rebalance"

// RebalanceMove records a migration that rebalancing started. It outlives the boots, and is the only state that the
// loop keeps.
type RebalanceMove struct {
	ID       string // the ID of the boot that the guest migrates to
	Instance string
	Zone     string
	From, To string // host IDs
	Why      string // the measured load that led to the move, for the operator
	Started  time.Time
	Ended    time.Time // zero while the migration is in progress
	Failure  string    // why the guest stayed; empty if it moved
}
