package doctor

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/test/require"
)

func TestCopyOfAStoreIsReported(t *testing.T) {
	original, duplicate, link := t.TempDir(), t.TempDir(), filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.WriteFile(filepath.Join(original, objects.StoreIDFile), []byte("mica1234\n"), 0o600))
	require.NoError(t, os.Symlink(original, link))
	cfg := &settings.Config{Common: settings.Common{DataDir: t.TempDir()}, Server: settings.Server{Buckets: original, BucketStores: []string{link, duplicate}}}
	if checks := storeCopyChecks(cfg); len(checks) > 0 {
		t.Errorf("a link and two empty directories are reported: %+v", checks)
	}

	require.NoError(t, os.CopyFS(duplicate, os.DirFS(original)))
	if checks := storeCopyChecks(cfg); len(checks) != 1 || !strings.Contains(checks[0].Detail, original+" and "+duplicate) {
		t.Errorf("got %+v, want both paths", checks)
	}
}
