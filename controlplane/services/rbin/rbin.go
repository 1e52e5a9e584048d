// Package rbin implements Recycle Bin: rules that retain deleted snapshots and images for some days. EC2's own actions
// list and restore the retained resources.
package rbin

import (
	"cmp"
	"crypto/rand"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/rbin"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// New returns the service.
func New(*kit.Env) kit.Service {
	return kit.Service{API: rbin.Service, Register: register, Taggable: taggable, TagIndex: tagIndex}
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
	r.ResourcesOf("rbin", resources)
}

const (
	maxRules = 250 // of an account in a region
	maxDays  = 365
	idLength = 11
)

var (
	tagRule = kit.TagRule{Invalid: "ValidationException"}
	pager   = kit.Pager{Max: 1000, Invalid: "ValidationException"}
)

// resources says which rule a request is about. Creating one with tags also needs the permission to add tags.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *rbin.CreateRuleRequest:
		rule := wire.Resource{ARN: ruleARN(c, "*")}.With("rbin:Request/ResourceType", *in.ResourceType)
		if len(in.Tags) == 0 {
			return []wire.Resource{rule}
		}
		return []wire.Resource{rule, wire.Resource{ARN: rule.ARN, Action: "rbin:TagResource"}.With("rbin:Attribute/ResourceType", *in.ResourceType)}
	case *rbin.ListRulesRequest:
		return []wire.Resource{wire.Resource{ARN: "*"}.With("rbin:Request/ResourceType", *in.ResourceType)}
	}
	named := cmp.Or(kit.Member(in, "Identifier"), idOf(c, kit.Member(in, "ResourceArn")))
	x, _ := find(c, named)
	return []wire.Resource{wire.Resource{ARN: ruleARN(c, named)}.With("rbin:Attribute/ResourceType", ptr.Val(x).ResourceType)}
}

var taggable = kit.Taggable[model.RetentionRule]{
	Rule: tagRule, Table: store.RetentionRules,
	Find: func(c *action.Call, reference string) (*model.RetentionRule, error) {
		return find(c, idOf(c, reference))
	},
	Tags: func(row *model.RetentionRule) *model.Tags { return &row.Tags },
}

func ruleARN(c *action.Call, id string) string { return c.ARN("rbin", "rule/"+id) }

// idOf returns the id in the ARN of one of the caller's rules. It returns any other text unchanged.
func idOf(c *action.Call, rule string) string { return strings.TrimPrefix(rule, ruleARN(c, "")) }

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

func conflict(format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, "ConflictException", format, args...)
}

// find returns a copy of one of the caller's rules.
func find(c *action.Call, id string) (*model.RetentionRule, error) {
	if x := store.RetentionRules.Get(c, id); x != nil && x.OwnedBy(c.Account, c.Region) {
		return new(*x), nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The retention rule '%.100s' does not exist.", id)
}

// lockState returns the state of a rule's lock, and its end time if an unlock is pending.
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

// findUnlocked returns a rule that may be changed or deleted.
func findUnlocked(c *action.Call, id string) (*model.RetentionRule, error) {
	x, err := find(c, id)
	if err != nil {
		return nil, err
	}
	if state, _ := lockState(x, c.Now()); state != "" && state != rbin.LockStateUnlocked {
		return nil, conflict("The retention rule '%s' is locked. Unlock it, then wait %d days.", x.ID, x.UnlockDays)
	}
	return x, nil
}

func daysOf(p *rbin.RetentionPeriod) (int, error) {
	days := ptr.Val(p.RetentionPeriodValue)
	if days < 1 || days > maxDays {
		return 0, invalid("The retention period is %d days, but must be between 1 and %d.", days, maxDays)
	}
	return int(days), nil
}

func toPair(t *rbin.ResourceTag) model.TagPair {
	return model.TagPair{Key: ptr.Val(t.ResourceTagKey), Value: ptr.Val(t.ResourceTagValue), AnyValue: t.ResourceTagValue == nil}
}

// unlockDays returns the delay of a rule's new lock. The decoder has checked its range.
func unlockDays(x *model.RetentionRule, l *rbin.LockConfiguration) (int, error) {
	if len(x.Of) > 0 {
		return 0, invalid("A rule with resource tags cannot be locked.")
	}
	return int(*l.UnlockDelay.UnlockDelayValue), nil
}

func createRule(c *action.Call, in *rbin.CreateRuleRequest) (*rbin.CreateRuleResponse, error) {
	if *in.ResourceType == model.RetainVolumes && !c.Knows(schema.RetainedVolumes) {
		return nil, store.ErrUpgrading
	}
	x := &model.RetentionRule{
		ID: rand.Text()[:idLength], Owned: c.Owner(), Created: c.Now(),
		Description: ptr.Val(in.Description), ResourceType: *in.ResourceType, Of: kit.Map(in.ResourceTags, toPair),
	}
	var err error
	if x.Days, err = daysOf(in.RetentionPeriod); err != nil {
		return nil, err
	}
	if x.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	if in.LockConfiguration != nil {
		if x.UnlockDays, err = unlockDays(x, in.LockConfiguration); err != nil {
			return nil, err
		}
	}
	if n := store.RetentionRulesByOwner.Count(c, store.Key(c.Account, c.Region)); n >= maxRules {
		return nil, apierr.WithStatus(http.StatusPaymentRequired, "ServiceQuotaExceededException",
			"The account already has %d retention rules in this region, the maximum allowed.", n)
	}
	s := show(c, x)
	return &rbin.CreateRuleResponse{
		Identifier: s.Identifier, RetentionPeriod: s.RetentionPeriod, Description: s.Description, Tags: toTags(x.Tags), ResourceType: s.ResourceType, ResourceTags: s.ResourceTags,
		Status: s.Status, LockConfiguration: s.LockConfiguration, LockState: s.LockState, RuleArn: s.RuleArn,
	}, store.RetentionRules.Put(c.Tx, x)
}

// show converts a rule for a response.
func show(c *action.Call, x *model.RetentionRule) *rbin.GetRuleResponse {
	out := &rbin.GetRuleResponse{
		Identifier: &x.ID, Description: &x.Description, ResourceType: &x.ResourceType, RetentionPeriod: period(x), ResourceTags: []*rbin.ResourceTag{},
		Status: new(rbin.RuleStatusAvailable), RuleArn: new(ruleARN(c, x.ID)),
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
	of := kit.Map(in.ResourceTags, toPair)
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*model.RetentionRule]{
		Name: "ListRules", Rows: store.RetentionRulesByOwner.All(c, store.Key(c.Account, c.Region)),
		Key: func(x *model.RetentionRule) string { return x.ID },
		Match: func(x *model.RetentionRule) bool {
			state, _ := lockState(x, c.Now())
			return x.ResourceType == *in.ResourceType && ptr.Or(in.LockState, state) == state &&
				!slices.ContainsFunc(of, func(p model.TagPair) bool { return !selectsBy(x, p) })
		},
	})
	out := &rbin.ListRulesResponse{Rules: []*rbin.RuleSummary{}, NextToken: next}
	for _, x := range rows {
		s := show(c, x)
		out.Rules = append(out.Rules, &rbin.RuleSummary{
			Identifier: s.Identifier, Description: s.Description, RetentionPeriod: s.RetentionPeriod, RuleArn: s.RuleArn, LockState: s.LockState,
		})
	}
	return out, err
}

// selectsBy reports whether a rule selects resources by a tag.
func selectsBy(x *model.RetentionRule, p model.TagPair) bool {
	return slices.ContainsFunc(x.Of, func(have model.TagPair) bool { return have.Key == p.Key && (p.AnyValue || have == p) })
}

func updateRule(c *action.Call, in *rbin.UpdateRuleRequest) (*rbin.UpdateRuleResponse, error) {
	x, err := findUnlocked(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	ptr.Assign(&x.Description, in.Description)
	if in.ResourceType != nil && *in.ResourceType != x.ResourceType {
		return nil, invalid("The ResourceType of a rule cannot be changed. Create a new rule instead.")
	}
	if in.RetentionPeriod != nil {
		if x.Days, err = daysOf(in.RetentionPeriod); err != nil {
			return nil, err
		}
	}
	if in.ResourceTags != nil {
		x.Of = kit.Map(in.ResourceTags, toPair)
	}
	s := show(c, x)
	return &rbin.UpdateRuleResponse{
		Identifier: s.Identifier, RetentionPeriod: s.RetentionPeriod, Description: s.Description, ResourceType: s.ResourceType, ResourceTags: s.ResourceTags,
		Status: s.Status, LockState: s.LockState, LockEndTime: s.LockEndTime, RuleArn: s.RuleArn,
	}, store.RetentionRules.Put(c.Tx, x)
}

func deleteRule(c *action.Call, in *rbin.DeleteRuleRequest) (*rbin.DeleteRuleResponse, error) {
	x, err := findUnlocked(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	return &rbin.DeleteRuleResponse{}, store.RetentionRules.Delete(c.Tx, x.ID)
}

func lockRule(c *action.Call, in *rbin.LockRuleRequest) (*rbin.LockRuleResponse, error) {
	x, err := find(c, *in.Identifier)
	if err != nil {
		return nil, err
	}
	next := *x
	if next.UnlockDays, err = unlockDays(x, in.LockConfiguration); err != nil {
		return nil, err
	}
	// Locking again cancels a pending unlock. The delay must stay, or it could be used to unlock the rule sooner.
	if state, _ := lockState(x, c.Now()); state == rbin.LockStateLocked {
		return nil, conflict("The retention rule '%s' is already locked.", x.ID)
	} else if state == rbin.LockStatePendingUnlock && next.UnlockDays != x.UnlockDays {
		return nil, conflict("The unlock delay of the retention rule '%s' cannot be changed yet. "+
			"Lock the rule with a delay of %d days.", x.ID, x.UnlockDays)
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
	x.Unlocks = c.Now().AddDate(0, 0, x.UnlockDays)
	s := show(c, x)
	return &rbin.UnlockRuleResponse{
		Identifier: s.Identifier, RetentionPeriod: s.RetentionPeriod, Description: s.Description, ResourceType: s.ResourceType, ResourceTags: s.ResourceTags,
		Status: s.Status, LockConfiguration: s.LockConfiguration, LockState: s.LockState, LockEndTime: s.LockEndTime, RuleArn: s.RuleArn,
	}, store.RetentionRules.Put(c.Tx, x)
}

func toTags(tags model.Tags) []*rbin.Tag {
	return kit.TagList(tags, func(key, value *string) *rbin.Tag { return &rbin.Tag{Key: key, Value: value} })
}
