// Package dlm has Data Lifecycle Manager: policies that make snapshots and images by schedules, and delete old ones.
// Runner carries them out, by EC2's own actions.
package dlm

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/compute/reconcile"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/ptr"
)

// New returns the service.
func New(env *kit.Env) kit.Service {
	policies := &Runner{Env: env}
	return kit.Service{
		API: dlm.Service, Register: register,
		Loops: []reconcile.Loop{{Name: "lifecycle policy", Keys: policies.Keys, Do: policies.Do, Hint: policies.Hint, Rarely: 60, Timeout: time.Minute}},
	}
}

func register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial string) wire.Spec {
		return wire.Spec{Service: "dlm", Name: name, Mutates: mutates, Resource: "policy", Partial: partial}
	}
	const without = "no copies to other regions, archiving, fast restores, scripts, nor policies on events"
	wire.Handle(r, spec("CreateLifecyclePolicy", true, without), createPolicy)
	wire.Handle(r, spec("GetLifecyclePolicy", false, ""), getPolicy)
	wire.Handle(r, spec("GetLifecyclePolicies", false, ""), getPolicies)
	wire.Handle(r, spec("UpdateLifecyclePolicy", true, without), updatePolicy)
	wire.Handle(r, spec("DeleteLifecyclePolicy", true, ""), deletePolicy)
	wire.Handle(r, spec("TagResource", true, ""), tagResource)
	wire.Handle(r, spec("UntagResource", true, ""), untagResource)
	wire.Handle(r, spec("ListTagsForResource", false, ""), listTags)
	r.ResourcesOf("dlm", resources)
}

const (
	maxPolicies = 100 // of an account in a region
	maxTags     = 50
	idPrefix    = "policy"
)

// resources says which policy a request is about.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	named, tags := "*", map[string]string(nil)
	switch in := in.(type) {
	case *dlm.GetLifecyclePoliciesRequest:
		return nil
	case *dlm.CreateLifecyclePolicyRequest:
		tags = in.Tags
	case *dlm.GetLifecyclePolicyRequest:
		named = *in.PolicyId
	case *dlm.UpdateLifecyclePolicyRequest:
		named = *in.PolicyId
	case *dlm.DeleteLifecyclePolicyRequest:
		named = *in.PolicyId
	case *dlm.TagResourceRequest:
		named, tags = idOf(c, *in.ResourceArn), in.Tags
	case *dlm.UntagResourceRequest:
		named = idOf(c, *in.ResourceArn)
	case *dlm.ListTagsForResourceRequest:
		named = idOf(c, *in.ResourceArn)
	}
	res := wire.Resource{ARN: arn(c, named), Keys: map[string][]string{}}
	for k, v := range tags {
		res.Keys["aws:TagKeys"] = append(res.Keys["aws:TagKeys"], k)
		res.Keys["aws:RequestTag/"+k] = []string{v}
	}
	if p := store.LifecyclePolicies.Get(c, named); p != nil && p.OwnedBy(c.Account, c.Region) {
		for k, v := range p.Tags {
			res.Keys["aws:ResourceTag/"+k] = []string{v}
		}
	}
	return []wire.Resource{res}
}

func arn(c *action.Call, id string) string {
	return c.ARN("dlm", "policy/"+id)
}

// idOf returns the id of a policy by its ARN, or something that none has.
func idOf(c *action.Call, name string) string { return strings.TrimPrefix(name, arn(c, "")) }

func invalid(format string, args ...any) error {
	return apierr.New("InvalidRequestException", format, args...)
}

func find(c *action.Call, id string) (*model.LifecyclePolicy, error) {
	if p := store.LifecyclePolicies.Get(c, id); p != nil && p.OwnedBy(c.Account, c.Region) {
		return p, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The lifecycle policy '%.100s' does not exist.", id)
}

// Details reads what a policy does.
func Details(p *model.LifecyclePolicy) (*dlm.PolicyDetails, error) {
	out := new(dlm.PolicyDetails)
	return out, json.Unmarshal(p.Details, out)
}

// set writes what a policy is to do, and when it begins.
func set(c *action.Call, p *model.LifecyclePolicy, d *dlm.PolicyDetails) (err error) {
	if err := check(d, p.Default != ""); err != nil {
		return err
	}
	if p.Details, err = json.Marshal(d); err != nil {
		return err
	}
	p.Runs, err = Begin(d, c.Now())
	return err
}

// checkRole refuses a role that is not there: clients that have just made it try again.
func checkRole(c *action.Call, role string) error {
	if roleOf(c, role) == nil || !strings.HasPrefix(role, "arn:aws:iam::"+c.Account+":role/") {
		return invalid("The execution role '%.200s' is not valid: there is no such role in the account.", role)
	}
	return nil
}

// roleOf returns the role that an ARN names, or nil.
func roleOf(r store.Reader, arn string) *model.Identity {
	f := strings.SplitN(arn, ":", 6)
	if len(f) != 6 {
		return nil
	}
	return store.Identities.First(r, "name", store.IAMName(f[4], model.IAMRole, f[5][strings.LastIndex(f[5], "/")+1:]))
}

func createPolicy(c *action.Call, in *dlm.CreateLifecyclePolicyRequest) (*dlm.CreateLifecyclePolicyResponse, error) {
	if len(in.Tags) > maxTags {
		return nil, invalid("The request has %d tags. A policy can have %d.", len(in.Tags), maxTags)
	}
	if err := checkRole(c, *in.ExecutionRoleArn); err != nil {
		return nil, err
	}
	if n := store.LifecyclePolicies.Count(c, "owner", store.Key(c.Account, c.Region)); n >= maxPolicies {
		return nil, apierr.WithStatus(http.StatusTooManyRequests, "LimitExceededException", "The account has %d lifecycle policies in this region, which is the most that it may have.", n)
	}
	p := &model.LifecyclePolicy{
		ID: ids.New(idPrefix), Owned: c.Owner(), Description: *in.Description, Role: *in.ExecutionRoleArn,
		Enabled: *in.State == dlm.SettablePolicyStateValuesENABLED, Default: ptr.Val(in.DefaultPolicy), Created: c.Now(), Modified: c.Now(), Tags: model.Tags{},
	}
	for k, v := range in.Tags {
		p.Tags[k] = v
	}
	d := in.PolicyDetails
	if p.Default != "" {
		if d == nil {
			d = &dlm.PolicyDetails{}
		}
		simple := *d
		d = &simple
		d.ResourceType, d.PolicyLanguage, d.PolicyType = &p.Default, new("SIMPLIFIED"), new(ofSnapshots)
		if p.Default == "INSTANCE" {
			d.PolicyType = new(ofImages)
		}
		simplified(d, in.CreateInterval, in.RetainInterval, in.CopyTags, in.ExtendDeletion, in.Exclusions)
		if in.CrossRegionCopyTargets != nil {
			return nil, invalid("Copies to other regions are not supported here.")
		}
	} else if d == nil {
		return nil, invalid("The request needs PolicyDetails, or DefaultPolicy.")
	}
	if err := set(c, p, d); err != nil {
		return nil, err
	}
	c.Made = p.ID
	return &dlm.CreateLifecyclePolicyResponse{PolicyId: &p.ID}, store.LifecyclePolicies.Put(c.Tx, p)
}

// simplified takes what requests say of default policies beside their details.
func simplified(d *dlm.PolicyDetails, create, retain *int64, copyTags, extend *bool, without *dlm.Exclusions) {
	if create != nil {
		d.CreateInterval = create
	}
	if retain != nil {
		d.RetainInterval = retain
	}
	if copyTags != nil {
		d.CopyTags = copyTags
	}
	if extend != nil {
		d.ExtendDeletion = extend
	}
	if without != nil {
		d.Exclusions = without
	}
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
		PolicyId: &p.ID, Description: &p.Description, State: new(state(p)), StatusMessage: new(orText(p.Message, state(p))), ExecutionRoleArn: &p.Role, DateCreated: &p.Created, DateModified: &p.Modified,
		PolicyDetails: d, Tags: p.Tags, PolicyArn: new(arn(c, p.ID)),
	}
	if p.Default != "" {
		out.DefaultPolicy = new(true)
	}
	return &dlm.GetLifecyclePolicyResponse{Policy: out}, nil
}

func orText(s, otherwise string) string {
	if s == "" {
		return otherwise
	}
	return s
}

func getPolicies(c *action.Call, in *dlm.GetLifecyclePoliciesRequest) (*dlm.GetLifecyclePoliciesResponse, error) {
	out := &dlm.GetLifecyclePoliciesResponse{Policies: []*dlm.LifecyclePolicySummary{}}
	for p := range store.LifecyclePolicies.By(c, "owner", store.Key(c.Account, c.Region)) {
		d, err := Details(p)
		if err != nil {
			return nil, err
		}
		if !wanted(p, d, in) {
			continue
		}
		s := &dlm.LifecyclePolicySummary{PolicyId: &p.ID, Description: &p.Description, State: new(state(p)), Tags: p.Tags, PolicyType: d.PolicyType}
		if p.Default != "" {
			s.DefaultPolicy = new(true)
		}
		out.Policies = append(out.Policies, s)
	}
	return out, nil
}

// wanted reports whether a policy is among those that a request asks for.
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

func updatePolicy(c *action.Call, in *dlm.UpdateLifecyclePolicyRequest) (*dlm.UpdateLifecyclePolicyResponse, error) {
	p, err := find(c, *in.PolicyId)
	if err != nil {
		return nil, err
	}
	next := *p
	if in.ExecutionRoleArn != nil {
		if err := checkRole(c, *in.ExecutionRoleArn); err != nil {
			return nil, err
		}
		next.Role = *in.ExecutionRoleArn
	}
	if in.State != nil {
		next.Enabled, next.Message = *in.State == dlm.SettablePolicyStateValuesENABLED, ""
	}
	if in.Description != nil {
		next.Description = *in.Description
	}
	d, err := Details(p)
	if err != nil {
		return nil, err
	}
	if in.PolicyDetails != nil {
		if t := in.PolicyDetails.PolicyType; t != nil && ptr.Val(d.PolicyType) != *t {
			return nil, invalid("The PolicyType of a policy cannot be changed: make another policy.")
		}
		d = in.PolicyDetails
	}
	if p.Default != "" {
		d.ResourceType, d.PolicyLanguage = &p.Default, new("SIMPLIFIED")
		simplified(d, in.CreateInterval, in.RetainInterval, in.CopyTags, in.ExtendDeletion, in.Exclusions)
	} else if in.CreateInterval != nil || in.RetainInterval != nil || in.CopyTags != nil || in.ExtendDeletion != nil || in.Exclusions != nil {
		return nil, invalid("CreateInterval, RetainInterval, CopyTags, ExtendDeletion and Exclusions are for default policies.")
	}
	if err := set(c, &next, d); err != nil {
		return nil, err
	}
	if string(next.Details) == string(p.Details) && p.Enabled {
		next.Runs = p.Runs // it goes on
	}
	next.Modified = c.Now()
	return &dlm.UpdateLifecyclePolicyResponse{}, store.LifecyclePolicies.Put(c.Tx, &next)
}

// deletePolicy leaves what the policy made.
func deletePolicy(c *action.Call, in *dlm.DeleteLifecyclePolicyRequest) (*dlm.DeleteLifecyclePolicyResponse, error) {
	p, err := find(c, *in.PolicyId)
	if err != nil {
		return nil, err
	}
	return &dlm.DeleteLifecyclePolicyResponse{}, store.LifecyclePolicies.Delete(c.Tx, p.ID)
}

func tagResource(c *action.Call, in *dlm.TagResourceRequest) (*dlm.TagResourceResponse, error) {
	p, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	next := *p
	next.Tags = p.Tags.Clone()
	for k, v := range in.Tags {
		next.Tags[k] = v
	}
	if len(next.Tags) > maxTags {
		return nil, invalid("The policy would have %d tags. It can have %d.", len(next.Tags), maxTags)
	}
	return &dlm.TagResourceResponse{}, store.LifecyclePolicies.Put(c.Tx, &next)
}

func untagResource(c *action.Call, in *dlm.UntagResourceRequest) (*dlm.UntagResourceResponse, error) {
	p, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	next := *p
	next.Tags = p.Tags.Clone()
	for _, k := range in.TagKeys {
		delete(next.Tags, k)
	}
	return &dlm.UntagResourceResponse{}, store.LifecyclePolicies.Put(c.Tx, &next)
}

func listTags(c *action.Call, in *dlm.ListTagsForResourceRequest) (*dlm.ListTagsForResourceResponse, error) {
	p, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	return &dlm.ListTagsForResourceResponse{Tags: p.Tags}, nil
}
