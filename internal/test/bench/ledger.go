package main

import (
	"context"
	"slices"

	"github.com/micacloud/mica/internal/test/bench/ec2bench"
)

// ledgerCost compares the median time of a launch or a termination with and without the usage ledger, by turns, in an
// account that has a number of instances.
func ledgerCost(instances int, terminations bool) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, quick bool) (with, without float64, err error) {
		cloud, err := ec2bench.NewCloud(pick(quick, 10, instances))
		if err != nil {
			return 0, 0, err
		}
		rounds := pick(quick, 5, 2000)
		var seconds [2][]float64
		for n := range 2 * rounds {
			took, termination, err := cloud.Lifetime(ctx, n%2 == 0)
			if err != nil {
				return 0, 0, err
			}
			if terminations {
				took = termination
			}
			seconds[n%2] = append(seconds[n%2], took.Seconds())
		}
		slices.Sort(seconds[0])
		slices.Sort(seconds[1])
		return seconds[0][rounds/2], seconds[1][rounds/2], nil
	}
}
