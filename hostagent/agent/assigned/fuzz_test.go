package assigned

import (
	"crypto/sha256"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/test/require"
)

func FuzzJournal(f *testing.F) {
	set, base, empty := filepath.Join(f.TempDir(), "set"), [sha256.Size]byte{}, sha256.Sum256(nil)
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		require.NoError(t, os.WriteFile(journalPath(set), append(base[:], text...), 0o600))
		var j journal
		if _, err := j.load(set, base, 0); err == nil && j.size > int64(len(base)+len(text)) {
			t.Errorf("it would append at %d, beyond the end", j.size)
		}
	}, "\x00\x00\x00\x00"+string(empty[:])+"\x00\x00")
}
