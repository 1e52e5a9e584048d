package imagestore

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func sharedStore(t *testing.T, dir, host string, c Ceph) *Store {
	t.Helper()
	s, err := OpenShared(dir, host)
	if err == nil {
		t.Cleanup(func() { s.Close() })
		err = s.UseCeph(c)
	}
	require.NoError(t, err)
	return s
}

func TestFileDriver(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-io")
	dir := t.TempDir()
	conformance(t, sharedStore(t, dir, "one", Ceph{}), sharedStore(t, dir, "two", Ceph{}))
}

func TestCephDriver(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	config, start := testkit.Ceph(t, "127.0.0.1")
	start()
	dir, c := t.TempDir(), Ceph{Pool: "volumes", Prefix: "test", User: "mica", Config: config}
	before, old := sharedStore(t, dir, "before", Ceph{}), Spec{ID: ids.New(ids.Volume), SizeGiB: 1}
	require.NoError(t, before.Files().Create(t.Context(), old))
	one := sharedStore(t, dir, "one", c)
	conformance(t, one, sharedStore(t, dir, "two", c))
	if left, err := one.ceph.Load().rbd(t.Context(), "ls", c.Pool); err != nil || len(left) > 0 {
		t.Errorf("left in the pool: %s (%v)", left, err)
	}
	if have, err := one.Driver(old.ID).Describe(t.Context(), old); err != nil || have.Ceph != nil {
		t.Errorf("a volume from before Ceph: %+v, %v", have, err)
	}
	if err := before.UseCeph(Ceph{}); err == nil || !strings.Contains(err.Error(), "volumes/test") {
		t.Errorf("a host without the pool: %v", err)
	}
	c.Pool = "misspelt"
	if err := sharedStore(t, t.TempDir(), "one", c).Driver(old.ID).Delete(t.Context(), old.ID); err == nil {
		t.Error("a pool that cannot be opened has deleted a volume")
	}
}

// conformance is what agents rely on, with two hosts that share a storage.
func conformance(t *testing.T, one, two *Store) {
	raw := filepath.Join(t.TempDir(), "disk")
	require.NoError(t, os.WriteFile(raw, []byte(strings.Repeat("\x07", 1<<20)), 0o644))
	image, err := one.ImportFile(t.Context(), raw, Options{})
	require.NoError(t, err)
	for name, v := range map[string]Spec{
		"empty":                    {},
		"of an image":              {Image: image.Digest},
		"of a snapshot":            {Snapshot: "snap-1", URL: raw},
		"encrypted, of an image":   {Image: image.Digest, Encrypted: true, Passphrase: "secret"},
		"encrypted, of a snapshot": {Snapshot: "snap-1", URL: raw, Encrypted: true, Passphrase: "secret"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, origin := t.Context(), "read -P 7 0 1M"
			if name == "empty" {
				origin = "read -P 0 0 1M"
			}
			ok := func(err error) {
				t.Helper()
				require.NoError(t, err)
			}
			v.ID, v.SizeGiB = ids.New(ids.Volume), 1
			a, b := one.Driver(v.ID), two.Driver(v.ID)
			other := make(chan error)
			go func() { other <- b.Create(ctx, v) }()
			ok(errors.Join(a.Create(ctx, v), <-other))
			ok(useVolume(t, a, v, origin, "read -P 0 1M 1M", "write -P 9 0 4k"))
			ok(b.Create(ctx, v)) // what was written stays

			if have, _ := a.Describe(ctx, v); have.Ceph == nil { // it had a snapshot, and then its QEMU is killed
				args := []string{"bitmap", "--add", "--image-opts", have.Opts(), "changed"}
				object, opts := have.EncryptedOpts()
				if v.Encrypted {
					args = []string{"bitmap", "--add", "--object", object, "--image-opts", opts, "changed"}
				}
				ok(one.Encrypted(v.Passphrase).qemuImg(ctx, args...))
				if useVolume(t, a, v, "flush", "sigraise 9") == nil {
					t.Fatal("qemu-io was not killed")
				}
			}
			v.SizeGiB = 2
			ok(errors.Join(b.Grow(ctx, v), a.Grow(ctx, v)))
			ok(useVolume(t, a, v, "read -P 9 0 4k", "read -P 0 2047M 1M"))

			sibling := v
			if v.Encrypted {
				sibling.Passphrase = "another"
				if useVolume(t, a, sibling, "read 0 4k") == nil {
					t.Error("another passphrase opens it")
				}
			} else {
				sibling.ID = ids.New(ids.Volume)
				ok(b.Create(ctx, sibling))
				defer func() { ok(errors.Join(useVolume(t, b, sibling, origin), b.Delete(ctx, sibling.ID))) }()
			}
			ok(errors.Join(a.Delete(ctx, v.ID), b.Delete(ctx, v.ID)))
			if _, err := a.Describe(ctx, v); !errors.Is(err, ErrNotFound) {
				t.Errorf("deleted: %v", err)
			}
		})
	}
	broken := Spec{ID: ids.New(ids.Volume), SizeGiB: 1, Snapshot: "snap-2", URL: raw + ".missing"}
	d := one.Driver(broken.ID)
	if d.Create(t.Context(), broken) == nil {
		t.Error("a volume was made of nothing")
	}
	if _, err := d.Describe(t.Context(), broken); !errors.Is(err, ErrNotFound) {
		t.Errorf("a volume that could not be filled: %v", err)
	}
}

// useVolume checks a volume's size, and reads and writes it with QEMU's own drivers.
func useVolume(t *testing.T, d Driver, v Spec, commands ...string) error {
	t.Helper()
	have, err := d.Describe(t.Context(), v)
	if err != nil || have.VirtualSize != int64(v.SizeGiB)<<30 {
		t.Fatalf("a volume of %d GiB is %+v (%v)", v.SizeGiB, have, err)
	}
	c := exec.Command("qemu-io", "--image-opts", have.Opts())
	if v.Encrypted {
		object, opts := have.EncryptedOpts()
		c = exec.Command("qemu-io", "--object", object, "--image-opts", opts)
		done, err := PipePassphrase(c, v.Passphrase)
		require.NoError(t, err)
		defer done()
	}
	for _, command := range commands {
		c.Args = append(c.Args, "-c", command)
	}
	if out, err := c.CombinedOutput(); err != nil {
		return errors.New(string(out))
	}
	return nil
}
