package course

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// charge is this month's total of one usage type.
type charge struct {
	usageType      string
	cost, quantity float64
	unit           string
}

// bill asks Cost Explorer for this month's charges, so that their names are those that the student sees.
func (s *student) bill() (all []charge, err error) {
	now := s.Now()
	out, err := kit.Do[ce.GetCostAndUsageResponse](s.env, s.Call, "ce:GetCostAndUsage", &ce.GetCostAndUsageRequest{
		TimePeriod:  &ce.DateInterval{Start: new(now.Format("2006-01") + "-01"), End: new(now.AddDate(0, 0, 1).Format(time.DateOnly))},
		Granularity: new("MONTHLY"), Metrics: []string{"UnblendedCost", "UsageQuantity"},
		GroupBy: []*ce.GroupDefinition{{Type: new("DIMENSION"), Key: new("USAGE_TYPE")}},
		// Without this filter, the operator would get the costs of all accounts.
		Filter: &ce.Expression{Dimensions: &ce.DimensionValues{Key: new("LINKED_ACCOUNT"), Values: []string{s.Account}}},
	})
	if err != nil {
		return nil, err
	}
	for _, month := range out.ResultsByTime {
		for _, g := range month.Groups {
			cost, costErr := strconv.ParseFloat(*g.Metrics["UnblendedCost"].Amount, 64)
			quantity, err := strconv.ParseFloat(*g.Metrics["UsageQuantity"].Amount, 64)
			if err = cmp.Or(costErr, err); err != nil {
				return nil, err
			}
			all = append(all, charge{g.Keys[0], cost, quantity, *g.Metrics["UsageQuantity"].Unit})
		}
	}
	if len(all) == 0 {
		return nil, missing("Your account has no usage in this month. Do an earlier exercise first.")
	}
	slices.SortFunc(all, func(a, b charge) int { return cmp.Compare(a.usageType, b.usageType) })
	return all, nil
}

func checkLargestCost(s *student) error {
	const closeEnough = 0.9 // costs grow while the student reads them
	bill, err := s.bill()
	if err != nil {
		return err
	}
	answer := strings.Trim(s.answer, " \t\r\n\"'`")
	n := slices.IndexFunc(bill, func(c charge) bool { return strings.EqualFold(c.usageType, answer) })
	switch {
	case answer == "":
		return missing("This step needs an answer: the usage type with the largest cost.")
	case n < 0:
		return missing("Your bill has no usage type %q. Group the costs by usage type, and copy the whole name.", answer)
	case slices.ContainsFunc(bill, func(c charge) bool { return closeEnough*c.cost > bill[n].cost }):
		return missing("%s is on your bill, but another usage type has cost more.", bill[n].usageType)
	}
	return nil
}

func checkBudget(s *student) error {
	if err := s.mayOn("budgets:ViewBudget", arn.Of("budgets", "", s.Account, "budget/*")); err != nil {
		return err
	}
	why := missing("You have not created a cost budget. A budget that the operator set does not count.")
	for b := range store.BudgetsByAccount.All(s, s.Account) {
		if b.Operator || b.Usage {
			continue
		}
		if len(b.Notifications) > 0 {
			return nil
		}
		why = missing("Your budget notifies nobody. Add a notification.")
	}
	return why
}

// checkLeftovers ignores instances that are not the course's, and their volumes, because the account may have other uses.
func checkLeftovers(s *student) error {
	_, err := s.bill()
	err = cmp.Or(err, s.may("ec2:DescribeInstances", "ec2:DescribeVolumes", "ec2:DescribeSnapshots",
		"autoscaling:DescribeAutoScalingGroups", "elasticloadbalancing:DescribeLoadBalancers"))
	if err != nil {
		return err
	}
	var left []string
	key := store.Key(s.Account, s.Region, shopName)
	if store.ScalingGroupsByName.Has(s, key) {
		left = append(left, "the Auto Scaling group "+shopName)
	}
	if store.LoadBalancersByName.Has(s, key) {
		left = append(left, "the load balancer "+shopName)
	}
	for i := range store.InstancesByAccount.All(s, s.Account) {
		if (s.named(i.Owned, i.Tags, firstName) || s.named(i.Owned, i.Tags, webName)) && lifecycle.State(s, i) != model.StateTerminated {
			left = append(left, "the instance "+i.ID)
		}
	}
	volumes, _ := s.dataVolumes() // the permissions were checked above, so an error means that there are none
	for _, v := range volumes {
		left = append(left, "the volume "+v.ID)
	}
	snapshots, _ := s.dataSnapshots()
	for _, snap := range snapshots {
		left = append(left, "the snapshot "+snap.ID)
	}
	if len(left) > 0 {
		return missing("You still pay for %s.", strings.Join(left, ", "))
	}
	return nil
}

var usage = panel{"Your usage in this month", func(s *student) (string, error) {
	bill, err := s.bill()
	return columns(kit.Map(bill, func(c charge) string { return fmt.Sprintf("%s\t%.6f %s", c.usageType, c.quantity, c.unit) })), err
}}
