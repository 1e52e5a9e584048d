package imagestore

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func goOn(int) error { return nil }

// withPool returns a store whose new disks go to the pool "bulk", and a volume there that overlays an image.
func withPool(t *testing.T) (s *Store, mount string, image Info) {
	s, mount = open(t), t.TempDir()
	require.NoError(t, s.AddPool("bulk", mount, []string{"st1"}))
	s.SetPoolChooser(func(string) (string, error) { return "bulk", nil })
	image = imported(t, s)
	path, err := s.CreateRoot(t.Context(), vol1, image.Digest, 1)
	require.NoError(t, err)
	if !strings.HasPrefix(path, mount) {
		t.Fatalf("the disk is %s", path)
	}
	run(t, "qemu-io", "-c", "write -P 7 512M 64k", path)
	return s, mount, image
}

func hasItsData(t *testing.T, s *Store) {
	t.Helper()
	v, err := s.Volume(vol1)
	require.NoError(t, err)
	run(t, "qemu-img", "check", v.Path)
	if out := run(t, "qemu-io", "-c", "read -P 7 512M 64k", v.Path); strings.Contains(out, "failed") {
		t.Fatal(out)
	}
}

// unmount leaves an empty directory in the place of a pool's disk, and returns where the data is now.
func unmount(t *testing.T, mount string) string {
	away := filepath.Join(t.TempDir(), "away")
	require.NoError(t, errors.Join(os.Rename(mount, away), os.Mkdir(mount, 0o755)))
	return away
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want %q", err, text)
	}
}

func TestAnUnmountedPoolIsNotEmpty(t *testing.T) {
	s, mount, image := withPool(t)
	_, err := s.AddVariables(t.Context(), vol1, []byte("variables"))
	require.NoError(t, err)
	away := unmount(t, mount)

	s.SetPoolChooser(func(string) (string, error) { return DefaultPool, nil })
	_, read := s.Volume(vol1)
	_, created := s.CreateRoot(t.Context(), vol1, image.Digest, 1)
	_, emptied := s.DeleteEmpty(vol1)
	for _, err := range []error{read, created, emptied, s.DeleteVolume(vol1), s.Receive(t.Context(), vol1, "", 1, strings.NewReader(""))} {
		wantError(t, err, "mount its disk")
	}
	wantError(t, s.Delete(image.Digest), "in use")
	wantError(t, s.RemovePool("bulk", false), "has 1 volumes")
	wantError(t, s.RelocatePool("bulk", mount), "move the pool's directory")
	if left, _ := os.ReadDir(mount); len(left) > 0 {
		t.Errorf("%s was written to the mount point", left[0].Name())
	}

	require.NoError(t, s.RelocatePool("bulk", away+"/"))
	hasItsData(t, s)
	_, _, err = s.VariablesFile(vol1)
	require.NoError(t, err)
	wantError(t, s.RemovePool("bulk", true), "is not lost")
	require.NoError(t, errors.Join(s.DeleteVolume(vol1), s.RemovePool("bulk", false)))
	if left, _ := os.ReadDir(away); len(left) > 0 {
		t.Errorf("%s remains", left[0].Name())
	}
}

func TestAPoolMovesOnlyToACurrentCopy(t *testing.T) {
	s, mount, _ := withPool(t)
	other := t.TempDir()
	run(t, "cp", "-a", mount+"/.", other)
	v, err := s.Volume(vol1)
	require.NoError(t, err)

	require.NoError(t, os.Chtimes(v.Path, time.Time{}, time.Now().Add(time.Minute)))
	wantError(t, s.RelocatePool("bulk", other), "older than the original")
	require.NoError(t, os.Remove(strings.Replace(v.Path, mount, other, 1)))
	wantError(t, s.RelocatePool("bulk", other), "lacks the volume")

	run(t, "cp", "-a", mount+"/.", other)
	require.NoError(t, errors.Join(s.RelocatePool("bulk", other), os.RemoveAll(mount)))
	hasItsData(t, s)
}

func TestALostPoolCanReturn(t *testing.T) {
	s, mount, _ := withPool(t)
	away := unmount(t, mount)
	require.NoError(t, s.RemovePool("bulk", true))

	wantError(t, s.AddPool("found", away, nil), "has an earlier pool")
	dirs, _ := filepath.Glob(filepath.Join(away, poolPrefix+"*"))
	require.NoError(t, s.AddPool("found", dirs[0], nil))
	hasItsData(t, s)
	wantError(t, s.AddPool("again", dirs[0], nil), "already has the pool found")
}

// A volume is restored while its pool is offline. Its old disk must neither be used nor replaced afterwards.
func TestAnOldDiskInAPoolIsSetAside(t *testing.T) {
	s, mount, _ := withPool(t)
	away := unmount(t, mount)
	_, err := s.SetAside(t.Context(), vol1, time.Now())
	require.NoError(t, errors.Join(err, s.RelocatePool("bulk", away)))

	for aside := 1; aside <= 2; aside++ {
		_, err = s.CreateEmpty(t.Context(), vol1, 1)
		require.NoError(t, err)
		if old, _ := filepath.Glob(filepath.Join(away, "*", vol1+".qcow2.before-restore-*")); len(old) != aside {
			t.Fatalf("set aside: %v", old)
		}
		if found, err := s.SetAside(t.Context(), vol1, time.Now().Add(time.Duration(aside)*time.Hour)); err != nil || !found {
			t.Fatal(found, err)
		}
	}
}

func TestBadPoolsAreRefused(t *testing.T) {
	s, mount, _ := withPool(t)
	for _, name := range []string{"", "default", "../x", "Bulk", "a b", strings.Repeat("a", 21)} {
		wantError(t, s.AddPool(name, t.TempDir(), nil), "a pool's name")
	}
	wantError(t, s.AddPool("bulk", t.TempDir(), nil), "already exists")
	wantError(t, s.AddPool("other", mount, nil), "already has the pool bulk")
	wantError(t, s.AddPool("other", ".", nil), "absolute path")
	wantError(t, s.AddPool("other", mount+"/missing", nil), "mount the disk first")
	wantError(t, s.RemovePool("../volumes", true), "does not exist")

	shared, err := OpenShared(t.TempDir(), "host-1")
	require.NoError(t, err)
	defer shared.Close()
	wantError(t, shared.AddPool("bulk", t.TempDir(), nil), "shared storage")
}

func TestAMoveNoticesAWrite(t *testing.T) {
	s, _, _ := withPool(t)
	v, err := s.Volume(vol1)
	require.NoError(t, err)
	calls := 0
	err = s.Move(vol1, DefaultPool, func(int) error {
		calls++
		return os.Chtimes(v.Path, time.Time{}, time.Now().Add(time.Duration(calls)*time.Second))
	})
	if !errors.Is(err, ErrChanged) || s.PoolOf(vol1) != "bulk" || s.HasMoveLeftovers(vol1) {
		t.Errorf("%v in %s", err, s.PoolOf(vol1))
	}
}

func TestCrashDuringAMove(t *testing.T) {
	for _, to := range []string{DefaultPool, "other"} {
		for step, died := 1, true; died; step++ {
			s, mount, _ := withPool(t)
			other := t.TempDir()
			require.NoError(t, errors.Join(s.AddPool("other", other, nil), s.Close()))
			died = crash(t, "move", s.Dir(), to, step)

			s, err := Open(s.Dir())
			require.NoError(t, err)
			hasItsData(t, s)
			require.NoError(t, errors.Join(s.Close(), operate("move", s.Dir(), to)))
			hasItsData(t, s)
			if files := strings.Fields(run(t, "find", s.volumeDir(), s.poolsDir(), mount, other, "-type", "f", "!", "-name", "*.types")); len(files) != 1 || s.PoolOf(vol1) != to {
				t.Fatalf("after a crash at step %d, the volume is in %s with the files %v", step, s.PoolOf(vol1), files)
			}
		}
	}
}

func TestTheStoreCanMove(t *testing.T) {
	s, _, image := withPool(t)
	moved := filepath.Join(t.TempDir(), "moved")
	require.NoError(t, errors.Join(s.Move(vol1, DefaultPool, goOn), s.Close(), os.Rename(s.Dir(), moved)))

	s, err := Open(moved)
	require.NoError(t, err)
	defer s.Close()
	v := Spec{ID: vol1, Image: image.Digest, SizeGiB: 2}
	wantError(t, s.Delete(image.Digest), "in use")
	require.NoError(t, errors.Join(s.Files().Create(t.Context(), v), s.Files().Grow(t.Context(), v)))
	hasItsData(t, s)
}
