package imdsbench

import (
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestRun runs the measurement briefly. Both servers must answer; `make bench` judges the ratio.
func TestRun(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip")
	r, err := Run(t.Context(), 2*time.Second)
	require.NoError(t, err)
	t.Logf("ours %.0f/s, hello %.0f/s, ratio %.2f", r.Ours, r.Baseline, r.Ours/r.Baseline)
	if r.Baseline == 0 || r.Ours == 0 {
		t.Errorf("ours %.0f/s, hello %.0f/s", r.Ours, r.Baseline)
	}
}
