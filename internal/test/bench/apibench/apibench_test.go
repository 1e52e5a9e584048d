package apibench

import (
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/bench/raftbench"
	"github.com/micacloud/mica/internal/test/require"
)

// This test only checks that both sides can be measured. `make bench` checks the targets.
func TestMutations(t *testing.T) {
	for _, clients := range []int{1, 256} {
		raw, err := raftbench.RawApply(t.TempDir(), clients, 512, 300*time.Millisecond)
		require.NoError(t, err)
		ours, err := Mutations(t.TempDir(), clients, 20*clients)
		require.NoError(t, err)
		if ours.Clients != clients || ours.Rate <= 0 || ours.P50 <= 0 {
			t.Errorf("%+v", ours)
		}
		t.Logf("raw %v; ours %v: p50 x%.2f, rate x%.2f", raw, ours, float64(ours.P50)/float64(raw.P50), ours.Rate/raw.Rate)
	}
}

// BenchmarkMutations is for a profile of the whole chain: -benchtime 50000x -cpuprofile FILE.
func BenchmarkMutations(b *testing.B) {
	r, err := Mutations(b.TempDir(), 256, b.N)
	require.NoError(b, err)
	b.ReportMetric(r.Rate, "calls/s")
}
