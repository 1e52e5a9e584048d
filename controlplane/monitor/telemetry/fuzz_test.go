package telemetry

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/test/require"
)

func FuzzJournal(f *testing.F) {
	name := filepath.Join(f.TempDir(), "journal")
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
		if _, _, err := readJournal(name); err != nil {
			t.Error(err)
		}
	}, "\x00\x00\x00\x01\xe8\xb7\xbe\x43a\x00\x00\x00\x01\x00\x00\x00\x00b\x00")
}
