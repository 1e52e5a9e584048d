package main

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/bench/placebench"
)

// devicePlacements compares placements in a cloud where every nth host has GPUs with plain placements in the same cloud
// without any devices.
func devicePlacements(nth int, withGPU bool) func(context.Context, bool) (float64, float64, error) {
	var needs []model.DeviceNeed
	if withGPU {
		needs = placebench.OneGPU
	}
	return func(_ context.Context, quick bool) (float64, float64, error) {
		hosts, waves, perWave := pick(quick, 1000, 10_000), pick(quick, 2, 8), pick(quick, 10, 256)
		ours, err := placebench.NewCloud(hosts, seed, scheduler.Policy{})
		if err == nil {
			err = ours.AddGPUs(nth)
		}
		if err != nil {
			return 0, 0, err
		}
		plain, err := placebench.NewCloud(hosts, seed, scheduler.Policy{})
		if err != nil {
			return 0, 0, err
		}
		o, b, err := turns(pick(quick, 1, 9),
			func() (time.Duration, error) { return ours.Churn(waves, perWave, needs) },
			func() (time.Duration, error) { return plain.Churn(waves, perWave, nil) })
		return float64(waves*perWave) / o, float64(waves*perWave) / b, err
	}
}
