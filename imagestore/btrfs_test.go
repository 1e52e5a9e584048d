package imagestore

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestVolumesOnBtrfsAreOverwrittenInPlace(t *testing.T) {
	testkit.NeedProgram(t, "mkfs.btrfs", "lsattr", "chattr")
	disk, mount := testkit.LoopDisk(t, 1), t.TempDir()
	run(t, "mkfs.btrfs", "--quiet", disk)
	if out, err := exec.Command("mount", disk, mount).CombinedOutput(); err != nil {
		testkit.Skip(t, "this kernel cannot mount btrfs: "+string(out))
	}
	t.Cleanup(func() { run(t, "umount", "--lazy", mount) })

	s, err := Open(filepath.Join(mount, "store"))
	require.NoError(t, err)
	defer s.Close()
	for _, pool := range []string{"plain", "compressed"} {
		require.NoError(t, os.Mkdir(filepath.Join(mount, pool), 0o755))
	}
	run(t, "chattr", "+c", filepath.Join(mount, "compressed"))

	expect := func(when string, inPlace bool) {
		t.Helper()
		v, err := s.Volume(vol1)
		require.NoError(t, err)

		if flags := strings.Fields(run(t, "lsattr", v.Path))[0]; strings.Contains(flags, "C") != inPlace {
			t.Errorf("%s, the volume has the attributes %s", when, flags)
		}
	}

	_, err = s.CreateRoot(t.Context(), vol1, imported(t, s).Digest, 1)
	require.NoError(t, err)
	expect("at first", true)

	for _, pool := range []string{"compressed", "plain"} {
		require.NoError(t, s.AddPool(pool, filepath.Join(mount, pool), nil))
		require.NoError(t, s.Move(vol1, pool, goOn))
		expect("in the pool "+pool, pool == "plain")
	}
}
