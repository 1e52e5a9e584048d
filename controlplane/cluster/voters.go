package cluster

import (
	"fmt"
	"time"
)

// maxVoters limits the number of voters, which commits wait for. Additional servers are standbys.
const maxVoters = 5

// catchUp is the number of log entries that a server may lag behind and still be promoted to voter.
const catchUp = 256

// Seen is a server as the leader sees it.
type Seen struct {
	ID, Name, Address, Version string

	Wanted   bool // it has a row: it joined and was not removed
	Removed  bool // it was removed from the cluster
	InRaft   bool // it is in Raft's configuration, so it receives the log
	Voter    bool
	Leader   bool
	Healthy  bool          // it responded to the last status request
	CaughtUp bool          // it has nearly all of the log
	Heard    time.Time     // when it last responded; zero if it has not been probed yet
	Last     uint64        // the index of its newest log entry
	Schema   int           // the newest schema that it supports; 0 if it has not reported
	Since    time.Time     // since when it has run releases that support Schema
	Err      string        // why it did not respond
	Clock    time.Duration // how far its clock is ahead of the median clock
	SealKeys []string      `json:",omitempty"` // the IDs of the keys in its key file
	// OnlyBuckets counts the buckets that no other server has. The leader never removes such a server automatically.
	OnlyBuckets int  `json:",omitempty"`
	Witness     bool `json:",omitempty"`
	// NextAddress is the address to which it is about to move.
	NextAddress string `json:",omitempty"`
	// APIAddress is zero if the cluster has no API address, or the server has not reported on it.
	APIAddress AddressStatus `json:",omitzero"`

	mute bool // it does not report its clock
}

// Role returns the server's role for display.
func (s Seen) Role() string {
	switch {
	case s.Leader:
		return "leader"
	case s.Voter:
		return "voter"
	case s.InRaft:
		return "standby"
	}
	return "joining"
}

// Step is one change of the cluster's membership.
type Step struct {
	Do, ID, Address string
	Why             string
}

// The values of Step.Do.
const (
	stepAdd     = "add"      // add the server to Raft as a non-voter
	stepPromote = "promote"  // make the server a voter
	stepDrop    = "drop"     // take a removed server out of Raft
	stepShutOut = "shut-out" // remove a server that has been unreachable for too long
)

// Decide returns the next membership change, or the zero Step if none is needed. It keeps the number of voters odd. An
// even number tolerates no more failures than the odd number below it, and makes each commit wait for one more server.
func Decide(servers []Seen, deadAfter time.Duration, now time.Time) Step {
	var voters, healthy, ready int
	for _, s := range servers {
		switch {
		case s.Removed && s.InRaft:
			return Step{stepDrop, s.ID, s.Address, "it was removed"}
		case s.Voter:
			voters++
			if s.Healthy {
				healthy++
			}
		case s.InRaft && s.Wanted && s.Healthy && s.CaughtUp:
			ready++
		}
	}
	for _, s := range servers {
		if s.Wanted && !s.Removed && !s.InRaft && s.Healthy {
			return Step{stepAdd, s.ID, s.Address, "it joined"}
		}
	}
	if want := odd(min(maxVoters, healthy+ready)); healthy < want {
		for _, s := range servers {
			if s.InRaft && s.Wanted && !s.Voter && s.Healthy && s.CaughtUp {
				return Step{stepPromote, s.ID, s.Address, fmt.Sprintf("%d of %d voters are reachable, and the target is %d", healthy, voters, want)}
			}
		}
	}
	if deadAfter <= 0 {
		return Step{}
	}
	for _, s := range servers {
		if s.Healthy || s.Leader || s.Removed || s.OnlyBuckets > 0 || s.Heard.IsZero() || now.Sub(s.Heard) < deadAfter {
			continue
		}
		switch {
		case !s.Voter:
			return Step{stepShutOut, s.ID, s.Address, "it has been unreachable since " + s.Heard.Format(time.RFC3339)}
		case voters-1 >= 3 && healthy >= majority(voters) && healthy >= majority(voters-1):
			return Step{stepShutOut, s.ID, s.Address,
				fmt.Sprintf("it has been unreachable since %s, and %d other voters are reachable", s.Heard.Format(time.RFC3339), healthy)}
		}
	}
	return Step{}
}

// unsafe returns the reason why removing a server would put the quorum at risk, or "" if the removal is safe.
func unsafe(servers []Seen, id string) string {
	left, healthy := 0, 0
	for _, s := range servers {
		switch {
		case s.ID == id && !s.Voter:
			return ""
		case s.ID == id || !s.Voter:
		default:
			left++
			if s.Healthy {
				healthy++
			}
		}
	}
	voted := false
	for _, s := range servers {
		voted = voted || (s.ID == id && s.Voter)
	}
	switch {
	case !voted:
		return ""
	case left == 0:
		return "it is the only voter"
	case healthy < majority(left):
		return fmt.Sprintf("without it, %d of %d voters would be reachable, and the quorum is %d", healthy, left, majority(left))
	}
	return ""
}

func majority(n int) int { return n/2 + 1 }

// odd returns the greatest odd number up to n, at least 1.
func odd(n int) int {
	if n%2 == 0 {
		n--
	}
	return max(n, 1)
}
