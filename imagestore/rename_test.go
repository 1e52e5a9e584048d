package imagestore

import (
	"errors"
	"os"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestCrashDuringARename(t *testing.T) {
	for _, pool := range []string{DefaultPool, "bulk"} {
		for step, died := 1, true; died; step++ {
			s, _, _ := withPool(t)
			if pool == DefaultPool {
				require.NoError(t, errors.Join(s.Move(vol1, pool, goOn), s.DeleteMoveLeftovers(vol1)))
			}
			require.NoError(t, errors.Join(os.WriteFile(s.volumeFile(vol1, tpmExtension), []byte("keys"), 0o600), s.Close()))
			died = crash(t, "rename", s.Dir(), vol2, step)
			require.NoError(t, operate("rename", s.Dir(), vol2))

			s, err := Open(s.Dir())
			require.NoError(t, err)
			if _, err := s.Volume(vol1); !errors.Is(err, ErrNotFound) || s.PoolOf(vol2) != pool {
				t.Fatalf("after a crash at step %d, the old volume answers %v, and the new one is in %s", step, err, s.PoolOf(vol2))
			}
			require.NoError(t, s.Rename(vol2, vol1))
			hasItsData(t, s)
			if keys, err := os.ReadFile(s.volumeFile(vol1, tpmExtension)); string(keys) != "keys" {
				t.Fatalf("after a crash at step %d, the TPM has %q, %v", step, keys, err)
			}
			require.NoError(t, s.Close())
		}
	}
}
