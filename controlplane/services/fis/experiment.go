package fis

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// An ended experiment is kept for the retention period, unless the account has maxHistory newer ones in the region.
const (
	retention  = 120 * 24 * time.Hour
	maxHistory = 200
)

func findExperiment(c *action.Call, id string) (*model.Experiment, error) {
	if e := store.Experiments.Get(c, id); e != nil && e.Owned == c.Owner() {
		return e, nil
	}
	return nil, notFound("experiment", id)
}

// ownExperiments returns the caller's experiments in the region, in the order of their IDs.
func ownExperiments(c *action.Call) []*model.Experiment {
	all := slices.Collect(store.ExperimentsByAccount.All(c, c.Account))
	return slices.DeleteFunc(all, func(e *model.Experiment) bool { return e.Region != c.Region })
}

func (a *api) startExperiment(c *action.Call, in *fis.StartExperimentRequest) (*fis.StartExperimentResponse, error) {
	t, err := findTemplate(c, *in.ExperimentTemplateId)
	if err != nil {
		return nil, err
	}
	e := &model.Experiment{
		ID: newID("EXP"), Owned: t.Owned, Template: t.ID, Plan: t.Plan, Created: c.Now(), Started: c.Now(),
		Preview: ptr.Val(ptr.Val(in.ExperimentOptions).ActionsMode) == "skip-all",
		Status:  model.ExperimentInitiating, Reason: "The experiment is selecting its targets.",
		Progress: mapValues(t.Plan.Actions, func(model.ExperimentAction) model.ActionProgress {
			return model.ActionProgress{Status: model.ExperimentPending}
		}),
	}
	e.Plan.ActsFor.Session = e.ID
	if e.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	if store.Identities.Get(c, e.Plan.ActsFor.Principal) == nil {
		return nil, invalid("The role %s was deleted after the template was saved. Update the template's role.", e.Plan.Role)
	}
	if _, err := a.ActFor(c.Context, c.Tx, e.Owned, e.Plan.ActsFor, e.ARN()); err != nil {
		return nil, err
	}
	if err := a.makeRoom(c); err != nil {
		return nil, err
	}
	c.Made = e.ID
	return &fis.StartExperimentResponse{Experiment: toExperiment(e)}, store.Experiments.Put(c.Tx, e)
}

// makeRoom checks the quota of active experiments, and deletes the oldest experiment of a full history.
func (a *api) makeRoom(c *action.Call) error {
	active := store.ExperimentsByEnded.Count(c, store.Key(operation.Unfinished, c.Account, c.Region, ""))
	if err := a.checkQuota(c, &quotaActive, active); err != nil {
		return err
	}
	return history.Prune(c.Tx, c.Owner())
}

func stopExperiment(c *action.Call, in *fis.StopExperimentRequest) (*fis.StopExperimentResponse, error) {
	e, err := findExperiment(c, *in.Id)
	switch {
	case err != nil:
		return nil, err
	case e.Status == model.ExperimentStopping || e.Status == model.ExperimentStopped:
		return &fis.StopExperimentResponse{Experiment: toExperiment(e)}, nil
	case !e.Active():
		return nil, invalid("The experiment %s cannot be stopped, because it has already %s.", e.ID, e.Status)
	}
	next := *e
	next.Status, next.Reason = model.ExperimentStopping, "A user stopped the experiment."
	return &fis.StopExperimentResponse{Experiment: toExperiment(&next)}, store.Experiments.Put(c.Tx, &next)
}

func getExperiment(c *action.Call, in *fis.GetExperimentRequest) (*fis.GetExperimentResponse, error) {
	e, err := findExperiment(c, *in.Id)
	if err != nil {
		return nil, err
	}
	return &fis.GetExperimentResponse{Experiment: toExperiment(e)}, nil
}

func listExperiments(c *action.Call, in *fis.ListExperimentsRequest) (*fis.ListExperimentsResponse, error) {
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*model.Experiment]{
		Name: "ListExperiments", Rows: slices.Values(ownExperiments(c)),
		Key:   func(e *model.Experiment) string { return e.ID },
		Match: func(e *model.Experiment) bool { return ptr.Or(in.ExperimentTemplateId, e.Template) == e.Template },
	})
	return &fis.ListExperimentsResponse{Experiments: kit.Map(rows, toExperimentSummary), NextToken: next}, err
}

func listResolvedTargets(c *action.Call, in *fis.ListExperimentResolvedTargetsRequest) (*fis.ListExperimentResolvedTargetsResponse, error) {
	e, err := findExperiment(c, *in.ExperimentId)
	if err != nil {
		return nil, err
	}
	all := map[string]*fis.ResolvedTarget{}
	for name := range e.Resolved {
		if ptr.Or(in.TargetName, name) != name {
			continue
		}
		for _, resource := range resolvedARNs(e, name) {
			all[name+" "+resource] = &fis.ResolvedTarget{
				TargetName: &name, ResourceType: new(e.Plan.Targets[name].Type), TargetInformation: map[string]string{"arn": resource},
			}
		}
	}
	keys, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, keyListing("ListExperimentResolvedTargets", all))
	targets := kit.Map(keys, func(key string) *fis.ResolvedTarget { return all[key] })
	return &fis.ListExperimentResolvedTargetsResponse{ResolvedTargets: targets, NextToken: next}, err
}

// resolvedARNs returns the resources that an experiment has selected for a target.
func resolvedARNs(e *model.Experiment, target string) []string {
	prefix := targetTypes[e.Plan.Targets[target].Type].arnPrefix(e.Owned)
	return kit.Map(e.Resolved[target], func(id string) string { return prefix + id })
}

var history = &operation.History[*model.Experiment]{
	Table: store.Experiments, ByEnded: store.ExperimentsByEnded, For: retention,
	Count: maxHistory - 1, // it is pruned before an experiment starts
	End:   func(e *model.Experiment) (model.Owned, time.Time) { return e.Owned, e.Ended },
}
