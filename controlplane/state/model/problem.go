package model

import "time"

// SeenProblem records a problem that the leader has found. The problem itself is computed from other rows. This row
// keeps what a computation cannot know, so that a new leader does not announce the problem again.
type SeenProblem struct {
	ID string
	// Severity and Title are those of the last announcement, for the message that says that the problem is gone.
	Severity string
	Title    string
	// Since is when the leader first found the problem, and Gone when it first missed the problem again.
	Since time.Time
	Gone  time.Time
	// Announced is when the problem was last sent to the targets.
	Announced time.Time
	// MutedUntil is the end of the time in which the operator has accepted the problem.
	MutedUntil time.Time
}

// ProblemTarget is a place to which the leader sends problems.
type ProblemTarget struct {
	// Target has the form of Delivery.Target.
	Target string
	// Severity is the lowest severity that is sent.
	Severity string
}
