package placebench

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/internal/test/require"
)

// This test only checks that everything can be measured. `make bench` checks the targets.
func TestMeasures(t *testing.T) {
	for _, n := range []int{50, 500} {
		c, err := NewCloud(n, 1, scheduler.Policy{})
		require.NoError(t, err)
		rate, err := c.Place(300)
		if err != nil || rate <= 0 {
			t.Fatal(rate, err)
		}
		t.Logf("%d hosts: %.0f placements a second", n, rate)
	}
	ours, bound, err := Packing(2000, 1)
	if err != nil || bound <= 0 || ours < bound {
		t.Fatal(ours, bound, err)
	}
	t.Logf("packing: %.0f hosts, %.0f at least", ours, bound)
}

// The waves need more GPUs than the cloud has, so they also show that Churn gives the GPUs back.
func TestMeasuresWithDevices(t *testing.T) {
	c, err := NewCloud(600, 1, scheduler.Policy{})
	if err == nil {
		err = c.AddGPUs(20)
	}
	if err == nil {
		_, err = c.Churn(30, 10, OneGPU)
	}
	require.NoError(t, err)
}

func BenchmarkPlace(b *testing.B) {
	c, err := NewCloud(100_000, 1, scheduler.Policy{})
	require.NoError(b, err)
	b.ResetTimer()
	if _, err := c.Place(b.N); err != nil {
		b.Fatal(err)
	}
}
