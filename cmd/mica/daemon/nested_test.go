package daemon

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestNestedVirtualizationOfAnInstallation(t *testing.T) {
	for _, c := range []struct {
		name  string
		files map[string]string
		args  []string
		want  bool
	}{
		{"new", nil, nil, false},
		{"new, enabled by the operator", nil, []string{"--nested-virtualization"}, true},
		{"older than the settings file", map[string]string{"raft/wal": ""}, nil, true},
		{"older than the setting", map[string]string{"settings.json": `{"public-pool":"10.9.0.0/16"}`}, nil, true},
		{"older, disabled by the operator", map[string]string{"raft/wal": ""}, []string{"--nested-virtualization=false"}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			for name, text := range c.files {
				path := filepath.Join(dir, name)
				require.NoError(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)))
			}
			for start := range 2 {
				cfg, err := load(t, append([]string{"--data-dir", dir, "--accel", "tcg", "--emulator", "sh"}, c.args...)...)
				require.NoError(t, err)
				require.NoError(t, errors.Join(cfg.KeepDefaults(), os.MkdirAll(cfg.RaftDir(), 0o700), os.MkdirAll(cfg.AgentDir(), 0o700)))
				_, host, err := guestHost(t.Context(), cfg, slog.New(slog.DiscardHandler))
				if err != nil || host.Nested != c.want || !filepath.IsAbs(host.Emulator) {
					t.Errorf("start %d: %+v, %v; want nested: %t, and the emulator's absolute path", start+1, host, err, c.want)
				}
			}
		})
	}
}
