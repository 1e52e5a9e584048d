package daemon

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/telemetry"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/test/require"
)

func TestDoctorReportsDamagedTelemetry(t *testing.T) {
	data := t.TempDir()
	dir := filepath.Join(data, metricsDir)
	require.NoError(t, os.Mkdir(dir, 0o700))
	if checks := TelemetryChecks(data); len(checks) != 1 || checks[0].Status != doctor.Pass {
		t.Fatalf("an empty store: %+v", checks)
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "marks.json"), []byte("{"), 0o600))
	require.NoError(t, telemetry.OpenMetrics(dir, slog.New(slog.DiscardHandler)).Close())
	c := TelemetryChecks(data)[0]
	if c.Status != doctor.Warn || !strings.Contains(c.Detail, "marks.json") || !strings.Contains(c.Fix, filepath.Join(dir, "damaged")) {
		t.Errorf("a damaged store: %+v", c)
	}
}
