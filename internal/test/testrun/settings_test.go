package main

import (
	"slices"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
)

func TestTheOwnersSettingsDoNotReachTheTests(t *testing.T) {
	mica, err := harness.Shared()
	require.NoError(t, err)
	t.Cleanup(harness.RemoveShared)
	kept := []string{"PATH=/bin", "MICA_CACHE=/cache", "MICA_SEED=1", "MICA_TEST_STRICT=1", "MICA_GUEST_RESOLVERS=127.0.0.1"}
	settings := []string{"MICA_CONFIG=/etc/mica/mica.yaml", "MICA_DATA_DIR=/srv", "MICA_STORAGE_DIR=/srv", "MICA_TOKEN=t"}

	env, err := withoutSettings(t.Context(), slices.Concat(settings, kept), mica)

	if err != nil || !slices.Equal(env, kept) {
		t.Errorf("%q, %v", env, err)
	}
}
