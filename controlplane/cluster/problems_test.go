package cluster

import (
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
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

func TestAnUpgradeIsAProblemUntilItFinishes(t *testing.T) {
	for schema, want := range map[int]problem.Severity{store.Schema - 1: problem.Warning, store.Schema: problem.Notice} {
		u := Upgrade{Known: store.Schema, Servers: []Seen{{Schema: schema, Since: time.Now()}}}
		u.await(store.NewMemory().Stale(), time.Hour)
		if got := upgradeProblems(u); len(got) != 1 || got[0].Severity != want {
			t.Errorf("with a server that knows schema %d, the problems are %+v", schema, got)
		}
	}

	if got := upgradeProblems(Upgrade{InForce: store.Schema, Known: store.Schema}); len(got) > 0 {
		t.Errorf("after the upgrade, the problems are %+v", got)
	}
}
