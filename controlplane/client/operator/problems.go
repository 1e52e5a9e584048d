package operator

import (
	"time"
)

// PathProblems answers with a problem.List. Its parameters are limit, subject and account. With fresh=true, nothing comes from
// the leader's cache. With view=tenant, the list is the one that the account sees.
const PathProblems = "/v1/problems"

// The paths below PathProblems. Mute and unmute take a ProblemMute. The others list or take ProblemTargets.
const (
	PathMuteProblem         = PathProblems + "/mute"
	PathUnmuteProblem       = PathProblems + "/unmute"
	PathProblemTargets      = PathProblems + "/targets"
	PathRemoveProblemTarget = PathProblemTargets + "/remove"
	PathTestProblemTarget   = PathProblemTargets + "/test"
)

// ProblemMute accepts a problem for a time.
type ProblemMute struct {
	ID string `json:"id"`
	// For is a duration such as 24h. The response has Until instead.
	For   string    `json:"for,omitempty"`
	Until time.Time `json:"until,omitzero"`
}

// ProblemTarget is a place to which the leader sends problems.
type ProblemTarget struct {
	// Target is a mail address or a webhook's URL.
	Target string `json:"target"`
	// Severity is the lowest severity that is sent. The default is warning.
	Severity string `json:"severity,omitempty"`
}
