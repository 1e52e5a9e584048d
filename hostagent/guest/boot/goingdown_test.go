package boot

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// A host whose guests all shut down at once can be too busy for systemctl. Its guests must still return after the reboot.
func TestAShutdownIsSeenWhenSystemdDoesNotAnswer(t *testing.T) {
	for _, c := range []struct {
		answer        string
		nologin, want bool
	}{
		{"stopping", false, true},
		{"starting", true, false},
		{"", true, true},
		{"", false, false},
	} {
		run := t.TempDir()
		t.Setenv("PATH", run)
		err := errors.Join(os.MkdirAll(filepath.Join(run, "systemd/system"), 0o755),
			os.WriteFile(filepath.Join(run, "systemctl"), []byte("#!/bin/sh\necho "+c.answer+"; exit 1\n"), 0o755))
		if c.nologin {
			err = errors.Join(err, os.WriteFile(filepath.Join(run, "nologin"), nil, 0o644))
		}
		require.NoError(t, err)
		if got := shuttingDownIn(t.Context(), run); got != c.want {
			t.Errorf("systemctl says %q, /run/nologin exists: %t: got %t, want %t", c.answer, c.nologin, got, c.want)
		}
	}
}
