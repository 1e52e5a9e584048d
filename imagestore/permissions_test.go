package imagestore

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Members of QEMU's group can read an image and other users cannot, even in a store that an older release left
// world-readable.
func TestImagesAreForQEMUAlone(t *testing.T) {
	testkit.NeedRoot(t)
	const qemu, other, stranger = 64055, 64056, 65534
	reads := func(path string, gid uint32) bool {
		c := exec.Command("cat", path)
		c.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: stranger, Gid: gid}}
		return c.Run() == nil
	}
	shared := func(host string) func(string) (*Store, error) {
		return func(dir string) (*Store, error) { return OpenShared(dir, host) }
	}
	for name, c := range map[string]struct {
		open   func(string) (*Store, error)
		before func(images string) error
		all    bool // may read
	}{
		"a new store":                   {open: Open},
		"one of an older program":       {open: Open, before: func(d string) error { return os.Chmod(d, 0o711) }},
		"one whose QEMU was another":    {open: Open, before: func(d string) error { return os.Chown(d, 0, other) }},
		"a shared one":                  {open: shared("host-1")},
		"shared with another QEMU user": {open: shared("host-1"), before: func(d string) error { return os.Chown(d, 0, other) }, all: true},
	} {
		t.Run(name, func(t *testing.T) {
			dir, err := os.MkdirTemp("/var/tmp", "mt-readers-") // all users can traverse its parents
			require.NoError(t, err)
			t.Cleanup(func() { os.RemoveAll(dir) })
			images := filepath.Join(dir, "images")
			if c.before != nil {
				require.NoError(t, errors.Join(os.Mkdir(images, 0o710), c.before(images)))
			}
			s, err := c.open(dir)
			require.NoError(t, err)
			t.Cleanup(func() { s.Close() })
			image := filepath.Join(images, "digest"+extension)
			require.NoError(t, os.WriteFile(image, nil, 0o444))
			for range 2 { // each start applies the permissions again
				require.NoError(t, s.AllowImageGroup(qemu))
			}
			if !reads(image, qemu) {
				t.Error("QEMU cannot read the image")
			}
			if got := reads(image, stranger); got != c.all {
				t.Errorf("a user of the machine can read it: %v", got)
			}
		})
	}
}
