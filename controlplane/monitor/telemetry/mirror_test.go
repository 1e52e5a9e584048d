package telemetry

import (
	"log/slog"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestRecentBatchesLeaveMemory(t *testing.T) {
	var m Mirror
	m.open(t.TempDir(), slog.Default(), nil)
	m.markWritten([]string{"window"})
	for _, batch := range []string{"old", "new"} {
		require.NoError(t, m.record([]byte(batch), false))
		require.NoError(t, m.turn())
	}
	if m.size != len("new") {
		t.Errorf("it holds %q, want only the new batch", m.recent)
	}

	if a, err := m.Answer(t.Context(), Question{Run: m.run, Next: 1}); err != nil || len(a.Batches) != 1 || string(a.Batches[0]) != "new" {
		t.Errorf("a server that has the old batch got %+v, %v; want the new batch", a, err)
	}
	if a, err := m.Answer(t.Context(), Question{Run: m.run}); err != nil || len(a.Batches) != 0 || len(a.Windows) != 1 {
		t.Errorf("a server that lacks both got %+v, %v; want the window", a, err)
	}
}
