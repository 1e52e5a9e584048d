package model

import "time"

// FeatureGuardRelease is the feature of an agent that follows a Guard: it marks and unmarks running guests and file
// servers.
const FeatureGuardRelease = "guard-release"

// Guard tells a host whether to exempt a guest or a file server from its guardian. With the zero value, the host marks
// everything that is recoverable. Lifecycle's guard.go writes it.
type Guard struct {
	// Round increases with each change of Released. The servers rely on the guardian only after a report with this
	// round.
	Round int64
	// Released lets the host remove the mark. The same transaction clears Guarded.
	Released bool
	// Until is the earliest end of the release. A server that stops sets it, so that the next leader does not guard
	// the guest again just before the quorum is lost.
	Until time.Time `json:",omitzero"`
	// Confirmed means that the host has reported this round.
	Confirmed bool
}
