package inspector

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

var pager = kit.Pager{Max: 100, Invalid: "ValidationException"}

// matches reports whether a text passes all NOT_EQUALS filters, and one of the others if there are any.
func matches(filters []*api.StringFilter, text string) bool {
	wanted, found := false, false
	for _, f := range filters {
		if *f.Comparison != "NOT_EQUALS" {
			wanted, found = true, found || text == *f.Value || (*f.Comparison == "PREFIX" && strings.HasPrefix(text, *f.Value))
		} else if text == *f.Value {
			return false
		}
	}
	return found || !wanted
}

// checkValues refuses a filter that matches none of a field's possible values, because its empty result would look like
// "no findings".
func checkValues(field string, filters []*api.StringFilter, possible ...string) error {
	for _, f := range filters {
		wanted := func(value string) bool {
			return value == *f.Value || (*f.Comparison == "PREFIX" && strings.HasPrefix(value, *f.Value))
		}
		if !slices.ContainsFunc(possible, wanted) {
			return invalid("The filter %s has the unknown value '%.100s'. Use one of: %s.", field, *f.Value, strings.Join(possible, ", "))
		}
	}
	return nil
}

// checkAccount refuses filters that exclude the caller's account, the only one that it can see.
func checkAccount(c *action.Call, filters []*api.StringFilter) error {
	if !matches(filters, c.Account) {
		return errOtherAccount
	}
	return nil
}

func checkCriteria(c *action.Call, by *api.FilterCriteria) error {
	return cmp.Or(
		checkAccount(c, by.AwsAccountId),
		checkValues("severity", by.Severity, severities...),
		checkValues("findingStatus", by.FindingStatus, "ACTIVE", "SUPPRESSED", "CLOSED"),
		checkValues("findingType", by.FindingType, inPackage, inNetwork, "CODE_VULNERABILITY"),
		checkValues("fixAvailable", by.FixAvailable, "YES", "NO", "PARTIAL"),
	)
}

func hasTag(filters []*api.MapFilter, tags model.Tags) bool {
	return len(filters) == 0 || slices.ContainsFunc(filters, func(f *api.MapFilter) bool {
		have, ok := tags[*f.Key]
		return ok && ptr.Or(f.Value, have) == have
	})
}

func (f *finding) passes(by *api.FilterCriteria) bool {
	hasPackage := func(want *api.PackageFilter) bool {
		return slices.ContainsFunc(f.packages, func(p model.Package) bool { return want.Name == nil || matches([]*api.StringFilter{want.Name}, p.Name) })
	}
	hasScore := func(want *api.NumberFilter) bool {
		return f.match != nil && f.match.Score > 0 && f.match.Score >= ptr.Val(want.LowerInclusive) && f.match.Score <= ptr.Or(want.UpperInclusive, 10)
	}
	return matches(by.Severity, f.severity) && matches(by.FindingType, f.kind) && matches(by.Title, f.title) &&
		matches(by.FixAvailable, f.fixAvailable()) && matches(by.VulnerabilityId, ptr.Val(f.match).ID) &&
		matches(by.FindingStatus, "ACTIVE") && matches(by.ResourceType, instanceType) &&
		matches(by.Ec2InstanceImageId, f.on.ImageID) && hasTag(by.ResourceTags, f.on.Tags) &&
		(len(by.FindingArn) == 0 || matches(by.FindingArn, f.arn())) &&
		(len(by.VulnerablePackages) == 0 || slices.ContainsFunc(by.VulnerablePackages, hasPackage)) &&
		(len(by.InspectorScore) == 0 || slices.ContainsFunc(by.InspectorScore, hasScore))
}

// listFindings scans only the instances of the page. To sort by severity, it goes through the instances once for each severity.
func (s *service) listFindings(c *action.Call, in *api.ListFindingsRequest) (*api.ListFindingsResponse, error) {
	by, rounds := ptr.Val(in.FilterCriteria), []string{""}
	if err := checkCriteria(c, &by); err != nil {
		return nil, err
	}
	if order := in.SortCriteria; order != nil {
		if *order.Field != "SEVERITY" {
			return nil, invalid("Findings can only be sorted by SEVERITY.")
		}
		rounds = slices.Clone(severities)
		if *order.SortOrder == "ASC" {
			slices.Reverse(rounds)
		}
	}
	roundOf := func(f *finding) int { return max(slices.Index(rounds, f.severity), 0) }

	var failure error
	from := func(key string) iter.Seq[*finding] {
		round, instance := 0, ""
		_, _ = fmt.Sscan(key, &round, &instance) // the first page has no key
		return func(yield func(*finding) bool) {
			for round = max(round, 0); round < len(rounds); round, instance = round+1, "" {
				for x := range subjects(c, instance, func(id string) bool { return failure == nil && matches(by.ResourceId, id) }) {
					var all []*finding
					all, failure = s.scan(c, x)
					all = slices.DeleteFunc(all, func(f *finding) bool { return roundOf(f) != round || !f.passes(&by) })
					slices.SortFunc(all, func(a, b *finding) int {
						return cmp.Or(rank(a.severity)-rank(b.severity), cmp.Compare(a.title, b.title))
					})
					if slices.ContainsFunc(all, func(f *finding) bool { return !yield(f) }) {
						return
					}
				}
			}
		}
	}

	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*finding]{
		Name: "ListFindings", From: from,
		Key: func(f *finding) string {
			return fmt.Sprintf("%d %s %d %s", roundOf(f), f.on.ID, rank(f.severity), f.title)
		},
	})
	list := kit.Map(rows, func(f *finding) *api.Finding { return f.describe(c) })
	return &api.ListFindingsResponse{Findings: list, NextToken: next}, cmp.Or(err, failure)
}

func (s *service) aggregate(c *action.Call, in *api.ListFindingAggregationsRequest) (*api.ListFindingAggregationsResponse, error) {
	if *in.AggregationType != instanceType {
		return nil, invalid("Findings can only be aggregated by %s.", instanceType)
	}
	if err := checkAccount(c, in.AccountIds); err != nil {
		return nil, err
	}

	by := ptr.Val(ptr.Val(in.AggregationRequest).Ec2InstanceAggregation)
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*subject]{
		Name: "ListFindingAggregations", Key: func(x *subject) string { return x.ID },
		From: func(id string) iter.Seq[*subject] {
			return subjects(c, id, func(id string) bool { return matches(by.InstanceIds, id) })
		},
		Match: func(x *subject) bool {
			return x.reason != excluded && matches(by.Amis, x.ImageID) && matches(by.OperatingSystems, ptr.Val(x.platform())) && hasTag(by.InstanceTags, x.Tags)
		},
	})

	list := kit.Map(rows, func(x *subject) *api.AggregationResponse {
		all, failure := s.scan(c, x)
		n := map[string]int64{}
		for _, f := range all {
			n[f.severity]++
			n[f.kind]++
		}
		err = cmp.Or(err, failure)
		return &api.AggregationResponse{Ec2InstanceAggregation: &api.Ec2InstanceAggregationResponse{
			InstanceId: &x.ID, Ami: &x.ImageID, OperatingSystem: x.platform(), InstanceTags: x.Tags.Clone(), AccountId: &x.Account,
			NetworkFindings: new(n[inNetwork]), SeverityCounts: &api.SeverityCounts{
				All: new(int64(len(all))), Critical: new(n["CRITICAL"]), High: new(n["HIGH"]), Medium: new(n["MEDIUM"]), Low: new(n["LOW"]),
				Informational: new(n["INFORMATIONAL"]), Untriaged: new(n["UNTRIAGED"]),
			},
		}}
	})
	return &api.ListFindingAggregationsResponse{AggregationType: in.AggregationType, Responses: list, NextToken: next}, err
}
