package adminapi

import (
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	// PathRebalancing returns Rebalancing on GET, and takes a RebalanceChange on PUT.
	PathRebalancing = "/v1/rebalancing"
	// PathRebalancePlan returns the rebalance.Plan of the stored settings on GET.
	PathRebalancePlan = PathRebalancing + "/plan"
)

// Rebalancing is the settings and the recorded moves, newest first.
type Rebalancing struct {
	Enabled                   bool
	CPUPercent, MemoryPercent int
	PeriodSeconds, MaxMoves   int
	Moves                     []RebalanceMove
	Plan                      *rebalance.Plan `json:",omitempty"` // of a dry run
}

// RebalanceChange changes the settings. A nil field stays as it is.
type RebalanceChange struct {
	Enabled       *bool `json:"enabled,omitempty"`
	CPUPercent    *int  `json:"cpu_percent,omitempty"`
	MemoryPercent *int  `json:"memory_percent,omitempty"`
	PeriodSeconds *int  `json:"period_seconds,omitempty"`
	MaxMoves      *int  `json:"max_moves,omitempty"`
	// DryRun stores nothing, and returns the plan that the changed settings would give now.
	DryRun bool `json:"dry_run,omitempty"`
}

func (c RebalanceChange) apply(s model.RebalanceSettings) model.RebalanceSettings {
	for field, value := range map[*int]*int{&s.CPUPercent: c.CPUPercent, &s.MemoryPercent: c.MemoryPercent, &s.MaxMoves: c.MaxMoves} {
		if value != nil {
			*field = *value
		}
	}
	if c.Enabled != nil {
		s.Enabled = *c.Enabled
	}
	if c.PeriodSeconds != nil {
		s.Period = time.Duration(min(max(*c.PeriodSeconds, 0), 1<<20)) * time.Second // so that it cannot overflow
	}
	return s
}

func rebalancingOf(r store.Reader, s model.RebalanceSettings) Rebalancing {
	return Rebalancing{
		Enabled: s.Enabled, CPUPercent: s.CPUPercent, MemoryPercent: s.MemoryPercent, PeriodSeconds: int(s.Period.Seconds()), MaxMoves: s.MaxMoves,
		Moves: moveViews(r, rebalance.Moves(r, r.Now())),
	}
}

func moveViews(r store.Reader, moves []model.RebalanceMove) []RebalanceMove {
	hostName := func(id string) string {
		if h := store.Hosts.Get(r, id); h != nil {
			return h.Name
		}
		return id
	}
	out := []RebalanceMove{}
	for _, m := range moves {
		view := RebalanceMove{RebalanceMove: m, FromName: hostName(m.From), ToName: hostName(m.To), State: "moved"}
		if i := store.Instances.Get(r, m.Instance); i != nil {
			view.InstanceName = i.Tags["Name"]
		}
		if m.Ended.IsZero() {
			view.State = "moving"
		} else if m.Failure != "" {
			view.State = "failed"
		}
		out = append(out, view)
	}
	return out
}

func (a *API) rebalancing(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return rebalancingOf(v, rebalance.Settings(v)), nil
}

func (a *API) rebalancePlan(r *http.Request) (any, error) {
	out, err := a.rehearseRebalancing(r, RebalanceChange{})
	return out.Plan, err
}

func (a *API) rehearseRebalancing(r *http.Request, in RebalanceChange) (Rebalancing, error) {
	v, err := a.read(r)
	if err != nil {
		return Rebalancing{}, err
	}
	s := in.apply(rebalance.Settings(v))
	if err := rebalance.Validate(s); err != nil {
		return Rebalancing{}, err
	}
	out, rebalancer := rebalancingOf(v, s), rebalance.Rebalancer{Hosts: a.Hosts, Placement: a.Placement}
	out.Plan = new(rebalancer.Plan(r.Context(), v, s, v.Now()))
	return out, nil
}

func (a *API) setRebalancing(r *http.Request, in RebalanceChange) (any, error) {
	if in.DryRun {
		return a.rehearseRebalancing(r, in)
	}
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetRebalancing", Actor: "operator"}, func(tx *store.Tx) error {
		return rebalance.Configure(tx, in.apply(rebalance.Settings(tx)))
	})
	if err != nil {
		return nil, err
	}
	return a.rebalancing(r)
}
