package upload

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

const operator, alice, bob = "000000000000", "111111111111", "222222222222"

// newSpool returns a spool that has room for uploads of 3 GiB in total.
func newSpool(t *testing.T) *Spool {
	s, err := NewSpool(t.TempDir(), operator)
	require.NoError(t, err)
	s.space = func() (int64, int64, error) { return 14 << 30, 100 << 30, nil }
	return s
}

func TestLimits(t *testing.T) {
	s := newSpool(t)
	var last *File
	for _, step := range []struct {
		account string
		size    int64
		refusal string
	}{
		{alice, MaxSize + 1, "larger than 256 GiB"}, {operator, 4 << 30, "room for only 3072 MiB"}, {alice, 2 << 30, "room for only 1536 MiB"},
		{alice, 1 << 30, ""}, {alice, 1 << 30, "room for only 512 MiB"}, {alice, 512 << 20, ""}, {alice, 1, "already uploading 2 files"},
		{operator, 2 << 30, "room for only 1536 MiB"}, {operator, 1 << 30, ""},
	} {
		f, err := s.Reserve(step.account, step.size)
		if (step.refusal == "" && err != nil) || (step.refusal != "" && (!errors.Is(err, ErrLimit) || !strings.Contains(err.Error(), step.refusal))) {
			t.Fatalf("%+v: %v", step, err)
		}
		last = f
	}
	last.Release()
	if _, err := s.Reserve(bob, 1<<30); err != nil {
		t.Errorf("after a release: %v", err)
	}
}

// A file counts for its account until its import has ended, also if an earlier process received it.
func TestStoredFilesCount(t *testing.T) {
	s := newSpool(t)
	s.space = func() (int64, int64, error) { return 13 << 30, 100 << 30, nil }
	stored := filepath.Join(s.dir, NewID(alice))
	require.NoError(t, errors.Join(os.WriteFile(stored, nil, 0o600), os.Truncate(stored, 1<<30)))
	if _, err := s.Reserve(alice, 1<<30); err == nil || !strings.Contains(err.Error(), "room for only 512 MiB") {
		t.Errorf("the same account: %v", err)
	}
	if _, err := s.Reserve(bob, 1<<30); err != nil {
		t.Errorf("another account: %v", err)
	}
}

func TestOnlyNeededFilesStay(t *testing.T) {
	s := newSpool(t)
	files := map[string]*File{}
	for name, content := range map[string]string{"interrupted": "ab", "held": "abc", "needed": "abc", "imported": "abc"} {
		f, err := s.Reserve(fmt.Sprintf("%012d", len(files)), 3)
		require.NoError(t, err)
		if sum, err := f.Receive(strings.NewReader(content)); strings.HasPrefix(sum, "ba7816bf") != (name != "interrupted") {
			t.Errorf("%s: %q, %v", name, sum, err)
		}
		files[name] = f
	}
	files["needed"].Release()
	files["imported"].Release()
	if err := s.Sweep(func() (map[string]bool, error) { return nil, errors.New("no leader") }); err == nil {
		t.Error("the sweep hid an error")
	}
	require.NoError(t, s.Sweep(func() (map[string]bool, error) { return map[string]bool{files["needed"].ID: true}, nil }))
	for name, f := range files {
		file, err := s.Open(f.ID)
		if gone := errors.Is(err, fs.ErrNotExist); gone != (name == "interrupted" || name == "imported") {
			t.Errorf("%s: %v", name, err)
		}
		file.Close()
	}
}
