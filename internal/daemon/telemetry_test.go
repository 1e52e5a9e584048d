package daemon

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/telemetry"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func TestDoctorReportsDamagedTelemetry(t *testing.T) {
	data := t.TempDir()
	dir := filepath.Join(data, metricsDir)
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if checks := TelemetryChecks(data); len(checks) != 1 || checks[0].Status != doctor.Pass {
		t.Fatalf("an empty store: %+v", checks)
	}
	if err := os.WriteFile(filepath.Join(dir, "marks.json"), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := telemetry.OpenMetrics(dir, slog.New(slog.DiscardHandler)).Close(); err != nil {
		t.Fatal(err)
	}
	c := TelemetryChecks(data)[0]
	if c.Status != doctor.Warn || !strings.Contains(c.Detail, "marks.json") || !strings.Contains(c.Fix, filepath.Join(dir, "damaged")) {
		t.Errorf("a damaged store: %+v", c)
	}
}
