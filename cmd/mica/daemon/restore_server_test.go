package daemon

import (
	"bytes"
	"testing"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The service starts without the flags of the restore. Without its port, the server never became the leader.
func TestRestoredServerRemembersItsAddress(t *testing.T) {
	dirs := []string{"--data-dir", t.TempDir(), "--run-dir", t.TempDir()}
	load := func(args ...string) *settings.Config {
		cfg, err := loadUnchecked(t, append(args, dirs...)...)
		require.NoError(t, err)
		return cfg
	}

	var state bytes.Buffer
	_, err := store.NewMemory().Snapshot().WriteTo(&state)
	require.NoError(t, err)
	cfg := load("--cluster-listen", ":7443", "--cluster-advertise", "127.0.0.2:7443")
	require.NoError(t, RestoreServer(cfg, cluster.BackupInfo{Settings: []byte("{}")}, &state))
	if got := load(); got.ClusterListen != cfg.ClusterListen || got.ClusterAdvertise != cfg.ClusterAdvertise {
		t.Errorf("the server listens on %q as %q", got.ClusterListen, got.ClusterAdvertise)
	}
}
