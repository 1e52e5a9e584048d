package dlm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxCopyYears is the longest retention of a copy, as at AWS.
const maxCopyYears = 100

// regionOf returns the destination of a rule. AWS has Target for snapshots, and the older TargetRegion for images.
func regionOf(rule *dlm.CrossRegionCopyRule) string {
	return cmp.Or(ptr.Val(rule.Target), ptr.Val(rule.TargetRegion))
}

// ruleFor returns a schedule's rule for copies to a region, or nil.
func (s schedule) ruleFor(region string) *dlm.CrossRegionCopyRule {
	for _, rule := range s.CrossRegionCopyRules {
		if regionOf(rule) == region {
			return rule
		}
	}
	return nil
}

func hasCopyRules(d *dlm.PolicyDetails) bool {
	return slices.ContainsFunc(schedules(d), func(s schedule) bool { return len(s.CrossRegionCopyRules) > 0 })
}

// defaultCopyRules returns the rules of a default policy. Its copies have the encryption and the retention of their originals.
func defaultCopyRules(d *dlm.PolicyDetails) (rules []*dlm.CrossRegionCopyRule) {
	keep := &dlm.CrossRegionCopyRetainRule{Interval: new(ptr.Or(d.RetainInterval, defaultRetain)), IntervalUnit: new("DAYS")}
	for _, t := range d.CrossRegionCopyTargets {
		rules = append(rules, &dlm.CrossRegionCopyRule{TargetRegion: t.TargetRegion, Encrypted: new(false), CopyTags: d.CopyTags, RetainRule: keep})
	}
	return rules
}

// checkCopyRules validates the copies of all of a policy's schedules.
func (a api) checkCopyRules(c *action.Call, d *dlm.PolicyDetails) error {
	if d.ResourceType == nil && len(d.CrossRegionCopyTargets) > 0 {
		return invalid("CrossRegionCopyTargets apply only to default policies. Use CrossRegionCopyRules in a schedule.")
	}

	for _, s := range schedules(d) {
		for _, rule := range s.CrossRegionCopyRules {
			if !c.Knows(schema.RegionCopies) {
				return store.ErrUpgrading
			}
			if err := a.checkCopyRule(c, rule); err != nil {
				return err
			}
			if s.ruleFor(regionOf(rule)) != rule {
				return invalid("The schedule '%s' copies to %s more than once.", *s.Name, regionOf(rule))
			}
		}
	}
	return nil
}

func (a api) checkCopyRule(c *action.Call, rule *dlm.CrossRegionCopyRule) error {
	region := regionOf(rule)
	others := slices.DeleteFunc(slices.Clone(a.regions), func(name string) bool { return name == c.Region })
	keep := ptr.Val(rule.RetainRule)

	switch {
	case len(others) == 0:
		return invalid("This cloud has no other region to copy to.")
	case ptr.Val(rule.Target) != "" && ptr.Val(rule.TargetRegion) != "":
		return invalid("A copy rule must have either Target or TargetRegion, but not both.")
	case !slices.Contains(others, region):
		return invalid("Cannot copy to '%s'. The target must be another region of this cloud: %s.", apierr.Clip(region), strings.Join(others, ", "))
	case rule.DeprecateRule != nil:
		return invalid("The DeprecateRule of a copy is not supported.")
	case ptr.Val(keep.Interval) < 1 || keep.IntervalUnit == nil:
		return invalid("The copy to %s requires a RetainRule with an Interval and an IntervalUnit.", region)
	case *keep.Interval > maxCopyYears*366 || after(c.Now(), *keep.Interval, *keep.IntervalUnit).After(c.Now().AddDate(maxCopyYears, 0, 0)):
		return invalid("A copy can be kept for at most %d years.", maxCopyYears)
	}

	name := ptr.Val(rule.CmkArn)
	switch {
	case name == "":
		return nil
	case !*rule.Encrypted:
		return invalid("The CmkArn of the copy to %s requires Encrypted to be true.", region)
	case envelope.Find(c, c.Account, region, name) == nil:
		return invalid("The KMS key '%s' does not exist in %s. A copy needs a key of its own region.", apierr.Clip(name), region)
	}
	return nil
}
