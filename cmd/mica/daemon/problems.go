package daemon

import (
	"strings"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/monitor/gauge"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/monitor/problem/announce"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// connectProblems gives the operator's API its list of problems, and returns the leader's loop that announces them.
func (s *serverProcess) connectProblems(api *adminapi.API) *announce.Announcer {
	servers := func(v store.View, scope problem.Scope) []problem.Problem {
		if u := s.upgrader.Load(); u != nil {
			return u.Problems(v, scope)
		}
		return nil
	}
	cloud := problem.Cloud{Operator: s.cfg.AccountID, SeveralRegions: len(s.cfg.Regions) > 1}
	sources := append(api.ProblemSources(), servers, announce.Undelivered(s.bus.LastError))
	api.Problems = problem.NewBoard(cloud, s.log, sources...)
	api.PostWebhook = s.newTargets().Post
	s.metrics.MustRegister(gauge.Collector(s.problemGauges))

	return &announce.Announcer{
		DB: s.bus, Board: api.Problems,
		Owner: model.Owned{Account: s.cfg.AccountID, Region: s.cfg.Regions[0].Name},
		Console: func() string {
			if address, reachable := api.ConsoleURL(); reachable {
				return strings.TrimSuffix(address, "/")
			}
			return ""
		},
	}
}

// problemGauges exports nothing on a follower, which does not know whether the other servers answer.
func (s *serverProcess) problemGauges(set gauge.Set) {
	if s.upgrader.Load() == nil { // the server is still starting
		return
	}
	if s.cluster == nil || s.cluster.Leads() {
		s.operator.ProblemGauges(set)
	}
}
