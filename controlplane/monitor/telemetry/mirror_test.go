package telemetry

import (
	"context"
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

type emptyWindows struct{ content }

func (emptyWindows) export(context.Context, string) ([]byte, string, error) { return nil, "", nil }

func TestASlowCopyOfWindowsIsNotRepeated(t *testing.T) {
	var m Mirror
	m.open(t.TempDir(), slog.Default(), emptyWindows{})
	m.markWritten([]string{"window"})
	first, err := m.Answer(t.Context(), Question{})
	require.NoError(t, err)

	const minutes = 3
	for range minutes {
		_, err := m.Answer(t.Context(), Question{Window: "window"})
		require.NoError(t, err)
		require.NoError(t, m.record([]byte("batch"), false))
		require.NoError(t, m.turn())
	}
	if a, err := m.Answer(t.Context(), Question{Run: first.Run, Next: first.Next}); err != nil || len(a.Batches) != minutes {
		t.Errorf("after its copy, the server got %+v, %v; want the %d batches since it began", a, err, minutes)
	}

	require.NoError(t, m.turn())
	if m.size != 0 {
		t.Errorf("it still holds %q", m.recent)
	}
}
