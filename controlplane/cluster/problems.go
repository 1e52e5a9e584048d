package cluster

import (
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	serverDown = problem.Define(problem.Kind{
		Name: "server-down", Severity: problem.Warning,
		Title: "Server {name} is down", Page: "/cluster",
		Many:   "servers are down",
		Remedy: problem.Remedy{Label: "Show servers", Command: "mica cluster status"},
	})
	quorumAtRisk = problem.Define(problem.Kind{
		Name: "quorum-at-risk", Severity: problem.Critical,
		Title: "The next failure of a server stops the API", Page: "/cluster",
		Many:   "quorums are at risk",
		Remedy: problem.Remedy{Label: "Show servers", Command: "mica cluster status"},
	})
	upgradeUnfinished = problem.Define(problem.Kind{
		Name: "upgrade-unfinished", Severity: problem.Notice,
		Title: "An upgrade is not finished", Page: "/cluster",
		Many:   "upgrades are not finished",
		Remedy: problem.Remedy{Label: "Show servers", Command: "mica cluster status"},
	})
)

// Problems reports the servers that are down, and an unfinished upgrade. Only the leader knows them.
func (u *Upgrader) Problems(store.View, problem.Scope) []problem.Problem {
	upgrade := u.Look()
	return append(serverProblems(upgrade.Servers), upgradeProblems(upgrade)...)
}

func upgradeProblems(upgrade Upgrade) (out []problem.Problem) {
	switch {
	case len(upgrade.Waits) > 0:
		p := upgradeUnfinished.OfMachine("upgrade", "", "New features stay off, because "+strings.Join(upgrade.Waits, ", and ")+".")
		p.Severity = problem.Warning
		out = append(out, p)
	case !upgrade.Finishes.IsZero():
		cause := "It finishes at " + upgrade.Finishes.UTC().Format("2006-01-02 15:04 MST") + ". Until then, you can roll back, and new features stay off."
		out = append(out, upgradeUnfinished.OfMachine("upgrade", "", cause))
	}
	return out
}

func serverProblems(servers []Seen) (out []problem.Problem) {
	voters, answering := 0, 0
	for _, s := range servers {
		if s.Removed {
			continue
		}

		// A server that has not been probed yet has no error.
		down := !s.Healthy && s.Err != ""
		if down {
			out = append(out, serverDown.OfMachine(s.ID, s.Name, "It does not answer the leader: "+s.Err).From(s.Heard))
		}
		if s.Voter {
			voters++
		}
		if s.Voter && !down {
			answering++
		}
	}

	if answering < voters && answering <= majority(voters) {
		cause := fmt.Sprintf("Only %d of %d voters answer, and the quorum needs %d.", answering, voters, majority(voters))
		out = append(out, quorumAtRisk.OfMachine("quorum", "", cause))
	}
	return out
}
