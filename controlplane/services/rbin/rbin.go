// Package rbin has Recycle Bin: rules that keep deleted snapshots and images for some days. What is in the bin is
// listed and restored by EC2's own actions.
package rbin

import (
	"crypto/rand"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/rbin"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

// New returns the service.
func New(*kit.Env) kit.Service {
	return kit.Service{API: rbin.Service, Register: register}
}

func register(r *kit.Registry) {
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: "rbin", Name: name, Mutates: mutates, Resource: "rule"}
	}
	wire.Handle(r, spec("CreateRule", true), createRule)
	wire.Handle(r, spec("GetRule", false), getRule)
	wire.Handle(r, spec("ListRules", false), listRules)
	wire.Handle(r, spec("UpdateRule", true), updateRule)
	wire.Handle(r, spec("DeleteRule", true), deleteRule)
	wire.Handle(r, spec("LockRule", true), lockRule)
	wire.Handle(r, spec("UnlockRule", true), unlockRule)
	wire.Handle(r, spec("TagResource", true), tagResource)
	wire.Handle(r, spec("UntagResource", true), untagResource)
	wire.Handle(r, spec("ListTagsForResource", false), listTags)
	r.ResourcesOf("rbin", resources)
}

const (
	maxRules    = 250 // of an account in a region
	maxDays     = 365
	maxTags     = 50
	minUnlock   = 7 // days
	maxUnlock   = 30
	maxPageSize = 1000
	idLength    = 11
)

// resources says which rule a request is about.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	named, tags := "*", []*rbin.Tag(nil)
	switch in := in.(type) {
	case *rbin.CreateRuleRequest:
		tags = in.Tags
	case *rbin.ListRulesRequest:
		return nil
	case *rbin.GetRuleRequest:
		named = *in.Identifier
	case *rbin.UpdateRuleRequest:
		named = *in.Identifier
	case *rbin.DeleteRuleRequest:
		named = *in.Identifier
	case *rbin.LockRuleRequest:
		named = *in.Identifier
	case *rbin.UnlockRuleRequest:
		named = *in.Identifier
	case *rbin.TagResourceRequest:
		named, tags = idOf(c, *in.ResourceArn), in.Tags
	case *rbin.UntagResourceRequest:
		named = idOf(c, *in.ResourceArn)
	case *rbin.ListTagsForResourceRequest:
		named = idOf(c, *in.ResourceArn)
	}
	res := wire.Resource{ARN: arn(c, named), Keys: map[string][]string{}}
	for _, t := range tags {
		res.Keys["aws:TagKeys"] = append(res.Keys["aws:TagKeys"], ptr.Val(t.Key))
		res.Keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
	}
	if x := store.RetentionRules.Get(c, named); x != nil && x.OwnedBy(c.Account, c.Region) {
		for k, v := range x.Tags {
			res.Keys["aws:ResourceTag/"+k] = []string{v}
		}
	}
	return []wire.Resource{res}
}

func arn(c *action.Call, id string) string {
	return c.ARN("rbin", "rule/"+id)
}

// idOf returns the id of a rule by its ARN, or something that none has.
func idOf(c *action.Call, name string) string { return strings.TrimPrefix(name, arn(c, "")) }

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

func conflict(format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, "ConflictException", format, args...)
}

func find(c *action.Call, id string) (*model.RetentionRule, error) {
	if x := store.RetentionRules.Get(c, id); x != nil && x.OwnedBy(c.Account, c.Region) {
		return x, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The retention rule '%.100s' does not exist.", id)
}

// lockState returns the state of a rule's lock, and when it ends if it is about to.
func lockState(x *model.RetentionRule, now time.Time) (state string, ends *time.Time) {
	switch {
	case x.UnlockDays == 0:
		return "", nil
	case x.Unlocks.IsZero():
		return rbin.LockStateLocked, nil
	case now.Before(x.Unlocks):
		return rbin.LockStatePendingUnlock, &x.Unlocks
	}
	return rbin.LockStateUnlocked, nil
}

// changeable refuses to change what is locked.
func changeable(x *model.RetentionRule, now time.Time) error {
	if state, _ := lockState(x, now); state != "" && state != rbin.LockStateUnlocked {
		return conflict("The retention rule '%s' is locked: unlock it, and wait for %d days.", x.ID, x.UnlockDays)
	}
	return nil
}

func daysOf(p *rbin.RetentionPeriod) (int, error) {
	days := ptr.Val(p.RetentionPeriodValue)
	if days < 1 || days > maxDays {
		return 0, invalid("A retention period of %d days is not between 1 and %d.", days, maxDays)
	}
	return int(days), nil
}

func pairs(of []*rbin.ResourceTag) ([]model.TagPair, error) {
	if len(of) > maxTags {
		return nil, invalid("The rule has %d resource tags. It can have %d.", len(of), maxTags)
	}
	var out []model.TagPair
	for _, t := range of {
		out = append(out, model.TagPair{Key: ptr.Val(t.ResourceTagKey), Value: ptr.Val(t.ResourceTagValue), AnyValue: t.ResourceTagValue == nil})
	}
	return out, nil
}

func unlockDays(l *rbin.LockConfiguration) (int, error) {
	days := ptr.Val(l.UnlockDelay.UnlockDelayValue)
	if days < minUnlock || days > maxUnlock {
		return 0, invalid("An unlock delay of %d days is not between %d and %d.", days, minUnlock, maxUnlock)
	}
	return int(days), nil
}

func withTags(have model.Tags, more []*rbin.Tag) (model.Tags, error) {
	out := have.Clone()
	for _, t := range more {
		out[ptr.Val(t.Key)] = ptr.Val(t.Value)
	}
	if len(out) > maxTags {
		return nil, invalid("The rule would have %d tags. It can have %d.", len(out), maxTags)
	}
	return out, nil
}

// newID is random, and of the form that Recycle Bin's have.
func newID() string {
	var b [idLength]byte
	_, _ = rand.Read(b[:]) // crypto/rand.Read never fails: it ends the program instead
	const letters = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	for i := range b {
		b[i] = letters[int(b[i])%len(letters)]
	}
	return string(b[:])
}

func createRule(c *action.Call, in *rbin.CreateRuleRequest) (*rbin.CreateRuleResponse, error) {
	if *in.ResourceType == model.RetainVolumes && !c.Knows(4) {
		return nil, store.ErrUpgrading
	}
	x := &model.RetentionRule{ID: newID(), Owned: c.Owner(), Description: ptr.Val(in.Description), ResourceType: *in.ResourceType, Created: c.Now()}
	var err error
	if x.Days, err = daysOf(in.RetentionPeriod); err != nil {
		return nil, err
	}
	if x.Of, err = pairs(in.ResourceTags); err != nil {
		return nil, err
	}
	if x.Tags, err = withTags(nil, in.Tags); err != nil {
		return nil, err
	}
	if in.LockConfiguration != nil {
		if x.UnlockDays, err = unlockDays(in.LockConfiguration); err != nil {
			return nil, err
		}
		if len(x.Of) > 0 {
			return nil, invalid("A rule with resource tags cannot be locked.")
		}
	}
	if n := store.RetentionRules.Count(c, "owner", store.Key(c.Account, c.Region)); n >= maxRules {
		return nil, apierr.WithStatus(http.StatusPaymentRequired, "ServiceQuotaExceededException", "The account has %d retention rules in this region, which is the most that it may have.", n)
	}
	s := show(c, x)
	return &rbin.CreateRuleResponse{
		Identifier: s.Identifier, RetentionPeriod: s.RetentionPeriod, Description: s.Description, Tags: toTags(x.Tags), ResourceType: s.ResourceType, ResourceTags: s.ResourceTags,
		Status: s.Status, LockConfiguration: s.LockConfiguration, LockState: s.LockState, RuleArn: s.RuleArn,
	}, store.RetentionRules.Put(c.Tx, x)
}

// show is a rule as answers have it.
func show(c *action.Call, x *model.RetentionRule) *rbin.GetRuleResponse {
	out := &rbin.GetRuleResponse{
		Identifier: &x.ID, Description: &x.Description, ResourceType: &x.ResourceType, RetentionPeriod: period(x), ResourceTags: []*rbin.ResourceTag{},
		Status: new(rbin.RuleStatusAvailable), RuleArn: new(arn(c, x.ID)),
	}
	for _, p := range x.Of {
		t := &rbin.ResourceTag{ResourceTagKey: &p.Key}
		if !p.AnyValue {
			t.ResourceTagValue = &p.Value
		}
		out.ResourceTags = append(out.ResourceTags, t)
	}
	if state, ends := lockState(x, c.Now()); state != "" {
		out.LockState, out.LockEndTime = &state, ends
		out.LockConfiguration = &rbin.LockConfiguration{UnlockDelay: &rbin.UnlockDelay{UnlockDelayValue: new(int64(x.UnlockDays)), UnlockDelayUnit: new(rbin.UnlockDelayUnitDAYS)}}
	}
	return out
}

func period(x *model.RetentionRule) *rbin.RetentionPeriod {
	return &rbin.RetentionPeriod{RetentionPeriodValue: new(int64(x.Days)), RetentionPeriodUnit: new(rbin.RetentionPeriodUnitDAYS)}
}

func getRule(c *action.Call, in *rbin.GetRuleRequest) (*rbin.GetRuleResponse, error) {
	x, err := find(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	return show(c, x), nil
}

func listRules(c *action.Call, in *rbin.ListRulesRequest) (*rbin.ListRulesResponse, error) {
	of, err := pairs(in.ResourceTags)
	if err != nil {
		return nil, err
	}
	most := min(max(int(ptr.Val(in.MaxResults)), 0), maxPageSize)
	if most == 0 {
		most = maxPageSize
	}
	out := &rbin.ListRulesResponse{Rules: []*rbin.RuleSummary{}}
	for x := range store.RetentionRules.ByFrom(c, "owner", store.Key(c.Account, c.Region), ptr.Val(in.NextToken)) {
		state, _ := lockState(x, c.Now())
		if x.ResourceType != *in.ResourceType || in.LockState != nil && *in.LockState != state || slices.ContainsFunc(of, func(p model.TagPair) bool { return !names(x, p) }) {
			continue
		}
		if len(out.Rules) == most {
			out.NextToken = &x.ID
			break
		}
		s := &rbin.RuleSummary{Identifier: &x.ID, Description: &x.Description, RetentionPeriod: period(x), RuleArn: new(arn(c, x.ID))}
		if state != "" {
			s.LockState = &state
		}
		out.Rules = append(out.Rules, s)
	}
	return out, nil
}

// names reports whether a rule chooses by a tag.
func names(x *model.RetentionRule, p model.TagPair) bool {
	return slices.ContainsFunc(x.Of, func(have model.TagPair) bool { return have.Key == p.Key && (p.AnyValue || have == p) })
}

func updateRule(c *action.Call, in *rbin.UpdateRuleRequest) (*rbin.UpdateRuleResponse, error) {
	x, err := find(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	if err := changeable(x, c.Now()); err != nil {
		return nil, err
	}
	next := *x
	if in.Description != nil {
		next.Description = *in.Description
	}
	if in.ResourceType != nil && *in.ResourceType != x.ResourceType {
		return nil, invalid("The ResourceType of a rule cannot be changed: make another rule.")
	}
	if in.RetentionPeriod != nil {
		if next.Days, err = daysOf(in.RetentionPeriod); err != nil {
			return nil, err
		}
	}
	if in.ResourceTags != nil {
		if next.Of, err = pairs(in.ResourceTags); err != nil {
			return nil, err
		}
	}
	s := show(c, &next)
	return &rbin.UpdateRuleResponse{
		Identifier: s.Identifier, RetentionPeriod: s.RetentionPeriod, Description: s.Description, ResourceType: s.ResourceType, ResourceTags: s.ResourceTags,
		Status: s.Status, LockState: s.LockState, LockEndTime: s.LockEndTime, RuleArn: s.RuleArn,
	}, store.RetentionRules.Put(c.Tx, &next)
}

func deleteRule(c *action.Call, in *rbin.DeleteRuleRequest) (*rbin.DeleteRuleResponse, error) {
	x, err := find(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	if err := changeable(x, c.Now()); err != nil {
		return nil, err
	}
	return &rbin.DeleteRuleResponse{}, store.RetentionRules.Delete(c.Tx, x.ID)
}

func lockRule(c *action.Call, in *rbin.LockRuleRequest) (*rbin.LockRuleResponse, error) {
	x, err := find(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	if err := changeable(x, c.Now()); err != nil {
		return nil, err
	}
	if len(x.Of) > 0 {
		return nil, invalid("A rule with resource tags cannot be locked.")
	}
	next := *x
	if next.UnlockDays, err = unlockDays(in.LockConfiguration); err != nil {
		return nil, err
	}
	next.Unlocks = time.Time{}
	s := show(c, &next)
	return &rbin.LockRuleResponse{
		Identifier: s.Identifier, RetentionPeriod: s.RetentionPeriod, Description: s.Description, ResourceType: s.ResourceType, ResourceTags: s.ResourceTags,
		Status: s.Status, LockConfiguration: s.LockConfiguration, LockState: s.LockState, RuleArn: s.RuleArn,
	}, store.RetentionRules.Put(c.Tx, &next)
}

func unlockRule(c *action.Call, in *rbin.UnlockRuleRequest) (*rbin.UnlockRuleResponse, error) {
	x, err := find(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	if state, _ := lockState(x, c.Now()); state != rbin.LockStateLocked {
		return nil, conflict("The retention rule '%s' is not locked.", x.ID)
	}
	next := *x
	next.Unlocks = c.Now().AddDate(0, 0, x.UnlockDays)
	s := show(c, &next)
	return &rbin.UnlockRuleResponse{
		Identifier: s.Identifier, RetentionPeriod: s.RetentionPeriod, Description: s.Description, ResourceType: s.ResourceType, ResourceTags: s.ResourceTags,
		Status: s.Status, LockConfiguration: s.LockConfiguration, LockState: s.LockState, LockEndTime: s.LockEndTime, RuleArn: s.RuleArn,
	}, store.RetentionRules.Put(c.Tx, &next)
}

func toTags(tags model.Tags) []*rbin.Tag {
	out := []*rbin.Tag{}
	for _, k := range slices.Sorted(maps.Keys(tags)) {
		out = append(out, &rbin.Tag{Key: &k, Value: new(tags[k])})
	}
	return out
}

func tagResource(c *action.Call, in *rbin.TagResourceRequest) (*rbin.TagResourceResponse, error) {
	x, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	next := *x
	if next.Tags, err = withTags(x.Tags, in.Tags); err != nil {
		return nil, err
	}
	return &rbin.TagResourceResponse{}, store.RetentionRules.Put(c.Tx, &next)
}

func untagResource(c *action.Call, in *rbin.UntagResourceRequest) (*rbin.UntagResourceResponse, error) {
	x, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	next := *x
	next.Tags = x.Tags.Clone()
	for _, k := range in.TagKeys {
		delete(next.Tags, k)
	}
	return &rbin.UntagResourceResponse{}, store.RetentionRules.Put(c.Tx, &next)
}

func listTags(c *action.Call, in *rbin.ListTagsForResourceRequest) (*rbin.ListTagsForResourceResponse, error) {
	x, err := find(c, idOf(c, *in.ResourceArn))
	if err != nil {
		return nil, err
	}
	return &rbin.ListTagsForResourceResponse{Tags: toTags(x.Tags)}, nil
}
