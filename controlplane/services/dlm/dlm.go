// Package dlm implements Data Lifecycle Manager: policies that create snapshots and images on a schedule, copy them
// to other regions, and delete old ones. Runner runs the policies through EC2's actions.
package dlm

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// With returns the constructor of the service. regions are those of the cloud.
func With(regions []string) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		policies := &Runner{Env: env}
		return kit.Service{
			API: dlm.Service, Register: api{env, regions}.register, Taggable: taggable, TagIndex: tagIndex, Findings: policies.findings,
			Problems: problem.Join(policies.problems, copyProblems),
			Loops: []reconcile.Loop{{
				Name: "lifecycle policy", Keys: policies.Keys, Do: policies.Do, Hint: policies.Hint,
				Interval: time.Minute, Timeout: time.Minute, Account: store.LifecyclePolicies.Account,
			}},
			Reading: kit.Reading{
				ReadOnly: []string{"Get*", "List*"},
			},
		}
	}
}

type api struct {
	*kit.Env
	regions []string
}

func (a api) register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial string) wire.Spec {
		return wire.Spec{Service: "dlm", Name: name, Mutates: mutates, Resource: "policy", Partial: partial}
	}
	const without = "no archiving, fast snapshot restore, scripts or event-based policies"
	wire.Handle(r, spec("CreateLifecyclePolicy", true, without), a.createPolicy)
	wire.Handle(r, spec("GetLifecyclePolicy", false, ""), getPolicy)
	wire.Handle(r, spec("GetLifecyclePolicies", false, ""), getPolicies)
	wire.Handle(r, spec("UpdateLifecyclePolicy", true, without), a.updatePolicy)
	wire.Handle(r, spec("DeleteLifecyclePolicy", true, ""), deletePolicy)
	r.ResourcesOf("dlm", resources)
}

const (
	maxPolicies = 100 // of an account in a region
	idPrefix    = "policy"
)

func policyARN(owner model.Owned, id string) string { return owner.ARNOf("dlm", "policy/"+id) }

// idOf returns the policy ID in an ARN, or a value that matches no policy.
func idOf(c *action.Call, name string) string {
	return strings.TrimPrefix(name, policyARN(c.Owner(), ""))
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidRequestException", format, args...)
}

func find(c *action.Call, id string) (*model.LifecyclePolicy, error) {
	if p := store.LifecyclePolicies.Get(c, id); p != nil && p.OwnedBy(c.Account, c.Region) {
		return p, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The lifecycle policy '%.100s' does not exist.", id)
}

// Details decodes a policy's details.
func Details(p *model.LifecyclePolicy) (*dlm.PolicyDetails, error) {
	out := new(dlm.PolicyDetails)
	return out, json.Unmarshal(p.Details, out)
}

// set stores a policy's details, and schedules its first runs.
func (a api) set(c *action.Call, p *model.LifecyclePolicy, d *dlm.PolicyDetails) (err error) {
	if err := check(d, p.Default != ""); err != nil {
		return err
	}
	if err := a.checkCopyRules(c, d); err != nil {
		return err
	}
	if p.Details, err = json.Marshal(d); err != nil {
		return err
	}
	p.Runs, err = Begin(d, c.Now())
	return err
}

func (a api) createPolicy(c *action.Call, in *dlm.CreateLifecyclePolicyRequest) (_ *dlm.CreateLifecyclePolicyResponse, err error) {
	if n := store.LifecyclePoliciesByOwner.Count(c, store.Key(c.Account, c.Region)); n >= maxPolicies {
		return nil, apierr.WithStatus(http.StatusTooManyRequests, "LimitExceededException",
			"The account already has %d lifecycle policies in this region, the maximum allowed.", n)
	}
	p := &model.LifecyclePolicy{
		ID: ids.New(idPrefix), Owned: c.Owner(), Description: *in.Description, Role: *in.ExecutionRoleArn,
		Enabled: *in.State == dlm.SettablePolicyStateValuesENABLED, Default: ptr.Val(in.DefaultPolicy), Created: c.Now(), Modified: c.Now(),
	}
	if p.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	if err := a.delegate(c, p); err != nil {
		return nil, err
	}
	d := in.PolicyDetails
	if p.Default != "" {
		d = new(ptr.Val(d)) // a copy, because the request must not change
		d.ResourceType, d.PolicyLanguage, d.PolicyType = &p.Default, new("SIMPLIFIED"), new(ofSnapshots)
		if p.Default == "INSTANCE" {
			d.PolicyType = new(ofImages)
		}
		simplified(d, in.CreateInterval, in.RetainInterval, in.CopyTags, in.ExtendDeletion, in.Exclusions)
	} else if d == nil {
		return nil, invalid("Specify either PolicyDetails or DefaultPolicy.")
	}
	d = withCopyTargets(d, in.CrossRegionCopyTargets)
	if err := a.set(c, p, d); err != nil {
		return nil, err
	}
	c.Made = p.ID
	return &dlm.CreateLifecyclePolicyResponse{PolicyId: &p.ID}, store.LifecyclePolicies.Put(c.Tx, p)
}

// simplified applies the default policy parameters that a request can have outside of its details.
func simplified(d *dlm.PolicyDetails, create, retain *int64, copyTags, extend *bool, without *dlm.Exclusions) {
	d.CreateInterval, d.RetainInterval = cmp.Or(create, d.CreateInterval), cmp.Or(retain, d.RetainInterval)
	d.CopyTags, d.ExtendDeletion, d.Exclusions = cmp.Or(copyTags, d.CopyTags), cmp.Or(extend, d.ExtendDeletion), cmp.Or(without, d.Exclusions)
}

// withCopyTargets applies the CrossRegionCopyTargets that a request can have outside of its details. An empty list removes them.
func withCopyTargets(d *dlm.PolicyDetails, targets []*dlm.CrossRegionCopyTarget) *dlm.PolicyDetails {
	if targets == nil {
		return d
	}

	next := *d
	next.CrossRegionCopyTargets = targets
	return &next
}

func state(p *model.LifecyclePolicy) string {
	if p.Enabled {
		return dlm.SettablePolicyStateValuesENABLED
	}
	return dlm.SettablePolicyStateValuesDISABLED
}

func getPolicy(c *action.Call, in *dlm.GetLifecyclePolicyRequest) (*dlm.GetLifecyclePolicyResponse, error) {
	p, err := find(c, *in.PolicyId)
	if err != nil {
		return nil, err
	}
	d, err := Details(p)
	if err != nil {
		return nil, err
	}
	out := &dlm.LifecyclePolicy{
		PolicyId: &p.ID, Description: &p.Description, State: new(state(p)), StatusMessage: new(cmp.Or(p.Message, state(p))), ExecutionRoleArn: &p.Role, DateCreated: &p.Created, DateModified: &p.Modified,
		PolicyDetails: d, Tags: p.Tags, PolicyArn: new(policyARN(p.Owned, p.ID)), DefaultPolicy: ptr.NonZero(p.Default != ""),
	}
	return &dlm.GetLifecyclePolicyResponse{Policy: out}, nil
}

func getPolicies(c *action.Call, in *dlm.GetLifecyclePoliciesRequest) (*dlm.GetLifecyclePoliciesResponse, error) {
	out := &dlm.GetLifecyclePoliciesResponse{Policies: []*dlm.LifecyclePolicySummary{}}
	for p := range store.LifecyclePoliciesByOwner.All(c, store.Key(c.Account, c.Region)) {
		d, err := Details(p)
		if err != nil {
			return nil, err
		}
		if !wanted(p, d, in) {
			continue
		}
		out.Policies = append(out.Policies, &dlm.LifecyclePolicySummary{
			PolicyId: &p.ID, Description: &p.Description, State: new(state(p)), Tags: p.Tags, PolicyType: d.PolicyType,
			DefaultPolicy: ptr.NonZero(p.Default != ""),
		})
	}
	return out, nil
}

// wanted reports whether a policy matches a request's filters.
func wanted(p *model.LifecyclePolicy, d *dlm.PolicyDetails, in *dlm.GetLifecyclePoliciesRequest) bool {
	among := func(tags []*dlm.Tag) func(string) bool {
		return func(pair string) bool {
			return slices.ContainsFunc(tags, func(t *dlm.Tag) bool { return ptr.Val(t.Key)+"="+ptr.Val(t.Value) == pair })
		}
	}
	var added []*dlm.Tag
	for _, s := range d.Schedules {
		added = append(added, s.TagsToAdd...)
	}
	switch kind := ptr.Val(in.DefaultPolicyType); {
	case len(in.PolicyIds) > 0 && !slices.Contains(in.PolicyIds, p.ID),
		in.State != nil && *in.State != state(p),
		len(in.ResourceTypes) > 0 && !slices.ContainsFunc(in.ResourceTypes, func(t string) bool { return slices.Contains(d.ResourceTypes, t) }),
		len(in.TargetTags) > 0 && !slices.ContainsFunc(in.TargetTags, among(d.TargetTags)),
		len(in.TagsToAdd) > 0 && !slices.ContainsFunc(in.TagsToAdd, among(added)),
		kind == "ALL" && p.Default == "", kind != "" && kind != "ALL" && kind != p.Default:
		return false
	}
	return true
}

func (a api) updatePolicy(c *action.Call, in *dlm.UpdateLifecyclePolicyRequest) (*dlm.UpdateLifecyclePolicyResponse, error) {
	p, err := find(c, *in.PolicyId)
	if err != nil {
		return nil, err
	}
	next := *p
	ptr.Assign(&next.Role, in.ExecutionRoleArn)
	if in.State != nil {
		next.Enabled, next.Message = *in.State == dlm.SettablePolicyStateValuesENABLED, ""
	}
	ptr.Assign(&next.Description, in.Description)
	d, err := Details(p)
	if err != nil {
		return nil, err
	}
	if in.PolicyDetails != nil {
		if t := in.PolicyDetails.PolicyType; t != nil && ptr.Val(d.PolicyType) != *t {
			return nil, invalid("PolicyType cannot be changed. Create a new policy instead.")
		}
		d = in.PolicyDetails
	}
	if p.Default != "" {
		d.ResourceType, d.PolicyLanguage = &p.Default, new("SIMPLIFIED")
		simplified(d, in.CreateInterval, in.RetainInterval, in.CopyTags, in.ExtendDeletion, in.Exclusions)
	} else if in.CreateInterval != nil || in.RetainInterval != nil || in.CopyTags != nil || in.ExtendDeletion != nil || in.Exclusions != nil {
		return nil, invalid("CreateInterval, RetainInterval, CopyTags, ExtendDeletion and Exclusions apply only to default policies.")
	}
	d = withCopyTargets(d, in.CrossRegionCopyTargets)
	if err := a.set(c, &next, d); err != nil {
		return nil, err
	}
	if string(next.Details) == string(p.Details) && p.Enabled {
		next.Runs = p.Runs // the schedules continue
	}
	// Changing what a policy does uses its role as much as naming the role does.
	if in.ExecutionRoleArn != nil || string(next.Details) != string(p.Details) || (next.Enabled && !p.Enabled) {
		if err := a.delegate(c, &next); err != nil {
			return nil, err
		}
	}
	next.Modified = c.Now()
	return &dlm.UpdateLifecyclePolicyResponse{}, store.LifecyclePolicies.Put(c.Tx, &next)
}

// deletePolicy keeps the snapshots and images that the policy created.
func deletePolicy(c *action.Call, in *dlm.DeleteLifecyclePolicyRequest) (*dlm.DeleteLifecyclePolicyResponse, error) {
	p, err := find(c, *in.PolicyId)
	if err != nil {
		return nil, err
	}
	return &dlm.DeleteLifecyclePolicyResponse{}, store.LifecyclePolicies.Delete(c.Tx, p.ID)
}
