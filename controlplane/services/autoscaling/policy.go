package autoscaling

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxPolicies, maxSteps = 50, 20

var adjustments = []string{"ChangeInCapacity", "ExactCapacity", "PercentChangeInCapacity"}

func (a *API) registerPolicies(r *registry) {
	put := writes("PutScalingPolicy", groupResource)
	put.Partial = "predictive scaling supports only predefined load metrics"
	wire.Handle(r, put, putPolicy)
	wire.Handle(r, writes("DeletePolicy", groupResource), deletePolicy)
	wire.Handle(r, reads("DescribePolicies", groupResource), describePolicies)
	wire.Handle(r, writes("ExecutePolicy", groupResource), executePolicy)
	wire.Handle(r, reads("DescribeAdjustmentTypes", "*"), func(*action.Call, *autoscaling.DescribeAdjustmentTypesRequest) (*autoscaling.DescribeAdjustmentTypesAnswer, error) {
		types := kit.Map(adjustments, func(name string) *autoscaling.AdjustmentType {
			return &autoscaling.AdjustmentType{AdjustmentType: &name}
		})
		return &autoscaling.DescribeAdjustmentTypesAnswer{AdjustmentTypes: types}, nil
	})
	a.Alarms.Add("autoscaling", alarm.Action{Allowed: a.alarmAllowed, Do: onAlarm, Repeats: true})
}

func policyARN(g *model.ScalingGroup, p model.ScalingPolicy) string {
	return arnInGroup(g, "scalingPolicy", p.ID) + ":policyName/" + p.Name
}

// groupOfPolicy returns the name of the group that a request names, directly or in a policy's ARN.
func groupOfPolicy(group, policy string) string {
	_, rest, _ := strings.Cut(policy, ":autoScalingGroupName/")
	inARN, _, _ := strings.Cut(rest, ":")
	return cmp.Or(group, inARN)
}

// findPolicy returns a copy of a group, and its policy with the given name or ARN.
func findPolicy(r store.Reader, of model.Owned, group, policy string) (*model.ScalingGroup, *model.ScalingPolicy, error) {
	g := ptr.Val(store.ScalingGroupsByName.First(r, store.Key(of.Account, of.Region, groupOfPolicy(group, policy))))
	g.Policies = slices.Clone(g.Policies)
	for n, p := range g.Policies {
		if p.Name == policy || policyARN(&g, p) == policy {
			return &g, &g.Policies[n], nil
		}
	}
	return nil, nil, invalid("Policy %.400s not found", policy)
}

func putPolicy(c *action.Call, in *autoscaling.PutScalingPolicyType) (*autoscaling.PolicyARNType, error) {
	out := new(autoscaling.PolicyARNType)
	return out, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) (err error) {
		p := model.ScalingPolicy{
			ID: ids.UUID(), Name: *in.PolicyName, Type: ptr.Or(in.PolicyType, model.PolicySimple), Off: !ptr.Or(in.Enabled, true), Adjustment: ptr.Val(in.AdjustmentType),
			Least: ptr.Val(cmp.Or(in.MinAdjustmentMagnitude, in.MinAdjustmentStep)), Cooldown: ptr.Or(in.Cooldown, -1), Warmup: ptr.Or(in.EstimatedInstanceWarmup, -1), Needs: g.Max,
		}
		p.Request, err = keep(in)
		if err := cmp.Or(err, checkName(p.Name), allOf([]string{model.PolicySimple, model.PolicyStep, model.PolicyTracking, model.PolicyPredictive}, p.Type)); err != nil {
			return err
		}
		if n := slices.IndexFunc(g.Policies, func(o model.ScalingPolicy) bool { return o.Name == p.Name }); n >= 0 {
			p.ID = g.Policies[n].ID
			if err := removeAlarms(c.Tx, g, g.Policies[n]); err != nil {
				return err
			}
		} else if len(g.Policies) >= maxPolicies {
			return apierr.New("LimitExceeded", "A group may have at most %d scaling policies.", maxPolicies)
		}
		switch p.Type {
		case model.PolicyTracking:
			err = track(c, g, &p, in.TargetTrackingConfiguration)
		case model.PolicyPredictive:
			p.Needs = 0
			_, err = predictionOf(g, in.PredictiveScalingConfiguration)
		default:
			err = cmp.Or(allOf(adjustments, p.Adjustment), readSteps(&p, in))
		}
		g.Policies = append(without(g.Policies, func(o model.ScalingPolicy) bool { return o.ID == p.ID }), p)
		out.PolicyARN, out.Alarms = new(policyARN(g, p)), append([]*autoscaling.Alarm{}, alarmsByAction(c)[policyARN(g, p)]...)
		return err
	})
}

func readSteps(p *model.ScalingPolicy, in *autoscaling.PutScalingPolicyType) error {
	steps := in.StepAdjustments
	switch simple := p.Type == model.PolicySimple; {
	case simple != (in.ScalingAdjustment != nil), simple == (len(steps) > 0), len(steps) > maxSteps:
		return invalid("A simple scaling policy requires a ScalingAdjustment, and a step scaling policy requires 1 to %d StepAdjustments.", maxSteps)
	case p.Least != 0 && p.Adjustment != "PercentChangeInCapacity":
		return invalid("MinAdjustmentMagnitude is not supported by the specified adjustment type")
	case simple:
		steps = []*autoscaling.StepAdjustment{{ScalingAdjustment: in.ScalingAdjustment}}
	}
	const open = math.MaxFloat64
	for _, s := range steps {
		p.Steps = append(p.Steps, model.ScalingStep{Low: ptr.Or(s.MetricIntervalLowerBound, -open), High: ptr.Or(s.MetricIntervalUpperBound, open), By: ptr.Val(s.ScalingAdjustment)})
	}
	slices.SortFunc(p.Steps, func(a, b model.ScalingStep) int { return cmp.Compare(a.Low, b.Low) })
	for n, s := range p.Steps {
		switch {
		case s.Low >= s.High || (n > 0 && s.Low != p.Steps[n-1].High):
			return invalid("StepAdjustment intervals cannot be empty, overlap or have gaps between them.")
		case n == 0 && s.Low < 0 && s.Low != -open, n == len(p.Steps)-1 && s.High > 0 && s.High != open:
			return invalid("The StepAdjustment that is furthest from the threshold must have an unspecified bound.")
		case s.By < 0 && p.Adjustment == "ExactCapacity":
			return invalid("An exact capacity must not be negative.")
		}
	}
	return nil
}

func deletePolicy(c *action.Call, in *autoscaling.DeletePolicyType) (*autoscaling.DeletePolicyResult, error) {
	g, p, err := findPolicy(c, c.Owner(), ptr.Val(in.AutoScalingGroupName), *in.PolicyName)
	if err != nil {
		return nil, err
	}
	g.Policies = without(g.Policies, func(o model.ScalingPolicy) bool { return o.ID == p.ID })
	return nil, errors.Join(removeAlarms(c.Tx, g, *p), store.ScalingGroups.Put(c.Tx, g))
}

// alarmsByAction returns the caller's alarms by the ARNs of their actions.
func alarmsByAction(c *action.Call) map[string][]*autoscaling.Alarm {
	out := map[string][]*autoscaling.Alarm{}
	for a := range alarm.Of(c, c.Owner(), "") {
		for _, does := range slices.Concat(a.OnAlarm, a.OnOK, a.OnNoData) {
			out[does] = append(out[does], &autoscaling.Alarm{AlarmName: &a.Name, AlarmARN: new(a.ARN())})
		}
	}
	return out
}

func describePolicies(c *action.Call, in *autoscaling.DescribePoliciesType) (*autoscaling.PoliciesType, error) {
	groups, err := groupsNamed(c, in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	var all []*autoscaling.ScalingPolicy
	alarms := alarmsByAction(c)
	for _, g := range groups {
		for _, p := range g.Policies {
			id := policyARN(g, p)
			if !wanted(in.PolicyTypes, p.Type) || (!wanted(in.PolicyNames, p.Name) && !wanted(in.PolicyNames, id)) {
				continue
			}
			x := kept[autoscaling.ScalingPolicy](p.Request)
			x.PolicyARN, x.PolicyType, x.Enabled = &id, &p.Type, new(!p.Off)
			x.Alarms, x.StepAdjustments = append([]*autoscaling.Alarm{}, alarms[id]...), append([]*autoscaling.StepAdjustment{}, x.StepAdjustments...)
			if p.Type == model.PolicyStep {
				x.MetricAggregationType = cmp.Or(x.MetricAggregationType, new("Average"))
			} else if p.Type == model.PolicyTracking {
				x.TargetTrackingConfiguration.DisableScaleIn = new(p.Low == "")
			} else if x := x.PredictiveScalingConfiguration; x != nil {
				x.Mode, x.MaxCapacityBreachBehavior = cmp.Or(x.Mode, new("ForecastOnly")), cmp.Or(x.MaxCapacityBreachBehavior, new("HonorMaxCapacity"))
			}
			all = append(all, x)
		}
	}
	rows, next, err := pageOf(c, "DescribePolicies", all, func(p *autoscaling.ScalingPolicy) string { return store.Key(*p.AutoScalingGroupName, *p.PolicyName) }, in.MaxRecords, in.NextToken)
	return &autoscaling.PoliciesType{ScalingPolicies: rows, NextToken: next}, err
}

func inCooldown(g *model.ScalingGroup) error {
	return apierr.New("ScalingActivityInProgress", "The group %s is in its cooldown period.", g.Name)
}

func executePolicy(c *action.Call, in *autoscaling.ExecutePolicyType) (*autoscaling.ExecutePolicyResult, error) {
	g, p, err := findPolicy(c, c.Owner(), ptr.Val(in.AutoScalingGroupName), *in.PolicyName)
	switch {
	case err != nil:
		return nil, err
	case p.Off || p.Type == model.PolicyTracking || p.Type == model.PolicyPredictive:
		return nil, invalid("Only enabled simple and step scaling policies can be executed.")
	case p.Type == model.PolicyStep && (in.MetricValue == nil || in.BreachThreshold == nil):
		return nil, invalid("A step scaling policy requires MetricValue and BreachThreshold.")
	case p.Type == model.PolicySimple && ptr.Val(in.HonorCooldown) && rules.Cooling(g, c.Now()):
		return nil, inCooldown(g)
	}
	return nil, scale(c.Tx, g, p, rules.Wanted(Look(c, g.ID), p, ptr.Val(in.MetricValue), ptr.Val(in.BreachThreshold), c.Now()), "a user request executed")
}

// onAlarm runs a policy of the alarm's own account.
func onAlarm(_ context.Context, tx *store.Tx, h alarm.Happened) error {
	g, p, err := findPolicy(tx, h.Alarm.Owned, "", h.ARN)
	switch {
	case err != nil:
		return err
	case p.Off || !g.Does("AlarmNotification"):
		return errors.New("the policy is disabled, or AlarmNotification is suspended")
	case p.Type == model.PolicyPredictive:
		return errors.New("a predictive scaling policy cannot be triggered by an alarm")
	case p.Type == model.PolicySimple && rules.Cooling(g, tx.Now()):
		return inCooldown(g)
	case p.Type == model.PolicyTracking && h.Value == nil:
		return errors.New("the alarm has no value to track")
	}
	want := rules.Wanted(Look(tx, g.ID), p, ptr.Or(h.Value, h.Alarm.Limit), h.Alarm.Limit, tx.Now())
	if p.Type == model.PolicyTracking {
		if p.Needs != want {
			p.Needs = want
			if err := store.ScalingGroups.Put(tx, new(*g)); err != nil {
				return err
			}
		}
		want = max(want, trackedNeed(tx, g))
	}
	return scale(tx, g, p, want, fmt.Sprintf("a monitor alarm %s in state %s triggered", h.Alarm.Name, h.Alarm.State))
}

// scale sets the desired capacity for a policy. No policy scales in below the forecast capacity.
func scale(tx *store.Tx, g *model.ScalingGroup, p *model.ScalingPolicy, to int64, who string) error {
	for _, o := range g.Policies {
		if o.Type == model.PolicyPredictive {
			to = max(to, min(o.Needs, g.Desired))
		}
	}
	if to == g.Desired {
		return nil
	}
	g.Cause = fmt.Sprintf("At %s %s policy %s changing the desired capacity from %d to %d.", stamp(tx.Now()), who, p.Name, g.Desired, to)
	g.Desired, g.Scaled = to, tx.Now()
	if p.Type == model.PolicySimple {
		g.Cooling = rules.Cooldown(g, p)
	}
	return store.ScalingGroups.Put(tx, g)
}
