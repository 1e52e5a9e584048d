package main

import (
	"context"

	"github.com/micacloud/mica/hostagent/guest/statuscheck/probebench"
)

// statusChecks is the share of a core that a host spends on the probes of its guests.
func statusChecks(ctx context.Context, quick bool) (float64, error) {
	return probebench.Run(ctx, pick(quick, 10, 1000), pick(quick, 0, 6))
}
