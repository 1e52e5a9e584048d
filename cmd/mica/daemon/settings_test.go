package daemon

import (
	"os"
	"testing"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/base/units/unitflag"
	"github.com/micacloud/mica/internal/test/require"
)

func writeSettings(t *testing.T, path, text string) string {
	t.Helper()
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// loadUnchecked loads the settings of `mica up`, with an empty data directory unless the arguments name another.
func loadUnchecked(t *testing.T, args ...string) (*settings.Config, error) {
	t.Helper()
	flags := pflag.NewFlagSet("up", pflag.ContinueOnError)
	settings.GlobalFlags(flags)
	settings.UpFlags(flags)
	unitflag.Extend(flags) // as the command tree does
	require.NoError(t, flags.Lookup("data-dir").Value.Set("/nonexistent/mica"))
	require.NoError(t, flags.Parse(args))
	return settings.Load(flags)
}

// load is loadUnchecked, and also checks the settings.
func load(t *testing.T, args ...string) (*settings.Config, error) {
	t.Helper()
	cfg, err := loadUnchecked(t, args...)
	if err != nil {
		return nil, err
	}
	return cfg, cfg.Check()
}
