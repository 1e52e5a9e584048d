package course

import (
	"cmp"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const terminateAction = "aws:ec2:terminate-instances"

// terminatedTarget returns the name of the target that a plan terminates, or "".
func terminatedTarget(p model.ExperimentPlan) string {
	for _, name := range slices.Sorted(maps.Keys(p.Actions)) {
		if a := p.Actions[name]; a.Type == terminateAction {
			return a.Targets["Instances"]
		}
	}
	return ""
}

func checkTemplate(s *student) error {
	targets, err := s.targets()
	if err = cmp.Or(err, s.may("fis:ListExperimentTemplates", "ec2:DescribeInstances")); err != nil {
		return err
	}
	member := ptr.Val(store.Instances.Get(s, targets[len(targets)-1].ID))
	why := missing("You have no experiment template with the action %s in %s.", terminateAction, s.Region)
	for t := range store.ExperimentTemplatesByAccount.All(s, s.Account) {
		if why != nil && t.Region == s.Region && terminatedTarget(t.Plan) != "" {
			why = cmp.Or(s.mayOn("fis:GetExperimentTemplate", t.ARN()), s.canTerminateOne(t, &member))
		}
	}
	return why
}

// canTerminateOne returns an error unless a template could select and terminate a member of the group, but not all members.
func (s *student) canTerminateOne(t *model.ExperimentTemplate, member *model.Instance) error {
	selector := t.Plan.Targets[terminatedTarget(t.Plan)]
	if len(selector.Tags) == 0 {
		return missing("The template %s must select its targets by tag.", t.ID)
	}
	for key, value := range selector.Tags {
		if member.Tags[key] != value {
			return missing("The group's instances do not have the tag %s=%s, which the template %s selects.", key, value, t.ID)
		}
	}
	if selector.Selection != "COUNT(1)" {
		return missing("The template %s has the selection mode %s. Limit it to one instance with COUNT(1).", t.ID, selector.Selection)
	}
	role := store.Identities.Get(s, t.Plan.ActsFor.Principal)
	if role == nil {
		return missing("The role of the template %s was deleted. Give the template another role.", t.ID)
	}
	call, err := s.asRole(role, "fis.amazonaws.com", s.ARN("fis", "experiment/*"))
	if err == nil && s.env.Check(call, "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: []string{member.ID}}) != nil {
		return missing("The role %s cannot terminate the group's instances. Attach AWSFaultInjectionSimulatorEC2Access.", role.Name)
	}
	return err
}

// latestExperiment returns the newest experiment that terminates instances. Previews do not count.
func (s *student) latestExperiment() (latest *model.Experiment, err error) {
	if err := s.may("fis:ListExperiments"); err != nil {
		return nil, err
	}
	for e := range store.ExperimentsByAccount.All(s, s.Account) {
		if e.Region == s.Region && !e.Preview && terminatedTarget(e.Plan) != "" && (latest == nil || e.Created.After(latest.Created)) {
			latest = e
		}
	}
	if latest == nil {
		return nil, missing("You have not started an experiment that terminates an instance.")
	}
	return latest, s.mayOn("fis:GetExperiment", latest.ARN())
}

func checkRecovery(s *student) error {
	e, err := s.latestExperiment()
	if err != nil {
		return err
	}
	if e.Status != model.ExperimentCompleted {
		return missing("The status of the experiment %s is %s. %s", e.ID, e.Status, e.Reason)
	}
	targets, err := s.targets()
	if err = cmp.Or(err, s.may("autoscaling:DescribeScalingActivities")); err != nil {
		return err
	}
	// The activities outlast the row of a terminated instance.
	lost, wasMember := e.Resolved[terminatedTarget(e.Plan)], false
	for a := range store.ScalingActivitiesByGroup.All(s, targets[0].Group) {
		wasMember = wasMember || slices.Contains(lost, a.Instance)
	}
	if !wasMember {
		return missing("The experiment %s did not terminate an instance of the group %s.", e.ID, shopName)
	}
	replacements := slices.DeleteFunc(slices.Clone(targets), func(t target) bool { return t.Joined.Before(e.Created) })
	if len(replacements) == 0 {
		return missing("The group has not launched a replacement yet. Its activities show whether a launch failed.")
	}
	return cmp.Or(needHealthy(targets, 2), needHealthy(replacements, 1))
}
