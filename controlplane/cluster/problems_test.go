package cluster

import (
	"slices"
	"testing"
)

func TestQuorumIsAtRiskOnlyWithoutSpareVoter(t *testing.T) {
	for voters, want := range map[int]int{3: 2, 5: 1} {
		servers := slices.Repeat([]Seen{{Voter: true, Healthy: true}}, voters)
		if got := serverProblems(servers); len(got) > 0 {
			t.Errorf("%d healthy voters have %+v", voters, got)
		}

		servers[0].Healthy, servers[0].Err = false, "timeout"
		if got := serverProblems(servers); len(got) != want {
			t.Errorf("%d voters with one down have %+v", voters, got)
		}
	}
}
